//! `od` and `hexdump`: dump bytes as characters, hexadecimal or octal.
//!
//! **Not modelled.** Formats other than `-c`, `-t x1` and the default, two-byte octal words.

use std::fmt::Write as _;

const BYTES_PER_ROW: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    /// Nonprinting characters are escaped.
    Characters,
    /// Hexadecimal bytes.
    Hexadecimal,
    /// Two-byte little-endian words.
    Octal,
    /// The default of `hexdump`.
    HexadecimalWords,
    /// `hexdump -C`
    Canonical,
}

#[derive(Clone, Debug)]
pub struct Od {
    format: Format,
    shows_offsets: bool,
    bytes: Vec<u8>,
}

impl Od {
    /// # Errors
    /// Formats that are not modelled.
    pub fn new(letters: &str, format: Option<&str>, base: Option<&str>) -> Result<Self, String> {
        let format = match format {
            Some("x1") => Format::Hexadecimal,
            Some("c") => Format::Characters,
            Some(other) => return Err(format!("podlab does not model the format {other}")),
            None if letters.contains('c') => Format::Characters,
            None => Format::Octal,
        };
        Ok(Self { format, shows_offsets: base != Some("n"), bytes: Vec::new() })
    }

    /// # Errors
    /// Options that are not modelled.
    pub fn hexdump(letters: &str) -> Result<Self, String> {
        let format = match letters {
            "" => Format::HexadecimalWords,
            "C" => Format::Canonical,
            other => return Err(format!("podlab does not model -{other}")),
        };
        Ok(Self { format, shows_offsets: true, bytes: Vec::new() })
    }

    pub fn feed(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    /// Repeated rows collapse into one asterisk.
    #[must_use]
    pub fn render(&self) -> String {
        let mut text = String::new();
        let mut last: Option<&[u8]> = None;
        let mut is_starred = false;
        for (number, row) in self.bytes.chunks(BYTES_PER_ROW).enumerate() {
            if last == Some(row) && row.len() == BYTES_PER_ROW {
                if !is_starred {
                    text.push_str("*\n");
                }
                is_starred = true;
                continue;
            }

            (last, is_starred) = (Some(row), false);
            self.write_offset(number * BYTES_PER_ROW, &mut text);
            self.write_row(row, &mut text);
            text.push('\n');
        }

        if self.shows_offsets {
            self.write_offset(self.bytes.len(), &mut text);
            text.push('\n');
        }
        text
    }

    fn write_offset(&self, at: usize, text: &mut String) {
        if self.shows_offsets {
            match self.format {
                Format::Canonical => write!(text, "{at:08x}"),
                Format::HexadecimalWords => write!(text, "{at:07x}"),
                _ => write!(text, "{at:07o}"),
            }
            .unwrap_or_default();
        }
    }

    fn write_row(&self, row: &[u8], text: &mut String) {
        match self.format {
            Format::Characters => row
                .iter()
                .for_each(|byte| write!(text, " {:>3}", escape_byte(*byte)).unwrap_or_default()),
            Format::Hexadecimal => {
                row.iter().for_each(|byte| write!(text, " {byte:02x}").unwrap_or_default())
            }
            Format::HexadecimalWords => {
                let words: String = row
                    .chunks(2)
                    .map(|pair| format!(" {:02x}{:02x}", pair.get(1).unwrap_or(&0), pair[0]))
                    .collect();
                write!(text, "{words:<40}").unwrap_or_default();
            }
            Format::Canonical => {
                let halves: Vec<String> = row
                    .chunks(8)
                    .map(|half| half.iter().map(|byte| format!(" {byte:02x}")).collect())
                    .collect();
                let shown: String = row
                    .iter()
                    .map(|byte| if (b' '..=b'~').contains(byte) { char::from(*byte) } else { '.' })
                    .collect();
                write!(text, " {:<49}  |{shown}|", halves.join(" ")).unwrap_or_default();
            }
            Format::Octal => {
                for pair in row.chunks(2) {
                    let word =
                        u16::from(pair[0]) | u16::from(pair.get(1).copied().unwrap_or(0)) << 8;
                    write!(text, " {word:06o}").unwrap_or_default();
                }
            }
        }
    }
}

fn escape_byte(byte: u8) -> String {
    match byte {
        0 => r"\0".into(),
        7 => r"\a".into(),
        8 => r"\b".into(),
        9 => r"\t".into(),
        10 => r"\n".into(),
        11 => r"\v".into(),
        12 => r"\f".into(),
        13 => r"\r".into(),
        32..=126 => char::from(byte).to_string(),
        other => format!("{other:03o}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn od(letters: &str, format: Option<&str>, base: Option<&str>, text: &str) -> String {
        let mut od = Od::new(letters, format, base).unwrap();
        od.feed(text.as_bytes());
        od.render()
    }

    #[test]
    fn dumps_nonprinting_bytes() {
        assert_eq!(od("c", None, None, "tulip\n"), "0000000   t   u   l   i   p  \\n\n0000006\n");
        assert_eq!(od("", Some("x1"), Some("n"), "hi\r\n"), " 68 69 0d 0a\n");
        assert_eq!(od("", None, None, "abc"), "0000000 061141 000143\n0000003\n");
        assert_eq!(od("c", None, None, &"a".repeat(48)).lines().nth(1), Some("*"));
    }
}
