//! `od` and `hexdump`: dump bytes as characters, hexadecimal or octal.
//!
//! **Not modelled.** Formats other than `-c`, `-t x1` and the default, two-byte octal words.

use super::invocation::Invocation;
use super::{Demand, Effect, Filter, Profile};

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
pub(crate) struct Od {
    format: Format,
    shows_offsets: bool,
    bytes: Vec<u8>,
}

impl Od {
    /// # Errors
    /// Formats that are not modelled.
    pub(crate) fn new(
        letters: &str,
        format: Option<&str>,
        base: Option<&str>,
    ) -> Result<Self, String> {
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
    pub(crate) fn hexdump(letters: &str) -> Result<Self, String> {
        let format = match letters {
            "" => Format::HexadecimalWords,
            "C" => Format::Canonical,
            other => return Err(format!("podlab does not model -{other}")),
        };
        Ok(Self { format, shows_offsets: true, bytes: Vec::new() })
    }

    /// Repeated rows collapse into one asterisk.
    #[must_use]
    pub(crate) fn render(&self) -> String {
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

            last = Some(row);
            is_starred = false;
            text += &self.format_offset(number * BYTES_PER_ROW);
            text += &self.format_row(row);
            text.push('\n');
        }

        // The last line is the length of the input.
        if self.shows_offsets {
            text += &self.format_offset(self.bytes.len());
            text.push('\n');
        }
        text
    }

    fn format_offset(&self, offset: usize) -> String {
        match self.format {
            _ if !self.shows_offsets => String::new(),
            Format::Canonical => format!("{offset:08x}"),
            Format::HexadecimalWords => format!("{offset:07x}"),
            _ => format!("{offset:07o}"),
        }
    }

    fn format_row(&self, row: &[u8]) -> String {
        match self.format {
            Format::Characters => {
                row.iter().map(|byte| format!(" {:>3}", escape_byte(*byte))).collect()
            }
            Format::Hexadecimal => hexadecimal_bytes(row),
            Format::Octal => words(row).map(|word| format!(" {word:06o}")).collect(),
            Format::HexadecimalWords => {
                let words: String = words(row).map(|word| format!(" {word:04x}")).collect();
                format!("{words:<40}")
            }
            Format::Canonical => {
                let halves: Vec<String> =
                    row.chunks(BYTES_PER_ROW / 2).map(hexadecimal_bytes).collect();
                let shown: String = row.iter().copied().map(printable_or_dot).collect();
                format!(" {:<49}  |{shown}|", halves.join(" "))
            }
        }
    }
}

impl Filter for Od {
    fn parse(invocation: &mut Invocation<'_>) -> Result<Self, String> {
        if invocation.name == "hexdump" {
            return Self::hexdump(&invocation.options("").letters);
        }

        let arguments = invocation.options("tA");
        if let Some(base) = arguments.value('A').filter(|base| base != "n" && base != "o") {
            return Err(format!("podlab does not model the offsets of -A {base}"));
        }
        Self::new(
            &arguments.letters,
            arguments.value('t').as_deref(),
            arguments.value('A').as_deref(),
        )
    }

    fn profile(&self) -> Profile {
        Profile { buffers_all_input: true, effect: Effect::Output, ..Profile::BYTES }
    }

    fn on_input(&mut self, bytes: &[u8], _out: &mut Vec<u8>) -> Demand {
        self.bytes.extend_from_slice(bytes);
        Demand::More
    }

    fn on_end(&mut self, out: &mut Vec<u8>) -> i32 {
        out.extend_from_slice(self.render().as_bytes());
        0
    }
}

fn hexadecimal_bytes(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!(" {byte:02x}")).collect()
}

/// Little-endian words of two bytes. An odd last byte is padded with zero.
fn words(bytes: &[u8]) -> impl Iterator<Item = u16> {
    bytes.chunks(2).map(|pair| u16::from_le_bytes([pair[0], pair.get(1).copied().unwrap_or(0)]))
}

fn printable_or_dot(byte: u8) -> char {
    if (b' '..=b'~').contains(&byte) { char::from(byte) } else { '.' }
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
        od.on_input(text.as_bytes(), &mut Vec::new());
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
