//! Insert and replace mode.

use super::Vim;
use super::block::BlockInsert;
use super::command::{Action, Command, Motion};
use super::error::{Error, Outcome, require};
use super::insert_erase::Erase;
use super::normal::not_modelled;
use super::walk::is_white;
use crate::glyph::{blanks, is_blank};
use crate::key::{ENTER, ESC, Key, TAB};
use crate::text::{Line, Position, at};

#[derive(Clone, Debug, Default)]
pub(super) struct Insert {
    pub(super) is_replace: bool,
    /// How often the text is inserted, and whether each time in a new line.
    count: usize,
    opens_lines: bool,
    /// Where typing began. ctrl-w and ctrl-u stop there once.
    pub(super) start: Position,
    typed: Vec<Key>,
    /// Whether the cursor was moved, which ends a change.
    has_moved: bool,
    /// Whether the line has only the indentation that vim gave it, which goes if nothing follows.
    pub(super) is_indent_unused: bool,
    /// Whether the user has chosen the line's indentation, so that vim leaves it alone.
    pub(super) is_indent_manual: bool,
    /// Whether spaces were typed, which backspace then deletes one by one.
    pub(super) has_typed_space: bool,
    /// In replace mode, what each typed character has replaced.
    pub(super) replaced: Vec<Option<char>>,
    pub(super) block: Option<BlockInsert>,
    /// ctrl-v or ctrl-r, which need another key.
    awaited: Option<Key>,
}

impl Vim {
    pub(super) fn inserting(&mut self) -> &mut Insert {
        self.insert.as_mut().expect("this is insert mode")
    }

    /// By the letter of the command.
    pub(super) fn enter_insert(&mut self, letter: char, count: usize) -> Outcome {
        let length = self.line().len();
        match letter {
            'a' => self.go(at(self.cursor.line, length.min(self.cursor.column + 1))),
            'A' => self.go(at(self.cursor.line, length)),
            'I' => self.go_to_indent_end(),
            _ => {}
        }

        self.begin_insert(count);
        self.inserting().is_replace = letter == 'R';
        if matches!(letter, 'o' | 'O') {
            self.reserve(1, 1)?;
            self.open_line(letter == 'o');
            self.inserting().opens_lines = true;
            self.inserting().start = self.cursor;
        }
        Ok(())
    }

    pub(super) fn begin_insert(&mut self, count: usize) {
        self.suspended_insert = None;
        self.insert = Some(Insert { count, start: self.cursor, ..Insert::default() });
        self.aim = None;
        self.messages.clear();
    }

    /// Goes on after the one command that ctrl-o allows.
    pub(super) fn resume_insert(&mut self) {
        if std::mem::take(&mut self.has_just_suspended) {
            return;
        }
        let Some(insert) = self.suspended_insert.take() else { return };

        let length = self.text.line(self.cursor.line.min(self.text.last())).len();
        let was_at_end = insert.start == at(self.cursor.line, length) && self.aim.is_some();
        if self.cursor.column + 1 == length
            && (was_at_end || self.aimed_cell() > self.cursor_cell())
        {
            self.cursor.column = length;
        }
        self.insert = Some(insert);
    }

    pub(super) fn type_keys(&mut self, keys: &[Key]) -> Outcome {
        keys.iter().try_for_each(|key| self.insert_key(*key))
    }

    pub(super) fn insert_key(&mut self, key: Key) -> Outcome {
        match (self.inserting().awaited.take(), key) {
            (Some(Key::Ctrl('r')), Key::Char('=')) => Err(not_modelled(&[Key::Ctrl('r'), key])),
            (Some(Key::Ctrl('r')), Key::Char(name)) => self.insert_register(name),
            (Some(Key::Ctrl('r')), _) => Ok(()),
            (Some(quote), _) => {
                self.record(&[quote, key]);
                key.sent().map_or(Ok(()), |letter| self.put_letter(letter))
            }
            (None, ESC | Key::Ctrl('c')) => self.end_insert(key == ESC),
            (None, Key::Ctrl('v' | 'q' | 'r')) => {
                self.inserting().awaited = Some(key);
                Ok(())
            }
            (None, Key::Ctrl('o')) => {
                self.end_typing();
                self.inserting().start = self.cursor;
                self.aim = Some(self.aimed_cell());
                self.suspended_insert = self.insert.take();
                self.has_just_suspended = true;
                Ok(())
            }
            (None, Key::Insert) => {
                self.inserting().is_replace ^= true;
                Ok(())
            }
            (None, Key::Ctrl('a')) => self.feed(&self.last_insertion.clone()),
            (None, Key::Ctrl('n' | 'p' | 'x')) => Err(Error::NotModelled("completion".to_owned())),
            (None, Key::Ctrl('e' | 'y' | 'k' | 'g')) => Err(not_modelled(&[key])),
            (None, Key::Char(_) | Key::Ctrl(_) | Key::Backspace | Key::Delete | Key::BackTab) => {
                self.edit(key)
            }
            (None, _) => {
                self.move_in_insert(key);
                Ok(())
            }
        }
    }

    /// Notes keys for `.`. After the cursor was moved they begin a new change.
    fn record(&mut self, keys: &[Key]) {
        if std::mem::take(&mut self.inserting().has_moved) {
            let letter = if self.inserting().is_replace { 'R' } else { 'i' };
            self.remember_change(
                &Command { register: None, count: None, action: Action::Plain(Key::Char(letter)) },
                None,
            );
            self.inserting().start = self.cursor;
        }
        self.inserting().typed.extend_from_slice(keys);
        self.aim = None;
    }

    fn edit(&mut self, key: Key) -> Outcome {
        // A key that can do nothing is not recorded, and does not end a macro.
        let is_at_end = self.cursor.line == self.text.last() && self.letter().is_none();
        match key {
            Key::Backspace | Key::Ctrl('w' | 'u') if self.cursor == at(0, 0) => return Ok(()),
            Key::Delete if is_at_end => return Ok(()),
            _ => self.record(&[key]),
        }

        match key {
            ENTER | Key::Ctrl('j') => self.break_line()?,
            TAB | Key::BackTab => self.insert_tab()?,
            Key::Backspace => self.erase(Erase::Character),
            Key::Ctrl('w') => self.erase(Erase::Word),
            Key::Ctrl('u') => {
                // Source: the mapping of ctrl-u in `defaults.vim`, by which it can be undone alone.
                self.text.close_change();
                self.erase(Erase::Line);
                self.inserting().has_typed_space = false;
            }
            Key::Delete => self.erase_forward(),
            Key::Ctrl(letter @ ('t' | 'd')) => self.shift_typed(letter == 't')?,
            _ => self.type_letter(key.sent().ok_or(Error::Beep)?)?,
        }
        Ok(())
    }

    fn type_letter(&mut self, letter: char) -> Outcome {
        let is_first = self.is_in_indent();
        if letter == ' ' {
            self.inserting().has_typed_space = true;
            self.inserting().is_indent_manual |= is_first;
        }
        self.put_letter(letter)?;

        // Source: `indentkeys` in Ubuntu's `indent/yaml.vim`.
        let is_trigger = letter == ':' || is_first && "#}]-".contains(letter);
        if is_trigger && !self.inserting().is_indent_manual {
            self.reindent_typed();
        }
        Ok(())
    }

    pub(super) fn put_letter(&mut self, letter: char) -> Outcome {
        self.reserve(1, 1)?;
        let old = self.letter();
        let insert = self.inserting();
        insert.is_indent_unused = false;

        let replaced = old.filter(|_| insert.is_replace);
        if insert.is_replace {
            insert.replaced.push(replaced);
        }
        let column = self.cursor.column;
        self.replace_columns(column, column + usize::from(replaced.is_some()), &[letter]);
        Ok(())
    }

    /// Source: `:help i_CTRL-R`. The text comes in as if it were typed.
    fn insert_register(&mut self, name: char) -> Outcome {
        let Ok(register) = self.register(Some(name)) else { return Ok(()) };
        let mut keys = Vec::new();
        for key in register.keys() {
            if name != '.' && matches!(key, ESC | Key::Ctrl(_)) && key != Key::Ctrl('j') {
                keys.push(Key::Ctrl('v'));
            }
            keys.push(key);
        }
        self.feed(&keys)
    }

    /// Pasted text is neither indented nor taken for commands (`:help xterm-bracketed-paste`).
    pub(super) fn end_paste(&mut self) -> Outcome {
        let pasted = self.pasted.take().expect("a paste has begun");
        if let Some(command_line) = &mut self.command_line {
            command_line.paste(&pasted);
            return Ok(());
        }
        require(self.confirming.is_none())?;
        self.reserve(pasted.len(), 1)?;
        self.pending.clear();

        let was_inserting = self.insert.is_some();
        if !was_inserting {
            let letter = match self.selection {
                Some(_) => 'c',
                None if self.cursor.column == 0 => 'i',
                None => 'a',
            };
            self.normal_key(Key::Char(letter))?;
        }

        let keys: Vec<Key> = pasted.iter().map(|letter| Key::Char(*letter)).collect();
        self.record(&[&[Key::PasteStart], keys.as_slice(), &[Key::PasteEnd]].concat());
        let pieces: Vec<Line> = pasted.split(|letter| *letter == '\n').map(Line::from).collect();
        self.cursor = self.replace(self.cursor, self.cursor, &pieces);
        self.inserting().is_indent_unused = false;
        self.inserting().replaced.clear();

        if was_inserting { Ok(()) } else { self.end_insert(true) }
    }

    fn move_in_insert(&mut self, key: Key) {
        let from = self.cursor;
        let length = self.line().len();
        let is_possible = match key {
            Key::Left => from.column > 0,
            Key::Right => from.column < length,
            Key::Up => from.line > 0,
            Key::Down => from.line < self.text.last(),
            _ => true,
        };
        if !is_possible {
            return;
        }

        // Unused indentation stays as long as the cursor does not leave its line.
        self.aim = Some(self.aimed_cell());
        let aim = self.aim;
        self.inserting().is_indent_unused &=
            !matches!(key, Key::Left | Key::Right | Key::Home | Key::End);
        self.end_typing();
        self.aim = aim;

        let _beep = match key {
            Key::Left | Key::Right => {
                self.go(at(
                    from.line,
                    if key == Key::Left { from.column - 1 } else { from.column + 1 },
                ));
                Ok(())
            }
            Key::Home => self.travel_by(&Motion::Plain('0'), None, None).map(|_| ()),
            Key::End => self.travel_by(&Motion::Plain('$'), None, None).map(|_| ()),
            Key::WordLeft => self.travel_by(&Motion::Plain('b'), None, None).map(|_| ()),
            Key::WordRight => self.travel_by(&Motion::Plain('w'), None, None).map(|_| ()),
            Key::Up => self.go_up(1),
            Key::Down => self.go_down(1),
            Key::PageUp | Key::PageDown => self.scroll_pages(key == Key::PageDown, 1),
            _ => Ok(()),
        };
        self.inserting().is_indent_manual &= self.cursor.line == from.line;
    }

    /// Ends the change that typing has made.
    fn end_typing(&mut self) {
        self.drop_unused_indent();
        let insert = self.inserting();
        insert.count = 1;
        insert.has_typed_space = false;
        insert.replaced.clear();

        let typed = std::mem::take(&mut insert.typed);
        if !std::mem::replace(&mut insert.has_moved, true) {
            self.last_insertion.clone_from(&typed);
            if let Some(change) = &mut self.last_change {
                change.typed = typed;
            }
        }
        if self.queue.is_empty() && self.depth == 0 && self.inserting().block.is_none() {
            self.text.close_change();
        }
    }

    /// Source: `:help 'autoindent'`.
    fn drop_unused_indent(&mut self) {
        let line = self.line();
        if !std::mem::take(&mut self.inserting().is_indent_unused) {
            return;
        }

        let column = self.cursor.column;
        let end = column + blanks(&line[column..]);
        let before = line[..column].iter().rev().take_while(|letter| is_blank(**letter)).count();
        let start = if is_white(&line[column..]) { column - before } else { column };
        if start < end {
            self.replace_columns(start, end, &[]);
        }
    }

    fn end_insert(&mut self, repeats: bool) -> Outcome {
        let repeated = if repeats { self.repeat_typed() } else { Ok(()) };

        // The change stays open for the other lines of a block, and for the rest of a macro.
        self.depth += 1;
        self.end_typing();
        self.depth -= 1;

        let insert = self.insert.take().expect("this is insert mode");
        self.marks.insert('^', self.cursor);
        self.go(at(self.cursor.line, self.cursor.column.saturating_sub(1)));
        repeated?;
        insert.block.filter(|_| repeats).map_or(Ok(()), |block| self.end_block_insert(block))
    }

    /// Types the text again as often as the count asks.
    fn repeat_typed(&mut self) -> Outcome {
        let insert = self.inserting();
        let rounds = std::mem::replace(&mut insert.count, 1) - 1;
        let typed = insert.typed.clone();
        let mut keys = typed.clone();
        if insert.opens_lines {
            keys.insert(0, ENTER);
        }
        self.reserve(keys.len(), rounds)?;

        for key in keys.iter().cycle().take(keys.len() * rounds) {
            self.spend(super::COMMAND_WORK)?;
            self.typed_key(*key)?;
        }
        self.inserting().typed = typed;
        Ok(())
    }
}
