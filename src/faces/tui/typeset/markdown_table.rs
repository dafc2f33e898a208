//! Renders a Markdown table. If there is not enough space, the widest columns are wrapped between
//! words; if even that is too wide, each row becomes a paragraph.

use ratatui::style::Style;
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr;

use podlab_app::symbols::Meaning;

use super::line_wrap::{Piece, longest_word, wrap};
use crate::theme::Theme;

const GAP: usize = 2;
const WIDTH_MIN: usize = 8;

/// A table of a Markdown text.
#[derive(Clone, Debug, Default)]
pub struct MarkdownTable {
    rows: Vec<Vec<Vec<Piece>>>,
    row: Vec<Vec<Piece>>,
}

impl MarkdownTable {
    pub(crate) fn add_cell(&mut self, pieces: Vec<Piece>) {
        self.row.push(pieces);
    }

    pub(crate) fn end_row(&mut self) {
        self.rows.push(std::mem::take(&mut self.row));
    }

    /// The table in lines of at most `columns`.
    #[must_use]
    pub fn lines(&self, columns: usize, theme: Theme) -> Vec<Line<'static>> {
        let Some(widths) = self.widths(columns) else { return self.paragraphs(columns, theme) };
        let mut lines = Vec::new();
        for (number, row) in self.rows.iter().enumerate() {
            let cells: Vec<Vec<Vec<Piece>>> =
                row.iter().zip(&widths).map(|(cell, width)| wrap(cell, *width)).collect();
            let height = cells.iter().map(Vec::len).max().unwrap_or(0);
            lines.extend((0..height).map(|line| {
                let style = if number == 0 { theme.style(Meaning::Accent) } else { Style::new() };
                joined(&cells, &widths, line).style(style)
            }));
        }
        lines
    }

    /// Every cell on a line of its own, behind the caption of its column.
    fn paragraphs(&self, columns: usize, theme: Theme) -> Vec<Line<'static>> {
        let mut lines = Vec::new();
        for row in self.rows.iter().skip(1) {
            if !lines.is_empty() {
                lines.push(Line::default());
            }
            for (caption, cell) in self.rows[0].iter().zip(row) {
                let caption: String = caption.iter().map(|(text, _)| text.as_str()).collect();
                let head = (!caption.is_empty())
                    .then(|| (format!("{caption}: "), theme.style(Meaning::Accent)));
                let pieces: Vec<Piece> = head.into_iter().chain(cell.iter().cloned()).collect();
                for row in wrap(&pieces, columns) {
                    lines.push(
                        row.into_iter().map(|(text, style)| Span::styled(text, style)).collect(),
                    );
                }
            }
        }
        lines
    }

    /// `None` if the columns do not fit without breaking a word.
    fn widths(&self, columns: usize) -> Option<Vec<usize>> {
        let count = self.rows.iter().map(Vec::len).max().unwrap_or(0);
        let mut widths = vec![0; count];
        let mut least = vec![WIDTH_MIN; count];
        for row in &self.rows {
            for (column, cell) in row.iter().enumerate() {
                widths[column] = widths[column].max(width(cell));
                least[column] = least[column].max(longest_word(cell));
            }
        }
        let available = columns.saturating_sub(count.saturating_sub(1) * GAP);

        // The widest column gives up one cell at a time.
        while widths.iter().sum::<usize>() > available {
            let widest = (0..count)
                .filter(|column| widths[*column] > least[*column])
                .max_by_key(|column| widths[*column])?;
            widths[widest] -= 1;
        }
        Some(widths)
    }
}

fn width(pieces: &[Piece]) -> usize {
    pieces.iter().map(|(text, _)| text.width()).sum()
}

/// One line of a row, with the same line of each cell.
fn joined(cells: &[Vec<Vec<Piece>>], widths: &[usize], number: usize) -> Line<'static> {
    let mut spans: Vec<Span<'static>> = Vec::new();
    for (column, (cell, available)) in cells.iter().zip(widths).enumerate() {
        let pieces = cell.get(number).cloned().unwrap_or_default();
        let is_last = column + 1 == cells.len();
        let blank = if is_last { 0 } else { available + GAP - width(&pieces).min(*available) };
        spans.extend(pieces.into_iter().map(|(text, style)| Span::styled(text, style)));
        spans.push(Span::raw(" ".repeat(blank)));
    }
    Line::from(spans)
}
