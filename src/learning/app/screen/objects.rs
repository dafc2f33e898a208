//! The commands for the object that has the cursor, the same on all screens.

use podlab_model::ObjectKey;

use crate::command::Command;

/// Empty if the command does not concern an object. Enter describes it.
pub(super) fn commands(command: &Command, key: &ObjectKey) -> Vec<Command> {
    let command = if *command == Command::Enter { &Command::Describe } else { command };
    let on_object = || Command::OnObject(key.clone(), Box::new(command.clone()));
    Vec::from_iter(command.is_for_object().then(on_object))
}
