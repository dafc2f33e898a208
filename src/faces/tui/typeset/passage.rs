//! Lines of text, with the places of the code in them.

use std::ops::Range;

use ratatui::text::{Line, Span};

use podlab_app::guidance::story_code::BlockCommand;

#[derive(Clone, Default)]
pub(crate) struct Passage {
    pub(crate) lines: Vec<Line<'static>>,
    pub(crate) code: Vec<Code>,
    /// For each word of a command, the columns of the narrowest passage that would not break it.
    pub(crate) word_columns: Vec<usize>,
}

/// A block of code, or code within a sentence.
#[derive(Clone)]
pub(crate) struct Code {
    pub(crate) text: String,
    pub(crate) is_block: bool,
    /// The commands of a block.
    pub(crate) commands: Vec<BlockCommand>,
    /// One for each row that it has.
    pub(crate) places: Vec<Place>,
}

#[derive(Clone)]
pub(crate) struct Place {
    /// Which line of the code's text this row belongs to.
    pub(crate) line: usize,
    pub(crate) row: usize,
    pub(crate) columns: Range<usize>,
}

impl From<Vec<Line<'static>>> for Passage {
    fn from(lines: Vec<Line<'static>>) -> Self {
        Self { lines, ..Self::default() }
    }
}

impl Passage {
    /// Returns the rows that `other` has now.
    pub(crate) fn append(&mut self, other: impl Into<Self>) -> Range<usize> {
        let mut other = other.into();
        let start = self.lines.len();
        for place in other.places_mut() {
            place.row += start;
        }

        self.lines.extend(other.lines);
        self.code.extend(other.code);
        self.word_columns.extend(other.word_columns);
        start..self.lines.len()
    }

    /// The same, after an empty line unless it is the first.
    pub(crate) fn append_paragraph(&mut self, other: impl Into<Self>) -> Range<usize> {
        if !self.lines.is_empty() {
            self.lines.push(Line::default());
        }
        self.append(other)
    }

    pub(crate) fn followed_by(mut self, other: impl Into<Self>) -> Self {
        self.append(other);
        self
    }

    /// `blanks` are ASCII.
    pub(crate) fn indent(&mut self, blanks: &'static str) {
        for line in &mut self.lines {
            line.spans.insert(0, Span::raw(blanks));
        }
        for Place { columns, .. } in self.places_mut() {
            *columns = columns.start + blanks.len()..columns.end + blanks.len();
        }
    }

    fn places_mut(&mut self) -> impl Iterator<Item = &mut Place> {
        self.code.iter_mut().flat_map(|code| &mut code.places)
    }
}
