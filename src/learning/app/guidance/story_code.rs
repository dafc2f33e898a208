//! What the code in a story stands for: a command, a key of the app, or only a name.

use std::ops::Range;

use super::here_document::here_document_end;
use super::{node_shell, story_commands};
use crate::action::{Action, View};
use crate::keymap;
use crate::screen_name::ScreenName;

/// In a story these are far more often signs of the shell, or numbers, than keys.
const NO_KEYS: [&str; 3] = [">", "=", "!"];

/// A command in a block of code, with its here-document.
pub struct BlockCommand {
    /// The lines of the block.
    pub lines: Range<usize>,
    pub text: String,
    /// The node that an `ssh` above it has logged in to.
    pub node: Option<String>,
}

impl BlockCommand {
    /// A suggestion is the first line of a command, up to an ellipsis.
    pub fn is(&self, suggestion: &str) -> bool {
        self.text.split(['\n', '…']).next() == Some(suggestion)
    }
}

pub fn commands_in_block(code: &str) -> Vec<BlockCommand> {
    let mut commands: Vec<BlockCommand> = Vec::new();
    let mut node: Option<String> = None;
    let mut document_end: Option<String> = None;

    for (number, line) in code.lines().enumerate() {
        if document_end.is_some()
            && let Some(command) = commands.last_mut()
        {
            command.text += &format!("\n{line}");
            command.lines.end = number + 1;
            document_end.take_if(|end| end == line);
            continue;
        }

        // A login ends with `exit`, or with an empty line.
        node.take_if(|_| line.is_empty());
        if node.is_none() && !story_commands::is_command(line) {
            continue;
        }
        let lines = number..number + 1;
        commands.push(BlockCommand { lines, text: line.to_owned(), node: node.clone() });
        document_end = here_document_end(line);

        node.take_if(|_| line == node_shell::EXIT);
        node = node_shell::login_host(line).map(str::to_owned).or(node);
    }
    commands
}

/// Whether code within a sentence is a whole command, and not the name of one like
/// `kubectl set resources`.
pub fn is_inline_command(code: &str) -> bool {
    const VERBS_WITH_VERBS: [&str; 6] =
        ["set", "rollout", "create", "config", "auth", "certificate"];

    let words: Vec<&str> = code.split(' ').collect();
    let words_min = match words[..] {
        ["kubectl" | "k", verb, ..] if VERBS_WITH_VERBS.contains(&verb) => 4,
        ["kubectl" | "k" | "helm" | "docker" | "podman", ..] => 3,
        _ => 2,
    };
    story_commands::is_command(code) && words.len() >= words_min
}

/// A key that a story names, such as `esc x`, or a view, such as `esc :storage`.
pub struct NamedKey {
    pub action: Action,
    /// The text id of what it does.
    pub hint: &'static str,
}

pub fn named_key(code: &str) -> Option<NamedKey> {
    let (code, is_after_esc) = code.strip_prefix("esc ").map_or((code, false), |key| (key, true));
    if code == "esc" {
        return Some(NamedKey { action: Action::LeaveShell, hint: "key-all" });
    }
    if let Some(view) = code.strip_prefix(':').and_then(View::from_word) {
        return Some(NamedKey { action: Action::View(view), hint: view.caption() });
    }

    let mut entries = keymap::on(ScreenName::Lesson).into_iter();
    let is_key = is_after_esc || !NO_KEYS.contains(&code);
    let entry = entries.find(|entry| is_key && entry.chord.caption() == code)?;
    let is_move = keymap::topic_of(&entry.action) == keymap::Topic::Moving;
    (!is_move).then_some(NamedKey { action: entry.action, hint: entry.hint })
}
