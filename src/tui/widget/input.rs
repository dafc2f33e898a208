//! A line of text that the user edits.

use crate::event::{KeyCode, KeyEvent};
use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

/// A line of text that is being edited.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Input {
    graphemes: Vec<String>,
    /// The number of graphemes before the cursor.
    cursor: usize,
}

impl Input {
    /// A line that contains `text`, with the cursor at its end.
    #[must_use]
    pub fn of(text: &str) -> Self {
        let graphemes: Vec<String> = text.graphemes(true).map(str::to_owned).collect();
        Self { cursor: graphemes.len(), graphemes }
    }

    #[must_use]
    pub fn text(&self) -> String {
        self.graphemes.concat()
    }

    /// The text before the cursor.
    #[must_use]
    pub fn before(&self) -> String {
        self.graphemes[..self.cursor].concat()
    }

    /// Inserts text at the cursor; line breaks become spaces.
    pub fn insert(&mut self, text: &str) {
        self.paste(&text.replace(['\n', '\r'], " "));
    }

    /// Inserts text at the cursor and keeps line breaks, for callers that accept several lines. They are shown as spaces.
    pub fn paste(&mut self, text: &str) {
        let mut all = self.before();
        all.push_str(&text.replace("\r\n", "\n").replace('\r', "\n").replace('\t', " "));
        let behind = self.graphemes[self.cursor..].concat();
        self.cursor = all.graphemes(true).count();
        all.push_str(&behind);
        self.graphemes = all.graphemes(true).map(str::to_owned).collect();
    }

    /// Removes `start` from the beginning of the line, if it is there.
    pub fn drop_start(&mut self, start: &str) {
        if self.text().starts_with(start) {
            let count = start.graphemes(true).count();
            self.graphemes.drain(..count);
            self.cursor = self.cursor.saturating_sub(count);
        }
    }

    /// Handles a key; returns whether the text has changed.
    pub fn key(&mut self, key: &KeyEvent) -> bool {
        let is_ctrl = key.modifiers.ctrl;
        match key.code {
            KeyCode::Char('a') if is_ctrl => self.cursor = 0,
            KeyCode::Char('e') if is_ctrl => self.cursor = self.graphemes.len(),
            KeyCode::Char('u') if is_ctrl => {
                self.graphemes.drain(..self.cursor);
                self.cursor = 0;
                return true;
            }
            KeyCode::Char('k') if is_ctrl => {
                self.graphemes.truncate(self.cursor);
                return true;
            }
            KeyCode::Char('w') if is_ctrl => return self.delete_word(),
            KeyCode::Char(_) if is_ctrl => {}
            KeyCode::Char(letter) => {
                self.insert(&letter.to_string());
                return true;
            }
            KeyCode::Backspace if self.cursor > 0 => {
                self.cursor -= 1;
                self.graphemes.remove(self.cursor);
                return true;
            }
            KeyCode::Delete if self.cursor < self.graphemes.len() => {
                self.graphemes.remove(self.cursor);
                return true;
            }
            KeyCode::Left => self.cursor = self.cursor.saturating_sub(1),
            KeyCode::Right => self.cursor = (self.cursor + 1).min(self.graphemes.len()),
            KeyCode::Home => self.cursor = 0,
            KeyCode::End => self.cursor = self.graphemes.len(),
            _ => {}
        }
        false
    }

    fn delete_word(&mut self) -> bool {
        let is_blank = |grapheme: &String| grapheme.trim().is_empty();
        let mut start = self.cursor;
        while start > 0 && is_blank(&self.graphemes[start - 1]) {
            start -= 1;
        }
        while start > 0 && !is_blank(&self.graphemes[start - 1]) {
            start -= 1;
        }
        let changed = start < self.cursor;
        self.graphemes.drain(start..self.cursor);
        self.cursor = start;
        changed
    }

    /// The first visible grapheme, and the column of the cursor.
    fn start(&self, columns: usize) -> (usize, usize) {
        let mut start = 0;
        let before = |start: usize| self.graphemes[start..self.cursor].concat().width();
        while before(start) >= columns.max(1) && start < self.cursor {
            start += 1;
        }
        (start, before(start))
    }

    /// Whether the beginning of the line is scrolled away.
    #[must_use]
    pub fn is_scrolled(&self, columns: usize) -> bool {
        self.start(columns).0 > 0
    }

    /// The visible part of the line, and the column of the cursor in it.
    #[must_use]
    pub fn window(&self, columns: usize) -> (String, usize) {
        let (start, column) = self.start(columns);
        let mut shown = String::new();
        for grapheme in &self.graphemes[start..] {
            if shown.width() + grapheme.width() > columns {
                break;
            }
            shown.push_str(if grapheme == "\n" { " " } else { grapheme });
        }
        (shown, column)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::event::KeyModifiers;

    #[test]
    fn the_line_scrolls_with_the_cursor_and_counts_wide_characters_twice() {
        let mut input = Input::of("get 節點");
        assert_eq!(input.window(20), ("get 節點".to_owned(), 8));
        input.key(&KeyEvent::new(KeyCode::Backspace, KeyModifiers::NONE));
        assert_eq!(input.text(), "get 節");
        input.key(&KeyEvent::new(KeyCode::Char('w'), KeyModifiers::CONTROL));
        assert_eq!(input.text(), "get ");
        input.insert("pods -A");
        assert_eq!(input.window(6).1, 5);
    }
}
