//! Wraps styled text, with the rules of English and Chinese.

use std::ops::Range;

use ratatui::style::Style;
use unicode_segmentation::UnicodeSegmentation;
use unicode_width::UnicodeWidthStr;

pub type Piece = (String, Style);

/// Characters that must not begin a line.
const CLOSING: &str = "，。、；：？！」』）》】〉”’…,.!?;:)]}%";
/// Characters that must not end a line.
const OPENING: &str = "「『（《【〈“‘([{";
/// A word that is wider than the line is broken after one of these, if it can be.
pub(super) const WORD_JOINTS: [char; 6] = ['/', ',', '=', ':', '{', '@'];

/// Breaks styled text into lines of at most `columns`: between words and between Chinese
/// characters, but never before closing or after opening punctuation.
#[must_use]
pub(crate) fn wrap(pieces: &[Piece], columns: usize) -> Vec<Vec<Piece>> {
    fill(atoms(pieces), columns)
}

/// The same, but each of the `kept` ranges of bytes stays in one line if that has room for it.
/// Also returns the columns that each needs, with what clings to it.
pub(super) fn wrap_keeping(
    pieces: &[Piece],
    kept: &[Range<usize>],
    columns: usize,
) -> (Vec<Vec<Piece>>, Vec<usize>) {
    let (mut joined, mut widths) = (Vec::new(), Vec::new());
    let mut kept = kept.iter().peekable();
    let mut group = Vec::new();
    let mut end = 0;

    for atom in atoms(pieces) {
        end += atom.iter().map(|(text, _)| text.len()).sum::<usize>();
        group.push(atom);
        let ended = std::iter::from_fn(|| kept.next_if(|range| range.end <= end)).count();
        if kept.peek().is_some_and(|range| range.start < end) {
            continue;
        }

        let size: usize = group.iter().flatten().map(|(text, _)| width(text)).sum();
        widths.extend((ended > 0).then_some(size));
        if size <= columns {
            joined.push(group.drain(..).flatten().collect());
        } else {
            joined.append(&mut group);
        }
    }
    (fill(joined, columns), widths)
}

fn fill(atoms: Vec<Vec<Piece>>, columns: usize) -> Vec<Vec<Piece>> {
    let columns = columns.max(2);
    let mut lines = vec![Vec::new()];
    let mut used = 0;

    for atom in atoms {
        let size: usize = atom.iter().map(|(text, _)| width(text)).sum();
        let is_blank = atom.iter().all(|(text, _)| is_blank(text));
        if used + size > columns && used > 0 && !is_blank {
            trim_end(lines.last_mut());
            lines.push(Vec::new());
            used = 0;
        }

        if is_blank && used + size > columns {
            // The next word goes to a new line, so that two columns of a table do not run together.
            used = columns;
            continue;
        }
        // Spaces at the start of a wrapped line are dropped; those at the start of the text are its
        // indentation.
        if is_blank && used == 0 && lines.len() > 1 {
            continue;
        }

        for (text, style) in &atom {
            if is_printable_ascii(text) && used + text.len() <= columns {
                used += text.len();
                add(lines.last_mut(), text, *style);
                continue;
            }

            for part in text.split_inclusive(WORD_JOINTS) {
                // A part that is wider than the line itself is broken anywhere.
                let mut needed = Some(part.width()).filter(|width| *width <= columns);
                for grapheme in part.graphemes(true) {
                    if used + needed.take().unwrap_or(0).max(grapheme.width()) > columns {
                        lines.push(Vec::new());
                        used = 0;
                    }
                    used += grapheme.width();
                    add(lines.last_mut(), grapheme, *style);
                }
            }
        }
    }

    lines
}

/// The smallest width at which [`wrap`] breaks no word.
#[must_use]
pub(crate) fn longest_word(pieces: &[Piece]) -> usize {
    atoms(pieces)
        .iter()
        .map(|atom| atom.iter().map(|(text, _)| text.width()).sum())
        .max()
        .unwrap_or(0)
}

fn add(line: Option<&mut Vec<Piece>>, text: &str, style: Style) {
    let Some(line) = line else { return };
    match line.last_mut().filter(|(_, last)| *last == style) {
        Some((held, _)) => held.push_str(text),
        None => line.push((text.to_owned(), style)),
    }
}

fn trim_end(line: Option<&mut Vec<Piece>>) {
    if let Some((text, _)) = line.and_then(|line| line.last_mut()) {
        text.truncate(text.trim_end().len());
    }
}

/// Splits text into parts that stay on one line: a word, a run of spaces, a wide character with its
/// punctuation.
fn atoms(pieces: &[Piece]) -> Vec<Vec<Piece>> {
    let mut atoms: Vec<Vec<Piece>> = Vec::new();
    let mut before: Option<&str> = None;
    for (text, style) in pieces {
        // Every frame wraps the story, and most of it needs none of Unicode's rules.
        if is_printable_ascii(text) {
            let mut start = 0;
            for run in text.as_bytes().chunk_by(|one, next| (*one == b' ') == (*next == b' ')) {
                if start > 0 || !before.is_some_and(|before| holds_together(before, &text[..1])) {
                    atoms.push(Vec::new());
                }
                let end = start + run.len();
                add(atoms.last_mut(), &text[start..end], *style);
                before = Some(&text[end - 1..end]);
                start = end;
            }
            continue;
        }

        for grapheme in text.graphemes(true) {
            let joins = before.is_some_and(|before| holds_together(before, grapheme));
            if !joins || atoms.is_empty() {
                atoms.push(Vec::new());
            }
            add(atoms.last_mut(), grapheme, *style);
            before = Some(grapheme);
        }
    }
    atoms
}

fn is_blank(text: &str) -> bool {
    text.chars().all(char::is_whitespace)
}

/// Each byte of such a text is a grapheme that is one column wide.
fn is_printable_ascii(text: &str) -> bool {
    let mut rest = text.as_bytes();
    while let [b' '..=b'~', tail @ ..] = rest {
        rest = tail;
    }
    rest.is_empty()
}

fn width(text: &str) -> usize {
    if is_printable_ascii(text) { text.len() } else { text.width() }
}

fn holds_together(before: &str, next: &str) -> bool {
    if is_blank(before) || is_blank(next) {
        return is_blank(before) && is_blank(next);
    }
    if CLOSING.contains(next) || OPENING.contains(before) {
        return true;
    }
    before.width() == 1 && next.width() == 1
}
