//! `less`: keys in, a grid out. Source: less(1) and the behaviour of less 590.

mod draw;
mod options;

use regex::Regex;

pub(super) use self::options::Options;
use super::content::{Content, compile};
use crate::editor::Field;
use crate::grid::{Row, Size, Style};
use crate::key::{ENTER, ESC, Key};

/// Keys that are remembered while input is awaited.
const DEFERRED_MAX: usize = 256;
/// The cells of a line number with its blank.
const GUTTER: usize = 8;
/// How many patterns the arrow keys bring back. Source: `LESSHISTSIZE` in less(1).
const HISTORY_MAX: usize = 100;
/// The commands that less has and podlab lacks. Source: `less --help`.
const OTHER_COMMANDS: &str = "&v!|smM'EJKYVtT_+{}()[]";
const HELP: &str = "q quit, Space/b page, j/k line, g/G start/end, / ? n N search, F follow";

/// A row of the screen: a line, and which of its wrapped parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    line: usize,
    part: usize,
}

#[derive(Clone, Debug, Default)]
enum Entry {
    #[default]
    Command,
    Number(usize),
    Pattern {
        is_forward: bool,
        count: usize,
        field: Field,
        /// How far the arrow keys have gone back in the history.
        age: usize,
    },
    /// After `-` or `:`.
    Prefix(char),
}

/// What cannot be done before more input has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Goal {
    Line(usize),
    Percent(usize),
    End,
    Follow,
    Match { from: usize, count: usize },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wish {
    Quit,
    NextFile,
    PreviousFile,
    Redraw,
}

/// What the prompt says about the file.
#[derive(Clone, Debug, Default)]
pub(super) struct Title {
    pub(super) name: Option<String>,
    /// As in `(file 1 of 2)`.
    pub(super) rank: Option<String>,
    pub(super) next: Option<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Less {
    pub(crate) content: Content,
    pub(super) options: Options,
    pub(super) size: Size,
    title: Title,
    top: Place,
    left: usize,
    entry: Entry,
    goal: Option<Goal>,
    deferred: Vec<Key>,
    /// The rows that space and `d` move, once `z` or `d` has had a number.
    page: Option<usize>,
    half_page: Option<usize>,
    /// The patterns as they were typed. The last one is searched for.
    history: Vec<String>,
    pattern: Option<Regex>,
    /// Whether the pattern began with `!`, which asks for the lines without it.
    is_inverted: bool,
    is_backward: bool,
    is_highlight_off: bool,
    /// The name is in the prompt until the first command.
    is_first_prompt: bool,
    pub(super) message: Option<String>,
    pub(crate) wish: Option<Wish>,
}

impl Less {
    pub(crate) fn new(options: Options, size: Size) -> Self {
        Self {
            content: Content::default(),
            options,
            size,
            title: Title::default(),
            top: Place::default(),
            left: 0,
            entry: Entry::Command,
            goal: None,
            deferred: Vec::new(),
            page: None,
            half_page: None,
            history: Vec::new(),
            pattern: None,
            is_inverted: false,
            is_backward: false,
            is_highlight_off: false,
            is_first_prompt: true,
            message: None,
            wish: None,
        }
    }

    /// Begins to show another input, and runs the commands of `+`.
    pub(super) fn open(&mut self, title: Title) {
        self.content = Content::default();
        self.title = title;
        self.top = Place::default();

        for key in std::mem::take(&mut self.options.first_keys) {
            self.press(key);
        }
        self.is_first_prompt = true;
    }

    fn height(&self) -> usize {
        self.size.rows - 1
    }

    /// Like a real one it reads little beyond the screen, so an endless pipe waits for it.
    pub(crate) fn wants_input(&self) -> bool {
        !self.content.is_complete
            && (self.goal.is_some() || self.content.settled() <= self.top.line + 2 * self.size.rows)
    }

    pub(super) fn is_following(&self) -> bool {
        self.goal == Some(Goal::Follow)
    }

    /// All rows, if they are known to fit on one screen.
    pub(super) fn single_screen(&self) -> Option<Vec<Row>> {
        (self.content.is_complete && self.last_top() == Place::default()).then(|| self.shown().0)
    }

    /// Whether it may yet turn out that all fits on one screen.
    pub(super) fn is_short_so_far(&self) -> bool {
        !self.content.is_complete && self.last_top() == Place::default()
    }

    fn rows(&self, line: usize) -> Vec<Row> {
        let pattern = self.pattern.as_ref().filter(|_| !self.is_highlight_off && !self.is_inverted);
        let row = self.content.row(line, pattern, self.options.has_colours);
        let width = self.size.columns - if self.options.has_numbers { GUTTER } else { 0 };

        let mut rows = if self.options.chops || self.left > 0 {
            vec![row.part(self.left, width)]
        } else {
            row.wrapped(width)
        };
        if rows.len() == 1 && row.len() > self.left + width {
            rows[0] = row.part(self.left, width - 1);
            rows[0].print(">", Style::REVERSE);
        }
        if self.options.has_numbers {
            for row in &mut rows {
                row.0.splice(..0, Row::of(&format!("{:7} ", line + 1), Style::BOLD).0);
            }
        }
        rows
    }

    /// The rows on the screen, and the line after them.
    fn shown(&self) -> (Vec<Row>, usize) {
        let mut rows = Vec::new();
        let mut line = self.top.line;
        while line < self.content.len() && rows.len() < self.height() {
            let hidden = if line == self.top.line { self.top.part } else { 0 };
            rows.extend(self.rows(line).into_iter().skip(hidden));
            line += 1;
        }
        rows.truncate(self.height());
        (rows, line)
    }

    fn above(&self, mut place: Place, mut count: usize) -> Place {
        while count > place.part && place.line > 0 {
            count -= place.part;
            place = Place { line: place.line - 1, part: self.rows(place.line - 1).len() };
        }
        Place { part: place.part.saturating_sub(count), ..place }
    }

    /// The top of the last screen.
    fn last_top(&self) -> Place {
        self.above(Place { line: self.content.len(), part: 0 }, self.height())
    }

    fn is_at_end(&self) -> bool {
        self.content.is_complete && self.top >= self.last_top()
    }

    fn scroll_down(&mut self, count: usize) {
        if self.is_at_end() && self.options.quits_at_end {
            self.wish = Some(if self.title.next.is_some() { Wish::NextFile } else { Wish::Quit });
        }

        let last = self.last_top().max(self.top);
        let mut place = Place { part: self.top.part + count, ..self.top };
        while place < last
            && let rows = self.rows(place.line).len()
            && place.part >= rows
        {
            place = Place { line: place.line + 1, part: place.part - rows };
        }
        self.top = place.min(last);
    }

    pub(crate) fn press(&mut self, key: Key) {
        let is_interrupt = matches!(key, Key::Ctrl('c' | 'x'));
        if self.goal.is_some() && !is_interrupt && key != Key::Char('q') {
            let is_kept = self.deferred.len() < DEFERRED_MAX && !self.is_following();
            return self.deferred.extend(is_kept.then_some(key));
        }
        self.goal = None;
        self.is_first_prompt = false;
        if self.message.take().is_some() && matches!(key, ENTER | Key::Char(' ')) || is_interrupt {
            self.entry = Entry::Command;
            return self.deferred.clear();
        }

        match (std::mem::take(&mut self.entry), key) {
            (Entry::Pattern { is_forward, count, field, .. }, ENTER) => {
                self.search_typed(&field.string(), is_forward, count)
            }
            (Entry::Pattern { field, .. }, Key::Backspace) if field.text.is_empty() => {}
            (Entry::Pattern { .. }, ESC) => {}
            (Entry::Pattern { is_forward, count, mut field, mut age }, _) => {
                self.edit_pattern(key, &mut field, &mut age);
                self.entry = Entry::Pattern { is_forward, count, field, age };
            }
            (Entry::Prefix(prefix), Key::Char(letter)) => self.prefixed(prefix, letter),
            (Entry::Prefix(_), _) => {}
            (Entry::Number(number), Key::Backspace) if number > 9 => {
                self.entry = Entry::Number(number / 10);
            }
            (Entry::Number(number), _) => self.command(key, Some(number)),
            (Entry::Command, _) => self.command(key, None),
        }
        self.pursue();
    }

    fn edit_pattern(&self, key: Key, field: &mut Field, age: &mut usize) {
        match key {
            Key::Up => *age = self.history.len().min(*age + 1),
            Key::Down => *age = age.saturating_sub(1),
            Key::Ctrl('u') => *age = 0,
            _ => return field.press(key),
        }
        *field = Field::new(self.history.get(self.history.len() - *age).map_or("", String::as_str));
    }

    fn command(&mut self, key: Key, number: Option<usize>) {
        // Some commands keep their number for the next time.
        let kept = number.filter(|rows| *rows > 0);
        match key {
            Key::Char('z' | 'w') => self.page = kept.or(self.page),
            Key::Char('d' | 'u') | Key::Ctrl('d' | 'u') => self.half_page = kept.or(self.half_page),
            _ => {}
        }

        let count = number.unwrap_or(1).max(1);
        let page = kept.or(self.page).unwrap_or(self.height());
        let half = self.half_page.unwrap_or(self.size.rows.div_ceil(2));
        let sideways = number.unwrap_or(self.size.columns / 2);
        match key {
            Key::Char(digit @ '0'..='9') => {
                self.entry = Entry::Number(
                    99_999_999.min(number.unwrap_or(0) * 10 + usize::from(digit as u8 - b'0')),
                );
            }
            Key::Char(' ' | 'f' | 'z') | Key::Ctrl('f' | 'v') | Key::PageDown => {
                self.scroll_down(page)
            }
            Key::Char('j' | 'e' | '\r') | Key::Ctrl('n' | 'e' | 'j') | Key::Down => {
                self.scroll_down(count)
            }
            Key::Char('d') | Key::Ctrl('d') => self.scroll_down(half),
            Key::Char('b' | 'w') | Key::Ctrl('b') | Key::Alt('v') | Key::PageUp => {
                self.top = self.above(self.top, page)
            }
            Key::Char('k' | 'y') | Key::Ctrl('p' | 'y' | 'k') | Key::Up => {
                self.top = self.above(self.top, count)
            }
            Key::Char('u') | Key::Ctrl('u') => self.top = self.above(self.top, half),
            Key::Right => self.left = (self.left + sideways).min(1 << 20),
            Key::Left => self.left = self.left.saturating_sub(sideways),
            Key::Char('G' | '>') | Key::End if number.is_none() => self.goal = Some(Goal::End),
            Key::Char('g' | '<' | 'G' | '>') | Key::Home | Key::End => {
                self.goal = Some(Goal::Line(count - 1))
            }
            Key::Char('p' | '%') => self.goal = Some(Goal::Percent(number.unwrap_or(0).min(100))),
            Key::Char('F') => self.goal = Some(Goal::Follow),
            Key::Char(sign @ ('/' | '?')) => {
                let field = Field::default();
                self.entry = Entry::Pattern { is_forward: sign == '/', count, field, age: 0 };
            }
            Key::Char(letter @ ('n' | 'N')) => {
                self.search(self.is_backward == (letter == 'N'), count, true)
            }
            Key::Alt('u') => self.is_highlight_off ^= true,
            Key::Char(prefix @ ('-' | ':' | 'Z')) => self.entry = Entry::Prefix(prefix),
            Key::Char('=') | Key::Ctrl('g') => self.message = Some(self.long_prompt()),
            Key::Char('h' | 'H') => self.message = Some(HELP.to_owned()),
            Key::Char('r' | 'R') | Key::Ctrl('l' | 'r') => self.wish = Some(Wish::Redraw),
            Key::Char('q' | 'Q') => self.wish = Some(Wish::Quit),
            Key::Char(letter) if OTHER_COMMANDS.contains(letter) => {
                self.not_modelled(&letter.to_string())
            }
            _ => {}
        }
    }

    fn not_modelled(&mut self, command: &str) {
        self.message = Some(format!("podlab: its less does not have {command}"));
    }

    fn prefixed(&mut self, prefix: char, letter: char) {
        match (prefix, letter) {
            (':', 'q' | 'Q') | ('Z', 'Z') => self.wish = Some(Wish::Quit),
            (':', 'n') => self.wish = Some(Wish::NextFile),
            (':', 'p') => self.wish = Some(Wish::PreviousFile),
            (':', 'f') => self.message = Some(self.long_prompt()),
            ('-', _) if let Some(message) = self.options.toggle(letter) => {
                self.message = Some(message.to_owned());
                self.top.part = 0;
                self.compile();
            }
            _ => self.not_modelled(&format!("{prefix}{letter}")),
        }
    }

    fn compile(&mut self) {
        let Some(typed) = self.history.last() else { return };
        let source = typed.trim_prefix('!');
        self.is_inverted = source != typed;
        self.pattern = compile(source, self.options.ignores_case(source));
    }

    fn search_typed(&mut self, source: &str, is_forward: bool, count: usize) {
        self.is_backward = !is_forward;
        if !source.is_empty() {
            self.history.retain(|earlier| earlier != source);
            self.history.push(source.to_owned());
            self.history.drain(..self.history.len().saturating_sub(HISTORY_MAX));
            self.compile();
        }
        self.search(is_forward, count, source.is_empty());
    }

    fn is_match(&self, line: usize) -> bool {
        let pattern = self.pattern.as_ref().expect("a search has a pattern");
        self.content.matches(line, pattern, self.options.has_colours) != self.is_inverted
    }

    /// A new search includes the screen; a repeated one begins beside its top line.
    fn search(&mut self, is_forward: bool, count: usize, is_repeated: bool) {
        self.is_highlight_off = false;
        if self.pattern.is_none() {
            let text = if self.history.is_empty() {
                "No previous regular expression"
            } else {
                "Invalid pattern"
            };
            return self.message = Some(text.to_owned());
        }
        if is_forward {
            return self.goal =
                Some(Goal::Match { from: self.top.line + usize::from(is_repeated), count });
        }

        let lines = (0..if is_repeated { self.top.line } else { self.shown().1 }).rev();
        match lines.filter(|line| self.is_match(*line)).nth(count - 1) {
            Some(line) => self.top = Place { line, part: 0 },
            None => self.message = Some("Pattern not found".to_owned()),
        }
    }

    /// Goes on with what waited for input.
    pub(crate) fn pursue(&mut self) {
        let is_complete = self.content.is_complete;
        match self.goal.take() {
            None => return,
            Some(Goal::Line(line)) if line < self.content.settled() => {
                self.top = Place { line, part: 0 }
            }
            Some(Goal::Line(line)) if is_complete => {
                let text = format!("Cannot seek to line number {}", line + 1);
                self.message = (line > 0).then_some(text);
            }
            Some(Goal::End) if is_complete => self.top = self.last_top(),
            Some(Goal::Percent(percent)) if is_complete => {
                let line = self.content.line_at(self.content.size() * percent / 100);
                self.top = if line < self.content.len() {
                    Place { line, part: 0 }
                } else {
                    self.last_top()
                };
            }
            Some(Goal::Match { from, count }) => self.find_forward(from, count),
            Some(Goal::Follow) => {
                self.top = self.last_top();
                self.goal = Some(Goal::Follow);
            }
            waiting => self.goal = waiting,
        }

        if self.goal.is_none() {
            for key in std::mem::take(&mut self.deferred) {
                self.press(key);
            }
        }
    }

    fn find_forward(&mut self, from: usize, mut count: usize) {
        let end = self.content.settled();
        for line in (from..end).filter(|line| self.is_match(*line)) {
            count -= 1;
            if count == 0 {
                return self.top = Place { line, part: 0 };
            }
        }

        if self.content.is_complete {
            self.message = Some("Pattern not found".to_owned());
        } else {
            self.goal = Some(Goal::Match { from: from.max(end), count });
        }
    }
}
