//! The grammar of normal and visual mode: `["x][count]operator[count]motion` and the other
//! commands.

use super::error::Error;
use crate::key::{ENTER, ESC, Key};

/// A larger count means the same as this one in any text that fits.
const COUNT_MAX: usize = 99_999_999;

#[derive(Clone, Debug)]
pub(super) struct Command {
    pub(super) register: Option<char>,
    pub(super) count: Option<usize>,
    pub(super) action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Move(Motion),
    Operate(Operator, Target),
    /// A text object in visual mode.
    Select(Object),
    /// A command of one key.
    Plain(Key),
    /// A command of two keys, such as `gv`, `rx` and `ma`.
    Pair(char, Key),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operator {
    Delete,
    Change,
    Yank,
    ShiftRight,
    ShiftLeft,
    Indent,
    Lower,
    Upper,
    Toggle,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Motion(Motion),
    Object(Object),
    /// The operator was doubled.
    Lines,
    Selection,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Object {
    pub(super) kind: char,
    /// `a` rather than `i`.
    pub(super) is_around: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Find {
    pub(super) letter: char,
    pub(super) is_forward: bool,
    pub(super) stops_before: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Motion {
    /// By the letter that vim has for it; arrows and the like are translated.
    Plain(char),
    /// By the letter after `g`.
    G(char),
    /// Backspace, which unlike `h` goes on in the line above.
    Back,
    Find(Find),
    Mark {
        name: char,
        is_linewise: bool,
    },
    /// `text` is `None` until it has been typed.
    Search {
        is_forward: bool,
        text: Option<String>,
    },
}

/// Why there is no command.
pub(super) enum Stop {
    Incomplete,
    Refused(Error),
}

struct Parser<'a> {
    keys: std::slice::Iter<'a, Key>,
    count: Option<usize>,
}

pub(super) fn parse(keys: &[Key], is_visual: bool, is_recording: bool) -> Result<Command, Stop> {
    let mut parser = Parser { keys: keys.iter(), count: None };
    let mut register = None;
    let mut key = parser.after_count()?;
    while key == Key::Char('"') {
        let name = parser.letter()?;
        if !name.is_ascii_alphanumeric() && !"\"-_+*/:.%".contains(name) {
            return Err(Stop::Refused(Error::Beep));
        }
        register = Some(name);
        key = parser.after_count()?;
    }

    let action = match key {
        Key::Char('q') if is_recording => Action::Plain(key),
        Key::Char(kind @ ('i' | 'a')) if is_visual => Action::Select(parser.object(kind)?),
        _ => parser.action(key, is_visual)?,
    };
    Ok(Command { register, count: parser.count, action })
}

impl Parser<'_> {
    fn key(&mut self) -> Result<Key, Stop> {
        self.keys.next().copied().ok_or(Stop::Incomplete)
    }

    /// The character that a command takes.
    fn letter(&mut self) -> Result<char, Stop> {
        match self.key()? {
            Key::Char(letter) if Key::Char(letter) != ESC => Ok(letter),
            _ => Err(Stop::Refused(Error::Beep)),
        }
    }

    /// Reads a count, if there is one, and returns the key after it. Counts multiply.
    fn after_count(&mut self) -> Result<Key, Stop> {
        let mut number = 0;
        loop {
            match self.key()? {
                Key::Char(digit @ '0'..='9') if digit != '0' || number > 0 => {
                    number = COUNT_MAX.min(number * 10 + usize::from(digit as u8 - b'0'));
                }
                key if number == 0 => return Ok(key),
                key => {
                    self.count =
                        Some(COUNT_MAX.min(number.saturating_mul(self.count.unwrap_or(1))));
                    return Ok(key);
                }
            }
        }
    }

    fn object(&mut self, kind: char) -> Result<Object, Stop> {
        Ok(Object { kind: self.letter()?, is_around: kind == 'a' })
    }

    fn action(&mut self, key: Key, is_visual: bool) -> Result<Action, Stop> {
        let second = self.keys.clone().next().copied();
        if let Some(operator) = operator(key, second) {
            let name = if key == Key::Char('g') { self.key()? } else { key };
            let target = if is_visual { Target::Selection } else { self.target(name)? };
            return Ok(Action::Operate(operator, target));
        }
        if let Some(motion) = self.motion(key)? {
            return Ok(Action::Move(motion));
        }

        Ok(match key {
            Key::Char(first @ ('g' | 'z' | 'Z' | 'r' | 'm' | 'q' | '@' | '[' | ']')) => {
                Action::Pair(first, self.key()?)
            }
            Key::Ctrl('w') => {
                self.key()?;
                return Err(Stop::Refused(Error::NotModelled("windows".to_owned())));
            }
            _ => Action::Plain(key),
        })
    }

    /// `name` is the operator's last key, with which it is doubled.
    fn target(&mut self, name: Key) -> Result<Target, Stop> {
        match self.after_count()? {
            key if key == name => Ok(Target::Lines),
            Key::Char('g') if self.keys.clone().next() == Some(&name) => Ok(Target::Lines),
            Key::Char(kind @ ('i' | 'a')) => Ok(Target::Object(self.object(kind)?)),
            key => self.motion(key)?.map(Target::Motion).ok_or(Stop::Refused(Error::Beep)),
        }
    }

    fn motion(&mut self, key: Key) -> Result<Option<Motion>, Stop> {
        let letter = match key {
            Key::Left => 'h',
            Key::Right => 'l',
            Key::Up | Key::Ctrl('p') => 'k',
            Key::Down | Key::Ctrl('j' | 'n') => 'j',
            Key::WordLeft => 'B',
            Key::WordRight => 'W',
            Key::Home => '0',
            Key::End => '$',
            ENTER => '+',
            Key::Backspace => return Ok(Some(Motion::Back)),
            Key::Char(letter) => letter,
            _ => return Ok(None),
        };

        Ok(match letter {
            'f' | 'F' | 't' | 'T' => Some(Motion::Find(Find {
                letter: self.letter()?,
                is_forward: letter.is_lowercase(),
                stops_before: matches!(letter, 't' | 'T'),
            })),
            '\'' | '`' => Some(Motion::Mark { name: self.letter()?, is_linewise: letter == '\'' }),
            '/' | '?' => Some(Motion::Search { is_forward: letter == '/', text: None }),
            'g' => match self.keys.clone().next().ok_or(Stop::Incomplete)? {
                Key::Char(second @ ('n' | 'N')) => {
                    return Err(Stop::Refused(Error::NotModelled(format!(
                        "the command g{second}"
                    ))));
                }
                Key::Char(second) if "geE_jk*#".contains(*second) => Some(Motion::G(*second)),
                _ => None,
            },
            _ => {
                "hjkl wWbBeE0^$|G+-_;,%{}HMLnN*#".contains(letter).then_some(Motion::Plain(letter))
            }
        })
    }
}

fn operator(key: Key, second: Option<Key>) -> Option<Operator> {
    Some(match (key.sent()?, second.and_then(Key::sent)) {
        ('d', _) => Operator::Delete,
        ('c', _) => Operator::Change,
        ('y', _) => Operator::Yank,
        ('>', _) => Operator::ShiftRight,
        ('<', _) => Operator::ShiftLeft,
        ('=', _) => Operator::Indent,
        ('g', Some('u')) => Operator::Lower,
        ('g', Some('U')) => Operator::Upper,
        ('g', Some('~')) => Operator::Toggle,
        _ => return None,
    })
}
