//! The loop of an interactive bash: prompt, read lines until they are a command, run it.
//!
//! The editor holds the terminal only while it edits. What is typed after the end of a line stays
//! in the terminal, for the command or for the next prompt.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome};
use podlab_machine::kernel::process::{HostPid, WaitReason};
use podlab_machine::kernel::terminal::TerminalMode;
use podlab_machine::signal::Signal;

use super::Work;
use super::command::{More, PendingCommand};
use super::display::{Size, printable};
use super::editor::{Action, Editor, split_prompt};
use super::history::Portion;
use super::prompt::{Mark, PromptExpansion};
use crate::Shell;
use crate::builtin::shopt::Shopt;
use crate::frame::{Frame, ScriptOrigin};
use crate::interactive::{InputBuffer, LineRead, read_line};
use crate::state::TrapCondition;
use crate::step::Flow;

/// They tell a terminal whether to bracket what is pasted.
const BRACKETS_ON: &str = "\x1b[?2004h";
const BRACKETS_OFF: &str = "\x1b[?2004l";

#[derive(Clone, Debug, Default)]
pub(crate) struct Session {
    pub(super) stage: Stage,
    pub(super) editor: Editor,
    /// The terminal, while the editor holds it.
    held: Option<PipeId>,
    /// Entered, and not looked at yet: the rest of a pasted block.
    pub(super) lines: VecDeque<String>,
    pub(super) command: PendingCommand,
    pub(super) lines_read: usize,
    pub(super) commands_run: usize,
    /// `$?` and `$PIPESTATUS`, while prompts and completions run commands of their own.
    pub(super) saved: Option<(i32, Arc<[i32]>)>,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Stage {
    /// It needs a line.
    #[default]
    Idle,
    Running,
    /// `PROMPT_COMMAND` runs.
    BeforePrompt,
    /// The prompt is being expanded, and will replace this text.
    Expanding(String),
    Editing,
    Completing,
    /// Without the editor: the input is no terminal, or one whose size is not known.
    Reading {
        prompt: String,
        bytes: Vec<u8>,
    },
}

/// What the session wants after a step.
pub(super) enum Next {
    Again,
    Run(Vec<Frame>),
    Wait(PipeId),
    Leave,
}

/// The standard input.
#[derive(Clone, Copy)]
struct Input {
    open: OpenId,
    terminal: Option<PipeId>,
    /// Known only if a client has told it.
    size: Option<Size>,
}

impl Session {
    pub(super) fn set_prompt(&mut self, prompt: String) {
        self.stage = Stage::Expanding(prompt);
    }

    fn prompt_mark(&self) -> Mark<'static> {
        if self.command.is_empty() { Mark::Prompt } else { Mark::ContinuationPrompt }
    }

    fn flush(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        Shell::write_stderr(&std::mem::take(&mut self.editor.out), host, kernel);
    }

    /// Gives the terminal back.
    fn release(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        let Some(terminal) = self.held.take() else { return };
        self.editor.out.push_str(BRACKETS_OFF);
        self.flush(host, kernel);
        kernel.release_terminal(terminal, host);
    }
}

impl Shell {
    /// Turns on what bash has at a prompt.
    pub(crate) fn enable_readline(&mut self) {
        if std::mem::replace(&mut self.state.bash.uses_readline, true) {
            return;
        }

        self.state.bash.shopts.turn_on(Shopt::ExpandAliases);
        let home = self.state.value("HOME").unwrap_or_default();
        let file = format!("{}/.bash_history", home.trim_end_matches('/'));
        // Source: bash(1), "Shell Variables".
        let defaults = [
            ("COMP_WORDBREAKS", " \t\n\"'@><=;|&(:"),
            ("HISTFILE", file.as_str()),
            ("HISTFILESIZE", "500"),
            ("HISTSIZE", "500"),
        ];
        for (name, value) in defaults {
            if self.state.value(name).is_none() {
                self.state.set(name, value);
            }
        }
    }

    pub(crate) fn open_session(&mut self, host: HostPid, kernel: &mut Kernel<'_>) -> Box<Session> {
        self.enable_readline();
        if let Some(file) = self.state.value("HISTFILE") {
            // The first session on a machine finds none.
            let _missing = self.read_history(&file, Portion::All, host, kernel);
        }
        Box::default()
    }

    pub(crate) fn close_session(
        &mut self,
        session: &mut Session,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        session.release(host, kernel);
        // bash, too, says nothing if the home is read-only.
        let _unwritten = self.save_history(host, kernel);
    }

    /// The session, for a frame that it has pushed and that has just been taken off.
    pub(super) fn session(&mut self) -> Option<&mut Session> {
        match self.frames.last_mut()? {
            Frame::Stdin(input) => input.session.as_deref_mut(),
            _ => None,
        }
    }

    pub(crate) fn step_readline(
        &mut self,
        mut session: Box<Session>,
        open: OpenId,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        if let Some((status, pipe_status)) = &session.saved {
            self.state.status = *status;
            self.state.pipe_status = Arc::clone(pipe_status);
        }

        let terminal = kernel.terminal_of(open);
        let size = terminal.and_then(|id| kernel.reported_terminal_size(id));
        let size = size.map(|(columns, rows)| Size::new(columns, rows));
        self.note_size(size);

        let next = self.advance(&mut session, Input { open, terminal, size }, host, kernel);
        session.flush(host, kernel);
        if let Next::Leave = next {
            self.close_session(&mut session, host, kernel);
            return Flow::Continue;
        }

        self.frames.push(Frame::Stdin(InputBuffer::of_session(session)));
        match next {
            Next::Run(frames) => self.frames.extend(frames),
            Next::Wait(pipe) => return Flow::Block(WaitReason::Pipe(pipe)),
            Next::Again | Next::Leave => {}
        }
        Flow::Continue
    }

    fn note_size(&mut self, size: Option<Size>) {
        let Some(Size { columns, rows }) = size else { return };
        for (name, count) in [("COLUMNS", columns), ("LINES", rows)] {
            let count = count.to_string();
            if self.state.value(name).as_deref() != Some(count.as_str()) {
                self.state.set(name, &count);
            }
        }
    }

    fn advance(
        &mut self,
        session: &mut Session,
        input: Input,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        match std::mem::take(&mut session.stage) {
            Stage::Idle => match session.lines.pop_front() {
                Some(line) => self.take_line(session, line, input.terminal, host, kernel),
                None => {
                    self.report_jobs(host, kernel);
                    self.prepare_prompt(session)
                }
            },
            Stage::Running => {
                session.editor.out.push_str(&self.mark(&Mark::Finished(self.state.status)));
                Next::Again
            }
            Stage::BeforePrompt => {
                let name = if session.command.is_empty() { "PS1" } else { "PS2" };
                let prompt = self.state.value(name).unwrap_or_default();
                let decoded = self.decode_prompt(&prompt, session.commands_run + 1, host, kernel);
                let expansion = PromptExpansion::new(&decoded);
                session.stage = Stage::Expanding(decoded);
                Next::Run(expansion.map(|it| Work::Prompt(it).into_frame()).into_iter().collect())
            }
            Stage::Expanding(prompt) => {
                let prompt = self.marked(&prompt, &session.prompt_mark());
                self.show_prompt(session, prompt, input, host, kernel);
                Next::Again
            }
            Stage::Editing | Stage::Completing => self.edit(session, input, host, kernel),
            Stage::Reading { prompt, bytes } => match input.size {
                // The size has come after the prompt, of which only the last line is drawn again.
                Some(_) if bytes.is_empty() => {
                    session.editor.out.push_str("\r\x1b[K");
                    let last = split_prompt(&prompt).1.to_owned();
                    self.show_prompt(session, last, input, host, kernel);
                    Next::Again
                }
                _ => self.read_plainly(session, prompt, bytes, input, host, kernel),
            },
        }
    }

    fn prepare_prompt(&mut self, session: &mut Session) -> Next {
        session.saved = Some((self.state.status, Arc::clone(&self.state.pipe_status)));
        session.stage = Stage::BeforePrompt;
        if !session.command.is_empty() {
            return Next::Again;
        }

        // Each command of an array sees the same `$?`.
        let mut frames = Vec::new();
        for (_, text) in self.state.elements("PROMPT_COMMAND").into_iter().rev() {
            frames.push(Frame::Trap { status: self.state.status });
            frames.push(Frame::parse(text, ScriptOrigin::Eval));
        }
        Next::Run(frames)
    }

    fn show_prompt(
        &self,
        session: &mut Session,
        prompt: String,
        input: Input,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if let Some(size) = input.size {
            session.editor.out.push_str(BRACKETS_ON);
            session.editor.begin(prompt, size, &self.state.bash.history);
            session.held = input.terminal;
            session.stage = Stage::Editing;
            return;
        }

        Self::write_stderr(&printable(&prompt), host, kernel);
        if let Some(terminal) = input.terminal {
            kernel.start_line_editing(terminal);
        }
        session.stage = Stage::Reading { prompt, bytes: Vec::new() };
    }

    fn read_plainly(
        &mut self,
        session: &mut Session,
        prompt: String,
        mut bytes: Vec<u8>,
        input: Input,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        match read_line(input.open, &mut bytes, kernel) {
            LineRead::WouldBlock(pipe) => {
                session.stage = Stage::Reading { prompt, bytes };
                Next::Wait(pipe)
            }
            LineRead::TooLong => Next::Leave,
            LineRead::Eof if bytes.is_empty() && session.command.is_empty() => {
                session.editor.out.push_str("exit\n");
                Next::Leave
            }
            LineRead::Eof if bytes.is_empty() => {
                self.run_pending(session, More::Never, host, kernel)
            }
            LineRead::Complete | LineRead::Eof => {
                let line = String::from_utf8_lossy(&bytes);
                session.lines.push_back(line.trim_end_matches('\n').to_owned());
                Next::Again
            }
        }
    }

    /// Takes keys until one needs the shell, or none is left.
    fn edit(
        &mut self,
        session: &mut Session,
        input: Input,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        let Some(terminal) = session.held else { return Next::Again };
        kernel.set_terminal_mode(terminal, TerminalMode::Raw, host);
        session.editor.resize(input.size.unwrap_or_default());
        session.stage = Stage::Editing;

        let action = loop {
            match kernel.read(input.open, 1) {
                Ok(ReadOutcome::Bytes(bytes)) => {
                    let Some(byte) = bytes.first() else { return Next::Leave };
                    if let Some(action) = session.editor.press(*byte, &self.state.bash.history) {
                        break action;
                    }
                }
                Ok(ReadOutcome::WouldBlock(pipe)) => {
                    session.editor.rest();
                    return Next::Wait(pipe);
                }
                Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => return Next::Leave,
            }
        };

        match action {
            Action::Accept(text) => {
                session.release(host, kernel);
                session.lines = text.split('\n').map(str::to_owned).collect();
                session.stage = Stage::Idle;
                Next::Again
            }
            Action::Complete => {
                session.editor.refresh();
                session.stage = Stage::Completing;
                // Keys wait for a completion function, but Ctrl-C ends it.
                kernel.set_terminal_mode(terminal, TerminalMode::Keys, host);
                self.complete(&mut session.editor, &session.command, host, kernel)
            }
            Action::Interrupt => self.interrupt_by_key(session, host, kernel),
            Action::Eof => self.end_input(session, host, kernel),
        }
    }

    fn interrupt_by_key(
        &mut self,
        session: &mut Session,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        match self.state.traps.get(&TrapCondition::Signal(Signal::Int)) {
            Some(action) if action.is_empty() => return Next::Again,
            Some(_) => self.queue_signal(Signal::Int),
            None => {}
        }
        self.interrupt_session(session, host, kernel);
        Next::Again
    }

    /// Ctrl-D
    fn end_input(&mut self, session: &mut Session, host: HostPid, kernel: &mut Kernel<'_>) -> Next {
        session.stage = Stage::Idle;
        session.saved = None;
        session.editor.leave("");
        session.release(host, kernel);
        if session.command.is_empty() {
            return Next::Run(vec![Frame::parse("builtin exit".into(), ScriptOrigin::Eval)]);
        }
        self.run_pending(session, More::Never, host, kernel)
    }

    /// `SIGINT`: drops what has been entered, and leaves the cursor in a new row.
    pub(crate) fn interrupt_session(
        &mut self,
        session: &mut Session,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if session.held.is_some() {
            session.editor.leave("^C");
            session.release(host, kernel);
        } else {
            Self::write_stderr("\n", host, kernel);
        }

        let command = std::mem::take(&mut session.command);
        self.state.remember(command.entry(), kernel);
        self.state.status = Signal::Int.exit_code();
        session.saved = None;
        session.lines.clear();
        if !matches!(session.stage, Stage::Running) {
            session.stage = Stage::Idle;
        }
    }
}
