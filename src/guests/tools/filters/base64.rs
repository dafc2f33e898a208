//! `base64 [-di] [-w width]`: encodes or decodes.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use podlab_machine::image::executable::Flavour;

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile, print_line};

/// The line length without `-w`.
const DEFAULT_WIDTH: usize = 76;

#[derive(Clone, Debug)]
pub(crate) struct Base64 {
    decodes: bool,
    /// 0 disables wrapping.
    width: usize,
    /// `-i`, and always in busybox.
    ignores_garbage: bool,
    bytes: Vec<u8>,
    flavour: Flavour,
    has_failed: bool,
}

impl Base64 {
    #[must_use]
    pub(crate) fn new(decodes: bool, width: Option<usize>) -> Self {
        Self {
            decodes,
            width: width.unwrap_or(DEFAULT_WIDTH),
            ignores_garbage: false,
            bytes: Vec::new(),
            flavour: Flavour::Gnu,
            has_failed: false,
        }
    }

    /// Prints what comes before an error too, which is how people read tokens that lack their
    /// padding. Returns whether all was valid.
    fn decode(&self, out: &mut Vec<u8>) -> bool {
        let mut encoded = self.bytes.clone();
        encoded.retain(|byte| match byte {
            b'\n' => false,
            _ => !self.ignores_garbage || *byte == b'=' || digit(*byte).is_some(),
        });

        for group in encoded.chunks(4) {
            let digits: Vec<u8> = group.iter().map_while(|byte| digit(*byte)).collect();
            let is_whole = group.len() == 4
                && digits.len() >= 2
                && group[digits.len()..].iter().all(|byte| *byte == b'=');

            if is_whole || self.flavour == Flavour::Gnu {
                let pairs = (1..).zip(digits.windows(2));
                out.extend(
                    pairs.map(|(at, pair)| (pair[0] << (2 * at)) | (pair[1] >> (6 - 2 * at))),
                );
            }
            if !is_whole {
                return false;
            }
        }
        true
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
        if let [_, extra, ..] = &arguments.operands[..] {
            return Err(invocation.misuse(&format!("extra operand '{extra}'")));
        }

        let flavour = invocation.flavour;
        Ok(Self {
            ignores_garbage: arguments.letters.contains('i') || flavour == Flavour::Busybox,
            flavour,
            ..Self::new(arguments.letters.contains('d'), arguments.number('w'))
        })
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
            self.has_failed = !self.decode(out);
        } else {
            self.encode(out);
        }
        i32::from(self.has_failed)
    }

    fn take_error(&mut self) -> Option<String> {
        let text = if self.flavour == Flavour::Gnu { "invalid input" } else { "truncated input" };
        std::mem::take(&mut self.has_failed).then(|| text.to_owned())
    }
}

/// The six bits that a character stands for.
fn digit(byte: u8) -> Option<u8> {
    match byte {
        b'A'..=b'Z' => Some(byte - b'A'),
        b'a'..=b'z' => Some(byte - b'a' + 26),
        b'0'..=b'9' => Some(byte - b'0' + 52),
        b'+' => Some(62),
        b'/' => Some(63),
        _ => None,
    }
}
