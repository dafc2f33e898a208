//! YAML syntax highlighting. It works line by line, so it also handles incomplete input during
//! editing.

use std::ops::Range;

use super::resolve;

/// The syntax class of a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// A mapping key.
    Key,
    /// Text, quoted or not.
    String,
    Number,
    /// True, false and null in all their spellings.
    Keyword,
    /// From `#` to the end of the line.
    Comment,
    /// Dashes, colons, brackets, commas, block indicators.
    Punctuation,
    /// Anchors, aliases and tags.
    Anchor,
}

/// A token and its byte range. Whitespace between tokens is not covered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    pub class: Class,
    pub bytes: Range<usize>,
}

/// Tokenizes `text`.
#[must_use]
pub fn highlight(text: &str) -> Vec<Piece> {
    let mut highlighter = Highlighter { text, at: 0, pieces: Vec::new(), block: None, depth: 0 };
    let mut start = 0;
    for line in text.split_inclusive('\n') {
        highlighter.at = start;
        highlighter.line(start + line.trim_end().len());
        start += line.len();
    }
    highlighter.pieces
}

struct Highlighter<'t> {
    text: &'t str,
    at: usize,
    pieces: Vec<Piece>,
    /// Indentation of the line that opened a block scalar (`|`, `>`).
    block: Option<usize>,
    /// Open flow brackets.
    depth: usize,
}

impl Highlighter<'_> {
    /// Tokenizes from `at` to `end`, the end of the line without trailing whitespace.
    fn line(&mut self, end: usize) {
        let line = &self.text[self.at.min(end)..end];
        let indent = line.len() - line.trim_start().len();

        // A block scalar lasts while lines are indented deeper than the one that opened it.
        match self.block {
            Some(_) if line.is_empty() => {}
            Some(opened) if indent > opened => {
                return self.push(Class::String, self.at + indent, end);
            }
            _ => self.block = None,
        }

        self.at += indent;
        if matches!(&self.text[self.at..end], "---" | "...") {
            return self.push(Class::Punctuation, self.at, end);
        }
        while self.at < end {
            self.piece(indent, end);
        }
    }

    fn piece(&mut self, indent: usize, end: usize) {
        let rest = &self.text[self.at..end];
        let follows_blank =
            self.text[..self.at].chars().next_back().is_none_or(char::is_whitespace);
        let before_blank = rest.chars().nth(1).is_none_or(char::is_whitespace);
        let start = self.at;
        let first = rest.chars().next().unwrap_or(' ');

        match rest.as_bytes()[0] {
            _ if first.is_whitespace() => self.at += first.len_utf8(),
            b'#' if follows_blank => self.push(Class::Comment, start, end),
            b'-' | b'?' | b':' if before_blank => self.push(Class::Punctuation, start, start + 1),
            b':' if self.depth > 0 => self.push(Class::Punctuation, start, start + 1),
            open @ (b'[' | b'{' | b']' | b'}' | b',') => {
                match open {
                    b'[' | b'{' => self.depth += 1,
                    b']' | b'}' => self.depth = self.depth.saturating_sub(1),
                    _ => {}
                }
                self.push(Class::Punctuation, start, start + 1);
            }
            b'|' | b'>' => {
                self.block = Some(indent);
                self.push(Class::Punctuation, start, start + rest.find(" #").unwrap_or(rest.len()));
            }
            b'&' | b'*' | b'!' => {
                let word = rest.find([' ', ',', ']', '}']).unwrap_or(rest.len());
                self.push(Class::Anchor, start, start + word);
            }
            quote @ (b'"' | b'\'') => {
                let stop = start + quoted_length(rest, quote);
                let class = if self.text[stop..end].trim_start().starts_with(':') {
                    Class::Key
                } else {
                    Class::String
                };
                self.push(class, start, stop);
            }
            _ => self.plain(rest),
        }
    }

    fn plain(&mut self, rest: &str) {
        let in_flow = self.depth > 0;
        let cut = rest.char_indices().find(|&(at, ch)| {
            let after = rest[at + ch.len_utf8()..].chars().next();
            let ends = after.is_none_or(char::is_whitespace)
                || in_flow && after.is_some_and(|c| ",[]{}".contains(c));
            let comment = ch == '#' && rest[..at].ends_with(char::is_whitespace);
            ch == ':' && ends || comment || in_flow && ",[]{}".contains(ch)
        });
        let stop = cut.map_or(rest.len(), |(at, _)| at);

        let word = rest[..stop].trim_end();
        let class = match word {
            _ if rest[stop..].starts_with(':') => Class::Key,
            "~" | "null" | "Null" | "NULL" => Class::Keyword,
            _ if resolve::is_true(word) || resolve::is_false(word) => Class::Keyword,
            _ if resolve::is_number(word) => Class::Number,
            _ => Class::String,
        };
        self.push(class, self.at, self.at + word.len());
    }

    fn push(&mut self, class: Class, start: usize, end: usize) {
        self.pieces.push(Piece { class, bytes: start..end });
        self.at = end;
    }
}

/// How many bytes the quoted text at the start of `rest` takes.
fn quoted_length(rest: &str, quote: u8) -> usize {
    let mut escaped = false;
    for (at, byte) in rest.bytes().enumerate().skip(1) {
        if escaped {
            escaped = false;
        } else if byte == b'\\' && quote == b'"' {
            escaped = true;
        } else if byte == quote {
            return at + 1;
        }
    }
    rest.len()
}
