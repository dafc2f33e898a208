//! Explains the present state of an object: the causes of its last change, what it waits for, and
//! what would have to be different.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::RolloutStatus;
use podlab_controllers::replicaset::ranking::DeletionCriterion;
use podlab_engine::{Cause, CauseId, SimTime, Sort};
use podlab_machine::SignalRecord;
use podlab_model::{Kind, ObjectKey, Pod, Resource};
use podlab_scheduler::{Counterfactual, PreemptionInfo};

use super::inspect::sandboxes_of;
use super::refusal::{Refusal, refusals};
use super::status_summary::{AbsentComponent, absent_component, status_summary};

/// Why an object is in its present state. Messages of Kubernetes are strings; everything else is
/// data, which the screens translate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Why {
    /// The status of the object in one sentence, in the words of Kubernetes.
    pub state: String,
    /// For a workload: what its controller waits for.
    pub standing: Option<RolloutStatus>,
    /// A component that does not run, although an object waits for it.
    pub absent: Option<AbsentComponent>,
    /// The causes of the last change, the latest first.
    pub chain: Vec<WhyLink>,
    /// For a Pod without a node: changes that would let it be scheduled.
    pub counterfactuals: Vec<Counterfactual>,
    /// The preemption for this Pod, or in which it was a victim, and the Pod that it was made for.
    pub room: Option<(String, Arc<PreemptionInfo>)>,
    /// The Pods of the same owner in the order in which a scale-down deletes them, each with the
    /// reason why it comes before the next one.
    pub order: Vec<(String, Option<DeletionCriterion>)>,
    /// The rules that denied a request for this object.
    pub refusals: Vec<Refusal>,
    /// The signals to processes of a Pod with their effects, oldest first.
    pub signals: Vec<SignalRecord>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhyLink {
    pub id: CauseId,
    pub at: SimTime,
    pub actor: Arc<str>,
    pub verb: &'static str,
    pub object: Arc<str>,
    pub text: Arc<str>,
}

impl WhyLink {
    fn new(id: CauseId, cause: &Cause) -> Self {
        Self {
            id,
            at: cause.at,
            actor: Arc::clone(&cause.actor),
            verb: cause.verb,
            object: Arc::clone(&cause.object),
            text: Arc::clone(&cause.text),
        }
    }

    /// `kubelet node-1: patch status pods/default/web (Running)`.
    #[must_use]
    pub fn sentence(&self) -> String {
        let mut sentence = format!("{} {}", self.actor, self.verb);
        for part in [&self.object, &self.text].into_iter().filter(|part| !part.is_empty()) {
            sentence.push(' ');
            sentence.push_str(part);
        }
        sentence
    }
}

#[must_use]
pub fn why(cluster: &Cluster, key: &ObjectKey) -> Why {
    let chain = cluster.last_cause(key).map(|cause| chain(cluster, cause)).unwrap_or_default();
    let Some(object) = cluster.object(key) else {
        // A Pod that is gone may have been the victim of a preemption.
        let room = if key.kind == Kind::Pod { cluster.recent_preemption(key) } else { None };
        return Why { state: format!("{key} does not exist"), chain, room, ..Why::default() };
    };

    let mut why = Why {
        state: status_summary(cluster, key, &object),
        standing: cluster.rollout_status(key),
        absent: absent_component(cluster, &object),
        chain,
        order: cluster.deletion_order(key),
        ..Why::default()
    };

    if let Some(pod) = Pod::of(&object) {
        if pod.node_name().is_empty() {
            why.counterfactuals = cluster.counterfactuals(pod);
        }
        let is_about_preemption = pod.condition("DisruptionTarget").is_some()
            || pod.status.expanded().nominated_node_name.is_some();
        why.room = if is_about_preemption { cluster.recent_preemption(key) } else { None };
        why.signals = signals(cluster, key);
    }

    // A workload is not refused itself; its Pods are, and its controller keeps the error.
    let message = match &why.standing {
        Some(RolloutStatus::CreateFailed(text)) => text,
        _ => &why.state,
    };
    why.refusals = refusals(cluster, &key.namespace, message);
    why
}

/// The signals to the containers of a Pod, as far as its node still has them.
fn signals(cluster: &Cluster, key: &ObjectKey) -> Vec<SignalRecord> {
    let mut signals = Vec::new();
    for machine in cluster.nodes().iter().map(|node| &node.machine) {
        for sandbox in sandboxes_of(machine, key).map(|sandbox| sandbox.id) {
            let containers = machine.containers().filter(|container| container.sandbox == sandbox);
            let records = containers.flat_map(|container| machine.signal_records(container.id));
            signals.extend(records.cloned());
        }
    }

    signals.stable_sort_by_key(|record| record.at);
    signals
}

/// A cause and its ancestors.
#[must_use]
pub fn chain(cluster: &Cluster, cause: CauseId) -> Vec<WhyLink> {
    cluster.trace().chain(cause).map(|(id, cause)| WhyLink::new(id, cause)).collect()
}
