//! Decides on which nodes a DaemonSet should run a Pod.
//!
//! Models `pkg/controller/daemon/daemon_controller.go`, `NodeShouldRunDaemonPod`.

use podlab_client::{Caches, Delta};
use podlab_model::apps::DaemonSet;
use podlab_model::core::{Node, PodSpec, Taint, Toleration};
use podlab_model::node::NodeExt;
use podlab_model::node_selector::NodeTerms;
use podlab_model::{Meta, Resource, toleration};

use super::pods;

/// Whether a Pod of a DaemonSet should run on a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFit {
    ShouldRun,
    /// A Pod may stay, but none is created: the node has a NoSchedule taint that is not tolerated.
    ShouldContinueRunning,
    ShouldNotRun,
}

/// Whether a Pod of `set` should run on `node`.
#[must_use]
#[expect(clippy::disallowed_fields, reason = "a template keeps its node name")]
pub fn fit(set: &DaemonSet, node: &Node) -> NodeFit {
    let Some(spec) = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref()) else {
        return NodeFit::ShouldNotRun;
    };

    let is_named = spec
        .node_name
        .as_deref()
        .is_none_or(|name| name.is_empty() || name == node.metadata.name());
    if !is_named || !is_selected(spec, node) {
        return NodeFit::ShouldNotRun;
    }

    if node.spec.as_ref().is_none_or(|spec| spec.taints.is_none()) {
        return NodeFit::ShouldRun;
    }

    // NoExecute evicts running Pods, whereas NoSchedule only keeps new ones away.
    let tolerations = pods::tolerations(spec);
    match (tolerates(&tolerations, node, "NoExecute"), tolerates(&tolerations, node, "NoSchedule"))
    {
        (true, true) => NodeFit::ShouldRun,
        (true, false) => NodeFit::ShouldContinueRunning,
        (false, _) => NodeFit::ShouldNotRun,
    }
}

fn is_selected(spec: &PodSpec, node: &Node) -> bool {
    let labels = node.metadata.label_map();
    let selected =
        spec.node_selector.iter().flatten().all(|(key, value)| labels.get(key) == Some(value));

    let affinity = spec.affinity.as_ref().and_then(|affinity| affinity.node_affinity.as_ref());
    let required = affinity
        .and_then(|affinity| affinity.required_during_scheduling_ignored_during_execution.as_ref());
    selected
        && required.is_none_or(|terms| {
            NodeTerms::new(&terms.node_selector_terms).matches(node.metadata.name(), labels)
        })
}

fn tolerates(tolerations: &[Toleration], node: &Node, effect: &str) -> bool {
    let mut taints = node.taints().iter().filter(|taint| taint.effect == effect);
    taints.all(|taint| toleration::is_tolerated(tolerations, taint))
}

/// Whether a change of a node can change where Pods should run. When a node is deleted, the
/// deletions of its Pods trigger the sync. Source: `shouldIgnoreNodeUpdate`.
#[must_use]
pub(crate) fn is_relevant(delta: &Delta) -> bool {
    let Some(new) = delta.new.as_ref().and_then(Node::of) else { return false };
    let Some(old) = delta.old.as_ref().and_then(Node::of) else { return true };
    old.metadata.labels != new.metadata.labels || taints(old) != taints(new)
}

fn taints(node: &Node) -> Option<&[Taint]> {
    node.spec.as_ref()?.taints.as_deref()
}

/// Whether `set` must be synced after a change of `node`. A new NoSchedule taint is not enough: the
/// status counts a Pod that may stay until the next sync. Source: `syncNodeUpdate`.
#[must_use]
pub(crate) fn affects(set: &DaemonSet, node: &Node, caches: &Caches) -> bool {
    let has_pod = caches
        .pods_on(node.metadata.name())
        .any(|pod| pod.metadata.controller().is_some_and(|owner| owner.uid == set.metadata.uid()));
    let has_misscheduled = set.status.as_ref().is_some_and(|status| status.number_misscheduled > 0);

    match fit(set, node) {
        NodeFit::ShouldRun => !has_pod || has_misscheduled,
        NodeFit::ShouldContinueRunning => has_pod && has_misscheduled,
        NodeFit::ShouldNotRun => has_pod,
    }
}
