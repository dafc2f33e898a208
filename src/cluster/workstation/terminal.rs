//! The workstation's terminals. Each has an interactive bash.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_machine::kernel::Sandbox;
use podlab_machine::kernel::descriptor::{OpenKind, PipeId};
use podlab_machine::kernel::exec::{SessionIo, StdinSink};
use podlab_machine::kernel::process::{Process, WaitReason};
use podlab_machine::{ExecConfig, ExecId, MachineEventKind, StreamOptions};

use super::{SWITCHED_OFF, Session, Workstation, WorkstationState};
use crate::state::Cluster;

/// Terminals are numbered from 0, below this. podlab's own limit.
pub const TERMINALS_MAX: u8 = 9;

/// A new shell begins on an empty screen. The commands of the one before stay known.
const CLEAR: &[u8] = b"\x1bc\x1b[3J";

#[derive(Clone, Debug, Default)]
pub struct Terminal {
    /// `None` once its shell has exited.
    shell: Option<ExecId>,
    screen: podlab_terminal::Terminal,
}

impl Terminal {
    /// Whether its shell still runs.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.shell.is_some()
    }

    /// What it shows, and the commands that were run in it.
    #[must_use]
    pub fn screen(&self) -> &podlab_terminal::Terminal {
        &self.screen
    }

    pub(super) fn fail(&mut self, why: &str, now: SimTime) {
        self.screen.write(format!("podlab: {why}\r\n").as_bytes(), now);
        self.shell = None;
    }
}

impl<'a> Workstation<'a> {
    /// `None` until it has been given keys or a size.
    #[must_use]
    pub fn terminal(self, number: u8) -> Option<&'a Terminal> {
        self.state.terminals.get(&number).map(|terminal| &**terminal)
    }

    /// Whether a line was typed at a terminal that no program has read yet.
    #[must_use]
    pub fn has_unread_line(self, number: u8) -> bool {
        let shell = self.terminal(number).and_then(|terminal| terminal.shell);
        shell.is_some_and(|shell| self.machine.sandboxes().any(|it| it.has_unread_line(shell)))
    }

    /// The processes that have the terminal as their standard input, its shell included.
    pub fn processes_at(self, number: u8) -> impl Iterator<Item = &'a Process> {
        self.device_of(number).into_iter().flat_map(|(sandbox, device)| {
            sandbox.processes.values().filter(move |process| {
                let input = process.descriptors.get(&0).and_then(|open| sandbox.open.get(open));
                input
                    .is_some_and(|file| matches!(file.kind, OpenKind::Terminal(id) if id == device))
            })
        })
    }

    /// Whether a process is blocked in reading from the terminal.
    #[must_use]
    pub fn awaits_keys(self, number: u8) -> bool {
        let Some((_, device)) = self.device_of(number) else { return false };
        self.processes_at(number).any(|process| process.waiting == WaitReason::Pipe(device))
    }

    fn device_of(self, number: u8) -> Option<(&'a Sandbox, PipeId)> {
        let shell = self.terminal(number)?.shell?;
        self.machine.sandboxes().find_map(|sandbox| match sandbox.execs.get(&shell)?.io {
            SessionIo::Streaming(Some(StdinSink::Terminal(device))) => Some((sandbox, device)),
            _ => None,
        })
    }
}

impl Cluster {
    pub(super) fn type_keys(&mut self, number: u8, bytes: &[u8]) {
        let now = self.now;
        if let Some(shell) = self.open_terminal(number, None) {
            self.workstation.terminal_mut(number).screen.note_keys(now);
            self.workstation_machine_mut().write_stdin(now, shell, bytes, CauseId::NONE);
        }
    }

    /// The shell of a terminal, which is started if there is none.
    pub(super) fn open_terminal(
        &mut self,
        number: u8,
        new_size: Option<(u16, u16)>,
    ) -> Option<ExecId> {
        if number >= TERMINALS_MAX {
            return None;
        }

        let running = self.workstation().terminal(number).and_then(|terminal| terminal.shell);
        if running.is_some() && new_size.is_none() {
            return running;
        }

        let now = self.now;
        let shell =
            running.or_else(|| self.start_session(Session::Terminal(number), shell_command()));
        let terminal = self.workstation.terminal_mut(number);
        if std::mem::replace(&mut terminal.shell, shell).is_none() {
            terminal.screen.write(CLEAR, now);
        }
        if let Some((columns, rows)) = new_size {
            terminal.screen.resize(columns, rows);
        }

        let size = terminal.screen.size();
        match shell {
            Some(shell) => self.workstation_machine_mut().resize(now, shell, size, CauseId::NONE),
            None => terminal.fail(SWITCHED_OFF, now),
        }
        shell
    }
}

impl WorkstationState {
    pub(super) fn terminal_mut(&mut self, number: u8) -> &mut Terminal {
        Arc::make_mut(self.terminals.entry(number).or_default())
    }

    pub(super) fn on_terminal_event(&mut self, number: u8, event: MachineEventKind, now: SimTime) {
        let terminal = self.terminal_mut(number);
        match event {
            MachineEventKind::ExecOutput { bytes, .. } => terminal.screen.write(&bytes, now),
            MachineEventKind::ExecFailed { error, .. } => terminal.fail(&error.to_string(), now),
            _ => terminal.shell = None,
        }

        #[cfg(debug_assertions)]
        if let Some(command) = terminal.screen.commands().back() {
            assert!(!command.line.ends_with("get podlab-test-panic"), "a panic for the tests");
        }
    }
}

fn shell_command() -> ExecConfig {
    ExecConfig {
        argv: vec!["bash".to_owned()],
        stdin: Vec::new(),
        live: Some(StreamOptions { stdin: true, tty: true }),
        timeout: None,
    }
}
