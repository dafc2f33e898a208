//! Shortens, pads and measures text in terminal columns, where a Chinese character is two columns
//! wide.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;
use ratatui::text::{Line, Span};
use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

#[must_use]
pub fn width(text: &str) -> usize {
    text.width()
}

/// The text in at most `columns`, with `ellipsis` at its end if something had to go.
#[must_use]
pub fn cut(text: &str, columns: usize, ellipsis: &str) -> String {
    if text.width() <= columns {
        return text.to_owned();
    }

    let available = columns.saturating_sub(ellipsis.width());
    let mut out = String::new();
    let mut used = 0;
    for grapheme in text.graphemes(true) {
        if used + grapheme.width() > available {
            break;
        }
        used += grapheme.width();
        out.push_str(grapheme);
    }
    if columns >= ellipsis.width() {
        out.push_str(ellipsis);
    }
    out
}

/// A text of any length, without its middle if it has more than `bytes_max`. Unlike [`squeeze`], it
/// does not read all of it.
pub(crate) fn abridged(text: &str, bytes_max: usize) -> std::borrow::Cow<'_, str> {
    if text.len() <= bytes_max {
        return text.into();
    }
    let head = &text[..text.floor_char_boundary(bytes_max / 2)];
    let tail = &text[text.ceil_char_boundary(text.len() - bytes_max / 2)..];
    format!("{head} ... {tail}").into()
}

/// Replaces tabs by spaces, as terminals do: up to the next multiple of 8.
#[must_use]
pub fn untabbed(line: &str) -> std::borrow::Cow<'_, str> {
    if !line.contains('\t') {
        return line.into();
    }

    let mut out = String::new();
    for (index, part) in line.split('\t').enumerate() {
        if index > 0 {
            out.extend(std::iter::repeat_n(' ', 8 - out.width() % 8));
        }
        out.push_str(part);
    }
    out.into()
}

/// Shortens or pads a text to exactly `columns`.
#[must_use]
pub fn fit(text: &str, columns: usize, ellipsis: &str) -> String {
    let mut out = cut(text, columns, ellipsis);
    let missing = columns.saturating_sub(out.width());
    out.extend(std::iter::repeat_n(' ', missing));
    out
}

/// Shortens a text in the middle, for names of Pods, which differ at both ends.
#[must_use]
pub fn squeeze(text: &str, columns: usize, ellipsis: &str) -> String {
    // With very few columns, neither end would say anything.
    if text.width() <= columns || columns < 6 {
        return cut(text, columns, ellipsis);
    }

    let available = columns - ellipsis.width();
    let head = available - available / 2;
    let tail = available / 2;
    let mut end: Vec<&str> = Vec::new();
    let mut used = 0;
    for grapheme in text.graphemes(true).rev() {
        if used + grapheme.width() > tail {
            break;
        }
        used += grapheme.width();
        end.push(grapheme);
    }
    end.reverse();

    format!("{}{ellipsis}{}", cut(text, head, ""), end.concat())
}

/// Shortens the name of a Pod. The hash of its ReplicaSet goes first: people know a Pod by its
/// workload and its suffix.
#[must_use]
pub fn pod_name(name: &str, columns: usize, ellipsis: &str) -> String {
    match name.rsplit_once('-') {
        Some((head, suffix)) if name.width() > columns && suffix.width() * 2 < columns => {
            format!("{}-{suffix}", cut(head, columns - suffix.width() - 1, ellipsis))
        }
        _ => squeeze(name, columns, ellipsis),
    }
}

/// Writes a line into a row of an area. What does not fit is cut off.
pub fn put(buffer: &mut Buffer, area: Rect, row: u16, line: &Line<'_>) {
    let area = area.intersection(buffer.area);
    if row < area.height && area.width > 0 {
        buffer.set_line(area.x, area.y + row, line, area.width);
    }
}

/// Writes a text into an area, at a column and row.
pub fn put_at(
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

pub fn put_lines(buffer: &mut Buffer, area: Rect, lines: &[Line<'_>]) {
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
pub fn spans(pieces: Vec<(String, Style)>) -> Line<'static> {
    Line::from(
        pieces.into_iter().map(|(text, style)| Span::styled(text, style)).collect::<Vec<_>>(),
    )
}

/// Breaks a line exactly at `columns`, as a terminal does. An empty text gives one empty line.
#[must_use]
pub fn folded(line: &str, columns: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for grapheme in line.graphemes(true) {
        if let Some(last) =
            lines.last_mut().filter(|last| last.width() + grapheme.width() <= columns.max(2))
        {
            last.push_str(grapheme);
        } else {
            lines.push(grapheme.to_owned());
        }
    }
    lines
}

/// Splits a line after this many characters.
#[must_use]
pub fn split(line: &str, letters: usize) -> (&str, &str) {
    line.split_at(line.char_indices().nth(letters).map_or(line.len(), |(at, _)| at))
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
pub fn hanging(head: &str, text: &str, columns: usize) -> Vec<String> {
    let indent = " ".repeat(head.width());
    let rows = wrap(text, columns.saturating_sub(indent.len())).into_iter().enumerate();
    rows.map(|(number, row)| format!("{}{row}", if number == 0 { head } else { &indent })).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_hold_wide_characters() {
        assert_eq!(cut("節點一號", 5, "~"), "節點~");
        assert_eq!(fit("節點", 5, "~"), "節點 ");
        assert_eq!(width(&fit("一直 Pending 的 Pod", 9, "~")), 9);
        assert_eq!(folded("節點 ab", 4), ["節點", " ab"]);
        assert_eq!(folded("", 4), [""]);
        assert_eq!(squeeze("web-7c5ddbdf54-abcde", 12, "~"), "web-7c~abcde");
        assert_eq!(untabbed("Server:\t\t10.96.0.10"), "Server:         10.96.0.10");
        assert_eq!(untabbed("Address:\t10.96.0.10"), "Address:        10.96.0.10");
        assert_eq!(
            wrap("ENDPOINTS      AGE", 14),
            ["ENDPOINTS", "AGE"],
            "columns do not run into each other"
        );
    }
}
