//! Lays out the commands of a version 1 attempt, which stand above the first prompt.

use ratatui::text::Line;

use podlab_app::state::stored_commands::StoredCommand;
use podlab_app::symbols::Meaning;
use podlab_app::terminal_buffer::{self, TerminalBuffer};

use crate::screen_context::ScreenContext;
use crate::widget::{output, text};

/// Older commands are not laid out once there are this many lines, for speed.
const LINES_MAX: usize = 2_000;
/// A longer command is shown without its middle, since it is wrapped for every frame.
const COMMAND_BYTES_MAX: usize = 4_096;

pub fn lines(context: &ScreenContext<'_>, columns: usize) -> Vec<Line<'static>> {
    let Some(active) = context.active else { return Vec::new() };

    let mut newest_first = Vec::new();
    let mut count = 0;
    for command in active.stored_commands.started(&active.session).rev() {
        let lines = command_lines(context, &command, columns);
        count += lines.len();
        newest_first.push(lines);
        if count >= LINES_MAX {
            break;
        }
    }
    newest_first.into_iter().rev().flatten().collect()
}

fn command_lines(
    context: &ScreenContext<'_>,
    command: &StoredCommand<'_>,
    columns: usize,
) -> Vec<Line<'static>> {
    let StoredCommand { line, output: printed, exit_code } = *command;
    let entered = text::hanging("$ ", &text::abridged(line, COMMAND_BYTES_MAX), columns);

    let rows = if terminal_buffer::uses_terminal_codes(printed) {
        let shown = TerminalBuffer::of(printed.trim_suffix('\n'));
        shown.lines().flat_map(|line| podlab_app::text::folded(&line, columns)).collect()
    } else {
        output::fitted(printed, columns, context.locale)
    };
    let has_failed = exit_code.is_some_and(|code| code != 0);
    let meaning = if has_failed { Meaning::Warning } else { Meaning::Text };

    let entered = entered.into_iter().map(|row| context.line(row, Meaning::Accent));
    entered.chain(rows.into_iter().map(|row| context.line(row, meaning))).collect()
}
