//! Motions: each moves the cursor, and says how much of the way an operator takes.

use super::command::{Find, Motion, Operator};
use super::error::{Error, Outcome, require};
use super::walk::{self, Class, Walker};
use super::{LINE_END, Vim};
use crate::glyph::is_blank;
use crate::text::at;

/// Source: `:help inclusive`, `:help linewise`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    Exclusive,
    /// Exclusive, and meant to take the line break before its end.
    Exact,
    Inclusive,
    Lines,
}

const BRACKETS: [char; 6] = ['(', ')', '[', ']', '{', '}'];

impl Vim {
    pub(super) fn travel_by(
        &mut self,
        motion: &Motion,
        count: Option<usize>,
        operator: Option<Operator>,
    ) -> Outcome<Reach> {
        let times = count.unwrap_or(1);
        match *motion {
            Motion::Plain(letter) => self.plain_motion(letter, count, operator),
            Motion::Back => self.step_left(times, true, operator),
            Motion::G('g') => Ok(self.jump_to_line(times - 1)),
            Motion::G(letter @ ('e' | 'E')) => self.word_motion(letter, false, times, operator),
            Motion::G(letter @ ('j' | 'k')) => self.plain_motion(letter, count, operator),
            Motion::G(letter @ ('*' | '#')) => self.search_word(letter == '*', false, times),
            Motion::G(_) => {
                self.go_down(times - 1)?;
                let last = self.line().iter().rposition(|letter| !is_blank(*letter));
                self.go(at(self.cursor.line, last.unwrap_or(0)));
                Ok(Reach::Inclusive)
            }
            Motion::Find(find) => {
                self.last_find = Some(find);
                self.find(find, times, false)
            }
            Motion::Mark { name, is_linewise } => {
                let mark = self.mark(name)?;
                self.remember_jump();
                if is_linewise {
                    self.go_to_text(mark.line);
                    return Ok(Reach::Lines);
                }
                self.go(mark);
                if self.selection.is_none() {
                    self.leave_line_end();
                }
                Ok(Reach::Exclusive)
            }
            Motion::Search { is_forward, ref text } => self.search_typed(
                text.as_deref().expect("the pattern has been typed"),
                is_forward,
                times,
            ),
        }
    }

    fn plain_motion(
        &mut self,
        letter: char,
        count: Option<usize>,
        operator: Option<Operator>,
    ) -> Outcome<Reach> {
        let times = count.unwrap_or(1);
        match letter {
            'h' => return self.step_left(times, false, operator),
            'l' | ' ' => return self.step_right(times, letter == ' ', operator.is_some()),
            'w' | 'W' | 'e' | 'E' => return self.word_motion(letter, true, times, operator),
            'b' | 'B' => return self.word_motion(letter, false, times, operator),
            'n' | 'N' => return self.search_again(letter == 'N', times),
            '*' | '#' => return self.search_word(letter == '*', true, times),
            '{' | '}' => return self.paragraph_motion(letter == '}', times),
            ';' | ',' => {
                let mut find = self.last_find.ok_or(Error::Beep)?;
                find.is_forward ^= letter == ',';
                return self.find(find, times, true);
            }
            '%' => {
                let Some(percent) = count else { return self.matching_bracket() };
                require(percent <= 100)?;
                return Ok(self.jump_to_line((percent * self.text.len()).div_ceil(100) - 1));
            }
            'G' => return Ok(self.jump_to_line(count.map_or(self.text.last(), |line| line - 1))),
            'H' | 'M' | 'L' => {
                return Ok(self.jump_to_line(self.window_line(letter, times, operator.is_some())));
            }
            'j' | '+' => self.go_down(times)?,
            'k' | '-' => self.go_up(times)?,
            '_' => self.go_down(times - 1)?,
            '$' => {
                self.aim = Some(LINE_END);
                self.go_down(times - 1)?;
                return Ok(Reach::Inclusive);
            }
            '|' => {
                self.aim = Some(times - 1);
                self.go_to_line(self.cursor.line);
            }
            '^' => self.go_to_text(self.cursor.line),
            _ => self.go(at(self.cursor.line, 0)),
        }

        if "+-_".contains(letter) {
            self.go_to_text(self.cursor.line);
        }
        Ok(if "0^|".contains(letter) { Reach::Exclusive } else { Reach::Lines })
    }

    /// A count that is too large leads to the last line, unless the cursor is there already.
    pub(super) fn go_down(&mut self, count: usize) -> Outcome {
        require(count == 0 || self.cursor.line < self.text.last())?;
        self.go_to_line(self.text.last().min(self.cursor.line + count));
        Ok(())
    }

    pub(super) fn go_up(&mut self, count: usize) -> Outcome {
        require(self.cursor.line > 0)?;
        self.go_to_line(self.cursor.line.saturating_sub(count));
        Ok(())
    }

    fn jump_to_line(&mut self, line: usize) -> Reach {
        self.remember_jump();
        self.go_to_text(line);
        Reach::Lines
    }

    fn step_left(
        &mut self,
        count: usize,
        wraps: bool,
        operator: Option<Operator>,
    ) -> Outcome<Reach> {
        let mut reach = Reach::Exclusive;
        for done in 0..count {
            if self.cursor.column > 0 {
                self.go(at(self.cursor.line, self.cursor.column - 1));
            } else if wraps && self.cursor.line > 0 {
                self.go(self.text.clamp(at(self.cursor.line - 1, LINE_END)));
                if matches!(operator, Some(Operator::Delete | Operator::Change))
                    && !self.line().is_empty()
                {
                    reach = Reach::Exact;
                } else if self.selection.is_none() {
                    self.leave_line_end();
                }
            } else {
                require(done > 0 || operator.is_some())?;
                break;
            }
        }
        Ok(reach)
    }

    fn step_right(&mut self, count: usize, wraps: bool, has_operator: bool) -> Outcome<Reach> {
        let mut reach = Reach::Exclusive;
        for done in 0..count {
            let length = self.text.line(self.cursor.line).len();
            let takes_last = has_operator && length > 0;
            if self.cursor.column + usize::from(self.selection.is_none()) < length {
                self.go(at(self.cursor.line, self.cursor.column + 1));
            } else if !wraps || self.cursor.line == self.text.last() {
                require(done > 0 || has_operator)?;
                return Ok(if takes_last { Reach::Inclusive } else { reach });
            } else if takes_last && reach == Reach::Exclusive {
                reach = Reach::Inclusive;
            } else {
                self.go(at(self.cursor.line + 1, 0));
                reach = Reach::Exclusive;
            }
        }
        Ok(reach)
    }

    fn word_motion(
        &mut self,
        letter: char,
        is_forward: bool,
        count: usize,
        operator: Option<Operator>,
    ) -> Outcome<Reach> {
        let start = self.cursor;
        let mut walker =
            Walker { text: &self.text, position: start, is_big: letter.is_uppercase() };
        let is_e = matches!(letter, 'e' | 'E');
        // Source: `:help cw`.
        let is_cw = is_forward
            && !is_e
            && operator == Some(Operator::Change)
            && walker.class() != Class::Blank;

        let is_complete = (1..=count).all(|done| match (is_forward, is_e || is_cw) {
            (true, true) => walker.word_end(is_cw && done == 1, false),
            (true, false) => walker.next_word(operator.is_some() && done == count),
            (false, true) => walker.previous_word_end(false),
            (false, false) => walker.word_start(false),
        });
        let end = walker.position;
        self.go(end);
        self.spend(50 * start.line.abs_diff(end.line) as u64)?;

        let overshoots =
            end > start && end.column > 0 && self.letter().is_none() && self.selection.is_none();
        self.cursor.column -= usize::from(overshoots);
        require(is_complete || if is_forward { operator.is_some() } else { end != start })?;
        Ok(if is_e || is_cw || overshoots { Reach::Inclusive } else { Reach::Exclusive })
    }

    fn paragraph_motion(&mut self, is_forward: bool, count: usize) -> Outcome<Reach> {
        let line =
            walk::paragraph(&self.text, self.cursor.line, count, is_forward).ok_or(Error::Beep)?;
        self.spend(line.abs_diff(self.cursor.line) as u64)?;
        self.remember_jump();

        let length = self.text.line(line).len();
        let is_at_end = is_forward && line == self.text.last() && length > 0;
        self.go(at(line, if is_at_end { length - 1 } else { 0 }));
        Ok(if is_at_end { Reach::Inclusive } else { Reach::Exclusive })
    }

    fn find(&mut self, find: Find, count: usize, is_repeated: bool) -> Outcome<Reach> {
        let line = self.line();
        // A repeated `t` would never get past the character that it stands before (`:help cpo-;`).
        let skipped = usize::from(is_repeated && find.stops_before && count == 1);
        let before = usize::from(find.stops_before);

        let column = if find.is_forward {
            let columns = self.cursor.column + 1 + skipped..line.len();
            columns
                .filter(|column| line[*column] == find.letter)
                .nth(count - 1)
                .map(|column| column - before)
        } else {
            let columns = (0..self.cursor.column.saturating_sub(skipped)).rev();
            columns
                .filter(|column| line[*column] == find.letter)
                .nth(count - 1)
                .map(|column| column + before)
        };
        self.go(at(self.cursor.line, column.ok_or(Error::Beep)?));
        Ok(if find.is_forward { Reach::Inclusive } else { Reach::Exclusive })
    }

    fn matching_bracket(&mut self) -> Outcome<Reach> {
        let line = self.line();
        let from = self.cursor.column.min(line.len().saturating_sub(1));
        let (column, kind) = (from..line.len())
            .find_map(|column| Some((column, BRACKETS.iter().position(|it| *it == line[column])?)))
            .ok_or(Error::Beep)?;

        self.spend(self.text.size() as u64)?;
        let start = Walker::new(&self.text, at(self.cursor.line, column));
        let end = [true, false].into_iter().find_map(|heeds_quotes| {
            let mut walker = start;
            walker
                .unmatched(BRACKETS[kind ^ 1], BRACKETS[kind], heeds_quotes)
                .then_some(walker.position)
        });
        let end = end.ok_or(Error::Beep)?;

        self.remember_jump();
        self.go(end);
        Ok(Reach::Inclusive)
    }
}
