//! The text of a terminal as the rows of the pane, and which of them are visible.
//!
//! The text is laid out in sections: the output of each command, and the prompts between. Output
//! that is too wide is fitted to the pane. Only the sections around the visible rows are laid out.

use std::ops::Range;

use ratatui::layout::Rect;
use ratatui::text::{Line, Span};

use podlab_app::state::terminals::Terminals;
use podlab_app::symbols::Meaning;
use podlab_app::text;
use podlab_engine::SimTime;
use podlab_terminal::{self as emulator, Command, Terminal};

use super::stored_commands;
use crate::memory::Anchor;
use crate::screen::why;
use crate::screen_context::ScreenContext;
use crate::theme::Theme;
use crate::widget::output;

/// The first prompt of `assets/workstation/bashrc`. It is shown until a key starts the shell.
pub const FIRST_PROMPT: &[u8] = b"\x1b[1m~ $\x1b[0m ";

const MEASURED_LINES_MAX: u64 = 300;

pub(super) enum Row {
    /// These bytes of a line, as a terminal shows them.
    Exact(emulator::Line, Range<usize>, Meaning),
    Fitted(Line<'static>),
}

impl Row {
    pub(super) fn styled(&self, theme: Theme) -> Line<'_> {
        match self {
            Self::Exact(line, bytes, meaning) => {
                let pieces = line.pieces(bytes.clone()).into_iter();
                pieces
                    .map(|(text, style)| Span::styled(text, theme.printed(style, *meaning)))
                    .collect()
            }
            Self::Fitted(line) => line.clone(),
        }
    }
}

#[derive(Default)]
pub(super) struct Page {
    pub(super) rows: Vec<Row>,
    /// The first line of each section, and its first row.
    sections: Vec<(Option<u64>, usize)>,
    /// How many lines before the first row are not laid out.
    pub(super) skipped: usize,
    pub(super) height: usize,
    /// The first visible row.
    pub(super) top: usize,
    /// That row if the user has not scrolled.
    pub(super) usual_top: usize,
    /// The column and the row of the cursor.
    pub(super) cursor: (usize, usize),
    /// The rows of the line at the prompt, which stay in view.
    input: Range<usize>,
    /// The first row of the last output.
    output_start: Option<usize>,
    /// The rows that a search has found, and which of them it shows.
    pub(super) matches: Vec<usize>,
    pub(super) chosen_match: Option<usize>,
}

/// The rows that the learner may have missed.
pub(super) enum Hidden {
    Nothing,
    /// The beginning of the last output.
    Above(usize),
    /// After scrolling back. `last_shown` is the row of the pane above the line at the prompt.
    Below {
        rows: usize,
        last_shown: usize,
    },
}

impl Page {
    pub(super) fn new(context: &ScreenContext<'_>, area: Rect, anchor: Option<Anchor>) -> Self {
        let columns = usize::from(area.width).max(2);
        let mut page = Self { height: usize::from(area.height).max(1), ..Self::default() };
        let mut unopened = Terminal::default();
        unopened.write(FIRST_PROMPT, SimTime::ZERO);
        let terminal = context.active.and_then(|active| active.terminal()).unwrap_or(&unopened);

        page.lay_out(context, terminal, columns, anchor);
        page.find_cursor(terminal, columns);
        page.find_usual_top(terminal);

        let scrolled_to = anchor.map(|anchor| page.row_of(anchor.line) + anchor.row);
        let last = page.last_top().max(page.usual_top);
        page.top = scrolled_to.map_or(page.usual_top, |top| top.min(last));
        page
    }

    fn lay_out(
        &mut self,
        context: &ScreenContext<'_>,
        terminal: &Terminal,
        columns: usize,
        anchor: Option<Anchor>,
    ) {
        // Enough rows to turn back a page from the anchor, or from the top of the last output.
        let last_output = terminal.last_output_start();
        let needed = anchor.map_or(last_output, |anchor| anchor.line.min(last_output));
        let mut spare_rows = 0;

        let mut laid_out = Vec::new();
        for (numbers, command) in sections(terminal) {
            if spare_rows > 2 * self.height {
                self.skipped = (numbers.end - terminal.line_numbers().start) as usize;
                break;
            }

            let line = Some(numbers.start);
            let lines = terminal.lines(numbers);
            let rows = match command {
                Some(command) => output_rows(context, &lines, command, columns),
                None if laid_out.is_empty() => exact_rows(&lines, columns, Meaning::Input),
                None => exact_rows(&lines, columns, Meaning::Key),
            };
            spare_rows += if line < needed { rows.len() } else { 0 };
            laid_out.push((line, rows));
        }

        if self.skipped == 0 && context.active.is_some_and(|active| active.tab() == 0) {
            let earlier = stored_commands::lines(context, columns);
            laid_out.push((None, earlier.into_iter().map(Row::Fitted).collect()));
        }
        for (line, rows) in laid_out.into_iter().rev() {
            self.sections.push((line, self.rows.len()));
            self.rows.extend(rows);
        }
    }

    /// The cursor's line and those below it are always laid out exactly.
    fn find_cursor(&mut self, terminal: &Terminal, columns: usize) {
        let cursor = terminal.cursor();
        let lines = terminal.lines(cursor.line..u64::MAX);
        let count: usize = lines.iter().map(|line| line.rows(columns).len()).sum();
        let first = self.rows.len().saturating_sub(count);

        let rows = lines[0].rows(columns);
        let row = rows.iter().rposition(|row| row.start <= cursor.byte).unwrap_or(0);
        let column = text::width(&lines[0].text()[rows[row].start..cursor.byte]);
        self.cursor = (column.min(columns - 1), first + row);

        if terminal.is_at_prompt() {
            let start = first.max((self.cursor.1 + 1).saturating_sub(self.height / 2));
            self.input = start..self.cursor.1 + 1;
        }
    }

    fn find_usual_top(&mut self, terminal: &Terminal) {
        let cleared = match terminal.cleared_at() {
            0 => 0,
            line => self.row_of(Some(line)),
        };
        self.usual_top = self.last_top().min(self.cursor.1).max(cleared);

        let start = terminal.last_output_start().map(|line| self.row_of(Some(line)));
        self.output_start = start.map(|start| start.max(cleared));
    }

    /// The rows from the last command's first output to the cursor.
    pub(super) fn last_output(&self) -> Range<usize> {
        self.output_start.unwrap_or(0)..self.cursor.1
    }

    pub(super) fn hidden(&self) -> Hidden {
        let shown = self.height.saturating_sub(self.input.len());
        let below = (self.rows.len() - self.input.len()).saturating_sub(self.top + shown);
        match self.output_start {
            _ if shown < 2 => Hidden::Nothing,
            _ if self.top < self.usual_top && below > 0 => {
                Hidden::Below { rows: below, last_shown: shown - 1 }
            }
            Some(start) if start < self.top => Hidden::Above(self.top - start),
            _ => Hidden::Nothing,
        }
    }

    /// The first row of the first section that begins at this line or after it.
    fn row_of(&self, line: Option<u64>) -> usize {
        let section = self.sections.iter().find(|(first, _)| *first >= line);
        section.map_or(self.rows.len(), |(_, row)| *row)
    }

    pub(super) fn anchor(&self, row: usize) -> Anchor {
        let section = self.sections.iter().rfind(|(_, first)| *first <= row);
        let (line, first) = section.copied().unwrap_or_default();
        Anchor { line, row: row - first }
    }

    /// The first visible row when the last one is at the bottom.
    pub(super) fn last_top(&self) -> usize {
        self.rows.len().saturating_sub(self.height)
    }

    /// The numbers of the rows in the pane, from its top.
    pub(super) fn visible(&self) -> Vec<usize> {
        let end = self.rows.len().min(self.top + self.height);
        if self.input.end <= end {
            return (self.top..end).collect();
        }
        (self.top..end - self.input.len()).chain(self.input.clone()).collect()
    }
}

/// The rows that a pane as wide as `area` needs for these lines: a command, and its output.
pub fn rows_for(context: &ScreenContext<'_>, area: Rect, lines: Range<u64>) -> u16 {
    let terminal = context.active.and_then(|active| active.terminal());
    let Some((terminal, command)) = terminal.and_then(|it| Some((it, it.commands().back()?)))
    else {
        return 0;
    };

    // No terminal shows more, so the rest need not be laid out.
    let end = lines.end.min(lines.start + MEASURED_LINES_MAX);
    let output = terminal.lines((lines.start + 1).min(end)..end);
    let inside = super::inside(context, area);
    let rows = output_rows(context, &output, command, usize::from(inside.width).max(2)).len();

    let command_and_prompt = 2;
    let tabs = inside.y - area.y;
    u16::try_from(rows).unwrap_or(u16::MAX).saturating_add(command_and_prompt + tabs)
}

/// The lines of each section, the newest first, and the command whose output it is.
fn sections(terminal: &Terminal) -> Vec<(Range<u64>, Option<&Command>)> {
    let kept = terminal.line_numbers();
    let cursor = terminal.cursor().line;
    let mut starts = Vec::new();
    for command in terminal.commands().iter().rev() {
        let output_end = command.ending.map_or(cursor, |ending| ending.output_end.min(cursor));
        starts.extend([(output_end, None), (command.output_start, Some(command))]);
    }
    starts.push((kept.start, None));

    // A section also ends where the screen was cleared, and before the last output on a node.
    let (cleared, last_output) = (terminal.cleared_at(), terminal.last_output_start().unwrap_or(0));
    let cuts = [cleared.max(last_output), cleared.min(last_output), 0];
    let mut sections = Vec::new();
    let mut end = kept.end;
    for (start, command) in starts {
        for start in cuts.map(|cut| cut.max(start).max(kept.start)) {
            if start < end {
                sections.push((start..end, command));
                end = start;
            }
        }
    }
    sections
}

fn exact_rows(lines: &[emulator::Line], columns: usize, meaning: Meaning) -> Vec<Row> {
    let mut rows = Vec::new();
    for line in lines {
        let ranges = line.rows(columns).into_iter();
        rows.extend(ranges.map(|bytes| Row::Exact(line.clone(), bytes, meaning)));
    }
    rows
}

/// From the status 128 on, a signal has ended it, and that is mostly the user's ctrl-c.
pub fn has_failed(command: &Command) -> bool {
    let status = command.ending.and_then(|ending| ending.status);
    matches!(status, Some(1..128)) && !command.has_got_keys
}

fn output_rows(
    context: &ScreenContext<'_>,
    lines: &[emulator::Line],
    command: &Command,
    columns: usize,
) -> Vec<Row> {
    let meaning = if has_failed(command) { Meaning::Warning } else { Meaning::Text };

    let mut rows = Vec::new();
    // Text in colours of its own stays as it was printed.
    for block in lines.chunk_by(|one, next| one.is_styled() == next.is_styled()) {
        if block[0].is_styled() || block.iter().all(|line| line.width() <= columns) {
            rows.extend(exact_rows(block, columns, meaning));
        } else {
            let texts: Vec<&str> = block.iter().map(emulator::Line::text).collect();
            let fitted = output::fitted_lines(&texts, columns, context.locale);
            rows.extend(fitted.into_iter().map(|row| Row::Fitted(context.line(row, meaning))));
        }
    }

    let note = context
        .active
        .into_iter()
        .flat_map(|it| it.view().slip_notes.after(command, context.locale));
    rows.extend(note.flat_map(|line| why::listed(context, &line, columns)).map(Row::Fitted));
    rows
}
