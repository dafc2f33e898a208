//! How the bytes of a file become characters, and how those look.

use unicode_width::UnicodeWidthChar;

/// A byte that is not UTF-8 is held as this private code point plus its value. A file that really
/// has one of these code points is held byte by byte, so every file comes back as it was.
const RAW_BYTES: u32 = 0x10_ff00;

pub(crate) fn raw_byte(letter: char) -> Option<u8> {
    u8::try_from(u32::from(letter).checked_sub(RAW_BYTES)?).ok().filter(|byte| !byte.is_ascii())
}

fn held(byte: &u8) -> char {
    char::from_u32(RAW_BYTES + u32::from(*byte)).expect("the last plane has 256 more code points")
}

pub(crate) fn decode(bytes: &[u8]) -> Vec<char> {
    let mut letters = Vec::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for letter in chunk.valid().chars() {
            match raw_byte(letter) {
                Some(_) => letters.extend(letter.to_string().as_bytes().iter().map(held)),
                None => letters.push(letter),
            }
        }
        letters.extend(chunk.invalid().iter().map(held));
    }
    letters
}

pub(crate) fn encode(letters: &[char], bytes: &mut Vec<u8>) {
    for letter in letters {
        match raw_byte(*letter) {
            Some(byte) => bytes.push(byte),
            None => bytes.extend_from_slice(letter.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
}

pub(crate) fn byte_length(letters: &[char]) -> usize {
    letters.iter().map(|letter| raw_byte(*letter).map_or(letter.len_utf8(), |_| 1)).sum()
}

pub(crate) fn chars(text: &str) -> Vec<char> {
    text.chars().collect()
}

pub(crate) fn string(letters: &[char]) -> String {
    letters.iter().collect()
}

/// What stands for a character that must not reach a terminal, or that would be invisible there.
pub(crate) fn substitute(letter: char) -> Option<String> {
    match letter {
        ' '..='~' => None,
        '\0'..='\x7f' => Some(format!("^{}", char::from(letter as u8 ^ 0x40))),
        _ => match (raw_byte(letter), letter.width()) {
            (Some(byte), _) => Some(format!("<{byte:02x}>")),
            (None, Some(1 | 2)) => None,
            (None, None) => Some(format!("<{:02x}>", u32::from(letter))),
            (None, Some(_)) => Some(format!("<{:04x}>", u32::from(letter))),
        },
    }
}

/// The cells that a character takes; a tab counts as `^I`.
pub(crate) fn width(letter: char) -> usize {
    match letter {
        ' '..='~' => 1,
        _ => substitute(letter).map_or_else(|| letter.width().unwrap_or(1), |text| text.len()),
    }
}

pub(crate) fn text_width(text: &str) -> usize {
    text.chars().map(width).sum()
}

pub(crate) fn is_blank(letter: char) -> bool {
    letter == ' ' || letter == '\t'
}

/// The number of blanks with which a line begins.
pub(crate) fn blanks(line: &[char]) -> usize {
    line.iter().take_while(|letter| is_blank(**letter)).count()
}

/// The distance of tab stops, which relates the characters of a line to the cells of a screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tabs {
    Every(usize),
    /// A tab is shown as `^I`.
    Visible,
}

impl Tabs {
    /// The cells that `letter` takes if it begins in `cell`.
    pub(crate) fn width(self, letter: char, cell: usize) -> usize {
        match self {
            Self::Every(stop) if letter == '\t' => stop - cell % stop,
            _ => width(letter),
        }
    }

    /// The cell in which the character at `index` begins.
    pub(crate) fn cell_of(self, line: &[char], index: usize) -> usize {
        line.iter().take(index).fold(0, |cell, letter| cell + self.width(*letter, cell))
    }

    /// The index of the character that covers `cell`, or the length of a shorter line.
    pub(crate) fn index_at(self, line: &[char], cell: usize) -> usize {
        let mut end = 0;
        for (index, letter) in line.iter().enumerate() {
            end += self.width(*letter, end);
            if end > cell {
                return index;
            }
        }
        line.len()
    }
}
