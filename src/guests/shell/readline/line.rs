//! The text that is being edited, with its cursor and what can be undone.

use std::ops::Range;

use unicode_width::UnicodeWidthChar;

/// Characters in a line, and bytes in a paste.
pub(super) const LINE_MAX: usize = 1_000_000;
/// Typed characters that are undone together. Source: readline's `rl_insert_text`.
const UNDO_GROUP: usize = 20;

#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    letters: Vec<char>,
    pub(super) cursor: usize,
    /// The first character that differs from what was drawn.
    changed_from: Option<usize>,
    edits: Vec<Edit>,
    /// The edits and their characters.
    undo_size: usize,
}

#[derive(Clone, Debug)]
struct Edit {
    inserted: Range<usize>,
    removed: Vec<char>,
}

impl Line {
    pub(super) fn new(text: &str) -> Self {
        let letters: Vec<char> = text.chars().collect();
        Self { cursor: letters.len(), letters, changed_from: Some(0), ..Self::default() }
    }

    pub(super) fn letters(&self) -> &[char] {
        &self.letters
    }

    pub(super) fn len(&self) -> usize {
        self.letters.len()
    }

    pub(super) fn text(&self) -> String {
        self.letters.iter().collect()
    }

    pub(super) fn is_edited(&self) -> bool {
        !self.edits.is_empty()
    }

    pub(super) fn take_change(&mut self) -> Option<usize> {
        self.changed_from.take()
    }

    pub(super) fn mark_changed(&mut self, from: usize) {
        self.changed_from = Some(self.changed_from.map_or(from, |earlier| earlier.min(from)));
    }

    /// Leaves the cursor after the new text, and returns the old.
    pub(super) fn replace(&mut self, range: Range<usize>, text: &[char]) -> Vec<char> {
        if range.is_empty() && text.is_empty() {
            return Vec::new();
        }

        let inserted = range.start..range.start + text.len();
        let removed = self.splice(range, text);
        if self.undo_size > 2 * LINE_MAX {
            self.edits.clear();
            self.undo_size = 0;
        }

        let is_typed = removed.is_empty() && text.len() == 1;
        match self.edits.last_mut() {
            Some(last)
                if is_typed
                    && last.removed.is_empty()
                    && last.inserted.end == inserted.start
                    && last.inserted.len() < UNDO_GROUP =>
            {
                last.inserted.end = inserted.end;
            }
            _ => {
                self.undo_size += 1 + removed.len();
                self.edits.push(Edit { inserted, removed: removed.clone() });
            }
        }
        removed
    }

    /// Returns whether there was something to undo.
    pub(super) fn undo(&mut self) -> bool {
        let Some(Edit { inserted, removed }) = self.edits.pop() else { return false };
        self.undo_size -= 1 + removed.len();
        self.splice(inserted, &removed);
        true
    }

    fn splice(&mut self, range: Range<usize>, text: &[char]) -> Vec<char> {
        self.mark_changed(range.start);
        self.cursor = range.start + text.len();
        self.letters.splice(range, text.iter().copied()).collect()
    }

    /// Where the character before `at` begins. Accents go with their letter.
    pub(super) fn previous(&self, at: usize) -> usize {
        self.back_over(at, is_accent).saturating_sub(1)
    }

    pub(super) fn next(&self, at: usize) -> usize {
        self.forward_over((at + 1).min(self.len()), is_accent)
    }

    /// The start of the word of letters and digits before the cursor.
    pub(super) fn word_start(&self) -> usize {
        self.back_over(self.back_over(self.cursor, |letter| !is_in_word(letter)), is_in_word)
    }

    pub(super) fn word_end(&self) -> usize {
        self.forward_over(self.forward_over(self.cursor, |letter| !is_in_word(letter)), is_in_word)
    }

    /// Like [`Self::word_start`], for words that only blanks divide.
    pub(super) fn field_start(&self) -> usize {
        self.back_over(self.back_over(self.cursor, is_blank), |letter| !is_blank(letter))
    }

    fn back_over(&self, at: usize, skips: fn(char) -> bool) -> usize {
        at - self.letters[..at].iter().rev().take_while(|letter| skips(**letter)).count()
    }

    fn forward_over(&self, at: usize, skips: fn(char) -> bool) -> usize {
        at + self.letters[at..].iter().take_while(|letter| skips(**letter)).count()
    }
}

fn is_accent(letter: char) -> bool {
    !letter.is_control() && letter.width() == Some(0)
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || is_accent(letter)
}

fn is_blank(letter: char) -> bool {
    letter == ' ' || letter == '\t'
}
