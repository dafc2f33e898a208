//! Scrolling: the visible part of a long list, and the movement of the cursor.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::action::Action;
use podlab_app::symbols::Meaning;

use super::text;
use crate::theme::Theme;

/// The lines that one step of the mouse wheel scrolls.
pub(crate) const WHEEL_LINES: usize = 3;

/// The first visible line, so that the cursor is visible, if possible in the middle.
#[must_use]
pub fn first(cursor: usize, count: usize, height: usize) -> usize {
    let last_first = count.saturating_sub(height);
    cursor.saturating_sub(height / 2).min(last_first)
}

/// The cursor after an action; `None` if the action does not move it.
#[must_use]
pub(crate) fn moved(cursor: usize, action: &Action, count: usize, page: usize) -> Option<usize> {
    let last = count.saturating_sub(1);
    let page = page.max(2) - 1;
    Some(match action {
        Action::Up => cursor.min(last).saturating_sub(1),
        Action::Down => (cursor + 1).min(last),
        Action::PageUp => cursor.min(last).saturating_sub(page),
        Action::PageDown => (cursor + page).min(last),
        Action::WheelUp => cursor.min(last).saturating_sub(WHEEL_LINES),
        Action::WheelDown => (cursor + WHEEL_LINES).min(last),
        Action::Select(index) => last.min(*index),
        Action::Top => 0,
        Action::Bottom => last,
        _ => return None,
    })
}

/// The first visible line of a text after an action; it stops when the last line is at the bottom.
#[must_use]
pub(crate) fn scrolled(top: usize, action: &Action, count: usize, height: usize) -> Option<usize> {
    // It names an entry, and a text has only lines.
    if matches!(action, Action::Select(_)) {
        return None;
    }

    let lines = count.saturating_sub(height) + 1;
    moved(top.min(lines - 1), action, lines, height)
}

/// Draws lines from `top` on, with their scroll bar. A text that has become shorter since it was
/// scrolled is shown at its end.
pub(crate) fn draw_lines(
    buffer: &mut Buffer,
    area: Rect,
    theme: Theme,
    top: usize,
    lines: &[Line<'_>],
) {
    let top = top.min(lines.len().saturating_sub(usize::from(area.height)));
    text::put_lines(buffer, area, &lines[top..]);
    bar(buffer, area, theme, top, lines.len());
}

/// Draws a scroll bar on the frame at the right of `area`.
pub(crate) fn bar(buffer: &mut Buffer, area: Rect, theme: Theme, top: usize, count: usize) {
    let height = usize::from(area.height);
    let x = area.right();
    if height == 0 || count <= height || x >= buffer.area.right() {
        return;
    }

    let size = (height * height / count).max(1);
    let start = top * (height - size) / (count - height).max(1);
    let rows = area.height.min(buffer.area.bottom().saturating_sub(area.y));
    for row in (0..rows).filter(|row| (start..start + size).contains(&usize::from(*row))) {
        buffer.set_string(x, area.y + row, theme.pick("┃", "#"), theme.style(Meaning::Muted));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_cursor_stays_in_the_list_and_in_sight() {
        assert_eq!(first(50, 100, 10), 45);
        assert_eq!(first(99, 100, 10), 90);
        assert_eq!(first(3, 5, 10), 0);
        assert_eq!(moved(4, &Action::Down, 5, 10), Some(4));
        assert_eq!(moved(9, &Action::Up, 0, 10), Some(0));
        assert_eq!(scrolled(0, &Action::Bottom, 30, 10), Some(20));
        assert_eq!(moved(0, &Action::Help, 5, 10), None);
    }
}
