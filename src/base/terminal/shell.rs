//! What the marks around a shell's prompts tell: its state, and the commands that it has run.
//!
//! The marks are `OSC 133` with `A` before a prompt, `B` after it, `C` before a command's output
//! and `D;STATUS` after it, and `OSC 633;E;LINE` with the command.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::SimTime;

use crate::terminal::Cursor;

/// Older commands are forgotten.
const COMMANDS_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShellState {
    /// Before the first prompt, and between a command and the next prompt.
    #[default]
    Busy,
    Prompt,
    /// It asks for a further line of a command.
    Continuation,
    Running,
}

/// A command that was entered at the prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// Counts the commands of a terminal from 0.
    pub number: u64,
    /// As it was typed; it may have several lines.
    pub line: Arc<str>,
    pub started_at: SimTime,
    /// The number of the first line of its output.
    pub output_start: u64,
    /// Whether anything was typed while it ran.
    pub has_got_keys: bool,
    /// `None` while it runs.
    pub ending: Option<Ending>,
    /// When and where typing began behind each prompt of its own, as a node's shell has them.
    pub(crate) replies: Vec<(SimTime, Cursor)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    pub at: SimTime,
    /// `None` if a prompt came first, as that of another shell does.
    pub status: Option<u8>,
    /// The number of the first line after the output.
    pub output_end: u64,
    /// The output stopped in the middle of a line.
    pub(crate) lacks_newline: bool,
}

/// The line at the prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Typed {
    pub text: String,
    pub is_cursor_at_end: bool,
}

pub(crate) enum Mark {
    PromptStart(ShellState),
    PromptEnd,
    Line(String),
    OutputStart,
    OutputEnd(Option<u8>),
}

impl Mark {
    pub(crate) fn parse(message: &str) -> Option<Self> {
        let mut fields = message.split(';');
        Some(match (fields.next()?, fields.next()?, fields.next()) {
            ("133", "A", Some("k=s")) => Self::PromptStart(ShellState::Continuation),
            ("133", "A", _) => Self::PromptStart(ShellState::Prompt),
            ("133", "B", _) => Self::PromptEnd,
            ("133", "C", _) => Self::OutputStart,
            ("133", "D", status) => Self::OutputEnd(status.and_then(|text| text.parse().ok())),
            ("633", "E", line) => Self::Line(unescaped(line.unwrap_or_default())),
            _ => return None,
        })
    }
}

/// Undoes `\\` and `\xHH`. Of the control characters only tabs and line breaks stay.
fn unescaped(text: &str) -> String {
    let mut line = String::new();
    let mut rest = text;
    while let Some((before, escape)) = rest.split_once('\\') {
        line.push_str(before);
        let digits = escape.strip_prefix('x').and_then(|digits| digits.get(..2));
        if let Some(byte) = digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
            line.push(char::from(byte));
            rest = &escape[3..];
        } else {
            line.push('\\');
            rest = escape.trim_prefix('\\');
        }
    }

    line.push_str(rest);
    line.retain(|letter| !letter.is_control() || matches!(letter, '\t' | '\n'));
    line
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Shell {
    pub(crate) state: ShellState,
    /// The last line of the latest prompt.
    pub(crate) prompt: String,
    /// The line of the command that is about to start.
    pub(crate) line: String,
    pub(crate) commands: Arc<VecDeque<Command>>,
}

impl Shell {
    pub(crate) fn start_command(&mut self, now: SimTime, output_start: u64) {
        let commands = Arc::make_mut(&mut self.commands);
        let number = commands.back().map_or(0, |last| last.number + 1);
        if commands.len() == COMMANDS_MAX {
            commands.pop_front();
        }

        self.state = ShellState::Running;
        commands.push_back(Command {
            number,
            line: std::mem::take(&mut self.line).into(),
            started_at: now,
            output_start,
            has_got_keys: false,
            ending: None,
            replies: Vec::new(),
        });
    }

    pub(crate) fn running(&self) -> Option<&Command> {
        self.commands.back().filter(|command| command.ending.is_none())
    }

    pub(crate) fn running_mut(&mut self) -> Option<&mut Command> {
        self.running()?;
        Arc::make_mut(&mut self.commands).back_mut()
    }
}
