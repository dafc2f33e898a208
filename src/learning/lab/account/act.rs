//! Something that somebody has done to a cluster: a failure of the lab, a single fault or a command.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Plan, Target};

use crate::recorder::{Recorder, first_trouble};
use crate::recording::{Fact, Recording};

/// The controllers have answered a command by then.
const ECHO: SimDuration = SimDuration::from_secs(2);

/// Why a successful command changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NoChange {
    /// The object already had the requested state.
    AlreadySet,
    NothingMatched,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Act {
    pub(crate) at: SimTime,
    /// Only for a failure of the lab.
    pub(crate) plan: Option<Arc<Plan>>,
    /// The objects that it names.
    pub(crate) aims: Vec<ObjectKey>,
    /// Like `kubectl get`. Nothing is ever charged to such an act.
    pub(crate) only_looks: bool,
    /// Set if its commands were meant to change something, and did not.
    pub(crate) no_change: Option<NoChange>,
    /// When its commands ended; `None` while they run.
    pub(crate) done_at: Option<SimTime>,
    /// When somebody has tried to repair it.
    pub(crate) repairs: Vec<SimTime>,
    /// Whether a repair runs, or is still to come.
    pub(crate) awaits_repair: bool,
    /// When its commands have failed.
    pub(crate) errors: Vec<SimTime>,
    pub(crate) has_check_failed: bool,
    /// All has to be well for at least this long before it counts as recovered.
    pub(crate) calm: SimDuration,
    /// What was broken before it.
    pub(crate) earlier: Option<Message>,
    /// The workloads that were there to be called, and that nobody called.
    pub(crate) unreached: Arc<SortedSet<ObjectKey>>,
}

impl Act {
    /// `recorder` has not seen it yet.
    pub(crate) fn new(at: SimTime, recorder: &Recorder, cluster: &Cluster) -> Self {
        let unreached = Arc::new(recorder.unreached(cluster));
        Self { at, earlier: first_trouble(recorder, cluster), unreached, ..Self::default() }
    }

    pub(crate) fn with_plan(mut self, plan: &Arc<Plan>) -> Self {
        self.aims.extend(plan.target.clone());
        if matches!(plan.failure.target, Target::Workload | Target::Service | Target::Claim) {
            self.aims.extend(plan.site.focus().into_iter().chain(plan.site.service_key()));
        }
        self.calm = plan.failure.watch.map_or(self.calm, |watch| watch.0.max(self.calm));
        Self { plan: Some(Arc::clone(plan)), ..self }
    }

    /// Aims it at all that these commands call by name. A Pod stands for its workload.
    pub(crate) fn naming(mut self, commands: &str, recording: &Recording) -> Self {
        let words =
            SortedSet::from_iter(commands.split(|it: char| !it.is_alphanumeric() && it != '-'));
        for (_, lane) in recording.lanes() {
            if lane
                .subject
                .key()
                .is_some_and(|it| it.kind != Kind::ResourceQuota && words.contains(&*it.name))
            {
                self.aims.extend(recording[lane.group].subject.key());
            }
        }
        self
    }

    pub(crate) fn note_error(&mut self, at: SimTime, fact: Fact, recorder: &mut Recorder) {
        self.errors.push(at);
        recorder.note(at, fact);
    }

    /// When it began, or was last repaired.
    pub(crate) fn last_at(&self) -> SimTime {
        self.repairs.iter().copied().fold(self.at, SimTime::max)
    }

    /// The instant at which it began or was repaired, if that was a moment before `at`.
    pub(super) fn fresh_since(&self, at: SimTime) -> Option<SimTime> {
        let instants = self.repairs.iter().copied().chain([self.at]);
        instants.filter(|since| (*since..=*since + ECHO).contains(&at)).max()
    }

    pub(super) fn is_running_at(&self, at: SimTime) -> bool {
        self.done_at.is_none_or(|done| at <= done + ECHO) || self.fresh_since(at).is_some()
    }

    /// Whether it is about a part of the application, as opposed to a machine or the whole cluster.
    pub(super) fn is_narrow(&self) -> bool {
        self.aims.iter().any(|key| key.kind != Kind::Node)
    }

    /// Whether it is a failure that stays until it is repaired, as opposed to one like a rollout.
    pub(super) fn needs_repair(&self) -> bool {
        self.plan.as_ref().is_some_and(|plan| !plan.failure.undo.is_empty())
    }
}
