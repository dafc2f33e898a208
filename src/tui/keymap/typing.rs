//! Keys of screens that take text.

use super::chord::{ctrl, key};
use super::entry::{Entry, Scope, entry, risky};
use super::screen_groups::TYPED;
use crate::action::Action;
use crate::event::{KeyCode, KeyEvent, KeyModifiers};
use crate::screen_name::ScreenName as S;

/// A key that the text area handles itself.
fn of_editor(letter: char) -> Action {
    Action::Key(KeyEvent::new(KeyCode::Char(letter), KeyModifiers::CONTROL))
}

pub(super) fn typing() -> Vec<Entry> {
    let typed = Scope::On(TYPED);
    let prompt = Scope::On(&[S::Prompt]);
    let editor = Scope::On(&[S::Editor]);
    vec![
        entry(key(KeyCode::Enter), Action::Enter, "key-run", typed, 0),
        entry(
            key(KeyCode::Tab),
            Action::Complete,
            "key-complete",
            Scope::On(&[S::Prompt, S::Command]),
            1,
        ),
        entry(key(KeyCode::Up), Action::Up, "key-history", prompt, 2),
        entry(key(KeyCode::Down), Action::Down, "key-from-story", prompt, 2),
        entry(key(KeyCode::PageUp), Action::PageUp, "key-page-up", prompt, 3),
        entry(key(KeyCode::PageDown), Action::PageDown, "key-page-down", prompt, 9),
        entry(
            ctrl('c'),
            Action::Interrupt,
            "key-interrupt",
            Scope::On(&[S::Prompt, S::Command, S::Filter]),
            4,
        ),
        entry(ctrl('l'), Action::Wide, "key-clear", prompt, 5),
        entry(key(KeyCode::Esc), Action::Back, "key-close", typed, 1),
        risky(ctrl('s'), Action::Save, "key-save", editor, 0),
        entry(key(KeyCode::Esc), Action::Back, "key-give-up", editor, 0),
        entry(ctrl('g'), Action::NextPane, "key-story", editor, 1),
        // Browsers keep this one for themselves.
        entry(ctrl('t'), Action::NextPane, "key-story", editor, 9),
        entry(ctrl('k'), of_editor('k'), "key-cut-line", editor, 2),
        entry(ctrl('u'), of_editor('u'), "key-undo", editor, 3),
        entry(ctrl('c'), Action::Interrupt, "key-give-up", editor, 9),
    ]
}
