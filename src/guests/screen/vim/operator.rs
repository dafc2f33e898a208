//! Operators, and the region that a motion or an object gives them.

use super::Vim;
use super::block::Block;
use super::buffer::REPORT;
use super::command::{Command, Motion, Operator, Target};
use super::error::{Outcome, require};
use super::motion::Reach;
use super::register::{Register, Shape};
use super::walk::is_white;
use crate::glyph::{blanks, is_blank};
use crate::text::{Line, Position, at};

/// The way of a motion, or an object.
#[derive(Clone, Copy, Debug)]
pub(super) struct Span {
    pub(super) start: Position,
    pub(super) end: Position,
    pub(super) reach: Reach,
}

/// What an operator works on. The cursor is at its start.
#[derive(Clone, Copy, Debug)]
pub(super) enum Region {
    /// Up to the position.
    Characters(Position),
    /// Down to the line, which belongs to it.
    Lines(usize),
    Block(Block),
}

impl Region {
    pub(super) fn last_line(self) -> usize {
        match self {
            Self::Characters(end) => end.line,
            Self::Lines(last) => last,
            Self::Block(block) => block.last,
        }
    }
}

impl Vim {
    pub(super) fn operate(
        &mut self,
        operator: Operator,
        target: &Target,
        command: &Command,
    ) -> Outcome {
        let count = command.count.unwrap_or(1);
        let origin = self.cursor;
        let span = match target {
            Target::Selection => return self.operate_on_selection(operator, command),
            Target::Object(object) => self.object(*object, count)?,
            Target::Motion(motion) => {
                let reach = self.travel_by(motion, command.count, Some(operator))?;
                Span { start: origin, end: self.cursor, reach }
            }
            Target::Lines => {
                self.go_down(count - 1)?;
                if operator != Operator::Yank {
                    self.go_to_text(self.cursor.line);
                }
                Span { start: origin, end: self.cursor, reach: Reach::Lines }
            }
        };

        let region = self.region(span, operator);
        if operator != Operator::Yank {
            self.remember_change(command, None);
        }
        // Source: `:help quote_number`.
        let is_jump = matches!(target, Target::Motion(motion) if is_jump(motion));
        if is_jump
            && matches!(operator, Operator::Delete | Operator::Change)
            && command.register != Some('_')
        {
            let register = self.copy(region);
            if register.shape == Shape::Characters && register.lines.len() == 1 && register.size > 1
            {
                self.push_numbered(register);
            }
        }
        self.apply(operator, region, command.register, 1)
    }

    /// Puts the cursor at the start of the span.
    fn region(&mut self, span: Span, operator: Operator) -> Region {
        let start = span.start.min(span.end);
        let mut end = span.start.max(span.end);
        self.go(start);

        match span.reach {
            Reach::Lines => return Region::Lines(end.line),
            Reach::Inclusive => end = self.text.clamp(at(end.line, end.column + 1)),
            // Source: `:help exclusive-linewise`.
            Reach::Exclusive if end.column == 0 && end.line > start.line => {
                if self.is_in_indent() {
                    return Region::Lines(end.line - 1);
                }
                end = at(end.line - 1, self.text.line(end.line - 1).len());
            }
            Reach::Exclusive | Reach::Exact => {}
        }

        // Source: `:help d-special`.
        let leaves_blanks =
            self.is_in_indent() && is_white(&self.text.line(end.line)[end.column..]);
        if operator == Operator::Delete && end.line > start.line && leaves_blanks {
            return Region::Lines(end.line);
        }
        Region::Characters(end)
    }

    /// `levels` is how far `>` and `<` shift.
    pub(super) fn apply(
        &mut self,
        operator: Operator,
        region: Region,
        register: Option<char>,
        levels: usize,
    ) -> Outcome {
        let first = self.cursor.line;
        let last = region.last_line();
        match (operator, region) {
            (Operator::Yank, _) => self.yank(region, register),
            (Operator::Delete, _) => self.delete(region, register),
            (Operator::Change, _) => self.change(region, register),
            (Operator::ShiftRight | Operator::ShiftLeft, Region::Block(block)) => {
                self.shift_block(block, operator == Operator::ShiftRight, levels)
            }
            (Operator::ShiftRight | Operator::ShiftLeft, _) => {
                self.shift_lines(first, last, operator == Operator::ShiftRight, levels)
            }
            (Operator::Indent, _) => self.indent_lines(first, last),
            (Operator::Lower, _) => {
                self.convert(region, &|letter| single(letter.to_lowercase(), letter))
            }
            (Operator::Upper, _) => {
                self.convert(region, &|letter| single(letter.to_uppercase(), letter))
            }
            (Operator::Toggle, _) => self.convert(region, &toggled),
        }
    }

    pub(super) fn copy(&self, region: Region) -> Register {
        match region {
            Region::Characters(end) => {
                Register::new(Shape::Characters, self.text.between(self.cursor, end))
            }
            Region::Lines(last) => {
                Register::new(Shape::Lines, self.text.lines(self.cursor.line, last))
            }
            Region::Block(block) => self.copy_block(block),
        }
    }

    fn yank(&mut self, region: Region, name: Option<char>) -> Outcome {
        let register = self.copy(region);
        let count = register.lines.len();
        if count > REPORT {
            let block = if register.shape == Shape::Block { "block of " } else { "" };
            let into = name.map_or_else(String::new, |name| format!(" into \"{name}"));
            self.say(&format!("{block}{count} lines yanked{into}"));
        }
        self.store(name.filter(|name| *name != '"').unwrap_or('0'), register)
    }

    pub(super) fn delete(&mut self, region: Region, name: Option<char>) -> Outcome {
        let start = self.cursor;
        if self.text.is_void || matches!(region, Region::Characters(end) if end == start) {
            return Ok(());
        }
        self.store_deleted(name, self.copy(region))?;

        let before = self.text.len();
        match region {
            Region::Characters(end) => {
                self.replace(start, end, &[]);
            }
            Region::Lines(last) => {
                self.splice(start.line, last - start.line + 1, Vec::new());
                self.go_to_text(start.line);
            }
            Region::Block(block) => self.delete_block(block),
        }
        self.report_lines(before);
        Ok(())
    }

    fn change(&mut self, region: Region, name: Option<char>) -> Outcome {
        let Region::Lines(last) = region else {
            self.delete(region, name)?;
            self.begin_insert(1);
            if let Region::Block(block) = region {
                self.insert_into_block(block, block.left, false);
            }
            return Ok(());
        };

        if !self.text.is_void {
            self.store_deleted(name, self.copy(region))?;
        }
        let first = self.cursor.line;
        let line = self.line();
        let kept = if self.options.autoindent { blanks(&line) } else { 0 };
        self.splice(first, last - first + 1, vec![line[..kept].into()]);
        self.go(at(first, kept));

        self.begin_insert(1);
        self.inserting().is_indent_unused = self.options.autoindent;
        self.reindent_typed();
        Ok(())
    }

    /// Replaces each character of a region.
    pub(super) fn convert(&mut self, region: Region, convert: &dyn Fn(char) -> char) -> Outcome {
        let start = self.cursor;
        let mut lines = Vec::new();
        for index in start.line..=region.last_line() {
            let mut line = self.text.line(index).to_vec();
            let columns = self.columns_in(region, index);
            for letter in &mut line[columns] {
                *letter = convert(*letter);
            }
            lines.push(Line::from(line));
        }

        let count = lines.len();
        if !self.text.is_void {
            self.splice(start.line, count, lines);
        }
        if count > REPORT {
            self.say(&format!("{count} lines changed"));
        }
        Ok(())
    }

    /// The columns of a line that lie in a region.
    pub(super) fn columns_in(&self, region: Region, index: usize) -> std::ops::Range<usize> {
        let line = self.text.line(index);
        match region {
            Region::Lines(_) => 0..line.len(),
            Region::Block(block) => block.columns(line, self.shown_tabs()),
            Region::Characters(end) => {
                let from = if index == self.cursor.line { self.cursor.column } else { 0 };
                from..if index == end.line { end.column } else { line.len() }
            }
        }
    }

    /// `J` and `gJ`, from the line of the cursor. Source: `:help J`, with `joinspaces` on.
    pub(super) fn join(&mut self, count: usize, adds_blanks: bool) -> Outcome {
        let first = self.cursor.line;
        require(first + count <= self.text.len())?;

        let mut joined = self.line().to_vec();
        let mut ending = self.line();
        let mut column = 0;
        for index in first + 1..first + count {
            let line = self.text.line(index);
            let next = if adds_blanks { &line[blanks(line)..] } else { &line[..] };
            column = joined.len();

            if adds_blanks
                && next.first().is_some_and(|it| *it != ')')
                && column > 0
                && ending.last() != Some(&'\t')
            {
                let bare = ending.trim_suffix(&[' ']);
                let ends_sentence =
                    self.options.join_spaces && matches!(bare.last(), Some('.' | '?' | '!'));
                let has_blank = ending.last().is_some_and(|letter| is_blank(*letter));
                joined.resize(column + usize::from(!has_blank) + usize::from(ends_sentence), ' ');
            }
            joined.extend_from_slice(next);
            ending = next.into();
        }

        // A mark stays with its line.
        let marks =
            self.marks.iter().filter(|(_, mark)| (first + 1..first + count).contains(&mark.line));
        let moved: Vec<char> = marks.map(|(name, _)| *name).collect();
        self.splice(first, count, vec![joined.into()]);
        for name in moved {
            self.marks.insert(name, at(first, column));
        }
        self.go(at(first, column));
        Ok(())
    }
}

fn is_jump(motion: &Motion) -> bool {
    match motion {
        Motion::Plain(letter) => "%{}nN*#".contains(*letter),
        Motion::Search { .. } | Motion::Mark { .. } => true,
        _ => false,
    }
}

/// The other case of a letter, unless that is several letters.
fn single(mut converted: impl ExactSizeIterator<Item = char>, letter: char) -> char {
    if converted.len() == 1 { converted.next().unwrap_or(letter) } else { letter }
}

pub(super) fn toggled(letter: char) -> char {
    if letter.is_lowercase() {
        single(letter.to_uppercase(), letter)
    } else {
        single(letter.to_lowercase(), letter)
    }
}
