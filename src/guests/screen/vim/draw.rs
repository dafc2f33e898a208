//! Draws the window, the status line and the command line.
//!
//! The status line is podlab's: a real vim shows neither that it is in normal mode nor how to
//! leave.

use std::ops::Range;

use podlab_guest_regex::Budget;

use super::register::Shape;
use super::search::Compiled;
use super::{LINE_END, Vim};
use crate::glyph::{self, byte_length, text_width};
use crate::grid::{Grid, Row, Style};
use crate::key::Key;
use crate::text::{Position, at};
use crate::yaml;

/// Source: `:help hit-enter`.
pub(crate) const PRESS_ENTER: &str = "Press ENTER or type command to continue";
/// A grey on which text of any colour can be read, in light and in dark terminals.
const COLUMN_BACKGROUND: u8 = 244;
/// Longer lines get no colours, as in vim. Source: the default of `synmaxcol`.
const COLOURED_MAX: usize = 3_000;
/// Steps of backtracking for a short line. They are few, because each key draws all lines anew.
const HIGHLIGHT_STEPS: u64 = 50_000;

impl Vim {
    pub(super) fn grid(&self) -> Grid {
        let mut grid = Grid::new(self.size);
        self.draw_window(&mut grid);
        grid.set(self.height(), &self.status_line());

        let last = self.size.rows - 1;
        if let Some(line) = &self.command_line {
            line.field.draw(&line.sign.to_string(), Style::PLAIN, last, self.size, &mut grid);
        } else if let Some(job) = &self.confirming {
            grid.set(
                last,
                &Row::of(&format!("replace with {} (y/n/a/q/l)?", job.replacement), Style::BOLD),
            );
        } else if self.messages.len() > 1 {
            for (index, row) in (0..last).rev().zip(self.messages.iter().rev()) {
                grid.set(index, row);
            }
            grid.set(last, &Row::of(PRESS_ENTER, Style::BOLD));
            grid.place_cursor(last, PRESS_ENTER.len());
        } else {
            grid.set(last, &self.last_line());
        }
        grid
    }

    fn draw_window(&self, grid: &mut Grid) {
        let width = self.text_width();
        let mut next = 0;
        for index in self.top..self.text.len() {
            if next >= self.height() {
                break;
            }

            let row = self.text_row(index);
            let mut starts = if self.options.wrap { row.breaks(width) } else { vec![self.left] };
            if index == self.focus().line {
                let cell = if self.focus() == self.cursor {
                    self.cursor_cell()
                } else {
                    self.cells(self.focus()).start
                };
                if self.options.wrap && starts.last().is_some_and(|start| cell >= start + width) {
                    starts.push(cell);
                }

                // Of a line that is higher than the window, the part with the cursor is shown.
                let own = starts.partition_point(|start| *start <= cell).saturating_sub(1);
                let hidden = (next + own + 1).saturating_sub(self.height());
                grid.place_cursor(
                    next + own - hidden,
                    self.gutter() + cell.saturating_sub(starts[own]),
                );
                starts.drain(..hidden);
            }

            for start in starts.into_iter().take(self.height() - next) {
                let mut shown = self.number_of(index, start == self.left);
                shown.0.extend(row.part(start, width).0);
                grid.set(next, &shown);
                next += 1;
            }
        }

        for index in next..self.height() {
            grid.set(index, &Row::of("~", Style::BLUE));
        }
    }

    fn number_of(&self, index: usize, is_first_row: bool) -> Row {
        let Some(width) = self.gutter().checked_sub(1) else { return Row::default() };
        let text = match (self.options.relative_number, index.abs_diff(self.cursor.line)) {
            _ if !is_first_row => " ".repeat(width),
            (true, 0) if self.options.number => format!("{:<width$}", index + 1),
            (true, distance) => format!("{distance:width$}"),
            (false, _) => format!("{:width$}", index + 1),
        };
        Row::of(&format!("{text} "), Style::YELLOW)
    }

    /// A line with its colours, as far as it can be seen.
    fn text_row(&self, index: usize) -> Row {
        let line = self.text.line(index);
        let is_coloured = self.options.syntax && self.options.is_yaml && line.len() <= COLOURED_MAX;
        let reach = if index == self.focus().line { self.focus().column } else { self.left };
        let visible = &line[..line.len().min(reach + self.size.rows * self.size.columns)];

        // One more for the end of the line, which can be selected.
        let mut styles = if is_coloured { yaml::styles(line) } else { Vec::new() };
        styles.resize(visible.len() + 1, Style::PLAIN);
        for (columns, style) in self.marked(index) {
            for place in styles.iter_mut().take(columns.end).skip(columns.start) {
                *place = style;
            }
        }

        let mut row = Row::default();
        for (letter, style) in visible.iter().zip(&styles) {
            let is_shown_so =
                (*letter != '\t' || self.options.list) && glyph::substitute(*letter).is_some();
            row.push(
                *letter,
                if is_shown_so && *style == Style::PLAIN { Style::BLUE } else { *style },
                self.shown_tabs(),
            );
        }
        match styles[visible.len()] {
            _ if self.options.list => row.print("$", Style::BLUE),
            Style::PLAIN => {}
            style => row.print(" ", style),
        }

        self.draw_cross(index, &mut row);
        row
    }

    /// `cursorline` and `cursorcolumn`.
    fn draw_cross(&self, index: usize, row: &mut Row) {
        if self.options.cursor_line && index == self.cursor.line {
            row.pad(self.left + self.text_width(), Style::PLAIN);
            for cell in &mut row.0 {
                cell.style.is_underlined = true;
            }
        }
        if self.options.cursor_column && index != self.cursor.line {
            let cell = self.cursor_cell();
            if cell < self.left + self.text_width() {
                row.pad(cell + 1, Style::PLAIN);
            }
            if let Some(cell) = row.0.get_mut(cell) {
                cell.style.background = Some(COLUMN_BACKGROUND);
            }
        }
    }

    /// The columns of a line that are found or selected.
    fn marked(&self, index: usize) -> Vec<(Range<usize>, Style)> {
        let mut marked = Vec::new();
        if let Some(Compiled { pattern, .. }) = &self.search.compiled
            && self.options.highlight_search
            && !self.search.is_highlight_off
        {
            let matches = pattern.matches(
                &self.text,
                at(index, 0),
                self.size.rows * self.size.columns,
                false,
                &mut Budget::with_reserve(HIGHLIGHT_STEPS),
            );
            // A line that takes too many steps has no marks. It is the search that reports that.
            marked.extend(
                matches
                    .iter()
                    .flatten()
                    .map(|found| (part_in(index, found.start, found.end), Style::FOUND)),
            );
        }

        let asked = self.confirming.as_ref().and_then(|job| job.found.front());
        if let Some(found) =
            asked.or(self.command_line.as_ref().and_then(|line| line.preview.as_ref()))
        {
            marked.push((part_in(index, found.start, found.end), Style::REVERSE));
        }

        if let Some(selection) = self.selection {
            let start = selection.anchor.min(self.cursor);
            let end = selection.anchor.max(self.cursor);
            let columns = match selection.shape {
                _ if !(start.line..=end.line).contains(&index) => 0..0,
                Shape::Characters => part_in(index, start, at(end.line, end.column + 1)),
                Shape::Lines => 0..LINE_END,
                Shape::Block => self
                    .selected_block(selection.anchor)
                    .columns(self.text.line(index), self.shown_tabs()),
            };
            marked.push((columns, Style::REVERSE));
        }
        marked
    }

    /// The name of the mode, as `showmode` has it.
    fn mode(&self) -> &'static str {
        match (&self.insert, self.selection.map(|selection| selection.shape)) {
            (Some(insert), _) if insert.is_replace => "REPLACE",
            (Some(_), _) if self.options.is_pasting() => "INSERT (paste)",
            (Some(_), _) => "INSERT",
            (None, Some(Shape::Characters)) => "VISUAL",
            (None, Some(Shape::Lines)) => "VISUAL LINE",
            (None, Some(Shape::Block)) => "VISUAL BLOCK",
            (None, None) if self.suspended_insert.is_some() => "(insert)",
            (None, None) => "NORMAL",
        }
    }

    /// The mode and the way out come first; the name of the file gets what room is left.
    fn status_line(&self) -> Row {
        let (mode, hints) = match self.mode() {
            _ if self.command_line.is_some() => {
                ("COMMAND", ["Enter runs it   Esc cancels", "Esc cancels"])
            }
            _ if self.confirming.is_some() => {
                ("CONFIRM", ["y yes   n no   a all   q stop", "q stop"])
            }
            "NORMAL" => {
                ("NORMAL", ["i insert   :wq save and quit   :q! quit", ":wq save  :q! quit"])
            }
            mode => (mode, ["Esc, then :wq save and quit   :q! quit", "Esc :wq"]),
        };
        let mut row = Row::of(&format!(" {mode} "), Style { is_bold: true, ..Style::REVERSE });
        let hint =
            if row.len() + hints[0].len() + 12 <= self.size.columns { hints[0] } else { hints[1] };

        let mut name = Row::of(self.file.name.as_deref().unwrap_or("[No Name]"), Style::REVERSE);
        name.print(if self.is_modified() { " [+]" } else { "" }, Style::REVERSE);
        name.print(if self.file.is_read_only { " [RO]" } else { "" }, Style::REVERSE);
        let room = self.size.columns.saturating_sub(row.len() + hint.len() + 4);
        row.print(" ", Style::REVERSE);
        row.0.extend(name.part(name.len().saturating_sub(room), room).0);

        row.pad(self.size.columns.saturating_sub(hint.len() + 1), Style::REVERSE);
        row.print(&format!("{hint} "), Style::REVERSE);
        row
    }

    /// A message or the mode, the keys of an unfinished command, and the ruler.
    fn last_line(&self) -> Row {
        let mut row = self.messages.first().cloned().unwrap_or_default();
        if self.messages.is_empty() && self.mode() != "NORMAL" {
            row.print(&format!("-- {} --", self.mode()), Style::BOLD);
        }
        if let Some(recording) = self.recording.as_ref().filter(|_| self.messages.is_empty()) {
            row.print(&format!("recording @{}", recording.name), Style::BOLD);
        }

        // Source: `COL_RULER` and `SHOWCMD_COLS` in vim's source.
        let pending: String = self.pending.iter().copied().filter_map(Key::sent).collect();
        let ruler = if self.options.ruler { self.ruler() } else { String::new() };
        for (text, from_right) in [(pending, 29), (ruler, 18)] {
            let column = self.size.columns.saturating_sub(from_right.max(text_width(&text)));
            if row.len() < column && !text.is_empty() {
                row.pad(column, Style::PLAIN);
                row.print(&text, Style::PLAIN);
            }
        }
        row
    }

    fn ruler(&self) -> String {
        let line = self.line();
        let number = if self.text.is_void { 0 } else { self.cursor.line + 1 };
        let byte = if line.is_empty() && self.insert.is_none() {
            0
        } else {
            byte_length(&line[..self.cursor.column]) + 1
        };
        let cell = self.cursor_cell() + 1;
        let place = if byte == cell {
            format!("{number},{cell}")
        } else {
            format!("{number},{byte}-{cell}")
        };

        let share = match (self.top, self.text.len() - self.bottom()) {
            (0, 0) => "All".to_owned(),
            (0, _) => "Top".to_owned(),
            (_, 0) => "Bot".to_owned(),
            (above, below) => format!("{:2}%", above * 100 / (above + below)),
        };
        format!("{place:13} {share}")
    }
}

/// The columns of one line that lie between two positions.
fn part_in(index: usize, start: Position, end: Position) -> Range<usize> {
    if !(start.line..=end.line).contains(&index) {
        return 0..0;
    }
    let first = if index == start.line { start.column } else { 0 };
    let after_last = if index == end.line { end.column } else { LINE_END };
    first..after_last
}
