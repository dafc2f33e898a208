//! Ctrl-R and Ctrl-S: searching the history while typing. Models readline's `isearch.c`.

use super::editor::{Editor, Mode};
use super::history::History;
use super::key::Key;

/// More characters are ignored.
const NEEDLE_MAX: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    Backward,
    Forward,
}

#[derive(Clone, Debug)]
pub(super) struct Search {
    needle: String,
    direction: Direction,
    has_failed: bool,
    /// Where Ctrl-G returns to.
    first_position: usize,
    first_cursor: usize,
}

/// Whether the match under the cursor counts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Start {
    Here,
    Beyond,
}

impl Editor {
    pub(super) fn start_search(&mut self, direction: Direction) {
        self.show_search(Search {
            needle: String::new(),
            direction,
            has_failed: false,
            first_position: self.position,
            first_cursor: self.line.cursor,
        });
    }

    pub(super) fn end_search(&mut self) {
        if let Mode::Searching(search) = std::mem::take(&mut self.mode) {
            self.finish_search(search);
        }
    }

    /// Returns a key that has ended the search and still has to do its own work.
    pub(super) fn search(
        &mut self,
        mut search: Search,
        key: Key,
        history: &History,
    ) -> Option<Key> {
        match key {
            Key::Char(letter) => self.lengthen(&mut search, &letter.to_string(), history),
            Key::Paste(text) => self.lengthen(&mut search, &text, history),
            Key::Ctrl('h') => {
                if search.needle.pop().is_none() {
                    self.ring();
                }
                self.find(&mut search, Start::Here, history);
            }
            Key::Ctrl(letter @ ('r' | 's')) => {
                let wanted = if letter == 'r' { Direction::Backward } else { Direction::Forward };
                let turns = std::mem::replace(&mut search.direction, wanted) != wanted;
                let start =
                    if turns || search.needle.is_empty() { Start::Here } else { Start::Beyond };
                if search.needle.is_empty() && !turns {
                    search.needle.clone_from(&self.last_search);
                }
                self.find(&mut search, start, history);
            }
            Key::Ctrl('g') => {
                self.recall(search.first_position, history);
                self.line.cursor = search.first_cursor.min(self.line.len());
                self.restore_prompt();
                return None;
            }
            key => {
                self.finish_search(search);
                return Some(key).filter(|key| *key != Key::Ctrl('j'));
            }
        }
        self.show_search(search);
        None
    }

    fn finish_search(&mut self, search: Search) {
        if !search.needle.is_empty() {
            self.last_search = search.needle;
        }
        self.restore_prompt();
    }

    fn lengthen(&mut self, search: &mut Search, text: &str, history: &History) {
        let room = NEEDLE_MAX.saturating_sub(search.needle.chars().count());
        search.needle.extend(text.chars().filter(|letter| !letter.is_control()).take(room));
        // What was not found is not found with more letters either.
        if search.has_failed {
            return self.ring();
        }
        self.find(search, Start::Here, history);
    }

    fn find(&mut self, search: &mut Search, start: Start, history: &History) {
        search.has_failed = !search.needle.is_empty() && !self.go_to_match(search, start, history);
        if search.has_failed {
            self.ring();
        }
    }

    fn go_to_match(&mut self, search: &Search, start: Start, history: &History) -> bool {
        let cursor = self.line.cursor;
        let skipped = usize::from(start == Start::Beyond);
        let range = match search.direction {
            Direction::Backward => 0..cursor + 1 - skipped,
            Direction::Forward => cursor + skipped..usize::MAX,
        };
        if self.find_in_line(search, range) {
            return true;
        }

        // An entry that is the same as the one shown would look as if nothing had happened.
        let shown = self.line.text();
        let is_match = |index: &usize| {
            history.get(*index).is_some_and(|text| text.contains(&search.needle) && text != shown)
        };
        let found = match search.direction {
            Direction::Backward => (0..self.position).rfind(is_match),
            Direction::Forward => (self.position + 1..history.len()).find(is_match),
        };

        let Some(position) = found else { return false };
        self.recall(position, history);
        self.find_in_line(search, 0..usize::MAX);
        true
    }

    /// Puts the cursor on the nearest match that begins in `range`.
    fn find_in_line(&mut self, search: &Search, range: std::ops::Range<usize>) -> bool {
        let needle: Vec<char> = search.needle.chars().collect();
        let letters = self.line.letters();
        let mut matches = (range.start..range.end.min(letters.len()))
            .filter(|at| letters[*at..].starts_with(&needle));
        let found = match search.direction {
            Direction::Backward => matches.next_back(),
            Direction::Forward => matches.next(),
        };

        self.line.cursor = found.unwrap_or(self.line.cursor);
        found.is_some()
    }

    fn show_search(&mut self, search: Search) {
        let failed = if search.has_failed { "failed " } else { "" };
        let reverse = if search.direction == Direction::Backward { "reverse-" } else { "" };
        let prompt = format!("({failed}{reverse}i-search)`{}': ", search.needle);
        self.display.restart(&prompt, self.display.size(), &mut self.out);
        self.mode = Mode::Searching(search);
    }
}
