//! What each key does to the line. Source: readline's `emacs_standard_keymap` and
//! `emacs_meta_keymap`.

use std::ops::Range;

use super::display::{CLEAR_SCREEN, Display, Size, printable};
use super::history::History;
use super::history_expansion::words_of;
use super::key::{Decoder, Key};
use super::line::{LINE_MAX, Line};
use super::listing::Listing;
use super::search::{Direction, Search};

/// Source: readline's `DEFAULT_MAX_KILLS`.
const KILLS_MAX: usize = 10;
/// History entries whose changes are kept while the user looks at others.
const DRAFTS_MAX: usize = 16;

/// What the shell has to do after a key.
#[derive(Debug)]
pub(super) enum Action {
    Accept(String),
    Complete,
    Interrupt,
    Eof,
}

#[derive(Clone, Debug, Default)]
pub(super) enum Mode {
    #[default]
    Typing,
    AfterCtrlX,
    Searching(Search),
    Listing(Listing),
}

/// What the last key did, for the keys that continue it.
#[derive(Clone, Debug, Default)]
enum Previous {
    #[default]
    Other,
    Kill,
    /// It inserted the kill that is `age` from the newest.
    Yank {
        range: Range<usize>,
        age: usize,
    },
    /// It inserted the last word of the history entry `index`.
    LastWord {
        range: Range<usize>,
        index: usize,
    },
}

#[derive(Clone, Debug, Default)]
pub(super) struct Editor {
    decoder: Decoder,
    /// With all its lines.
    prompt: String,
    pub(super) line: Line,
    pub(super) display: Display,
    pub(super) mode: Mode,
    previous: Previous,
    /// The index of the line in the history; a new line is one past its end.
    pub(super) position: usize,
    drafts: Vec<(usize, Line)>,
    /// The newest comes last.
    kills: Vec<Vec<char>>,
    pub(super) last_search: String,
    /// For the terminal.
    pub(super) out: String,
}

impl Editor {
    /// Starts a new line.
    pub(super) fn begin(&mut self, prompt: String, size: Size, history: &History) {
        self.prompt = prompt;
        self.line = Line::default();
        self.mode = Mode::Typing;
        self.previous = Previous::Other;
        self.position = history.len();
        self.drafts.clear();
        self.draw_anew(size);
    }

    /// Prints the first lines of the prompt, and leaves the last to the next refresh.
    pub(super) fn draw_anew(&mut self, size: Size) {
        let (head, last) = split_prompt(&self.prompt);
        self.out.push_str(&printable(head));
        self.display = Display::new(last, size);
    }

    /// Puts the prompt back after a search has replaced it.
    pub(super) fn restore_prompt(&mut self) {
        self.display.restart(split_prompt(&self.prompt).1, self.display.size(), &mut self.out);
    }

    pub(super) fn resize(&mut self, size: Size) {
        if size != self.display.size() {
            self.display.resize(size, &mut self.out);
        }
    }

    /// Brings the screen up to date.
    pub(super) fn refresh(&mut self) {
        if !matches!(self.mode, Mode::Listing(_)) {
            self.display.refresh(&mut self.line, &mut self.out);
        }
    }

    /// Called when no more keys are waiting. Only then is an escape known to be a key of its own.
    pub(super) fn rest(&mut self) {
        if matches!(self.mode, Mode::Searching(_)) && self.decoder.take_lone_escape() {
            self.end_search();
        }
        self.refresh();
    }

    /// Goes below the line, after printing `ending`.
    pub(super) fn leave(&mut self, ending: &str) {
        if let Mode::Listing(_) = std::mem::take(&mut self.mode) {
            self.out.push_str(ending);
            return self.out.push('\n');
        }
        self.display.leave(&mut self.line, ending, &mut self.out);
    }

    pub(super) fn ring(&mut self) {
        self.out.push('\x07');
    }

    pub(super) fn press(&mut self, byte: u8, history: &History) -> Option<Action> {
        let key = self.decoder.push(byte)?;
        if key == Key::Ctrl('c') {
            return Some(Action::Interrupt);
        }

        let previous = std::mem::take(&mut self.previous);
        match std::mem::take(&mut self.mode) {
            Mode::Typing => return self.edit(key, previous, history),
            Mode::AfterCtrlX if key == Key::Ctrl('u') => self.undo(),
            Mode::AfterCtrlX => self.ring(),
            Mode::Listing(listing) => self.answer(listing, &key),
            Mode::Searching(search) => {
                let key = self.search(search, key, history)?;
                return self.edit(key, previous, history);
            }
        }
        None
    }

    fn edit(&mut self, key: Key, previous: Previous, history: &History) -> Option<Action> {
        let cursor = self.line.cursor;
        let end = self.line.len();
        match key {
            Key::Char(letter) => self.replace(cursor..cursor, &[letter]),
            Key::Paste(text) => self.replace_text(cursor..cursor, &text),
            Key::OverlongPaste => self.refuse_length(),
            Key::Ctrl('j' | 'm') => return Some(self.accept()),
            Key::Ctrl('i') => return Some(Action::Complete),
            Key::Ctrl('d') if end == 0 => return Some(Action::Eof),
            Key::Alt('#') => {
                self.replace(0..0, &['#']);
                return Some(self.accept());
            }

            Key::Ctrl('a') => self.line.cursor = 0,
            Key::Ctrl('e') => self.line.cursor = end,
            Key::Ctrl('b') if cursor > 0 => self.line.cursor = self.line.previous(cursor),
            Key::Ctrl('f') if cursor < end => self.line.cursor = self.line.next(cursor),
            Key::Alt('b') => self.line.cursor = self.line.word_start(),
            Key::Alt('f') => self.line.cursor = self.line.word_end(),

            Key::Ctrl('h') if cursor > 0 => self.replace(self.line.previous(cursor)..cursor, &[]),
            Key::Ctrl('d') | Key::Delete if cursor < end => {
                self.replace(cursor..self.line.next(cursor), &[]);
            }
            Key::Ctrl('k') => self.kill(cursor..end, &previous),
            Key::Ctrl('u') => self.kill(0..cursor, &previous),
            Key::Ctrl('w') => self.kill(self.line.field_start()..cursor, &previous),
            Key::Alt('d') => self.kill(cursor..self.line.word_end(), &previous),
            Key::AltBackspace => self.kill(self.line.word_start()..cursor, &previous),
            Key::Ctrl('y') => self.yank(cursor..cursor, 0),
            Key::Alt('y') => match previous {
                Previous::Yank { range, age } => self.yank(range, age + 1),
                _ => self.ring(),
            },
            Key::Ctrl('t') => self.transpose(),
            Key::Alt(case @ ('c' | 'l' | 'u')) => self.change_case(case),
            Key::Ctrl('_') => self.undo(),
            Key::Alt('r') => while self.line.undo() {},

            Key::Ctrl('p') if self.position > 0 => self.recall(self.position - 1, history),
            Key::Ctrl('n') if self.position < history.len() => {
                self.recall(self.position + 1, history);
            }
            Key::Alt('<') => self.recall(0, history),
            Key::Alt('>') => self.recall(history.len(), history),
            Key::Alt('.' | '_') => self.yank_last_word(previous, history),
            Key::Ctrl('r') => self.start_search(Direction::Backward),
            Key::Ctrl('s') => self.start_search(Direction::Forward),

            Key::Ctrl('l') => {
                self.out.push_str(CLEAR_SCREEN);
                self.draw_anew(self.display.size());
            }
            Key::Ctrl('x') => self.mode = Mode::AfterCtrlX,
            // These are signals, which a shell at its prompt ignores.
            Key::Ctrl('z' | '\\') => {}
            _ => self.ring(),
        }
        None
    }

    fn accept(&mut self) -> Action {
        self.leave("");
        Action::Accept(self.line.text())
    }

    pub(super) fn replace_text(&mut self, range: Range<usize>, text: &str) {
        self.replace(range, &text.chars().collect::<Vec<_>>());
    }

    fn replace(&mut self, range: Range<usize>, text: &[char]) {
        if text.len() > range.len() && self.line.len() - range.len() + text.len() > LINE_MAX {
            return self.refuse_length();
        }
        self.line.replace(range, text);
    }

    /// The line is dropped, since with a piece missing it could be another command.
    fn refuse_length(&mut self) {
        self.line = Line::new("");
        self.leave("");
        self.out.push_str(&format!("podlab: a line or a paste is limited to {LINE_MAX} bytes\n"));
        self.draw_anew(self.display.size());
    }

    fn undo(&mut self) {
        if !self.line.undo() {
            self.ring();
        }
    }

    /// Kills in a row are yanked as one.
    fn kill(&mut self, range: Range<usize>, previous: &Previous) {
        let continues = matches!(previous, Previous::Kill);
        let is_backward = range.start < self.line.cursor;
        let killed = self.line.replace(range, &[]);
        match self.kills.last_mut().filter(|_| continues) {
            Some(last) if is_backward => *last = [&killed[..], &last[..]].concat(),
            Some(last) => last.extend(killed),
            None if killed.is_empty() => return,
            None => self.kills.push(killed),
        }

        if self.kills.len() > KILLS_MAX {
            self.kills.remove(0);
        }
        self.previous = Previous::Kill;
    }

    fn yank(&mut self, range: Range<usize>, age: usize) {
        let Some(text) = self.kills.iter().rev().cycle().nth(age).cloned() else {
            return self.ring();
        };
        self.replace(range, &text);
        let range = self.line.cursor.saturating_sub(text.len())..self.line.cursor;
        self.previous = Previous::Yank { range, age: age % self.kills.len() };
    }

    /// Each repetition goes back by one more entry.
    fn yank_last_word(&mut self, previous: Previous, history: &History) {
        let (range, after) = match previous {
            Previous::LastWord { range, index } => (range, index),
            _ => (self.line.cursor..self.line.cursor, self.position),
        };

        let entry = after.checked_sub(1).and_then(|index| history.get(index));
        let word = entry.and_then(|entry| words_of(entry).pop()).unwrap_or_default();
        if word.is_empty() {
            self.ring();
        }
        self.replace_text(range, word);
        let range = self.line.cursor.saturating_sub(word.chars().count())..self.line.cursor;
        self.previous = Previous::LastWord { range, index: after.saturating_sub(1) };
    }

    /// Drags the character before the cursor forward; at the end, swaps the last two.
    fn transpose(&mut self) {
        let end = self.line.next(self.line.cursor);
        let middle = self.line.previous(end);
        if middle == 0 {
            return self.ring();
        }

        let start = self.line.previous(middle);
        let letters = self.line.letters();
        let swapped = [&letters[middle..end], &letters[start..middle]].concat();
        self.replace(start..end, &swapped);
    }

    /// `case` is the key: upper, lower, or capitalized.
    fn change_case(&mut self, case: char) {
        let range = self.line.cursor..self.line.word_end();
        let mut changed = Vec::new();
        let mut is_first = true;
        for letter in &self.line.letters()[range.clone()] {
            if case == 'u' || (case == 'c' && is_first) {
                changed.extend(letter.to_uppercase());
            } else {
                changed.extend(letter.to_lowercase());
            }
            is_first &= !letter.is_alphanumeric();
        }
        self.replace(range, &changed);
    }

    /// Shows another entry of the history, as it was left.
    pub(super) fn recall(&mut self, position: usize, history: &History) {
        if position == self.position {
            return;
        }

        let mut line = match self.drafts.iter().position(|(own, _)| *own == position) {
            Some(index) => self.drafts.remove(index).1,
            None => Line::new(history.get(position).unwrap_or_default()),
        };
        line.cursor = line.len();
        line.mark_changed(0);

        let left = std::mem::replace(&mut self.line, line);
        if left.is_edited() && self.drafts.len() < DRAFTS_MAX {
            self.drafts.push((self.position, left));
        }
        self.position = position;
    }
}

/// The lines before the last, and the last.
pub(super) fn split_prompt(prompt: &str) -> (&str, &str) {
    prompt.split_at(prompt.rfind('\n').map_or(0, |end| end + 1))
}
