//! Parses a line of a short script only once. A probe or a request may run it thousands of times.

use std::sync::Arc;

use podlab_engine::Memo;
use podlab_model::limits::SHELL_WORDS;

use super::{ExtendedGlobs, ParseResult, Parser};
use crate::ast::List;
use crate::compound_lines::CompoundLine;

/// The text is part of the key, so a long one would cost more to compare than a line to parse.
const TEXT_BYTES_MAX: usize = 4_096;
const LINES_MAX: usize = 512;

static LINES: Memo<Start, Line> = Memo::new(LINES_MAX);

/// All that the parsing of a line depends on.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Start {
    at: usize,
    line: usize,
    dialect: u8,
    extended_globs: ExtendedGlobs,
    text: Arc<str>,
}

#[derive(Clone)]
struct Line {
    items: Option<List>,
    end: usize,
    next_line: usize,
    compound_lines: Vec<CompoundLine>,
}

impl Parser<'_> {
    /// Like [`Self::next_line`], for a new parser of this text.
    pub(crate) fn first_line(&mut self, text: &Arc<str>) -> ParseResult<Option<List>> {
        if text.len() > TEXT_BYTES_MAX {
            return self.next_line();
        }
        let start = Start {
            at: self.at,
            line: self.line,
            dialect: self.dialect as u8,
            extended_globs: self.extended_globs,
            text: Arc::clone(text),
        };
        if let Some(known) = LINES.get(&start) {
            (self.at, self.line, self.compound_lines) =
                (known.end, known.next_line, known.compound_lines);
            return Ok(known.items);
        }

        let items = self.next_line()?;
        // A brace expansion can make a short line huge.
        if self.warnings.is_empty() && self.brace_words_left == SHELL_WORDS {
            let compound_lines = self.compound_lines.clone();
            let line =
                Line { items: items.clone(), end: self.at, next_line: self.line, compound_lines };
            LINES.insert(start, line);
        }
        Ok(items)
    }
}
