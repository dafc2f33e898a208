//! A key with its modifiers, and its name in hints.

use crate::key::{KeyCode, KeyEvent, KeyModifiers};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Chord(pub KeyEvent);

impl Chord {
    /// A character says by itself whether shift was held.
    #[must_use]
    pub fn of(event: &KeyEvent) -> Self {
        let shift = event.modifiers.shift && !matches!(event.code, KeyCode::Char(_));
        Self(KeyEvent::new(event.code, KeyModifiers { shift, ..event.modifiers }))
    }

    /// As hints and `podlab shot --keys` write it: `enter`, `ctrl-d`, `?`.
    #[must_use]
    pub fn caption(self) -> String {
        let name = match self.0.code {
            KeyCode::Char(' ') => "space".to_owned(),
            KeyCode::Char(letter) => letter.to_string(),
            KeyCode::PageUp => "pgup".to_owned(),
            KeyCode::PageDown => "pgdn".to_owned(),
            KeyCode::Function(number) => format!("f{number}"),
            other => format!("{other:?}").to_lowercase(),
        };
        match self.0.modifiers {
            KeyModifiers { ctrl: true, .. } => format!("ctrl-{name}"),
            KeyModifiers { alt: true, .. } => format!("alt-{name}"),
            KeyModifiers { shift: true, .. } => format!("shift-{name}"),
            _ => name,
        }
    }
}

pub(super) fn key(code: KeyCode) -> Chord {
    Chord(KeyEvent::new(code, KeyModifiers::NONE))
}

pub(super) fn sign(sign: char) -> Chord {
    key(KeyCode::Char(sign))
}

pub(super) fn ctrl(letter: char) -> Chord {
    Chord(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::CONTROL))
}

pub(super) fn alt(letter: char) -> Chord {
    Chord(KeyEvent::new(KeyCode::Char(letter), KeyModifiers { alt: true, ..KeyModifiers::NONE }))
}

pub(super) fn shift(code: KeyCode) -> Chord {
    Chord(KeyEvent::new(code, KeyModifiers { shift: true, ..KeyModifiers::NONE }))
}
