//! Records of signal delivery, used to explain why a Pod took as long as it did to stop.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};

use crate::signal::Signal;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SignalSender {
    /// The runtime, from the machine's own namespace.
    Runtime,
    Kernel,
    /// A process of the same namespace, by its PID there.
    Process(u32),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SignalOutcome {
    /// A handler ran, or will as soon as it can.
    Handled,
    /// A shell's trap has to wait until its foreground command ends.
    WaitsForCommand { command: Arc<str> },
    /// Lost: PID 1 of a namespace has no handler for it, so the kernel discards it.
    IgnoredByPidOne,
    /// The process asked to ignore it.
    Ignored,
    /// The default action ended the process.
    Terminated,
    /// The default action of this signal is to do nothing.
    NoEffect,
}

/// The record of one signal delivered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SignalRecord {
    pub at: SimTime,
    pub signal: Signal,
    pub sender: SignalSender,
    /// The target's PID in its namespace.
    pub pid: u32,
    /// That process's command.
    pub command: Arc<str>,
    pub outcome: SignalOutcome,
    /// Surviving children that never received the signal, as `pid command`.
    pub not_forwarded_to: Vec<Arc<str>>,
    pub cause: CauseId,
}

/// Commands are truncated to this many characters in descriptions.
const COMMAND_MAX: usize = 48;

/// Recorded only for containers that were sent a signal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProcessExit {
    pub at: SimTime,
    /// Its PID in its namespace.
    pub pid: u32,
    pub command: Arc<str>,
    /// 0..=255; 128+n for death by signal n.
    pub code: i32,
}

/// A command as one short line: a script given to `sh -c` may be a page long.
fn abbreviate(command: &str) -> String {
    let line = command.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(COMMAND_MAX) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

impl SignalRecord {
    /// The command of the process, short enough for a sentence.
    #[must_use]
    pub fn brief_command(&self) -> String {
        abbreviate(&self.command)
    }

    /// `SIGTERM from outside to PID 1 (sh run.sh): no handler, and the kernel spares PID 1 the
    /// default action`.
    #[must_use]
    pub fn describe(&self) -> String {
        let sender = match self.sender {
            SignalSender::Runtime => "from outside".to_owned(),
            SignalSender::Kernel => "from the kernel".to_owned(),
            SignalSender::Process(pid) => format!("from PID {pid}"),
        };
        let outcome = match &self.outcome {
            SignalOutcome::Handled => "its handler runs".to_owned(),
            SignalOutcome::WaitsForCommand { command } => {
                format!("its trap waits for the foreground command to end: {command}")
            }
            SignalOutcome::IgnoredByPidOne => {
                "no handler, and the kernel spares PID 1 the default action: lost".to_owned()
            }
            SignalOutcome::Ignored => "it asked to ignore that".to_owned(),
            SignalOutcome::Terminated => "it ends".to_owned(),
            SignalOutcome::NoEffect => "no effect".to_owned(),
        };

        let mut sentence = format!(
            "{} {sender} to PID {} ({}): {outcome}",
            self.signal,
            self.pid,
            abbreviate(&self.command)
        );
        if !self.not_forwarded_to.is_empty() {
            sentence.push_str(&format!(
                "; not told to its children: {}",
                self.not_forwarded_to.join(", ")
            ));
        }
        sentence
    }
}
