//! Terminals (ttys) and their line discipline: echo, erase, Ctrl-C, Ctrl-D and `\r\n` line ends.
//!
//! Models the canonical mode of termios(3), with what `ECHO`, `ICRNL`, `ISIG`, `ONLCR` do, and the
//! two [modes](TerminalMode) of programs that read single keys. Which process gets the
//! keys is a matter of [`super::job_control`]. **Not modelled.** The other flags of `stty`; shells
//! with a line editor of their own get one from [`super::line_editor`].

use std::collections::VecDeque;

use podlab_engine::CauseId;

use super::Kernel;
use super::descriptor::{OpenId, OpenKind, PipeId, ReadOutcome};
use super::job_control::{Controller, Stop};
use super::line_editor::{KeyOutcome, LineEditor};
use super::process::{HostPid, Process, ProcessState};
use crate::cri::{ContainerId, ExecId, LogStream, SignalSender};
use crate::signal::Signal;

/// Source: the defaults of `VEOF` and `VSUSP` in termios(3).
const CTRL_D: u8 = 0x04;
const CTRL_Z: u8 = 0x1a;

const DEFAULT_SIZE: (u16, u16) = (80, 24);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TerminalOwner {
    Exec(ExecId),
    /// A container with `tty: true`.
    Container(ContainerId),
}

/// How a terminal treats what is typed. Output is the same in all modes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TerminalMode {
    /// It echoes and edits a line, which can be read when it is complete.
    Lines,
    /// Each byte can be read at once, without echo. Ctrl-C, Ctrl-\ and Ctrl-Z still signal.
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
    /// The processes that have taken the terminal out of [`TerminalMode::Lines`], with their modes.
    /// The last one that runs in the foreground counts.
    holders: Vec<(HostPid, TerminalMode)>,
    /// The shells with job control, the innermost last.
    pub(super) controllers: Vec<Controller>,
    echoes: bool,
    /// Bytes that the holder has not read yet. Without a holder, they come after `lines` and what
    /// the editor has.
    keys: VecDeque<u8>,
    is_hung_up: bool,
    /// Columns and rows, once a client has told them.
    size: Option<(u16, u16)>,
}

impl Kernel<'_> {
    /// Terminals use pipe ids, so that processes can block on them in the same way.
    pub(crate) fn new_terminal(&mut self, owner: TerminalOwner) -> PipeId {
        let id = PipeId(self.shared.allocate_id());
        let terminal = Terminal {
            owner,
            editor: LineEditor::default(),
            lines: VecDeque::new(),
            holders: Vec::new(),
            controllers: Vec::new(),
            echoes: true,
            keys: VecDeque::new(),
            is_hung_up: false,
            size: None,
        };
        self.sandbox.terminals.insert(id, terminal);
        id
    }

    /// Sets the mode for as long as `host` runs in the foreground, so that a program which is
    /// killed or stopped does not leave the terminal deaf. Typing wakes `host`, whatever it waits
    /// for. What was typed ahead passes on to the new mode.
    pub fn set_terminal_mode(&mut self, id: PipeId, mode: TerminalMode, host: HostPid) {
        let is_in_foreground = self.is_in_foreground(id, host);
        let processes = &self.sandbox.processes;
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        terminal.holders.retain(|(other, _)| {
            *other != host && processes.get(other).is_some_and(Process::is_alive)
        });

        if mode == TerminalMode::Lines {
            if is_in_foreground {
                let mut unread = Vec::from(std::mem::take(&mut terminal.keys));
                unread.retain(|byte| signal_key(*byte).is_none());
                self.terminal_input(id, &unread, CauseId::NONE);
            }
            return;
        }

        terminal.holders.push((host, mode));
        if !is_in_foreground {
            self.stop_in_background(id, host, Stop::Output);
            return;
        }

        let mut earlier = Vec::new();
        for line in terminal.lines.drain(..) {
            let keys = line.iter().map(|byte| if *byte == b'\n' { b'\r' } else { *byte });
            earlier.extend(keys.chain(line.is_empty().then_some(CTRL_D)));
        }
        earlier.extend(terminal.editor.take_line().bytes());
        for byte in earlier.into_iter().rev() {
            terminal.keys.push_front(byte);
        }
    }

    /// Like setting [`TerminalMode::Lines`], but what was typed ahead stays as it is, without echo,
    /// until somebody reads it or more is typed. So a shell finds the rest at its next prompt.
    pub fn release_terminal(&mut self, id: PipeId, host: HostPid) {
        if let Some(terminal) = self.sandbox.terminals.get_mut(&id) {
            terminal.holders.retain(|(other, _)| *other != host);
        }
    }

    /// Whether something has been typed that could be read at once.
    #[must_use]
    pub fn has_type_ahead(&self, id: PipeId) -> bool {
        let terminal = self.sandbox.terminals.get(&id);
        terminal.is_some_and(|terminal| !terminal.keys.is_empty() || !terminal.lines.is_empty())
    }

    /// Makes lines of the keys that a holder has left, until there are `wanted`.
    fn edit_left_keys(&mut self, id: PipeId, wanted: usize, cause: CauseId) {
        while let Some(terminal) = self.sandbox.terminals.get_mut(&id)
            && terminal.lines.len() < wanted
            && let Some(byte) = terminal.keys.pop_front()
        {
            self.line_input(id, byte, cause);
        }
    }

    /// The process that reads single keys, and its mode.
    fn terminal_holder(&self, id: PipeId) -> Option<(HostPid, TerminalMode)> {
        self.sandbox.terminals.get(&id)?.holders.iter().copied().rfind(|(host, _)| {
            let process = self.sandbox.processes.get(host);
            process.is_some_and(|process| process.state == ProcessState::Alive)
                && self.is_in_foreground(id, *host)
        })
    }

    pub(crate) fn terminal_input(&mut self, id: PipeId, bytes: &[u8], cause: CauseId) {
        if let Some((host, mode)) = self.terminal_holder(id) {
            for byte in bytes {
                self.key_input(id, *byte, mode, cause);
            }
            return self.sandbox.make_ready(host);
        }

        self.edit_left_keys(id, usize::MAX, cause);
        for byte in bytes {
            self.line_input(id, *byte, cause);
        }
        self.wake_pipe(id);
    }

    fn key_input(&mut self, id: PipeId, byte: u8, mode: TerminalMode, cause: CauseId) {
        let suspends = byte == CTRL_Z && self.can_suspend(id);
        let signal = signal_key(byte).or(suspends.then_some(Signal::Tstp));
        if let Some(signal) = signal.filter(|_| mode == TerminalMode::Keys) {
            self.signal_by_key(id, signal, cause);
        } else if let Some(terminal) = self.sandbox.terminals.get_mut(&id) {
            terminal.keys.push_back(byte);
        }
    }

    fn line_input(&mut self, id: PipeId, byte: u8, cause: CauseId) {
        let is_suspend_key = byte == CTRL_Z && self.foreground_group(id).is_some();
        if is_suspend_key && !self.can_suspend(id) {
            return;
        }

        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        let (key, echo) = if is_suspend_key {
            terminal.editor.take_line();
            (KeyOutcome::Signal(Signal::Tstp), b"^Z".to_vec())
        } else {
            terminal.editor.press(byte)
        };
        let mut signal = None;
        match key {
            KeyOutcome::Line(line) => terminal.lines.push_back(line),
            KeyOutcome::Eof => terminal.lines.push_back(Vec::new()),
            KeyOutcome::Signal(sent) => signal = Some(sent),
            KeyOutcome::Nothing => {}
        }

        // The echo comes first, so that `^C` stands before what a handler prints.
        let owner = terminal.owner;
        if terminal.echoes {
            self.terminal_output(owner, &echo);
        }
        if let Some(signal) = signal {
            self.signal_by_key(id, signal, cause);
        }
    }

    /// Under job control it also discards what was typed ahead, such as the rest of a pasted block.
    fn signal_by_key(&mut self, id: PipeId, signal: Signal, cause: CauseId) {
        if self.foreground_group(id).is_some()
            && let Some(terminal) = self.sandbox.terminals.get_mut(&id)
        {
            terminal.lines.clear();
            terminal.keys.clear();
        }
        self.signal_from_terminal(id, signal, cause);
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
        if self.stop_background_reader(id) {
            return ReadOutcome::WouldBlock(id);
        }

        let has_holder = self.terminal_holder(id).is_some();
        if !has_holder {
            self.edit_left_keys(id, 1, CauseId::NONE);
        }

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

    /// Signals the foreground group. Without job control that is the terminal's first process and
    /// all its descendants, and shells start background jobs with keyboard signals ignored.
    fn signal_from_terminal(&mut self, id: PipeId, signal: Signal, cause: CauseId) {
        if let Some(group) = self.foreground_group(id) {
            return self.signal_group(group, signal, SignalSender::Kernel, cause);
        }

        let Some(first) = self.first_process(id) else { return };
        for host in self.process_tree(first) {
            self.send_signal(host, signal, SignalSender::Kernel, cause);
        }
    }

    fn first_process(&self, id: PipeId) -> Option<HostPid> {
        match self.sandbox.terminals.get(&id)?.owner {
            TerminalOwner::Exec(exec) => self.exec_process(exec),
            TerminalOwner::Container(container) => self.sandbox.containers.get(&container)?.init,
        }
    }

    /// Sends `SIGWINCH` if the size changed.
    pub fn resize_terminal(&mut self, id: PipeId, size: (u16, u16), cause: CauseId) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        if terminal.size.replace(size).unwrap_or(DEFAULT_SIZE) != size {
            self.signal_from_terminal(id, Signal::Winch, cause);
        }
        // A line editor that waits for a key draws its line again.
        self.wake_pipe(id);
    }

    /// Columns and rows of a terminal.
    #[must_use]
    pub fn terminal_size(&self, id: PipeId) -> Option<(u16, u16)> {
        self.sandbox.terminals.get(&id).map(|terminal| terminal.size.unwrap_or(DEFAULT_SIZE))
    }

    /// Like [`Self::terminal_size`], but `None` until a client has told the size.
    #[must_use]
    pub fn reported_terminal_size(&self, id: PipeId) -> Option<(u16, u16)> {
        self.sandbox.terminals.get(&id)?.size
    }

    /// Sends `SIGHUP`; reads return EOF once pending lines are consumed.
    pub(super) fn hang_up_terminal(&mut self, id: PipeId, cause: CauseId) {
        let Some(terminal) = self.sandbox.terminals.get_mut(&id) else { return };
        terminal.is_hung_up = true;
        let first = self.first_process(id);

        // Shells with job control pass it on to their jobs, except those that are disowned.
        let shells = self.controlling_shells(id);
        self.signal_from_terminal(id, Signal::Hup, cause);
        if !shells.is_empty() {
            for host in shells.into_iter().chain(first) {
                self.send_signal(host, Signal::Hup, SignalSender::Kernel, cause);
            }
        }
        self.wake_pipe(id);
    }

    /// `stty echo`, `stty -echo`
    pub fn set_terminal_echo(&mut self, id: PipeId, echoes: bool) {
        if let Some(terminal) = self.sandbox.terminals.get_mut(&id) {
            terminal.echoes = echoes;
        }
    }

    /// What `/dev/tty` is for a process: the terminal on which its session began.
    #[must_use]
    pub fn controlling_terminal(&self, host: HostPid) -> Option<PipeId> {
        let mut process = self.sandbox.processes.get(&host)?;
        while let Some(parent) = process.parent.and_then(|it| self.sandbox.processes.get(&it)) {
            process = parent;
        }
        let mut terminals = self.sandbox.terminals.keys().copied();
        terminals.find(|id| self.first_process(*id) == Some(process.host))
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
