//! Lets tools that work on strings pass bytes that are not UTF-8 through unchanged.
//!
//! Each such byte becomes a private-use character on the way in, and a byte again on the way out.

use std::borrow::Cow;

/// The character for a byte is this plus the byte, which is at least 0x80.
const BASE: u32 = 0x10_fe00;

pub(crate) fn decode(bytes: &[u8]) -> Cow<'_, str> {
    if let Ok(text) = str::from_utf8(bytes) {
        return Cow::Borrowed(text);
    }

    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(
            chunk.invalid().iter().filter_map(|byte| char::from_u32(BASE + u32::from(*byte))),
        );
    }
    Cow::Owned(text)
}

/// Appends text that may have come from [`decode`].
pub(crate) fn encode(text: &[u8], out: &mut Vec<u8>) {
    // In UTF-8 all of these characters begin with this byte, and hardly any others do.
    if !text.contains(&0xf4) {
        return out.extend_from_slice(text);
    }

    for chunk in text.utf8_chunks() {
        for letter in chunk.valid().chars() {
            match u32::from(letter).checked_sub(BASE).map(u8::try_from) {
                Some(Ok(byte @ 0x80..)) => out.push(byte),
                _ => out.extend_from_slice(letter.encode_utf8(&mut [0; 4]).as_bytes()),
            }
        }
        out.extend_from_slice(chunk.invalid());
    }
}
