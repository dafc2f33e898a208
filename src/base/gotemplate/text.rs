//! Go's strings, which are bytes, as Rust's, which are UTF-8.
//!
//! A byte that is no part of a character is held as one of the last 128 characters of Unicode, so
//! that `b64dec` and `b64enc` of binary data lose nothing.

use std::borrow::Cow;
use std::fmt::Write;

/// A stray byte `b` is the character `STRAY + b`.
const STRAY: u32 = 0x10_FF00;

fn stray_byte(letter: char) -> Option<u8> {
    u8::try_from(u32::from(letter).checked_sub(STRAY)?).ok().filter(|byte| !byte.is_ascii())
}

#[must_use]
pub fn from_bytes(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text += chunk.valid();
        text.extend(
            chunk.invalid().iter().filter_map(|byte| char::from_u32(STRAY + u32::from(*byte))),
        );
    }
    text
}

#[must_use]
pub fn to_bytes(text: &str) -> Cow<'_, [u8]> {
    // Every character of the last plane starts with this byte.
    if !text.as_bytes().contains(&0xF4) {
        return Cow::Borrowed(text.as_bytes());
    }

    let mut bytes = Vec::with_capacity(text.len());
    for letter in text.chars() {
        match stray_byte(letter) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend(letter.encode_utf8(&mut [0; 4]).bytes()),
        }
    }
    Cow::Owned(bytes)
}

/// Go's `unicode.IsPrint`, but for characters that Unicode has not assigned.
pub(crate) fn is_printable(letter: char) -> bool {
    let is_format = matches!(u32::from(letter), 0xAD | 0x200B..=0x200F | 0x202A..=0x202E | 0xFEFF)
        || ('\u{2060}'..='\u{206f}').contains(&letter);
    let is_private = matches!(letter, '\u{e000}'..='\u{f8ff}' | '\u{e0000}'..);
    letter == ' ' || !(letter.is_control() || letter.is_whitespace() || is_format || is_private)
}

/// Go's `strconv.Quote`, and `%q`.
#[must_use]
pub fn quote(text: &str) -> String {
    quote_with(text, '"', false)
}

pub(crate) fn quote_with(text: &str, mark: char, only_ascii: bool) -> String {
    let mut quoted = String::from(mark);
    for letter in text.chars() {
        let code = u32::from(letter);
        let _ = match letter {
            '\\' => write!(quoted, "\\\\"),
            _ if letter == mark => write!(quoted, "\\{mark}"),
            '\x07'..='\r' => write!(quoted, "\\{}", char::from(b"abtnvfr"[code as usize - 7])),
            _ if is_printable(letter) && (letter.is_ascii() || !only_ascii) => {
                quoted.write_char(letter)
            }
            _ if letter.is_ascii() || stray_byte(letter).is_some() => {
                write!(quoted, "\\x{:02x}", code & 0xFF)
            }
            _ if code < 0x1_0000 => write!(quoted, "\\u{code:04x}"),
            _ => write!(quoted, "\\U{code:08x}"),
        };
    }
    quoted.push(mark);
    quoted
}
