//! Reads a stream line by line as it arrives, in the encodings of [`podlab_model::text`] and with
//! any line ends.

use std::io::{self, BufRead, Bytes};

use podlab_model::limits::DOCUMENT_BYTES;
use podlab_model::text::Encoding;

use super::files::too_large;

pub(super) struct TextLines<R> {
    /// For messages.
    name: &'static str,
    bytes: Bytes<R>,
    encoding: Encoding,
    /// The number of the line that is being read, from 1.
    number: usize,
    /// A line is given out at its CR, since the writer may wait for an answer. An LF that follows
    /// belongs to it.
    follows_carriage_return: bool,
    is_over: bool,
}

impl TextLines<io::StdinLock<'static>> {
    pub(super) fn of_stdin() -> Self {
        Self {
            name: super::files::STDIN,
            bytes: io::Read::bytes(io::stdin().lock()),
            encoding: Encoding::Utf8,
            number: 0,
            follows_carriage_return: false,
            is_over: false,
        }
    }
}

impl<R: BufRead> TextLines<R> {
    /// The bytes of the next line, without its end and without a byte order mark.
    fn raw_line(&mut self) -> io::Result<Option<Vec<u8>>> {
        let mut line = Vec::new();
        let mut may_be_mark = self.number == 1;

        while let Some(byte) = self.bytes.next().transpose()? {
            line.push(byte);
            if line.len() > DOCUMENT_BYTES {
                return Err(io::Error::other(format!(
                    "{}:{}: {}",
                    self.name,
                    self.number,
                    too_large()
                )));
            }

            // The bytes so far are exactly a byte order mark.
            if may_be_mark && let (encoding, []) = Encoding::split_mark(&line) {
                self.encoding = encoding;
                may_be_mark = false;
                line.clear();
                continue;
            }

            let Some((unit, width)) = self.last_unit(&line) else { continue };
            let is_rest_of_crlf = unit == u16::from(b'\n') && self.follows_carriage_return;
            self.follows_carriage_return = unit == u16::from(b'\r');
            if is_rest_of_crlf {
                line.clear();
            } else if unit == u16::from(b'\n') || self.follows_carriage_return {
                line.truncate(line.len() - width);
                return Ok(Some(line));
            }
        }

        Ok((!line.is_empty()).then_some(line))
    }

    /// The code unit that the last byte completes, and its width in bytes.
    fn last_unit(&self, line: &[u8]) -> Option<(u16, usize)> {
        match self.encoding {
            Encoding::Utf8 => Some((u16::from(*line.last()?), 1)),
            _ if !line.len().is_multiple_of(2) => None,
            Encoding::Utf16LittleEndian => Some((u16::from_le_bytes(*line.last_chunk()?), 2)),
            Encoding::Utf16BigEndian => Some((u16::from_be_bytes(*line.last_chunk()?), 2)),
        }
    }
}

impl<R: BufRead> Iterator for TextLines<R> {
    type Item = io::Result<String>;

    /// After a line that is no text come the following ones; after any other error, none.
    fn next(&mut self) -> Option<Self::Item> {
        if self.is_over {
            return None;
        }
        self.number += 1;

        let line = self.raw_line().inspect_err(|_| self.is_over = true).transpose()?;
        Some(line.and_then(|line| {
            self.encoding.decode(&line).map_err(|mut error| {
                error.place.line = self.number;
                io::Error::other(format!("{}:{error}", self.name))
            })
        }))
    }
}
