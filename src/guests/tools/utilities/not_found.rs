//! `/usr/lib/command-not-found`, which bash calls for a command that it does not find: it explains
//! a tool that podlab lacks, or suggests one whose name is close.

use podlab_guest_common::missing_tools::explanation;
use podlab_machine::guest::Context;
use podlab_model::suggest::closest;

/// The exit code of a shell for a command that does not exist.
const NOT_FOUND: i32 = 127;

/// `command-not-found [--] NAME [ARG]...`
pub(crate) fn command_not_found(context: &mut Context<'_, '_>) -> i32 {
    let Some(name) = context.argv[1..].iter().find(|word| *word != "--") else { return NOT_FOUND };

    let text = explanation(name).unwrap_or_else(|| {
        let hint =
            suggestion(name, context).map(|other| format!("podlab: did you mean {other}?\n"));
        format!("{name}: command not found\n{}", hint.unwrap_or_default())
    });
    context.err.extend(text.bytes());
    NOT_FOUND
}

fn suggestion(name: &str, context: &mut Context<'_, '_>) -> Option<String> {
    // Some command is one edit away from nearly every short word, and none from a very long one.
    if !(3..=32).contains(&name.len()) {
        return None;
    }

    let search_path = context.env.get("PATH")?.clone();
    let view = context.view().ok()?;
    let commands: Vec<_> =
        search_path.split(':').flat_map(|folder| view.list(folder).unwrap_or_default()).collect();
    let others = commands.iter().map(|command| &**command).filter(|command| *command != name);
    closest(name, others).map(str::to_owned)
}
