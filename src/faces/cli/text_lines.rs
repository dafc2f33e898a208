//! Reads standard input line by line as it arrives, in the encodings of [`podlab_model::text`] and
//! with any line ends.

use std::io::{self, Bytes, Read, StdinLock};

use encoding_rs::{Decoder, UTF_8};

use podlab_model::limits::DOCUMENT_BYTES;

use super::files::{STDIN, too_large};

/// More than one byte can complete, replacement characters included.
const PIECE_BYTES: usize = 16;

pub(super) struct TextLines {
    bytes: Bytes<StdinLock<'static>>,
    decoder: Decoder,
    /// The number of the line that is being read, from 1.
    number: usize,
    /// A line is given out at its CR, since the writer may wait for an answer. An LF that follows
    /// belongs to it.
    follows_carriage_return: bool,
    is_over: bool,
}

#[derive(Default)]
struct Line {
    text: String,
    is_malformed: bool,
}

impl TextLines {
    pub(super) fn of_stdin() -> Self {
        Self {
            bytes: io::stdin().lock().bytes(),
            decoder: UTF_8.new_decoder(),
            number: 0,
            follows_carriage_return: false,
            is_over: false,
        }
    }

    /// Decodes byte by byte, so that it never waits for more than the end of the line.
    fn read_line(&mut self) -> io::Result<Option<Line>> {
        let mut line = Line::default();
        let mut piece = String::with_capacity(PIECE_BYTES);

        while !self.is_over {
            let byte = self.bytes.next().transpose()?;
            self.is_over = byte.is_none();

            piece.clear();
            let (_, _, is_malformed) =
                self.decoder.decode_to_string(byte.as_slice(), &mut piece, self.is_over);
            line.is_malformed |= is_malformed;

            for letter in piece.chars() {
                let follows_carriage_return =
                    std::mem::replace(&mut self.follows_carriage_return, letter == '\r');
                match letter {
                    '\n' if follows_carriage_return => {}
                    '\n' | '\r' => return Ok(Some(line)),
                    _ => line.text.push(letter),
                }
            }
            if line.text.len() > DOCUMENT_BYTES {
                return Err(io::Error::other(format!("{STDIN}:{}: {}", self.number, too_large())));
            }
        }
        Ok((!line.text.is_empty()).then_some(line))
    }
}

impl Iterator for TextLines {
    type Item = io::Result<String>;

    /// After a line that is no text come the following ones; after any other error, none.
    fn next(&mut self) -> Option<Self::Item> {
        self.number += 1;
        let line = self.read_line().inspect_err(|_| self.is_over = true).transpose()?;

        Some(line.and_then(|Line { text, is_malformed }| {
            if !is_malformed {
                return Ok(text);
            }
            let (number, encoding) = (self.number, self.decoder.encoding().name());
            let message =
                format!("{STDIN}:{number}: the line is not valid {encoding}; save it as UTF-8");
            Err(io::Error::other(message))
        }))
    }
}
