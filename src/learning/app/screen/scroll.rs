//! The cursor in a list, and the visible part of a text.

use std::cell::Cell;

use crate::command::Command;

/// The lines that one step of the mouse wheel scrolls.
pub const WHEEL_LINES: usize = 3;

/// The first visible line, so that the cursor is visible, if possible in the middle.
#[must_use]
pub fn first(cursor: usize, count: usize, height: usize) -> usize {
    let last_first = count.saturating_sub(height);
    cursor.saturating_sub(height / 2).min(last_first)
}

/// The cursor after an action; `None` if the action does not move it.
#[must_use]
pub fn moved(cursor: usize, command: &Command, count: usize, page: usize) -> Option<usize> {
    let last = count.saturating_sub(1);
    let page = page.max(2) - 1;
    Some(match command {
        Command::Up => cursor.min(last).saturating_sub(1),
        Command::Down => (cursor + 1).min(last),
        Command::PageUp => cursor.min(last).saturating_sub(page),
        Command::PageDown => (cursor + page).min(last),
        Command::WheelUp => cursor.min(last).saturating_sub(WHEEL_LINES),
        Command::WheelDown => (cursor + WHEEL_LINES).min(last),
        Command::Select(index) => last.min(*index),
        Command::Top => 0,
        Command::Bottom => last,
        _ => return None,
    })
}

/// The first visible line of a text after an action; it stops when the last line is at the bottom.
#[must_use]
pub fn scrolled(top: usize, command: &Command, count: usize, height: usize) -> Option<usize> {
    // It names an entry, and a text has only lines.
    if matches!(command, Command::Select(_)) {
        return None;
    }

    let lines = count.saturating_sub(height) + 1;
    moved(top.min(lines - 1), command, lines, height)
}

/// A text that is scrolled by the lines with which it was last shown.
#[derive(Default)]
pub struct Scroll(pub Cell<Window>);

#[derive(Clone, Copy, Default)]
pub struct Window {
    pub top: usize,
    pub height: usize,
    pub count: usize,
    pub chosen: Option<usize>,
}

impl Scroll {
    /// Returns whether the command has scrolled.
    pub(super) fn handle(&mut self, command: &Command) -> bool {
        let window = self.0.get_mut();
        let top = scrolled(window.top, command, window.count, window.height);
        window.top = top.unwrap_or(window.top);
        top.is_some()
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
        assert_eq!(moved(4, &Command::Down, 5, 10), Some(4));
        assert_eq!(moved(9, &Command::Up, 0, 10), Some(0));
        assert_eq!(scrolled(0, &Command::Bottom, 30, 10), Some(20));
        assert_eq!(moved(0, &Command::Help, 5, 10), None);
    }
}
