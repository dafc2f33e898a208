//! Visual mode: the selection, and the commands that mean something else in it.

use super::block::Block;
use super::command::{Action, Command, Operator};
use super::error::{Error, Outcome, require};
use super::operator::Region;
use super::register::{Register, Shape};
use super::{LINE_END, Vim};
use crate::glyph::blanks;
use crate::key::{ESC, Key};
use crate::text::{Line, Position, at};

/// It reaches from the anchor to the cursor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Selection {
    pub(super) shape: Shape,
    pub(super) anchor: Position,
}

/// What `gv` selects again.
#[derive(Clone, Copy, Debug)]
pub(super) struct LastSelection {
    pub(super) selection: Selection,
    pub(super) cursor: Position,
    aim: usize,
}

/// The size of a selection. Source: `:help visual-repeat`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Extent {
    shape: Shape,
    more_lines: usize,
    /// Its width; for characters in several lines, the cell at which it ends.
    cells: usize,
}

impl Vim {
    /// `v`, `V` and ctrl-v.
    pub(super) fn toggle_selection(&mut self, shape: Shape) {
        match &mut self.selection {
            Some(selection) if selection.shape == shape => self.end_selection(),
            Some(selection) => selection.shape = shape,
            None => self.selection = Some(Selection { shape, anchor: self.cursor }),
        }
        self.messages.clear();
    }

    pub(super) fn end_selection(&mut self) {
        let aim = self.aimed_cell();
        if let Some(selection) = self.selection.take() {
            self.last_selection = Some(LastSelection { selection, cursor: self.cursor, aim });
        }
    }

    /// `gv`.
    pub(super) fn reselect(&mut self) -> Outcome {
        let last = self.last_selection.ok_or(Error::Beep)?;
        require(last.selection.anchor.line < self.text.len())?;
        self.end_selection();
        self.selection = Some(last.selection);
        self.cursor = last.cursor;
        self.aim = Some(last.aim);
        Ok(())
    }

    /// `'<` and `'>`.
    pub(super) fn selection_mark(&self, name: char) -> Option<Position> {
        let LastSelection { selection, cursor, .. } = self.last_selection?;
        let is_start = name == '<';
        let mut mark =
            if is_start { selection.anchor.min(cursor) } else { selection.anchor.max(cursor) };
        if selection.shape == Shape::Lines {
            mark.column = if is_start { 0 } else { LINE_END };
        }
        Some(mark)
    }

    pub(super) fn selected_block(&self, anchor: Position) -> Block {
        let here = self.cells(self.cursor);
        let there = self.cells(anchor);
        let right = if self.aim == Some(LINE_END) { LINE_END } else { here.end.max(there.end) };
        Block { last: anchor.line.max(self.cursor.line), left: here.start.min(there.start), right }
    }

    fn extent(&self, selection: Selection) -> Extent {
        let start = selection.anchor.min(self.cursor);
        let end = selection.anchor.max(self.cursor);
        let block = self.selected_block(selection.anchor);
        let cells = match selection.shape {
            _ if block.right == LINE_END => LINE_END,
            Shape::Characters if end.line > start.line => self.cells(end).end,
            _ => block.right - block.left,
        };
        Extent { shape: selection.shape, more_lines: end.line - start.line, cells }
    }

    /// Selects as much as a repeated command had.
    pub(super) fn select_extent(&mut self, extent: Extent) {
        let anchor = self.cursor;
        let is_absolute = extent.shape == Shape::Characters && extent.more_lines > 0;
        self.aim = Some(match extent.cells {
            LINE_END => LINE_END,
            cells if is_absolute => cells - 1,
            cells => self.cells(anchor).start + cells - 1,
        });
        self.selection = Some(Selection { shape: extent.shape, anchor });
        self.go_to_line(self.text.last().min(anchor.line + extent.more_lines));
        self.repeated_extent = Some(extent);
    }

    /// Ends visual mode, and puts the cursor at the start of what was selected. With
    /// `takes_line_break` a selection that ends after a line has its line break too.
    fn take_region(&mut self, command: Option<&Command>, takes_line_break: bool) -> Region {
        let selection = self.selection.expect("this is visual mode");
        let repeated = self.repeated_extent.take();
        if let Some(command) = command {
            self.remember_change(command, Some(repeated.unwrap_or_else(|| self.extent(selection))));
        }

        let mut block = self.selected_block(selection.anchor);
        let mut start = selection.anchor.min(self.cursor);
        let end = selection.anchor.max(self.cursor);
        if let Some(extent) = repeated {
            block.left = self.cells(selection.anchor).start;
            block.right = block.left.saturating_add(extent.cells);
            self.selection = None;
        }
        self.end_selection();

        let region = match selection.shape {
            Shape::Lines => {
                if repeated.is_none() {
                    start = self.cursor.min(at(selection.anchor.line, 0));
                }
                Region::Lines(end.line)
            }
            Shape::Block => {
                start.column = self.shown_tabs().index_at(self.text.line(start.line), block.left);
                Region::Block(block)
            }
            Shape::Characters if self.text.letter(end).is_some() => {
                Region::Characters(at(end.line, end.column + 1))
            }
            Shape::Characters if takes_line_break && end.line < self.text.last() => {
                Region::Characters(at(end.line + 1, 0))
            }
            Shape::Characters => Region::Characters(end),
        };
        self.go(start);
        region
    }

    pub(super) fn operate_on_selection(
        &mut self,
        operator: Operator,
        command: &Command,
    ) -> Outcome {
        let is_on_lines =
            matches!(operator, Operator::ShiftLeft | Operator::ShiftRight | Operator::Indent);
        let region =
            self.take_region((operator != Operator::Yank).then_some(command), !is_on_lines);
        self.apply(operator, region, command.register, command.count.unwrap_or(1))
    }

    /// Returns `None` for a command that means the same as in normal mode.
    pub(super) fn visual_command(&mut self, command: &Command) -> Option<Outcome> {
        let count = command.count.unwrap_or(1);
        Some(match command.action {
            Action::Plain(ESC | Key::Ctrl('c')) => {
                self.end_selection();
                self.aim = None;
                Ok(())
            }
            Action::Plain(Key::Char(letter @ ('o' | 'O'))) => {
                self.swap_ends(letter == 'O');
                Ok(())
            }
            Action::Plain(Key::Char('x') | Key::Delete) => {
                self.operate_on_selection(Operator::Delete, command)
            }
            Action::Plain(Key::Char('s')) => self.operate_on_selection(Operator::Change, command),
            Action::Plain(Key::Char('u')) => self.operate_on_selection(Operator::Lower, command),
            Action::Plain(Key::Char('U')) => self.operate_on_selection(Operator::Upper, command),
            Action::Plain(Key::Char('~')) => self.operate_on_selection(Operator::Toggle, command),
            Action::Plain(Key::Char(letter @ ('X' | 'D' | 'Y' | 'C' | 'S' | 'R'))) => {
                self.operate_on_whole_lines(letter, command)
            }
            Action::Plain(Key::Char(letter @ ('I' | 'A'))) => {
                self.insert_at_selection(letter == 'A', command);
                Ok(())
            }
            Action::Plain(Key::Char(letter @ ('p' | 'P'))) => {
                self.put_over_selection(letter == 'p', command)
            }
            Action::Plain(Key::Char('J')) | Action::Pair('g', Key::Char('J')) => {
                let last = self.take_region(Some(command), false).last_line();
                self.join(
                    (last - self.cursor.line + 1).max(2),
                    matches!(command.action, Action::Plain(_)),
                )
            }
            Action::Plain(Key::Ctrl(letter @ ('a' | 'x')))
            | Action::Pair('g', Key::Ctrl(letter @ ('a' | 'x'))) => {
                let region = self.take_region(Some(command), false);
                self.add_in_region(
                    region,
                    letter == 'a',
                    count,
                    matches!(command.action, Action::Pair(..)),
                )
            }
            Action::Pair('r', key) => self.fill_selection(key, command),
            Action::Plain(Key::Char(letter @ (':' | '!'))) => {
                self.take_region(None, false);
                self.open_command_line(if letter == ':' { "'<,'>" } else { "'<,'>!" });
                Ok(())
            }
            Action::Plain(Key::Char('.' | '&') | Key::Ctrl('r') | Key::Insert) => Err(Error::Beep),
            _ => return None,
        })
    }

    /// `o`, and `O`, which in a block stays in its line.
    fn swap_ends(&mut self, stays_in_line: bool) {
        let Selection { shape, anchor } = self.selection.expect("this is visual mode");
        let mut new_anchor = self.cursor;
        if stays_in_line && shape == Shape::Block {
            let tabs = self.shown_tabs();
            let cell = self.cells(anchor).start;
            new_anchor = at(
                anchor.line,
                tabs.index_at(self.text.line(anchor.line), self.cells(self.cursor).start),
            );
            self.aim = Some(cell);
            self.go_to_line(self.cursor.line);
        } else {
            self.go(anchor);
        }
        self.selection = Some(Selection { shape, anchor: new_anchor });
    }

    fn operate_on_whole_lines(&mut self, letter: char, command: &Command) -> Outcome {
        let selection = self.selection.as_mut().expect("this is visual mode");
        if selection.shape != Shape::Block || matches!(letter, 'S' | 'R') {
            selection.shape = Shape::Lines;
        } else if matches!(letter, 'C' | 'D') {
            self.aim = Some(LINE_END);
        }

        let operator = match letter {
            'X' | 'D' => Operator::Delete,
            'Y' => Operator::Yank,
            _ => Operator::Change,
        };
        self.operate_on_selection(operator, command)
    }

    fn insert_at_selection(&mut self, is_append: bool, command: &Command) {
        let count = command.count.unwrap_or(1);
        let selection = self.selection.expect("this is visual mode");
        let anchor = if selection.shape == Shape::Lines {
            at(selection.anchor.line, 0)
        } else {
            selection.anchor
        };
        let end = anchor.max(self.cursor);

        match self.take_region(Some(command), false) {
            Region::Block(block) => return self.insert_at_block(block, is_append, count),
            _ if is_append => self.go(self.text.clamp(at(end.line, end.column + 1))),
            _ => self.cursor.column = 0,
        }
        self.begin_insert(count);
    }

    /// `r`.
    fn fill_selection(&mut self, key: Key, command: &Command) -> Outcome {
        let Key::Char(letter) = key else { return Err(Error::Beep) };
        require(key != ESC)?;
        match self.take_region(Some(command), false) {
            Region::Block(block) => self.fill_block(block, letter),
            region => {
                if let Region::Lines(_) = region {
                    self.cursor.column = 0;
                }
                self.convert(region, &|_| letter)?;
            }
        }
        Ok(())
    }

    /// Source: `:help v_p`.
    fn put_over_selection(&mut self, keeps_deleted: bool, command: &Command) -> Outcome {
        let count = command.count.unwrap_or(1);
        let register = self.register(command.register);
        // What `.` repeats is the deletion alone.
        let deletion = Command {
            register: (!keeps_deleted).then_some('_'),
            count: None,
            action: Action::Plain(Key::Char('x')),
        };
        let region = self.take_region(Some(&deletion), true);
        let start = self.cursor;
        self.delete(region, deletion.register)?;

        let mut register = register?;
        match region {
            Region::Lines(_) => {
                let was_void = self.text.is_void;
                register.shape = Shape::Lines;
                self.put(&register, self.cursor.line < start.line, count)?;
                if was_void {
                    self.splice(self.text.last(), 1, Vec::new());
                }
            }
            Region::Characters(_) if register.shape == Shape::Lines => {
                self.replace(start, start, &[Line::default(), Line::default()]);
                self.put(&register, true, count)?;
            }
            Region::Block(block) if register.shape == Shape::Lines => {
                self.cursor = at(if keeps_deleted { block.last } else { start.line }, 0);
                self.put(&register, keeps_deleted, count)?;
            }
            Region::Block(block)
                if register.shape == Shape::Characters && register.lines.len() == 1 =>
            {
                self.put_in_each_line(&register, block, count)?;
            }
            _ => self.put(&register, false, count)?,
        }
        Ok(())
    }

    fn put_in_each_line(&mut self, register: &Register, block: Block, count: usize) -> Outcome {
        let first = self.cursor.line;
        for index in (first..=block.last).rev() {
            let line = self.text.line(index);
            if index == first || self.shown_tabs().cell_of(line, line.len()) >= block.left {
                self.cursor = at(index, self.shown_tabs().index_at(line, block.left));
                self.put(register, false, count)?;
            }
        }
        Ok(())
    }

    /// Where `I` begins.
    pub(super) fn go_to_indent_end(&mut self) {
        self.go(at(self.cursor.line, blanks(&self.line())));
    }
}
