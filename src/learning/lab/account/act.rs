//! Something that somebody has done to a cluster: a failure of the lab, a single fault or a command.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_explain::diagnosis::Message;
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Plan, Symptom, Target};
use podlab_scenario::format::ScenarioSpec;

use super::attribution::Spell;
use super::ending::CALM;
use super::outcome::Warning;
use super::replay::Replay;
use crate::recorder::{Backend, Recorder, first_trouble, is_dns_used};
use crate::recording::{Ailment, Fact, Period, Recording};

/// The requests that a rollout fails have ended this long after it.
const ROLLOUT_AFTERMATH: SimDuration = SimDuration::from_secs(4);

/// Why a successful command changed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NoChange {
    /// The object already had the requested state.
    AlreadySet,
    NothingMatched,
}

#[derive(Clone, Default)]
pub(crate) struct Act {
    /// When its setup began. That is `at` unless it is a failure with `prepare`.
    pub(crate) started_at: SimTime,
    pub(crate) at: SimTime,
    /// `None` if nothing would have happened without it.
    pub(crate) replay: Option<Replay>,
    pub(crate) company: Company,
    /// Whether something else was broken, or had not been repaired, when it began.
    pub(crate) is_amid_trouble: bool,
    pub(crate) has_expectations: bool,
    /// Whether it is an entry of an experiment. In a lesson, the simulated programs are the subject,
    /// so it does not matter what podlab knows of the real ones.
    pub(crate) is_of_experiment: bool,
    /// Whether the requests pass through a placeholder that does without a call, because that fails.
    pub(crate) lacks_call: bool,
    /// Whether it was done by hand. It is then always measured on its own, and ends with its own effects.
    pub(crate) is_by_user: bool,
    /// When its result became final. Only in the live cluster, whose recording never ends.
    pub(crate) closed_at: Option<SimTime>,
    /// Only for a failure of the lab.
    pub(crate) plan: Option<Arc<Plan>>,
    /// The objects that it names.
    pub(crate) aims: Vec<ObjectKey>,
    /// Like `kubectl get`. Nothing is ever charged to such an act.
    pub(crate) only_looks: bool,
    /// Set if its commands were meant to change something, and did not.
    pub(crate) no_change: Option<NoChange>,
    /// Whether it has broken a call or removed an entrance on which podlab's traffic rests.
    pub(crate) outdates_model: bool,
    /// Found when its commands had ended.
    pub(crate) warning: Option<Warning>,
    /// When its commands ended; `None` while they run.
    pub(crate) done_at: Option<SimTime>,
    /// When somebody has tried to repair it.
    pub(crate) repairs: Vec<SimTime>,
    /// When the repair that `for` asks for began.
    pub(crate) repaired_at: Option<SimTime>,
    /// Whether a repair runs, or is still to come.
    pub(crate) awaits_repair: bool,
    /// When its commands have failed.
    pub(crate) errors: Vec<SimTime>,
    pub(crate) has_check_failed: bool,
    /// What *why* said when the first of its commands failed.
    pub(crate) command_cause: Vec<Message>,
    /// All has to be well for at least this long before it counts as recovered.
    pub(crate) calm: SimDuration,
    /// What was broken before it.
    pub(crate) earlier: Option<Message>,
    pub(crate) backends: Arc<SortedMap<ObjectKey, Backend>>,
    /// Whether no request needed the cluster's DNS when it began.
    pub(crate) is_dns_idle: bool,
    /// The names of the images that the scenario defines.
    pub(crate) described_images: Vec<String>,
}

/// What else may cause trouble after an act, which decides how much of its replay is needed.
#[derive(Clone, Copy, Default)]
pub(crate) enum Company {
    /// It is the first act, in a cluster that looked calm.
    None,
    /// It is the first act, but the cluster had not come to rest, for example after a rollout.
    Unrest,
    #[default]
    EarlierActs,
}

impl Act {
    /// `recorder` has not seen it yet.
    pub(crate) fn new(at: SimTime, recorder: &Recorder, cluster: &Cluster) -> Self {
        let earlier = first_trouble(recorder, cluster);
        Self {
            started_at: at,
            at,
            is_amid_trouble: earlier.is_some(),
            earlier,
            backends: Arc::new(recorder.backends(cluster)),
            is_dns_idle: !is_dns_used(cluster),
            ..Self::default()
        }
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

    pub(crate) fn is_open(&self) -> bool {
        self.closed_at.is_none() && !(self.is_by_user && self.only_looks)
    }

    /// When it began, or was last repaired.
    pub(crate) fn last_at(&self) -> SimTime {
        self.repairs.iter().copied().fold(self.at, SimTime::max)
    }

    /// Whether the workload was there to be called, and nobody called it.
    pub(super) fn is_unreached(&self, workload: &ObjectKey) -> bool {
        self.backends.get(workload).is_some_and(|backend| !backend.is_reached)
    }

    /// Whether the real application might call the workload, although the simulated one does not.
    pub(super) fn may_miss_calls_to(&self, workload: &ObjectKey) -> bool {
        self.backends.iter().any(|(key, backend)| {
            if key == workload { backend.is_entry_point } else { backend.has_guessed_calls }
        })
    }

    /// Notes the images that the scenario defines, and the placeholders whose `calls` it lists.
    pub(crate) fn with_written_programs(mut self, spec: &ScenarioSpec) -> Self {
        let described = spec.images.iter().filter(|image| !image.spec.stand_in);
        self.described_images = described.map(|image| image.spec.name.clone()).collect();
        for (key, backend) in Arc::make_mut(&mut self.backends).iter_mut() {
            let names = [key.name.to_string(), format!("{}/{}", key.namespace, key.name)];
            let mut written = names.iter().filter_map(|name| spec.workloads.get(name));
            backend.has_guessed_calls &= !written.any(|workload| workload.calls.is_some());
        }
        self
    }

    /// Whether it is a failure that has to be repaired, and has not been by then.
    pub(crate) fn is_in_effect(&self, at: SimTime) -> bool {
        (self.needs_repair() || self.awaits_repair)
            && self.repairs.iter().all(|repair| *repair > at)
    }

    /// The time in which what it causes is the failure itself, and not its setup or its repair.
    /// `spells` are all that it has caused.
    pub(super) fn own_period(&self, spells: &[&Spell]) -> Period {
        // A limit can only be set by a rollout, which fails the requests that any rollout does.
        let is_limit =
            self.plan.as_ref().is_some_and(|plan| plan.failure.symptom == Some(Symptom::Slow));
        let rollout = spells.iter().find(|spell| is_limit && spell.ailment == Ailment::RollingOut);
        let setup = rollout
            .filter(|spell| self.repairs.iter().all(|at| spell.period.to < *at) && !spell.lasts());
        let from = setup.map_or(self.at, |spell| spell.period.to + ROLLOUT_AFTERMATH);

        let finds_harm = |repair: &SimTime| {
            let is_recent =
                |spell: &&&Spell| spell.period.to > repair.saturating_sub(CALM).max(from);
            spells.iter().filter(is_recent).any(|spell| spell.period.from < *repair)
        };
        let idle_repair =
            self.repaired_at.filter(|repair| *repair > from + CALM && !finds_harm(repair));
        Period { from, to: idle_repair.unwrap_or(SimTime::MAX) }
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
