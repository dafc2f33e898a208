//! Field splitting by `IFS`.

use podlab_guest_common::escaped_bytes;
use podlab_guest_common::pattern;

use super::expand::{Piece, PieceKind};

#[derive(Clone, Debug, Default)]
pub(super) struct Field {
    pub(super) text: String,
    /// `text` with its quoted wildcards escaped.
    pub(super) pattern: String,
    /// Where `pattern` has quoted characters that only extended patterns would take for more.
    pub(super) quoted_at: Vec<usize>,
    /// Whether an unquoted `[` has come, after which more characters are special.
    has_bracket: bool,
}

impl Field {
    pub(super) fn add(&mut self, text: &str, kind: PieceKind) {
        self.text.push_str(text);
        match kind {
            PieceKind::Quoted => {
                let start = self.pattern.len();
                let mut escaped = pattern::escape(text);
                if self.has_bracket {
                    escaped = escaped.replace('-', "\\-").replace('^', "\\^");
                }
                self.pattern.push_str(&escaped);
                let special = self.pattern[start..].match_indices(['(', '|', ')', '+', '@', '!']);
                self.quoted_at.extend(special.map(|(at, _)| start + at));
            }
            PieceKind::Literal | PieceKind::Expanded => {
                self.has_bracket |= text.contains('[');
                self.pattern.push_str(text);
            }
        }
    }
}

/// The arguments that one word becomes.
pub(super) struct Fields<'s> {
    separators: &'s str,
    done: Vec<Field>,
    current: Option<Field>,
    /// Whitespace has just ended a field; a following non-whitespace separator is part of the same
    /// delimiter.
    is_after_blanks: bool,
    /// Total bytes added.
    pub(super) bytes: usize,
}

impl<'s> Fields<'s> {
    pub(super) fn new(separators: &'s str) -> Self {
        Self { separators, done: Vec::new(), current: None, is_after_blanks: false, bytes: 0 }
    }

    pub(super) fn add(&mut self, piece: Piece) {
        self.bytes += piece.text.len();
        if piece.starts_field {
            self.done.extend(self.current.take());
            self.is_after_blanks = false;
        }
        if piece.kind == PieceKind::Expanded {
            return self.split(&piece.text);
        }
        self.is_after_blanks = false;
        self.current.get_or_insert_default().add(&piece.text, piece.kind);
    }

    /// Drops a field that has nothing in it yet.
    pub(super) fn discard_empty(&mut self) {
        self.current.take_if(|field| field.text.is_empty());
    }

    /// A run of whitespace is one delimiter; so is any other separator with the whitespace around
    /// it.
    fn split(&mut self, text: &str) {
        let mut rest = text;
        while let Some(c) = rest.chars().next() {
            let run = rest.find(|c| self.separators.contains(c)).unwrap_or(rest.len());
            if run > 0 {
                self.is_after_blanks = false;
                self.current.get_or_insert_default().add(&rest[..run], PieceKind::Expanded);
                rest = &rest[run..];
                continue;
            }

            rest = &rest[c.len_utf8()..];
            if matches!(c, ' ' | '\t' | '\n') {
                if let Some(field) = self.current.take() {
                    self.done.push(field);
                    self.is_after_blanks = true;
                }
            // Two other separators in a row enclose an empty field.
            } else if !std::mem::take(&mut self.is_after_blanks) {
                self.done.push(self.current.take().unwrap_or_default());
            }
        }
    }

    pub(super) fn finish(mut self) -> Vec<Field> {
        self.done.extend(self.current.take());
        self.done
    }
}

/// Splits a line into at most `count` fields; the last takes the rest. Bytes flagged as escaped
/// never separate.
pub(super) fn split_for_read(line: &[(u8, bool)], separators: &str, count: usize) -> Vec<String> {
    let line = ReadLine { bytes: line, separators: separators.as_bytes() };
    let length = line.bytes.len();

    let mut words = Vec::new();
    let mut at = line.skip_blanks(0);
    while at < length {
        let end = (at..length).find(|at| line.is_separator(*at)).unwrap_or(length);
        let mut next = line.skip_blanks(end);
        if line.is_separator(next) {
            next = line.skip_blanks(next + 1);
        }

        // The last variable takes the rest of the line, without its trailing blanks.
        if words.len() + 1 == count && next < length {
            let last = (at..length).rfind(|at| !line.is_blank(*at));
            words.push(line.text(at, last.map_or(at, |last| last + 1)));
            break;
        }
        words.push(line.text(at, end));
        at = next;
    }
    words
}

/// A line for `read`. Each byte has a flag that says whether it was escaped.
struct ReadLine<'a> {
    bytes: &'a [(u8, bool)],
    separators: &'a [u8],
}

impl ReadLine<'_> {
    fn is_separator(&self, at: usize) -> bool {
        self.bytes
            .get(at)
            .is_some_and(|(byte, is_escaped)| !is_escaped && self.separators.contains(byte))
    }

    fn is_blank(&self, at: usize) -> bool {
        self.is_separator(at) && self.bytes[at].0.is_ascii_whitespace()
    }

    fn skip_blanks(&self, mut at: usize) -> usize {
        while self.is_blank(at) {
            at += 1;
        }
        at
    }

    fn text(&self, from: usize, to: usize) -> String {
        let bytes: Vec<u8> = self.bytes[from..to].iter().map(|(byte, _)| *byte).collect();
        escaped_bytes::decode(&bytes).into_owned()
    }
}
