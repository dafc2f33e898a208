//! Executes a `sed` script, line by line.

use std::sync::Arc;

use podlab_guest_regex::{Budget, LimitExceeded};
use podlab_machine::image::executable::Flavour;

use super::command::{Action, Address, Command, RangeEnd};
use super::replace::substitute;
use super::script::parse_script;
use super::text::{Printer, Space};

/// Execution yields after this many commands, because a script may loop forever.
const COMMANDS_PER_SLICE: usize = 2_000;
/// It also yields after this many steps of backtracking.
const STEPS_PER_SLICE: u64 = 1_000_000;
/// The exit code when a regular expression takes too many steps. Source: GNU sed, `EXIT_PANIC`.
pub(crate) const GAVE_UP: i32 = 4;
/// The limit for the pattern and hold spaces together, in bytes.
pub(super) const SPACE_MAX: usize = 8 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RangeState {
    Outside,
    Inside,
    /// Up to this line.
    To(usize),
    /// It has ended. If it began with a line number, it cannot begin again.
    Closed,
}

/// An `n` or `N` that waits for the next line.
#[derive(Clone, Copy, Debug)]
struct PendingRead {
    /// The index of the command after it.
    resume_at: usize,
    /// `N`: the line is added to the pattern space, rather than replacing it.
    appends: bool,
}

/// GNU's `0,/…/` starts out active, so that the first line can end it.
fn initial_range_state(command: &Command, flavour: Flavour) -> RangeState {
    match (&command.first, &command.until) {
        (Some(Address::Line(0)), Some(RangeEnd::Address(Address::Match(_))))
            if flavour == Flavour::Gnu =>
        {
            RangeState::Inside
        }
        _ => RangeState::Outside,
    }
}

#[derive(Clone, Debug)]
pub struct Sed {
    script: Arc<Vec<Command>>,
    ranges: Vec<RangeState>,
    is_quiet: bool,
    flavour: Flavour,
    pub(super) printer: Printer,
    /// The script uses the address `$`, so each line is held back until the next arrives.
    looks_ahead: bool,
    lookahead: Option<Space>,
    line_number: usize,
    is_last: bool,
    pattern_space: Space,
    hold_space: Space,
    /// Text queued by `a` for the end of the cycle.
    appended: String,
    /// What `t` tests: `s` has replaced something since the cycle began, or since the last `t`.
    has_replaced: bool,
    /// The index of the next command of a suspended cycle.
    resume_at: Option<usize>,
    pending_read: Option<PendingRead>,
    quit_code: Option<i32>,
    pub(crate) budget: Budget,
    /// Why the script has stopped, until that is reported.
    pub(crate) error: Option<LimitExceeded>,
}

impl Sed {
    pub fn new(
        script: &str,
        is_extended: bool,
        is_quiet: bool,
        flavour: Flavour,
    ) -> Result<Self, String> {
        let script = parse_script(script, is_extended, flavour)?;
        let looks_ahead = script.iter().any(addresses_last_line);

        Ok(Self {
            ranges: script.iter().map(|command| initial_range_state(command, flavour)).collect(),
            script: Arc::new(script),
            is_quiet,
            flavour,
            printer: Printer::new(),
            looks_ahead,
            lookahead: None,
            line_number: 0,
            is_last: false,
            pattern_space: Space::empty(),
            hold_space: Space::empty(),
            appended: String::new(),
            has_replaced: false,
            resume_at: None,
            pending_read: None,
            quit_code: None,
            budget: Budget::default(),
            error: None,
        })
    }

    /// Whether a cycle is suspended.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.resume_at.is_some()
    }

    #[must_use]
    pub fn is_out_of_memory(&self) -> bool {
        self.pattern_space.text.len() + self.hold_space.text.len() + self.appended.len() > SPACE_MAX
    }

    /// Returns `false` if no more input is needed.
    pub fn feed_line(&mut self, line: String, out: &mut Vec<u8>) -> bool {
        self.feed(line, true, out)
    }

    /// Like [`Self::feed_line`], for a line that may lack its newline.
    pub(crate) fn feed(&mut self, text: String, is_ended: bool, out: &mut Vec<u8>) -> bool {
        if self.quit_code.is_some() {
            return false;
        }

        let line = Space { text, is_ended };
        let line = if self.looks_ahead { self.lookahead.replace(line) } else { Some(line) };
        if let Some(line) = line {
            self.process_line(line, out);
        }
        self.quit_code.is_none()
    }

    /// Handles the end of the input and returns the exit code.
    pub fn finish(&mut self, out: &mut Vec<u8>) -> i32 {
        if self.quit_code.is_none() {
            if let Some(line) = self.lookahead.take() {
                self.is_last = true;
                self.process_line(line, out);
            }
            // `N` without a next line prints the pattern space and stops.
            if !self.is_busy() && self.pending_read.take().is_some_and(|read| read.appends) {
                self.end_cycle(out);
            }
        }
        self.quit_code.unwrap_or(0)
    }

    fn process_line(&mut self, line: Space, out: &mut Vec<u8>) {
        self.line_number += 1;
        let from = match self.pending_read.take() {
            Some(PendingRead { resume_at, appends: true }) => {
                self.pattern_space.append(&line, self.printer.line_end);
                resume_at
            }
            Some(PendingRead { resume_at, appends: false }) => {
                self.pattern_space = line;
                self.has_replaced = false;
                resume_at
            }
            None => {
                self.pattern_space = line;
                self.has_replaced = false;
                0
            }
        };

        self.resume_at = Some(from);
        self.resume(out);
    }

    /// Runs the current cycle for at most one slice.
    pub(crate) fn resume(&mut self, out: &mut Vec<u8>) {
        if let Err(error) = self.run_slice(out) {
            self.error = Some(error);
            self.quit_code = Some(GAVE_UP);
        }
    }

    fn run_slice(&mut self, out: &mut Vec<u8>) -> Result<(), LimitExceeded> {
        let script = Arc::clone(&self.script);
        let Some(mut at) = self.resume_at.take() else { return Ok(()) };
        let printed_before = out.len();
        let work_before = self.budget.work();

        for _ in 0..COMMANDS_PER_SLICE {
            let Some(command) = script.get(at) else {
                self.end_cycle(out);
                return Ok(());
            };
            let applies = self.applies(command, at)? != command.is_negated;
            at += 1;
            match (&command.action, applies) {
                (Action::Group(group_end), false) => at = *group_end,
                (_, false) => {}
                (action, true) => match self.execute(action, at, out)? {
                    Some(next) => at = next,
                    None => return Ok(()),
                },
            }

            if self.is_out_of_memory() {
                return Ok(());
            }
            // The reader has to take what a loop prints before it prints more.
            if out.len() - printed_before > SPACE_MAX
                || self.budget.work() - work_before > STEPS_PER_SLICE
            {
                break;
            }
        }

        // The slice is used up; the cycle goes on at the next `resume`.
        self.resume_at = Some(at);
        Ok(())
    }

    fn matches(&mut self, address: &Address) -> Result<bool, LimitExceeded> {
        Ok(match address {
            Address::Line(line) => *line == self.line_number,
            Address::Last => self.is_last,
            Address::Match(regex) => regex.is_match(&self.pattern_space.text, &mut self.budget)?,
            Address::Step(first, 0) => *first == self.line_number,
            Address::Step(first, step) => {
                self.line_number >= *first && (self.line_number - first).is_multiple_of(*step)
            }
        })
    }

    /// Whether the addresses of the command at index `at` select the line. Advances its range.
    fn applies(&mut self, command: &Command, at: usize) -> Result<bool, LimitExceeded> {
        let Some(first) = &command.first else { return Ok(true) };
        let Some(until) = &command.until else { return self.matches(first) };

        match self.ranges[at] {
            state @ (RangeState::Outside | RangeState::Closed) => {
                let begins = match first {
                    // The line itself may never have come this far, because of `d` or `n`.
                    Address::Line(line @ 1..) => {
                        state == RangeState::Outside && self.line_number >= *line
                    }
                    _ => self.matches(first)?,
                };
                if !begins {
                    return Ok(false);
                }
                if self.has_missed_range(first, until) {
                    self.ranges[at] = RangeState::Closed;
                    return Ok(false);
                }

                self.ranges[at] = match until {
                    RangeEnd::Count(count) => {
                        RangeState::To(self.line_number.saturating_add(*count))
                    }
                    // An end line that has already passed makes a one-line range.
                    RangeEnd::Address(Address::Line(line)) => {
                        RangeState::To((*line).max(self.line_number))
                    }
                    // A pattern that ends the range is not tested on the line that began it.
                    RangeEnd::Address(_) => RangeState::Inside,
                };
            }
            RangeState::Inside => {
                if let RangeEnd::Address(address) = until
                    && self.matches(address)?
                {
                    self.ranges[at] = RangeState::Closed;
                }
            }
            RangeState::To(line) if self.line_number > line => {
                self.ranges[at] = RangeState::Closed;
                return Ok(false);
            }
            RangeState::To(_) => {}
        }

        if let RangeState::To(line) = self.ranges[at]
            && self.line_number >= line
        {
            self.ranges[at] = RangeState::Closed;
        }
        Ok(true)
    }

    /// Whether all lines of a range of numbers have passed. busybox then takes the next instead.
    fn has_missed_range(&self, first: &Address, until: &RangeEnd) -> bool {
        let (Address::Line(first), RangeEnd::Address(Address::Line(last))) = (first, until) else {
            return false;
        };
        self.flavour == Flavour::Gnu && self.line_number > *first.max(last)
    }

    fn end_cycle(&mut self, out: &mut Vec<u8>) {
        if !self.is_quiet {
            self.printer.print_space(&self.pattern_space, out);
        }
        self.print_appended(out);
    }

    fn print_appended(&mut self, out: &mut Vec<u8>) {
        if !self.appended.is_empty() {
            self.printer.print(&std::mem::take(&mut self.appended), out);
        }
    }

    /// `P`
    fn print_first_line(&mut self, out: &mut Vec<u8>) {
        let text = &self.pattern_space.text;
        match (text.split_once(char::from(self.printer.line_end)), self.flavour) {
            (Some((first, _)), _) => self.printer.print_line(first, out),
            (None, Flavour::Busybox) => self.printer.print_line(text, out),
            (None, Flavour::Gnu) => self.printer.print_space(&self.pattern_space, out),
        }
    }

    /// `g`, `G` and `x`. In busybox the hold space does not know of a missing newline.
    fn take_from_hold_space(&mut self, action: &Action) {
        let was_ended = self.pattern_space.is_ended;
        match action {
            Action::Get => self.pattern_space.clone_from(&self.hold_space),
            Action::GetAppend => self.pattern_space.append(&self.hold_space, self.printer.line_end),
            _ => std::mem::swap(&mut self.hold_space, &mut self.pattern_space),
        }

        if self.flavour == Flavour::Busybox {
            self.pattern_space.is_ended = was_ended || !matches!(action, Action::Get);
        }
    }

    /// Takes the result of `s`, which is `None` if nothing was replaced.
    fn take_replaced(&mut self, text: Option<String>, prints: bool, out: &mut Vec<u8>) {
        let Some(text) = text else { return };
        self.pattern_space.text = text;
        self.has_replaced = true;
        if prints {
            self.printer.print_space(&self.pattern_space, out);
        }
    }

    /// Returns the index of the next command, or `None` if this line is finished.
    fn execute(
        &mut self,
        action: &Action,
        next: usize,
        out: &mut Vec<u8>,
    ) -> Result<Option<usize>, LimitExceeded> {
        let line_end = self.printer.line_end;
        match action {
            Action::Group(_) | Action::EndGroup | Action::Label => {}
            Action::Substitute { regex, replacement, occurrence, is_global, prints } => {
                let matches = regex.search(&self.pattern_space.text, &mut self.budget);
                let text = substitute(
                    &self.pattern_space.text,
                    matches,
                    replacement,
                    *occurrence,
                    *is_global,
                )?;
                self.take_replaced(text, *prints, out);
            }
            Action::Translate(pairs) => {
                self.pattern_space.text =
                    self.pattern_space.text.chars().map(|c| translate(c, pairs)).collect();
            }
            Action::Delete => {
                self.print_appended(out);
                return Ok(None);
            }
            Action::DeleteFirst => {
                self.print_appended(out);
                // Restart the cycle on the remainder, without reading a line.
                let Some((_, rest)) = self.pattern_space.text.split_once(char::from(line_end))
                else {
                    return Ok(None);
                };
                self.pattern_space.text = rest.to_owned();
                return Ok(Some(0));
            }
            Action::Print => self.printer.print_space(&self.pattern_space, out),
            Action::PrintFirst => self.print_first_line(out),
            Action::Quit { code, prints } => {
                if *prints {
                    self.pattern_space.is_ended |= self.flavour == Flavour::Gnu;
                    self.end_cycle(out);
                }
                self.quit_code = Some(*code);
                return Ok(None);
            }
            Action::Append(text) => self.appended.extend([text, "\n"]),
            Action::Insert(text) => self.printer.print_line(text, out),
            Action::Change(text) => {
                // For a range, the text is printed once, at its last line.
                if matches!(self.ranges[next - 1], RangeState::Outside | RangeState::Closed) {
                    self.printer.print_line(text, out);
                }
                return Ok(None);
            }
            Action::PrintLineNumber => self.printer.print_line(&self.line_number.to_string(), out),
            Action::Next => {
                self.end_cycle(out);
                self.pending_read = Some(PendingRead { resume_at: next, appends: false });
                return Ok(None);
            }
            Action::NextAppend => {
                self.pending_read = Some(PendingRead { resume_at: next, appends: true });
                return Ok(None);
            }
            Action::Hold => self.hold_space.clone_from(&self.pattern_space),
            Action::HoldAppend => self.hold_space.append(&self.pattern_space, line_end),
            Action::Get | Action::GetAppend | Action::Exchange => self.take_from_hold_space(action),
            Action::Clear => self.pattern_space.text.clear(),
            Action::Branch(to) => return Ok(Some(to.unwrap_or(self.script.len()))),
            Action::BranchIfSubstituted(to) | Action::BranchUnlessSubstituted(to) => {
                let is_wanted = matches!(action, Action::BranchIfSubstituted(_));
                if std::mem::take(&mut self.has_replaced) == is_wanted {
                    return Ok(Some(to.unwrap_or(self.script.len())));
                }
            }
        }
        Ok(Some(next))
    }
}

fn addresses_last_line(command: &Command) -> bool {
    matches!(command.first, Some(Address::Last))
        || matches!(command.until, Some(RangeEnd::Address(Address::Last)))
}

fn translate(c: char, pairs: &[(char, char)]) -> char {
    pairs.iter().find(|(from, _)| *from == c).map_or(c, |(_, to)| *to)
}
