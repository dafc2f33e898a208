//! Terminals (ttys) and their line discipline: echo, erase, Ctrl-C, Ctrl-D and `\r\n` line ends.
//!
//! Models the canonical mode of termios(3), with what `ECHO`, `ICRNL`, `ISIG`, `ONLCR` do, and the
//! two [modes](TerminalMode) of programs that read single keys. **Not modelled.** What `stty`
//! changes; shells with a line editor of their own get one from [`super::line_editor`].

use std::collections::VecDeque;

use super::Kernel;
use super::descriptor::{OpenId, OpenKind, PipeId, ReadOutcome};
use super::line_editor::{KeyOutcome, LineEditor};
use super::process::{HostPid, ProcessState};
use crate::cri::{ContainerId, ExecId, LogStream, SignalSender};
use crate::signal::Signal;
use podlab_engine::CauseId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminalOwner {
    Exec(ExecId),
    /// A container with `tty: true`.
    Container(ContainerId),
}

/// How a terminal treats what is typed. Output is the same in all modes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminalMode {
    /// It echoes and edits a line, which can be read when it is complete.
    Lines,
    /// Each byte can be read at once, without echo. Ctrl-C and Ctrl-\ still send signals.
    Keys,
    /// Like `Keys`, and no key sends a signal.
    Raw,
}

#[derive(Clone, Debug)]
pub struct Terminal {
    owner: TerminalOwner,
    editor: LineEditor,
    /// Lines to be read; an empty one is the end of the input.
    lines: VecDeque<Vec<u8>>,
    /// The process that has taken the terminal out of [`TerminalMode::Lines`], and its mode.
    holder: Option<(HostPid, TerminalMode)>,
    /// Bytes that the holder has not read yet.
    keys: VecDeque<u8>,
    is_hung_up: bool,
    /// Columns and rows.
    size: (u16, u16),
}

impl Kernel<'_> {
    /// Terminals use pipe ids, so that processes can block on them in the same way.
    pub fn new_terminal(&mut self, owner: TerminalOwner) -> PipeId {
        let id = PipeId(self.shared.allocate_id());
        let terminal = Terminal {
            owner,
            editor: LineEditor::default(),
            lines: VecDeque::new(),
            holder: None,
            keys: VecDeque::new(),
            is_hung_up: false,
            size: (80, 24),
        };
        self.sandbox.terminals.insert(id, terminal);
        id
    }

    /// Sets the mode for as long as `host` runs, so that a program which is killed or stopped does
    /// not leave the terminal deaf. Typing wakes `host`, whatever it waits for. What was typed
    /// ahead passes on to the new mode.
    pub fn set_terminal_mode(&mut self, id: PipeId, mode: TerminalMode, host: HostPid) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        if mode == TerminalMode::Lines {
            terminal.holder = None;
            let mut unread = Vec::from(std::mem::take(&mut terminal.keys));
            unread.retain(|byte| signal_key(*byte).is_none());
            return self.terminal_input(id, &unread, CauseId::NONE);
        }

        terminal.holder = Some((host, mode));
        let lines = terminal.lines.drain(..).flatten();
        terminal.keys = lines.map(|byte| if byte == b'\n' { b'\r' } else { byte }).collect();
        terminal.keys.extend(terminal.editor.take_line().bytes());
    }

    /// The running process that reads single keys, and its mode.
    fn terminal_holder(&self, id: PipeId) -> Option<(HostPid, TerminalMode)> {
        let holder = self.sandbox.terminals.get(&id)?.holder?;
        (self.sandbox.processes.get(&holder.0)?.state == ProcessState::Alive).then_some(holder)
    }

    fn key_input(&mut self, id: PipeId, bytes: &[u8], mode: TerminalMode, cause: CauseId) {
        for byte in bytes {
            let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
            let owner = terminal.owner;
            match signal_key(*byte).filter(|_| mode == TerminalMode::Keys) {
                Some(signal) => self.signal_from_terminal(owner, signal, cause),
                None => terminal.keys.push_back(*byte),
            }
        }
    }

    pub fn terminal_input(&mut self, id: PipeId, bytes: &[u8], cause: CauseId) {
        if let Some((host, mode)) = self.terminal_holder(id) {
            self.key_input(id, bytes, mode, cause);
            return self.sandbox.make_ready(host);
        }

        for byte in bytes {
            let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
            let (key, echo) = terminal.editor.press(*byte);
            let owner = terminal.owner;
            let mut interrupted = None;
            match key {
                KeyOutcome::Line(line) => terminal.lines.push_back(line),
                KeyOutcome::Eof => terminal.lines.push_back(Vec::new()),
                KeyOutcome::Signal(signal) => interrupted = Some(signal),
                KeyOutcome::Nothing => {}
            }

            // The echo comes first, so that `^C` stands before what a handler prints.
            self.terminal_output(owner, &echo);
            if let Some(signal) = interrupted {
                self.signal_from_terminal(owner, signal, cause);
            }
        }
        self.wake_pipe(id);
    }

    /// Whether a descriptor is a terminal, and which.
    #[must_use]
    pub fn terminal_of(&self, open: OpenId) -> Option<PipeId> {
        match self.sandbox.open.get(&open)?.kind {
            OpenKind::Terminal(id) => Some(id),
            _ => None,
        }
    }

    /// Activates a shell's line editor until the line is complete.
    pub fn start_line_editing(&mut self, id: PipeId) {
        if let Some(terminal) = self.sandbox.terminals.get_mut(&id) {
            let echo = terminal.editor.start_editing();
            let owner = terminal.owner;
            self.terminal_output(owner, &echo);
        }
    }

    /// Reads at most one line, and at most `limit` bytes.
    pub(super) fn read_terminal(&mut self, id: PipeId, limit: usize) -> ReadOutcome {
        let has_holder = self.terminal_holder(id).is_some();
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return ReadOutcome::Eof };
        if has_holder && !terminal.keys.is_empty() {
            let count = terminal.keys.len().min(limit);
            return ReadOutcome::Bytes(terminal.keys.drain(..count).collect());
        }

        let Some(mut line) = terminal.lines.pop_front() else {
            return if terminal.is_hung_up {
                ReadOutcome::Eof
            } else {
                ReadOutcome::WouldBlock(id)
            };
        };

        // The rest of a long line is the next thing to be read.
        if line.len() > limit {
            terminal.lines.push_front(line.split_off(limit));
        }
        if line.is_empty() { ReadOutcome::Eof } else { ReadOutcome::Bytes(line) }
    }

    /// Puts back what was read too far.
    pub(super) fn unread_terminal(&mut self, id: PipeId, bytes: &[u8]) {
        let has_holder = self.terminal_holder(id).is_some();
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        if has_holder {
            terminal.keys = bytes.iter().chain(&terminal.keys).copied().collect();
        } else if !bytes.is_empty() {
            terminal.lines.push_front(bytes.to_vec());
        }
    }

    /// Writes process output, converting `\n` to `\r\n`.
    pub(super) fn write_terminal(&mut self, id: PipeId, bytes: &[u8]) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        let mut output = Vec::with_capacity(bytes.len() + 8);
        for byte in bytes {
            if *byte == b'\n' {
                output.push(b'\r');
            }
            output.push(*byte);
        }
        let owner = terminal.owner;
        self.terminal_output(owner, &output);
    }

    fn terminal_output(&mut self, owner: TerminalOwner, bytes: &[u8]) {
        if bytes.is_empty() {
            return;
        }
        match owner {
            TerminalOwner::Exec(exec) => self.write_session(exec, LogStream::Stdout, bytes),
            TerminalOwner::Container(container) => {
                self.write_log(container, LogStream::Stdout, bytes)
            }
        }
    }

    /// Signals the terminal's main process and all its descendants. Shells start background jobs
    /// with keyboard signals ignored.
    fn signal_from_terminal(&mut self, owner: TerminalOwner, signal: Signal, cause: CauseId) {
        for host in self.terminal_processes(owner) {
            self.send_signal(host, signal, SignalSender::Kernel, cause);
        }
    }

    fn terminal_processes(&self, owner: TerminalOwner) -> Vec<HostPid> {
        let first = match owner {
            TerminalOwner::Exec(exec) => self.exec_process(exec),
            TerminalOwner::Container(container) => {
                self.sandbox.containers.get(&container).and_then(|found| found.init)
            }
        };
        first.map_or_else(Vec::new, |first| self.process_tree(first))
    }

    /// Sends `SIGWINCH` if the size changed.
    pub fn resize_terminal(&mut self, id: PipeId, size: (u16, u16), cause: CauseId) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        let changed = std::mem::replace(&mut terminal.size, size) != size;
        let owner = terminal.owner;
        if changed {
            self.signal_from_terminal(owner, Signal::Winch, cause);
        }
    }

    /// Columns and rows of a terminal.
    #[must_use]
    pub fn terminal_size(&self, id: PipeId) -> Option<(u16, u16)> {
        self.sandbox.terminals.get(&id).map(|terminal| terminal.size)
    }

    /// Sends `SIGHUP`; reads return EOF once pending lines are consumed.
    pub(super) fn hang_up_terminal(&mut self, id: PipeId, cause: CauseId) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        terminal.is_hung_up = true;
        let owner = terminal.owner;
        self.signal_from_terminal(owner, Signal::Hup, cause);
        self.wake_pipe(id);
    }
}

impl super::sandbox::Sandbox {
    /// Whether a complete line waits in the terminal of this session.
    #[must_use]
    pub fn has_unread_line(&self, exec: ExecId) -> bool {
        let owner = TerminalOwner::Exec(exec);
        let terminal = self.terminals.values().find(|terminal| terminal.owner == owner);
        terminal.is_some_and(|terminal| terminal.lines.iter().any(|line| line.len() > 1))
    }
}

/// Source: the defaults of `VINTR` and `VQUIT` in termios(3).
fn signal_key(byte: u8) -> Option<Signal> {
    match byte {
        0x03 => Some(Signal::Int),
        0x1c => Some(Signal::Quit),
        _ => None,
    }
}
