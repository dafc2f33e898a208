//! Colours for a line of YAML. Each line is judged alone, so the text of a block scalar may get
//! colours too.

use crate::glyph::{blanks, is_blank, string};
use crate::grid::Style;

/// A style for each character.
pub(crate) fn styles(line: &[char]) -> Vec<Style> {
    let mut styles = vec![Style::PLAIN; line.len()];
    let end = comment_start(line);
    styles[end..].fill(Style::BLUE);

    // A tab in the indentation is the commonest error, and cannot be seen otherwise.
    let mut start = blanks(line);
    for index in (0..start).filter(|index| line[*index] == '\t') {
        styles[index] = Style::ERROR;
    }

    if matches!(line[..end], ['-', '-', '-'] | ['.', '.', '.']) {
        styles[..end].fill(Style::YELLOW);
        return styles;
    }
    while matches!(line[start..end], ['-'] | ['-', ' ', ..]) {
        styles[start] = Style::YELLOW;
        start += 1 + blanks(&line[start + 1..end]);
    }

    if let Some(colon) = key_end(&line[start..end]) {
        styles[start..start + colon].fill(Style::CYAN);
        start += colon + 1;
    }
    if is_constant(string(&line[start..end]).trim()) {
        styles[start..end].fill(Style::MAGENTA);
    }
    styles
}

fn comment_start(line: &[char]) -> usize {
    let mut quote = None;
    for (index, &letter) in line.iter().enumerate() {
        let begins_word = index == 0 || is_blank(line[index - 1]);
        match letter {
            '#' if quote.is_none() && begins_word => return index,
            '"' | '\'' if quote.is_none() && begins_word => quote = Some(letter),
            _ if quote == Some(letter) => quote = None,
            _ => {}
        }
    }
    line.len()
}

/// The index of the colon after the key with which `text` begins.
fn key_end(text: &[char]) -> Option<usize> {
    let from = match *text.first()? {
        '[' | '{' => return None,
        quote @ ('"' | '\'') => 1 + text[1..].iter().position(|letter| *letter == quote)?,
        _ => 0,
    };
    (from..text.len()).find(|index| matches!(text[*index..], [':'] | [':', ' ', ..]))
}

/// Whether a value is quoted, or is something other than a string.
fn is_constant(value: &str) -> bool {
    let is_number =
        value.ends_with(|letter: char| letter.is_ascii_digit()) && value.parse::<f64>().is_ok();
    is_number || value.starts_with(['"', '\'']) || matches!(value, "true" | "false" | "null" | "~")
}
