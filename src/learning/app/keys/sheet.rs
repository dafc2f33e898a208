//! The key sheet: the keys of the screen behind it, and the map that holds after `?`.

use super::layer::Layer;
use super::offer::{Group, Key};
use crate::command::table::{self, Entry, Scope};
use crate::command::{Command, entries};
use crate::context::Context;
use crate::guidance::availability;
use crate::state::time_command::TimeCommand;

const GROUPS: [(&[table::Group], &str); 4] = [
    (&[table::Group::Guide, table::Group::Failures], "help-act"),
    (&[table::Group::Time], "help-time"),
    (&[table::Group::Selected], "help-chosen"),
    (&[table::Group::Views, table::Group::Session], "help-more"),
];

/// What a key does now that the sheet is open. The arrows are left to the footer.
#[must_use]
pub fn groups(context: &Context<'_>) -> Vec<Group> {
    if context.active.is_none() || context.sight.below_sheet.is_overlay() {
        return vec![without_sheet(context)];
    }

    let groups = GROUPS
        .map(|(groups, title)| Group { title: context.text(title), keys: rows(context, groups) });
    groups.into_iter().filter(|group| !group.keys.is_empty()).collect()
}

/// The rare keys come last, where a narrow terminal cuts them off.
fn rows(context: &Context<'_>, groups: &[table::Group]) -> Vec<Key> {
    let is_paused = context.session().is_some_and(|session| session.pace().is_paused());
    let has_fork = context.active.is_some_and(|active| active.other.is_some());
    let mut own = entries::all().iter().filter(|entry| groups.contains(&entry.group));

    let (mut common, mut rare) = (Vec::new(), Vec::new());
    while let Some(entry) = own.next() {
        let partner = entry
            .pair_label
            .and_then(|label| Some((label, Key::in_scope(own.next()?, Scope::Sheet)?)));
        let is_available = availability::is_available(context, &entry.command);
        let Some(key) =
            Key::in_scope(entry, Scope::Sheet).filter(|key| is_available && is_worth_a_row(key))
        else {
            continue;
        };

        let key = match partner {
            Some((hint, next)) => Key { name: format!("{} {}", key.name, next.name), hint, ..key },
            None if is_paused && entry.command == Command::Time(TimeCommand::TogglePause) => {
                key.saying("key-resume")
            }
            None if has_fork && entry.command == Command::Time(TimeCommand::Fork) => {
                key.saying("key-compare")
            }
            None => key,
        };
        if entry.is_rare { rare.push(key) } else { common.push(key) }
    }
    common.extend(rare);
    common
}

/// The keys that work without the sheet.
#[must_use]
pub fn without_sheet(context: &Context<'_>) -> Group {
    let layer = Layer::below_sheet(context);
    let mut keys: Vec<Key> = Vec::new();
    for entry in listed(context).filter(|entry| !entry.command.is_move()) {
        let own = layer.key_of(&entry.command).filter(|(_, found)| std::ptr::eq(*found, entry));
        let Some((chord, _)) = own else { continue };
        match keys.last_mut().filter(|last| last.hint == entry.label) {
            Some(last) => {
                *last = Key::note(format!("{} {}", last.name, chord.caption()), last.hint)
            }
            None => keys.push(Key {
                name: chord.caption(),
                hint: entry.label,
                command: Some(entry.command.clone()),
            }),
        }
    }

    let title = if matches!(layer, Layer::Screen { .. }) { "help-keys" } else { "help-shell" };
    Group { title: context.text(title), keys }
}

fn listed(context: &Context<'_>) -> impl Iterator<Item = &'static Entry> {
    entries::all().iter().filter(|entry| availability::is_available(context, &entry.command))
}

/// The footer below the sheet has these.
fn is_worth_a_row(key: &Key) -> bool {
    key.hint != "key-resize"
        && !matches!(
            key.command,
            Some(Command::KeySheet | Command::Back | Command::Help | Command::ConfirmQuit)
        )
}
