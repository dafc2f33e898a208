//! What an act has cost: its harms, and the figures that are compared and expected.

use podlab_engine::SimDuration;
use podlab_model::ObjectKey;
use podlab_scenario::failure::{Cost, Target};

use super::blame::Spell;
use super::ending::{Course, Ending};
use super::harm::{Harm, HarmKind, harms};
use super::share::Share;
use crate::recording::{Ailment, Client, Period, Recording, Requests, Stop, Subject};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    pub harms: Vec<Harm>,
    /// Until it had been well for a while, or else until the end of the recording.
    pub watched: SimDuration,
    /// The longest time for which it seemed to be over, and was not.
    pub(crate) lull: SimDuration,
    pub recovered_after: Option<SimDuration>,
    /// Whether it might still have recovered when podlab stopped waiting.
    pub is_open: bool,
    pub requests_sent: u64,
    pub requests_lost: Measure,
    /// The 99th percentile of the slowest client.
    pub latency_millis: Option<u64>,
    /// Whether a loss of data would have been noticed.
    pub has_data: bool,
    /// Of the workload that had no ready Pod for longest.
    pub seconds_without_pod: Measure,
    /// The same of the workload that it is aimed at.
    pub seconds_without_target: u64,
    pub seconds_without_changes: Measure,
    /// The slowest stop of a container, preferably of that workload.
    pub stop: Option<Stop>,
}

/// A cost that adds up over time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measure {
    pub own: u64,
    /// The same harm meanwhile that something else is charged with. It may hide more of its own.
    pub anyway: u64,
    pub still_grows: bool,
    /// Why a zero would prove nothing.
    pub gap: Option<Unmeasured>,
}

/// Why a cost is not known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unmeasured {
    /// The failure has not happened, or its account was not complete.
    Unfinished,
    /// A command that should have caused it has failed.
    CommandFailed,
    /// Its commands succeeded, but matched no object.
    NothingMatched,
    /// Its rollout or its drain has never finished.
    Blocked,
    /// A workload has had no ready Pod since the start.
    NeverReady,
    /// A workload has lacked some of its Pods since the start.
    NeverComplete,
    StillRuns,
    NoVisitors,
    /// No request reaches what was broken.
    Unreached,
    NoWorkload,
    NoStop,
    NoCheck,
    NoAnswers,
    NoData,
    /// A check asks something of all elements of an empty list.
    EmptyList,
    /// The failure lasts, so the cost would go on growing.
    Lasts,
    /// Something else has done the same harm meanwhile, and may hide the failure's.
    Hidden,
}

/// Why a result is true, but may not be what the author meant to test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Warning {
    /// A command started a rollout that never finished.
    StuckRollout,
    /// The commands found their objects already in the requested state.
    NothingChanged,
}

impl Measure {
    /// The figure so far.
    ///
    /// # Errors
    /// When it is a zero that proves nothing.
    pub fn value(self) -> Result<u64, Unmeasured> {
        match self.gap {
            _ if self.own > 0 => Ok(self.own),
            Some(gap) => Err(gap),
            None if self.anyway > 0 => Err(Unmeasured::Hidden),
            None => Ok(0),
        }
    }

    /// Beyond a limit the figure is certain. Within it, that is so only if neither the harm that
    /// was done anyway nor the time after the recording can hide more.
    pub(crate) fn against(self, limit: u64) -> Result<u64, Unmeasured> {
        match self.gap {
            _ if self.own > limit => Ok(self.own),
            Some(gap) => Err(gap),
            None if self.own + self.anyway > limit => Err(Unmeasured::Hidden),
            None if self.still_grows => Err(Unmeasured::Lasts),
            None => Ok(self.own),
        }
    }
}

impl Outcome {
    pub(super) fn of(share: &Share<'_>, course: &Course, focus: Option<&ObjectKey>) -> Self {
        let recording = share.recording;
        let is_focus = |lane| recording.workload_of(lane) == focus;
        let outages = share.times(Ailment::NoReadyPod);
        let own_outage = outages.iter().find(|(lane, _)| is_focus(**lane));
        let seconds_without_target = own_outage.map_or(0, |(_, time)| whole_seconds(*time));

        let time = |ailment, subject: Option<Subject>| Measure {
            own: share.times(ailment).into_values().max().map_or(0, whole_seconds),
            anyway: subject.as_ref().map_or(0, |it| whole_seconds(share.time_anyway(it, ailment))),
            still_grows: share.with(ailment).any(Spell::lasts),
            gap: if subject.is_none() { Some(Unmeasured::NoWorkload) } else { None },
        };

        let requests_sent = recording.requests_in(course.period).sent;
        let is_aimed = share
            .act
            .plan
            .as_ref()
            .is_none_or(|it| !matches!(it.failure.target, Target::Master | Target::Cluster));
        let is_unreached = !share.act.only_looks
            && (is_aimed || seconds_without_target > 0)
            && focus.is_some_and(|it| share.act.unreached.contains(it));
        let requests_lost = requests_lost(share, course.period, is_unreached);

        Self {
            harms: harms(share, requests_lost.own, course.ending.is_ok()),
            watched: course.period.length(),
            lull: course.lull,
            recovered_after: match course.ending {
                Ok(Ending::Recovered { after }) => Some(after),
                _ => None,
            },
            is_open: matches!(course.ending, Ok(Ending::Open { .. })),
            requests_sent,
            latency_millis: latency(recording, course.period),
            has_data: recording.has_data
                || share.act.plan.as_ref().is_some_and(|it| it.failure.cost == Cost::Data),
            requests_lost,
            seconds_without_pod: time(Ailment::NoReadyPod, focus.cloned().map(Subject::Workload)),
            seconds_without_target,
            seconds_without_changes: time(Ailment::ReadOnly, Some(Subject::Api)),
            stop: share.stops.iter().max_by_key(|it| (is_focus(it.pod), it.took)).map(|it| **it),
        }
    }

    #[must_use]
    pub fn has(&self, kind: &HarmKind) -> bool {
        self.harms.iter().any(|harm| harm.kind == *kind)
    }

    /// The harms from which somebody has suffered.
    pub fn damage(&self) -> impl Iterator<Item = &Harm> {
        self.harms.iter().filter(|harm| harm.kind.is_damage())
    }

    /// Whether it has recovered without any damage.
    #[must_use]
    pub fn is_harmless(&self) -> bool {
        self.recovered_after.is_some() && self.damage().next().is_none()
    }
}

pub(crate) fn latency(recording: &Recording, period: Period) -> Option<u64> {
    recording.clients.iter().filter_map(|it| it.latency_in(period)).max()
}

fn requests_lost(share: &Share<'_>, watched: Period, is_unreached: bool) -> Measure {
    let clients = &share.recording.clients;
    let own = clients.iter().map(|client| share.lost_by(client)).sum();

    let gap = if own > 0 {
        None
    } else if share.recording.requests_in(watched).sent == 0 {
        Some(Unmeasured::NoVisitors)
    } else if is_unreached {
        Some(Unmeasured::Unreached)
    } else {
        None
    };

    // Visitors also come to a Service that has never worked, which hides nothing of another one.
    let all = share.recording.period();
    let is_served = |requests: Requests| requests.lost < requests.sent;
    let is_apart = |client: &Client| {
        client.service.as_ref().is_some_and(|it| !share.act.aims.contains(it))
            && !is_served(client.requests_in(all))
            && is_served(share.recording.requests_in(all))
    };
    let anyway =
        clients.iter().filter(|it| !is_apart(it)).map(|client| share.lost_anyway_by(client)).sum();
    Measure { own, anyway, still_grows: share.with(Ailment::Losing).any(Spell::lasts), gap }
}

/// To the nearest second, as costs are shown and compared.
#[must_use]
pub fn whole_seconds(span: SimDuration) -> u64 {
    (span.as_millis() + 500) / 1_000
}
