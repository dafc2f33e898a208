//! Whether an entry has passed: its verdicts, mishaps and warnings.

use podlab_scenario::format::{Expectation, Operator};
use podlab_scenario::schedule::Deed;

use super::Item;
use crate::account::{HarmKind, Unmeasured, Warning};
use crate::mishap::Mishap;
use crate::recording::shortened;
use crate::verdict::{self, CHECK_FAILED, ERROR, Figure, GOAL, Verdict};

impl Item {
    /// Returns its warnings once it is over.
    #[must_use]
    pub(crate) fn warnings(&self) -> Vec<Warning> {
        if !self.is_judged {
            return Vec::new();
        }
        let unreached = self.cue.expect.as_ref().and_then(|expect| self.unreached_warning(expect));
        self.account_warning().into_iter().chain(unreached).collect()
    }

    /// Warns if `expected` limits requests, and they were measured although none reached the target.
    pub(in crate::experiment) fn unreached_warning(
        &self,
        expected: &Expectation,
    ) -> Option<Warning> {
        let account = self.account().filter(|_| self.is_over())?;
        let workload = account.unreached.as_ref()?;
        (expected.counts_requests() && account.outcome.requests_lost.value() == Ok(0))
            .then(|| Warning::Unreached(workload.name.clone()))
    }

    /// Returns the warning of its account, unless that was intended or has failed an expectation.
    fn account_warning(&self) -> Option<Warning> {
        let warning = self.account().filter(|_| self.is_over())?.warning.clone()?;
        let doubt = match warning {
            Warning::StuckRollout => Unmeasured::Blocked,
            Warning::NothingChanged => Unmeasured::NothingChanged,
            Warning::StillWaiting => Unmeasured::StillWaiting,
            _ => return Some(warning),
        };

        let is_intended =
            self.cue.expect.as_ref().is_some_and(|expect| doubt.is_intended_by(expect));
        let is_reported = self.verdicts().iter().any(|verdict| verdict.measured == Err(doubt));
        (!is_intended && !is_reported).then_some(warning)
    }

    /// One for its goal, and one for each of its expectations. None of these is met before the account
    /// is complete.
    #[must_use]
    pub fn verdicts(&self) -> Vec<Verdict> {
        let is_reached = self.is_reached.ok_or(Unmeasured::Unfinished);
        let mut verdicts =
            Vec::from_iter(self.cue.goal.map(|_| Verdict::of_condition(GOAL, is_reached)));
        if !self.is_judged {
            return verdicts;
        }

        if matches!(self.cue.deed, Deed::Check(_)) {
            let holds = match self.checked() {
                Some(checked) if checked.holds && !checked.doubts.is_empty() => {
                    Err(Unmeasured::ProvesNothing)
                }
                Some(checked) => Ok(checked.holds),
                None => Err(Unmeasured::Unfinished),
            };
            return vec![Verdict::of_condition("check", holds)];
        }

        let Some(expected) = &self.cue.expect else { return verdicts };
        let account = self.account().filter(|it| it.ending().is_some());
        verdicts.extend(verdict::judge(expected, account, self.plan(), self.window));
        if self.repair_error.is_some() && account.is_some() {
            let of_commands = verdicts.iter_mut().filter(|verdict| verdict.cost == CHECK_FAILED);
            of_commands.for_each(|verdict| verdict.measured = Ok(Figure::Flag(true)));
        }

        verdicts.extend(expected.error.as_deref().map(|text| Verdict {
            cost: ERROR,
            operator: Operator::Equal,
            expected: Figure::Text(text.into()),
            measured: match self.error_line(text) {
                Some(line) => Ok(Figure::Text(line.into())),
                None if account.is_none() => Err(Unmeasured::Unfinished),
                None if self.commands.iter().any(|command| command.exit_code.is_none()) => {
                    Err(Unmeasured::StillRuns)
                }
                None => Err(Unmeasured::NoError),
            },
        }));
        verdicts
    }

    /// The line of a failed command that contains this text, or else the first of its error.
    fn error_line(&self, text: &str) -> Option<&str> {
        let failed = self.commands.iter().filter(|run| run.exit_code.is_some_and(|code| code != 0));
        let outputs = Vec::from_iter(failed.map(|run| &run.output).chain(&self.check_error));
        let mut lines = outputs.iter().flat_map(|output| output.lines());
        // An error ends the output. What is indented, or a line of a diff, only continues it.
        let begins_message = |line: &&str| line.starts_with(char::is_alphanumeric);
        let error = outputs.first().map(|output| output.lines().rfind(begins_message));
        lines.find(|line| line.contains(text)).or(error.map(Option::unwrap_or_default))
    }

    /// What it was told to do and has not done, unless it expects that.
    #[must_use]
    pub fn mishaps(&self) -> Vec<Mishap> {
        // A solution is judged by its goal.
        if !self.is_of_experiment || !self.is_judged || self.cue.goal.is_some() {
            return Vec::new();
        }
        let check_failed = self.cue.expect.as_ref().and_then(Expectation::expects_failed_command);
        let mut mishaps = Vec::new();

        // With `checkFailed`, the expectation reports the command.
        for command in self.commands.iter().filter(|_| check_failed.is_none()) {
            if let Some(exit_code) = command.exit_code.filter(|code| *code != 0) {
                mishaps.push(Mishap::CommandFailed { line: shortened(&command.line), exit_code });
            }
        }

        if let (Deed::Change(lines), Some(last)) = (&self.cue.deed, self.commands.last())
            && let Some(next) = lines.get(self.commands.len())
            && self.is_final()
            && last.exit_code.is_none()
        {
            mishaps.push(Mishap::CommandNotRun { line: shortened(next) });
        }

        // If the failure's own check has failed, `checkFailed: true` is about that.
        let has_check_failed =
            self.account().is_some_and(|account| account.outcome.has(&HarmKind::CommandFailed));
        if check_failed.is_none() || has_check_failed {
            mishaps.extend(self.repair_error.clone().map(|error| Mishap::RepairRefused { error }));
        }
        mishaps
    }

    /// `None` if it has neither expectations nor mishaps.
    #[must_use]
    pub fn has_passed(&self) -> Option<bool> {
        if !self.mishaps().is_empty() {
            return Some(false);
        }
        self.verdicts().iter().map(Verdict::is_met).reduce(|all, own| all && own)
    }
}
