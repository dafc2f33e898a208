//! Parses and expands the replacement of `s/…/…/`.

use podlab_guest_regex::{Captures, LimitExceeded, Search};
use podlab_machine::image::executable::Flavour;

use super::run::SPACE_MAX;

/// A piece of a replacement.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Piece {
    Text(String),
    /// `\1`, or `&` as 0.
    Group(usize),
    /// Applies to the pieces after it.
    Case(Case),
    /// `\u` and `\l`: applies to the next character.
    CaseOfNext(Case),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Case {
    /// `\U`
    Upper,
    /// `\L`
    Lower,
    /// `\E`
    Unchanged,
}

impl Case {
    fn append(self, text: &str, out: &mut String) {
        match self {
            Self::Upper => *out += &text.to_uppercase(),
            Self::Lower => *out += &text.to_lowercase(),
            Self::Unchanged => *out += text,
        }
    }
}

/// The offset of the first unescaped delimiter.
pub(super) fn find_end(text: &str, delimiter: char) -> Option<usize> {
    let mut is_escaped = false;
    text.char_indices().find_map(|(at, c)| {
        let ends = c == delimiter && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        ends.then_some(at)
    })
}

pub(super) fn parse(text: &str, delimiter: char, flavour: Flavour) -> Vec<Piece> {
    let is_gnu = flavour == Flavour::Gnu;
    let mut pieces = Vec::new();
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '&' if delimiter != '&' => pieces.push(Piece::Group(0)),
            '\\' => match chars.next() {
                Some(c) if c == delimiter && c != 'n' => push_char(c, &mut pieces),
                Some(digit @ '0'..='9') => pieces.push(Piece::Group(digit as usize - '0' as usize)),
                Some('U') => pieces.push(Piece::Case(Case::Upper)),
                Some('L') => pieces.push(Piece::Case(Case::Lower)),
                Some('E') => pieces.push(Piece::Case(Case::Unchanged)),
                Some('u') if is_gnu => pieces.push(Piece::CaseOfNext(Case::Upper)),
                Some('l') if is_gnu => pieces.push(Piece::CaseOfNext(Case::Lower)),
                Some('n') => push_char('\n', &mut pieces),
                Some('r') => push_char('\r', &mut pieces),
                Some('t') => push_char('\t', &mut pieces),
                Some(other) => push_char(other, &mut pieces),
                None => break,
            },
            c => push_char(c, &mut pieces),
        }
    }
    pieces
}

fn push_char(c: char, pieces: &mut Vec<Piece>) {
    match pieces.last_mut() {
        Some(Piece::Text(text)) => text.push(c),
        _ => pieces.push(Piece::Text(c.to_string())),
    }
}

fn expand(pieces: &[Piece], found: &Captures<'_>, out: &mut String) {
    let mut case = Case::Unchanged;
    let mut case_of_next = None;
    for piece in pieces {
        if out.len() > SPACE_MAX {
            return;
        }
        let text = match piece {
            Piece::Text(text) => text.as_str(),
            Piece::Group(group) => found.text(*group),
            Piece::Case(wanted) => {
                case = *wanted;
                continue;
            }
            Piece::CaseOfNext(wanted) => {
                case_of_next = Some(*wanted);
                continue;
            }
        };

        let Some(first) = text.chars().next() else { continue };
        let (first, rest) = text.split_at(first.len_utf8());
        case_of_next.take().unwrap_or(case).append(first, out);
        case.append(rest, out);
    }
}

/// Replaces match number `occurrence` and, if `is_global`, all later ones. `None` if nothing was
/// replaced.
///
/// It gives up once the result is longer than [`SPACE_MAX`], with which sed is out of memory.
pub(super) fn substitute(
    text: &str,
    matches: Search<'_, '_>,
    pieces: &[Piece],
    occurrence: usize,
    is_global: bool,
) -> Result<Option<String>, LimitExceeded> {
    let mut out = String::with_capacity(text.len());
    let mut from = 0;
    let mut has_replaced = false;

    for (count, found) in (1..).zip(matches) {
        let found = found?;
        if count < occurrence {
            continue;
        }

        let whole = found.whole();
        out += &text[from..whole.start];
        expand(pieces, &found, &mut out);
        from = whole.end;
        has_replaced = true;
        if !is_global || out.len() > SPACE_MAX {
            break;
        }
    }
    Ok(has_replaced.then(|| out + &text[from..]))
}
