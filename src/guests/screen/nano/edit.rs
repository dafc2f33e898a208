//! The changes that nano makes to a text, and undoing them.

use std::ops::RangeInclusive;

use super::Nano;
use crate::file::ReadError;
use crate::glyph::blanks;
use crate::text::{Line, Position, at, weight};

/// No fewer than the text can undo.
const STEPS_MAX: usize = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Addition,
    Backspace,
    Deletion,
    LineBreak,
    LineJoin,
    Cut,
    Copy,
    Paste,
    Insertion,
    Replacement,
    Indent,
    Unindent,
    Comment,
    Uncomment,
}

impl Act {
    fn name(self) -> &'static str {
        match self {
            Self::Addition => "addition",
            Self::Backspace | Self::Deletion => "deletion",
            Self::LineBreak => "line break",
            Self::LineJoin => "line join",
            Self::Cut | Self::Copy => "cut",
            Self::Paste => "paste",
            Self::Insertion => "insertion",
            Self::Replacement => "replacement",
            Self::Indent => "indent",
            Self::Unindent => "unindent",
            Self::Comment => "comment",
            Self::Uncomment => "uncomment",
        }
    }
}

/// What a change of the text was, and where it left the cursor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    version: usize,
    act: Act,
    cursor: Position,
}

/// Says how many characters go from the start of a line, and what comes instead.
type ChangeOfStart<'a> = dyn Fn(&[char]) -> (usize, Vec<char>) + 'a;

impl Nano {
    /// Replaces lines. The same act as `last_act` belongs to the same change. Returns whether there
    /// was room.
    fn splice(
        &mut self,
        lines: RangeInclusive<usize>,
        mut new: Vec<Line>,
        act: Act,
        last_act: Option<Act>,
    ) -> bool {
        let old = self.text.lines(*lines.start(), *lines.end());
        if !self.text.has_room_for(weight(&new).saturating_sub(weight(&old))) {
            self.warn(&ReadError::TooLarge.to_string());
            return false;
        }

        if *lines.end() == self.text.last() && new.last().is_some_and(|line| !line.is_empty()) {
            new.push(Line::default());
        }
        if last_act != Some(act) {
            self.text.close_change();
        }
        self.text.splice(*lines.start(), old.len(), new, self.cursor);
        self.last_act = Some(act);
        true
    }

    /// Notes where the change has left the cursor.
    fn end_step(&mut self, act: Act) {
        let version = self.text.version();
        if self.steps.back().is_some_and(|step| step.version == version) {
            self.steps.pop_back();
        } else if self.steps.len() == STEPS_MAX {
            self.steps.pop_front();
        }
        self.steps.push_back(Step { version, act, cursor: self.cursor });
    }

    /// Replaces the text from `start` up to `end`, and puts the cursor after the new text.
    pub(super) fn replace(
        &mut self,
        start: Position,
        end: Position,
        pieces: &[Line],
        act: Act,
        last_act: Option<Act>,
    ) {
        let (lines, behind) = self.text.joined(start, end, pieces);
        if self.splice(start.line..=end.line, lines, act, last_act) {
            self.mark = self.mark.map(|mark| moved(mark, start, end, behind));
            self.cursor = behind;
            self.end_step(act);
        }
    }

    pub(super) fn insert(&mut self, pieces: &[Line], act: Act, last_act: Option<Act>) {
        self.replace(self.cursor, self.cursor, pieces, act, last_act);
    }

    pub(super) fn erase(&mut self, is_backward: bool, last_act: Option<Act>) {
        let here = self.cursor;
        let (start, end) =
            if is_backward { (self.backspace_start(), here) } else { (here, self.after(here)) };

        // The line break before the last line, which is always empty, stays.
        if start == end || end.line == self.text.last() && start.column > 0 {
            self.cursor = start;
            return;
        }
        match (start.line == end.line, is_backward) {
            (false, _) => self.replace(start, end, &[], Act::LineJoin, None),
            (true, true) => self.replace(start, end, &[], Act::Backspace, last_act),
            (true, false) => self.replace(start, end, &[], Act::Deletion, last_act),
        }
    }

    /// ^K and M-6: the marked text, or the line. Lines that are taken in a row stay together.
    pub(super) fn cut(&mut self, removes: bool, last_act: Option<Act>) {
        let line = self.cursor.line;
        let mark = self.mark.take();
        let (start, end) = match mark {
            Some(mark) => (mark.min(self.cursor), mark.max(self.cursor)),
            None => (at(line, 0), at(self.text.last().min(line + 1), 0)),
        };
        if start == end {
            return self.warn(if removes { "Nothing was cut" } else { "Copied nothing" });
        }

        let act = if removes { Act::Cut } else { Act::Copy };
        let last_act = last_act.filter(|_| mark.is_none());
        if last_act == Some(act) {
            self.cut.pop();
        } else {
            self.cut.clear();
        }
        self.cut.extend(self.text.between(start, end));

        if removes {
            self.replace(start, end, &[], act, last_act);
        } else if mark.is_none() {
            self.cursor = end;
        }
        self.last_act = mark.is_none().then_some(act);
    }

    /// M-T.
    pub(super) fn cut_to_end(&mut self) {
        self.mark = Some(at(self.text.last(), 0));
        self.cut(true, None);
    }

    pub(super) fn travel(&mut self, is_undo: bool) {
        let Some(change) = self.text.travel(is_undo) else {
            return self.warn(if is_undo { "Nothing to undo" } else { "Nothing to redo" });
        };

        let step = self.steps.iter().rfind(|step| step.version == change.number).copied();
        self.cursor =
            self.text.clamp(step.filter(|_| !is_undo).map_or(change.cursor, |step| step.cursor));
        self.mark = None;
        self.say(&format!(
            "{} {}",
            if is_undo { "Undid" } else { "Redid" },
            step.map_or("change", |step| step.act.name())
        ));
    }

    /// The marked lines, or the cursor's. A mark that ends at the start of a line leaves it out.
    fn chosen_lines(&self) -> RangeInclusive<usize> {
        let other = self.mark.unwrap_or(self.cursor);
        let start = other.min(self.cursor);
        let end = other.max(self.cursor);
        start.line..=end.line - usize::from(end.column == 0 && end.line > start.line)
    }

    /// Changes the start of each chosen line.
    fn change_starts(&mut self, act: Act, change: &ChangeOfStart<'_>) {
        let lines = self.chosen_lines();
        let old = self.text.lines(*lines.start(), *lines.end());
        let new: Vec<Line> = old
            .iter()
            .map(|line| (change(line), line))
            .map(|((gone, added), line)| [&added, &line[gone..]].concat().into())
            .collect();
        if new == old || !self.splice(lines.clone(), new.clone(), act, None) {
            return;
        }

        for position in self.mark.iter_mut().chain([&mut self.cursor]) {
            if lines.contains(&position.line) && position.column > 0 {
                let index = position.line - lines.start();
                position.column =
                    (position.column + new[index].len()).saturating_sub(old[index].len());
            }
        }
        self.end_step(act);
    }

    pub(super) fn shift(&mut self, is_right: bool) {
        let level = self.tab_text(0);
        if is_right {
            return self.change_starts(Act::Indent, &|line| {
                (0, if line.is_empty() { Vec::new() } else { level.clone() })
            });
        }

        let tabs = self.tabs();
        let width = tabs.cell_of(&level, level.len());
        self.change_starts(Act::Unindent, &|line| {
            (blanks(line).min(tabs.index_at(line, width - 1) + 1), Vec::new())
        });
    }

    /// M-3.
    pub(super) fn comment(&mut self) {
        let lines = self.chosen_lines();
        if *lines.start() == self.text.last() {
            return self.warn("Cannot comment past end of file");
        }

        let chosen = self.text.lines(*lines.start(), *lines.end());
        let mut with_text = chosen.iter().filter(|line| blanks(line) < line.len()).peekable();
        if with_text.peek().is_some() && with_text.all(|line| line[0] == '#') {
            self.change_starts(Act::Uncomment, &|line| {
                (usize::from(line.first() == Some(&'#')), Vec::new())
            });
        } else {
            self.change_starts(Act::Comment, &|_| (0, vec!['#']));
        }
    }
}

/// Where a position is after the text from `start` up to `end` was replaced by one that ends at
/// `behind`.
pub(super) fn moved(
    position: Position,
    start: Position,
    end: Position,
    behind: Position,
) -> Position {
    if position <= start {
        position
    } else if position <= end {
        behind
    } else if position.line == end.line {
        at(behind.line, position.column - end.column + behind.column)
    } else {
        at(position.line - end.line + behind.line, position.column)
    }
}
