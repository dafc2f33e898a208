//! `base64 [-d] [-w width]`: encodes or decodes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile, print_line};

/// The line length without `-w`.
const DEFAULT_WIDTH: usize = 76;

#[derive(Clone, Debug)]
pub struct Base64 {
    decodes: bool,
    /// 0 disables wrapping.
    width: usize,
    bytes: Vec<u8>,
}

impl Base64 {
    #[must_use]
    pub fn new(decodes: bool, width: Option<usize>) -> Self {
        Self { decodes, width: width.unwrap_or(DEFAULT_WIDTH), bytes: Vec::new() }
    }

    fn decode(&self, out: &mut Vec<u8>) -> i32 {
        let encoded: Vec<u8> = self.bytes.iter().copied().filter(|byte| *byte != b'\n').collect();
        let Ok(decoded) = STANDARD.decode(encoded) else { return 1 };
        out.extend(decoded);
        0
    }

    fn encode(&self, out: &mut Vec<u8>) {
        let encoded = STANDARD.encode(&self.bytes).into_bytes();
        // Unwrapped output has no final newline either.
        if self.width == 0 {
            out.extend(encoded);
            return;
        }
        for line in encoded.chunks(self.width) {
            print_line(line, out);
        }
    }
}

impl Filter for Base64 {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        let arguments = invocation.options("w");
        Ok(Self::new(arguments.letters.contains(['d', 'D']), arguments.number('w')))
    }

    fn profile(&self) -> Profile {
        Profile { buffers_all_input: true, effect: Effect::Output, ..Profile::BYTES }
    }

    fn on_input(&mut self, bytes: &[u8], _out: &mut Vec<u8>) -> Demand {
        self.bytes.extend_from_slice(bytes);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        if self.decodes {
            return self.decode(out);
        }
        self.encode(out);
        0
    }
}
