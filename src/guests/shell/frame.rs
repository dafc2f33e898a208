//! The frames of the shell's execution stack.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::kernel::descriptor::OpenId;
use podlab_machine::kernel::process::HostPid;

use super::ast::{AndOrList, Compound, List, Redirect, Simple};
use super::builtin::read::ReadRequest;
use super::expand::Memo;
use super::interactive::InputBuffer;
use super::positional::Positional;
use super::readline::Task;
use super::select::Menu;
use super::state::Variable;

/// Descriptors as they were before a redirection.
pub type SavedDescriptors = Vec<(i32, Option<OpenId>)>;

/// Variables as they were before being shadowed.
pub type Shadowed = Vec<(String, Option<Variable>)>;

#[derive(Clone, Debug)]
pub enum Frame {
    /// A list; `next` is the item to be run.
    List { items: List, next: usize },
    /// A chain; `next` is the pipeline to be run or skipped.
    Chain { chain: Arc<AndOrList>, next: usize },
    /// `!`: negates the status of the frames above.
    Not,
    /// Processes joined by pipes, with the statuses known so far.
    Pipeline {
        /// The processes, each with its status once it has ended.
        members: Vec<(HostPid, Option<i32>)>,
        is_negated: bool,
        /// The source text.
        command: Arc<str>,
    },
    /// An `if` whose condition is running.
    If {
        node: Arc<Compound>,
        /// Which condition.
        arm: usize,
    },
    /// A `while` or `until` whose condition or body is running.
    Loop {
        node: Arc<Compound>,
        /// Whether the condition runs, not the body.
        in_condition: bool,
        /// The status of the last run of the body.
        status: i32,
    },
    /// A `for`, with the values once they are known.
    For { node: Arc<Compound>, values: Option<Vec<String>>, next: usize, memo: Memo },
    /// A `select`.
    Select(Box<Menu>),
    /// A `case`, `((…))` or `[[…]]` that is being expanded.
    Expanding { node: Arc<Compound>, memo: Memo },
    /// A simple command that is being expanded.
    Simple {
        command: Arc<Simple>,
        memo: Memo,
        /// The status of the last command substitution.
        substituted: Option<i32>,
    },
    /// A compound command whose redirections are being expanded.
    Redirecting { node: Arc<Compound>, redirects: Arc<[Redirect]>, memo: Memo },
    /// Descriptors to put back.
    Restore(SavedDescriptors),
    /// Variables to put back.
    Unshadow(Shadowed),
    /// A function call, with the caller's state to restore.
    Function {
        name: Arc<str>,
        /// The positional parameters of the caller.
        positional: Positional,
        /// Variables that `local` has hidden.
        locals: Shadowed,
        /// The caller's source file.
        source: Option<Arc<str>>,
    },
    /// A file run by `.`, with the caller's state to restore.
    Sourced {
        source: Option<Arc<str>>,
        line: usize,
        /// Saved only if the file was given arguments.
        positional: Option<Positional>,
    },
    /// A command in the foreground.
    Child {
        process: HostPid,
        /// The source text.
        command: Arc<str>,
    },
    /// A job that has the terminal.
    Job {
        number: usize,
        is_negated: bool,
        /// The source text.
        command: Arc<str>,
    },
    /// `time`, with the clock and the CPU time in microseconds at its start.
    Time { started_at: SimTime, cpu_micros: u64, is_portable: bool },
    /// A script that comes through a pipe, and what has been read of it.
    Load { open: OpenId, text: Vec<u8>, origin: ScriptOrigin },
    /// `$(…)`: its output so far.
    Substitution { process: HostPid, pipe: OpenId, output: Vec<u8>, is_eof: bool },
    /// A running trap action, with the `$?` to restore.
    Trap { status: i32 },
    /// `wait` for these PIDs, or for all jobs.
    Wait { pids: Option<Vec<u32>> },
    /// `wait -n`: for whichever ends first.
    WaitAny,
    /// `read` into variables.
    Read(Box<ReadRequest>),
    /// A builtin's output that is blocked on a full pipe, and the status to set afterwards.
    Write { open: OpenId, bytes: Vec<u8>, status: i32 },
    /// The initial frame, which loads the script.
    Start {
        /// The text, for `-c`.
        text: Option<String>,
        file: Option<String>,
    },
    /// A script whose next line is to be parsed.
    Parse(ScriptCursor),
    /// A script that is read from standard input.
    Stdin(InputBuffer),
    /// A start-up file, a prompt or a completion of bash.
    Task(Box<Task>),
}

/// A script and the parser's position in it.
#[derive(Clone, Debug)]
pub struct ScriptCursor {
    pub text: Arc<str>,
    /// Where the next line begins.
    pub at: usize,
    /// The number of that line.
    pub line: usize,
    pub origin: ScriptOrigin,
}

/// Where a script comes from; determines how syntax errors are reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScriptOrigin {
    /// The main script, in which a syntax error is fatal.
    Main,
    /// `eval`
    Eval,
    /// `.`
    Source,
    /// The action of a trap for a signal.
    Trap,
    ExitTrap,
}

impl Frame {
    /// A list, from its first item.
    pub(crate) fn list(items: List) -> Self {
        Self::List { items, next: 0 }
    }

    /// A script, from its first line.
    pub(crate) fn parse(text: Arc<str>, origin: ScriptOrigin) -> Self {
        Self::Parse(ScriptCursor { text, at: 0, line: 1, origin })
    }

    /// Whether the script goes on with a command of this frame when the present one succeeds.
    pub(crate) fn has_more_commands(&self) -> bool {
        match self {
            Self::List { .. } | Self::If { .. } | Self::Trap { .. } => true,
            Self::Chain { chain, next } => {
                let mut rest = chain.rest.iter().skip(next.saturating_sub(1));
                rest.any(|(connector, _)| matches!(connector, super::ast::Connector::And))
            }
            Self::Parse(ScriptCursor { text, at, .. }) => {
                let mut lines = text.get(*at..).into_iter().flat_map(str::lines).map(str::trim);
                lines.any(|line| !line.is_empty() && !line.starts_with('#'))
            }
            _ => self.is_loop(),
        }
    }

    pub(crate) fn is_loop(&self) -> bool {
        matches!(self, Self::Loop { .. } | Self::For { .. } | Self::Select(_))
    }

    /// Whether `return` ends this frame.
    pub(crate) fn is_call(&self) -> bool {
        matches!(self, Self::Function { .. } | Self::Sourced { .. })
    }

    /// The memo of a frame that expands words.
    pub(crate) fn memo(&mut self) -> Option<&mut Memo> {
        match self {
            Self::For { memo, .. }
            | Self::Expanding { memo, .. }
            | Self::Simple { memo, .. }
            | Self::Redirecting { memo, .. } => Some(memo),
            Self::Select(menu) => Some(&mut menu.memo),
            Self::Task(task) => task.memo(),
            _ => None,
        }
    }

    /// Whether this frame tests the status of the frames above, so that `set -e` does not apply.
    #[must_use]
    pub(crate) fn suppresses_errexit(&self) -> bool {
        match self {
            Self::If { .. } | Self::Not => true,
            Self::Loop { in_condition, .. } => *in_condition,
            // Every pipeline but the last is tested by the `&&` or `||` after it.
            Self::Chain { chain, next } => *next <= chain.rest.len(),
            _ => false,
        }
    }

    /// The command in the foreground that a trap has to wait for.
    #[must_use]
    pub(crate) fn foreground(&self) -> Option<Arc<str>> {
        match self {
            Self::Child { command, .. }
            | Self::Pipeline { command, .. }
            | Self::Job { command, .. } => Some(Arc::clone(command)),
            Self::Substitution { .. } => Some("$(…)".into()),
            Self::Write { .. } => Some("write".into()),
            _ => None,
        }
    }

    /// Whether this frame waits for `process` to end.
    #[must_use]
    pub(crate) fn waits_for(&self, process: HostPid) -> bool {
        match self {
            Self::Child { process: own, .. } | Self::Substitution { process: own, .. } => {
                *own == process
            }
            Self::Pipeline { members, .. } => members.iter().any(|(own, _)| *own == process),
            _ => false,
        }
    }
}
