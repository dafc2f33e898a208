//! A POSIX shell interpreter that runs scripts step by step in virtual time.
//!
//! A shell is a value: its execution state is a stack of [`Frame`]s, so it can be suspended at any
//! command, cloned and resumed. It never blocks; it returns to the kernel what it waits for. The
//! behaviour is that of dash 0.5.12, bash 5.2 and busybox ash 1.35, as measured; where they differ,
//! [`Dialect`] decides.
//!
//! **Why no library.** A shell such as brush runs its commands as real processes, and can be
//! neither suspended nor cloned. Its parser alone would bring 77 crates, and this one has to read
//! three dialects a line at a time, with the messages of each.
//!
//! **Not modelled.** Aliases in dash and ash, `coproc`; `docs/reference/bash.md` has the list.
//! These are either reported or taken literally.
//!
//! Reading order: [`ast`], [`parse`], [`expand`], [`frame`], [`step`], [`simple`], [`builtin`],
//! [`interactive`].

mod alias;
pub mod arithmetic;
pub mod assign;
pub mod ast;
mod attributes;
mod bash_state;
pub mod builtin;
pub mod compound;
mod compound_lines;
mod conditional;
mod counting_loop;
mod dynamic;
mod ending;
pub mod expand;
mod exported_functions;
mod extglob;
mod fallback;
mod flags;
pub mod fork;
pub mod frame;
pub mod interactive;
mod job_control;
mod key_order;
mod load;
mod output;
pub mod parameter;
pub mod parse;
pub mod positional;
mod print;
mod readline;
pub mod redirect;
mod regex_pattern;
mod select;
pub mod simple;
mod split;
pub mod start;
mod startup;
pub mod state;
pub mod step;
pub mod string_ops;
mod substitution;
mod timing;
pub mod trace;
mod transform;
mod unmodelled_signals;
pub mod utility;
pub mod wait;

use std::sync::Arc;

pub use frame::Frame;
pub use readline::Task;
pub use select::Menu;
pub use state::State;
pub use utility::COMMANDS;

use podlab_machine::cri::SignalOutcome;
use podlab_machine::guest::{Guest, GuestContext};
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::OpenId;
use podlab_machine::kernel::process::{ExitStatus, HostPid};
use podlab_machine::kernel::run::Step;
use podlab_machine::signal::Signal;

/// A running shell.
#[derive(Clone, Debug)]
pub struct Shell {
    pub state: State,
    /// The execution stack, innermost last.
    pub frames: Vec<Frame>,
    /// Signals with a trap that has not run yet.
    pub pending_traps: Vec<Signal>,
    /// Children that have ended and that a frame waits for.
    pub exited_children: Vec<(HostPid, ExitStatus)>,
    /// Whether `set -e` is suppressed because a parent shell tests the result.
    pub errexit_ignored: bool,
    /// Whether the last command may be run by `exec`, without a fork.
    pub may_exec: bool,
    /// Set once the shell is exiting.
    pub exit_status: Option<i32>,
    /// CPU time not yet charged to the kernel.
    pub cpu_micros: u64,
    /// Unknown commands that were already reported as not modelled.
    pub reported_unknown: Vec<String>,
    /// Descriptors that `<(…)` has opened for the command under way.
    pub process_substitutions: Vec<i32>,
}

impl Guest for Shell {
    fn step(&mut self, ctx: &mut GuestContext<'_, '_>) -> Step {
        self.run_until_blocked(ctx.host, ctx.kernel)
    }

    fn handles(&self, signal: Signal) -> Option<SignalOutcome> {
        Shell::handles(self, signal)
    }

    fn on_signal(&mut self, signal: Signal) {
        self.queue_signal(signal);
    }

    fn held_bytes(&self) -> u64 {
        self.data_bytes() as u64
    }
}

/// Whether `word` is a reserved word in this dialect.
#[must_use]
pub(crate) fn is_keyword(word: &str, dialect: Dialect) -> bool {
    let extra: &[&str] = match dialect {
        Dialect::Dash => &[],
        Dialect::Bash => &["[[", "]]", "coproc", "function", "select", "time"],
        Dialect::Ash => &["function"],
    };
    parse::KEYWORDS.contains(&word) || extra.contains(&word)
}

/// What one of a process's descriptors refers to.
fn open_descriptor(descriptor: i32, host: HostPid, kernel: &Kernel<'_>) -> Option<OpenId> {
    kernel.sandbox.processes.get(&host)?.descriptors.get(&descriptor).copied()
}

fn working_directory(host: HostPid, kernel: &Kernel<'_>) -> Arc<str> {
    kernel
        .sandbox
        .processes
        .get(&host)
        .map_or_else(|| "/".into(), |process| Arc::clone(&process.cwd))
}
