//! The commands that ran without the workstation, with their output. The shell's pane shows those
//! of an attempt of an earlier version above its first prompt.

use ratatui::text::Line;

use podlab_app::compat::console::{ConsoleEntry, ConsoleOutput};
use podlab_app::guidance::waits;
use podlab_app::state::active_session::ActiveSession;
use podlab_app::symbols::Meaning;

use super::context as released;
use crate::screen::terminal_io;
use crate::screen_context::ScreenContext;
use crate::widget::{output, text};

const PROMPT: &str = "kubectl ";
/// Older commands are not laid out once there are this many lines, for speed.
const LINES_MAX: usize = 2_000;
/// A longer command is shown without its middle, since it is wrapped for every frame.
const COMMAND_BYTES_MAX: usize = 4_096;
/// Of the commands that wait, only the next ones are shown.
const QUEUED_MAX: usize = 100;

#[derive(Default)]
pub struct Transcript {
    pub lines: Vec<Line<'static>>,
    /// The line where the last command begins.
    pub last: usize,
    is_read_from_top: bool,
}

impl Transcript {
    #[must_use]
    pub(crate) fn of(context: &ScreenContext<'_>, columns: usize) -> Self {
        let Some(active) = context.active else { return Self::default() };
        let mut entries = Vec::new();
        let mut count = 0;
        // From the newest backwards, so that the old ones are those left out.
        for entry in active.console.shown().iter().rev() {
            let lines = entry_lines(context, active, entry, columns);
            count += lines.len();
            entries.push(lines);
            if count >= LINES_MAX {
                break;
            }
        }

        let last = count - entries.first().map_or(0, Vec::len);
        let lines = entries
            .into_iter()
            .rev()
            .flatten()
            .chain(queued_lines(context, active, columns))
            .collect();

        let is_read_from_top = last_command_is_help(active) || last_output_is_table(active);

        Self { lines, last, is_read_from_top }
    }

    /// The number of lines from the last command on.
    #[must_use]
    pub fn height_of_last(context: &released::ScreenContext<'_>, columns: usize) -> usize {
        let context = &context.living();
        let Some(active) = context.active else { return 0 };
        let last = active
            .console
            .shown()
            .last()
            .map_or(0, |entry| entry_lines(context, active, entry, columns).len());
        last + queued_lines(context, active, columns).len()
    }

    /// The first visible line: help and tables of objects are read from their beginning, other
    /// output at its end.
    #[must_use]
    pub fn top(&self, height: usize) -> usize {
        let end = self.lines.len().saturating_sub(height);
        if self.is_read_from_top { end.min(self.last) } else { end }
    }
}

fn last_command_is_help(active: &ActiveSession) -> bool {
    let Some(line) = active.console.last_run() else { return false };
    // What follows `--` belongs to the command in the container.
    let mut words = line.split(' ').take_while(|word| *word != "--");
    words.any(|word| matches!(word, "--help" | "-h" | "help" | "explain"))
}

fn last_output_is_table(active: &ActiveSession) -> bool {
    let Some(entry) = active.console.shown().last() else { return false };
    let ConsoleOutput::Invocation(number) = entry.output else { return false };
    let outcome = active.session.cluster().outcome_of(number);
    outcome.is_some_and(|(code, output)| code == 0 && output.starts_with("NAME"))
}

fn styled(context: &ScreenContext<'_>, rows: Vec<String>, meaning: Meaning) -> Vec<Line<'static>> {
    rows.into_iter().map(|row| context.line(row, meaning)).collect()
}

fn queued_lines(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    columns: usize,
) -> Vec<Line<'static>> {
    let mut queued = active.console.queued();
    let mut rows = Vec::new();
    for line in queued.by_ref().take(QUEUED_MAX) {
        let line = text::abridged(line, COMMAND_BYTES_MAX);
        let noted = format!("{}{line}  {}", program(&line), context.text("prompt-queued"));
        rows.extend(text::hanging("$ ", &noted, columns));
    }

    if let more @ 1.. = queued.count() {
        rows.push(format!("$ +{more}  {}", context.text("prompt-queued")));
    }
    styled(context, rows, Meaning::Muted)
}

fn entry_lines(
    context: &ScreenContext<'_>,
    active: &ActiveSession,
    entry: &ConsoleEntry,
    columns: usize,
) -> Vec<Line<'static>> {
    let line = text::abridged(&entry.line, COMMAND_BYTES_MAX);
    let head = if matches!(entry.output, ConsoleOutput::Text(_)) { "" } else { program(&line) };
    let mut lines =
        styled(context, text::hanging(&format!("$ {head}"), &line, columns), Meaning::Accent);

    let (printed, code) = match &entry.output {
        ConsoleOutput::Text(text) | ConsoleOutput::Undone(text) => (text.as_str(), Some(0)),
        ConsoleOutput::Invocation(number) => active
            .session
            .cluster()
            .invocation(*number)
            .map_or(("", None), |invocation| (invocation.output(), invocation.exit_code())),
    };

    let has_terminal = code.is_none() && active.console.at_terminal(&active.session).is_some();
    let rows = if has_terminal || terminal_io::uses_terminal_codes(printed) {
        terminal_io::lines(
            // A running shell keeps its empty last line: the cursor is there.
            printed.strip_suffix('\n').filter(|_| !has_terminal).unwrap_or(printed),
            columns,
        )
    } else {
        output::fitted(printed, columns, context.locale)
    };
    let has_failed = code.is_some_and(|code| code != 0);
    lines.extend(styled(context, rows, if has_failed { Meaning::Warning } else { Meaning::Text }));

    if code.is_none() && !has_terminal {
        let status = match waits::grace_period(context, printed) {
            Some(seconds) => context.locale.with("prompt-grace", &[("seconds", seconds.into())]),
            None => context.text("prompt-running"),
        };
        lines.push(context.line(status, Meaning::Busy));
    }
    lines
}

/// The `kubectl ` that the prompt removed from the start of a line, if any.
fn program(line: &str) -> &'static str {
    if podlab_session::is_ssh(line) { "" } else { PROMPT }
}
