//! Draws the last line of the prompt and the edited text, and after a change only what follows it.
//!
//! Rows are counted from that of the prompt, since nobody knows where on the screen it stands. Of a
//! text that is taller than the screen, the part around the cursor is shown.

use unicode_width::UnicodeWidthChar;

use super::line::Line;

/// What `\[` and `\]` become in a prompt. Source: readline's `RL_PROMPT_START_IGNORE`.
pub(super) const INVISIBLE_START: char = '\x01';
pub(super) const INVISIBLE_END: char = '\x02';
pub(super) const CLEAR_SCREEN: &str = "\x1b[H\x1b[2J";
const TAB_STOP: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Size {
    pub(super) columns: usize,
    pub(super) rows: usize,
}

impl Default for Size {
    fn default() -> Self {
        Self { columns: 80, rows: 24 }
    }
}

impl Size {
    /// A terminal that does not know its size reports zeros. A wide character needs two columns.
    pub(super) fn new(columns: u16, rows: u16) -> Self {
        if columns == 0 || rows == 0 {
            return Self::default();
        }
        Self { columns: usize::from(columns.max(2)), rows: usize::from(rows.max(2)) }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Place {
    row: usize,
    column: usize,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Display {
    size: Size,
    prompt: String,
    /// Where the prompt ends, and then each character. Empty until the prompt has been drawn.
    places: Vec<Place>,
    /// How many characters have been drawn.
    drawn: usize,
    /// The terminal's cursor.
    at: Place,
    /// The rows before this one have left the screen.
    top: usize,
    /// The last row with something in it; `None` before anything is drawn.
    bottom: Option<usize>,
}

impl Display {
    /// For a cursor at the start of an empty row.
    pub(super) fn new(prompt: &str, size: Size) -> Self {
        Self { size, prompt: prompt.to_owned(), ..Self::default() }
    }

    pub(super) fn size(&self) -> Size {
        self.size
    }

    /// Erases what was drawn. The next refresh draws it with this prompt and size.
    pub(super) fn restart(&mut self, prompt: &str, size: Size, out: &mut String) {
        if self.bottom.is_some() {
            self.move_to(Place { row: self.top, column: self.at.column }, out);
            out.push_str("\r\x1b[J");
        }
        *self = Self::new(prompt, size);
    }

    pub(super) fn resize(&mut self, size: Size, out: &mut String) {
        let prompt = std::mem::take(&mut self.prompt);
        self.restart(&prompt, size, out);
    }

    pub(super) fn refresh(&mut self, line: &mut Line, out: &mut String) {
        let mut changed = line.take_change();
        if self.places.is_empty() {
            self.draw_prompt(out);
            self.places.push(self.at);
            changed = Some(0);
        }

        let letters = line.letters();
        if let Some(from) = changed {
            self.lay_out(letters, from);
        }

        let target = self.cursor_place(letters, line.cursor);
        let stale = changed.filter(|from| *from < self.drawn);
        if target.row < self.top || stale.is_some_and(|from| self.places[from].row < self.top) {
            self.scroll_back(target, out);
        } else if let Some(from) = stale {
            self.move_to(self.places[from], out);
            out.push_str(if self.bottom == Some(self.at.row) { "\x1b[K" } else { "\x1b[J" });
            self.bottom = Some(self.at.row);
            self.drawn = from;
        }

        self.draw_rest(letters, target, out);
        self.move_to(target, out);
    }

    /// Goes to the start of the row below the text, which is all drawn. `ending` follows the text.
    pub(super) fn leave(&mut self, line: &mut Line, ending: &str, out: &mut String) {
        let cursor = line.cursor;
        line.cursor = line.len();
        self.refresh(line, out);
        line.cursor = cursor;

        // A text that fills its last row, or ends with a newline, has taken the cursor there.
        let is_below = self.at.column == 0 && self.at.row > 0;
        if !is_below || !ending.is_empty() {
            out.push_str(ending);
            out.push('\n');
        } else if let Some((last, Some(width @ 1..=2))) =
            line.letters().last().map(|it| (it, it.width()))
            && !last.is_control()
        {
            // The terminal has joined the full row with the next, and would take the output for more of
            // the line. Erasing the row's end parts them.
            let column = self.size.columns - width;
            out.push_str(&format!("\x1b[A\x1b[{column}C\x1b[K{last}\n"));
        }
        *self = Self::new(&self.prompt, self.size);
    }

    fn pen(&self, place: Place) -> Pen {
        Pen { place, columns: self.size.columns, is_at_margin: false, out: String::new() }
    }

    /// Takes over what a pen has written.
    fn lift(&mut self, mut pen: Pen, out: &mut String) {
        pen.leave_margin();
        out.push_str(&pen.out);
        self.at = pen.place;
        self.bottom = Some(self.at.row);
        self.top = self.top.max((self.at.row + 1).saturating_sub(self.size.rows));
    }

    fn draw_prompt(&mut self, out: &mut String) {
        let mut pen = self.pen(Place::default());
        pen.put_prompt(&self.prompt);
        self.lift(pen, out);
    }

    fn lay_out(&mut self, letters: &[char], from: usize) {
        self.places.truncate(from + 1);
        let mut pen = self.pen(self.places[from]);
        for letter in &letters[from..] {
            pen.put(*letter);
            self.places.push(pen.place);
        }
    }

    fn cursor_place(&self, letters: &[char], cursor: usize) -> Place {
        let place = self.places[cursor];
        let is_wide = letters.get(cursor).is_some_and(|letter| letter.width() == Some(2));
        if is_wide && place.column + 1 == self.size.columns {
            return Place { row: place.row + 1, column: 0 };
        }
        place
    }

    /// Empties the screen, to draw the rows that end with that of `target`.
    fn scroll_back(&mut self, target: Place, out: &mut String) {
        out.push_str("\x1b[H\x1b[J");
        self.top = (target.row + 1).saturating_sub(self.size.rows);
        if self.top <= self.places[0].row {
            self.top = 0;
            self.drawn = 0;
            return self.draw_prompt(out);
        }

        self.drawn = self.places.partition_point(|place| place.row < self.top);
        self.drawn = self.drawn.min(self.places.len() - 1);
        self.at = Place { row: self.top, column: 0 };
        self.bottom = Some(self.top);
    }

    /// Draws as much as fits on the screen, which scrolls only to bring `target` into it.
    fn draw_rest(&mut self, letters: &[char], target: Place, out: &mut String) {
        let last_row = target.row.max(self.top + self.size.rows - 1);
        let following = self.places[self.drawn + 1..].iter();
        let count = following.take_while(|place| place.row <= last_row).count();
        if count == 0 {
            return;
        }

        self.move_to(self.places[self.drawn], out);
        let mut pen = self.pen(self.at);
        for letter in &letters[self.drawn..self.drawn + count] {
            pen.put(*letter);
        }
        self.drawn += count;
        self.lift(pen, out);
    }

    fn move_to(&mut self, to: Place, out: &mut String) {
        let from = std::mem::replace(&mut self.at, to);
        if to.row != from.row {
            let direction = if to.row < from.row { 'A' } else { 'B' };
            out.push_str(&format!("\x1b[{}{direction}", to.row.abs_diff(from.row)));
        }

        let distance = to.column.abs_diff(from.column);
        match distance {
            0 => {}
            _ if to.column > from.column => out.push_str(&format!("\x1b[{distance}C")),
            1 => out.push('\x08'),
            _ => out.push_str(&format!("\x1b[{distance}D")),
        }
    }
}

/// Writes characters, and knows where a terminal puts them.
struct Pen {
    place: Place,
    columns: usize,
    /// A row has just been filled. A terminal stays in it until the next character comes.
    is_at_margin: bool,
    out: String,
}

impl Pen {
    fn put(&mut self, letter: char) {
        match letter {
            '\n' => {
                self.leave_margin();
                self.out.push('\n');
                self.place = Place { row: self.place.row + 1, column: 0 };
            }
            '\t' => {
                let column = self.place.column;
                for _ in 0..(TAB_STOP - column % TAB_STOP).min(self.columns - column) {
                    self.put_cells(' ', 1);
                }
            }
            '\0'..='\x1f' | '\x7f' => {
                self.put_cells('^', 1);
                self.put_cells(char::from(letter as u8 ^ 0x40), 1);
            }
            _ => match letter.width() {
                Some(0) => self.out.push(letter),
                Some(width @ (1 | 2)) => self.put_cells(letter, width),
                _ => self.put_cells(char::REPLACEMENT_CHARACTER, 1),
            },
        }
    }

    fn put_cells(&mut self, letter: char, width: usize) {
        if self.place.column + width > self.columns {
            self.put_cells(' ', 1);
        }

        self.out.push(letter);
        self.place.column += width;
        self.is_at_margin = self.place.column == self.columns;
        if self.is_at_margin {
            self.place = Place { row: self.place.row + 1, column: 0 };
        }
    }

    fn leave_margin(&mut self) {
        if std::mem::take(&mut self.is_at_margin) {
            self.out.push_str(" \r");
        }
    }

    /// Unlike readline, it also knows that a colour takes no room if `\[ \]` was forgotten.
    fn put_prompt(&mut self, prompt: &str) {
        let mut rest = prompt;
        while let Some(letter) = rest.chars().next() {
            rest = &rest[letter.len_utf8()..];
            match letter {
                INVISIBLE_START => {
                    let (invisible, after) = rest.split_once(INVISIBLE_END).unwrap_or((rest, ""));
                    self.out.push_str(invisible);
                    rest = after;
                }
                INVISIBLE_END => {}
                '\x1b' => {
                    let (sequence, after) = rest.split_at(sequence_length(rest));
                    self.out.push(letter);
                    self.out.push_str(sequence);
                    rest = after;
                }
                '\r' => {
                    self.leave_margin();
                    self.out.push(letter);
                    self.place.column = 0;
                }
                '\x07' => self.out.push(letter),
                _ => self.put(letter),
            }
        }
    }
}

/// The bytes after an escape that belong to a control sequence or a window title.
fn sequence_length(text: &str) -> usize {
    let last = match text.as_bytes() {
        [b'[', rest @ ..] => rest.iter().position(|byte| (b'@'..=b'~').contains(byte)),
        [b']', rest @ ..] => rest.iter().position(|byte| *byte == 0x07),
        _ => None,
    };
    last.map_or(0, |last| last + 2)
}

/// A prompt as a terminal gets it.
pub(super) fn printable(prompt: &str) -> String {
    prompt.replace([INVISIBLE_START, INVISIBLE_END], "")
}
