//! What has happened in one cluster, as plain data: spans and instants of named objects.
//!
//! It knows no failure and no target, so it cannot overlook one.

mod fact;
mod quotation;
mod secrets;
mod shared_log;
mod state;
mod telling;

use std::sync::Arc;

use podlab_cluster::ComponentName;
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::{Kind, ObjectKey};

pub use fact::{Fact, TEXTS, Tone};
pub(crate) use quotation::{in_one_line, quotation, shortened};
pub use secrets::Secrets;
pub(crate) use shared_log::SharedLog;
pub use state::{Ailment, Loss, Machine, Phase, PodState, Replicas, State};
pub use telling::{Repeats, Told, Who, tell};

pub(crate) type Name = Arc<str>;

#[derive(Clone, Debug, Default)]
pub struct Recording {
    pub from: SimTime,
    pub until: SimTime,
    lanes: Vec<Lane>,
    ids: SortedMap<Subject, LaneId>,
    /// In the order of time.
    pub lines: Vec<Line>,
    pub stops: Vec<Stop>,
    /// In the order of the cluster's loads.
    pub clients: Vec<Client>,
    /// The timers of Kubernetes that run at `until`, each dated to its beginning.
    pub(crate) waits: Vec<Line>,
    /// The workloads whose data podlab watches, by a test record or by their manifests.
    pub(crate) databases: SortedSet<ObjectKey>,
    /// The workloads that mount a PVC.
    pub(crate) claimants: SortedSet<ObjectKey>,
    pub secrets: Secrets,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LaneId(usize);

/// What a lane is about. Causes stand before their effects.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// What people and scripts do. It has lines, and no spans.
    Timeline,
    Node(Name),
    Leader(ComponentName),
    /// Whether kubectl can change anything.
    Api,
    Pod(ObjectKey),
    /// A Pod without a controller is its own workload.
    Workload(ObjectKey),
    Claim(ObjectKey),
    Quota(ObjectKey),
    Service(ObjectKey),
    /// By its index in [`Recording::clients`].
    Client(usize),
    /// Of that client, which has this lane only if its answers have become slow.
    Latency(usize),
}

#[derive(Clone, Debug)]
pub struct Lane {
    pub subject: Subject,
    /// The workload of a Pod. Any other lane is its own group.
    pub group: LaneId,
    /// The first is the state in which the recording has found it. Each lasts until the next.
    pub spans: Vec<Span>,
}

#[derive(Clone, Debug)]
pub struct Span {
    pub from: SimTime,
    pub state: State,
}

/// The part of a span that lies within a period.
#[derive(Clone, Copy, Debug)]
pub struct Stretch<'r> {
    pub period: Period,
    pub state: &'r State,
}

/// It includes its beginning, and not its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    pub from: SimTime,
    pub to: SimTime,
}

#[derive(Clone, Debug)]
pub struct Line {
    pub at: SimTime,
    pub lane: LaneId,
    pub fact: Fact,
}

/// How a container that the kubelet has stopped has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub pod: LaneId,
    pub since: SimTime,
    /// From the kubelet's decision to the exit, with the preStop hook.
    pub took: SimDuration,
    pub code: i32,
    pub was_killed: bool,
}

#[derive(Clone, Debug)]
pub struct Client {
    pub name: Name,
    /// What it asks for: the path, after the host unless all clients call the same one.
    pub address: Name,
    pub lane: LaneId,
    /// Only for podlab's own visitors.
    pub service: Option<ObjectKey>,
    /// For how long it waits for an answer, with all its retries.
    pub(crate) patience: SimDuration,
    /// Its own counters, from zero at the beginning. A request counts when it ends.
    pub(crate) counts: SharedLog<Count>,
    /// The requests that failed only through an assumed call. `counts` has them as lost.
    pub(crate) assumed_losses: Vec<AssumedLosses>,
    /// In the order of time.
    pub(crate) durations: SharedLog<Durations>,
}

/// Requests that have taken equally long to get a good answer, or to be given up.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Durations {
    pub(crate) at: SimTime,
    pub(crate) millis: u64,
    pub(crate) count: u64,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Count {
    pub(crate) at: SimTime,
    pub(crate) requests: Requests,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    pub sent: u64,
    pub lost: u64,
}

impl Recording {
    pub(crate) fn new(now: SimTime) -> Self {
        Self { from: now, until: now, ..Self::default() }
    }

    /// With its last instant.
    #[must_use]
    pub fn period(&self) -> Period {
        Period { from: self.from, to: self.until + SimDuration::from_micros(1) }
    }

    pub fn lanes(&self) -> impl Iterator<Item = (LaneId, &Lane)> {
        self.lanes.iter().enumerate().map(|(index, lane)| (LaneId(index), lane))
    }

    /// The latest lanes first.
    pub(crate) fn newest_lanes(&self) -> impl Iterator<Item = &Lane> {
        self.lanes.iter().rev()
    }

    #[must_use]
    pub fn find(&self, subject: &Subject) -> Option<LaneId> {
        self.ids.get(subject).copied()
    }

    /// That of a Pod's lane or of a workload's.
    #[must_use]
    pub fn workload_of(&self, lane: LaneId) -> Option<&ObjectKey> {
        let Subject::Workload(key) = &self[self[lane].group].subject else { return None };
        Some(key)
    }

    #[must_use]
    pub fn lines_in(&self, period: Period) -> &[Line] {
        let place = |at| self.lines.partition_point(|line| line.at < at);
        &self.lines[place(period.from)..place(period.to.max(period.from))]
    }

    /// Those of all clients.
    #[must_use]
    pub fn requests_in(&self, period: Period) -> Requests {
        let each = self.clients.iter().map(|client| client.requests_in(period));
        Requests { sent: each.clone().map(|it| it.sent).sum(), lost: each.map(|it| it.lost).sum() }
    }

    /// Whether a client was failing when the recording began, and has had no answer before this time.
    #[must_use]
    pub fn is_dead_client(&self, index: usize, until: SimTime) -> bool {
        let client = &self.clients[index];
        let Requests { sent, lost } = client.requests_before(until);
        sent == lost && self[client.lane].spans[0].state.has(Ailment::Losing)
    }

    /// Makes the lane if there is none, for something that has not existed so far.
    pub(crate) fn lane(&mut self, subject: Subject) -> LaneId {
        self.lane_from(subject, None, State::Absent)
    }

    pub(crate) fn lane_from(
        &mut self,
        subject: Subject,
        group: Option<LaneId>,
        first: State,
    ) -> LaneId {
        if let Some(id) = self.find(&subject) {
            return id;
        }

        let id = LaneId(self.lanes.len());
        let spans = vec![Span { from: self.from, state: first }];
        self.ids.insert(subject.clone(), id);
        self.lanes.push(Lane { subject, group: group.unwrap_or(id), spans });
        id
    }

    /// Begins a span, unless the lane is in that state already.
    pub(crate) fn set(&mut self, at: SimTime, lane: LaneId, state: State) {
        let lane = &mut self.lanes[lane.0];
        if lane.last().state != state {
            lane.spans.push(Span { from: at.max(lane.last().from), state });
        }
    }

    pub(crate) fn say(&mut self, at: SimTime, lane: LaneId, fact: Fact) {
        let place = self.lines.partition_point(|earlier| earlier.at <= at);
        self.lines.insert(place, Line { at, lane, fact });
    }

    /// Takes all that has been recorded for the state at the beginning.
    pub(crate) fn forget_history(&mut self) {
        self.lines.clear();
        for lane in &mut self.lanes {
            lane.spans.drain(..lane.spans.len() - 1);
        }
    }
}

impl std::ops::Index<LaneId> for Recording {
    type Output = Lane;

    fn index(&self, id: LaneId) -> &Lane {
        &self.lanes[id.0]
    }
}

impl Subject {
    /// The object in the API, if it is one.
    #[must_use]
    pub fn key(&self) -> Option<ObjectKey> {
        match self {
            Self::Pod(key)
            | Self::Workload(key)
            | Self::Claim(key)
            | Self::Quota(key)
            | Self::Service(key) => Some(key.clone()),
            Self::Node(name) => Some(ObjectKey::new(Kind::Node, "", &**name)),
            Self::Timeline | Self::Leader(_) | Self::Api | Self::Client(_) | Self::Latency(_) => {
                None
            }
        }
    }
}

impl Lane {
    #[must_use]
    pub fn last(&self) -> &Span {
        self.spans.last().expect("a lane begins with a span")
    }

    /// When its object was created, if that was during the recording.
    pub(crate) fn created_at(&self) -> Option<SimTime> {
        Some(self.spans.get(1).filter(|_| self.spans[0].state == State::Absent)?.from)
    }

    /// The state just before this instant.
    #[must_use]
    pub fn state_before(&self, at: SimTime) -> &State {
        &self.spans[self.index_before(at)].state
    }

    fn index_before(&self, at: SimTime) -> usize {
        self.spans[1..].partition_point(|span| span.from < at)
    }

    /// The first is the state just before the period, which may be empty.
    pub fn stretches(&self, period: Period) -> impl Iterator<Item = Stretch<'_>> + Clone {
        (self.index_before(period.from)..=self.index_before(period.to)).map(move |index| {
            let span = &self.spans[index];
            let to = self.spans.get(index + 1).map_or(period.to, |next| next.from);
            Stretch { period: period.within(Period { from: span.from, to }), state: &span.state }
        })
    }

    /// For how long it has been in such a state.
    #[must_use]
    pub fn time_in(&self, period: Period, is_such: &dyn Fn(&State) -> bool) -> SimDuration {
        let such = self.stretches(period).filter(|stretch| is_such(stretch.state));
        such.fold(SimDuration::ZERO, |sum, stretch| sum + stretch.period.length())
    }
}

impl Period {
    #[must_use]
    pub fn length(self) -> SimDuration {
        self.to.since(self.from)
    }

    #[must_use]
    pub fn contains(self, at: SimTime) -> bool {
        self.from <= at && at < self.to
    }

    /// What both have in common, which may be empty.
    #[must_use]
    pub fn within(self, other: Self) -> Self {
        let from = self.from.max(other.from);
        Self { from, to: self.to.min(other.to).max(from) }
    }
}

impl Client {
    /// The 99th percentile in milliseconds. `None` if every request has failed at once.
    #[must_use]
    pub fn latency_in(&self, period: Period) -> Option<u64> {
        let (_, later) = self.durations.split(|it| it.at < period.from);
        let mut counts: SortedMap<u64, u64> = SortedMap::new();
        for durations in later.take_while(|it| it.at < period.to) {
            *counts.entry(durations.millis).or_default() += durations.count;
        }
        percentile(&counts, 99)
    }

    #[must_use]
    pub fn requests_in(&self, period: Period) -> Requests {
        let [first, last] =
            [period.from, period.to.max(period.from)].map(|at| self.requests_before(at));
        Requests { sent: last.sent - first.sent, lost: last.lost - first.lost }
    }

    pub(crate) fn requests_before(&self, at: SimTime) -> Requests {
        let (last, _) = self.counts.split(|count| count.at < at);
        last.map_or_else(Requests::default, |count| count.requests)
    }

    /// Between two counts, the losses are taken to be evenly spread.
    pub(crate) fn lost_among_first(&self, sent: u64) -> u64 {
        let (last, mut later) = self.counts.split(|count| count.requests.sent <= sent);
        let last = last.map_or_else(Requests::default, |count| count.requests);
        let Some(Count { requests: next, .. }) = later.next() else { return last.lost };
        last.lost + (next.lost - last.lost) * (sent - last.sent) / (next.sent - last.sent)
    }
}

/// Of values with their counts.
pub(crate) fn percentile(counts: &SortedMap<u64, u64>, percent: u64) -> Option<u64> {
    let mut left = (counts.values().sum::<u64>() * percent).div_ceil(100);
    for (value, count) in counts.iter() {
        if left <= *count {
            return Some(*value);
        }
        left -= count;
    }
    None
}

/// The requests that have failed through an assumed call since the observation before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct AssumedLosses {
    pub(crate) at: SimTime,
    pub(crate) count: u64,
}

impl Client {
    /// How many requests failed only through an assumed call.
    #[must_use]
    pub(crate) fn assumed_losses_in(&self, period: Period) -> u64 {
        let own = self.assumed_losses.iter().filter(|losses| period.contains(losses.at));
        own.map(|losses| losses.count).sum()
    }
}

impl Recording {
    /// The state of a subject at an instant, with all that has happened in that instant.
    #[must_use]
    pub fn state_at(&self, subject: &Subject, at: SimTime) -> Option<&State> {
        Some(self[self.find(subject)?].state_before(at + SimDuration::from_micros(1)))
    }
}
