//! Compares the cost of a failure with what an experiment expects of it.

use std::fmt;
use std::sync::Arc;

use podlab_scenario::failure::Plan;
use podlab_scenario::format::{self, Bound, Expectation, Operator, Share};

use crate::account::{Account, Behaviour, HarmKind, Measure, Outcome, Unmeasured, whole_seconds};

pub(crate) const CHECK_FAILED: &str = "checkFailed";
pub(crate) const ERROR: &str = "error";
pub const GOAL: &str = "goal";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// As `expect` and the JSON of `podlab break` name it.
    pub cost: &'static str,
    pub operator: Operator,
    pub expected: Figure,
    pub measured: Result<Figure, Unmeasured>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Figure {
    Amount(u64),
    Share(Share),
    Millis(u64),
    Code(i32),
    Flag(bool),
    /// An error message. As an expectation, it is a part of one.
    Text(Arc<str>),
}

impl Verdict {
    /// That of a check or a goal.
    pub(crate) fn of_condition(cost: &'static str, holds: Result<bool, Unmeasured>) -> Self {
        let (expected, measured) = (Figure::Flag(true), holds.map(Figure::Flag));
        Self { cost, operator: Operator::Equal, expected, measured }
    }

    /// The limits of an expectation, before anything is measured.
    #[must_use]
    pub fn ahead(expected: &Expectation) -> Vec<Self> {
        judge(expected, None, None, 0)
    }

    /// Whether it means something else than its value alone would.
    #[must_use]
    pub fn is_comparison(&self) -> bool {
        let is_exact = matches!(self.expected, Figure::Code(_) | Figure::Flag(_) | Figure::Text(_));
        self.operator != if is_exact { Operator::Equal } else { Operator::AtMost }
    }

    /// Whether it only marks a problem as intended. A variant without that problem is no worse.
    #[must_use]
    pub fn is_mark(&self) -> bool {
        match (self.cost, &self.expected) {
            (CHECK_FAILED, Figure::Flag(true))
            | ("recovered", Figure::Flag(false))
            | (ERROR, _) => true,
            (_, Figure::Code(_) | Figure::Flag(_)) => false,
            _ => matches!(self.operator, Operator::AtLeast | Operator::Above | Operator::NotEqual),
        }
    }

    #[must_use]
    pub fn is_met(&self) -> bool {
        match (&self.expected, &self.measured) {
            (Figure::Text(part), Ok(Figure::Text(error))) => error.contains(&**part),
            (expected, Ok(measured)) => self.operator.accepts(measured.cmp(expected)),
            (_, Err(_)) => false,
        }
    }
}

impl fmt::Display for Figure {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Amount(amount) => amount.fmt(formatter),
            Self::Share(share) => share.fmt(formatter),
            Self::Millis(millis) => write!(formatter, "{millis} ms"),
            Self::Code(code) => code.fmt(formatter),
            Self::Flag(flag) => flag.fmt(formatter),
            Self::Text(text) => write!(formatter, "\"{text}\""),
        }
    }
}

/// `account` is `None` unless it is complete, and `plan` is `None` for a fault or a command. A share
/// of the requests is taken of at least `window`, so that a variant which recovers sooner is not worse.
pub(crate) fn judge(
    expected: &Expectation,
    account: Option<&Account>,
    plan: Option<&Plan>,
    window: u64,
) -> Vec<Verdict> {
    use Figure::{Amount, Code, Flag};

    let seconds = |span| Amount(whole_seconds(span));
    let flag = |flag: Option<bool>| Some(Bound { operator: Operator::Equal, value: Flag(flag?) });
    let time = |bound: Option<Bound<format::Seconds>>| Some(bound?.map(|time| Amount(time.0)));

    let mut verdicts = Vec::new();
    let mut add = |cost, bound: Option<Bound<Figure>>, about: About, measure: Reading<'_>| {
        let Some(Bound { operator, value }) = bound else { return };
        let limit = Bound { operator, value: if let Amount(limit) = value { limit } else { 0 } };
        let measured =
            account.ok_or(Unmeasured::Unfinished).and_then(|it| measure(&it.outcome, limit));

        let mut verdict = Verdict { cost, operator, expected: value, measured };
        let mut doubts = account.iter().flat_map(|account| &account.doubts);
        if verdict.is_met()
            && let Some(doubt) =
                doubts.find(|doubt| !doubt.is_intended_by(expected) && about.is_voided_by(**doubt))
        {
            verdict.measured = Err(*doubt);
        }
        verdicts.push(verdict);
    };

    if let Some(bound) = expected.requests_lost {
        let limit = bound.map(|amount| match amount {
            format::Amount::Count(count) => Amount(count),
            format::Amount::Share(share) => Figure::Share(share),
        });
        add("requestsLost", Some(limit), About::Requests, &|it, limit| {
            let format::Amount::Share(share) = bound.value else {
                return read(it.requests_lost, limit).map(Amount);
            };
            let sent = it.requests_sent.max(window);
            let lost = read(it.requests_lost, bound.map(|_| share.0 * sent / Share::ALL.0))?;
            Ok(Figure::Share(Share::of(lost, sent)))
        });
    }
    add(
        "latencyP99",
        expected.latency_p99.map(|bound| bound.map(|span| Figure::Millis(span.0.as_millis()))),
        About::Requests,
        &|it, _| {
            it.requests_lost
                .gap
                .map_or(it.latency_millis.map(Figure::Millis).ok_or(Unmeasured::NoAnswers), Err)
        },
    );
    add("dataLost", flag(expected.data_lost), About::Serving, &|it, _| {
        if it.has(&HarmKind::DataLost) {
            Ok(Flag(true))
        } else if !it.has_data {
            Err(Unmeasured::NoData)
        } else if it.seconds_without_pod.still_grows {
            Err(Unmeasured::Lasts)
        } else {
            Ok(Flag(false))
        }
    });
    add("recovered", flag(expected.recovered), About::Recovery, &|it, _| {
        Ok(Flag(it.recovered_after.is_some()))
    });
    add("secondsToRecover", time(expected.seconds_to_recover), About::Recovery, &|it, _| {
        it.recovered_after.map(seconds).ok_or(Unmeasured::Lasts)
    });
    add("secondsWithoutPod", time(expected.seconds_without_pod), About::Serving, &|it, limit| {
        read(it.seconds_without_pod, limit).map(Amount)
    });
    add(
        "secondsWithoutChanges",
        time(expected.seconds_without_changes),
        About::Other,
        &|it, limit| read(it.seconds_without_changes, limit).map(Amount),
    );
    add("secondsToStop", time(expected.seconds_to_stop), About::Other, &|it, _| {
        it.stop.map(|stop| seconds(stop.took)).ok_or(Unmeasured::NoStop)
    });
    add(
        "exitCode",
        expected.exit_code.map(|bound| bound.map(|code| Code(code.0))),
        About::Other,
        &|it, _| {
            let kill = it.kill.filter(|_| expected.exit_code.is_some_and(|code| code.value.0 == 0));
            let gap = if plan.is_some() { Unmeasured::NoStop } else { Unmeasured::NoContainerExit };
            kill.or(it.stop).map(|stop| Code(stop.code)).ok_or(gap)
        },
    );
    add(CHECK_FAILED, flag(expected.check_failed), About::Commands, &|it, _| {
        if it.has(&HarmKind::CommandFailed) {
            Ok(Flag(true))
        } else if plan.is_some_and(|plan| plan.failure.check.is_none()) {
            Err(Unmeasured::NoCheck)
        } else if account.is_some_and(|account| account.is_running) {
            Err(Unmeasured::StillRuns)
        } else {
            Ok(Flag(false))
        }
    });
    add(
        "requestsSent",
        expected.requests_sent.map(|bound| bound.map(|count| Amount(count.0))),
        About::Other,
        &|it, _| {
            if it.requests_sent == 0 {
                Err(Unmeasured::NoVisitors)
            } else {
                Ok(Amount(it.requests_sent))
            }
        },
    );
    add("secondsWatched", time(expected.seconds_watched), About::Other, &|it, _| {
        Ok(seconds(it.watched))
    });
    verdicts
}

/// A figure that is on the same side of the bound as the true one, which may be larger.
fn read(measure: Measure, bound: Bound<u64>) -> Result<u64, Unmeasured> {
    let limit = match bound.operator {
        Operator::AtLeast | Operator::Below => bound.value.saturating_sub(1),
        _ => bound.value,
    };
    measure.against(limit)
}

/// Reads one cost from an outcome, given its bound.
type Reading<'r> = &'r dyn Fn(&Outcome, Bound<u64>) -> Result<Figure, Unmeasured>;

/// What an expectation is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum About {
    Requests,
    Serving,
    Recovery,
    Commands,
    Other,
}

impl About {
    /// Otherwise a typo in a command, or a release that never goes out, would meet every expectation.
    fn is_voided_by(self, doubt: Unmeasured) -> bool {
        match doubt {
            Unmeasured::NoEffect => true,
            _ if self == Self::Commands => false,
            Unmeasured::NeverReady | Unmeasured::OutdatedModel => self != Self::Other,
            Unmeasured::NeverComplete => self == Self::Recovery,
            // Whether a container is killed decides everything that follows.
            Unmeasured::Unknown(Behaviour::Memory) => true,
            Unmeasured::Unknown(_) | Unmeasured::DroppedCall => self == Self::Requests,
            _ => true,
        }
    }
}
