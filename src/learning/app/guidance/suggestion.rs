//! The commands of the story at the prompt: the key right completes the next one, and the key down
//! steps through all of them.

use podlab_terminal::{ShellState, Terminal};

use super::{node_shell, story_commands};
use crate::action::Action;
use crate::context::Context;
use crate::key::KeyCode;
use crate::state::command_line;
use crate::state::terminals::Terminals;

/// It deletes the line before the cursor.
const CTRL_U: char = '\x15';

/// The line at the prompt of the workstation or of a node, if the cursor is at its end.
pub fn typed(context: &Context<'_>) -> Option<String> {
    let Some(terminal) = context.active?.terminal() else { return Some(String::new()) };
    if let Some(line) = node_shell::prompt(terminal) {
        return terminal.cursor_line().1.is_empty().then_some(line.text);
    }

    let typed = Terminal::typed(terminal).filter(|typed| typed.is_cursor_at_end)?;
    (terminal.shell_state() == ShellState::Prompt).then_some(typed.text)
}

/// Like [`typed`], but also at the prompt of a container, or while a command runs that takes no keys.
pub fn typed_anywhere(context: &Context<'_>) -> Option<String> {
    typed(context).or_else(|| {
        let active = context.active?;
        let terminal = active.terminal().filter(|it| !it.is_full_screen())?;
        let command = terminal.running()?;
        let (line, _) = terminal.cursor_line();

        if terminal.is_at_prompt_of_program() {
            // `> ` asks for the rest of a command, in which an empty line counts.
            return (!line.ends_with("> ")).then(String::new);
        }
        if !active.session.cluster().workstation().awaits_keys(active.tab())
            && terminal.replies(command).is_empty()
        {
            return Some(line);
        }

        let (_, reply) = terminal.replies(command).pop()?;
        let prompt = line.trim_end().strip_suffix(&reply)?;
        ["# ", "$ "].iter().any(|end| prompt.ends_with(end)).then_some(reply)
    })
}

/// If what is typed is the beginning of the next command of the story: the rest of that command.
pub fn rest(context: &Context<'_>) -> Option<String> {
    let typed = typed(context)?;
    let command = story_commands::all(context).swap_remove(story_commands::next(context, &typed)?);
    command_line::rest(&command, &typed).map(str::to_owned)
}

/// What to type for an action that asks for a command of the story. `place` is the command that the
/// key down has typed last.
pub fn keys(action: &Action, place: &mut Option<usize>, context: &Context<'_>) -> Option<Vec<u8>> {
    let last = place.take();
    if matches!(action, Action::Key(key) if key.code == KeyCode::Right) {
        return rest(context).map(|rest| rest.replace(char::is_control, " ").into_bytes());
    }

    // Otherwise these keys move through the shell's history.
    let commands = story_commands::all(context);
    *place = match (action, last) {
        (Action::Down, Some(last)) => Some((last + 1).min(commands.len().checked_sub(1)?)),
        (Action::Down, None) if !commands.is_empty() && typed(context)?.is_empty() => {
            Some(story_commands::next(context, "").unwrap_or(0))
        }
        (Action::Up, Some(last)) => last.checked_sub(1),
        _ => return None,
    };

    let command = place.and_then(|place| commands.get(place)).map_or("", String::as_str);
    Some(format!("{CTRL_U}{}", command.replace(char::is_control, " ")).into_bytes())
}
