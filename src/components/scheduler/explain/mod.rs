//! Finds changes that would make a pending Pod schedulable. Every answer was tested by running the
//! Filter plugins with changed copies of the Pod or the nodes.
//!
//! Nodes with the same reason become one answer, so that there are few answers even in large
//! clusters.
//!
//! Reading order: this file, `fit_check`, `pod_changes`, `node_changes`.

mod fit_check;
mod node_changes;
mod pod_changes;

use std::sync::Arc;

use super::component::Scheduler;
use super::framework::Profile;
use super::pod_info::PodInfo;
use super::snapshot::Snapshot;

use fit_check::FitCheck;
use podlab_engine::SortedSet;

/// A change that would make the Pod schedulable.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Counterfactual {
    /// Without its scheduling gates.
    WithoutGates { gates: Vec<String> },
    /// With lower requests.
    RequestAtMost {
        node: Arc<str>,
        /// Each resource with its amount, such as `500m`.
        amounts: Vec<(String, String)>,
    },
    /// With more tolerations.
    Tolerating {
        /// As in kubectl: `key=value:NoSchedule`.
        taints: Vec<String>,
        nodes: Vec<Arc<str>>,
    },
    /// If a node is uncordoned.
    Uncordoned { node: Arc<str> },
    /// If a node gets more labels.
    Labelled {
        node: Arc<str>,
        /// As `key=value`.
        labels: Vec<String>,
    },
    /// Without its node selector and node affinity.
    WithoutSelector { nodes: Vec<Arc<str>> },
    /// With a higher `maxSkew`.
    MaxSkewAtLeast {
        /// The topology key.
        key: String,
        /// The lowest value that is enough.
        skew: i32,
        nodes: Vec<Arc<str>>,
    },
    /// Without a required affinity term.
    WithoutPodAffinity {
        /// Whether it is an anti-affinity term.
        is_anti: bool,
        key: String,
        nodes: Vec<Arc<str>>,
    },
    /// Without its host ports.
    WithoutHostPorts { ports: Vec<i32>, nodes: Vec<Arc<str>> },
    /// If another Pod is deleted.
    AfterDeleting {
        /// As `namespace/name`.
        pod: String,
        node: Arc<str>,
    },
    /// With a higher priority, which would evict other Pods.
    PriorityAbove {
        /// The highest priority of the victims.
        priority: i32,
        node: Arc<str>,
        /// As `namespace/name`.
        victims: Vec<String>,
    },
    /// If its claims were bound.
    WithClaimsBound {
        /// The current reason.
        reason: String,
        nodes: Vec<Arc<str>>,
    },
}

impl Scheduler {
    /// What would make a pending Pod schedulable. Empty if it is not pending, already fits, or
    /// needs more than one change.
    #[must_use]
    pub fn counterfactuals(&self, namespace: &str, name: &str) -> Vec<Counterfactual> {
        let waiting = self.queue().iter().map(|queued| &queued.info);
        let mut named = waiting.filter(|pod| pod.namespace() == namespace && pod.name() == name);
        let Some(pod) = named.next() else { return Vec::new() };

        let profile = self.profiles().of(pod).unwrap_or(self.profiles().first());
        explain(profile, self.snapshot(), pod)
    }
}

/// What would make `pod` schedulable.
#[must_use]
pub fn explain(profile: &Profile, snapshot: &Snapshot, pod: &Arc<PodInfo>) -> Vec<Counterfactual> {
    // A copy, so that asking leaves the scheduler as it is.
    let mut snapshot = snapshot.clone();
    snapshot.refresh();

    let gates: Vec<String> =
        pod.pod.spec.scheduling_gates.iter().flatten().map(|gate| gate.name.clone()).collect();
    if !gates.is_empty() {
        return vec![Counterfactual::WithoutGates { gates }];
    }

    let check = FitCheck::new(profile, &snapshot, pod);
    if let Some(reason) = check.pre_filter_rejection() {
        return check.without_claims(reason).into_iter().collect();
    }
    if snapshot.nodes().any(|node| check.fits(node)) {
        return Vec::new();
    }

    let mut found: SortedSet<Counterfactual> = SortedSet::new();
    found.extend(check.with_smaller_requests());
    found.extend(check.with_tolerations());
    found.extend(check.with_uncordoned_node());
    found.extend(check.with_labelled_node());
    found.extend(check.without_selector());
    found.extend(check.with_greater_skew());
    found.extend(check.without_pod_affinity());
    found.extend(check.without_host_ports());
    found.extend(check.after_deleting());
    found.extend(check.with_higher_priority());
    found.into_iter().collect()
}

#[cfg(test)]
mod tests;
