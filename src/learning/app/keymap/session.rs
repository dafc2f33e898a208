//! Keys of all screens of a session: other views, the prompt, faults, and time.

use super::chord::{key, letter};
use super::entry::{Entry, Scope, entry, risky};
use super::screen_groups::{BASES, OBJECTS};
use crate::action::{Action, View};
use crate::key::KeyCode;

pub(super) fn session() -> Vec<Entry> {
    let scope = Scope::Session;
    let mut all = vec![
        entry(letter(';'), Action::Prompt, "key-prompt", scope, 1),
        entry(letter('`'), Action::Prompt, "key-prompt", scope, 9),
        entry(letter(':'), Action::Command, "key-command", scope, 2),
        entry(letter('w'), Action::Why, "key-why", Scope::On(OBJECTS), 1),
        risky(letter('x'), Action::Fault, "key-fault", scope, 1),
        risky(letter('u'), Action::Undo, "key-undo", scope, 9),
        entry(letter('t'), Action::Termination, "key-ending", scope, 6),
        entry(letter('v'), Action::View(View::Releases), "key-releases", scope, 9),
        entry(letter('T'), Action::Route, "key-route", scope, 5),
        entry(letter('N'), Action::View(View::Network), "view-network", scope, 8),
        entry(letter('U'), Action::View(View::Users), "view-users", scope, 9),
        entry(letter('!'), Action::OwnShell, "key-own-shell", scope, 8),
        entry(letter('K'), Action::Serve, "key-serve", scope, 9),
        entry(letter('L'), Action::Language, "key-language", scope, 9),
        entry(letter('q'), Action::Quit, "key-leave", scope, 7),
        entry(key(KeyCode::Esc), Action::Back, "key-back", Scope::On(BASES), 0),
    ];

    let digits = ('1'..='9').zip(View::TABS);
    all.extend(
        digits.map(|(digit, view)| {
            entry(letter(digit), Action::View(view), view.caption(), scope, 9)
        }),
    );
    all
}

pub(super) fn time() -> Vec<Entry> {
    let scope = Scope::Session;
    vec![
        entry(letter(' '), Action::TogglePause, "key-pause", scope, 1),
        entry(letter('.'), Action::StepEvent, "key-step-event", scope, 8),
        entry(letter('>'), Action::StepSecond, "key-step-second", scope, 9),
        entry(letter('+'), Action::Faster, "key-faster", scope, 8),
        entry(letter('='), Action::Faster, "key-faster", scope, 9),
        entry(letter('-'), Action::Slower, "key-slower", scope, 9),
        entry(letter('['), Action::ScrubBack, "key-scrub-back", scope, 6),
        entry(letter(']'), Action::ScrubForward, "key-scrub-forward", scope, 9),
        entry(letter('{'), Action::PreviousAction, "key-deed-back", scope, 7),
        entry(letter('}'), Action::NextAction, "key-deed-forward", scope, 9),
        risky(letter('r'), Action::Rewind, "key-rewind", scope, 8),
        entry(letter('b'), Action::Bookmark, "key-bookmark", scope, 9),
        entry(letter('f'), Action::Fork, "key-fork", scope, 8),
    ]
}
