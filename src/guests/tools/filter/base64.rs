//! `base64`: encoding and decoding.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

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

    pub fn feed(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    /// Writes the result and returns the exit code.
    pub fn finish(&self, out: &mut Vec<u8>) -> i32 {
        if self.decodes {
            let encoded: Vec<u8> =
                self.bytes.iter().copied().filter(|byte| *byte != b'\n').collect();
            let decoded = STANDARD.decode(encoded);
            out.extend(decoded.iter().flatten());
            return i32::from(decoded.is_err());
        }

        let encoded = STANDARD.encode(&self.bytes).into_bytes();
        if self.width == 0 {
            out.extend(encoded);
            return 0;
        }
        for line in encoded.chunks(self.width) {
            out.extend_from_slice(line);
            out.push(b'\n');
        }
        0
    }
}
