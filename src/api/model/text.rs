//! The decoder of all text that comes from outside: UTF-8, or UTF-16 with a byte order mark, as
//! Windows PowerShell writes it.

use std::borrow::Cow;

use encoding_rs::{DecoderResult, UTF_8};

use super::yaml::Place;

/// Bytes that are not valid text. The message begins with `LINE:COLUMN`, to follow a file name.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}:{}: {problem}; save it as UTF-8", .place.line, .place.column)]
pub struct NotText {
    pub place: Place,
    pub problem: Problem,
    /// The text up to there.
    pub before: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    #[error("the byte 0x{byte:02X} is not valid {encoding} here")]
    Malformed { byte: u8, encoding: &'static str },
    #[error("the text ends in the middle of a character")]
    CutShort,
    #[error("the text begins with zero bytes, like UTF-32 or UTF-16 without a byte order mark")]
    Zeros,
}

/// The text of a whole file, without its byte order mark. Line ends stay as they are.
///
/// # Errors
/// At the first byte that is not part of a character.
pub fn decode(bytes: &[u8]) -> Result<String, NotText> {
    let mut decoder = UTF_8.new_decoder();
    let room = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(room.expect("the bytes fit into memory"));
    let (result, read) = decoder.decode_to_string_without_replacement(bytes, &mut text, true);

    // These decode without an error, and a parser would not say what is wrong with them.
    if text.chars().take(2).any(|letter| letter == '\0') {
        return Err(NotText::after(String::new(), Problem::Zeros));
    }

    match result {
        DecoderResult::InputEmpty => {
            text.shrink_to_fit();
            Ok(text)
        }
        DecoderResult::Malformed(_, 0) if read == bytes.len() => {
            Err(NotText::after(text, Problem::CutShort))
        }
        DecoderResult::Malformed(length, read_beyond) => {
            let byte = bytes[read - usize::from(length + read_beyond)];
            Err(NotText::after(
                text,
                Problem::Malformed { byte, encoding: decoder.encoding().name() },
            ))
        }
        DecoderResult::OutputFull => unreachable!("the text has room for the worst case"),
    }
}

/// A text in the encoding of a file that [`decode`] has read, with the same byte order mark.
#[must_use]
pub fn encode_like(text: &str, original: &[u8]) -> Vec<u8> {
    let (mark, units) = match original {
        [0xFF, 0xFE, ..] => {
            (&original[..2], Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)))
        }
        [0xFE, 0xFF, ..] => {
            (&original[..2], Vec::from_iter(text.encode_utf16().flat_map(u16::to_be_bytes)))
        }
        [0xEF, 0xBB, 0xBF, ..] => (&original[..3], text.as_bytes().to_vec()),
        _ => (&[][..], text.as_bytes().to_vec()),
    };
    [mark, &units].concat()
}

/// Like [`decode`], with U+FFFD for what is not text. For files that are only searched.
#[must_use]
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}

impl NotText {
    fn after(before: String, problem: Problem) -> Self {
        let place = Place::at(&with_line_feeds(&before), usize::MAX);
        Self { place: Place { offset: before.len(), ..place }, problem, before }
    }
}

/// The text with a line feed for each CRLF and each lone CR.
#[must_use]
pub fn with_line_feeds(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
