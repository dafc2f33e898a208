//! The decoder of all text that comes from outside: UTF-8, or UTF-16 with a byte order mark, as
//! Windows PowerShell writes it.

use super::yaml::Place;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    Utf8,
    Utf16LittleEndian,
    Utf16BigEndian,
}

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
    #[error("the byte 0x{0:02X} is not UTF-8")]
    NotUtf8(u8),
    #[error("0x{0:04X} is only half of a UTF-16 character")]
    HalfOfPair(u16),
    #[error("the text ends in the middle of a character")]
    CutShort,
    #[error("this looks like UTF-16 without a byte order mark")]
    UnmarkedUtf16,
    #[error("this is UTF-32")]
    Utf32,
}

/// The text of a whole file, without its byte order mark. Line ends stay as they are.
///
/// # Errors
/// At the first byte that is not part of a character.
pub fn decode(bytes: &[u8]) -> Result<String, NotText> {
    // Without these checks such files would be read as text with a NUL beside each letter.
    match bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => {
            return Err(NotText::after(String::new(), Problem::Utf32));
        }
        [1..=0x7f, 0, 1..=0x7f, 0, ..] | [0, 1..=0x7f, 0, 1..=0x7f, ..] => {
            return Err(NotText::after(String::new(), Problem::UnmarkedUtf16));
        }
        _ => {}
    }

    let (encoding, rest) = Encoding::split_mark(bytes);
    encoding.decode(rest)
}

impl Encoding {
    /// The encoding that the byte order mark names, or else UTF-8, and the bytes after the mark.
    #[must_use]
    pub fn split_mark(bytes: &[u8]) -> (Self, &[u8]) {
        match bytes {
            [0xff, 0xfe, rest @ ..] => (Self::Utf16LittleEndian, rest),
            [0xfe, 0xff, rest @ ..] => (Self::Utf16BigEndian, rest),
            [0xef, 0xbb, 0xbf, rest @ ..] | rest => (Self::Utf8, rest),
        }
    }

    /// Decodes bytes that come after the byte order mark.
    ///
    /// # Errors
    /// At the first byte that is not part of a character.
    pub fn decode(self, bytes: &[u8]) -> Result<String, NotText> {
        match self {
            Self::Utf8 => utf8(bytes),
            Self::Utf16LittleEndian => utf16(bytes, u16::from_le_bytes),
            Self::Utf16BigEndian => utf16(bytes, u16::from_be_bytes),
        }
    }
}

fn utf8(bytes: &[u8]) -> Result<String, NotText> {
    str::from_utf8(bytes).map(str::to_owned).map_err(|error| {
        let (valid, rest) = bytes.split_at(error.valid_up_to());
        let problem =
            if error.error_len().is_some() { Problem::NotUtf8(rest[0]) } else { Problem::CutShort };
        NotText::after(String::from_utf8_lossy(valid).into_owned(), problem)
    })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, NotText> {
    let (pairs, odd_byte) = bytes.as_chunks();
    let mut characters = char::decode_utf16(pairs.iter().copied().map(unit));
    let mut text = String::with_capacity(pairs.len());

    while let Some(character) = characters.next() {
        match character {
            Ok(character) => text.push(character),
            Err(_) if characters.next().is_none() => {
                return Err(NotText::after(text, Problem::CutShort));
            }
            Err(error) => {
                return Err(NotText::after(text, Problem::HalfOfPair(error.unpaired_surrogate())));
            }
        }
    }

    if odd_byte.is_empty() { Ok(text) } else { Err(NotText::after(text, Problem::CutShort)) }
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
