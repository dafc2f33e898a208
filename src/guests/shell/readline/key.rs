//! Turns the bytes that an xterm sends into keys, one byte at a time, so that nothing is read
//! beyond the end of a line.
//!
//! Source: "XTerm Control Sequences", and Ubuntu's `/etc/inputrc`.

use super::line::LINE_MAX;

const CTRL_C: u8 = 0x03;
const CTRL_V: u8 = 0x16;
const ESCAPE: u8 = 0x1b;
const PASTE_END: &[u8] = b"\x1b[201~";
/// No key has a longer sequence.
const SEQUENCE_MAX: usize = 32;

/// Arrows and the like are given as the Emacs keys that do the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Key {
    Char(char),
    /// With a small letter, or one of `@\]^_`. Enter is `m`, tab is `i`, backspace is `h`.
    Ctrl(char),
    /// With a small letter or a sign.
    Alt(char),
    AltBackspace,
    Delete,
    Paste(String),
    OverlongPaste,
    Unbound,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Decoder {
    /// The beginning of a character, a sequence or a paste.
    pending: Vec<u8>,
    is_pasting: bool,
    /// After Ctrl-V.
    is_quoting: bool,
}

impl Decoder {
    pub(super) fn push(&mut self, byte: u8) -> Option<Key> {
        // A real terminal makes a signal of it, so it also ends a paste that has lost its end.
        if byte == CTRL_C && !self.is_quoting {
            *self = Self::default();
            return Some(Key::Ctrl('c'));
        }

        self.pending.push(byte);
        if self.is_pasting {
            return self.finish_paste();
        }

        let key = match self.pending[..] {
            [byte] if byte.is_ascii() && self.is_quoting => Key::Char(char::from(byte)),
            [CTRL_V] => {
                *self = Self { is_quoting: true, ..Self::default() };
                return None;
            }
            [ESCAPE, b'[', b'2', b'0', b'0', b'~'] => {
                *self = Self { is_pasting: true, ..Self::default() };
                return None;
            }
            [ESCAPE, ..] => escaped(&self.pending[1..])?,
            [0x7f] => Key::Ctrl('h'),
            [control @ 0..=0x1f] => Key::Ctrl(char::from(control + b'@').to_ascii_lowercase()),
            _ => match std::str::from_utf8(&self.pending) {
                Ok(text) => Key::Char(text.chars().next()?),
                Err(error) if error.error_len().is_none() => return None,
                // The byte that cuts a character short is a key of its own.
                Err(_) if self.pending.len() > 1 => {
                    self.pending.clear();
                    return self.push(byte);
                }
                Err(_) => Key::Char(char::REPLACEMENT_CHARACTER),
            },
        };
        self.pending.clear();
        self.is_quoting = false;
        Some(key)
    }

    /// Forgets an escape that nothing has followed, and tells whether there was one.
    pub(super) fn take_lone_escape(&mut self) -> bool {
        let is_lone = !self.is_pasting && self.pending == [ESCAPE];
        if is_lone {
            self.pending.clear();
        }
        is_lone
    }

    fn finish_paste(&mut self) -> Option<Key> {
        let Some(bytes) = self.pending.strip_suffix(PASTE_END) else {
            // Of a paste that is too long, only the end is still of interest.
            if self.pending.len() > LINE_MAX + 2 * PASTE_END.len() {
                self.pending.remove(LINE_MAX);
            }
            return None;
        };

        let key = if bytes.len() > LINE_MAX {
            Key::OverlongPaste
        } else {
            let text = String::from_utf8_lossy(bytes);
            let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
            Key::Paste(text.replace('\r', "\n").replace('\0', ""))
        };
        *self = Self::default();
        Some(key)
    }
}

/// The key that sends an escape and then `bytes`; `None` while more has to come.
fn escaped(bytes: &[u8]) -> Option<Key> {
    Some(match bytes {
        _ if bytes.len() > SEQUENCE_MAX => Key::Unbound,
        [] | [b'[' | b'O'] => return None,
        // Some terminals send a second escape for Alt with an arrow.
        [ESCAPE, rest @ ..] => match escaped(rest)? {
            Key::Ctrl(letter @ ('b' | 'f')) => Key::Alt(letter),
            key => key,
        },
        [b'[', .., b' '..=b'?'] => return None,
        [b'[' | b'O', parameters @ .., last] => function_key(parameters, *last),
        [0x08 | 0x7f] => Key::AltBackspace,
        [letter @ b' '..=b'~'] => Key::Alt(char::from(letter.to_ascii_lowercase())),
        _ if std::str::from_utf8(bytes).is_err_and(|error| error.error_len().is_none()) => {
            return None;
        }
        _ => Key::Unbound,
    })
}

fn function_key(parameters: &[u8], last: u8) -> Key {
    match (parameters, last) {
        (b"", b'A') => Key::Ctrl('p'),
        (b"", b'B') => Key::Ctrl('n'),
        (b"", b'C') => Key::Ctrl('f'),
        (b"", b'D') => Key::Ctrl('b'),
        (b"1;3" | b"1;5" | b"5", b'C') => Key::Alt('f'),
        (b"1;3" | b"1;5" | b"5", b'D') => Key::Alt('b'),
        (b"", b'H') | (b"1" | b"7", b'~') => Key::Ctrl('a'),
        (b"", b'F') | (b"4" | b"8", b'~') => Key::Ctrl('e'),
        (b"3", b'~') => Key::Delete,
        (b"3;5", b'~') => Key::Alt('d'),
        _ => Key::Unbound,
    }
}
