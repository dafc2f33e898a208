//! The living keymap in the released types.

use std::sync::LazyLock;

use podlab_engine::Sort;

use super::action::{Action, to_living, to_released};
use super::screen_name::{ScreenName, released_among};
use crate::key::KeyEvent;
use crate::keymap::{self as living, Chord, Danger, Topic};
use crate::screen_name;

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
    pub fn holds_on(&self, screen: ScreenName) -> bool {
        let scope = match self.scope {
            Scope::Everywhere => living::Scope::Everywhere,
            Scope::Session => living::Scope::Session,
            Scope::Lists => living::Scope::Lists,
            Scope::On(screens) if !screens.contains(&screen) => return false,
            Scope::On(_) => living::Scope::On(&screen_name::ScreenName::ALL),
        };
        scope.holds(self.chord, screen.into())
    }

    fn of(entry: living::Entry) -> Option<Self> {
        let living::Entry { chord, action, hint, scope, danger, rank } = entry;
        let scope = match scope {
            living::Scope::Everywhere => Scope::Everywhere,
            living::Scope::Session => Scope::Session,
            living::Scope::Lists => Scope::Lists,
            living::Scope::On(screens) => Scope::On(released_among(screens).leak()),
        };
        Some(Self { chord, action: to_released(&action)?, hint, scope, danger, rank })
    }
}

impl Topic {
    #[must_use]
    pub fn of(entry: &Entry) -> Self {
        to_living(&entry.action).map_or(Self::Here, |action| living::topic_of(&action))
    }
}

#[must_use]
pub fn entries() -> Vec<Entry> {
    // They are converted once, because their lists of screens are never freed.
    static ENTRIES: LazyLock<Vec<Entry>> =
        LazyLock::new(|| living::entries().into_iter().filter_map(Entry::of).collect());
    ENTRIES.clone()
}

/// The entries that hold on a screen, in the order of the footer.
#[must_use]
pub fn on(screen: ScreenName) -> Vec<Entry> {
    let mut entries = entries();
    entries.retain(|entry| entry.holds_on(screen));
    entries.stable_sort_by_key(|entry| entry.rank);
    entries
}

/// What a key does on a screen. A screen that takes text also gets the keys without an entry.
#[must_use]
pub fn action(screen: ScreenName, event: &KeyEvent) -> Option<Action> {
    to_released(&living::action(screen.into(), event)?)
}

#[must_use]
pub fn has_prompt(screen: ScreenName) -> bool {
    living::has_prompt(screen.into())
}

#[must_use]
pub fn is_base(screen: ScreenName) -> bool {
    living::is_base(screen.into())
}

/// Whether an entry is useful while the past is viewed.
#[must_use]
pub fn is_of_the_past(entry: &Entry) -> bool {
    to_living(&entry.action).is_some_and(|action| living::is_of_the_past(&action))
}
