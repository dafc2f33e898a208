//! Operators on a block of cells. Source: `:help blockwise-operators`.

use std::ops::Range;

use super::error::Outcome;
use super::register::{Register, Shape};
use super::{LINE_END, Vim};
use crate::glyph::{Tabs, blanks, is_blank};
use crate::text::{Line, at};

/// It begins in the line of the cursor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Block {
    pub(super) last: usize,
    pub(super) left: usize,
    /// The cell after its last one; [`LINE_END`] after `$`.
    pub(super) right: usize,
}

/// Where the text that is typed into the first line of a block goes in the others.
#[derive(Clone, Copy, Debug)]
pub(super) struct BlockInsert {
    first: usize,
    last: usize,
    cell: usize,
    /// Whether shorter lines are filled up rather than left out.
    pads: bool,
    /// Where typing began in the first line, and how long that was.
    column: usize,
    length: usize,
    /// The cell in which the cursor ends; `None` for where typing ended.
    home: Option<usize>,
}

impl Block {
    /// The characters that lie wholly in the block.
    pub(super) fn columns(self, line: &[char], tabs: Tabs) -> Range<usize> {
        let mut start = tabs.index_at(line, self.left);
        if start < line.len() && tabs.cell_of(line, start) < self.left {
            start += 1;
        }
        start..start.max(tabs.index_at(line, self.right))
    }
}

/// Parts a line at a cell. A tab that lies across it becomes spaces; a wide character goes right.
fn split(line: &[char], cell: usize, tabs: Tabs) -> (Vec<char>, Vec<char>) {
    let index = tabs.index_at(line, cell);
    let mut left = line[..index].to_vec();
    let mut right = line[index..].to_vec();

    let start = tabs.cell_of(line, index);
    if start < cell
        && let Some(&letter) = right.first()
    {
        left.resize(index + cell - start, ' ');
        if letter == '\t' {
            right.splice(..1, vec![' '; start + tabs.width(letter, start) - cell]);
        }
    }
    (left, right)
}

/// The cells from `start` up to `end`, with spaces for parts of characters.
fn slice(line: &[char], start: usize, end: usize, tabs: Tabs) -> Vec<char> {
    let mut letters = Vec::new();
    let mut cell = 0;
    for &letter in line {
        let next = cell + tabs.width(letter, cell);
        if cell >= start && next <= end {
            letters.push(letter);
        } else {
            letters.resize(letters.len() + next.min(end).saturating_sub(cell.max(start)), ' ');
        }
        cell = next;
    }
    letters
}

fn line_width(line: &[char], tabs: Tabs) -> usize {
    tabs.cell_of(line, line.len())
}

impl Vim {
    /// Replaces each line of the block for which `change` gives another.
    fn change_lines(
        &mut self,
        first: usize,
        last: usize,
        change: &dyn Fn(&[char]) -> Option<Vec<char>>,
    ) {
        let lines = self.text.lines(first, last);
        let lines = lines.into_iter().map(|line| change(&line).map_or(line, Line::from));
        self.splice(first, last - first + 1, lines.collect());
    }

    fn go_to_cell(&mut self, cell: usize) {
        self.go(at(self.cursor.line, self.shown_tabs().index_at(&self.line(), cell)));
    }

    pub(super) fn copy_block(&self, block: Block) -> Register {
        let tabs = self.shown_tabs();
        let lines = self.text.lines(self.cursor.line, block.last);
        let widest = lines.iter().map(|line| line_width(line, tabs)).max().unwrap_or(0);
        let right = if block.right == LINE_END { widest } else { block.right };
        let width = right.saturating_sub(block.left);

        // A line that ends before the block counts as blanks, as far as they are few enough.
        let blank = Line::from(vec![' '; width + usize::from(block.right == LINE_END)]);
        let parts = lines.iter().map(|line| match line_width(line, tabs) < block.left {
            true => Line::clone(&blank),
            false => slice(line, block.left, right, tabs).into(),
        });
        Register { width, ..Register::new(Shape::Block, parts.collect()) }
    }

    pub(super) fn delete_block(&mut self, block: Block) {
        let tabs = self.shown_tabs();
        self.change_lines(self.cursor.line, block.last, &|line| {
            Some(
                [slice(line, 0, block.left, tabs), slice(line, block.right, LINE_END, tabs)]
                    .concat(),
            )
        });
        self.go_to_cell(block.left);
    }

    /// `r`: each cell gets the letter.
    pub(super) fn fill_block(&mut self, block: Block, letter: char) {
        let tabs = self.shown_tabs();
        self.change_lines(self.cursor.line, block.last, &|line| {
            let cells = line_width(line, tabs).min(block.right).checked_sub(block.left)?;
            let filling = vec![letter; cells / crate::glyph::width(letter).min(2)];
            Some(
                [
                    slice(line, 0, block.left, tabs),
                    filling,
                    slice(line, block.right, LINE_END, tabs),
                ]
                .concat(),
            )
        });
    }

    pub(super) fn shift_block(&mut self, block: Block, is_right: bool, levels: usize) -> Outcome {
        let tabs = self.shown_tabs();
        let options = self.options.clone();
        let amount = options.shift().saturating_mul(levels);
        self.reserve(amount, block.last - self.cursor.line + 1)?;

        self.change_lines(self.cursor.line, block.last, &|line| {
            if line.is_empty() || line_width(line, tabs) < block.left {
                return None;
            }
            let edge = tabs.index_at(line, block.left);
            let end = edge + blanks(&line[edge..]);
            let end_cell = tabs.cell_of(line, end);

            if is_right {
                let start =
                    edge - line[..edge].iter().rev().take_while(|it| is_blank(**it)).count();
                let filling = options.blanks_between(tabs.cell_of(line, start), end_cell + amount);
                return Some([&line[..start], &filling, &line[end..]].concat());
            }
            let wanted = end_cell.saturating_sub(amount).max(block.left.min(end_cell));
            Some([&slice(line, 0, wanted, tabs), &line[end..]].concat())
        });
        Ok(())
    }

    pub(super) fn put_block(
        &mut self,
        register: &Register,
        column: usize,
        count: usize,
    ) -> Outcome {
        let tabs = self.shown_tabs();
        let first = self.cursor.line;
        let cell = tabs.cell_of(&self.line(), column);
        self.reserve(cell, register.lines.len())?;

        for (index, part) in (first..).zip(&register.lines) {
            if index == self.text.len() {
                self.splice(index, 0, vec![Line::default()]);
            }
            let (mut left, right) = split(self.text.line(index), cell, tabs);
            left.resize(left.len() + cell.saturating_sub(line_width(&left, tabs)), ' ');

            let padding = register.width.saturating_sub(line_width(part, tabs));
            for round in 1..=count {
                left.extend_from_slice(part);
                if round < count || !right.is_empty() {
                    left.resize(left.len() + padding, ' ');
                }
            }
            self.set_line(index, &[left, right].concat());
        }
        self.go(at(first, column));
        Ok(())
    }

    /// `I` and `A`.
    pub(super) fn insert_at_block(&mut self, block: Block, is_append: bool, count: usize) {
        let cell = if is_append { block.right } else { block.left };
        let line = self.line();
        let missing = cell.saturating_sub(line_width(&line, self.shown_tabs()));
        if is_append && cell != LINE_END && missing > 0 {
            self.replace_columns(line.len(), line.len(), &vec![' '; missing]);
        }
        self.go_to_cell(cell);

        self.begin_insert(count);
        self.insert_into_block(block, cell, is_append);
        if let Some(insert) = &mut self.inserting().block {
            insert.home = Some(block.left);
        }
    }

    /// Has what is typed from now on copied into the other lines when insert mode ends.
    pub(super) fn insert_into_block(&mut self, block: Block, cell: usize, pads: bool) {
        let column = self.cursor.column;
        let length = self.line().len();
        let insert = BlockInsert {
            first: self.cursor.line,
            last: block.last,
            cell,
            pads,
            column,
            length,
            home: None,
        };
        self.inserting().block = Some(insert);
    }

    pub(super) fn end_block_insert(&mut self, insert: BlockInsert) -> Outcome {
        let line = self.line();
        if self.cursor.line != insert.first
            || line.len() <= insert.length
            || insert.last > self.text.last()
        {
            return Ok(());
        }
        let typed = &line[insert.column..insert.column + line.len() - insert.length];
        let padding = if insert.pads && insert.cell != LINE_END { insert.cell } else { 0 };
        self.reserve(typed.len() + padding, insert.last - insert.first)?;

        let tabs = self.shown_tabs();
        if insert.first < insert.last {
            self.change_lines(insert.first + 1, insert.last, &|line| {
                let width = line_width(line, tabs);
                let (left, right) = split(line, insert.cell, tabs);
                let filling = vec![' '; padding.saturating_sub(width)];
                (insert.pads || width >= insert.cell)
                    .then(|| [&left, &filling, typed, &right].concat())
            });
        }
        if let Some(home) = insert.home {
            self.go_to_cell(home);
        }
        Ok(())
    }
}
