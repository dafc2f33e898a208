//! Runs a compiled pattern by backtracking.

use regex_syntax::hir::Look;

use crate::compile::{Instruction, Program};
use crate::{Budget, LimitExceeded, after_character};

/// The most positions that are kept to go back to.
const CHOICES_MAX: usize = 1 << 20;

/// The start and the end of each group in the first match at `from` or later.
pub(crate) fn find(
    program: &Program,
    text: &str,
    from: usize,
    budget: &mut Budget,
) -> Result<Option<Vec<Option<usize>>>, LimitExceeded> {
    budget.spend(program.slots / 16)?;
    let slots = vec![None; program.slots];
    let mut matcher = Matcher { program, text, slots, choices: Vec::new(), budget };

    // An attempt that fails leaves the slots as it found them.
    let mut start = from;
    while start <= text.len() {
        if let Some(end) = matcher.run(0, start)? {
            // Slot 0 is where `\K` has moved the start to.
            let mut slots = matcher.slots;
            slots[0] = Some(slots[0].unwrap_or(start).clamp(start, end));
            slots[1] = Some(end);
            slots.truncate(2 * program.groups);
            return Ok(Some(slots));
        }

        if program.begins_with_anything {
            start = text[start..].find('\n').map_or(text.len(), |length| start + length);
        }
        start = after_character(text, start);
    }
    Ok(None)
}

struct Matcher<'a> {
    program: &'a Program,
    text: &'a str,
    /// Positions: where groups begin and end, and where loops have last been.
    slots: Vec<Option<usize>>,
    choices: Vec<Choice>,
    budget: &'a mut Budget,
}

/// What to do when a path fails.
enum Choice {
    Resume { next: usize, at: usize },
    Restore { slot: usize, old: Option<usize> },
}

impl Matcher<'_> {
    /// Runs from the instruction `next` to an `Accept`, and returns the position there.
    fn run(&mut self, mut next: usize, mut at: usize) -> Result<Option<usize>, LimitExceeded> {
        let instructions = &self.program.instructions[..];
        let outer_choices = self.choices.len();

        loop {
            self.budget.spend(1)?;
            if self.choices.len() > CHOICES_MAX {
                return Err(LimitExceeded);
            }

            let instruction = &instructions[next];
            next += 1;
            let moved = match *instruction {
                Instruction::Accept => {
                    // What has matched is not tried again, but a later failure undoes its groups.
                    let own = self.choices.split_off(outer_choices).into_iter();
                    self.choices.extend(own.filter(|it| matches!(it, Choice::Restore { .. })));
                    return Ok(Some(at));
                }
                Instruction::Jump(to) => {
                    next = to;
                    Some(at)
                }
                Instruction::Split { first, second } => {
                    self.choices.push(Choice::Resume { next: second, at });
                    next = first;
                    Some(at)
                }
                Instruction::Save(slot) => {
                    self.save(slot, Some(at));
                    Some(at)
                }
                Instruction::EndGroup { group, start_slot } => {
                    self.save(2 * group, self.slots[start_slot]);
                    self.save(2 * group + 1, Some(at));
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

            match moved.map(|at| (next, at)).or_else(|| self.backtrack(outer_choices)) {
                Some(resumed) => (next, at) = resumed,
                None => return Ok(None),
            }
        }
    }

    fn save(&mut self, slot: usize, position: Option<usize>) {
        let old = std::mem::replace(&mut self.slots[slot], position);
        self.choices.push(Choice::Restore { slot, old });
    }

    /// The instruction and the position of the last choice, unless that is an outer one.
    fn backtrack(&mut self, outer_choices: usize) -> Option<(usize, usize)> {
        while self.choices.len() > outer_choices {
            match self.choices.pop()? {
                Choice::Resume { next, at } => return Some((next, at)),
                Choice::Restore { slot, old } => self.slots[slot] = old,
            }
        }
        None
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
                rest.chars().next().filter(|c| class.contains(*c)).map(|c| at + c.len_utf8())
            }
            Instruction::Assert(look) => holds(look, before, rest).then_some(at),
            Instruction::Back(count) => {
                self.budget.spend(count)?;
                let starts = before.char_indices().rev().map(|(start, _)| start);
                std::iter::once(at).chain(starts).nth(count)
            }
            Instruction::Reference(reference) => {
                let group = reference.group;
                let Some((start, end)) = self.slots[2 * group].zip(self.slots[2 * group + 1])
                else {
                    return Ok(reference.is_empty_if_unset.then_some(at));
                };

                let wanted = &self.text[start..end];
                if reference.ignores_case {
                    return Ok(self.length_in_any_case(wanted, rest)?.map(|length| at + length));
                }
                self.budget.spend(wanted.len() / 16)?;
                rest.starts_with(wanted).then_some(at + wanted.len())
            }
            _ => unreachable!("`run` does the others"),
        })
    }

    /// The bytes at the start of `text` that are `wanted` but for their case.
    fn length_in_any_case(
        &mut self,
        wanted: &str,
        text: &str,
    ) -> Result<Option<usize>, LimitExceeded> {
        let mut rest = text.chars();
        for letter in wanted.chars() {
            self.budget.spend(1)?;
            if !rest.next().is_some_and(|found| found.to_lowercase().eq(letter.to_lowercase())) {
                return Ok(None);
            }
        }
        Ok(Some(text.len() - rest.as_str().len()))
    }
}

/// Whether an assertion holds between two texts.
fn holds(look: Look, before: &str, rest: &str) -> bool {
    let words = |is_word: fn(char) -> bool| (before.ends_with(is_word), rest.starts_with(is_word));
    let ascii = || words(|c| c.is_ascii_alphanumeric() || c == '_');
    let unicode = || words(regex_syntax::is_word_character);

    match look {
        Look::Start => before.is_empty(),
        Look::End => rest.is_empty(),
        Look::StartLF | Look::StartCRLF => before.is_empty() || before.ends_with('\n'),
        Look::EndLF | Look::EndCRLF => rest.is_empty() || rest.starts_with('\n'),
        Look::WordAscii => matches!(ascii(), (true, false) | (false, true)),
        Look::WordUnicode => matches!(unicode(), (true, false) | (false, true)),
        Look::WordAsciiNegate => !holds(Look::WordAscii, before, rest),
        Look::WordUnicodeNegate => !holds(Look::WordUnicode, before, rest),
        Look::WordStartAscii => ascii() == (false, true),
        Look::WordStartUnicode => unicode() == (false, true),
        Look::WordEndAscii => ascii() == (true, false),
        Look::WordEndUnicode => unicode() == (true, false),
        Look::WordStartHalfAscii => !ascii().0,
        Look::WordStartHalfUnicode => !unicode().0,
        Look::WordEndHalfAscii => !ascii().1,
        Look::WordEndHalfUnicode => !unicode().1,
    }
}
