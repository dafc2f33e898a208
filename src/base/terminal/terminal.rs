//! The terminal, and what can be read from it.

use std::collections::VecDeque;
use std::ops::Range;

use podlab_engine::SimTime;

use crate::grid::{Cell, Grid};
use crate::line::{Draft, Line};
use crate::parser::Parser;
use crate::scrollback::Scrollback;
use crate::shell::{Command, Shell, ShellState, Typed};
use crate::style::Style;

/// A wide character needs two columns.
const COLUMNS: (u16, u16) = (2, 1_000);
const ROWS: (u16, u16) = (1, 500);
/// Of the lines that are typed into one program, only the first are known as such.
const REPLIES_MAX: usize = 500;

/// What programs switch on and off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Modes {
    /// The arrow keys send `ESC O` instead of `ESC [`.
    pub has_application_keys: bool,
    /// Pasted text is sent between `ESC [200~` and `ESC [201~`.
    pub brackets_pastes: bool,
    pub shows_cursor: bool,
    pub(crate) wraps: bool,
}

impl Default for Modes {
    fn default() -> Self {
        Self {
            has_application_keys: false,
            brackets_pastes: false,
            shows_cursor: true,
            wraps: true,
        }
    }
}

/// The place of the cursor in the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The number of its line.
    pub line: u64,
    /// The length of the text before it in that line.
    pub byte: usize,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct SavedCursor {
    pub(crate) row: usize,
    pub(crate) column: usize,
    pub(crate) style: Style,
}

#[derive(Clone, Debug)]
pub struct Terminal {
    parser: Parser,
    pub(crate) main: Grid,
    /// The screen of a program like vim, while that is shown.
    pub(crate) alternate: Option<Grid>,
    pub(crate) scrollback: Scrollback,
    pub(crate) style: Style,
    pub(crate) saved: SavedCursor,
    pub(crate) modes: Modes,
    pub(crate) shell: Shell,
    /// The number of the first line since the screen was last cleared.
    pub(crate) cleared_at: u64,
    /// The last thing written has put the cursor into the top left corner.
    pub(crate) was_sent_home: bool,
    written: u64,
}

impl Default for Terminal {
    fn default() -> Self {
        Self::new(80, 24)
    }
}

fn bounded(columns: u16, rows: u16) -> (usize, usize) {
    (columns.clamp(COLUMNS.0, COLUMNS.1).into(), rows.clamp(ROWS.0, ROWS.1).into())
}

impl Terminal {
    #[must_use]
    pub fn new(columns: u16, rows: u16) -> Self {
        let (columns, rows) = bounded(columns, rows);
        Self {
            parser: Parser::default(),
            main: Grid::new(columns, rows),
            alternate: None,
            scrollback: Scrollback::default(),
            style: Style::default(),
            saved: SavedCursor::default(),
            modes: Modes::default(),
            shell: Shell::default(),
            cleared_at: 0,
            was_sent_home: false,
            written: 0,
        }
    }

    /// Takes the output of programs.
    pub fn write(&mut self, bytes: &[u8], now: SimTime) {
        self.written += bytes.len() as u64;
        let mut parser = std::mem::take(&mut self.parser);
        for byte in bytes {
            parser.push(*byte, &mut |token| self.apply(token, now));
        }
        self.parser = parser;
    }

    /// Tells the terminal that something was typed at it.
    pub fn note_keys(&mut self, now: SimTime) {
        let Some(command) = self.shell.running() else { return };
        let reply = self.is_at_prompt_of_program().then(|| self.cursor()).filter(|cursor| {
            let is_first_key = command.replies.last().is_none_or(|(_, it)| it.line < cursor.line);
            is_first_key && command.replies.len() < REPLIES_MAX
        });

        // Most keys change nothing, and the commands stay shared with earlier clones.
        if (reply.is_some() || !command.has_got_keys)
            && let Some(command) = self.shell.running_mut()
        {
            command.has_got_keys = true;
            command.replies.extend(reply.map(|cursor| (now, cursor)));
        }
    }

    /// Lines are wrapped anew. The screen of a full-screen program is cut.
    pub fn resize(&mut self, columns: u16, rows: u16) {
        let (columns, rows) = bounded(columns, rows);
        if (columns, rows) == (self.main.columns, self.main.rows.len()) {
            return;
        }

        for row in self.main.rewrap(columns, rows) {
            self.scrollback.push(&row);
        }
        if let Some(alternate) = &mut self.alternate {
            alternate.crop(columns, rows);
        }
    }

    /// Columns and rows.
    #[must_use]
    pub fn size(&self) -> (u16, u16) {
        (self.main.columns as u16, self.main.rows.len() as u16)
    }

    /// The size that a terminal has when it is asked for this one.
    #[must_use]
    pub fn possible_size(columns: u16, rows: u16) -> (u16, u16) {
        let (columns, rows) = bounded(columns, rows);
        (columns as u16, rows as u16)
    }

    #[must_use]
    pub fn modes(&self) -> Modes {
        self.modes
    }

    /// How many bytes it has been given.
    #[must_use]
    pub fn written(&self) -> u64 {
        self.written
    }

    // The screen.

    /// Whether a program like vim has the alternate screen.
    #[must_use]
    pub fn is_full_screen(&self) -> bool {
        self.alternate.is_some()
    }

    pub(crate) fn grid(&self) -> &Grid {
        self.alternate.as_ref().unwrap_or(&self.main)
    }

    /// The rows of the screen that is shown.
    #[must_use]
    pub fn screen(&self) -> Vec<Line> {
        let rows = self.grid().rows.iter().map(|row| {
            let mut draft = Draft::default();
            draft.extend(row.content());
            draft.finish()
        });
        rows.collect()
    }

    /// The column and the row of the cursor on that screen.
    #[must_use]
    pub fn screen_cursor(&self) -> (u16, u16) {
        (self.grid().shown_column() as u16, self.grid().row as u16)
    }

    // The text: the scrollback and the main screen.

    /// The numbers of the lines that are kept.
    #[must_use]
    pub fn line_numbers(&self) -> Range<u64> {
        self.scrollback.start()..self.line_of_row(self.main.used_rows() - 1) + 1
    }

    /// The number of the first line since the screen was last cleared.
    #[must_use]
    pub fn cleared_at(&self) -> u64 {
        self.cleared_at
    }

    /// Those of these lines that are kept. The line of the cursor reaches at least to the cursor.
    #[must_use]
    pub fn lines(&self, numbers: Range<u64>) -> Vec<Line> {
        let top = self.scrollback.end();
        let scrolled = numbers.start.max(self.scrollback.start())..numbers.end.min(top);
        let mut lines: Vec<Line> =
            scrolled.filter_map(|number| self.scrollback.line(number).cloned()).collect();

        if numbers.end > top {
            let on_screen = (top..).zip(self.lines_on_screen().0);
            lines.extend(
                on_screen.filter(|(number, _)| numbers.contains(number)).map(|(_, line)| line),
            );
        }
        lines
    }

    #[must_use]
    pub fn cursor(&self) -> Cursor {
        Cursor { line: self.line_of_row(self.main.row), byte: self.lines_on_screen().1 }
    }

    /// The text before the cursor in its line, and that behind it.
    #[must_use]
    pub fn cursor_line(&self) -> (String, String) {
        let (lines, byte) = self.lines_on_screen();
        let index = self.line_of_row(self.main.row) - self.scrollback.end();
        let (before, behind) = lines[index as usize].text().split_at(byte);
        (before.to_owned(), behind.to_owned())
    }

    pub(crate) fn line_of_row(&self, row: usize) -> u64 {
        let ended = self.main.rows.iter().take(row).filter(|row| !row.wraps).count();
        self.scrollback.end() + ended as u64
    }

    /// The lines that end on the main screen, and the cursor's byte in its line.
    fn lines_on_screen(&self) -> (Vec<Line>, usize) {
        let grid = &self.main;
        let used = grid.used_rows();
        let mut lines = Vec::new();
        let mut draft = self.scrollback.open.clone();
        let mut byte = 0;

        for (index, row) in grid.rows.iter().enumerate().take(used) {
            let mut cells = row.content();
            if index == grid.row {
                let (before, behind) = cells.split_at(grid.column.min(cells.len()));
                draft.extend(before);
                draft.extend(&vec![Cell::blank(); grid.column - before.len()]);
                byte = draft.len();
                cells = behind;
            }

            draft.extend(cells);
            if !row.wraps || index + 1 == used {
                lines.push(std::mem::take(&mut draft).finish());
            }
        }
        (lines, byte)
    }

    /// These lines as plain text, each with its line break.
    #[must_use]
    pub fn text(&self, numbers: Range<u64>) -> String {
        let mut text = String::new();
        for line in self.lines(numbers) {
            text.push_str(line.text());
            text.push_str(if line.is_cut() { "" } else { "\n" });
        }
        text
    }

    // The shell.

    #[must_use]
    pub fn shell_state(&self) -> ShellState {
        self.shell.state
    }

    /// Whether the shell waits for a command or for a further line of one.
    #[must_use]
    pub fn is_at_prompt(&self) -> bool {
        matches!(self.shell.state, ShellState::Prompt | ShellState::Continuation)
    }

    /// What stands behind the prompt. `None` if the shell is not at its prompt, or shows something
    /// else than one line there, such as a search or a pasted block.
    #[must_use]
    pub fn typed(&self) -> Option<Typed> {
        let is_in_last_line = self.line_of_row(self.main.row) + 1 == self.line_numbers().end;
        if !self.is_at_prompt() || !is_in_last_line {
            return None;
        }

        let (before, behind) = self.cursor_line();
        let text = before.strip_prefix(&self.shell.prompt)?.to_owned() + &behind;
        Some(Typed { text, is_cursor_at_end: behind.is_empty() })
    }

    /// Whether the shell waits for a command, and nothing is typed yet.
    #[must_use]
    pub fn is_free(&self) -> bool {
        self.shell.state == ShellState::Prompt
            && self.typed().is_some_and(|typed| typed.text.is_empty())
    }

    /// Whether a running program seems to wait for a line, as the shell of a node does. It has no
    /// marks, so the end of its prompt has to tell.
    #[must_use]
    pub fn is_at_prompt_of_program(&self) -> bool {
        if self.shell.state != ShellState::Running || self.is_full_screen() {
            return false;
        }
        let (before, behind) = self.cursor_line();
        behind.is_empty() && ["# ", "$ ", "> "].iter().any(|end| before.ends_with(end))
    }

    /// The latest commands, oldest first.
    #[must_use]
    pub fn commands(&self) -> &VecDeque<Command> {
        &self.shell.commands
    }

    #[must_use]
    pub fn running(&self) -> Option<&Command> {
        self.shell.running()
    }

    /// The lines that were typed at the prompts of a command such as `ssh`, and when each was begun.
    #[must_use]
    pub fn replies(&self, command: &Command) -> Vec<(SimTime, String)> {
        let replies = command.replies.iter().filter_map(|(at, cursor)| {
            let line = self.lines(cursor.line..cursor.line + 1).pop()?;
            Some((*at, line.text().get(cursor.byte..)?.trim().to_owned()))
        });
        replies.filter(|(_, text)| !text.is_empty()).collect()
    }

    /// The first line of the last output. In the shell of a node or a container, that is the output
    /// of the last line that was entered there.
    #[must_use]
    pub fn last_output_start(&self) -> Option<u64> {
        let command = self.commands().back()?;
        let after_replies = command.replies.iter().map(|(_, typed_at)| typed_at.line + 1);
        let entered = after_replies.rev().find(|line| *line <= self.cursor().line);
        Some(entered.unwrap_or(command.output_start))
    }

    /// What a command has printed so far, as far as it is kept.
    #[must_use]
    pub fn output(&self, command: &Command) -> String {
        let end = command.ending.map_or(self.line_numbers().end, |ending| ending.output_end);
        let mut text = self.text(command.output_start..end);
        if command.ending.is_none_or(|ending| ending.lacks_newline) && text.ends_with('\n') {
            text.pop();
        }
        text
    }
}
