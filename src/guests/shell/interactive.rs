//! Reads commands from standard input: a piped script, or an interactive session with prompts and
//! Ctrl-C.
//!
//! Models `cmdloop` of dash and busybox ash and `reader_loop` of bash. Prompts are those of the
//! images: busybox's `FEATURE_EDITING` default `\w \$ `, dash's `# `, and Debian's
//! `/etc/bash.bashrc` for bash. An interactive bash moves on to [`crate::readline`].

use podlab_guest_common::stdio::check_line_length;
use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::{OpenId, PipeId, ReadOutcome};
use podlab_machine::kernel::process::{ExitStatus, HostPid, WaitReason};
use podlab_machine::signal::Signal;

use super::Shell;
use super::ast::List;
use super::frame::{Frame, ScriptOrigin};
use super::parse::{Parser, SyntaxError};
use super::readline::session::Session;
use super::state::Variable;
use super::step::Flow;

/// What has been read of the next command.
#[derive(Clone, Debug, Default)]
pub struct InputBuffer {
    /// Lines so far.
    text: Vec<u8>,
    /// How many lines came before them.
    lines_before: usize,
    /// The line that ends the here-document under way.
    awaited_delimiter: Option<String>,
    /// The prompt for the next line has been printed.
    is_prompted: bool,
    /// It takes the place of the other fields.
    pub(crate) session: Option<Box<Session>>,
}

impl Shell {
    /// Reads the next command from standard input and runs it, or waits for more of it.
    pub(crate) fn step_stdin(
        &mut self,
        mut input: InputBuffer,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Flow {
        let Some(open) = crate::open_descriptor(0, host, kernel) else { return Flow::Continue };
        if let Some(session) = input.session.take() {
            return self.step_readline(session, open, host, kernel);
        }

        let terminal = kernel.terminal_of(open);
        if terminal.is_some() && !self.state.is_interactive {
            self.become_interactive(host, kernel);
        }

        if self.state.dialect == Dialect::Bash && self.state.is_interactive {
            let session = self.open_session(host, kernel);
            return self.step_readline(session, open, host, kernel);
        }

        loop {
            if self.state.is_interactive && !input.is_prompted {
                self.report_jobs(host, kernel);
                self.prompt(!input.text.is_empty(), terminal, host, kernel);
                input.is_prompted = true;
            }
            match read_line(open, &mut input.text, kernel) {
                LineRead::Complete => {
                    input.is_prompted = false;
                    if let Some(frames) = self.parse_buffered(&mut input, false, host, kernel) {
                        // A syntax error has ended the script.
                        if frames.is_empty() {
                            return Flow::Continue;
                        }
                        // The command goes on top, so that reading resumes after it.
                        self.frames.push(Frame::Stdin(input));
                        self.frames.extend(frames);
                        return Flow::Continue;
                    }
                }
                LineRead::Eof => {
                    if let Some(frames) = self.parse_buffered(&mut input, true, host, kernel) {
                        self.frames.extend(frames);
                        return Flow::Continue;
                    }
                    self.print_eof_message(host, kernel);
                    return Flow::Continue;
                }
                LineRead::TooLong => return Flow::Die(ExitStatus::OomKilled),
                LineRead::WouldBlock(pipe) => {
                    self.frames.push(Frame::Stdin(input));
                    return Flow::Block(WaitReason::Pipe(pipe));
                }
            }
        }
    }

    /// Parses the buffered lines if they form a complete command, and reports syntax errors.
    fn parse_buffered(
        &mut self,
        input: &mut InputBuffer,
        is_end: bool,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Option<Vec<Frame>> {
        if !is_end && input.is_within_document() {
            return None;
        }

        let text = String::from_utf8_lossy(&input.text).into_owned();
        // A line that ends in a backslash goes on, unless that backslash is itself escaped.
        let is_continued = text.ends_with("\\\n") && !text.ends_with("\\\\\n");
        if text.trim().is_empty() || (is_continued && !is_end) {
            if !is_continued {
                input.consume();
            }
            return None;
        }

        match self.parse_lines(&text, input, is_end) {
            Ok(None) => None,
            Ok(Some(items)) => {
                input.consume();
                (!items.is_empty()).then(|| vec![Frame::list(items)])
            }
            // An open quote or `if` waits for more lines.
            Err(error) if error.is_incomplete() && !is_end => None,
            Err(error) => {
                input.consume();
                self.report_syntax_error(&error, ScriptOrigin::Main, host, kernel);
                self.state.status = 2;
                // A syntax error ends a script, but not a session.
                if self.state.is_interactive {
                    return None;
                }
                self.exit(2, host, kernel);
                Some(Vec::new())
            }
        }
    }

    /// `None` while a here-document lacks its end.
    fn parse_lines(
        &mut self,
        text: &str,
        input: &mut InputBuffer,
        is_end: bool,
    ) -> Result<Option<List>, SyntaxError> {
        let line = input.lines_before + 1;
        let expanded = self.state.expand_aliases(text, line)?;
        let mut parser =
            Parser::of_shell(expanded.as_deref().unwrap_or(text), 0, line, &self.state);
        let items = parser.all_lines();
        self.state.bash.compound_lines.extend(parser.compound_lines);

        input.awaited_delimiter = parser.open_delimiter.filter(|_| !is_end);
        if input.awaited_delimiter.is_some() { Ok(None) } else { items.map(Some) }
    }

    pub(crate) fn become_interactive(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        self.state.is_interactive = true;
        let is_root = kernel.sandbox.processes.get(&host).is_none_or(|process| process.user == 0);
        let default_prompt = match self.state.dialect {
            Dialect::Ash => "\\w \\$ ",
            Dialect::Bash => "\\u@\\h:\\w\\$ ",
            Dialect::Dash if is_root => "# ",
            Dialect::Dash => "$ ",
        };

        for (name, value) in [("PS1", default_prompt), ("PS2", "> "), ("PS4", "+ ")] {
            if self.state.value(name).is_none() {
                let variable = Variable { value: Some(value.into()), ..Variable::default() };
                self.state.restore(name, Some(variable));
            }
        }
    }

    fn prompt(
        &mut self,
        is_continued: bool,
        terminal: Option<PipeId>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        let prompt = self.state.value(if is_continued { "PS2" } else { "PS1" }).unwrap_or_default();
        let text = self.expand_prompt(&prompt, host, kernel);
        Self::write_stderr(&text, host, kernel);
        // dash has no line editor.
        if let Some(terminal) = terminal.filter(|_| self.state.dialect != Dialect::Dash) {
            kernel.start_line_editing(terminal);
        }
    }

    /// Expands `\w`, `\$`, `\u`, `\h` and `$NAME`.
    fn expand_prompt(&self, prompt: &str, host: HostPid, kernel: &Kernel<'_>) -> String {
        let process = kernel.sandbox.processes.get(&host);
        let cwd = process.map_or("/", |process| &process.cwd);
        let is_root = process.is_none_or(|process| process.user == 0);
        let home = self.state.value("HOME").unwrap_or_default();

        let mut out = String::new();
        let mut rest = prompt.chars().peekable();
        while let Some(c) = rest.next() {
            match c {
                '\\' if self.state.dialect != Dialect::Dash => match rest.next() {
                    Some('w') => {
                        match cwd
                            .strip_prefix(&*home)
                            .filter(|below| home.len() > 1 && is_at_path_boundary(below))
                        {
                            Some(below) => out += &format!("~{below}"),
                            None => out += cwd,
                        }
                    }
                    Some('W') => {
                        out += cwd.rsplit('/').next().filter(|name| !name.is_empty()).unwrap_or("/")
                    }
                    Some('$') => out.push(if is_root { '#' } else { '$' }),
                    Some('u') => out += if is_root { "root" } else { "I have no name!" },
                    Some('h' | 'H') => out += &kernel.sandbox.config.hostname,
                    Some('s') => out += &self.state.name,
                    Some('n') => out.push('\n'),
                    Some('e') => out.push('\u{1b}'),
                    // These bracket text that takes no room on the screen.
                    Some('[' | ']') => {}
                    Some(other) => out.push(other),
                    None => out.push('\\'),
                },
                '$' => {
                    let is_braced = rest.next_if_eq(&'{').is_some();
                    let mut name = String::new();
                    while let Some(letter) =
                        rest.next_if(|c| c.is_ascii_alphanumeric() || *c == '_')
                    {
                        name.push(letter);
                    }
                    if is_braced {
                        rest.next_if_eq(&'}');
                    }
                    match name.as_str() {
                        "" => out.push('$'),
                        "PWD" => out += cwd,
                        name => out += &self.state.value(name).unwrap_or_default(),
                    }
                }
                c => out.push(c),
            }
        }
        out
    }

    fn print_eof_message(&self, host: HostPid, kernel: &mut Kernel<'_>) {
        if self.state.is_interactive {
            let text = if self.state.dialect == Dialect::Bash { "exit\n" } else { "\n" };
            Self::write_stderr(text, host, kernel);
        }
    }

    /// Interactive shells survive `SIGINT`, `SIGQUIT` and `SIGTERM` without a trap.
    #[must_use]
    pub(crate) fn survives(&self, signal: Signal) -> bool {
        self.state.is_interactive && matches!(signal, Signal::Int | Signal::Quit | Signal::Term)
    }

    /// Ctrl-C: unwinds the stack to the prompt.
    pub(super) fn back_to_prompt(&mut self, host: HostPid, kernel: &mut Kernel<'_>) {
        while let Some(frame) = self.frames.pop() {
            if let Frame::Stdin(mut input) = frame {
                if let Some(session) = &mut input.session {
                    self.interrupt_session(session, host, kernel);
                    return self.frames.push(Frame::Stdin(input));
                }
                input.consume();
                input.is_prompted = false;
                self.frames.push(Frame::Stdin(input));
                break;
            }
            self.unwind_frame(frame, host, kernel);
        }
        self.state.status = Signal::Int.exit_code();
        Self::write_stderr("\n", host, kernel);
    }

    /// The shell reads no more commands.
    pub(crate) fn close_input(
        &mut self,
        input: InputBuffer,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) {
        if let Some(mut session) = input.session {
            self.close_session(&mut session, host, kernel);
        }
    }
}

impl InputBuffer {
    pub(crate) fn of_session(session: Box<Session>) -> Self {
        Self { session: Some(session), ..Self::default() }
    }

    pub(crate) fn held_bytes(&self) -> usize {
        self.text.len()
    }

    /// Whether the last line cannot have ended the here-document. Parsing a long one after each of
    /// its lines would take quadratic time.
    fn is_within_document(&self) -> bool {
        let line = self.text.trim_suffix(b"\n");
        self.awaited_delimiter.as_ref().is_some_and(|end| !line.ends_with(end.as_bytes()))
    }

    fn consume(&mut self) {
        self.awaited_delimiter = None;
        self.lines_before += self.text.iter().filter(|byte| **byte == b'\n').count();
        self.text.clear();
    }
}

/// Whether `rest`, left after stripping `$HOME`, starts at a path component.
fn is_at_path_boundary(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with('/')
}

pub(crate) enum LineRead {
    Complete,
    Eof,
    /// It has been said that podlab holds no more of it.
    TooLong,
    WouldBlock(PipeId),
}

/// Reads up to the end of a line; what comes after it stays for the commands that the line runs.
pub(crate) fn read_line(open: OpenId, text: &mut Vec<u8>, kernel: &mut Kernel<'_>) -> LineRead {
    loop {
        if check_line_length(text.len(), kernel).is_err() {
            return LineRead::TooLong;
        }

        match kernel.read(open, 4096) {
            Ok(ReadOutcome::Bytes(bytes)) => match bytes.iter().position(|byte| *byte == b'\n') {
                Some(end) => {
                    text.extend_from_slice(&bytes[..=end]);
                    kernel.unread(open, &bytes[end + 1..]);
                    return LineRead::Complete;
                }
                None => text.extend(bytes),
            },
            Ok(ReadOutcome::WouldBlock(pipe)) => return LineRead::WouldBlock(pipe),
            Ok(ReadOutcome::Eof | ReadOutcome::Zeros) | Err(_) => return LineRead::Eof,
        }
    }
}
