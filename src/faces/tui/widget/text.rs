//! Wraps text and writes it into cells. The functions that measure and shorten it are at hand too.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};
use unicode_width::UnicodeWidthStr;

/// The number and the sign before a line of a file.
const LISTING_INDENT: usize = 6;

pub(crate) use podlab_app::text::{abridged, cut, fit, pod_name, squeeze, untabbed, width};

/// Writes a line into a row of an area. What does not fit is cut off.
pub(crate) fn put(buffer: &mut Buffer, area: Rect, row: u16, line: &Line<'_>) {
    let area = area.intersection(buffer.area);
    if row < area.height && area.width > 0 {
        buffer.set_line(area.x, area.y + row, line, area.width);
    }
}

/// Writes a text into an area, at a column and row.
pub(crate) fn put_at(
    buffer: &mut Buffer,
    area: Rect,
    (column, row): (u16, u16),
    text: &str,
    style: Style,
) {
    // The area may be larger than a small terminal.
    let area = area.intersection(buffer.area);
    if row < area.height && column < area.width {
        buffer.set_stringn(
            area.x + column,
            area.y + row,
            text,
            usize::from(area.width - column),
            style,
        );
    }
}

pub(crate) fn put_lines(buffer: &mut Buffer, area: Rect, lines: &[Line<'_>]) {
    for (row, line) in (0..area.height).zip(lines) {
        put(buffer, area, row, line);
    }
}

/// A line in one style.
#[must_use]
pub fn line(text: impl Into<String>, style: Style) -> Line<'static> {
    Line::from(Span::styled(text.into(), style))
}

#[must_use]
pub(crate) fn spans(pieces: Vec<(String, Style)>) -> Line<'static> {
    Line::from(
        pieces.into_iter().map(|(text, style)| Span::styled(text, style)).collect::<Vec<_>>(),
    )
}

/// Wraps plain text, between words if possible.
#[must_use]
pub fn wrap(text: &str, columns: usize) -> Vec<String> {
    let plain = Style::new();
    let lines = text
        .lines()
        .flat_map(|line| crate::typeset::line_wrap::wrap(&[(line.to_owned(), plain)], columns));
    lines.map(|line| line.into_iter().map(|(text, _)| text).collect()).collect()
}

/// Wraps plain text into lines of one style.
pub(crate) fn paragraph(text: &str, columns: usize, style: Style) -> Vec<Line<'static>> {
    wrap(text, columns).into_iter().map(|row| line(row, style)).collect()
}

/// Wraps a text behind `head`; further lines are indented to its width.
#[must_use]
pub(crate) fn hanging(head: &str, text: &str, columns: usize) -> Vec<String> {
    let indent = " ".repeat(head.width());
    let rows = wrap(text, columns.saturating_sub(indent.len())).into_iter().enumerate();
    rows.map(|(number, row)| format!("{}{row}", if number == 0 { head } else { &indent })).collect()
}

/// Cuts a line of a file into rows, and keeps its spaces.
pub fn wrap_listing(line: &str, columns: usize) -> Vec<String> {
    let mut rows = vec![String::new()];
    for letter in line.chars() {
        if width(rows.last().expect("there is a first row"))
            + width(letter.encode_utf8(&mut [0; 4]))
            > columns
        {
            rows.push(" ".repeat(LISTING_INDENT.min(columns / 2)));
        }
        rows.last_mut().expect("there is a first row").push(letter);
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_of_a_table_is_wrapped_between_its_columns() {
        assert_eq!(
            wrap("ENDPOINTS      AGE", 14),
            ["ENDPOINTS", "AGE"],
            "columns do not run into each other"
        );
    }
}
