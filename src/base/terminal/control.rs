//! What characters and control sequences do to a terminal.

use unicode_width::UnicodeWidthChar;

use podlab_engine::SimTime;

use crate::grid::{Grid, Row};
use crate::parser::Token;
use crate::shell::{Ending, Mark, ShellState};
use crate::style::Style;
use crate::terminal::{Modes, SavedCursor, Terminal};

const TAB_WIDTH: usize = 8;
/// No screen is so large, so a greater number means the same.
const NUMBER_MAX: usize = 9_999;

impl Terminal {
    pub(crate) fn apply(&mut self, token: Token, now: SimTime) {
        let sends_home =
            matches!(&token, Token::Sequence(parameters, b'H') if parameters.is_empty());
        match token {
            Token::Letter(letter) => self.print(letter),
            Token::Control(byte) => self.control(byte),
            Token::Escape(byte) => self.escape(byte),
            Token::Sequence(parameters, last) => self.sequence(&parameters, last),
            Token::Message(text) => {
                if let Some(mark) = Mark::parse(&text) {
                    self.mark(mark, now);
                }
            }
        }
        self.was_sent_home = sends_home;
    }

    fn grid_mut(&mut self) -> &mut Grid {
        self.alternate.as_mut().unwrap_or(&mut self.main)
    }

    fn print(&mut self, letter: char) {
        let width = match letter.width() {
            _ if is_invisible(letter) => return,
            Some(0) => return self.grid_mut().combine(letter),
            Some(width @ 1..=2) => width,
            _ => return,
        };

        let wraps = self.modes.wraps;
        let grid = self.grid_mut();
        if grid.column + width > grid.columns {
            if wraps {
                grid.rows[grid.row].wraps = true;
                grid.column = 0;
                self.line_feed();
            } else {
                grid.column = grid.columns - width;
            }
        }

        let style = self.style;
        self.grid_mut().put(letter, width, style);
    }

    fn control(&mut self, byte: u8) {
        let grid = self.grid_mut();
        match byte {
            0x08 => grid.column = grid.shown_column().saturating_sub(1),
            b'\t' if grid.column < grid.columns => {
                grid.move_to(grid.row, (grid.column / TAB_WIDTH + 1) * TAB_WIDTH)
            }
            b'\n' | 0x0b | 0x0c => self.line_feed(),
            b'\r' => grid.column = 0,
            _ => {}
        }
    }

    fn line_feed(&mut self) {
        let grid = self.grid_mut();
        if grid.row + 1 == grid.region.end {
            grid.column = grid.shown_column();
            self.scroll_up();
        } else {
            grid.move_to(grid.row + 1, grid.column);
        }
    }

    fn scroll_up(&mut self) {
        let grid = self.grid_mut();
        let top = grid.region.start;
        let left = grid.scroll_up(top);
        if top > 0 || self.is_full_screen() {
            return;
        }

        self.scrollback.push(&left);
        // A cut gives the lines below new numbers, so it is made where there are none.
        if self.scrollback.is_line_too_long()
            && self.line_of_row(self.main.row) == self.scrollback.end()
        {
            self.scrollback.cut_line();
        }
    }

    fn escape(&mut self, byte: u8) {
        match byte {
            b'7' => self.save_cursor(),
            b'8' => self.restore_cursor(),
            b'D' => self.line_feed(),
            b'E' => self.new_line(),
            b'M' => {
                let grid = self.grid_mut();
                if grid.row == grid.region.start {
                    grid.scroll_down(grid.row);
                } else {
                    grid.move_to(grid.row.saturating_sub(1), grid.column);
                }
            }
            b'c' => {
                self.reset_modes();
                self.modes = Modes::default();
                self.clear_screen();
                self.main.move_to(0, 0);
                self.shell.state =
                    self.shell.running().map_or(ShellState::Busy, |_| ShellState::Running);
            }
            _ => {}
        }
    }

    fn new_line(&mut self) {
        self.grid_mut().column = 0;
        self.line_feed();
    }

    fn save_cursor(&mut self) {
        let grid = self.grid();
        self.saved = SavedCursor { row: grid.row, column: grid.column, style: self.style };
    }

    fn restore_cursor(&mut self) {
        let SavedCursor { row, column, style } = self.saved;
        self.grid_mut().move_to(row, column);
        self.style = style;
    }

    fn sequence(&mut self, parameters: &str, last: u8) {
        if let Some(modes) = parameters.strip_prefix('?')
            && matches!(last, b'h' | b'l')
        {
            return modes.split(';').for_each(|mode| self.set_mode(number(mode), last == b'h'));
        }
        // Other signs make it a sequence of another meaning.
        if !parameters.bytes().all(|byte| matches!(byte, b'0'..=b';')) {
            return;
        }

        let mut numbers = parameters.split(';').map(number);
        let first = numbers.next().unwrap_or(0);
        let second = numbers.next().unwrap_or(0);
        match last {
            b'm' => self.style.apply(parameters),
            b's' => self.save_cursor(),
            b'u' => self.restore_cursor(),
            b'J' => self.erase_in_screen(first),
            b'K' => self.erase_in_row(first),
            b'r' => {
                let grid = self.grid_mut();
                let height = grid.rows.len();
                let region =
                    first.max(1) - 1..if second == 0 { height } else { second.min(height) };
                if region.len() > 1 {
                    grid.region = region;
                    grid.move_to(0, 0);
                }
            }
            b'@' | b'L' | b'M' | b'P' | b'S' | b'T' | b'X' => self.edit(last, first.max(1)),
            _ => move_cursor(self.grid_mut(), last, first.max(1), second.max(1)),
        }
    }

    fn edit(&mut self, last: u8, count: usize) {
        let style = self.style;
        let grid = self.grid_mut();
        let column = grid.shown_column();
        let rows = 0..count.min(grid.region.len());
        let is_in_region = grid.region.contains(&grid.row);

        match last {
            b'@' => grid.insert_blanks(count),
            b'P' => grid.delete_cells(count),
            b'X' => grid.erase(grid.row, column..column + count, style),
            b'L' if is_in_region => rows.for_each(|_| grid.scroll_down(grid.row)),
            b'M' if is_in_region => rows.for_each(|_| drop(grid.scroll_up(grid.row))),
            b'S' => rows.for_each(|_| self.scroll_up()),
            b'T' => rows.for_each(|_| grid.scroll_down(grid.region.start)),
            _ => {}
        }
    }

    fn erase_in_row(&mut self, part: usize) {
        let style = self.style;
        let grid = self.grid_mut();
        let columns = match part {
            0 => grid.column..grid.columns,
            1 => 0..grid.shown_column() + 1,
            2 => 0..grid.columns,
            _ => return,
        };
        grid.erase(grid.row, columns, style);
    }

    fn erase_in_screen(&mut self, part: usize) {
        // BusyBox clears the screen by erasing from its first cell on.
        let is_whole = part == 2 || part == 0 && self.was_sent_home;
        if is_whole && !self.is_full_screen() {
            return self.clear_screen();
        }

        let rows = match part {
            0 => self.grid().row + 1..self.grid().rows.len(),
            1 => 0..self.grid().row,
            2 => 0..self.grid().rows.len(),
            3 => return self.scrollback.clear(),
            _ => return,
        };
        self.erase_in_row(part);

        let style = self.style;
        let grid = self.grid_mut();
        rows.for_each(|row| grid.erase(row, 0..grid.columns, style));
    }

    /// The text goes into the scrollback, so that no line's number is used twice.
    fn clear_screen(&mut self) {
        let written = self.main.written_rows();
        for row in self.main.rows.iter().take(written) {
            self.scrollback.push(row);
        }
        self.main.rows.iter_mut().for_each(|row| *row = Row::default());

        if self.scrollback.open.len() > 0 {
            self.scrollback.finish_line();
        }
        self.cleared_at = self.scrollback.end();
    }

    fn set_mode(&mut self, mode: usize, is_on: bool) {
        match mode {
            1 => self.modes.has_application_keys = is_on,
            7 => self.modes.wraps = is_on,
            25 => self.modes.shows_cursor = is_on,
            // The main screen keeps a cursor of its own, so none has to be saved.
            47 | 1047 | 1049 => {
                self.alternate = is_on.then(|| Grid::new(self.main.columns, self.main.rows.len()))
            }
            2004 => self.modes.brackets_pastes = is_on,
            _ => {}
        }
    }

    /// Undoes what would make the shell unusable after a program that was killed or stopped.
    fn reset_modes(&mut self) {
        self.alternate = None;
        self.style = Style::default();
        self.main.region = 0..self.main.rows.len();
        self.modes = Modes { brackets_pastes: self.modes.brackets_pastes, ..Modes::default() };
    }

    fn mark(&mut self, mark: Mark, now: SimTime) {
        match mark {
            Mark::PromptStart(state) => {
                self.end_output(None, now);
                self.shell.state = state;
            }
            Mark::PromptEnd => self.shell.prompt = self.cursor_line().0,
            Mark::Line(line) => self.shell.line = line,
            Mark::OutputStart => {
                self.end_output(None, now);
                self.shell.start_command(now, self.line_of_row(self.main.row));
            }
            Mark::OutputEnd(status) => {
                self.end_output(status, now);
                self.shell.state = ShellState::Busy;
            }
        }
    }

    /// What follows begins a line of its own, also after output like that of `-o jsonpath`.
    fn end_output(&mut self, status: Option<u8>, at: SimTime) {
        if self.shell.running().is_some() {
            self.reset_modes();
        }

        let lacks_newline = self.main.column > 0;
        if lacks_newline {
            self.new_line();
        }

        let output_end = self.line_of_row(self.main.row);
        if let Some(command) = self.shell.running_mut() {
            command.output_start = command.output_start.min(output_end);
            command.ending = Some(Ending { at, status, output_end, lacks_newline });
        }
    }
}

fn number(text: &str) -> usize {
    let digits = text.bytes().take_while(u8::is_ascii_digit);
    digits.fold(0, |number, digit| (number * 10 + usize::from(digit - b'0')).min(NUMBER_MAX))
}

/// Characters that change the direction or the width of their neighbours on a real terminal.
fn is_invisible(letter: char) -> bool {
    matches!(
        letter,
        '\u{ad}'
            | '\u{61c}'
            | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{fe00}'..='\u{fe0f}'
            | '\u{feff}'
    )
}

/// `first` and `second` count from 1.
fn move_cursor(grid: &mut Grid, last: u8, first: usize, second: usize) {
    let column = grid.shown_column();
    // From within the region, the cursor stops at its edges.
    let top = if grid.row >= grid.region.start { grid.region.start } else { 0 };
    let end = if grid.row < grid.region.end { grid.region.end } else { grid.rows.len() };
    let above = grid.row.saturating_sub(first).max(top);
    let below = (grid.row + first).min(end - 1);

    match last {
        b'A' => grid.move_to(above, column),
        b'B' | b'e' => grid.move_to(below, column),
        b'C' | b'a' => grid.move_to(grid.row, column + first),
        b'D' => grid.move_to(grid.row, column.saturating_sub(first)),
        b'E' => grid.move_to(below, 0),
        b'F' => grid.move_to(above, 0),
        b'G' | b'`' => grid.move_to(grid.row, first - 1),
        b'H' | b'f' => grid.move_to(first - 1, second - 1),
        b'd' => grid.move_to(first - 1, column),
        _ => {}
    }
}
