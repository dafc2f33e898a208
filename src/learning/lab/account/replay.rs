//! What would have happened without an act: a fork of the cluster with its own recording.

use std::mem::discriminant;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use podlab_cluster::Input;
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::player::Player;

use crate::recorder::{Recorder, SILENCE_MIN};
use crate::recording::{Ailment, Fact, Lane, LaneId, Period, Recording, Requests, Subject};

/// A later input makes a replay go back to the last of its checkpoints before that instant. It is
/// never asked about more than a minute ahead of the real cluster.
const CHECKPOINT_INTERVAL: SimDuration = SimDuration::from_secs(20);
const CHECKPOINTS_MAX: usize = 4;

/// It is simulated only as far as somebody asks. That is deterministic, so copies of an act share it.
#[derive(Clone)]
pub(crate) struct Replay {
    /// Until this instant it has the same history as the real cluster.
    pub(super) from: SimTime,
    /// Whether a question only notes how far it has to be simulated, for [`Self::advance`].
    is_in_background: bool,
    /// Whether a question takes a cluster that has become calm to stay so.
    trusts_calm: bool,
    fork: Arc<Mutex<Fork>>,
}

#[derive(Clone)]
struct Fork {
    state: State,
    wanted_until: SimTime,
    /// The same, unless it becomes calm before.
    watched_until: SimTime,
    /// The repairs of earlier failures, in order.
    inputs: Vec<Entry<Input>>,
    /// Whether a later input may make it go back. Only then does it keep checkpoints.
    takes_inputs: bool,
    /// Oldest first. The first is the beginning.
    checkpoints: Vec<Arc<State>>,
}

#[derive(Clone)]
struct State {
    player: Player,
    recorder: Recorder,
    inputs_submitted: usize,
    has_been_calm: bool,
}

/// A lane of the real recording, as a replay can recognise it.
#[derive(Clone, Copy)]
pub(super) struct Original<'r> {
    pub(super) recording: &'r Recording,
    pub(super) lane: LaneId,
}

impl Replay {
    /// `recorder` has seen nothing of the act. Only one that `takes_inputs` may get [`Self::submit`].
    pub(crate) fn new(player: Player, recorder: Recorder, takes_inputs: bool) -> Self {
        let from = player.cluster().now();
        let state = State { player, recorder, inputs_submitted: 0, has_been_calm: false };
        let fork = Fork {
            state,
            wanted_until: SimTime::ZERO,
            watched_until: SimTime::ZERO,
            inputs: Vec::new(),
            takes_inputs,
            checkpoints: Vec::new(),
        };
        Self { from, is_in_background: false, trusts_calm: false, fork: Arc::new(Mutex::new(fork)) }
    }

    /// For the live cluster, whose screen must not wait for it.
    pub(crate) fn in_background(player: Player, recorder: Recorder) -> Self {
        Self { is_in_background: true, ..Self::new(player, recorder, true) }
    }

    /// For the first act: once the cluster is calm without it, all that follows is its doing.
    pub(super) fn until_calm(&self) -> Self {
        Self { trusts_calm: true, ..self.clone() }
    }

    fn lock(&self) -> MutexGuard<'_, Fork> {
        self.fork.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Whether it has been asked about a time that it has not reached, so that its answers were wrong.
    pub(crate) fn is_behind(&self) -> bool {
        self.lock().is_behind()
    }

    /// Handles about this many steps of the simulation, as long as it is behind.
    pub(crate) fn advance(&self, steps: u64) {
        self.lock().advance(self.from, steps);
    }

    /// Gives it an input that the real cluster has got. Copies of the act do not get it.
    pub(crate) fn submit(&mut self, entry: Entry<Input>) {
        let mut fork = self.lock().clone();
        if fork.state.player.cluster().now() > entry.at {
            let is_earlier = |state: &Arc<State>| state.player.cluster().now() <= entry.at;
            fork.checkpoints.truncate(fork.checkpoints.partition_point(is_earlier).max(1));
            fork.state = State::clone(fork.checkpoints.last().expect("it has been advanced"));
        }
        fork.inputs.push(entry);
        fork.wanted_until = SimTime::ZERO;
        self.fork = Arc::new(Mutex::new(fork));
    }

    fn read<T>(&self, until: SimTime, read: impl FnOnce(&Recording) -> T) -> T {
        let mut fork = self.lock();
        let wanted =
            if self.trusts_calm { &mut fork.watched_until } else { &mut fork.wanted_until };
        *wanted = until.max(*wanted);
        if !self.is_in_background {
            fork.advance(self.from, u64::MAX);
        }
        read(&fork.state.recorder.recording)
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

impl Fork {
    fn is_behind(&self) -> bool {
        let until = self.state.recorder.recording.until;
        until < self.wanted_until || until < self.watched_until && !self.state.has_been_calm
    }

    fn advance(&mut self, from: SimTime, steps: u64) {
        let last_step = self.state.player.cluster().steps().saturating_add(steps);
        while self.is_behind() && self.state.player.cluster().steps() < last_step {
            if self.takes_inputs {
                self.keep_checkpoint();
            }

            let State { player, recorder, inputs_submitted, has_been_calm } = &mut self.state;
            let end = player.cluster().now() + recorder.interval(from);
            for entry in
                self.inputs.iter().skip(*inputs_submitted).take_while(|entry| entry.at < end)
            {
                player.run_for(entry.at.since(player.cluster().now()));
                player.submit(entry.input.clone());
                *inputs_submitted += 1;
            }
            player.run_for(end.since(player.cluster().now()));
            recorder.observe(player.cluster());
            *has_been_calm = *has_been_calm || !recorder.is_unsettled(player.cluster());
        }
    }

    fn keep_checkpoint(&mut self) {
        let now = self.state.player.cluster().now();
        let kept_at = self.checkpoints.last().map(|state| state.player.cluster().now());
        if kept_at.is_some_and(|at| now.since(at) < CHECKPOINT_INTERVAL) {
            return;
        }
        if self.checkpoints.len() == CHECKPOINTS_MAX {
            self.checkpoints.remove(1);
        }
        self.checkpoints.push(Arc::new(self.state.clone()));
    }
}
