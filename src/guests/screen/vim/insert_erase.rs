//! Backspace, ctrl-w, ctrl-u and Delete in insert mode, with `backspace=indent,eol,start`.

use super::Vim;
use super::walk::{Class, class};
use crate::glyph::{blanks, is_blank};
use crate::text::at;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Erase {
    Character,
    Word,
    Line,
}

impl Vim {
    pub(super) fn erase(&mut self, erase: Erase) {
        let is_in_indent = self.is_in_indent();
        self.inserting().is_indent_manual |= is_in_indent;
        if self.cursor.column == 0 {
            self.erase_line_break();
        } else if let Some(stop) = self.soft_tab_before().filter(|_| erase == Erase::Character) {
            self.erase_soft_tab(stop);
        } else {
            let start = self.erased_start(erase);
            self.erase_from(start);
            if erase == Erase::Line && !is_in_indent {
                self.reindent_typed();
            }
        }

        let cursor = self.cursor;
        let insert = self.inserting();
        insert.is_indent_unused &= cursor.column > 1;
        insert.start = insert.start.min(cursor);
    }

    fn erase_line_break(&mut self) {
        let above = self.cursor.line - 1;
        let end = at(above, self.text.line(above).len());
        let insert = self.inserting();
        insert.is_indent_unused = false;

        // In replace mode only a line break that was typed goes away.
        if !insert.is_replace || insert.replaced.pop().is_some() {
            self.replace(end, self.cursor, &[]);
        }
        self.go(end);
    }

    /// The width of the steps in which backspace takes the blanks before the cursor.
    fn soft_tab_before(&mut self) -> Option<usize> {
        if self.options.smart_tab && self.is_in_indent() {
            return Some(self.options.shift());
        }
        let before = self.line()[self.cursor.column - 1];
        let is_soft = before == '\t' || before == ' ' && !self.inserting().has_typed_space;
        self.options.soft_tab().filter(|_| is_soft)
    }

    fn erase_soft_tab(&mut self, stop: usize) {
        let line = self.line();
        let tabs = self.tabs();
        let column = self.cursor.column;
        let wanted = (tabs.cell_of(&line, column) - 1) / stop * stop;

        let run = line[..column].iter().rev().take_while(|letter| is_blank(**letter)).count();
        let start = tabs.index_at(&line, wanted).max(column - run);
        self.erase_from(start);

        let missing = wanted.saturating_sub(tabs.cell_of(&line, start));
        if missing > 0 && !self.inserting().is_replace {
            self.replace_columns(start, start, &vec![' '; missing]);
        }
        self.inserting().has_typed_space = false;
    }

    fn erased_start(&mut self, erase: Erase) -> usize {
        let line = self.line();
        let before = &line[..self.cursor.column];
        let keeps_indent = self.options.autoindent || self.indents_yaml();
        let start = match erase {
            Erase::Character => before.len() - 1,
            Erase::Word => word_start(before),
            Erase::Line if keeps_indent && blanks(before) < before.len() => blanks(before),
            Erase::Line => 0,
        };

        let begun = self.inserting().start;
        let is_crossed = begun.line == self.cursor.line && begun.column < before.len();
        if is_crossed { start.max(begun.column) } else { start }
    }

    /// In replace mode this brings back what was replaced.
    fn erase_from(&mut self, start: usize) {
        let line = self.line();
        let column = self.cursor.column;
        let insert = self.inserting();

        let mut restored = Vec::new();
        if insert.is_replace {
            let letters = line[start..column].iter().rev();
            restored.extend(
                letters.filter_map(|letter| insert.replaced.pop().unwrap_or(Some(*letter))),
            );
            restored.reverse();
        }
        if restored != line[start..column] {
            self.replace_columns(start, column, &restored);
        }
        self.go(at(self.cursor.line, start));
    }

    pub(super) fn erase_forward(&mut self) {
        let here = self.cursor;
        let next = if self.letter().is_some() {
            at(here.line, here.column + 1)
        } else {
            at(here.line + 1, 0)
        };
        self.replace(here, next, &[]);
        self.inserting().is_indent_unused = false;
    }
}

/// Where the last word of `text` begins.
pub(super) fn word_start(text: &[char]) -> usize {
    let Some(last) = text.iter().rposition(|letter| class(*letter) != Class::Blank) else {
        return 0;
    };
    text[..last]
        .iter()
        .rposition(|letter| class(*letter) != class(text[last]))
        .map_or(0, |other| other + 1)
}
