//! What the code in a story stands for: a command, a key of the app, or only a name.

use std::ops::Range;

use podlab_scenario::markdown::CodeBlock;

use super::node_shell;
use super::statements::{self, Statement};
use crate::command::table::{Entry, Scope};
use crate::command::{Command, entries};
use crate::view_name::View;

/// In a story these are far more often signs of the shell, or numbers, than keys.
const NO_KEYS: [&str; 8] = [">", "=", "!", "<", "0", "9", ",", ";"];

/// A command in a block of code, with its here-document.
#[derive(Clone)]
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
        statements::suggestion(&self.text) == suggestion
    }
}

pub fn commands_in_block(block: &CodeBlock) -> Vec<BlockCommand> {
    let mut commands = Vec::new();
    let mut node: Option<String> = None;

    for Statement { lines, text, is_command } in statements::of(block) {
        // A login ends with `exit`, or with an empty line.
        node.take_if(|_| text.is_empty());
        if node.is_none() && !is_command {
            continue;
        }
        commands.push(BlockCommand { lines, text: text.clone(), node: node.clone() });

        node.take_if(|_| text == node_shell::EXIT);
        node = node_shell::login_host(&text).map(str::to_owned).or(node);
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
    statements::is_command(code) && words.len() >= words_min
}

/// A key that a story names, such as `? x`, or a view, such as `? :storage`.
pub struct NamedKey {
    pub action: Command,
    /// The text id of what it does.
    pub hint: &'static str,
}

pub fn named_key(code: &str) -> Option<NamedKey> {
    let (code, is_on_sheet) = code.strip_prefix("? ").map_or((code, false), |key| (key, true));
    if code == "?" && !is_on_sheet {
        return Some(NamedKey { action: Command::KeySheet, hint: "key-all" });
    }
    if let Some(view) = code.strip_prefix(':').and_then(View::from_word) {
        return Some(NamedKey { action: Command::View(view), hint: view.caption() });
    }

    let is_key = is_on_sheet || !NO_KEYS.contains(&code);
    let has_key = |entry: &&Entry| {
        let mut keys = entry.keys.iter().filter(|binding| binding.scope == Scope::Sheet);
        is_key && keys.any(|binding| binding.chord.caption() == code)
    };
    let entry = entries::all().iter().find(has_key).filter(|entry| !entry.command.is_move())?;
    Some(NamedKey { action: entry.command.clone(), hint: entry.label })
}
