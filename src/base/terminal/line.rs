//! A line of styled text, however many rows it takes.

use std::ops::Range;
use std::sync::Arc;

use unicode_width::UnicodeWidthChar;

use crate::grid::Cell;
use crate::style::Style;

/// A style, and the byte from which it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Run {
    start: usize,
    style: Style,
}

/// Text without control characters. Clones share it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line(Arc<Draft>);

/// A line that is being put together from rows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Draft {
    text: String,
    /// Before the first of them the style is the default.
    runs: Vec<Run>,
    width: usize,
    /// It was too long to be kept as one, and goes on in the next line.
    pub(crate) is_cut: bool,
}

impl Draft {
    pub(crate) fn len(&self) -> usize {
        self.text.len()
    }

    pub(crate) fn extend(&mut self, cells: &[Cell]) {
        self.width += cells.len();
        for cell in cells.iter().filter(|cell| !cell.is_right_half()) {
            if cell.style != self.runs.last().map_or(Style::default(), |run| run.style) {
                self.runs.push(Run { start: self.text.len(), style: cell.style });
            }
            self.text.extend(cell.letters());
        }
    }

    pub(crate) fn finish(self) -> Line {
        Line(Arc::new(self))
    }
}

impl Line {
    #[must_use]
    pub fn text(&self) -> &str {
        &self.0.text
    }

    /// In columns.
    #[must_use]
    pub fn width(&self) -> usize {
        self.0.width
    }

    #[must_use]
    pub fn is_styled(&self) -> bool {
        !self.0.runs.is_empty()
    }

    pub(crate) fn is_cut(&self) -> bool {
        self.0.is_cut
    }

    /// The memory that it takes, the same on every platform.
    pub(crate) fn weight(&self) -> usize {
        self.0.text.len() + 16 * self.0.runs.len()
    }

    /// The bytes of each row on a terminal of this width. An empty line has one row.
    #[must_use]
    pub fn rows(&self, columns: usize) -> Vec<Range<usize>> {
        let mut rows = Vec::new();
        let mut start = 0;
        if self.width() > columns {
            let mut used = 0;
            for (at, letter) in self.text().char_indices() {
                let width = letter.width().unwrap_or(0);
                if used + width > columns && used > 0 {
                    rows.push(start..at);
                    start = at;
                    used = 0;
                }
                used += width;
            }
        }
        rows.push(start..self.text().len());
        rows
    }

    /// The pieces of one style that these bytes consist of.
    #[must_use]
    pub fn pieces(&self, bytes: Range<usize>) -> Vec<(&str, Style)> {
        let (before, behind) =
            self.0.runs.split_at(self.0.runs.partition_point(|run| run.start <= bytes.start));
        let mut style = before.last().map_or(Style::default(), |run| run.style);
        let mut start = bytes.start;

        let mut pieces = Vec::new();
        for run in behind.iter().take_while(|run| run.start < bytes.end) {
            pieces.push((&self.text()[start..run.start], style));
            start = run.start;
            style = run.style;
        }
        pieces.push((&self.text()[start..bytes.end], style));
        pieces
    }
}
