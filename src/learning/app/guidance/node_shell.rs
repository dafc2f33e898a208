//! What the learner does on nodes. A node's bash has no prompt marks, so the text has to tell.

use podlab_terminal::{Command, Terminal};

use crate::state::active_session::ActiveSession;
use crate::state::terminals::Terminals;

/// The command that ends a login.
pub const EXIT: &str = "exit";

/// A prompt of a node's bash, and what stands behind it.
pub struct NodeLine {
    pub host: String,
    pub text: String,
}

impl NodeLine {
    /// Reads `root@HOST:DIRECTORY# TEXT`.
    fn parse(line: &str) -> Option<Self> {
        let (host, rest) = line.strip_prefix("root@")?.split_once(':')?;
        let (_, text) = rest.split_once("# ")?;
        Some(Self { host: host.to_owned(), text: text.to_owned() })
    }
}

/// The host of a bare `ssh HOST`, which opens a shell there.
pub(crate) fn login_host(line: &str) -> Option<&str> {
    line.trim_end().strip_prefix("ssh ").filter(|host| !host.contains(' '))
}

/// A container's prompt looks like a node's, so the command counts too.
fn is_ssh(command: &Command) -> bool {
    command.line.starts_with("ssh ")
}

/// The line up to the cursor, if the terminal is at the prompt of a node.
pub fn prompt(terminal: &Terminal) -> Option<NodeLine> {
    if terminal.is_full_screen() || !terminal.running().is_some_and(is_ssh) {
        return None;
    }
    NodeLine::parse(&terminal.cursor_line().0)
}

/// The lines that were entered on this host while a command ran, as far as they are kept.
pub(super) fn entered(terminal: &Terminal, command: &Command, host: &str) -> Vec<String> {
    // The line of the cursor is still being typed.
    let end = command.ending.map_or_else(|| terminal.cursor().line, |ending| ending.output_end);
    let lines = terminal.lines(command.output_start..end);
    let prompts = lines.iter().filter_map(|line| NodeLine::parse(line.text()));
    prompts.filter(|line| line.host == host).map(|line| line.text).collect()
}

/// The lines that were entered on this host in all open tabs.
pub(super) fn ever_entered(active: &ActiveSession, host: &str) -> Vec<String> {
    let mut lines = Vec::new();
    for (_, terminal) in active.tabs() {
        for command in terminal.commands().iter().filter(|command| is_ssh(command)) {
            lines.extend(entered(terminal, command, host));
        }
    }
    lines
}

pub(super) fn is_logged_in(active: &ActiveSession, host: &str) -> bool {
    let mut running = active.tabs().filter_map(|(_, terminal)| terminal.running());
    running.any(|command| login_host(&command.line) == Some(host))
}
