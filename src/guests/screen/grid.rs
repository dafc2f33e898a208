//! A screen as a grid of cells, and the xterm sequences that make a terminal show it.

use std::fmt::Write;

use crate::glyph::{self, Tabs};

/// A client may claim any size. podlab's own limit.
const SIDE_MAX: usize = 1_000;
/// Fills the second cell of a wide character.
const COVERED: char = '\0';

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Size {
    pub(crate) columns: usize,
    pub(crate) rows: usize,
}

impl Size {
    /// Like ncurses, takes 80×24 for a terminal that does not know its size. The least size leaves
    /// every program a row and some columns for its text.
    pub(crate) fn new(columns: u16, rows: u16) -> Self {
        let (columns, rows) = if columns == 0 || rows == 0 { (80, 24) } else { (columns, rows) };
        Self {
            columns: usize::from(columns).clamp(20, SIDE_MAX),
            rows: usize::from(rows).clamp(5, SIDE_MAX),
        }
    }
}

/// Colours are numbers of xterm's palette.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Style {
    pub(crate) colour: Option<u8>,
    pub(crate) background: Option<u8>,
    pub(crate) is_bold: bool,
    pub(crate) is_underlined: bool,
    pub(crate) is_reverse: bool,
}

impl Style {
    pub(crate) const PLAIN: Self = Self {
        colour: None,
        background: None,
        is_bold: false,
        is_underlined: false,
        is_reverse: false,
    };
    pub(crate) const BOLD: Self = Self { is_bold: true, ..Self::PLAIN };
    pub(crate) const REVERSE: Self = Self { is_reverse: true, ..Self::PLAIN };
    pub(crate) const ERROR: Self = Self { background: Some(1), ..Self::coloured(15) };
    pub(crate) const FOUND: Self = Self { background: Some(3), ..Self::coloured(0) };
    pub(crate) const YELLOW: Self = Self::coloured(3);
    pub(crate) const BLUE: Self = Self::coloured(12);
    pub(crate) const MAGENTA: Self = Self::coloured(5);
    pub(crate) const CYAN: Self = Self::coloured(6);

    const fn coloured(colour: u8) -> Self {
        Self { colour: Some(colour), ..Self::PLAIN }
    }

    /// Follows the parameters of a sequence "select graphic rendition", as in `1;31`.
    pub(crate) fn select(&mut self, parameters: &str) {
        let mut numbers = parameters.split(';').map(|number| number.parse::<u8>().unwrap_or(0));
        while let Some(number) = numbers.next() {
            match number {
                0 => *self = Self::PLAIN,
                1 | 22 => self.is_bold = number == 1,
                4 | 24 => self.is_underlined = number == 4,
                7 | 27 => self.is_reverse = number == 7,
                30..=37 => self.colour = Some(number - 30),
                38 => self.colour = extended_colour(&mut numbers),
                39 => self.colour = None,
                40..=47 => self.background = Some(number - 40),
                48 => self.background = extended_colour(&mut numbers),
                49 => self.background = None,
                90..=97 => self.colour = Some(number - 82),
                100..=107 => self.background = Some(number - 92),
                _ => {}
            }
        }
    }

    fn write(self, out: &mut String) {
        out.push_str("\x1b[0");
        for (is_on, code) in
            [(self.is_bold, ";1"), (self.is_underlined, ";4"), (self.is_reverse, ";7")]
        {
            out.push_str(if is_on { code } else { "" });
        }
        for (colour, base) in [(self.colour, 30), (self.background, 40)] {
            let _infallible = match colour {
                Some(colour @ 0..8) => write!(out, ";{}", base + colour),
                Some(colour @ 8..16) => write!(out, ";{}", base + 52 + colour),
                Some(colour) => write!(out, ";{};5;{colour}", base + 8),
                None => Ok(()),
            };
        }
        out.push('m');
    }
}

/// Reads `5;N`, or `2;R;G;B`, for which it takes the nearest colour of the palette's cube.
fn extended_colour(numbers: &mut dyn Iterator<Item = u8>) -> Option<u8> {
    match numbers.next()? {
        5 => numbers.next(),
        _ => Some(16 + numbers.take(3).fold(0, |cube, part| cube * 6 + part / 43)),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    /// Never a control character: only [`Row::push`] makes cells.
    letter: char,
    pub(crate) style: Style,
}

impl Cell {
    pub(crate) const BLANK: Self = Self { letter: ' ', style: Style::PLAIN };

    pub(crate) fn letter(self) -> char {
        self.letter
    }
}

/// Cells from left to right, of any number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Row(pub(crate) Vec<Cell>);

impl Row {
    pub(crate) fn of(text: &str, style: Style) -> Self {
        let mut row = Self::default();
        row.print(text, style);
        row
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn print(&mut self, text: &str, style: Style) {
        for letter in text.chars() {
            self.push(letter, style, Tabs::Visible);
        }
    }

    pub(crate) fn push(&mut self, letter: char, style: Style, tabs: Tabs) {
        let width = tabs.width(letter, self.len());
        if letter == '\t' && tabs != Tabs::Visible {
            self.pad(self.len() + width, style);
        } else if let Some(text) = glyph::substitute(letter) {
            self.0.extend(text.chars().map(|letter| Cell { letter, style }));
        } else {
            self.0.push(Cell { letter, style });
            self.0.extend((width == 2).then_some(Cell { letter: COVERED, style }));
        }
    }

    /// Fills a shorter row with blanks.
    pub(crate) fn pad(&mut self, width: usize, style: Style) {
        self.0.resize(width.max(self.len()), Cell { letter: ' ', style });
    }

    /// At most `width` cells from `start`. Half a wide character becomes `<` or `>`.
    pub(crate) fn part(&self, start: usize, width: usize) -> Self {
        let mut cells: Vec<Cell> = self.0.iter().skip(start).take(width).copied().collect();
        if let Some(first) = cells.first_mut().filter(|cell| cell.letter == COVERED) {
            first.letter = '<';
        }
        let is_cut = self.0.get(start + width).is_some_and(|cell| cell.letter == COVERED);
        if let Some(last) = cells.last_mut().filter(|_| is_cut) {
            last.letter = '>';
        }
        Self(cells)
    }

    /// Where each row of the screen begins if this one is wrapped. Wide characters stay whole.
    pub(crate) fn breaks(&self, width: usize) -> Vec<usize> {
        let mut starts = vec![0];
        let mut start = 0;
        while let Some(next) = self.0.get(start + width) {
            start += width - usize::from(next.letter == COVERED && width > 1);
            starts.push(start);
        }
        starts
    }

    pub(crate) fn wrapped(&self, width: usize) -> Vec<Self> {
        self.breaks(width).into_iter().map(|start| self.part(start, width)).collect()
    }

    /// The text with its styles, as a terminal takes it. It leaves the style plain.
    pub(crate) fn write(&self, out: &mut String) {
        let mut style = Style::PLAIN;
        for cell in self.0.iter().filter(|cell| cell.letter != COVERED) {
            if cell.style != style {
                style = cell.style;
                style.write(out);
            }
            out.push(cell.letter);
        }
        if style != Style::PLAIN {
            out.push_str("\x1b[m");
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Grid {
    size: Size,
    rows: Vec<Row>,
    cursor_row: usize,
    cursor_column: usize,
}

impl Grid {
    pub(crate) fn new(size: Size) -> Self {
        Self { size, rows: vec![Row::default(); size.rows], cursor_row: 0, cursor_column: 0 }
    }

    /// What does not fit is left out.
    pub(crate) fn set(&mut self, index: usize, row: &Row) {
        if let Some(place) = self.rows.get_mut(index) {
            *place = row.part(0, self.size.columns);
        }
    }

    pub(crate) fn place_cursor(&mut self, row: usize, column: usize) {
        self.cursor_row = row.min(self.size.rows - 1);
        self.cursor_column = column.min(self.size.columns - 1);
    }

    /// What turns a terminal that shows `shown` into this one: only the rows that differ.
    pub(crate) fn changes(&self, shown: Option<&Self>) -> String {
        let mut out = String::new();
        if shown == Some(self) {
            return out;
        }

        let blank = Self::new(self.size);
        let shown = shown.filter(|shown| shown.size == self.size).unwrap_or_else(|| {
            out.push_str("\x1b[m\x1b[H\x1b[2J");
            &blank
        });
        for (index, (row, before)) in self.rows.iter().zip(&shown.rows).enumerate() {
            if row != before {
                let _infallible = write!(out, "\x1b[{}H", index + 1);
                row.write(&mut out);
                // After a full row the cursor is still on its last cell, which must stay.
                if row.len() < before.len() {
                    out.push_str("\x1b[K");
                }
            }
        }

        let _infallible = write!(out, "\x1b[{};{}H", self.cursor_row + 1, self.cursor_column + 1);
        out
    }
}
