//! Walks through the text by characters, words, brackets and paragraphs.
//!
//! The end of a line is a position too, and counts as a blank. A walk that fails stays where it
//! got to, since an operator uses that.

use crate::glyph::is_blank;
use crate::text::{Position, Text, at};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    Blank,
    Punctuation,
    Word,
    /// Chinese and Japanese, which are written without blanks.
    Wide,
}

/// Source: the default of `iskeyword`.
pub(super) fn class(letter: char) -> Class {
    match letter {
        ' ' | '\t' | '\u{a0}' | '\u{3000}' => Class::Blank,
        '\u{3040}'..='\u{9fff}' => Class::Wide,
        _ if letter == '_' || letter.is_alphanumeric() => Class::Word,
        _ => Class::Punctuation,
    }
}

/// Where a step has led.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stepped {
    Within,
    ToLineEnd,
    ToOtherLine,
    Nowhere,
}

#[derive(Clone, Copy)]
pub(super) struct Walker<'a> {
    pub(super) text: &'a Text,
    pub(super) position: Position,
    /// Whether only blanks part words.
    pub(super) is_big: bool,
}

impl<'a> Walker<'a> {
    pub(super) fn new(text: &'a Text, position: Position) -> Self {
        Self { text, position, is_big: false }
    }

    pub(super) fn letter(&self) -> Option<char> {
        self.text.letter(self.position)
    }

    pub(super) fn class(&self) -> Class {
        match self.letter().map_or(Class::Blank, class) {
            Class::Blank => Class::Blank,
            _ if self.is_big => Class::Word,
            class => class,
        }
    }

    fn is_on_empty_line(&self) -> bool {
        self.text.line(self.position.line).is_empty()
    }

    pub(super) fn forward(&mut self) -> Stepped {
        if self.letter().is_some() {
            self.position.column += 1;
            if self.letter().is_some() { Stepped::Within } else { Stepped::ToLineEnd }
        } else if self.position.line < self.text.last() {
            self.position = at(self.position.line + 1, 0);
            Stepped::ToOtherLine
        } else {
            Stepped::Nowhere
        }
    }

    pub(super) fn back(&mut self) -> Stepped {
        if self.position.column > 0 {
            self.position.column -= 1;
            Stepped::Within
        } else if let Some(line) = self.position.line.checked_sub(1) {
            self.position = at(line, self.text.line(line).len());
            Stepped::ToOtherLine
        } else {
            Stepped::Nowhere
        }
    }

    /// Steps forward, but not onto the end of a line that has text.
    pub(super) fn next_letter(&mut self) -> Stepped {
        match self.forward() {
            Stepped::ToLineEnd => self.forward(),
            stepped => stepped,
        }
    }

    /// Steps back, but not onto the end of a line that has text.
    pub(super) fn previous_letter(&mut self) -> Stepped {
        let stepped = self.back();
        if stepped == Stepped::ToOtherLine && self.position.column > 0 {
            self.back()
        } else {
            stepped
        }
    }

    /// Leaves a run of one class; `false` if the text ends first.
    fn skip(&mut self, class: Class, step: fn(&mut Self) -> Stepped) -> bool {
        while self.class() == class {
            if step(self) == Stepped::Nowhere {
                return false;
            }
        }
        true
    }

    /// `w`. For an operator the last word ends with its line (`:help word`).
    pub(super) fn next_word(&mut self, stops_at_line_end: bool) -> bool {
        let class = self.class();
        let is_last_line = self.position.line == self.text.last();
        let mut stepped = self.forward();
        if stepped != Stepped::Within && is_last_line {
            return false;
        }

        let mut is_in_word = class != Class::Blank;
        while stepped == Stepped::Within || stepped != Stepped::Nowhere && !stops_at_line_end {
            is_in_word &= self.class() == class;
            if !is_in_word && (self.class() != Class::Blank || self.is_on_empty_line()) {
                break;
            }
            stepped = self.forward();
        }
        true
    }

    /// `b`. With `may_stay` it does not leave the start of a word.
    pub(super) fn word_start(&mut self, may_stay: bool) -> bool {
        let class = self.class();
        if self.back() == Stepped::Nowhere {
            return false;
        }

        if !may_stay || class == self.class() || class == Class::Blank {
            while self.class() == Class::Blank {
                if self.is_on_empty_line() || self.back() == Stepped::Nowhere {
                    return true;
                }
            }
            if !self.skip(self.class(), Self::back) {
                return true;
            }
        }
        self.forward();
        true
    }

    /// `e`. With `may_stay` it does not leave the end of a word.
    pub(super) fn word_end(&mut self, may_stay: bool, stops_at_empty_line: bool) -> bool {
        let class = self.class();
        if self.forward() == Stepped::Nowhere {
            return false;
        }

        let is_in_word = class == self.class() && class != Class::Blank;
        if is_in_word || !may_stay || class == Class::Blank {
            while self.class() == Class::Blank {
                if stops_at_empty_line && self.is_on_empty_line() {
                    return true;
                }
                if self.forward() == Stepped::Nowhere {
                    return false;
                }
            }
            self.skip(self.class(), Self::forward);
        }
        self.back();
        true
    }

    /// `ge`.
    pub(super) fn previous_word_end(&mut self, stops_at_line_end: bool) -> bool {
        let class = self.class();
        let mut stepped = self.back();
        if stepped == Stepped::Nowhere {
            return false;
        }

        let mut is_in_word = class != Class::Blank;
        while stepped == Stepped::Within || stepped != Stepped::Nowhere && !stops_at_line_end {
            is_in_word &= self.class() == class;
            if !is_in_word && (self.class() != Class::Blank || self.is_on_empty_line()) {
                break;
            }
            stepped = self.back();
        }
        true
    }

    /// Goes to the start of the word or the blanks that it is in.
    pub(super) fn run_start(&mut self) {
        let class = self.class();
        while self.position.column > 0 {
            self.back();
            if self.class() != class {
                self.forward();
                break;
            }
        }
    }

    /// Goes to the next `wanted` that is not paired with an `other`. With `heeds_quotes` brackets
    /// between double quotes do not count, unless the walk begins there (`:help %`).
    pub(super) fn unmatched(&mut self, wanted: char, other: char, heeds_quotes: bool) -> bool {
        let step = if "([{<".contains(wanted) { Self::back } else { Self::forward };
        let mut is_paired = heeds_quotes && has_paired_quotes(self.text.line(self.position.line));
        let mut is_quoted = false;
        let mut depth = 0_usize;
        loop {
            match step(self) {
                Stepped::Nowhere => return false,
                Stepped::ToOtherLine => {
                    is_paired =
                        heeds_quotes && has_paired_quotes(self.text.line(self.position.line));
                    is_quoted = false;
                }
                _ => {}
            }

            let Some(letter) = self.letter().filter(|it| [wanted, other, '"'].contains(it)) else {
                continue;
            };
            if is_escaped(self.text.line(self.position.line), self.position.column) {
                continue;
            }
            if letter == '"' {
                is_quoted ^= is_paired;
            } else if is_quoted {
                continue;
            } else if letter == other {
                depth += 1;
            } else if let Some(less) = depth.checked_sub(1) {
                depth = less;
            } else {
                return true;
            }
        }
    }
}

pub(super) fn is_escaped(line: &[char], column: usize) -> bool {
    line[..column].iter().rev().take_while(|letter| **letter == '\\').count() % 2 == 1
}

fn has_paired_quotes(line: &[char]) -> bool {
    (0..line.len()).filter(|index| line[*index] == '"' && !is_escaped(line, *index)).count() % 2
        == 0
}

pub(super) fn is_white(line: &[char]) -> bool {
    line.iter().all(|letter| is_blank(*letter))
}

/// The line to which `}` or `{` leads: the next empty one after some text, or the text's border.
pub(super) fn paragraph(
    text: &Text,
    mut line: usize,
    count: usize,
    is_forward: bool,
) -> Option<usize> {
    let border = if is_forward { text.last() } else { 0 };
    for done in 1..=count {
        let mut has_seen_text = false;
        loop {
            has_seen_text |= !text.line(line).is_empty();
            if line == border {
                return (done == count).then_some(line);
            }
            line = if is_forward { line + 1 } else { line - 1 };
            if has_seen_text && text.line(line).is_empty() {
                break;
            }
        }
    }
    Some(line)
}
