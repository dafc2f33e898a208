//! A key with its modifiers, and its name in hints.

use crate::key::{KeyCode, KeyEvent};

/// A key with its modifiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chord {
    pub code: KeyCode,
    pub ctrl: Ctrl,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ctrl {
    Held,
    Free,
}

impl Chord {
    #[must_use]
    pub fn of(event: &KeyEvent) -> Self {
        let ctrl = if event.modifiers.ctrl { Ctrl::Held } else { Ctrl::Free };
        Self { code: event.code, ctrl }
    }

    /// As hints write it: `enter`, `ctrl-d`, `?`.
    #[must_use]
    pub fn caption(self) -> String {
        let name = match self.code {
            KeyCode::Char(' ') => "space".to_owned(),
            KeyCode::Char(letter) => letter.to_string(),
            KeyCode::Up => "up".to_owned(),
            KeyCode::Down => "down".to_owned(),
            KeyCode::Left => "left".to_owned(),
            KeyCode::Right => "right".to_owned(),
            KeyCode::PageUp => "pgup".to_owned(),
            KeyCode::PageDown => "pgdn".to_owned(),
            KeyCode::Function(number) => format!("f{number}"),
            other => format!("{other:?}").to_lowercase(),
        };
        if self.ctrl == Ctrl::Held { format!("ctrl-{name}") } else { name }
    }
}

pub(super) fn key(code: KeyCode) -> Chord {
    Chord { code, ctrl: Ctrl::Free }
}

pub(super) fn letter(letter: char) -> Chord {
    key(KeyCode::Char(letter))
}

pub(super) fn ctrl(letter: char) -> Chord {
    Chord { code: KeyCode::Char(letter), ctrl: Ctrl::Held }
}
