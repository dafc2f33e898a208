//! Compares the cost of a failure with what an experiment expects of it.

use std::fmt;

use podlab_engine::SimDuration;
use podlab_scenario::failure::Plan;
use podlab_scenario::format::Expectation;

use crate::account::{Account, Outcome, whole_seconds};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// As `expect` and the JSON of `podlab break` name it.
    pub cost: &'static str,
    pub expected: Figure,
    pub measured: Result<Figure, Unmeasured>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    /// As an expectation, it is an upper limit.
    Amount(u64),
    Code(i32),
    Flag(bool),
}

/// Why a cost is not known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unmeasured {
    /// The failure has not happened, or its account was not complete.
    Unfinished,
    /// A command that should have caused it has failed.
    CommandFailed,
    NoVisitors,
    /// No request reaches what was broken.
    Unreached,
    NoWorkload,
    NoStop,
    NoCheck,
    /// The failure lasts, so the cost would go on growing.
    Lasts,
    /// Something else has done the same harm meanwhile, and may hide the failure's.
    Hidden,
}

impl Verdict {
    #[must_use]
    pub fn is_met(&self) -> bool {
        match (self.expected, self.measured) {
            (Figure::Amount(limit), Ok(Figure::Amount(amount))) => amount <= limit,
            (expected, measured) => Ok(expected) == measured,
        }
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Amount(amount) => amount.fmt(formatter),
            Self::Code(code) => code.fmt(formatter),
            Self::Flag(flag) => flag.fmt(formatter),
        }
    }
}

/// `account` is `None` unless it is complete, and `plan` is `None` for a fault or a command.
pub(crate) fn judge(
    expected: &Expectation,
    account: Option<&Account>,
    plan: Option<&Plan>,
) -> Vec<Verdict> {
    use Figure::{Amount, Code, Flag};

    let outcome = account.map(Account::outcome).ok_or(Unmeasured::Unfinished).and_then(|it| {
        // Otherwise a typo in the command would meet every expectation.
        let is_void = plan.is_none() && it.has_check_failed && expected.check_failed.is_none();
        if is_void { Err(Unmeasured::CommandFailed) } else { Ok(it) }
    });
    let has_workload =
        account.is_some_and(|it| it.focus().is_some() || it.other_outage().is_some());
    let is_unreached = account.and_then(Account::unreached).is_some();
    let outage = account.map_or(SimDuration::ZERO, Account::longest_outage);
    let has_check = plan.is_none_or(|it| it.failure.check.is_some());
    let seconds = |span: SimDuration| Amount(whole_seconds(span));

    let mut verdicts = Vec::new();
    let mut add = |cost, expected: Option<Figure>, measure: Measure<'_>| {
        verdicts.extend(expected.map(|expected| {
            let measured = outcome.and_then(|outcome| measure(&outcome, expected));
            Verdict { cost, expected, measured }
        }));
    };

    add("requestsLost", expected.requests_lost.map(Amount), &|it, limit| {
        let measured = growing(limit, it.requests_lost, it.anyway.requests_lost, it.is_losing);
        match it.requests_sent {
            0 => Err(Unmeasured::NoVisitors),
            _ if is_unreached => Err(Unmeasured::Unreached),
            _ => measured,
        }
    });
    add("recovered", expected.recovered.map(Flag), &|it, _| Ok(Flag(it.recovered_after.is_some())));
    add("secondsToRecover", expected.seconds_to_recover.map(Amount), &|it, _| {
        it.recovered_after.map(seconds).ok_or(Unmeasured::Lasts)
    });
    add("secondsWithoutPod", expected.seconds_without_pod.map(Amount), &|it, limit| {
        let measured = lasting(it, limit, outage, it.anyway.outage);
        if has_workload { measured } else { Err(Unmeasured::NoWorkload) }
    });
    add("secondsWithoutChanges", expected.seconds_without_changes.map(Amount), &|it, limit| {
        lasting(it, limit, it.read_only, it.anyway.read_only)
    });
    add("secondsToStop", expected.seconds_to_stop.map(Amount), &|it, _| {
        it.stop.map(|stop| seconds(stop.took)).ok_or(Unmeasured::NoStop)
    });
    add("exitCode", expected.exit_code.map(Code), &|it, _| {
        it.stop.map(|stop| Code(stop.code)).ok_or(Unmeasured::NoStop)
    });
    add("checkFailed", expected.check_failed.map(Flag), &|it, _| {
        has_check.then_some(Flag(it.has_check_failed)).ok_or(Unmeasured::NoCheck)
    });
    add("requestsSent", expected.requests_sent.map(Amount), &|it, _| {
        (it.requests_sent > 0).then_some(Amount(it.requests_sent)).ok_or(Unmeasured::NoVisitors)
    });
    add("secondsWatched", expected.seconds_watched.map(Amount), &|it, _| Ok(seconds(it.watched)));
    verdicts
}

/// Reads one cost from an outcome, given what is expected of it.
type Measure<'m> = &'m dyn Fn(&Outcome, Figure) -> Result<Figure, Unmeasured>;

/// A cost that adds up over time. Beyond its limit it is certain, and within it only if neither the
/// harm that was done `anyway` nor the time after the account can hide more.
fn growing(limit: Figure, own: u64, anyway: u64, still_grows: bool) -> Result<Figure, Unmeasured> {
    let is_beyond = |amount| matches!(limit, Figure::Amount(limit) if amount > limit);
    if is_beyond(own) {
        Ok(Figure::Amount(own))
    } else if is_beyond(own + anyway) {
        Err(Unmeasured::Hidden)
    } else if still_grows {
        Err(Unmeasured::Lasts)
    } else {
        Ok(Figure::Amount(own))
    }
}

/// The same for a span of time.
fn lasting(
    outcome: &Outcome,
    limit: Figure,
    own: SimDuration,
    anyway: SimDuration,
) -> Result<Figure, Unmeasured> {
    let [own, anyway] = [own, anyway].map(whole_seconds);
    growing(limit, own, anyway, own > 0 && outcome.recovered_after.is_none())
}
