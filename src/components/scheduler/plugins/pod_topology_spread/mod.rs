//! # PodTopologySpread
//! Spreads similar Pods over zones or nodes: no domain may have more than `maxSkew` Pods more than
//! the one with the fewest. With `ScheduleAnyway`, and for Pods without constraints that belong to
//! a Service or controller, this is only a preference.
//!
//! Models `pkg/scheduler/framework/plugins/podtopologyspread`.
//!
//! Reading order: this file, `filtering`, `scoring`, `bulk`, `weight`.

mod bulk;
mod filtering;
mod scoring;
mod weight;

use podlab_model::{Meta, well_known};

use super::{node_affinity, taint_toleration};
use crate::demand::Constraint;
use crate::framework::{Bulk, ClusterEvent, Enqueue, Filter, Hint, Plugin, PreFilter, Score};
use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;
use crate::snapshot::Snapshot;

pub(crate) const REASON: &str = "node(s) didn't match pod topology spread constraints";
/// The node does not have the topology label.
pub const REASON_LABEL: &str =
    "node(s) didn't match pod topology spread constraints (missing required label)";

const HOSTNAME: &str = well_known::HOSTNAME_LABEL;

/// The constraints for Pods without any.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Defaults {
    /// Preferences for hostname and zone. Source: `plugin.go`, `systemDefaultConstraints`.
    System,
    /// Topology key, maximum skew, and whether the constraint is hard.
    List(Vec<(String, i64, bool)>),
}

#[derive(Clone, Debug)]
pub struct PodTopologySpread {
    /// For Pods without constraints.
    pub defaults: Defaults,
}

impl Default for PodTopologySpread {
    fn default() -> Self {
        Self { defaults: Defaults::System }
    }
}

impl Plugin for PodTopologySpread {
    fn name(&self) -> &'static str {
        "PodTopologySpread"
    }
    fn as_pre_filter(&self) -> Option<&dyn PreFilter> {
        Some(self)
    }
    fn as_filter(&self) -> Option<&dyn Filter> {
        Some(self)
    }
    fn as_score(&self) -> Option<&dyn Score> {
        Some(self)
    }
    fn as_bulk(&self) -> Option<&dyn Bulk> {
        Some(self)
    }
    fn as_enqueue(&self) -> Option<&dyn Enqueue> {
        Some(self)
    }
}

impl PodTopologySpread {
    /// The hard or soft constraints of a Pod, or the default ones.
    fn constraints(&self, pod: &PodInfo, is_hard: bool, snapshot: &Snapshot) -> Vec<Constraint> {
        if !pod.demand.spread.is_empty() {
            return pod
                .demand
                .spread
                .iter()
                .filter(|one| one.is_hard == is_hard)
                .cloned()
                .collect();
        }

        let listed: Vec<(&str, i64)> = match &self.defaults {
            Defaults::System if is_hard => Vec::new(),
            Defaults::System => vec![(HOSTNAME, 3), (well_known::ZONE_LABEL, 5)],
            Defaults::List(list) => list
                .iter()
                .filter(|(_, _, hard)| *hard == is_hard)
                .map(|(key, skew, _)| (key.as_str(), *skew))
                .collect(),
        };
        if listed.is_empty() {
            return Vec::new();
        }

        // Default constraints have no selector; they spread the Pods of the same Services and
        // controller.
        let selector = snapshot.workloads.selector_of(&pod.pod);
        if selector.is_empty() {
            return Vec::new();
        }
        listed
            .into_iter()
            .map(|(key, skew)| Constraint::built_in(key, skew, selector.clone()))
            .collect()
    }

    /// Whether nodes without one of the labels are not scored.
    fn requires_all_labels(&self, pod: &PodInfo) -> bool {
        !pod.demand.spread.is_empty() || self.defaults != Defaults::System
    }
}

impl Enqueue for PodTopologySpread {
    fn hint(&self, event: &ClusterEvent, pod: &PodInfo) -> Hint {
        match event {
            ClusterEvent::PodAssigned(other) | ClusterEvent::PodDeleted(other) => {
                is_counted(other, pod).into()
            }
            ClusterEvent::PodUpdated(old, new) => {
                (is_counted(old, pod) != is_counted(new, pod)).into()
            }
            ClusterEvent::NodeUpdated(old, new) => {
                let is_moved = hard_constraints(pod)
                    .any(|one| old.labels().get(&one.key) != new.labels().get(&one.key));
                (is_moved || old.taints() != new.taints()).into()
            }
            ClusterEvent::NodeAdded(node) => {
                hard_constraints(pod).all(|one| node.labels().contains_key(&one.key)).into()
            }
            ClusterEvent::UnscheduledPodUpdated(..) | ClusterEvent::NodeDeleted => Hint::Queue,
            ClusterEvent::Storage(..) => Hint::Skip,
        }
    }
}

/// Only these can make a Pod unschedulable.
fn hard_constraints(pod: &PodInfo) -> impl Iterator<Item = &Constraint> {
    pod.demand.spread.iter().filter(|constraint| constraint.is_hard)
}

/// Whether `other` counts for a hard constraint of `pod`.
fn is_counted(other: &PodInfo, pod: &PodInfo) -> bool {
    let labels = other.pod.metadata.label_map();
    other.namespace() == pod.namespace()
        && hard_constraints(pod).any(|constraint| constraint.selector.matches(labels))
}

/// Whether the Pods of a node count, according to `nodeAffinityPolicy` and `nodeTaintsPolicy`.
fn includes(constraint: &Constraint, pod: &PodInfo, node: &NodeInfo) -> bool {
    (!constraint.honors_affinity || node_affinity::fits(pod, node))
        && (!constraint.honors_taints || taint_toleration::tolerates(pod, node))
}

/// Whether a node has the label of every constraint.
fn has_all_labels(constraints: &[Constraint], node: &NodeInfo) -> bool {
    constraints.iter().all(|one| node.labels().contains_key(&one.key))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::fixture::{message, node, pod, snapshot};

    #[test]
    fn a_full_zone_blocks_an_even_spread() {
        let zone = "topology.kubernetes.io/zone";
        let nodes =
            [node("a-1", "8", "4Gi").label(zone, "a"), node("b-1", "1", "4Gi").label(zone, "b")];
        let even = |name: &str| {
            let constraint = json!([{"maxSkew": 1, "topologyKey": zone, "whenUnsatisfiable": "DoNotSchedule",
                "labelSelector": {"matchLabels": {"app": "even"}}}]);
            let one = pod(name).requests("700m", "0").meta("labels", json!({"app": "even"}));
            one.spec("topologySpreadConstraints", constraint)
        };
        let pods = [even("e-1").on("a-1"), even("e-2").on("a-1"), even("e-3").on("b-1")];
        insta::assert_snapshot!(message(&snapshot(&nodes, &pods), &even("e-4")), @"0/2 nodes are available: 1 Insufficient cpu, 1 node(s) didn't match pod topology spread constraints. no new claims to deallocate, preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.");
        let bare = [node("a-1", "8", "4Gi")];
        insta::assert_snapshot!(message(&snapshot(&bare, &[]), &even("e-1")), @"0/1 nodes are available: 1 node(s) didn't match pod topology spread constraints (missing required label). no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.");
    }
}
