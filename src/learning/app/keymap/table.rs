//! All entries of the keymap, and queries by screen.

use podlab_engine::Sort;

use super::chord::{Chord, ctrl, letter};
use super::entry::{Entry, Scope, entry};
use super::{lists, objects, session, typing};
use crate::action::Action;
use crate::key::{KeyCode, KeyEvent};
use crate::screen_name::ScreenName;

#[must_use]
pub(crate) fn entries() -> Vec<Entry> {
    let mut all = Vec::new();
    all.extend(lists::home());
    all.extend(lists::roster());
    all.extend(lists::lesson());
    all.extend(objects::objects());
    all.extend(lists::lab());
    all.extend(lists::texts());
    all.extend(lists::moving());
    all.extend(session::session());
    all.extend(session::time());
    all.extend(typing::typing());
    all.push(entry(letter('?'), Action::Help, "key-help", Scope::Everywhere, 0));
    all.push(entry(ctrl('c'), Action::Interrupt, "key-interrupt", Scope::Everywhere, 9));
    all
}

/// What a key does on a screen. A screen that takes text also gets the keys without an entry.
#[must_use]
pub fn action(screen: ScreenName, event: &KeyEvent) -> Option<Action> {
    // A chord does not know these two modifiers, but a terminal does.
    if screen == ScreenName::Prompt && (event.modifiers.alt || is_shifted_arrow(event)) {
        return Some(Action::Key(*event));
    }

    let chord = Chord::of(event);
    let found = entries().into_iter().find(|entry| entry.chord == chord && entry.holds_on(screen));
    match found {
        Some(entry) => Some(entry.action),
        None if screen.takes_text() => Some(Action::Key(*event)),
        None => None,
    }
}

fn is_shifted_arrow(event: &KeyEvent) -> bool {
    event.modifiers.shift && matches!(event.code, KeyCode::Up | KeyCode::Down)
}

#[must_use]
pub fn has_prompt(screen: ScreenName) -> bool {
    entries().iter().any(|entry| entry.action == Action::Prompt && entry.holds_on(screen))
}

/// Whether an action is useful while the past is viewed; the footer shows it first then.
#[must_use]
pub(crate) fn is_of_the_past(action: &Action) -> bool {
    let time = [
        Action::PreviousAction,
        Action::ScrubBack,
        Action::ScrubForward,
        Action::Rewind,
        Action::Fork,
    ];
    time.contains(action) || *action == Action::Back
}

/// The entries that hold on a screen, in the order of the footer.
#[must_use]
pub fn on(screen: ScreenName) -> Vec<Entry> {
    let mut entries_here: Vec<Entry> =
        entries().into_iter().filter(|entry| entry.holds_on(screen)).collect();
    entries_here.stable_sort_by_key(|entry| entry.rank);
    entries_here
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keymap::Danger;

    #[test]
    fn no_key_is_bound_twice_on_a_screen() {
        for screen in ScreenName::ALL {
            let mut seen: Vec<Chord> = Vec::new();
            for entry in on(screen) {
                assert!(
                    !seen.contains(&entry.chord),
                    "{} is bound twice on {screen:?}",
                    entry.chord.caption()
                );
                seen.push(entry.chord);
            }
        }
    }

    #[test]
    fn every_screen_can_be_left_and_says_how() {
        for screen in ScreenName::ALL {
            let leaves = |entry: &Entry| matches!(entry.action, Action::Back | Action::Quit);
            assert!(on(screen).iter().any(leaves), "{screen:?}");
        }
    }

    #[test]
    fn what_changes_the_cluster_is_marked() {
        let marked = |wanted: Action| {
            entries().iter().any(|entry| entry.action == wanted && entry.danger == Danger::Changes)
        };
        assert!(
            [Action::Delete, Action::Edit, Action::Fault, Action::Rewind].into_iter().all(marked)
        );
    }
}
