//! Field splitting by `IFS`.

use super::expand::{Piece, PieceKind};
use podlab_guest_common::pattern;

#[derive(Clone, Debug, Default)]
pub(super) struct Field {
    pub(super) text: String,
    /// `text` with its quoted wildcards escaped.
    pub(super) pattern: String,
}

impl Field {
    pub(super) fn add(&mut self, text: &str, kind: PieceKind) {
        self.text.push_str(text);
        match kind {
            PieceKind::Quoted => self.pattern.push_str(&pattern::escape(text)),
            PieceKind::Literal | PieceKind::Expanded => self.pattern.push_str(text),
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
    let is_separator = |at: usize| {
        line.get(at)
            .is_some_and(|(byte, is_escaped)| !is_escaped && separators.as_bytes().contains(byte))
    };
    let is_blank = |at: usize| is_separator(at) && line[at].0.is_ascii_whitespace();
    let text = |from: usize, to: usize| {
        let bytes: Vec<u8> = line[from..to.max(from)].iter().map(|(byte, _)| *byte).collect();
        String::from_utf8_lossy(&bytes).into_owned()
    };
    let skip = |mut at: usize| {
        while is_blank(at) {
            at += 1;
        }
        at
    };

    let mut words = Vec::new();
    let mut at = skip(0);
    while at < line.len() {
        let end = (at..line.len()).find(|at| is_separator(*at)).unwrap_or(line.len());
        let mut next = skip(end);
        if next < line.len() && is_separator(next) {
            next = skip(next + 1);
        }
        // The last variable takes the rest of the line.
        if words.len() + 1 == count && next < line.len() {
            let mut last = line.len();
            while last > at && is_blank(last - 1) {
                last -= 1;
            }
            words.push(text(at, last));
            return words;
        }
        words.push(text(at, end));
        at = next;
    }
    words
}
