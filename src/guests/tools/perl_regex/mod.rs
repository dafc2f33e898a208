//! Perl's regular expressions, for `grep -P` and for patterns with back references.
//!
//! They need backtracking, which the `regex` crate does not do. Source: pcre2pattern(3). Classes
//! such as `\w` are ASCII. **Not modelled.** Recursion, conditions, `\p` and verbs, which are
//! refused.

mod compile;
mod parse;

use std::ops::Range;
use std::sync::Arc;

use self::compile::Instruction;
pub(crate) use self::parse::PatternError;
use self::parse::{Assertion, is_word};

/// The steps that one search may take. Source: PCRE2, `MATCH_LIMIT`.
const STEPS_MAX: usize = 10_000_000;
/// Steps that are used up come back at this rate for each byte searched, so that the time grows no
/// faster than the input.
const STEPS_PER_BYTE: usize = 500;
/// The most positions that are kept to go back to.
const CHOICES_MAX: usize = 1 << 20;

/// A search has taken too many steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LimitExceeded;

#[derive(Clone, Debug)]
pub(crate) struct PerlRegex {
    program: Arc<[Instruction]>,
    slots: usize,
    /// It begins with `.*`, so if it does not match at the first position it matches nowhere.
    is_anchored: bool,
    steps_left: usize,
    /// The steps since the owner last took them.
    pub(crate) work: u64,
}

impl PerlRegex {
    pub(crate) fn new(pattern: &str) -> Result<Self, PatternError> {
        let (node, groups) = parse::parse(pattern)?;
        let (program, slots) = compile::compile(&node, groups)?;
        let is_anchored = node.begins_with_anything();
        Ok(Self { program: program.into(), slots, is_anchored, steps_left: STEPS_MAX, work: 0 })
    }

    /// The matches that do not overlap, at most `limit`.
    pub(crate) fn find(
        &mut self,
        text: &str,
        limit: usize,
    ) -> Result<Vec<Range<usize>>, LimitExceeded> {
        let earned = (text.len() + 1).saturating_mul(STEPS_PER_BYTE);
        let steps_left = self.steps_left.saturating_add(earned).min(STEPS_MAX.max(earned));
        let mut search = Search { program: &self.program, text, slots: Vec::new(), steps_left };

        let found = search.find(self.slots, self.is_anchored, limit);
        self.work += (steps_left - search.steps_left) as u64;
        self.steps_left = search.steps_left;
        found
    }
}

struct Search<'a> {
    program: &'a [Instruction],
    text: &'a str,
    /// Positions: where groups begin and end, and where loops have last been.
    slots: Vec<Option<usize>>,
    steps_left: usize,
}

/// What to do when a path fails.
enum Choice {
    Resume { next: usize, at: usize },
    Restore { slot: usize, old: Option<usize> },
}

impl Search<'_> {
    fn find(
        &mut self,
        slots: usize,
        is_anchored: bool,
        limit: usize,
    ) -> Result<Vec<Range<usize>>, LimitExceeded> {
        let mut found = Vec::new();
        let mut start = 0;
        while start <= self.text.len() && found.len() < limit {
            self.charge(slots / 16)?;
            self.slots.clear();
            self.slots.resize(slots, None);
            let end = self.run(0, start)?;

            // Slot 0 is where `\K` has moved the start to.
            found.extend(end.map(|end| self.slots[0].unwrap_or(start).min(end)..end));
            start = match end {
                Some(end) if end > start => end,
                None if is_anchored => break,
                _ => start + self.text[start..].chars().next().map_or(1, char::len_utf8),
            };
        }
        Ok(found)
    }

    /// Runs from the instruction `next` to an `Accept`, and returns the position there.
    fn run(&mut self, mut next: usize, mut at: usize) -> Result<Option<usize>, LimitExceeded> {
        let program = self.program;
        let mut choices = Vec::new();

        loop {
            self.charge(1)?;
            if choices.len() > CHOICES_MAX {
                return Err(LimitExceeded);
            }

            let instruction = &program[next];
            next += 1;
            let moved = match *instruction {
                Instruction::Accept => return Ok(Some(at)),
                Instruction::Jump(to) => {
                    next = to;
                    Some(at)
                }
                Instruction::Split { first, second } => {
                    choices.push(Choice::Resume { next: second, at });
                    next = first;
                    Some(at)
                }
                Instruction::Save(slot) => {
                    choices.push(Choice::Restore { slot, old: self.slots[slot].replace(at) });
                    Some(at)
                }
                Instruction::LeaveIfStuck { slot, to } => {
                    next = if self.slots[slot] == Some(at) { to } else { next };
                    Some(at)
                }
                Instruction::Look { is_negated, after } => {
                    let has_matched = self.run(std::mem::replace(&mut next, after), at)?.is_some();
                    (has_matched != is_negated).then_some(at)
                }
                Instruction::Atomic { after } => {
                    self.run(std::mem::replace(&mut next, after), at)?
                }
                _ => self.consume(instruction, at)?,
            };

            match moved.map(|at| (next, at)).or_else(|| self.backtrack(&mut choices)) {
                Some(resumed) => (next, at) = resumed,
                None => return Ok(None),
            }
        }
    }

    fn charge(&mut self, steps: usize) -> Result<(), LimitExceeded> {
        self.steps_left = self.steps_left.checked_sub(steps).ok_or(LimitExceeded)?;
        Ok(())
    }

    /// The instruction and the position of the last choice.
    fn backtrack(&mut self, choices: &mut Vec<Choice>) -> Option<(usize, usize)> {
        loop {
            match choices.pop()? {
                Choice::Resume { next, at } => return Some((next, at)),
                Choice::Restore { slot, old } => self.slots[slot] = old,
            }
        }
    }

    /// The position after an instruction that looks at the text, if it matches.
    fn consume(
        &mut self,
        instruction: &Instruction,
        at: usize,
    ) -> Result<Option<usize>, LimitExceeded> {
        let (before, rest) = self.text.split_at(at);
        Ok(match *instruction {
            Instruction::Class(ref class) => {
                self.charge(class.ranges.len() / 16)?;
                rest.chars().next().filter(|c| class.contains(*c)).map(|c| at + c.len_utf8())
            }
            Instruction::Assert(assertion) => {
                let is_boundary = before.ends_with(is_word) != rest.starts_with(is_word);
                let holds = match assertion {
                    Assertion::Start => before.is_empty(),
                    Assertion::End => rest.is_empty(),
                    Assertion::Boundary => is_boundary,
                    Assertion::NoBoundary => !is_boundary,
                };
                holds.then_some(at)
            }
            Instruction::Back(count) => {
                self.charge(count)?;
                let starts = before.char_indices().rev().map(|(start, _)| start);
                std::iter::once(at).chain(starts).nth(count)
            }
            Instruction::Reference { group, ignores_case } => {
                let bounds = self.slots[2 * group].zip(self.slots[2 * group + 1]);
                let Some(wanted) = bounds.and_then(|(start, end)| self.text.get(start..end)) else {
                    return Ok(None);
                };
                self.charge(wanted.len() / 16)?;
                let found = rest.get(..wanted.len()).filter(|found| {
                    *found == wanted || (ignores_case && found.eq_ignore_ascii_case(wanted))
                });
                found.map(|found| at + found.len())
            }
            _ => unreachable!("`run` does the others"),
        })
    }
}
