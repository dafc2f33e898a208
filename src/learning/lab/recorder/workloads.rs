//! The lanes of workloads: how many Pods each wants and has, and whether it is rolled out.

use std::sync::Arc;

use serde_json::Value;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};
use podlab_scenario::failure::{is_of_application, workload_of};

use super::pods::is_meant_to_last;
use super::store::Write;
use crate::recording::{Fact, Phase, PodState, Recording, Replicas, State, Subject, quotation};

/// The kinds that keep Pods running.
pub(crate) const LASTING_KINDS: [Kind; 5] = [
    Kind::Deployment,
    Kind::StatefulSet,
    Kind::DaemonSet,
    Kind::ReplicaSet,
    Kind::ReplicationController,
];
/// The end of a shorter shortage is told by the line of the new Pod.
const SHORTAGE_MIN: SimDuration = SimDuration::from_secs(5);

#[derive(Clone, Default)]
pub(super) struct Workloads {
    all: SortedMap<ObjectKey, Workload>,
}

#[derive(Clone, Default)]
struct Workload {
    /// False for a Job, and for what only its Pods have named so far.
    is_lasting: bool,
    replicas: Replicas,
    template: Arc<Value>,
    /// With fewer Pods than it had before, a rollout is only halfway.
    pods_before_rollout: u32,
    unwell_since: Option<SimTime>,
    /// Whether a refusal has been told since the workload was last changed or well.
    is_refused: bool,
}

/// What the controller of a workload reports.
struct Progress {
    wanted: u32,
    existing: u32,
    updated: u32,
    available: u32,
    is_current: bool,
}

impl Progress {
    fn of(kind: Kind, value: &Value) -> Self {
        // The API leaves out a count of zero.
        let count = |part: &str, name: &str| {
            value[part][name].as_u64().map_or(0, |it| u32::try_from(it).unwrap_or(u32::MAX))
        };
        let (wanted, names) = match kind {
            Kind::DaemonSet => (
                count("status", "desiredNumberScheduled"),
                ["currentNumberScheduled", "updatedNumberScheduled", "numberAvailable"],
            ),
            Kind::Deployment | Kind::StatefulSet => {
                (count("spec", "replicas"), ["replicas", "updatedReplicas", "availableReplicas"])
            }
            _ => (count("spec", "replicas"), ["replicas", "replicas", "availableReplicas"]),
        };

        let [existing, updated, available] = names.map(|name| count("status", name));
        let is_current = count("status", "observedGeneration") >= count("metadata", "generation");
        Self { wanted, existing, updated, available, is_current }
    }

    /// Whether all its Pods are available and of the newest template.
    fn is_uniform(&self) -> bool {
        self.is_current && self.updated == self.existing && self.available == self.existing
    }
}

/// Whether a workload has all its Pods, of the newest template, and no others.
#[must_use]
pub fn is_rolled_out(workload: &Object) -> bool {
    let progress = Progress::of(workload.kind(), &workload.to_value());
    progress.is_uniform() && progress.existing == progress.wanted
}

impl Workloads {
    pub(super) fn apply(&mut self, write: &Write, recording: &mut Recording) {
        let (at, key) = (write.at, &write.key);
        let Some(object) = &write.new else { return self.remove(at, key, recording) };
        let is_part = key.kind == Kind::ReplicaSet && object.meta().controller().is_some();
        if is_part || !is_of_application(object) {
            return;
        }

        let mut value = object.to_value();
        let lane = recording.lane(Subject::Workload(key.clone()));
        if key.kind == Kind::Job {
            if let Some(message) = condition(&value, "Failed")
                && recording[lane].last().state != State::FailedJob
            {
                recording.set(at, lane, State::FailedJob);
                recording.say(at, lane, Fact::JobFailed { message: quotation(message) });
            }
            return;
        }

        let progress = Progress::of(key.kind, &value);
        let template = value["spec"]["template"].take();
        let workload = self.all.entry(key.clone()).or_default();
        if workload.is_lasting
            && *workload.template != template
            && value["spec"]["strategy"]["type"] == "Recreate"
        {
            recording.say(at, lane, Fact::Recreates {});
        }
        workload.update(template, &progress);
        self.record(at, key, recording);

        // The Events that say the same are dropped once there have been too many.
        if let Some(message) = condition(&value, "ReplicaFailure")
            && write
                .old
                .as_ref()
                .is_none_or(|old| condition(&old.to_value(), "ReplicaFailure").is_none())
        {
            self.refuse(at, key, message, recording);
        }
    }

    fn remove(&mut self, at: SimTime, key: &ObjectKey, recording: &mut Recording) {
        if let Some(workload) = self.all.get_mut(key).filter(|it| it.is_lasting) {
            workload.replicas = Replicas { wanted: 0, open_rollouts: 0, ..workload.replicas };
            workload.template = Arc::default();
            self.record(at, key, recording);
        } else if let Some(lane) = recording.find(&Subject::Workload(key.clone())) {
            recording.set(at, lane, State::Absent);
        }
    }

    /// Takes a Pod's old state out of the counts of its workload, and adds the new one.
    pub(super) fn count(
        &mut self,
        pod: &Pod,
        old: Option<&PodState>,
        new: Option<&PodState>,
    ) -> ObjectKey {
        let key = workload_of(pod);
        let workload = self.all.entry(key.clone()).or_default();
        if key.kind == Kind::Pod && is_meant_to_last(pod) && !workload.is_lasting {
            workload.is_lasting = true;
            workload.replicas = Replicas { wanted: 1, is_new: true, ..workload.replicas };
        }

        let share = |state: Option<&PodState>, phase| {
            u32::from(state.is_some_and(|it| it.phase == phase && it.is_ready && !it.is_cut_off))
        };
        let Replicas { ready, leaving, .. } = &mut workload.replicas;
        *ready = *ready + share(new, Phase::Ready) - share(old, Phase::Ready);
        *leaving = *leaving + share(new, Phase::Leaving) - share(old, Phase::Leaving);
        key
    }

    pub(super) fn record(&mut self, at: SimTime, key: &ObjectKey, recording: &mut Recording) {
        let Some(workload) = self.all.get_mut(key).filter(|it| it.is_lasting) else { return };
        workload.replicas.is_new &= workload.replicas.ready == 0;
        let (state, count) = (State::Replicas(workload.replicas), workload.replicas.wanted);
        let lane = recording.lane(Subject::Workload(key.clone()));

        if state.is_unwell() {
            workload.unwell_since.get_or_insert(at);
        } else if let Some(since) = workload.unwell_since.take() {
            workload.is_refused = false;
            let has_grown = recording[lane]
                .last()
                .state
                .replicas()
                .is_some_and(|it| it.wanted == count && it.ready < count);
            if count > 1 && has_grown && at >= since + SHORTAGE_MIN {
                // It follows the line of the Pod that completes them.
                recording.say(at + SimDuration::from_micros(1), lane, Fact::AllReady { count });
            }
        }
        recording.set(at, lane, state);
    }

    /// To be called once the workloads have been listed, none of which is new.
    pub(super) fn age(&mut self, recording: &mut Recording) {
        for workload in self.all.values_mut() {
            workload.replicas.is_new = false;
        }
        for key in Vec::from_iter(self.all.keys().cloned()) {
            self.record(recording.from, &key, recording);
        }
    }

    /// Its controller could not create a Pod.
    pub(super) fn refuse(
        &mut self,
        at: SimTime,
        key: &ObjectKey,
        error: &str,
        recording: &mut Recording,
    ) {
        let Some(lane) = recording.find(&Subject::Workload(key.clone())) else { return };
        if std::mem::replace(&mut self.all.entry(key.clone()).or_default().is_refused, true) {
            return;
        }

        // The error begins with the name of the Pod, which never exists.
        let fact = match error.split_once(" is forbidden: ") {
            Some((_, reason)) => Fact::NotCreated { by: "server", message: quotation(reason) },
            None => Fact::NotCreated { by: "controller", message: quotation(error) },
        };
        recording.say(at, lane, fact);
    }
}

impl Workload {
    fn update(&mut self, template: Value, progress: &Progress) {
        let is_first = !std::mem::replace(&mut self.is_lasting, true);
        self.replicas.is_new |= is_first;
        if progress.wanted > self.replicas.wanted {
            self.is_refused = false;
        }
        self.replicas.wanted = progress.wanted;

        if *self.template != template {
            self.template = Arc::new(template);
            self.is_refused = false;
            if self.replicas.open_rollouts == 0 {
                self.pods_before_rollout =
                    if progress.existing == 0 { u32::MAX } else { progress.existing };
            }
            self.replicas.open_rollouts += 1;
        }
        if progress.is_uniform()
            && progress.existing >= progress.wanted.min(self.pods_before_rollout)
        {
            self.replicas.open_rollouts = 0;
        }
    }
}

/// The message of a condition that holds.
fn condition<'v>(workload: &'v Value, name: &str) -> Option<&'v str> {
    let mut conditions = workload["status"]["conditions"].as_array()?.iter();
    conditions.find(|it| it["type"] == name && it["status"] == "True")?["message"].as_str()
}
