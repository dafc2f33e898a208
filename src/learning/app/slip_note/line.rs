//! A typed line as words that remember their place, so that a correction leaves the rest as typed.

use std::ops::Range;

/// A longer line is a program, and no guess is made about it.
const BYTES_MAX: usize = 1_000;

/// A line, with the words of its first command: those before a pipe or a redirection.
#[derive(Clone)]
pub(super) struct CommandLine {
    pub(super) text: String,
    /// Without their quotes.
    pub(super) words: Vec<String>,
    spans: Vec<Range<usize>>,
}

/// The characters that are neither quoted nor escaped, with their offsets.
pub(super) fn unquoted(text: &str) -> impl Iterator<Item = (usize, char)> {
    let (mut quote, mut is_escaped) = (None, false);
    text.char_indices().filter(move |&(_, sign)| {
        match (quote, sign) {
            _ if is_escaped => is_escaped = false,
            (None | Some('"'), '\\') => is_escaped = true,
            (None, '\'' | '"') => quote = Some(sign),
            (None, _) => return true,
            (Some(open), _) => quote = (open != sign).then_some(open),
        }
        false
    })
}

/// The parts between `;`, `&&` and line breaks, up to the text of a here-document.
pub(super) fn statements(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let is_end = |&(at, sign): &(usize, char)| ";\n".contains(sign) || text[at..].starts_with("&&");
    for (at, sign) in unquoted(text).filter(is_end).chain([(text.len(), '\n')]) {
        let part = text.get(start..at).unwrap_or_default().trim_matches(' ');
        parts.push(part);
        if part.contains("<<") {
            break;
        }
        start = at + if sign == '&' { 2 } else { 1 };
    }
    parts.retain(|part| (1..=BYTES_MAX).contains(&part.len()));
    parts
}

impl CommandLine {
    pub(super) fn new(text: &str) -> Self {
        let mut spans = Vec::new();
        let mut start = 0;
        let ends = unquoted(text).filter(|(_, sign)| " \t|&<>#".contains(*sign));
        for (at, sign) in ends.chain([(text.len(), '|')]) {
            if sign == '#' && at > start {
                continue;
            }
            // The number in `2>` belongs to the redirection.
            if !matches!((&text[start..at], sign), ("" | "\\\n", _) | ("2", '>')) {
                spans.push(start..at);
            }
            if !sign.is_whitespace() {
                break;
            }
            start = at + 1;
        }

        let words = spans.iter().map(|span| text[span.clone()].replace(['\'', '"'], "")).collect();
        Self { text: text.to_owned(), words, spans }
    }

    /// The first command alone.
    pub(super) fn first_command(&self) -> &str {
        &self.text[..self.spans.last().map_or(0, |span| span.end)]
    }

    /// A word as it was typed.
    pub(super) fn typed(&self, index: usize) -> &str {
        &self.text[self.spans[index].clone()]
    }

    pub(super) fn replacing(&self, index: usize, new: &str) -> String {
        self.replacing_all(index, index, new)
    }

    /// With `new` in the place of the words from `first` to `last`.
    pub(super) fn replacing_all(&self, first: usize, last: usize, new: &str) -> String {
        let (before, after) =
            (&self.text[..self.spans[first].start], &self.text[self.spans[last].end..]);
        let after = if new.is_empty() { after.trim_start_matches(' ') } else { after };
        format!("{before}{new}{after}")
    }

    /// With another ending of a word, such as the name in `deploy/web`.
    pub(super) fn replacing_end(&self, index: usize, old: &str, new: &str) -> String {
        let start = self.words[index].strip_suffix(old).unwrap_or_default();
        self.replacing(index, &format!("{start}{new}"))
    }

    pub(super) fn inserting(&self, index: usize, new: &str) -> String {
        self.replacing(index, &format!("{new} {}", self.typed(index)))
    }
}
