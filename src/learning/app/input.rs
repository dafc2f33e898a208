//! A line of text that the user edits.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

use crate::key::{KeyCode, KeyEvent};

/// Longer than any name or selector.
const SEARCH_BYTES_MAX: usize = 1024;

/// A line of text that is being edited. It may be megabytes long: keys and frames look only at the
/// text around the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Input {
    text: String,
    /// The number of bytes before the cursor.
    cursor: usize,
}

impl Input {
    pub fn of(text: &str) -> Self {
        Self { text: text.to_owned(), cursor: text.len() }
    }

    pub fn text(&self) -> String {
        self.text.clone()
    }

    pub fn as_str(&self) -> &str {
        &self.text
    }

    pub fn search_text(&self) -> String {
        self.text[..self.text.floor_char_boundary(SEARCH_BYTES_MAX)].to_owned()
    }

    pub fn insert(&mut self, text: &str) {
        self.paste(&text.replace(['\n', '\r'], " "));
    }

    pub fn paste(&mut self, text: &str) {
        let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\t', " ");
        self.text.insert_str(self.cursor, &text);
        self.cursor += text.len();
    }

    pub fn key(&mut self, key: &KeyEvent) -> bool {
        let is_ctrl = key.modifiers.ctrl;
        match key.code {
            KeyCode::Char('a') if is_ctrl => self.cursor = 0,
            KeyCode::Char('e') if is_ctrl => self.cursor = self.text.len(),
            KeyCode::Char('u') if is_ctrl => return self.delete(0..self.cursor),
            KeyCode::Char('k') if is_ctrl => return self.delete(self.cursor..self.text.len()),
            KeyCode::Char('w') if is_ctrl => return self.delete(self.start_of_word()..self.cursor),
            KeyCode::Char(_) if is_ctrl => {}
            KeyCode::Char(letter) => {
                self.insert(&letter.to_string());
                return true;
            }
            KeyCode::Backspace => return self.delete(self.left()..self.cursor),
            KeyCode::Delete => return self.delete(self.cursor..self.right()),
            KeyCode::Left => self.cursor = self.left(),
            KeyCode::Right => self.cursor = self.right(),
            KeyCode::Home => self.cursor = 0,
            KeyCode::End => self.cursor = self.text.len(),
            _ => {}
        }
        false
    }

    fn delete(&mut self, range: Range<usize>) -> bool {
        self.cursor = range.start;
        self.text.drain(range).next().is_some()
    }

    fn left(&self) -> usize {
        self.cursor - self.text[..self.cursor].graphemes(true).next_back().map_or(0, str::len)
    }

    fn right(&self) -> usize {
        self.cursor + self.text[self.cursor..].graphemes(true).next().map_or(0, str::len)
    }

    fn start_of_word(&self) -> usize {
        self.text[..self.cursor]
            .trim_end()
            .trim_end_matches(|letter: char| !letter.is_whitespace())
            .len()
    }

    fn start(&self, columns: usize) -> (usize, usize) {
        let mut start = self.cursor;
        let mut column = 0;
        for grapheme in self.text[..self.cursor].graphemes(true).rev() {
            if column + grapheme.width() >= columns.max(1) {
                break;
            }
            start -= grapheme.len();
            column += grapheme.width();
        }
        (start, column)
    }

    pub fn window(&self, columns: usize) -> (String, usize) {
        let (start, column) = self.start(columns);

        let mut shown = String::new();
        let mut used = 0;
        for grapheme in self.text[start..].graphemes(true) {
            used += grapheme.width();
            if used > columns {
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
    use crate::key::KeyModifiers;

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
