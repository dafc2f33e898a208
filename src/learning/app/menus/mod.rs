//! The menus that the app opens.

pub mod languages;
pub mod seat;
pub mod speeds;
pub mod teacher;

use podlab_model::Kind;

use crate::command::dialog::Menu;
use crate::command::{Command, entries};
use crate::context::Context;
use crate::guidance::availability;
use crate::guidance::ending::{NextLesson, Sequel};
use crate::locale::Locale;
use crate::text;
use crate::topology_item::TopologyItem;

/// The command that opens the lesson after a finished one.
#[must_use]
pub fn open_next(next: NextLesson<'_>, locale: &Locale) -> Command {
    match next.sequel {
        Sequel::Lesson(scenario) => Command::play(scenario),
        Sequel::Generated(name) => Command::Resume(name),
        Sequel::OfClass(lesson) => seat::open(lesson, locale),
    }
}

/// What can be done with the selected item. Each row names its keys, so that the menu teaches them.
#[must_use]
pub fn of_item(context: &Context<'_>, item: &TopologyItem) -> Menu {
    use Command::{Delete, Describe, Fault, Logs, OwnerTree, Processes, Shell, Why, Yaml};
    let mut commands = vec![Why, Describe, Fault];
    match item {
        TopologyItem::Pod(key) if key.kind == Kind::Pod => {
            commands.extend([Logs, Processes, Yaml, OwnerTree, Shell, Delete])
        }
        TopologyItem::Pod(_) => commands.extend([Yaml, OwnerTree, Delete]),
        _ => {}
    }

    commands.retain(|command| availability::is_available(context, command));
    let rows = commands.into_iter().filter_map(|command| {
        let label = text::fit(&context.text(entries::of(&command)?.label), 12, "");
        Some((format!("{label} {}", entries::keys_from_shell(&command)?), command))
    });
    Menu::new(item.target(), rows.collect())
}
