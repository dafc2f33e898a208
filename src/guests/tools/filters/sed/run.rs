//! Executes a `sed` script, line by line.

use std::sync::Arc;

use podlab_guest_common::escaped_bytes;
use podlab_guest_regex::{Budget, LimitExceeded};
use podlab_machine::image::executable::Flavour;

use super::command::{Action, Address, Command, RangeEnd};
use super::replace::substitute;
use super::script::parse_script;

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
    /// The script uses the address `$`, so each line is held back until the next arrives.
    looks_ahead: bool,
    lookahead: Option<String>,
    line_number: usize,
    is_last: bool,
    pattern_space: String,
    hold_space: String,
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
            looks_ahead,
            lookahead: None,
            line_number: 0,
            is_last: false,
            pattern_space: String::new(),
            hold_space: String::new(),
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
        self.pattern_space.len() + self.hold_space.len() + self.appended.len() > SPACE_MAX
    }

    /// Returns `false` if no more input is needed.
    pub fn feed_line(&mut self, line: String, out: &mut Vec<u8>) -> bool {
        if self.quit_code.is_some() {
            return false;
        }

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

    fn process_line(&mut self, line: String, out: &mut Vec<u8>) {
        self.line_number += 1;
        let from = match self.pending_read.take() {
            Some(PendingRead { resume_at, appends: true }) => {
                self.pattern_space.push('\n');
                self.pattern_space += &line;
                resume_at
            }
            Some(PendingRead { resume_at, appends: false }) => {
                self.pattern_space = line;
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
    pub fn resume(&mut self, out: &mut Vec<u8>) {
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
            Address::Match(regex) => regex.is_match(&self.pattern_space, &mut self.budget)?,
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
            RangeState::Outside => {
                if !self.matches(first)? {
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
                    self.ranges[at] = RangeState::Outside;
                }
            }
            RangeState::To(_) => {}
        }

        if let RangeState::To(line) = self.ranges[at]
            && self.line_number >= line
        {
            self.ranges[at] = RangeState::Outside;
        }
        Ok(true)
    }

    fn end_cycle(&mut self, out: &mut Vec<u8>) {
        if !self.is_quiet {
            print_line(&self.pattern_space, out);
        }
        self.print_appended(out);
    }

    fn print_appended(&mut self, out: &mut Vec<u8>) {
        out.extend_from_slice(std::mem::take(&mut self.appended).as_bytes());
    }

    /// Takes the result of `s`, which is `None` if nothing was replaced.
    fn take_replaced(&mut self, text: Option<String>, prints: bool, out: &mut Vec<u8>) {
        let Some(text) = text else { return };
        self.pattern_space = text;
        self.has_replaced = true;
        if prints {
            print_line(&self.pattern_space, out);
        }
    }

    /// Returns the index of the next command, or `None` if this line is finished.
    fn execute(
        &mut self,
        action: &Action,
        next: usize,
        out: &mut Vec<u8>,
    ) -> Result<Option<usize>, LimitExceeded> {
        match action {
            Action::Group(_) | Action::EndGroup | Action::Label => {}
            Action::Substitute { regex, replacement, occurrence, is_global, prints } => {
                let matches = regex.search(&self.pattern_space, &mut self.budget);
                let text =
                    substitute(&self.pattern_space, matches, replacement, *occurrence, *is_global)?;
                self.take_replaced(text, *prints, out);
            }
            Action::Translate(pairs) => {
                self.pattern_space =
                    self.pattern_space.chars().map(|c| translate(c, pairs)).collect();
            }
            Action::Delete => {
                self.print_appended(out);
                return Ok(None);
            }
            Action::DeleteFirst => {
                self.print_appended(out);
                // Restart the cycle on the remainder, without reading a line.
                let Some((_, rest)) = self.pattern_space.split_once('\n') else { return Ok(None) };
                self.pattern_space = rest.to_owned();
                return Ok(Some(0));
            }
            Action::Print => print_line(&self.pattern_space, out),
            Action::PrintFirst => {
                print_line(self.pattern_space.split('\n').next().unwrap_or_default(), out)
            }
            Action::Quit { code, prints } => {
                if *prints {
                    self.end_cycle(out);
                }
                self.quit_code = Some(*code);
                return Ok(None);
            }
            Action::Append(text) => self.appended.extend([text, "\n"]),
            Action::Insert(text) => print_line(text, out),
            Action::Change(text) => {
                // For a range, the text is printed once, at its last line.
                if self.ranges[next - 1] == RangeState::Outside {
                    print_line(text, out);
                }
                return Ok(None);
            }
            Action::PrintLineNumber => print_line(&self.line_number.to_string(), out),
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
            Action::HoldAppend => {
                self.hold_space = format!("{}\n{}", self.hold_space, self.pattern_space)
            }
            Action::Get => self.pattern_space.clone_from(&self.hold_space),
            Action::GetAppend => {
                self.pattern_space = format!("{}\n{}", self.pattern_space, self.hold_space)
            }
            Action::Exchange => std::mem::swap(&mut self.hold_space, &mut self.pattern_space),
            Action::Branch(to) => return Ok(Some(to.unwrap_or(self.script.len()))),
            Action::BranchIfSubstituted(to) => {
                if std::mem::take(&mut self.has_replaced) {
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

fn print_line(text: &str, out: &mut Vec<u8>) {
    escaped_bytes::encode(text.as_bytes(), out);
    out.push(b'\n');
}
