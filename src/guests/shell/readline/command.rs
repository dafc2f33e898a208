//! Joins lines into a command and into its entry in the history, and starts the command.

use podlab_machine::image::Dialect;
use podlab_machine::kernel::Kernel;
use podlab_machine::kernel::descriptor::PipeId;
use podlab_machine::kernel::process::HostPid;
use podlab_model::limits::SHELL_TEXT_BYTES;

use super::history_expansion::{Expansion, expand};
use super::prompt::Mark;
use super::scanner::{Joint, Scanner};
use super::session::{Next, Session, Stage};
use crate::ast::List;
use crate::frame::Frame;
use crate::parse::{Parser, SyntaxError};
use crate::{Shell, parse};

/// A command up to this length is parsed after each line, so that a mistake is reported at once.
const ALWAYS_PARSED_BYTES: usize = 2_048;

/// The lines of a command so far.
#[derive(Clone, Debug, Default)]
pub(super) struct PendingCommand {
    /// Each line with its newline.
    text: String,
    /// On one line, as far as that is possible.
    entry: String,
    pub(super) scanner: Scanner,
    line_count: usize,
    /// The length of the text when it was last parsed.
    parsed_bytes: usize,
}

/// Whether more lines will come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum More {
    /// They have been pasted or typed ahead.
    Waiting,
    Perhaps,
    /// After Ctrl-D.
    Never,
}

struct Parsed {
    items: List,
    warnings: Vec<String>,
}

impl PendingCommand {
    pub(super) fn is_empty(&self) -> bool {
        self.text.is_empty()
    }

    /// Without the last newline.
    pub(super) fn text(&self) -> &str {
        self.text.strip_suffix('\n').unwrap_or_default()
    }

    /// The text that a line continues after a backslash.
    pub(super) fn last_lines(&self) -> &str {
        let joined = self.entry.strip_suffix('\\').unwrap_or_default();
        joined.rsplit('\n').next().unwrap_or_default()
    }

    pub(super) fn add(&mut self, line: &str) {
        let was_in_here_document = self.scanner.is_in_here_document();
        match self.scanner.joint() {
            _ if self.is_empty() => {}
            Joint::Backslash => self.entry.truncate(self.entry.len() - 1),

            Joint::Newline => self.entry.push('\n'),
            Joint::Semicolon => self.entry.push_str("; "),
            Joint::Space if self.entry.ends_with(' ') => {}
            Joint::Space => self.entry.push(' '),
        }

        self.entry.push_str(line);
        self.text.push_str(line);
        self.text.push('\n');
        self.line_count += 1;
        self.scanner.feed(line);
        if was_in_here_document && !self.scanner.is_in_here_document() {
            self.entry.push('\n');
        }
    }

    /// What the history keeps: the lines as they were typed, if joining them has spoilt them.
    pub(super) fn entry(&self) -> &str {
        let is_joined = self.entry != self.text();
        let is_spoilt = is_joined
            && parse::parse(&self.entry, Dialect::Bash).is_err()
            && parse::parse(&self.text, Dialect::Bash).is_ok();
        if is_spoilt { self.text() } else { &self.entry }
    }

    /// Parsing a long paste after each of its lines would take quadratic time.
    fn is_worth_parsing(&self, more: More) -> bool {
        match more {
            More::Never => true,
            _ if self.scanner.joint() == Joint::Backslash => false,
            More::Perhaps => true,
            More::Waiting => {
                self.text.len() <= ALWAYS_PARSED_BYTES
                    || self.text.len() >= 2 * self.parsed_bytes
                    || !(self.scanner.is_open() || self.ends_in_connector())
            }
        }
    }

    fn ends_in_connector(&self) -> bool {
        let text = self.text.trim_end();
        text.ends_with('|') || text.ends_with("&&")
    }
}

impl Shell {
    /// Expands the history in a line, and adds it to the command.
    pub(super) fn take_line(
        &mut self,
        session: &mut Session,
        mut line: String,
        terminal: Option<PipeId>,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        session.saved = None;
        session.lines_read += 1;
        if !self.state.bash.is_history_literal {
            match expand(&line, &session.command.scanner, &self.state.bash.history) {
                Ok(None) => {}
                Ok(Some(Expansion { text, is_only_printed })) => {
                    Self::write_stderr(&format!("{text}\n"), host, kernel);
                    if is_only_printed {
                        self.state.remember(&text, kernel);
                        return Next::Again;
                    }
                    line = text;
                }
                Err(error) => {
                    self.report_error(&error.to_string(), host, kernel);
                    return Next::Again;
                }
            }
        }

        // An entry of the history may have brought more lines.
        for line in line.split('\n') {
            session.command.add(line);
        }
        if session.command.text().len() > SHELL_TEXT_BYTES {
            let text = format!("podlab: a command is limited to {} MiB", SHELL_TEXT_BYTES >> 20);
            Self::write_stderr(&text, host, kernel);
            session.command = PendingCommand::default();
            self.interrupt_session(session, host, kernel);
            return Next::Again;
        }

        let is_typed_ahead = terminal.is_none_or(|id| kernel.has_type_ahead(id));
        let is_waiting = is_typed_ahead || !session.lines.is_empty();
        let more = if is_waiting { More::Waiting } else { More::Perhaps };
        self.run_pending(session, more, host, kernel)
    }

    /// Runs the lines so far, if they are a command.
    pub(super) fn run_pending(
        &mut self,
        session: &mut Session,
        more: More,
        host: HostPid,
        kernel: &mut Kernel<'_>,
    ) -> Next {
        let first_line = (session.lines_read + 1).saturating_sub(session.command.line_count).max(1);
        let Some(parsed) = self.parse_pending(&mut session.command, first_line, more) else {
            return Next::Again;
        };

        let command = std::mem::take(&mut session.command);
        let is_remembered = self.state.remember(command.entry(), kernel);
        if self.state.bash.history.ends_with_current != is_remembered {
            self.state.history_mut().ends_with_current = is_remembered;
        }
        if parsed.as_ref().is_ok_and(|parsed| parsed.items.is_empty()) {
            return Next::Again;
        }

        Self::write_stderr(&self.mark(&Mark::Command(command.text())), host, kernel);
        session.saved = None;
        session.stage = Stage::Running;
        session.commands_run += 1;
        match parsed {
            Ok(Parsed { items, warnings }) => {
                for warning in warnings {
                    self.report_error(&warning, host, kernel);
                }
                Next::Run(vec![Frame::list(items)])
            }
            Err(error) => {
                self.report_mistake(&error, host, kernel);
                Next::Again
            }
        }
    }

    /// At a prompt bash does not repeat the line.
    fn report_mistake(&mut self, error: &SyntaxError, host: HostPid, kernel: &mut Kernel<'_>) {
        if let Some(message) = error.message_lines(Dialect::Bash).first() {
            self.report_error(message, host, kernel);
        }
        self.state.status = 2;
    }

    /// `None` while the command needs more lines. It begins in the session's line `line`.
    fn parse_pending(
        &self,
        command: &mut PendingCommand,
        line: usize,
        more: More,
    ) -> Option<Result<Parsed, SyntaxError>> {
        if !command.is_worth_parsing(more) {
            return None;
        }

        command.parsed_bytes = command.text.len();
        let parsed = self.state.expand_aliases(&command.text, line).and_then(|expanded| {
            parse_all(expanded.as_deref().unwrap_or(&command.text), line, &self.state)
        });
        let is_incomplete = match &parsed {
            // The only warning is that of a here-document without its end.
            Ok(parsed) => !parsed.warnings.is_empty(),
            Err(error) => error.is_incomplete(),
        };
        (more == More::Never || !is_incomplete).then_some(parsed)
    }
}

fn parse_all(text: &str, line: usize, state: &crate::State) -> Result<Parsed, SyntaxError> {
    let mut parser = Parser::of_shell(text, 0, line, state);
    let items = parser.all_lines()?;
    let warnings = parser.warnings.into_iter().map(|(_, warning)| warning).collect();
    Ok(Parsed { items, warnings })
}
