//! The one place that sees a finished line before the shell does. It is for what cannot be a
//! built-in:
//!
//! - a number, and `:name`, which are no names of programs
//! - `break` and `help`, which bash has
//! - in the lab, the name of a failure; in the reference, `q` and the words of a search
//! - a lone `undo` or `redo`, which must leave nothing in the history that it cuts
//! - `hint` and `why` on a node, where podlab has no programs

use crate::command::{Command, entries};
use crate::context::Context;
use crate::guidance::{node_shell, question};
use crate::lab::list::search_in_line;
use crate::pane::reference;
use crate::state::terminals::Terminals;
use crate::view_name::View;

#[must_use]
pub(super) fn command(context: &Context<'_>, is_at_index: bool, line: &str) -> Option<Command> {
    let active = context.active.filter(|_| !line.is_empty())?;
    let is_on_node = active.terminal().and_then(node_shell::prompt).is_some();
    let is_at_workstation = active.terminal().is_none_or(|terminal| terminal.running().is_none());
    let words = Vec::from_iter(line.split_whitespace());

    match words[..] {
        ["undo" | "redo", ..] => entries::parse(&words),
        ["hint" | "why"] if is_on_node && active.session.lesson().assessment().is_none() => {
            entries::parse(&words)
        }
        ["q"] if context.shows_reference() => Some(Command::ReturnToStory),
        ["help"] if is_at_workstation || is_on_node => Some(Command::Help),
        [word] if let Some(name) = word.strip_prefix(':').filter(|name| !name.is_empty()) => {
            match name {
                "help" => Some(Command::Help),
                // It may be vim's habit, and not meant for podlab.
                "q" | "quit" => Some(Command::ConfirmQuit),
                _ => View::from_word(name).map(Command::View).or_else(|| entries::parse(&[name])),
            }
        }
        [word] if let Some(number) = question::number_in(word) => match number.checked_sub(1) {
            Some(place) => Some(Command::Answer(place)),
            None => context.is_sandbox().then_some(Command::Repair),
        },
        _ if !is_at_workstation && !is_on_node => None,
        _ if is_at_index && let Some(found) = reference::found_at_prompt(context).first() => {
            Some(Command::OpenReference(Some(&found.name)))
        }
        _ => {
            let search = search_in_line(&active.session, line)?;
            Some(Command::Then(vec![Command::Fault, Command::Paste(search.to_owned())]))
        }
    }
}
