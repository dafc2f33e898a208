//! Splits bytes into characters and control sequences. Either may be spread over several writes.

const ESCAPE: u8 = 0x1b;
const BELL: u8 = 0x07;
/// CAN and SUB end a sequence without any effect.
const CANCEL: [u8; 2] = [0x18, 0x1a];
/// A control sequence with more bytes of parameters is dropped.
const PARAMETERS_MAX: usize = 128;
/// Of a longer string, such as the line of a command, only the beginning is kept.
const STRING_MAX: usize = 8 * 1024;

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Token {
    Letter(char),
    /// A byte below the space.
    Control(u8),
    /// `ESC` and this byte.
    Escape(u8),
    /// `CSI`, parameters, and the byte that says what to do.
    Sequence(String, u8),
    /// The text of an operating system command (`OSC`).
    Message(String),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum State {
    #[default]
    Text,
    /// Within a character of UTF-8.
    Letter,
    Escape,
    /// Within an escape sequence of more than two bytes, none of which is modelled.
    LongEscape,
    Sequence,
    Message,
    /// Within a string for a device, which is dropped.
    DeviceString,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Parser {
    state: State,
    pending: Vec<u8>,
}

impl Parser {
    pub(crate) fn push(&mut self, byte: u8, emit: &mut dyn FnMut(Token)) {
        match (self.state, byte) {
            (State::Letter, _) => self.continue_letter(byte, emit),
            // The `ESC \` that ends a message then counts as an escape sequence without effect.
            (State::Message, BELL | ESCAPE) => {
                emit(Token::Message(self.take_text()));
                self.begin(if byte == ESCAPE { State::Escape } else { State::Text });
            }
            (_, ESCAPE) => self.begin(State::Escape),
            _ if CANCEL.contains(&byte) => self.begin(State::Text),
            // Unlike in xterm, a string ends with its line: binary output must not hide what follows.
            (State::Message | State::DeviceString, b'\n') => {
                self.begin(State::Text);
                emit(Token::Control(byte));
            }
            (State::Message, _) if self.pending.len() < STRING_MAX => self.pending.push(byte),
            (State::Message | State::DeviceString, _) | (_, 0x7f) => {}
            (_, ..b' ') => emit(Token::Control(byte)),

            (State::Text, ..0x80) => emit(Token::Letter(char::from(byte))),
            (_, 0x80..) => {
                self.begin(State::Letter);
                self.continue_letter(byte, emit);
            }

            (State::Escape, b'[') => self.begin(State::Sequence),
            (State::Escape, b']') => self.begin(State::Message),
            (State::Escape, b'P' | b'X' | b'^' | b'_') => self.begin(State::DeviceString),
            (State::Escape | State::LongEscape, b' '..=b'/') => self.begin(State::LongEscape),
            (State::Escape, _) => {
                self.begin(State::Text);
                emit(Token::Escape(byte));
            }
            (State::LongEscape, _) => self.begin(State::Text),

            (State::Sequence, b'@'..) => {
                if self.pending.len() <= PARAMETERS_MAX {
                    emit(Token::Sequence(self.take_text(), byte));
                }
                self.begin(State::Text);
            }
            (State::Sequence, _) if self.pending.len() <= PARAMETERS_MAX => self.pending.push(byte),
            (State::Sequence, _) => {}
        }
    }

    fn begin(&mut self, state: State) {
        self.state = state;
        self.pending.clear();
    }

    fn take_text(&mut self) -> String {
        String::from_utf8_lossy_owned(std::mem::take(&mut self.pending))
    }

    fn continue_letter(&mut self, byte: u8, emit: &mut dyn FnMut(Token)) {
        self.pending.push(byte);
        let letter = match std::str::from_utf8(&self.pending) {
            Ok(text) => text.chars().next(),
            Err(error) if error.error_len().is_none() => return,
            Err(_) => None,
        };

        // A byte that does not continue a character may begin something else.
        let is_read_again = letter.is_none() && self.pending.len() > 1;
        self.begin(State::Text);
        emit(Token::Letter(letter.unwrap_or(char::REPLACEMENT_CHARACTER)));
        if is_read_again {
            self.push(byte, emit);
        }
    }
}
