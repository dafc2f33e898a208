//! `less`: keys in, a grid out. Source: less(1) and the behaviour of less 590.

use regex::Regex;

use super::content::{Content, compile};
use super::less_options::Options;
use crate::editor::Field;
use crate::grid::{Grid, Row, Size, Style};
use crate::key::{ENTER, ESC, Key};

/// Keys that are remembered while input is awaited.
const DEFERRED_MAX: usize = 256;
/// The cells of a line number with its blank.
const GUTTER: usize = 8;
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
    source: String,
    pattern: Option<Regex>,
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
            source: String::new(),
            pattern: None,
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
        let pattern = self.pattern.as_ref().filter(|_| !self.is_highlight_off);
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
            rows.extend(self.rows(line).into_iter().skip(if line == self.top.line {
                self.top.part
            } else {
                0
            }));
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
            self.wish = Some(Wish::Quit);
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
            (Entry::Pattern { is_forward, count, field }, ENTER) => {
                self.search_typed(&field.string(), is_forward, count)
            }
            (Entry::Pattern { field, .. }, Key::Backspace) if field.text.is_empty() => {}
            (Entry::Pattern { .. }, ESC) => {}
            (Entry::Pattern { is_forward, count, mut field }, _) => {
                field.press(key);
                self.entry = Entry::Pattern { is_forward, count, field };
            }
            (Entry::Prefix(prefix), Key::Char(letter)) => self.prefixed(prefix, letter),
            (Entry::Prefix(_), _) => {}
            (entry, _) => self
                .command(key, if let Entry::Number(number) = entry { Some(number) } else { None }),
        }
        self.pursue();
    }

    fn command(&mut self, key: Key, number: Option<usize>) {
        let count = number.unwrap_or(1).max(1);
        let page = number.unwrap_or(self.height());
        let half = number.unwrap_or(self.size.rows.div_ceil(2));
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
                self.entry =
                    Entry::Pattern { is_forward: sign == '/', count, field: Field::default() }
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
            Key::Char(letter @ ('&' | 'v' | '!' | '|' | 's' | 'm' | '\'' | 'E')) => {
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
        if !self.source.is_empty() {
            self.pattern = compile(&self.source, self.options.ignores_case(&self.source));
        }
    }

    fn search_typed(&mut self, source: &str, is_forward: bool, count: usize) {
        self.is_backward = !is_forward;
        if !source.is_empty() {
            source.clone_into(&mut self.source);
            self.compile();
        }
        self.search(is_forward, count, source.is_empty());
    }

    /// A new search includes the screen; a repeated one begins beside its top line.
    fn search(&mut self, is_forward: bool, count: usize, is_repeated: bool) {
        self.is_highlight_off = false;
        let Some(pattern) = &self.pattern else {
            let text = if self.source.is_empty() {
                "No previous regular expression"
            } else {
                "Invalid pattern"
            };
            return self.message = Some(text.to_owned());
        };
        if is_forward {
            return self.goal =
                Some(Goal::Match { from: self.top.line + usize::from(is_repeated), count });
        }

        let lines = (0..if is_repeated { self.top.line } else { self.shown().1 }).rev();
        match lines
            .filter(|line| self.content.matches(*line, pattern, self.options.has_colours))
            .nth(count - 1)
        {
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
            Some(Goal::Line(_) | Goal::End) if is_complete => self.top = self.last_top(),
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
        let pattern = self.pattern.as_ref().expect("a search has a pattern");
        let end = self.content.settled();
        for line in (from..end)
            .filter(|line| self.content.matches(*line, pattern, self.options.has_colours))
        {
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

    fn long_prompt(&self) -> String {
        let end = self.shown().1;
        let offset = self.content.start(end);
        let name = self.title.name.as_ref().map_or_else(String::new, |name| format!("{name} "));
        let first = self.top.line + 1;
        if !self.content.is_complete {
            return format!("{name}lines {first}-{end} byte {offset}");
        }

        let size = self.content.size();
        let share = if self.is_at_end() {
            "(END)".to_owned()
        } else {
            format!("{}%", (offset * 100 + size / 2) / size)
        };
        format!("{name}lines {first}-{end}/{} byte {offset}/{size} {share}", self.content.len())
    }

    fn prompt(&self) -> Row {
        if let Some(message) = &self.message {
            return Row::of(&format!("{message}  (press RETURN)"), Style::REVERSE);
        }
        match self.entry {
            _ if self.is_following() => {
                return Row::of("Waiting for data... (interrupt to abort)", Style::REVERSE);
            }
            Entry::Number(number) => return Row::of(&format!(":{number}"), Style::PLAIN),
            Entry::Prefix(prefix) => return Row::of(&prefix.to_string(), Style::PLAIN),
            _ => {}
        }

        let mut words: Vec<String> = Vec::new();
        if self.is_first_prompt {
            words.extend(self.title.name.iter().chain(&self.title.rank).cloned());
        }
        if self.is_at_end() {
            words.push("(END)".to_owned());
            words.extend(self.title.next.as_ref().map(|next| format!("- Next: {next}")));
        }
        if words.is_empty() {
            Row::of(":", Style::PLAIN)
        } else {
            Row::of(&words.join(" "), Style::REVERSE)
        }
    }

    pub(crate) fn draw(&self) -> Grid {
        let mut grid = Grid::new(self.size);
        let mut rows = self.shown().0;
        rows.resize(
            self.height(),
            Row::of(if self.content.is_complete { "~" } else { "" }, Style::BOLD),
        );
        for (index, row) in rows.iter().enumerate() {
            grid.set(index, row);
        }

        if let Entry::Pattern { is_forward, field, .. } = &self.entry {
            field.draw(
                if *is_forward { "/" } else { "?" },
                Style::PLAIN,
                self.height(),
                self.size,
                &mut grid,
            );
        } else {
            let prompt = self.prompt();
            grid.set(self.height(), &prompt);
            grid.place_cursor(self.height(), prompt.len());
        }
        grid
    }
}
