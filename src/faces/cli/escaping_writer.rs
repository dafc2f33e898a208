//! Makes control characters visible, so that the text of a stranger's scenario or attempt cannot
//! command the terminal.

use std::io::{self, Write};

/// The first byte of the C1 controls U+0080 to U+009F in UTF-8.
const C1_LEAD: u8 = 0xc2;

/// Passes on everything but control characters other than tab and line end. Escape and carriage
/// return look as in kubectl's tables (`^[`, `\r`), the others as in JSON (`\u0007`), so that JSON
/// keeps its meaning.
pub(super) struct EscapingWriter<'w>(pub &'w mut dyn Write);

impl Write for EscapingWriter<'_> {
    /// Expects whole characters, as `write!` gives them.
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let mut plain_from = 0;
        let mut index = 0;

        while index < bytes.len() {
            let (control, length) = match bytes[index..] {
                [b'\t' | b'\n', ..] | [b'\r', b'\n', ..] => (None, 1),
                [byte, ..] if byte.is_ascii_control() => (Some(byte), 1),
                [C1_LEAD, byte @ 0x80..=0x9f, ..] => (Some(byte), 2),
                _ => (None, 1),
            };

            if let Some(control) = control {
                self.0.write_all(&bytes[plain_from..index])?;
                match control {
                    0x1b => self.0.write_all(b"^[")?,
                    b'\r' => self.0.write_all(b"\\r")?,
                    _ => write!(self.0, "\\u{control:04x}")?,
                }
                plain_from = index + length;
            }
            index += length;
        }

        self.0.write_all(&bytes[plain_from..])?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
