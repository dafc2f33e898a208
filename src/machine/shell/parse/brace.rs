//! bash's brace expansion: `{a,b}` and `{1..3}`.

use crate::shell::ast::{Part, Word};

/// Limits the results per word; bash has no limit.
const WORDS_MAX: usize = 10_000;

/// A word with more braces than this stays as it is.
const BRACES_MAX: usize = 16;

/// An unquoted character, or an opaque part of the word.
#[derive(Clone, Debug)]
enum Unit {
    Char(char),
    Part(Part),
}

/// The words that a word stands for; itself when there is nothing to expand.
pub(super) fn expand(word: Word) -> Vec<Word> {
    let braces = |part: &Part| if let Part::Text(text) = part { text.matches('{').count() } else { 0 };
    if !(1..=BRACES_MAX).contains(&word.parts.iter().map(braces).sum()) {
        return vec![word];
    }
    let mut units = Vec::new();
    for part in word.parts {
        match part {
            Part::Text(text) => units.extend(text.chars().map(Unit::Char)),
            part => units.push(Unit::Part(part)),
        }
    }
    let mut found = Vec::new();
    expand_units(&units, &mut found);
    found.into_iter().map(|units| Word::new(into_parts(units))).collect()
}

/// Expands the first valid pair of braces, then recurses into its alternatives and the rest.
fn expand_units(units: &[Unit], found: &mut Vec<Vec<Unit>>) {
    for start in 0..units.len() {
        if !is_char(&units[start], '{') {
            continue;
        }
        let Some((end, choices)) = choices(units, start) else { continue };
        let mut tails = Vec::new();
        expand_units(&units[end + 1..], &mut tails);
        for choice in choices {
            let mut inner = Vec::new();
            expand_units(&choice, &mut inner);
            for middle in &inner {
                for tail in &tails {
                    if found.len() < WORDS_MAX {
                        found.push([&units[..start], middle, tail].concat());
                    }
                }
            }
        }
        return;
    }
    found.push(units.to_vec());
}

fn is_char(unit: &Unit, letter: char) -> bool {
    matches!(unit, Unit::Char(found) if *found == letter)
}

/// Where the braces that open at `start` close, and what stands between their commas.
fn choices(units: &[Unit], start: usize) -> Option<(usize, Vec<Vec<Unit>>)> {
    let (mut depth, mut from, mut choices) = (0, start + 1, Vec::new());
    for (at, unit) in units.iter().enumerate().skip(start) {
        match unit {
            Unit::Char('{') => depth += 1,
            Unit::Char('}') => {
                depth -= 1;
                if depth == 0 {
                    if choices.is_empty() {
                        return sequence(&units[start + 1..at]).map(|choices| (at, choices));
                    }
                    choices.push(units[from..at].to_vec());
                    return Some((at, choices));
                }
            }
            Unit::Char(',') if depth == 1 => {
                choices.push(units[from..at].to_vec());
                from = at + 1;
            }
            _ => {}
        }
    }
    None
}

/// `1..3`, `3..1`, `a..e`, `0..10..5`, `01..10`.
fn sequence(units: &[Unit]) -> Option<Vec<Vec<Unit>>> {
    let text: Option<String> = units
        .iter()
        .map(|unit| match unit {
            Unit::Char(letter) => Some(*letter),
            Unit::Part(_) => None,
        })
        .collect();
    let text = text?;
    let pieces: Vec<&str> = text.split("..").collect();
    let (first, last, step) = match pieces.as_slice() {
        [first, last] => (*first, *last, 1),
        [first, last, step] => (*first, *last, step.parse::<i64>().ok()?.saturating_abs().max(1)),
        _ => return None,
    };
    let numbers = first.parse::<i64>().ok().zip(last.parse::<i64>().ok());
    let letters =
        |text: &str| text.chars().next().filter(|c| text.len() == 1 && c.is_ascii_alphabetic()).map(|c| c as i64);
    let (from, to) = numbers.or_else(|| letters(first).zip(letters(last)))?;
    let is_padded =
        |text: &str| text.trim_start_matches('-').len() > 1 && text.trim_start_matches('-').starts_with('0');
    let width = if is_padded(first) || is_padded(last) { first.len().max(last.len()) } else { 0 };
    let count = usize::try_from(to.abs_diff(from) / step.unsigned_abs()).unwrap_or(usize::MAX).min(WORDS_MAX);
    let step = if to < from { -step } else { step };
    let format_item = |index: usize| {
        let value = from.saturating_add(step.saturating_mul(i64::try_from(index).unwrap_or(0)));
        match numbers {
            Some(_) => format!("{value:0width$}"),
            None => u8::try_from(value).map_or(String::new(), |letter| char::from(letter).to_string()),
        }
    };
    Some((0..=count).map(|index| format_item(index).chars().map(Unit::Char).collect()).collect())
}

fn into_parts(units: Vec<Unit>) -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    for unit in units {
        match (unit, parts.last_mut()) {
            (Unit::Char(letter), Some(Part::Text(text))) => text.push(letter),
            (Unit::Char(letter), _) => parts.push(Part::Text(letter.into())),
            (Unit::Part(part), _) => parts.push(part),
        }
    }
    parts
}
