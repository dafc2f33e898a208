//! A table with captions and a selected row. Only the visible rows are built.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::{Modifier, Style};

use podlab_app::symbols::Meaning;

use super::text;
use crate::hit::HitAreas;
use crate::theme::Theme;

const GAP: usize = 2;
const WIDTH_MIN: usize = 15;

/// The smallest width of the column `keep`.
const KEEP_MIN: usize = 22;

pub type Cell = (String, Style);

/// The visible part of a table.
pub struct Grid<'g> {
    pub captions: &'g [String],
    /// The visible rows.
    pub rows: &'g [Vec<Cell>],
    /// The index of the selected row.
    pub selected: Option<usize>,
    /// The number of columns after `keep` that are scrolled away.
    pub shift: usize,
    /// The index of the main column, which is shortened last.
    pub keep: usize,
}

impl Grid<'_> {
    pub fn draw(&self, theme: Theme, area: Rect, buffer: &mut Buffer) {
        let columns = self.columns(usize::from(area.width).saturating_sub(2));
        self.draw_row(theme, area, 0, &columns, buffer, |column| {
            (
                self.captions[column].clone(),
                theme.style(Meaning::Muted).add_modifier(Modifier::BOLD),
            )
        });

        for (number, row) in (1..area.height).zip(self.rows) {
            let is_selected = self.selected == Some(usize::from(number) - 1);
            let selected = theme.style(Meaning::Selected);
            if is_selected {
                let line = Rect { y: area.y + number, height: 1, ..area };
                buffer.set_style(line, selected);
                text::put_at(buffer, area, (0, number), theme.symbol(Meaning::Selected), selected);
            }
            self.draw_row(theme, area, number, &columns, buffer, |column| {
                let (text, style) = row.get(column).cloned().unwrap_or_default();
                (text, if is_selected { theme.on_selected(style) } else { style })
            });
        }
    }

    /// Draws a part of a list, whose first visible entry has the index `first`.
    pub(crate) fn paint(
        &self,
        theme: Theme,
        (area, first): (Rect, usize),
        buffer: &mut Buffer,
        hits: &mut HitAreas,
    ) {
        self.draw(theme, area, buffer);

        let below_captions = Rect { y: area.y + 1, height: area.height.saturating_sub(1), ..area };
        let cursor = first + self.selected.unwrap_or(0);
        hits.add_rows(below_captions, first..first + self.rows.len(), cursor);
    }

    fn draw_row(
        &self,
        theme: Theme,
        area: Rect,
        row: u16,
        columns: &[(usize, usize)],
        buffer: &mut Buffer,
        cell: impl Fn(usize) -> Cell,
    ) {
        let mut x = 2;
        for (column, width) in columns {
            let (content, style) = cell(*column);
            let ellipsis = theme.ellipsis();
            // Names, also as `kind/name`, differ at their end.
            let fitted = if *column == self.keep || content.contains('/') && !content.contains(' ')
            {
                text::squeeze(&content, *width, ellipsis)
            } else {
                text::cut(&content, *width, ellipsis)
            };
            text::put_at(buffer, area, (x, row), &fitted, style);
            x += (*width + GAP) as u16;
        }
    }

    /// The visible columns with their widths.
    fn columns(&self, available: usize) -> Vec<(usize, usize)> {
        let shown = (0..self.captions.len())
            .filter(|column| *column <= self.keep || *column > self.keep + self.shift);
        let mut columns: Vec<(usize, usize)> =
            shown.map(|column| (column, self.natural_width(column))).collect();

        // Shortens long columns first, then the main column, and then drops whole columns.
        let over = total_width(&columns).saturating_sub(available);
        shrink(&mut columns, over, WIDTH_MIN, |column| column != self.keep);
        let over = total_width(&columns).saturating_sub(available);
        shrink(&mut columns, over, KEEP_MIN, |column| column == self.keep);
        while total_width(&columns) > available && columns.len() > 2 {
            columns.pop();
        }
        columns
    }

    fn natural_width(&self, column: usize) -> usize {
        let cells = self.rows.iter().filter_map(|row| row.get(column));
        let widest = cells.map(|(content, _)| text::width(content)).max();
        widest.unwrap_or(0).max(text::width(&self.captions[column]))
    }
}

/// The width of the columns with the gaps between them.
fn total_width(columns: &[(usize, usize)]) -> usize {
    columns.iter().map(|(_, width)| width + GAP).sum::<usize>().saturating_sub(GAP)
}

/// Makes the widest columns narrower by `over` in total, each down to `least`.
fn shrink(
    columns: &mut [(usize, usize)],
    mut over: usize,
    least: usize,
    may: impl Fn(usize) -> bool,
) {
    while over > 0 {
        let widest = columns.iter_mut().filter(|(column, width)| may(*column) && *width > least);
        let Some((_, width)) = widest.max_by_key(|(_, width)| *width) else { return };
        *width -= 1;
        over -= 1;
    }
}
