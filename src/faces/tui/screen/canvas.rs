//! An area to write on by column and row. Whatever lies outside it is left out.

use ratatui::buffer::Buffer;
use ratatui::layout::Rect;
use ratatui::style::Style;

use podlab_app::picture::ink::Ink;
use podlab_app::picture::phrase::Phrase;

use crate::matrix::palette;
use crate::matrix::palette::InkStyle;
use crate::theme::Theme;
use crate::widget::text;

pub(super) struct Canvas<'a> {
    pub(super) theme: Theme,
    pub(super) area: Rect,
    buffer: &'a mut Buffer,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(theme: Theme, area: Rect, buffer: &'a mut Buffer) -> Self {
        Self { theme, area: area.intersection(buffer.area), buffer }
    }

    pub(super) fn put(&mut self, x: u16, y: u16, words: &str, style: Style) {
        text::put_at(self.buffer, self.area, (x, y), words, style);
    }

    /// Writes a symbol, or the one that stands for it in ASCII.
    pub(super) fn mark(&mut self, x: u16, y: u16, symbols: [&'static str; 2], ink: Ink) {
        self.put(x, y, self.theme.pick(symbols[0], symbols[1]), ink.style(self.theme));
    }

    /// Writes the first wording that fits between `x` and the right edge.
    pub(super) fn say(&mut self, x: u16, y: u16, phrase: Phrase) {
        let area = self.area;
        if x < area.width && y < area.height {
            let phrase = phrase.fit(area.width - x, self.theme.symbols());
            palette::paint(&phrase, self.theme, area.x + x, area.y + y, area.right(), self.buffer);
        }
    }

    /// Wraps a text into `rows` rows from `y` on. The last one is cut if that is not enough.
    pub(super) fn paragraph(&mut self, y: u16, rows: u16, words: &str, ink: Ink) {
        let lines = text::wrap(words, usize::from(self.area.width.max(1)));
        for (row, line) in (0..rows).zip(&lines) {
            let is_cut = row + 1 == rows && lines.len() > usize::from(rows);
            let line = if is_cut { lines[usize::from(row)..].join(" ") } else { line.clone() };
            self.say(0, y + row, ink.say(line));
        }
    }

    /// The cells of a row on the screen.
    pub(super) fn row(&self, y: u16) -> Rect {
        Rect { y: self.area.y.saturating_add(y), height: 1, ..self.area }.intersection(self.area)
    }

    pub(super) fn shade(&mut self, cells: Rect, style: Style) {
        self.buffer.set_style(cells, style);
    }
}
