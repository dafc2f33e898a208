//! Which part of the text the window shows. Source: `:help scrolling`.

use super::Vim;
use super::error::{Outcome, require};
use crate::text::Position;

impl Vim {
    /// The rows for text: all but the status line and the command line.
    pub(super) fn height(&self) -> usize {
        self.size.rows - 2
    }

    /// The cells that line numbers take.
    pub(super) fn gutter(&self) -> usize {
        match (self.options.number, self.options.relative_number) {
            (false, false) => 0,
            (false, true) => 4,
            (true, _) => 4.max(self.text.len().to_string().len() + 1),
        }
    }

    pub(super) fn text_width(&self) -> usize {
        self.size.columns - self.gutter()
    }

    /// The rows that a line takes, up to a window's worth.
    fn rows_of(&self, index: usize) -> usize {
        let line = self.text.line(index);
        let width = self.text_width();
        let cells =
            self.shown_tabs().cell_of(line, width * self.height()) + usize::from(self.options.list);
        if self.options.wrap { cells.div_ceil(width).clamp(1, self.height()) } else { 1 }
    }

    /// How many of these lines fit into `rows`.
    fn fitting(&self, lines: &mut dyn Iterator<Item = usize>, rows: usize) -> usize {
        let mut used = 0;
        lines
            .take_while(|index| {
                used += self.rows_of(*index);
                used <= rows
            })
            .count()
    }

    /// The line after the last one that is shown whole.
    pub(super) fn bottom(&self) -> usize {
        self.top + self.fitting(&mut (self.top..self.text.len()), self.height())
    }

    /// The first line of a window that ends with `last`.
    fn top_for(&self, last: usize) -> usize {
        last + 1 - self.fitting(&mut (0..=last).rev(), self.height())
    }

    /// The lines that stay visible above and below the cursor.
    fn margin(&self) -> usize {
        self.options.scroll_off.min((self.height() - 1) / 2)
    }

    /// The line that the window is to show: while a pattern is typed, that of its match.
    pub(super) fn focus(&self) -> Position {
        self.command_line
            .as_ref()
            .and_then(|line| line.preview.as_ref())
            .map_or(self.cursor, |found| found.start)
    }

    /// Scrolls as little as needed; after a long jump the cursor is in the middle.
    pub(super) fn follow_cursor(&mut self) {
        let line = self.focus().line;
        let margin = self.margin();
        let last = self.text.last().min(line + margin);
        self.top = self.top.min(self.text.last());

        if self.top > 0 && line < self.top + margin {
            let is_far = self.top + margin - line >= (self.height() / 2).saturating_sub(1).max(2);
            self.top = if is_far { self.centred(line, false) } else { line.saturating_sub(margin) };
        }
        if last >= self.bottom() {
            let top = self.top_for(last).min(line);
            let distance = line.saturating_sub(self.bottom());
            let is_far = 1 + distance + distance.min(self.text.last() - line) >= self.height()
                || top >= self.top + self.height();
            self.top = if is_far { self.centred(line, false) } else { top };
        }

        let cells = self.cells(self.focus());
        let width = self.text_width();
        if self.options.wrap {
            self.left = 0;
        } else if cells.start < self.left || cells.end > self.left + width {
            self.left = cells.start.saturating_sub(width / 2);
        }
    }

    /// The first line of a window with `line` in its middle. Unless `leaves_room`, the end of the
    /// text stays at the bottom.
    fn centred(&self, line: usize, leaves_room: bool) -> usize {
        // An odd row goes to the side that the window comes from.
        let is_from_above = !leaves_room && line >= self.bottom();
        let rows_above = (self.height() - self.rows_of(line) + usize::from(is_from_above)) / 2;
        let top = line - self.fitting(&mut (0..line).rev(), rows_above);
        if leaves_room { top } else { top.min(self.top_for(self.text.last())) }
    }

    /// The nearest line to `line` on which the cursor does not make the window scroll.
    fn within_margins(&self, line: usize) -> usize {
        let bottom = self.bottom();
        let lowest = if bottom == self.text.len() {
            bottom - 1
        } else {
            (bottom - 1).saturating_sub(self.margin())
        };
        let highest = if self.top == 0 { 0 } else { self.top + self.margin() };
        line.min(lowest).max(highest).clamp(self.top, bottom - 1)
    }

    /// `H`, `M` and `L`.
    pub(super) fn window_line(&self, letter: char, count: usize, has_operator: bool) -> usize {
        let bottom = self.bottom();
        let line = match letter {
            'H' => (self.top + count - 1).min(bottom - 1),
            'L' => bottom.saturating_sub(count),
            _ => {
                let used: usize = (self.top..bottom).map(|index| self.rows_of(index)).sum();
                self.top + self.fitting(&mut (self.top..bottom), (used - 1) / 2)
            }
        };
        if has_operator { line } else { self.within_margins(line) }
    }

    /// ctrl-f and ctrl-b, which keep two lines.
    pub(super) fn scroll_pages(&mut self, is_down: bool, count: usize) -> Outcome {
        let mut line = self.cursor.line;
        let mut is_complete = true;
        for _ in 0..count {
            let bottom = self.bottom();
            if is_down && (bottom < self.text.len() || self.top + self.margin() < self.text.last())
            {
                self.top = if bottom == self.text.len() {
                    bottom - 1
                } else {
                    bottom.saturating_sub(2).max(self.top + 1)
                };
                line = self.top;
            } else if !is_down && self.top > 0 {
                self.top = self.top_for(self.text.last().min(self.top + 1)).min(self.top - 1);
                line = self.bottom() - 1;
            } else {
                is_complete = false;
                break;
            }
        }

        let line = self.within_margins(line);
        if is_complete || line != self.cursor.line {
            self.go_to_text(line);
        }
        require(is_complete)
    }

    /// ctrl-d and ctrl-u. A count is kept for the next time.
    pub(super) fn scroll_half(&mut self, is_down: bool, count: Option<usize>) -> Outcome {
        require(self.cursor.line != if is_down { self.text.last() } else { 0 })?;
        self.options.scroll = count.unwrap_or(self.options.scroll).min(self.height());
        let amount = if self.options.scroll == 0 { self.height() / 2 } else { self.options.scroll };

        let line = if is_down {
            self.top = (self.top + amount).min(self.top_for(self.text.last())).max(self.top);
            self.cursor.line + amount
        } else {
            self.top = self.top.saturating_sub(amount);
            self.cursor.line.saturating_sub(amount)
        };
        self.go_to_text(self.within_margins(line));
        Ok(())
    }

    /// ctrl-e and ctrl-y.
    pub(super) fn scroll_lines(&mut self, is_down: bool, count: usize) {
        self.top = if is_down {
            self.text.last().min(self.top + count)
        } else {
            self.top.saturating_sub(count)
        };
        let line = self.within_margins(self.cursor.line);
        if line != self.cursor.line {
            self.go_to_line(line);
        }
    }

    /// `zt`, `zz` and `zb`, and their kin that go to the start of the text.
    pub(super) fn place_window(&mut self, letter: char, count: Option<usize>) {
        if let Some(number) = count {
            self.go_to_line(self.text.last().min(number - 1));
        }
        let line = self.cursor.line;
        self.top = match letter {
            't' | '\r' => line.saturating_sub(self.margin()),
            'z' | '.' => self.centred(line, true),
            _ => self.top_for(self.text.last().min(line + self.margin())),
        };
        if !letter.is_alphabetic() {
            self.go_to_text(line);
        }
    }
}
