//! Searching and replacing.

use regex::Regex;

use super::edit::{Act, moved};
use super::prompt::Question;
use super::{Nano, counted};
use crate::glyph::{chars, string};
use crate::pager::compile;
use crate::text::{Position, at};

/// What one search and replace may cause, in characters searched and moved. podlab's own limit.
const WORK_MAX: u64 = 50_000_000;

#[derive(Clone, Debug, Default)]
pub(super) struct Search {
    pub(super) text: String,
    pub(super) heeds_case: bool,
    pub(super) is_regex: bool,
    pub(super) is_backward: bool,
}

#[derive(Clone, Debug)]
pub(super) struct Found {
    pub(super) start: Position,
    pub(super) end: Position,
    /// What would replace it.
    replacement: String,
}

/// A replacement under way. It goes down from the cursor and on from the top, or through the marked
/// text.
#[derive(Clone, Debug)]
pub(super) struct Replacing {
    regex: Regex,
    with: String,
    next: Position,
    /// Where it ends, and whether that is only after it has gone on from the top.
    stop: Position,
    wraps: bool,
    /// Where the cursor returns to.
    home: Position,
    count: Option<usize>,
}

impl Nano {
    fn regex(&mut self) -> Option<Regex> {
        let Search { text, heeds_case, is_regex, .. } = &self.search;
        if text.is_empty() {
            self.warn("No current search pattern");
            return None;
        }

        let regex =
            compile(&if *is_regex { text.clone() } else { regex::escape(text) }, !heeds_case);
        if regex.is_none() {
            self.warn(&format!("Bad regex \"{text}\""));
        }
        regex
    }

    /// The first match in the line of `from` that does not begin before it.
    fn find_in_line(&mut self, regex: &Regex, from: Position, with: &str) -> Option<Found> {
        let line = self.text.line(from.line);
        let haystack = string(line);
        let offset = string(line.get(..from.column)?).len();
        self.text.work += haystack.len() as u64 + 8;

        let captures = regex.captures_at(&haystack, offset)?;
        let whole = captures.get_match();
        let start = at(from.line, haystack[..whole.start()].chars().count());
        let end = at(from.line, start.column + whole.as_str().chars().count());

        let mut replacement = String::new();
        let mut letters = with.chars().peekable();
        while let Some(letter) = letters.next() {
            match letters
                .next_if(|next| letter == '\\' && self.search.is_regex && matches!(next, '1'..='9'))
            {
                Some(digit) => replacement.push_str(
                    captures.get(usize::from(digit as u8 - b'0')).map_or("", |it| it.as_str()),
                ),
                None => replacement.push(letter),
            }
            if !self.text.has_room_for(replacement.len()) {
                break;
            }
        }
        Some(Found { start, end, replacement })
    }

    pub(super) fn find_next(&mut self, is_backward: bool) {
        let Some(regex) = self.regex() else { return };
        let from = self.cursor;
        let count = self.text.len();

        for distance in 0..=count {
            let index =
                if is_backward { count + from.line - distance } else { from.line + distance }
                    % count;
            let haystack = string(self.text.line(index));
            self.text.work += haystack.len() as u64 + 8;

            let own =
                string(&self.text.line(from.line)[..if distance == 0 { from.column } else { 0 }])
                    .len();
            let mut offsets = regex.find_iter(&haystack).map(|found| found.start());
            let offset = match is_backward {
                true => offsets.take_while(|offset| distance > 0 || *offset < own).last(),
                false => offsets.find(|offset| distance > 0 || *offset > own),
            };

            let Some(offset) = offset else { continue };
            self.cursor = at(index, haystack[..offset].chars().count());
            self.message = None;
            if self.cursor == from {
                self.say("This is the only occurrence");
            } else if (self.cursor > from) == is_backward {
                self.say("Search Wrapped");
            }
            return;
        }
        self.warn(&format!("\"{}\" not found", self.search.text));
    }

    pub(super) fn begin_replacing(&mut self, with: String) {
        let Some(regex) = self.regex() else { return };
        let other = self.mark.unwrap_or(self.cursor);
        let job = Replacing {
            regex,
            with,
            next: other.min(self.cursor),
            stop: other.max(self.cursor),
            wraps: self.mark.is_none(),
            home: self.cursor,
            count: None,
        };
        self.go_on_replacing(job, false);
    }

    fn next_instance(&mut self, job: &mut Replacing) -> Option<Found> {
        loop {
            if job.next.line >= self.text.last() && std::mem::take(&mut job.wraps) {
                job.next = at(0, 0);
            }
            if job.next.line >= self.text.last() || !job.wraps && job.next >= job.stop {
                return None;
            }
            match self.find_in_line(&job.regex, job.next, &job.with) {
                Some(found) => return (job.wraps || found.start < job.stop).then_some(found),
                None => job.next = at(job.next.line + 1, 0),
            }
        }
    }

    /// Works to the next question, or with `takes_all` to the end.
    pub(super) fn go_on_replacing(&mut self, mut job: Replacing, takes_all: bool) {
        let work_before = self.text.work;
        while let Some(found) = self.next_instance(&mut job) {
            job.count.get_or_insert(0);
            if !takes_all {
                self.cursor = found.start;
                return self.question = Some(Question::Instance(Box::new(job), found));
            }
            if self.text.work - work_before > WORK_MAX {
                self.end_replacing(&job);
                return self.warn("podlab: stopped, because this does too much");
            }
            self.decide_instance(&mut job, &found, true);
        }
        self.end_replacing(&job);
    }

    pub(super) fn decide_instance(&mut self, job: &mut Replacing, found: &Found, replaces: bool) {
        let mut behind = found.end;
        if replaces {
            self.cursor = found.end;
            self.replace(
                found.start,
                found.end,
                &[chars(&found.replacement).into()],
                Act::Replacement,
                None,
            );
            behind = self.cursor;
            job.count = job.count.map(|count| count + 1);
            job.stop = moved(job.stop, found.start, found.end, behind);
            job.home = moved(job.home, found.start, found.end, behind);
        }

        // An empty match, and one at the start of a line, would be found again and again.
        let is_anchored = self.search.is_regex && self.search.text.starts_with('^');
        job.next = if is_anchored {
            at(behind.line + 1, 0)
        } else {
            at(behind.line, behind.column + usize::from(found.start == found.end))
        };
    }

    pub(super) fn end_replacing(&mut self, job: &Replacing) {
        self.cursor = self.text.clamp(job.home);
        match job.count {
            Some(count) => self.say(&format!("Replaced {}", counted(count, "occurrence"))),
            None => self.warn(&format!("\"{}\" not found", self.search.text)),
        }
    }
}
