//! What would have happened without an act: a fork of the cluster with its own recording.

use std::mem::discriminant;
use std::sync::{Arc, Mutex, PoisonError};

use podlab_engine::SimTime;
use podlab_scenario::player::Player;

use crate::recorder::{Recorder, SILENCE_MIN};
use crate::recording::{Ailment, Fact, Lane, LaneId, Period, Recording, Requests, Subject};

/// It is simulated only as far as somebody asks. That is deterministic, so copies of an act share it.
#[derive(Clone)]
pub(crate) struct Replay {
    /// Until this instant it has the same history as the real cluster.
    pub(super) from: SimTime,
    fork: Arc<Mutex<Fork>>,
}

struct Fork {
    player: Player,
    recorder: Recorder,
}

/// A lane of the real recording, as a replay can recognise it.
#[derive(Clone, Copy)]
pub(super) struct Original<'r> {
    pub(super) recording: &'r Recording,
    pub(super) lane: LaneId,
}

impl Replay {
    /// `recorder` has seen nothing of the act.
    pub(crate) fn new(player: Player, recorder: Recorder) -> Self {
        let from = player.cluster().now();
        Self { from, fork: Arc::new(Mutex::new(Fork { player, recorder })) }
    }

    fn read<T>(&self, until: SimTime, read: impl FnOnce(&Recording) -> T) -> T {
        let mut fork = self.fork.lock().unwrap_or_else(PoisonError::into_inner);
        let Fork { player, recorder } = &mut *fork;
        while recorder.recording.until < until {
            player.run_for(recorder.interval(self.from));
            recorder.observe(player.cluster());
        }
        read(&recorder.recording)
    }

    /// The same for a question about one lane. A probe reports a Service some seconds late.
    fn read_lane<T>(
        &self,
        original: Original<'_>,
        period: Period,
        read: impl FnOnce(&Recording) -> T,
    ) -> T {
        let is_service = matches!(original.recording[original.lane].subject, Subject::Service(_));
        self.read(if is_service { period.to + SILENCE_MIN } else { period.to }, read)
    }

    /// What becomes of the requests that have ended within this period of the real run. They are
    /// matched by their numbers, because the two recordings are observed at different instants.
    pub(super) fn requests(&self, real: &Recording, client: usize, period: Period) -> Requests {
        let original = &real.clients[client];
        let [first, last] = [period.from, period.to].map(|at| original.requests_before(at).sent);
        self.read(period.to + original.patience, |own| {
            let [before, after] =
                [first, last].map(|sent| own.clients[client].lost_among_first(sent));
            Requests { sent: last - first, lost: after - before }
        })
    }

    /// The last instant of the period at which the lane has an ailment to more than this degree.
    pub(super) fn last_with(
        &self,
        original: Original<'_>,
        ailment: Ailment,
        floor: u32,
        period: Period,
    ) -> Option<SimTime> {
        self.read_lane(original, period, |own| {
            let last_in = |lane: &Lane| {
                let stretches = lane.stretches(period);
                Some(
                    stretches
                        .filter(|part| part.state.degree_of(ailment) > floor)
                        .last()?
                        .period
                        .to,
                )
            };
            if !self.is_new_pod(&original.recording[original.lane]) {
                return last_in(&own[own.find(&original.recording[original.lane].subject)?]);
            }

            let is_old = |lane: &&Lane| lane.created_at().is_some_and(|at| at < self.from);
            let recent = own.newest_lanes().take_while(|lane| !is_old(lane));
            recent.filter(|lane| self.is_counterpart(own, lane, original)).find_map(last_in)
        })
    }

    /// Whether the lane has a fact of this kind, whatever its values are.
    pub(super) fn has_fact(&self, original: Original<'_>, fact: &Fact, period: Period) -> bool {
        self.read_lane(original, period, |own| {
            own.lines_in(period).iter().any(|line| {
                discriminant(&line.fact) == discriminant(fact)
                    && self.is_counterpart(own, &own[line.lane], original)
            })
        })
    }

    /// Whether the kubelet begins to stop a container of the Pod.
    pub(super) fn has_stop(&self, original: Original<'_>, period: Period) -> bool {
        self.read_lane(original, period, |own| {
            let ended = own.stops.iter().map(|stop| (stop.since, stop.pod));
            let waits =
                own.waits.iter().filter(|wait| matches!(wait.fact, Fact::WaitsForExit { .. }));
            let mut all = ended.chain(waits.map(|wait| (wait.at, wait.lane)));
            all.any(|(since, pod)| {
                period.contains(since) && self.is_counterpart(own, &own[pod], original)
            })
        })
    }

    /// Pods that are created after the fork get other names, so any new Pod of the workload counts.
    fn is_counterpart(&self, own: &Recording, lane: &Lane, original: Original<'_>) -> bool {
        let real = &original.recording[original.lane];
        lane.subject == real.subject
            || self.is_new_pod(real)
                && self.is_new_pod(lane)
                && own[lane.group].subject == original.recording[real.group].subject
    }

    fn is_new_pod(&self, lane: &Lane) -> bool {
        matches!(lane.subject, Subject::Pod(_))
            && lane.created_at().is_some_and(|at| at >= self.from)
    }
}
