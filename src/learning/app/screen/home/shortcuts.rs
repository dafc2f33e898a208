//! The keys that do the same on every page of home.

use podlab_scenario::catalog;

use crate::command::Command;
use crate::context::Context;

pub fn command(action: &Command, context: &Context<'_>) -> Option<Command> {
    let list = context.lesson_list;
    let command = match action {
        Command::Review => {
            list.next_card().map(Command::Resume).ok_or_else(|| context.text("home-review-nothing"))
        }
        Command::OpenLab => list.find(catalog::LAB).map(Command::play),
        Command::Sandbox => list.find("sandbox").map(Command::play),
        Command::NewSandbox => list.find("sandbox").map(Command::begin),
        _ => return None,
    };
    Some(command.unwrap_or_else(Command::ShowMessage))
}

/// Opens the search line with these words in it.
pub fn search(words: &str) -> Command {
    Command::OpenFilter(words.to_owned())
}
