//! Lets shells and tools that work on strings pass bytes that are not UTF-8 through unchanged.
//!
//! Each such byte becomes a private-use character on the way in, and a byte again on the way out.

use std::borrow::Cow;

/// The character for a byte is this plus the byte, which is at least 0x80.
const BASE: u32 = 0x10_fe00;

/// In UTF-8 all of these characters begin with this byte, and hardly any others do.
const LEAD: u8 = 0xf4;

#[must_use]
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    if !bytes.contains(&LEAD)
        && let Ok(text) = str::from_utf8(bytes)
    {
        return Cow::Borrowed(text);
    }

    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        for letter in chunk.valid().chars() {
            // A real character of the borrowed range would come out as one byte.
            if byte_of(letter).is_some() {
                text.extend(letter.encode_utf8(&mut [0; 4]).bytes().map(letter_of));
            } else {
                text.push(letter);
            }
        }
        text.extend(chunk.invalid().iter().copied().map(letter_of));
    }
    Cow::Owned(text)
}

/// Appends text that may have come from [`decode`].
pub fn encode(text: &[u8], out: &mut Vec<u8>) {
    if !text.contains(&LEAD) {
        return out.extend_from_slice(text);
    }

    for chunk in text.utf8_chunks() {
        for letter in chunk.valid().chars() {
            match byte_of(letter) {
                Some(byte) => out.push(byte),
                None => out.extend_from_slice(letter.encode_utf8(&mut [0; 4]).as_bytes()),
            }
        }
        out.extend_from_slice(chunk.invalid());
    }
}

fn letter_of(byte: u8) -> char {
    char::from_u32(BASE + u32::from(byte)).expect("the range has only characters")
}

fn byte_of(letter: char) -> Option<u8> {
    let offset = u32::from(letter).checked_sub(BASE)?;
    u8::try_from(offset).ok().filter(|byte| !byte.is_ascii())
}
