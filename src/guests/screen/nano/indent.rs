//! Indentation: tab, enter, backspace and pasting.
//!
//! With `autoindent`, podlab's nano knows YAML, which the real one does not: it indents after
//! `key:`, erases a level at a time, and keeps the columns of pasted lines.

use super::Nano;
use super::edit::Act;
use crate::glyph::{blanks, string};
use crate::text::{Line, Position, at};

/// The spaces of a level in YAML. Source: `tabgives` in nano's `yaml.nanorc`.
const LEVEL: usize = 2;

impl Nano {
    fn knows_yaml(&self) -> bool {
        self.settings.autoindent && self.is_yaml()
    }

    /// What the tab key gives in a cell.
    pub(super) fn tab_text(&self, cell: usize) -> Vec<char> {
        match self.settings.tab_size {
            _ if self.is_yaml() => vec![' '; LEVEL],
            size if self.settings.tabs_to_spaces => vec![' '; size - cell % size],
            _ => vec!['\t'],
        }
    }

    /// The cursor's column if there are only blanks before it, else 0.
    fn column_in_indent(&self) -> usize {
        Some(self.cursor.column)
            .filter(|column| blanks(self.text.line(self.cursor.line)) >= *column)
            .unwrap_or(0)
    }

    pub(super) fn backspace_start(&self) -> Position {
        let column = self.column_in_indent();
        if self.knows_yaml() && column > 0 && column.is_multiple_of(LEVEL) {
            return at(self.cursor.line, column - LEVEL);
        }
        self.before(self.cursor)
    }

    pub(super) fn break_line(&mut self) {
        let line = Line::clone(self.text.line(self.cursor.line));
        let (before, behind) = line.split_at(self.cursor.column);
        let indent = match (self.settings.autoindent, self.knows_yaml()) {
            (false, _) => Vec::new(),
            (true, false) => before[..blanks(before)].to_vec(),
            // Text that begins with spaces keeps those.
            (true, true) if behind.first() == Some(&' ') => Vec::new(),
            (true, true) => vec![' '; self.yaml_indent(before)],
        };

        // A line that has nothing but its indentation loses that.
        let is_unused = self.settings.autoindent
            && blanks(before) == before.len()
            && indent.len() == before.len();
        let start = if is_unused { at(self.cursor.line, 0) } else { self.cursor };
        self.replace(start, self.cursor, &[Line::default(), indent.into()], Act::LineBreak, None);
    }

    /// That of the line, and a level more after the first field of a list element, after a field
    /// without a value, and in a block of a script.
    fn yaml_indent(&self, before: &[char]) -> usize {
        let text = string(&before[blanks(before)..]);
        let is_element = text.starts_with("- ") && text.contains(':');
        let field = blanks(before) + if is_element { LEVEL } else { 0 };
        if !text.ends_with(':') {
            let opens = ["{", " do", " then", "else", " |"].iter().any(|end| text.ends_with(end));
            return field + if opens { LEVEL } else { 0 };
        }

        // Lines that are below the field already set the column. A list may begin in the field's.
        let mut below = (self.cursor.line + 1..self.text.len()).map(|index| self.text.line(index));
        match below.find(|line| blanks(line) < line.len()).map(|line| line.split_at(blanks(line))) {
            Some((indent, _)) if indent.len() > field => indent.len(),
            Some((indent, ['-', ' ', ..])) if indent.len() == field => field,
            _ => field + LEVEL,
        }
    }

    pub(super) fn end_paste(&mut self) {
        let pasted = self.pasted.take().expect("a paste has begun");
        if let Some(prompt) = &mut self.prompt {
            pasted
                .iter()
                .take_while(|letter| **letter != '\n')
                .for_each(|letter| prompt.field.insert(*letter));
        } else if self.settings.is_view_only {
            self.warn("Key is invalid in view mode");
        } else if self.question.is_none() && !self.is_showing_help && !pasted.is_empty() {
            let pieces: Vec<Line> =
                pasted.split(|letter| *letter == '\n').map(Line::from).collect();
            let column = if self.knows_yaml() { self.column_in_indent() } else { 0 };
            let fits = self.text.has_room_for(column.saturating_mul(pieces.len()));
            self.insert(&if fits { indented(pieces, column) } else { pieces }, Act::Paste, None);
        }
    }
}

/// Moves pasted lines to the column of the first one, unless they are that far in already.
fn indented(mut pieces: Vec<Line>, column: usize) -> Vec<Line> {
    if pieces[1..].iter().all(|line| blanks(line) == line.len() || blanks(line) >= column) {
        return pieces;
    }

    // An empty last line is indented too, because the cursor is there.
    let last = pieces.len() - 1;
    for (index, line) in pieces.iter_mut().enumerate().skip(1) {
        if !line.is_empty() || index == last {
            *line = [&vec![' '; column], &line[..]].concat().into();
        }
    }
    pieces
}
