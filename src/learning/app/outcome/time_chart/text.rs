//! A chart as lines of text, which can be read without colour and in ASCII.

use super::{Label, Look, NOTE_COLUMNS_MAX, Piece, Row, TimeChart};
use crate::locale::Locale;
use crate::outcome::report::Sentence;
use crate::symbols::{Meaning, Symbols};
use crate::text::{cut, fit, pod_name, width};

/// The blanks before the name, before the lane and before the note.
pub(super) const GAPS: usize = 6;

impl TimeChart {
    /// Where the lanes begin in a line.
    #[must_use]
    pub fn first_column(&self) -> usize {
        self.name_columns + 4
    }

    /// Each line in parts of one colour.
    #[must_use]
    pub fn lines(&self, symbols: Symbols) -> Vec<Vec<Sentence>> {
        let margin = " ".repeat(self.first_column());
        let mut lines =
            vec![vec![Sentence::new(margin.clone() + &marks(&self.marks), Meaning::Accent)]];
        lines.extend(self.rows.iter().map(|row| self.line(row, symbols)));
        lines.push(vec![Sentence::new(margin + &self.axis(symbols), Meaning::Muted)]);
        lines
    }

    /// Explains the signs that these charts use.
    #[must_use]
    pub fn legend(charts: &[&Self], locale: &Locale, symbols: Symbols) -> Vec<Sentence> {
        let mut parts = Vec::new();
        for Piece { look, label, .. } in Self::keys(charts, locale) {
            parts.push(Sentence::new(format!("  {}", sign(look, symbols)), look.meaning()));
            parts.push(Sentence::new(format!(" {label}"), Meaning::Muted));
        }
        parts
    }

    /// The signs of these rows that have no label to explain them, such as `═ stopping`.
    #[must_use]
    pub fn unlabelled_signs(
        &self,
        rows: &[Row],
        locale: &Locale,
        symbols: Symbols,
    ) -> Vec<Sentence> {
        let pieces = rows.iter().flat_map(|row| &row.pieces);
        let is_bare =
            |look| pieces.clone().any(|piece| piece.look == look && shown_label(piece).is_empty());
        let keys = Self::keys(&[self], locale).into_iter().filter(|key| is_bare(key.look));
        let explained = |key: Piece| {
            Sentence::new(
                format!("{} {}", self.sign(key.look, symbols), key.label),
                key.look.meaning(),
            )
        };
        keys.map(explained).collect()
    }

    fn sign(&self, look: Look, symbols: Symbols) -> &'static str {
        sign(if self.is_live && look == Look::Full { Look::Ready } else { look }, symbols)
    }

    fn drawn(&self, piece: &Piece, follows_another: bool, symbols: Symbols) -> [Sentence; 3] {
        let (sign, meaning) = (self.sign(piece.look, symbols), piece.look.meaning());
        let is_steady = piece.look == Look::Steady;
        let has_tick = is_steady && follows_another && !self.is_live;
        let first = if has_tick { symbols.pick("├", "+") } else { sign };
        let label = shown_label(piece);
        [
            Sentence::new(first.to_owned(), meaning),
            Sentence::new(label.to_owned(), if is_steady { Meaning::Text } else { meaning }),
            Sentence::new(sign.repeat(piece.cells - 1 - width(label)), meaning),
        ]
    }

    fn line(&self, row: &Row, symbols: Symbols) -> Vec<Sentence> {
        let ellipsis = symbols.ellipsis();
        let indent = if row.is_pod { "  " } else { "" };
        let node = if row.heading_columns() <= self.name_columns { &*row.node } else { "" };
        let room = self.name_columns.saturating_sub(indent.len() + width(node));
        let name = fit(&pod_name(&row.name, room, ellipsis), room, ellipsis);

        let mut parts = vec![
            Sentence::new(format!("  {indent}{name}"), Meaning::Text),
            Sentence::new(format!("{node}  "), Meaning::Muted),
        ];
        for (index, piece) in row.pieces.iter().enumerate() {
            let is_blank_end = piece.look == Look::Empty
                && piece.label.is_empty()
                && index + 1 == row.pieces.len()
                && row.note.is_empty();
            if !is_blank_end {
                parts.extend(self.drawn(piece, index > 0, symbols));
            }
        }
        if !row.note.is_empty() {
            parts.push(Sentence::new(
                format!("  {}", cut(&row.note, NOTE_COLUMNS_MAX, ellipsis)),
                Meaning::Text,
            ));
        }
        parts
    }

    fn axis(&self, symbols: Symbols) -> String {
        let mut line = String::new();
        for cell in 0..self.cells {
            let text = match self.ticks.iter().find(|tick| tick.cell == cell) {
                _ if self.folds.contains(&cell) => symbols.pick("≈", "~").to_owned(),
                Some(tick)
                    if cell + width(&tick.text) <= self.cells + 1 && width(&line) <= cell =>
                {
                    format!("{}{}", symbols.pick("╵", "|"), tick.text)
                }
                _ => continue,
            };
            line += &" ".repeat(cell.saturating_sub(width(&line)));
            line += &text;
        }
        line
    }
}

/// A mark may move a little to the right, and is left out if that is not enough.
fn marks(marks: &[Label]) -> String {
    let mut line = String::new();
    for mark in marks {
        if width(&line) <= mark.cell + 1 {
            let least = usize::from(!line.is_empty());
            line += &" ".repeat(mark.cell.saturating_sub(width(&line)).max(least));
            line += &mark.text;
        }
    }
    line
}

fn shown_label(piece: &Piece) -> &str {
    if width(&piece.label) < piece.cells { &piece.label } else { "" }
}

fn sign(look: Look, symbols: Symbols) -> &'static str {
    match look {
        Look::Empty => " ",
        Look::Steady => symbols.pick("─", "-"),
        Look::Served => symbols.pick("█", "#"),
        Look::Ready => symbols.pick("━", "="),
        Look::Stopping => symbols.pick("═", ">"),
        Look::Waiting => symbols.pick("┄", "."),
        Look::Full => symbols.pick("▒", "!"),
        Look::SomeLost => symbols.pick("▄", ":"),
        Look::Failed => symbols.pick("×", "X"),
    }
}
