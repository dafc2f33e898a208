//! An entry of the keymap: a key, its action, and the screens where it applies.

use super::chord::{Chord, Ctrl};
use super::screen_groups::is_list;
use crate::action::Action;
use crate::key::KeyCode;
use crate::screen_name::ScreenName;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// On every screen that takes no text.
    Everywhere,
    /// On every screen of a session that takes no text.
    Session,
    /// On every screen with lines to move over.
    Lists,
    On(&'static [ScreenName]),
}

/// Whether a key changes the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Danger {
    None,
    Changes,
}

/// The meaning of a key on some screens.
#[derive(Clone, Debug)]
pub struct Entry {
    pub chord: Chord,
    pub action: Action,
    /// The text id of the hint in the footer and in the help.
    pub hint: &'static str,
    pub scope: Scope,
    /// Whether it changes the cluster; such keys are shown as warnings.
    pub danger: Danger,
    /// The order in the footer, which ends where there is no more space: 0 first; 9 is in the help
    /// only.
    pub rank: u8,
}

impl Entry {
    /// Whether the key has this meaning on `screen`.
    #[must_use]
    pub(crate) fn holds_on(&self, screen: ScreenName) -> bool {
        self.scope.holds(self.chord, screen)
    }
}

impl Scope {
    /// Whether a key of this scope works on `screen`.
    pub(crate) fn holds(self, chord: Chord, screen: ScreenName) -> bool {
        // On screens that take text, letters are text.
        if screen.takes_text() && matches!(chord.code, KeyCode::Char(_)) && chord.ctrl == Ctrl::Free
        {
            return false;
        }

        match self {
            Scope::Everywhere => !screen.takes_text(),
            Scope::Session => {
                !screen.takes_text()
                    && !matches!(
                        screen,
                        ScreenName::Home
                            | ScreenName::Roster
                            | ScreenName::Confirm
                            | ScreenName::Help
                            | ScreenName::Menu
                            | ScreenName::Consent
                    )
            }
            Scope::Lists => is_list(screen),
            Scope::On(screens) => screens.contains(&screen),
        }
    }
}

pub(super) fn entry(
    chord: Chord,
    action: Action,
    hint: &'static str,
    scope: Scope,
    rank: u8,
) -> Entry {
    Entry { chord, action, hint, scope, danger: Danger::None, rank }
}

pub(super) fn risky(
    chord: Chord,
    action: Action,
    hint: &'static str,
    scope: Scope,
    rank: u8,
) -> Entry {
    Entry { chord, action, hint, scope, danger: Danger::Changes, rank }
}
