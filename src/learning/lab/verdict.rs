//! Compares the cost of a failure with what an experiment expects of it.

use std::fmt;

use podlab_scenario::failure::Plan;
use podlab_scenario::format::{self, Expectation, Share};

use crate::account::{Account, Behaviour, HarmKind, Outcome, Unmeasured, whole_seconds};

pub(crate) const CHECK_FAILED: &str = "checkFailed";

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
    /// So are these two.
    Share(Share),
    Millis(u64),
    Code(i32),
    Flag(bool),
}

impl Verdict {
    /// The limits of an expectation, before anything is measured.
    #[must_use]
    pub fn ahead(expected: &Expectation) -> Vec<Self> {
        judge(expected, None, None, 0)
    }

    /// Whether it only marks a problem as intended. A variant without that problem is no worse.
    #[must_use]
    pub fn is_mark(&self) -> bool {
        matches!(
            (self.cost, self.expected),
            (CHECK_FAILED, Figure::Flag(true)) | ("recovered", Figure::Flag(false))
        )
    }

    #[must_use]
    pub fn is_met(&self) -> bool {
        match (self.expected, self.measured) {
            (Figure::Amount(limit), Ok(Figure::Amount(amount)))
            | (Figure::Millis(limit), Ok(Figure::Millis(amount))) => amount <= limit,
            (Figure::Share(limit), Ok(Figure::Share(share))) => share <= limit,
            (expected, measured) => Ok(expected) == measured,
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

    let mut verdicts = Vec::new();
    let mut add = |cost, figure: Option<Figure>, about: About, measure: Reading<'_>| {
        let Some(figure) = figure else { return };
        let limit = if let Amount(limit) = figure { limit } else { 0 };
        let measured =
            account.ok_or(Unmeasured::Unfinished).and_then(|it| measure(&it.outcome, limit));

        let mut verdict = Verdict { cost, expected: figure, measured };
        let mut doubts = account.iter().flat_map(|account| &account.doubts);
        if verdict.is_met()
            && let Some(doubt) =
                doubts.find(|doubt| !doubt.is_intended_by(expected) && about.is_voided_by(**doubt))
        {
            verdict.measured = Err(*doubt);
        }
        verdicts.push(verdict);
    };

    match expected.requests_lost {
        Some(format::Amount::Count(count)) => {
            add("requestsLost", Some(Amount(count)), About::Requests, &|it, limit| {
                it.requests_lost.against(limit).map(Amount)
            })
        }
        Some(format::Amount::Share(share)) => {
            add("requestsLost", Some(Figure::Share(share)), About::Requests, &|it, _| {
                let sent = it.requests_sent.max(window);
                let lost = it.requests_lost.against(share.0 * sent / Share::ALL.0)?;
                Ok(Figure::Share(Share::of(lost, sent)))
            })
        }
        None => {}
    }
    add(
        "latencyP99",
        expected.latency_p99.map(|it| Figure::Millis(it.0.as_millis())),
        About::Requests,
        &|it, _| {
            it.requests_lost
                .gap
                .map_or(it.latency_millis.map(Figure::Millis).ok_or(Unmeasured::NoAnswers), Err)
        },
    );
    add("dataLost", expected.data_lost.map(Flag), About::Serving, &|it, _| {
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
    add("recovered", expected.recovered.map(Flag), About::Recovery, &|it, _| {
        Ok(Flag(it.recovered_after.is_some()))
    });
    add("secondsToRecover", expected.seconds_to_recover.map(Amount), About::Recovery, &|it, _| {
        it.recovered_after.map(seconds).ok_or(Unmeasured::Lasts)
    });
    add(
        "secondsWithoutPod",
        expected.seconds_without_pod.map(Amount),
        About::Serving,
        &|it, limit| it.seconds_without_pod.against(limit).map(Amount),
    );
    add(
        "secondsWithoutChanges",
        expected.seconds_without_changes.map(Amount),
        About::Other,
        &|it, limit| it.seconds_without_changes.against(limit).map(Amount),
    );
    add("secondsToStop", expected.seconds_to_stop.map(Amount), About::Other, &|it, _| {
        it.stop.map(|stop| seconds(stop.took)).ok_or(Unmeasured::NoStop)
    });
    add("exitCode", expected.exit_code.map(Code), About::Other, &|it, _| {
        let kill = it.kill.filter(|_| expected.exit_code == Some(0));
        let gap = if plan.is_some() { Unmeasured::NoStop } else { Unmeasured::NoContainerExit };
        kill.or(it.stop).map(|stop| Code(stop.code)).ok_or(gap)
    });
    add(CHECK_FAILED, expected.check_failed.map(Flag), About::Commands, &|it, _| {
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
    add("requestsSent", expected.requests_sent.map(Amount), About::Other, &|it, _| {
        if it.requests_sent == 0 {
            Err(Unmeasured::NoVisitors)
        } else {
            Ok(Amount(it.requests_sent))
        }
    });
    add("secondsWatched", expected.seconds_watched.map(Amount), About::Other, &|it, _| {
        Ok(seconds(it.watched))
    });
    verdicts
}

/// Reads one cost from an outcome, given its limit.
type Reading<'r> = &'r dyn Fn(&Outcome, u64) -> Result<Figure, Unmeasured>;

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
