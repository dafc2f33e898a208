//! Keys of screens that take text.

use super::chord::{ctrl, key};
use super::entry::{Entry, Scope, entry, risky};
use crate::action::Action;
use crate::key::KeyCode;
use crate::screen_name::ScreenName as S;

pub(super) fn typing() -> Vec<Entry> {
    let lines = Scope::On(&[S::Command, S::Filter, S::Message]);
    let prompt = Scope::On(&[S::Prompt]);
    let editor = Scope::On(&[S::Editor]);
    vec![
        entry(key(KeyCode::Enter), Action::Enter, "key-run", lines, 0),
        entry(key(KeyCode::Enter), Action::Enter, "key-run", prompt, 8),
        entry(
            key(KeyCode::Tab),
            Action::Complete,
            "key-complete",
            Scope::On(&[S::Prompt, S::Command]),
            1,
        ),
        entry(key(KeyCode::Esc), Action::Back, "key-close", lines, 1),
        entry(ctrl('c'), Action::Interrupt, "key-interrupt", lines, 4),
        entry(ctrl('c'), Action::Interrupt, "key-interrupt", Scope::On(&[S::SearchMenu]), 9),
        entry(key(KeyCode::Esc), Action::Back, "key-close", prompt, 0),
        entry(ctrl('c'), Action::Interrupt, "key-interrupt", prompt, 1),
        entry(key(KeyCode::Down), Action::Down, "key-from-story", prompt, 2),
        // Programs have a use for all letters with ctrl, and browsers keep some for themselves.
        entry(key(KeyCode::Function(3)), Action::NextTab, "key-next-tab", prompt, 1),
        entry(key(KeyCode::Function(2)), Action::NewTab, "key-new-tab", prompt, 3),
        entry(key(KeyCode::Function(4)), Action::WholeScreen, "key-whole-screen", prompt, 3),
        entry(key(KeyCode::Up), Action::Up, "key-history", prompt, 4),
        entry(key(KeyCode::PageUp), Action::PageUp, "key-page-up", prompt, 5),
        entry(key(KeyCode::PageDown), Action::PageDown, "key-page-down", prompt, 9),
        entry(ctrl(']'), Action::LeaveShell, "key-leave-shell", prompt, 6),
        entry(ctrl('l'), Action::Wide, "key-clear", prompt, 7),
        risky(ctrl('s'), Action::Save, "key-save", editor, 0),
        entry(key(KeyCode::Esc), Action::Back, "key-give-up", editor, 0),
        entry(ctrl('c'), Action::Interrupt, "key-give-up", editor, 9),
    ]
}
