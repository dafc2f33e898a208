//! Scroll bars, and scrolling by the lines of a terminal.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::text::Line;

use podlab_app::command::Command;
use podlab_app::symbols::Meaning;

use super::text;
use crate::theme::Theme;
pub(crate) use podlab_app::screen::scroll::{WHEEL_LINES, first, scrolled};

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

/// The command that scrolls a text of `count` lines as a key asks. `None` if the key does not.
pub(crate) fn to(
    top: usize,
    command: &Command,
    count: usize,
    height: usize,
) -> Option<Vec<Command>> {
    scrolled(top, command, count, height).map(|top| vec![Command::ScrollTo(top)])
}
