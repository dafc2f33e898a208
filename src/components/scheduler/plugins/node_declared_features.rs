//! # NodeDeclaredFeatures
//! A Pod that needs a feature of the kubelet runs only on nodes that declare it.
//!
//! Models `pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go`, with the
//! only feature that follows from the spec of a Pod: containers whose exit restarts all others.

use crate::framework::{
    ClusterEvent, CycleState, Enqueue, Filter, Hint, Plugin, PreFilter, PreFilterOutcome, Rejection,
};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

pub(crate) const REASON: &str = "node(s) didn't match Pod's required features";
/// Source: `component-helpers/nodedeclaredfeatures/features/restartallcontainers`.
const RESTART_ALL: &str = "RestartAllContainersOnContainerExits";

#[derive(Clone, Copy, Debug)]
pub struct NodeDeclaredFeatures;

impl Plugin for NodeDeclaredFeatures {
    fn name(&self) -> &'static str {
        "NodeDeclaredFeatures"
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl PreFilter for NodeDeclaredFeatures {
    fn pre_filter(&self, _: &mut CycleState, pod: &PodInfo, _: &Snapshot) -> PreFilterOutcome {
        if restarts_all(pod) { PreFilterOutcome::Run } else { PreFilterOutcome::Skip }
    }
}

impl Filter for NodeDeclaredFeatures {
    fn filter(&self, _: &CycleState, pod: &PodInfo, node: &NodeInfo) -> Result<(), Rejection> {
        let is_missing =
            restarts_all(pod) && !declared(node).iter().any(|name| name == RESTART_ALL);
        if is_missing { Err(Rejection::unresolvable(REASON)) } else { Ok(()) }
    }

    fn is_local(&self) -> bool {
        true
    }
}

impl Enqueue for NodeDeclaredFeatures {
    fn hint(&self, event: &ClusterEvent, _: &PodInfo) -> Hint {
        match event {
            ClusterEvent::NodeAdded(_) => Hint::Queue,
            ClusterEvent::NodeUpdated(old, new) => (declared(old) != declared(new)).into(),
            ClusterEvent::UnscheduledPodUpdated(old, new) => {
                (restarts_all(old) != restarts_all(new)).into()
            }
            _ => Hint::Skip,
        }
    }
}

/// The features of a node.
#[must_use]
pub(crate) fn declared(node: &NodeInfo) -> &[String] {
    node.node
        .as_ref()
        .and_then(|node| node.status.as_ref()?.declared_features.as_deref())
        .unwrap_or_default()
}

fn restarts_all(pod: &PodInfo) -> bool {
    let spec = &pod.pod.spec;
    let containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    let mut rules =
        containers.flat_map(|container| container.restart_policy_rules.iter().flatten());
    rules.any(|rule| rule.action == "RestartAllContainers")
}
