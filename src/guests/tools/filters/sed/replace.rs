//! Parses and expands the replacement of `s/…/…/`.

use regex::{Captures, Regex};

use super::run::SPACE_MAX;

/// A piece of a replacement.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Piece {
    Text(String),
    /// `\1`, or `&` as 0.
    Group(usize),
    /// `\U`, `\L`, `\E`: the following text is upper case, lower case, or unchanged.
    Case(char),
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

pub(super) fn parse(text: &str, delimiter: char) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let mut literal = String::new();
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        let piece = match c {
            '&' if delimiter != '&' => Piece::Group(0),
            '\\' => match chars.next() {
                Some(digit @ '0'..='9') => Piece::Group(digit.to_digit(10).unwrap_or(0) as usize),
                Some(case @ ('U' | 'L' | 'E')) => Piece::Case(case),
                Some('n') => {
                    literal.push('\n');
                    continue;
                }
                Some('t') => {
                    literal.push('\t');
                    continue;
                }
                Some(other) => {
                    literal.push(other);
                    continue;
                }
                None => break,
            },
            c => {
                literal.push(c);
                continue;
            }
        };
        if !literal.is_empty() {
            pieces.push(Piece::Text(std::mem::take(&mut literal)));
        }
        pieces.push(piece);
    }

    if !literal.is_empty() {
        pieces.push(Piece::Text(literal));
    }
    pieces
}

fn expand(pieces: &[Piece], found: &Captures<'_>, out: &mut String) {
    let mut case = 'E';
    for piece in pieces {
        if out.len() > SPACE_MAX {
            return;
        }
        let text = match piece {
            Piece::Text(text) => text.as_str(),
            Piece::Group(group) => found.get(*group).map_or("", |group| group.as_str()),
            Piece::Case(wanted) => {
                case = *wanted;
                continue;
            }
        };
        match case {
            'U' => *out += &text.to_uppercase(),
            'L' => *out += &text.to_lowercase(),
            _ => *out += text,
        }
    }
}

/// Replaces match number `occurrence` and, if `is_global`, all later ones. `None` if nothing was
/// replaced.
///
/// It gives up once the result is longer than [`SPACE_MAX`], with which sed is out of memory.
pub(super) fn substitute(
    text: &str,
    regex: &Regex,
    pieces: &[Piece],
    occurrence: usize,
    is_global: bool,
) -> Option<String> {
    let mut out = String::with_capacity(text.len());
    let mut from = 0;
    let mut has_replaced = false;

    for (count, found) in (1..).zip(regex.captures_iter(text)) {
        let Some(whole) = found.get(0).filter(|_| count >= occurrence) else { continue };
        if has_replaced && !is_global || out.len() > SPACE_MAX {
            break;
        }
        out += &text[from..whole.start()];
        expand(pieces, &found, &mut out);
        from = whole.end();
        has_replaced = true;
    }
    has_replaced.then(|| out + &text[from..])
}
