//! The ways in which commands reach the text and the cursor: edits that move the marks, and undo.

use std::sync::Arc;

use super::error::{Error, Outcome, require};
use super::{LINE_END, Vim};
use crate::glyph::{Tabs, blanks};
use crate::text::{Change, Line, Position, at};

/// Changes of more lines are reported. Source: the default of `report`.
pub(super) const REPORT: usize = 2;
/// For how many changes an undo brings deleted marks back.
const EARLIER_MARKS_MAX: usize = 100;

impl Vim {
    pub(super) fn line(&self) -> Line {
        Arc::clone(self.text.line(self.cursor.line))
    }

    pub(super) fn letter(&self) -> Option<char> {
        self.text.letter(self.cursor)
    }

    /// Tabs as the screen shows them.
    pub(super) fn shown_tabs(&self) -> Tabs {
        if self.options.list { Tabs::Visible } else { self.tabs() }
    }

    pub(super) fn tabs(&self) -> Tabs {
        Tabs::Every(self.options.tab_stop)
    }

    /// The first cell of the character at `position`, and the one after its last.
    pub(super) fn cells(&self, position: Position) -> std::ops::Range<usize> {
        let tabs = self.shown_tabs();
        let start = tabs.cell_of(self.text.line(position.line), position.column);
        start..start + self.text.letter(position).map_or(1, |letter| tabs.width(letter, start))
    }

    /// In normal mode the cursor stands at the end of a tab.
    pub(super) fn cursor_cell(&self) -> usize {
        let is_at_end = self.letter() == Some('\t')
            && self.insert.is_none()
            && !self.options.list
            && self.selection.is_none_or(|selection| selection.anchor < self.cursor);
        let cells = self.cells(self.cursor);
        if is_at_end { cells.end - 1 } else { cells.start }
    }

    pub(super) fn aimed_cell(&self) -> usize {
        self.aim.unwrap_or_else(|| self.cursor_cell())
    }

    pub(super) fn go(&mut self, position: Position) {
        self.cursor = position;
        self.aim = None;
    }

    /// Goes to the first character of a line that is no blank, or else to its last one.
    pub(super) fn go_to_text(&mut self, line: usize) {
        let line = line.min(self.text.last());
        let letters = self.text.line(line);
        self.go(at(line, blanks(letters).min(letters.len().saturating_sub(1))));
    }

    /// Goes to another line, as near to the aimed cell as it allows.
    pub(super) fn go_to_line(&mut self, line: usize) {
        let aim = self.aimed_cell();
        let letters = self.text.line(line);
        let column =
            if aim == LINE_END { letters.len() } else { self.shown_tabs().index_at(letters, aim) };
        self.cursor = at(line, column);
        self.aim = Some(aim);
        if self.insert.is_none() && self.selection.is_none() {
            self.leave_line_end();
        }
    }

    /// Moves the cursor from the end of its line onto the last character.
    pub(super) fn leave_line_end(&mut self) {
        self.cursor.column = self.cursor.column.min(self.line().len().saturating_sub(1));
    }

    /// Whether there are only blanks before the cursor.
    pub(super) fn is_in_indent(&self) -> bool {
        blanks(&self.line()) >= self.cursor.column
    }

    /// Sets the mark to which `''` returns.
    pub(super) fn remember_jump(&mut self) {
        if !self.is_in_global {
            self.marks.insert('\'', self.cursor);
        }
    }

    pub(super) fn mark(&self, name: char) -> Outcome<Position> {
        let position = match name {
            '`' | '\'' => self.marks.get(&'\'').copied().or(Some(at(0, 0))),
            '<' | '>' => self.selection_mark(name),
            _ => self.marks.get(&name).copied(),
        };
        position.map(|position| self.text.clamp(position)).ok_or(Error::MarkNotSet)
    }

    /// Fails if the text cannot take `times` times so many more characters.
    pub(super) fn reserve(&mut self, characters: usize, times: usize) -> Outcome {
        if self.text.has_room_for(characters.saturating_mul(times)) {
            Ok(())
        } else {
            Err(Error::TooLarge)
        }
    }

    /// Replaces `count` lines from `top`. Every change of the text comes through here.
    pub(super) fn splice(&mut self, top: usize, count: usize, lines: Vec<Line>) {
        let is_new_change = !self.text.is_change_open();
        let new_count = lines.len();
        self.text.splice(top, count, lines, self.cursor);

        if is_new_change {
            if self.earlier_marks.len() == EARLIER_MARKS_MAX {
                self.earlier_marks.pop_front();
            }
            self.earlier_marks.push_back((self.text.version(), self.marks.clone()));
        }
        self.move_marks(top, count, new_count);
        self.marks
            .insert('.', at(top, if top == self.cursor.line { self.cursor.column } else { 0 }));
    }

    /// Marks follow their lines; a letter goes with its line.
    fn move_marks(&mut self, top: usize, old_count: usize, new_count: usize) {
        if old_count == new_count {
            return;
        }

        let gone = top + new_count..top + old_count;
        self.marks.retain(|name, mark| !name.is_alphabetic() || !gone.contains(&mark.line));
        let selected = self
            .last_selection
            .iter_mut()
            .flat_map(|last| [&mut last.selection.anchor, &mut last.cursor]);
        for mark in self.marks.values_mut().chain(selected) {
            if mark.line >= top + old_count {
                mark.line = mark.line + new_count - old_count;
            } else if gone.contains(&mark.line) {
                mark.line = gone.start;
            }
        }
    }

    pub(super) fn set_line(&mut self, index: usize, letters: &[char]) {
        self.splice(index, 1, vec![letters.into()]);
    }

    /// Replaces the text from `start` up to `end`, and returns where the new text ends.
    pub(super) fn replace(&mut self, start: Position, end: Position, pieces: &[Line]) -> Position {
        let (lines, behind) = self.text.joined(start, end, pieces);
        self.splice(start.line, end.line - start.line + 1, lines);
        behind
    }

    /// Replaces columns of the cursor's line, and puts the cursor after the new ones.
    pub(super) fn replace_columns(&mut self, start: usize, end: usize, letters: &[char]) {
        let line = self.cursor.line;
        let behind = self.replace(at(line, start), at(line, end), &[letters.into()]);
        self.go(behind);
    }

    /// Says how many lines the text has more or fewer than `before`.
    pub(super) fn report_lines(&mut self, before: usize) {
        let count = self.text.len().abs_diff(before);
        if self.text.is_void {
            self.say("--No lines in buffer--");
        } else if count > REPORT && !self.is_in_global {
            let word = if self.text.len() > before { "more" } else { "fewer" };
            self.say(&format!("{count} {word} lines"));
        }
    }

    /// `u` and ctrl-r.
    pub(super) fn travel(&mut self, is_undo: bool, count: usize) -> Outcome {
        self.aim = None;
        for done in 0..count {
            let before = self.text.len();
            let Some(change) = self.text.travel(is_undo) else {
                if done == 0 {
                    self.say(if is_undo {
                        "Already at oldest change"
                    } else {
                        "Already at newest change"
                    });
                }
                return require(false);
            };

            for edit in &change.edits {
                self.move_marks(edit.top, edit.lines.len(), edit.count);
            }
            self.swap_marks(change.number);
            self.place_after_travel(&change);
            self.report_travel(&change, before, is_undo);
        }
        Ok(())
    }

    fn swap_marks(&mut self, change: usize) {
        let Some((_, earlier)) =
            self.earlier_marks.iter_mut().find(|(number, _)| *number == change)
        else {
            return;
        };
        let earlier = std::mem::replace(earlier, self.marks.clone());
        for (name, mark) in earlier.iter().filter(|(name, _)| name.is_alphabetic()) {
            self.marks.insert(*name, *mark);
        }
    }

    /// The cursor goes back to where it was if that is at the topmost edit, and else to that edit.
    fn place_after_travel(&mut self, change: &Change) {
        let saved = change.cursor;
        let mut line = None;
        for edit in &change.edits {
            if line.is_some_and(|line| line <= edit.top) {
                continue;
            }
            if (edit.top..=edit.top + edit.count + 1).contains(&(saved.line + 1)) {
                line = Some(saved.line);
            } else if edit.count > 0 || line.is_none() {
                line = Some(edit.top);
            }
        }

        let line =
            line.map_or(saved.line, |line| if line == saved.line + 1 { saved.line } else { line });
        if line > self.text.last() {
            self.go(at(self.text.last(), 0));
        } else if line == saved.line {
            self.go(self.text.clamp(saved));
        } else {
            self.go_to_text(line);
        }
    }

    fn report_travel(&mut self, change: &Change, before: usize, is_undo: bool) {
        let changed: usize = change.edits.iter().map(|edit| edit.count).sum();
        let what = match (self.text.len().abs_diff(before), self.text.len() > before) {
            (0, _) if changed == 1 => "1 change".to_owned(),
            (0, _) => format!("{changed} changes"),
            (1, true) => "1 more line".to_owned(),
            (1, false) => "1 line less".to_owned(),
            (count, true) => format!("{count} more lines"),
            (count, false) => format!("{count} fewer lines"),
        };
        let side = if is_undo { "before" } else { "after" };
        self.say(&format!("{what}; {side} #{}", change.number));
    }
}
