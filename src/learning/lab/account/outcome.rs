//! What an act has cost: its harms, and the figures that are compared and expected.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_explain::diagnosis::Message;
use podlab_model::ObjectKey;
use podlab_scenario::failure::{Cost, Symptom, Target};
use podlab_scenario::format::Expectation;

use super::assumption::{Assumption, Behaviour};
use super::attribution::Spell;
use super::ending::{Course, Ending};
use super::harm::{Harm, HarmKind, harms};
use super::share::Share;
use crate::recording::{Ailment, Period, Recording, Stop, Subject};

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
    /// Those of them that fail only if the placeholders need the calls that podlab has assumed.
    pub lost_if_assumed: u64,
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
    /// A stop that ended with SIGKILL, whether or not it was the slowest.
    pub(crate) kill: Option<Stop>,
    /// The failed requests of the rollouts that set the failure up and that repair it.
    pub lost_in_setup: u64,
    pub lost_in_repair: u64,
    /// Those on which this outcome depends. They are known once its account has ended.
    pub assumptions: Vec<Assumption>,
}

/// A cost that adds up over time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Measure {
    pub own: u64,
    /// The same harm meanwhile that has another cause.
    pub anyway: u64,
    /// The part of that which may hide more of its own.
    pub(crate) hidden: u64,
    /// The requests that were open when the run ended, and that time out afterwards.
    pub(crate) late: u64,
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
    /// Its commands succeeded, but one of them matched no object.
    NothingMatched,
    /// Its commands succeeded, but their objects were already in the requested state.
    NothingChanged,
    /// The run ended while a timer of Kubernetes could still change the result.
    StillWaiting,
    /// A call has failed since the start, so the requests say nothing about the real ones.
    DroppedCall,
    /// The result is decided by something that podlab does not know about the real program.
    Unknown(Behaviour),
    /// Its rollout or its drain has never finished.
    Blocked,
    /// A workload has had no ready Pod since the start.
    NeverReady,
    /// A workload has lacked some of its Pods since the start.
    NeverComplete,
    StillRuns,
    NoVisitors,
    /// No request reaches what was broken, although the real application might send some.
    Unreached,
    NoWorkload,
    NoStop,
    /// An entry that is no named failure expects an `exitCode`, which is that of a container.
    NoContainerExit,
    NoCheck,
    /// No command has failed, although an error is expected.
    NoError,
    NoAnswers,
    NoData,
    /// A check holds, but could not have failed.
    ProvesNothing,
    /// A call or an entrance that podlab has assumed no longer exists, and its traffic still flows.
    OutdatedModel,
    /// The failure cannot happen to this object.
    NoEffect,
    /// The failure lasts, so the cost would go on growing.
    Lasts,
    /// Something else has done the same harm meanwhile, and may hide the failure's.
    Hidden,
}

/// Why a result is true, but may not be what the author meant to test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// A command started a rollout that never finished.
    StuckRollout,
    /// The commands found their objects already in the requested state.
    NothingChanged,
    /// The failure did not have its direct effect.
    NoEffect(Symptom),
    /// The run ended while a timer of Kubernetes was running.
    StillWaiting,
    /// An expectation about requests is met, but no request reaches the broken workload.
    Unreached(Arc<str>),
    /// A stand-in still calls the address that this setting had at the start.
    OutdatedCall { workload: Arc<str>, setting: String },
    /// A stand-in got no answer from this Service at the start.
    UnansweredCall { workload: Arc<str>, service: Arc<str>, cause: Vec<Message> },
    /// The file lists this quota after Pods that it would have refused.
    LateQuota(Arc<str>),
    /// The solution of the last goal has reached it, but requests still fail.
    Unfixed,
    /// What `podlab lint` says about the timeline.
    Lint(String),
}

impl Unmeasured {
    /// Whether these expectations say that the author meant this to happen.
    pub(crate) fn is_intended_by(self, expected: &Expectation) -> bool {
        let expects_error = expected.expects_failed_command() == Some(true);
        match self {
            Self::CommandFailed => expects_error,
            Self::Blocked | Self::NeverReady | Self::NeverComplete | Self::OutdatedModel => {
                expects_error || expected.recovered == Some(false)
            }
            _ => false,
        }
    }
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
            None if self.hidden > 0 => Err(Unmeasured::Hidden),
            None => Ok(0),
        }
    }

    /// Beyond a limit the figure is certain. Within it, that is so only if neither the harm that
    /// was done anyway nor the time after the recording can hide more.
    pub(crate) fn against(self, limit: u64) -> Result<u64, Unmeasured> {
        match self.gap {
            _ if self.own > limit => Ok(self.own),
            _ if self.own + self.late > limit => Ok(self.own + self.late),
            Some(gap) => Err(gap),
            None if self.own + self.hidden > limit => Err(Unmeasured::Hidden),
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

        let time = |ailment, subject: Option<Subject>| {
            let anyway =
                subject.as_ref().map_or(0, |it| whole_seconds(share.time_anyway(it, ailment)));
            Measure {
                own: share.times(ailment).into_values().max().map_or(0, whole_seconds),
                anyway,
                hidden: anyway,
                late: 0,
                still_grows: share.with(ailment).any(Spell::lasts),
                gap: if subject.is_none() { Some(Unmeasured::NoWorkload) } else { None },
            }
        };

        let requests_sent = recording.requests_in(course.period).sent;
        let requests_lost = requests_lost(share, course.period, focus);
        let before = Period { from: SimTime::ZERO, to: share.period.from };
        let after = Period { from: share.period.to, to: SimTime::MAX };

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
            has_data: watches_data(share),
            requests_lost,
            lost_if_assumed: share.lost_if_assumed(None).min(requests_lost.own),
            seconds_without_pod: time(Ailment::NoReadyPod, focus.cloned().map(Subject::Workload)),
            seconds_without_target,
            seconds_without_changes: time(Ailment::ReadOnly, Some(Subject::Api)),
            stop: share.stops.iter().max_by_key(|it| (is_focus(it.pod), it.took)).map(|it| **it),
            kill: share.stops.iter().find(|stop| stop.was_killed).map(|stop| **stop),
            lost_in_setup: share.lost(None, before),
            lost_in_repair: share.lost(None, after),
            assumptions: Vec::new(),
        }
    }

    #[must_use]
    pub fn has(&self, kind: &HarmKind) -> bool {
        self.harms.iter().any(|harm| harm.kind == *kind)
    }

    /// The failed requests without those of the assumed calls. Headlines and rankings use this.
    #[must_use]
    pub fn certainly_lost(&self) -> u64 {
        self.requests_lost.own - self.lost_if_assumed
    }

    /// What podlab would have to know about the program to say how real requests would fare.
    #[must_use]
    pub fn unknown(&self) -> Option<Behaviour> {
        self.assumptions.iter().find_map(|assumption| match assumption {
            Assumption::Unknown { behaviour, .. } => Some(*behaviour),
            _ => None,
        })
    }

    /// The harms from which somebody has suffered.
    pub fn damage(&self) -> impl Iterator<Item = &Harm> {
        self.harms.iter().filter(|harm| harm.kind.is_damage())
    }

    /// Whether it has recovered without any damage.
    #[must_use]
    pub(crate) fn is_harmless(&self) -> bool {
        self.recovered_after.is_some() && self.damage().next().is_none()
    }
}

pub(crate) fn latency(recording: &Recording, period: Period) -> Option<u64> {
    recording.clients.iter().filter_map(|it| it.latency_in(period)).max()
}

/// A PVC alone proves nothing, since the program may never write to it.
fn watches_data(share: &Share<'_>) -> bool {
    let Share { recording, act, .. } = *share;
    let hit =
        share.stops.iter().map(|stop| stop.pod).chain(share.spells.iter().map(|spell| spell.lane));
    let is_unwatched =
        |key: &ObjectKey| recording.claimants.contains(key) && !recording.databases.contains(key);

    act.plan.as_ref().is_some_and(|plan| plan.failure.cost == Cost::Data)
        || !recording.databases.is_empty()
            && !hit.filter_map(|lane| recording.workload_of(lane)).any(is_unwatched)
}

/// The workload that the act has broken, if no traffic passes through it.
pub(super) fn unreached(share: &Share<'_>, focus: Option<&ObjectKey>) -> Option<ObjectKey> {
    let Share { recording, act, .. } = *share;
    let is_general = act
        .plan
        .as_ref()
        .is_some_and(|plan| matches!(plan.failure.target, Target::Master | Target::Cluster));
    let down =
        share.with(Ailment::NoReadyPod).filter_map(|spell| recording.workload_of(spell.lane));
    let broken = if is_general { Vec::from_iter(down) } else { Vec::from_iter(focus) };

    let is_unreached = !act.only_looks && broken.iter().all(|workload| act.is_unreached(workload));
    broken.first().filter(|_| is_unreached).map(|workload| (*workload).clone())
}

/// The cluster's DNS Service, if the act has broken it and no request needs it.
pub(super) fn idle_dns(share: &Share<'_>) -> Option<ObjectKey> {
    let broken = share.with(Ailment::Unreachable);
    let mut services = broken.filter_map(|spell| share.recording[spell.lane].subject.key());
    services.find(|key| share.act.is_dns_idle && *key.name == *"kube-dns")
}

/// The workload that the act is aimed at, if no Service selects it and its clients get no answer.
pub(super) fn unselected(share: &Share<'_>, focus: Option<&ObjectKey>) -> Option<ObjectKey> {
    let Share { recording, act, .. } = *share;
    let workload = focus.filter(|key| act.is_narrow() && !act.backends.contains_key(key))?;
    let is_dead = |index: usize| recording.is_dead_client(index, SimTime::MAX);
    let is_namesake = |index: usize| {
        let service = recording.clients[index].service.as_ref();
        service.is_some_and(|key| key.name == workload.name && key.namespace == workload.namespace)
    };

    let mut clients = 0..recording.clients.len();
    let has_no_answer = !clients.is_empty() && clients.clone().all(is_dead)
        || clients.any(|index| is_dead(index) && is_namesake(index));
    (has_no_answer && !act.only_looks).then(|| workload.clone())
}

fn requests_lost(share: &Share<'_>, watched: Period, focus: Option<&ObjectKey>) -> Measure {
    let own = share.lost(None, share.period);
    let gap = if own > 0 {
        None
    } else if share.recording.requests_in(watched).sent == 0 {
        Some(Unmeasured::NoVisitors)
    } else {
        let uncertain = unreached(share, focus).filter(|key| share.act.may_miss_calls_to(key));
        uncertain.or_else(|| unselected(share, focus)).map(|_| Unmeasured::Unreached)
    };

    Measure {
        own,
        anyway: share.lost_anyway().map(|losses| losses.count).sum(),
        hidden: share.lost_in_its_place(focus),
        late: 0,
        still_grows: share.with(Ailment::Losing).any(Spell::lasts),
        gap,
    }
}

/// To the nearest second, as costs are shown and compared.
#[must_use]
pub fn whole_seconds(span: SimDuration) -> u64 {
    (span.as_millis() + 500) / 1_000
}
