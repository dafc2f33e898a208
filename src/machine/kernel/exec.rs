//! Exec and attach sessions: their input, output and timeouts.

use podlab_engine::{CauseId, SimTime};
use podlab_model::limits::OUTPUT_BYTES;

use super::Kernel;
use super::descriptor::{OpenId, PipeId};
use super::process::{ExitStatus, HostPid};
use crate::cri::{ContainerId, ExecId, LogStream, MachineEventKind};

/// Where a client's input goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StdinSink {
    /// The write end of a pipe.
    Pipe(OpenId),
    Terminal(PipeId),
}

/// How a session is connected to its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionIo {
    /// Output is returned when the command exits.
    Buffered,
    /// Output is emitted immediately.
    Streaming(Option<StdinSink>),
    /// To the container's own standard streams.
    Attached {
        /// Whether what is typed reaches the container.
        takes_input: bool,
    },
    /// The client has gone. What the command still prints is dropped.
    Disconnected,
}

/// An exec or attach session.
#[derive(Clone, Debug)]
pub struct Session {
    pub container: ContainerId,
    /// Standard output so far.
    pub stdout: Vec<u8>,
    /// Standard error so far.
    pub stderr: Vec<u8>,
    /// Both, in the order of writing.
    pub output: Vec<u8>,
    /// When it is killed.
    pub deadline: Option<SimTime>,
    pub io: SessionIo,
    pub cause: CauseId,
}

impl Session {
    #[must_use]
    pub fn new(
        container: ContainerId,
        deadline: Option<SimTime>,
        io: SessionIo,
        cause: CauseId,
    ) -> Self {
        Self {
            container,
            stdout: Vec::new(),
            stderr: Vec::new(),
            output: Vec::new(),
            deadline,
            io,
            cause,
        }
    }

    /// Whether the buffer has no room for `count` more bytes. The first time, it ends with a line
    /// that says so.
    pub(super) fn close_if_full(&mut self, count: usize) -> bool {
        if self.io != SessionIo::Buffered || self.output.len() + count <= OUTPUT_BYTES {
            return false;
        }

        let line = format!(
            "\npodlab: the output is closed after {} MiB, which is its own limit\n",
            OUTPUT_BYTES >> 20
        );
        if !self.output.ends_with(line.as_bytes()) {
            self.buffer(LogStream::Stderr, line.as_bytes());
        }
        true
    }

    fn buffer(&mut self, stream: LogStream, bytes: &[u8]) {
        self.output.extend_from_slice(bytes);
        match stream {
            LogStream::Stdout => self.stdout.extend_from_slice(bytes),
            LogStream::Stderr => self.stderr.extend_from_slice(bytes),
        }
    }
}

impl Kernel<'_> {
    /// Buffers or emits the output of a session.
    pub(super) fn write_session(&mut self, exec: ExecId, stream: LogStream, bytes: &[u8]) {
        let Some(session) = self.sandbox.execs.get_mut(&exec) else { return };
        match session.io {
            SessionIo::Buffered => session.buffer(stream, bytes),
            SessionIo::Streaming(_) | SessionIo::Attached { .. } => {
                let cause = session.cause;
                self.emit(
                    cause,
                    MachineEventKind::ExecOutput { exec, stream, bytes: bytes.into() },
                );
            }
            SessionIo::Disconnected => {}
        }
    }

    /// Copies container output to all attached sessions.
    pub(super) fn write_attached(
        &mut self,
        container: ContainerId,
        stream: LogStream,
        bytes: &[u8],
    ) {
        for exec in self.attached_sessions(container) {
            self.write_session(exec, stream, bytes);
        }
    }

    fn attached_sessions(&self, container: ContainerId) -> Vec<ExecId> {
        let mut attached = Vec::new();
        for (exec, session) in &self.sandbox.execs {
            if session.container == container && matches!(session.io, SessionIo::Attached { .. }) {
                attached.push(*exec);
            }
        }
        attached
    }

    /// Connects a client to the streams of a running container. No process is started.
    pub(crate) fn start_attach(
        &mut self,
        exec: ExecId,
        container: ContainerId,
        takes_input: bool,
        cause: CauseId,
    ) {
        let io = SessionIo::Attached { takes_input };
        self.sandbox.execs.insert(exec, Session::new(container, None, io, cause));
    }

    /// Where a session's input goes: an exec has its own, and an attach shares the container's.
    fn stdin_sink(&self, exec: ExecId) -> Option<StdinSink> {
        let session = self.sandbox.execs.get(&exec)?;
        match session.io {
            SessionIo::Streaming(stdin_sink) => stdin_sink,
            SessionIo::Attached { takes_input: true } => {
                self.sandbox.containers.get(&session.container)?.stdin_sink
            }
            _ => None,
        }
    }

    /// Delivers input from the client.
    pub(crate) fn write_stdin(&mut self, exec: ExecId, bytes: &[u8], cause: CauseId) {
        match self.stdin_sink(exec) {
            Some(StdinSink::Pipe(open)) => self.push_pipe(open, bytes),
            Some(StdinSink::Terminal(id)) => self.terminal_input(id, bytes, cause),
            None => {}
        }
    }

    /// Handles EOF on the client's stdin.
    pub(crate) fn close_stdin(&mut self, exec: ExecId) {
        let Some(session) = self.sandbox.execs.get_mut(&exec) else { return };
        match &mut session.io {
            SessionIo::Streaming(stdin_sink) => {
                // A terminal has no end of file: it stays open until the client hangs up.
                if let Some(StdinSink::Pipe(open)) = *stdin_sink {
                    *stdin_sink = None;
                    self.release(open);
                }
            }
            SessionIo::Attached { takes_input } if *takes_input => {
                *takes_input = false;
                // The container sees the end of its input only if it has `stdinOnce`.
                let container = session.container;
                self.close_container_input(container, true);
            }
            _ => {}
        }
    }

    /// Closes the container's stdin pipe; with `only_once`, only if it has `stdinOnce`.
    fn close_container_input(&mut self, container: ContainerId, only_once: bool) {
        let Some(container) = self.sandbox.containers.get_mut(&container) else { return };
        if only_once && !container.config.stdin_once {
            return;
        }
        if let Some(StdinSink::Pipe(open)) = container.stdin_sink {
            container.stdin_sink = None;
            self.release(open);
        }
    }

    /// Handles a client disconnect: discards further output and hangs up the terminal.
    pub(crate) fn hang_up(&mut self, exec: ExecId, cause: CauseId) {
        self.close_stdin(exec);
        let Some(session) = self.sandbox.execs.get_mut(&exec) else { return };
        match std::mem::replace(&mut session.io, SessionIo::Disconnected) {
            SessionIo::Streaming(Some(StdinSink::Terminal(id))) => self.hang_up_terminal(id, cause),
            // An attach has no process of its own whose exit would end the session.
            SessionIo::Attached { .. } => drop(self.sandbox.execs.remove(&exec)),
            _ => {}
        }
    }

    /// Resizes the session's terminal to (columns, rows).
    pub fn resize(&mut self, exec: ExecId, size: (u16, u16), cause: CauseId) {
        if let Some(StdinSink::Terminal(id)) = self.stdin_sink(exec) {
            self.resize_terminal(id, size, cause);
        }
    }

    /// The first process of an exec.
    #[must_use]
    pub fn exec_process(&self, exec: ExecId) -> Option<HostPid> {
        let mut processes = self.sandbox.processes.values();
        processes.find(|process| process.exec == Some(exec)).map(|process| process.host)
    }

    /// Ends a session whose main process has exited.
    pub(crate) fn finish_exec(&mut self, exec: ExecId, status: ExitStatus) {
        let Some(session) = self.sandbox.execs.remove(&exec) else { return };
        match session.io {
            SessionIo::Streaming(Some(StdinSink::Pipe(open))) => self.release(open),
            SessionIo::Streaming(Some(StdinSink::Terminal(id))) => {
                drop(self.sandbox.terminals.remove(&id))
            }
            _ => {}
        }

        let Session { stdout, stderr, output, cause, .. } = session;
        let exit_code = status.code();
        self.emit(
            cause,
            MachineEventKind::ExecFinished { exec, stdout, stderr, output, exit_code },
        );
    }

    /// Ends the attach sessions of a container that has exited.
    pub(super) fn finish_attached(&mut self, container: ContainerId) {
        for exec in self.attached_sessions(container) {
            // The client learns nothing of the exit code here; it looks at the Pod.
            self.finish_exec(exec, ExitStatus::Code(0));
        }

        self.close_container_input(container, false);
        let Some(container) = self.sandbox.containers.get_mut(&container) else { return };
        if let Some(StdinSink::Terminal(id)) = container.stdin_sink.take() {
            self.sandbox.terminals.remove(&id);
        }
    }

    /// Kills a timed-out exec and its descendants.
    pub(crate) fn time_out_exec(&mut self, exec: ExecId) {
        let Some(first) = self.exec_process(exec) else { return };
        // The session goes first, or the exit of its process would report it as finished.
        let Some(session) = self.sandbox.execs.remove(&exec) else { return };
        for host in self.process_tree(first) {
            self.exit_process(host, ExitStatus::Signal(crate::Signal::Kill), session.cause);
        }
        self.emit(session.cause, MachineEventKind::ExecTimedOut { exec, output: session.output });
    }
}
