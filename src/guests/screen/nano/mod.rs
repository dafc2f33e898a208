//! nano: keys in, a grid and file requests out. Source: the behaviour of GNU nano 7.2.
//!
//! The keys are here; `edit` changes the text, `prompt` asks questions, `search` finds and
//! replaces.

mod draw;
mod edit;
mod indent;
mod prompt;
mod search;
mod start;

use std::collections::VecDeque;

use self::edit::{Act, Step};
use self::prompt::{Prompt, Purpose, Question};
use self::search::Search;
pub(crate) use self::start::Arguments;
use self::start::Settings;
use crate::editor::{Editor, Request};
use crate::file::{Files, Format};
use crate::glyph::Tabs;
use crate::grid::{Grid, Size, Style};
use crate::key::{ENTER, ESC, Key, TAB};
use crate::text::{Line, Position, TEXT_MAX, Text, at};

/// How many keys a message stays for. Source: nano(1), at `--quickblank`.
const MESSAGE_KEYS: usize = 20;

#[derive(Clone, Debug)]
pub(crate) struct Nano {
    /// Its last line is always empty, and is not one of the file's.
    text: Text,
    name: Option<String>,
    /// The files that are opened when this one is closed.
    waiting: VecDeque<String>,
    format: Format,
    saved_version: Option<usize>,
    settings: Settings,

    cursor: Position,
    /// The cell that the cursor aims at when it moves up or down.
    aim: Option<usize>,
    mark: Option<Position>,
    size: Size,
    top: usize,

    /// What the changes that can be undone were.
    steps: VecDeque<Step>,
    /// What the last key did, if the same act of this key goes on with it.
    last_act: Option<Act>,
    cut: Vec<Line>,
    search: Search,

    prompt: Option<Prompt>,
    question: Option<Question>,
    is_showing_help: bool,
    /// Escape and then a key is the same as Alt with it.
    follows_escape: bool,
    pasted: Option<Vec<char>>,
    message: Option<Message>,
    request: Option<Request>,
}

#[derive(Clone, Debug)]
struct Message {
    text: String,
    style: Style,
    keys_left: usize,
}

impl Editor for Nano {
    fn press(&mut self, key: Key, files: &mut dyn Files) {
        let key = match (std::mem::take(&mut self.follows_escape), key) {
            (true, Key::Char(letter @ ' '..='~')) | (_, Key::Alt(letter)) => {
                Key::Alt(letter.to_ascii_lowercase())
            }
            _ => key,
        };
        if let Some(message) = &mut self.message {
            message.keys_left -= 1;
            self.message.take_if(|message| message.keys_left == 0);
        }

        match (&mut self.pasted, key) {
            (Some(pasted), Key::Char(letter)) => {
                return pasted.extend((pasted.len() <= TEXT_MAX).then_some(letter));
            }
            (Some(_), _) => self.end_paste(),
            (None, Key::PasteStart) => self.pasted = Some(Vec::new()),
            (None, ESC) => self.follows_escape = true,
            _ if self.is_showing_help => self.is_showing_help = false,
            _ if self.question.is_some() => self.answer(key, files),
            _ if self.prompt.is_some() => self.prompt_key(key, files),
            _ => self.main_key(key, files),
        }
        self.follow_cursor();
    }

    fn resize(&mut self, size: Size) {
        self.size = size;
        self.follow_cursor();
    }

    fn draw(&self) -> Grid {
        self.grid()
    }

    fn take_request(&mut self) -> Option<Request> {
        self.request.take()
    }

    fn take_work(&mut self) -> u64 {
        std::mem::take(&mut self.text.work)
    }

    fn held_bytes(&self) -> u64 {
        self.text.held_bytes()
    }
}

impl Nano {
    fn main_key(&mut self, key: Key, files: &mut dyn Files) {
        let last_act = self.last_act.take();
        if self.move_by(key) || self.toggle(key) {
            return;
        }

        self.aim = None;
        match key {
            Key::Ctrl('x') if self.is_modified() => self.question = Some(Question::Save),
            Key::Ctrl('x') => self.close(files),
            Key::Ctrl('g') => self.is_showing_help = true,
            Key::Ctrl('l') => self.request = Some(Request::Redraw),
            Key::Ctrl('z') => self.request = Some(Request::Suspend),
            Key::Ctrl('c') => self.say_location(),
            Key::Ctrl(letter @ ('w' | 'q')) => {
                self.search.is_backward = letter == 'q';
                self.ask(Purpose::Search, "");
            }
            Key::Alt(letter @ ('w' | 'q')) => self.find_next(letter == 'q'),
            Key::Ctrl('_') | Key::Alt('g') => self.ask(Purpose::GoTo, ""),
            Key::Alt('a') | Key::Ctrl('^') => {
                self.mark = self.mark.is_none().then_some(self.cursor);
                self.say(if self.mark.is_some() { "Mark Set" } else { "Mark Unset" });
            }
            Key::Alt('6' | '^') => self.cut(false, last_act),
            Key::Ctrl('t' | 'j')
            | Key::Alt('j' | 'v' | 'd' | 'b' | 'f' | 'p' | 'l' | 'm' | 'k' | ']' | ':' | ';') => {
                self.not_modelled(key)
            }
            _ if self.settings.is_view_only => self.warn("Key is invalid in view mode"),
            _ => self.edit_key(key, last_act, files),
        }
    }

    fn edit_key(&mut self, key: Key, last_act: Option<Act>, files: &mut dyn Files) {
        match key {
            Key::Ctrl('s') if let Some(name) = self.name.clone() => self.write(&name, false, files),
            Key::Ctrl('o' | 's') => self.ask_for_name(false),
            Key::Ctrl('r') | Key::Insert => self.ask(Purpose::Insert, ""),
            Key::Ctrl('\\') | Key::Alt('r') => self.ask(Purpose::SearchToReplace, ""),
            Key::Ctrl('k') => self.cut(true, last_act),
            Key::Alt('t') => self.cut_to_end(),
            Key::Ctrl('u') if self.cut.is_empty() => self.warn("Cutbuffer is empty"),
            Key::Ctrl('u') => self.insert(&self.cut.clone(), Act::Paste, None),
            Key::Alt('u') => self.travel(true),
            Key::Alt('e') => self.travel(false),
            Key::Alt('3') => self.comment(),
            Key::Alt('}') => self.shift(true),
            Key::Alt('{') | Key::BackTab => self.shift(false),
            TAB if self.mark.is_some_and(|mark| mark != self.cursor) => self.shift(true),
            TAB => {
                self.insert(&[self.tab_text(self.cursor_cell()).into()], Act::Addition, last_act)
            }
            ENTER => self.break_line(),
            Key::Backspace => self.erase(true, last_act),
            Key::Delete | Key::Ctrl('d') => self.erase(false, last_act),
            Key::Char(letter) => self.insert(&[[letter].into()], Act::Addition, last_act),
            _ => self.warn(&format!("Unbound key: {}", key_name(key))),
        }
    }

    /// Returns whether the key is one that moves the cursor.
    fn move_by(&mut self, key: Key) -> bool {
        let Position { line, .. } = self.cursor;
        let page = self.height().saturating_sub(2).max(1);
        let target = match key {
            Key::Up | Key::Ctrl('p') => return self.go_to_line(line.saturating_sub(1)),
            Key::Down | Key::Ctrl('n') => return self.go_to_line(line + 1),
            Key::PageUp | Key::Ctrl('y') if line >= page => {
                self.top = self.top.saturating_sub(page);
                return self.go_to_line(line - page);
            }
            Key::PageDown | Key::Ctrl('v') if line + page <= self.text.last() => {
                self.top += page;
                return self.go_to_line(line + page);
            }
            Key::Alt('\\' | '|') | Key::PageUp | Key::Ctrl('y') => at(0, 0),
            Key::Alt('/' | '?') | Key::PageDown | Key::Ctrl('v') => at(self.text.last(), 0),
            Key::Left | Key::Ctrl('b') => self.before(self.cursor),
            Key::Right | Key::Ctrl('f') => self.after(self.cursor),
            Key::Home | Key::Ctrl('a') => at(line, 0),
            Key::End | Key::Ctrl('e') => at(line, self.text.line(line).len()),
            Key::WordLeft | Key::Alt(' ') => self.word_start(Self::before),
            Key::WordRight | Key::Ctrl('@') => self.word_start(Self::after),
            _ => return false,
        };
        self.cursor = target;
        self.aim = None;
        true
    }

    fn go_to_line(&mut self, line: usize) -> bool {
        let aim = *self.aim.insert(self.aim.unwrap_or_else(|| self.cursor_cell()));
        let line = line.min(self.text.last());
        self.cursor = at(line, self.tabs().index_at(self.text.line(line), aim));
        true
    }

    fn before(&self, position: Position) -> Position {
        match (position.column, position.line.checked_sub(1)) {
            (0, Some(above)) => at(above, self.text.line(above).len()),
            (column, _) => at(position.line, column.saturating_sub(1)),
        }
    }

    fn after(&self, position: Position) -> Position {
        match self.text.letter(position) {
            Some(_) => at(position.line, position.column + 1),
            None => at(self.text.last().min(position.line + 1), 0),
        }
    }

    fn word_start(&self, step: fn(&Self, Position) -> Position) -> Position {
        let mut position = self.cursor;
        loop {
            let next = step(self, position);
            let is_word_start = self.text.letter(next).is_some_and(char::is_alphanumeric)
                && (next.column == 0
                    || !self.text.letter(self.before(next)).is_some_and(char::is_alphanumeric));
            if next == position || is_word_start {
                return next;
            }
            position = next;
        }
    }

    /// Returns whether the key is one that switches a setting.
    fn toggle(&mut self, key: Key) -> bool {
        let (is_on, name) = match key {
            Key::Alt('o') if self.is_yaml() => {
                self.warn("Current syntax determines Tab");
                return true;
            }
            Key::Alt('n' | '#') => (&mut self.settings.line_numbers, "Line numbering"),
            Key::Alt('i') => (&mut self.settings.autoindent, "Auto indent"),
            Key::Alt('o') => {
                (&mut self.settings.tabs_to_spaces, "Conversion of typed tabs to spaces")
            }
            Key::Alt('s' | '$') => {
                (&mut self.settings.soft_wrap, "Soft wrapping of overlong lines")
            }
            Key::Alt('c') => (&mut self.settings.constant_show, "Constant cursor position display"),
            Key::Alt('y') => (&mut self.settings.colours, "Color syntax highlighting"),
            _ => return false,
        };
        *is_on ^= true;

        let text = format!("{name} {}", if *is_on { "enabled" } else { "disabled" });
        self.say(&text);
        true
    }

    fn tabs(&self) -> Tabs {
        Tabs::Every(self.settings.tab_size)
    }

    fn cursor_cell(&self) -> usize {
        self.tabs().cell_of(self.text.line(self.cursor.line), self.cursor.column)
    }

    fn is_yaml(&self) -> bool {
        self.name.as_deref().is_some_and(crate::file::is_yaml)
    }

    fn is_modified(&self) -> bool {
        self.saved_version != Some(self.text.version())
    }

    fn say(&mut self, text: &str) {
        self.message =
            Some(Message { text: text.to_owned(), style: Style::REVERSE, keys_left: MESSAGE_KEYS });
    }

    fn warn(&mut self, text: &str) {
        self.message =
            Some(Message { text: text.to_owned(), style: Style::ERROR, keys_left: MESSAGE_KEYS });
    }

    fn not_modelled(&mut self, key: Key) {
        self.warn(&format!("podlab: its nano does not have {}", key_name(key)));
    }

    fn say_location(&mut self) {
        self.text.work += self.cursor.line as u64;
        self.say(&self.location());
    }
}

fn key_name(key: Key) -> String {
    match key {
        Key::Ctrl(letter) => format!("^{}", letter.to_ascii_uppercase()),
        Key::Alt(letter) => format!("M-{}", letter.to_ascii_uppercase()),
        _ => "this key".to_owned(),
    }
}

/// As in `1 line` and `2 lines`.
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
