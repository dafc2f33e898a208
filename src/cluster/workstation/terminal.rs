//! The workstation's terminals. Each has an interactive bash.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_machine::{ExecConfig, ExecId, MachineEventKind, StreamOptions};

use super::{Session, Workstation};

/// Terminals are numbered from 0, below this. podlab's own limit.
pub const TERMINALS_MAX: u8 = 9;

const USUAL_SIZE: (u16, u16) = (80, 24);

#[derive(Clone, Debug)]
pub struct Terminal {
    /// `None` once its shell has exited.
    shell: Option<ExecId>,
    size: (u16, u16),
    output: Vec<u8>,
}

impl Terminal {
    /// Whether its shell still runs.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.shell.is_some()
    }

    #[must_use]
    pub fn output(&self) -> &[u8] {
        &self.output
    }
}

impl Workstation {
    /// `None` until it has been given keys or a size.
    #[must_use]
    pub fn terminal(&self, number: u8) -> Option<&Terminal> {
        self.terminals.get(&number).map(|terminal| &**terminal)
    }

    pub(super) fn type_keys(&mut self, number: u8, bytes: &[u8], now: SimTime) {
        if let Some(shell) = self.open_terminal(number, None, now) {
            self.machine_mut().write_stdin(now, shell, bytes, CauseId::NONE);
        }
    }

    pub(super) fn resize_terminal(&mut self, number: u8, size: (u16, u16), now: SimTime) {
        self.open_terminal(number, Some(size), now);
    }

    /// The shell of a terminal, which is started if there is none.
    fn open_terminal(
        &mut self,
        number: u8,
        new_size: Option<(u16, u16)>,
        now: SimTime,
    ) -> Option<ExecId> {
        if number >= TERMINALS_MAX {
            return None;
        }

        let running = self.terminal(number).and_then(|terminal| terminal.shell);
        if running.is_some() && new_size.is_none() {
            return running;
        }

        let shell =
            running.unwrap_or_else(|| self.start(Session::Terminal(number), shell_command(), now));
        let terminal = self.terminals.entry(number).or_insert_with(|| {
            Arc::new(Terminal { shell: None, size: USUAL_SIZE, output: Vec::new() })
        });
        let terminal = Arc::make_mut(terminal);
        terminal.shell = Some(shell);
        terminal.size = new_size.unwrap_or(terminal.size);

        let size = terminal.size;
        self.machine_mut().resize(now, shell, size, CauseId::NONE);
        Some(shell)
    }

    pub(super) fn on_terminal_event(&mut self, number: u8, event: MachineEventKind) {
        let terminal = self.terminals.get_mut(&number).expect("a session has its terminal");
        let terminal = Arc::make_mut(terminal);
        match event {
            MachineEventKind::ExecOutput { bytes, .. } => terminal.output.extend_from_slice(&bytes),
            MachineEventKind::ExecFailed { error, .. } => {
                terminal.output.extend_from_slice(format!("podlab: {error}\r\n").as_bytes());
                terminal.shell = None;
            }
            _ => terminal.shell = None,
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
