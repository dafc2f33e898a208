//! The last heartbeat of a node, and its conditions when that is too long ago.
//!
//! Models `pkg/controller/nodelifecycle/node_lifecycle_controller.go`, `tryUpdateNodeHealth`.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::coordination::Lease;
use podlab_model::core::{Node, NodeCondition};
use podlab_model::metav1::{MicroTime, Time};
use podlab_model::node::NodeExt;
use podlab_model::{Meta, time};

/// How long a node may stay silent. Source:
/// `cmd/kube-controller-manager/app/options/nodelifecyclecontroller.go`.
pub const MONITOR_GRACE: SimDuration = SimDuration::from_secs(50);
/// The same for a node that has never reported.
pub(crate) const STARTUP_GRACE: SimDuration = SimDuration::from_secs(60);
/// The conditions that become Unknown, in the order in which missing ones are added.
const CONDITIONS: [&str; 4] = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"];

#[derive(Clone, Debug, PartialEq)]
pub struct Health {
    heartbeat: Option<Time>,
    has_condition: bool,
    renewed: Option<MicroTime>,
    /// When a heartbeat was last seen, by the clock of this controller.
    pub probed_at: SimTime,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Readiness {
    True,
    False,
    /// `Unknown`, or no condition.
    Unknown,
}

#[must_use]
pub(crate) fn readiness(node: &Node) -> Readiness {
    match node.condition("Ready").map(|condition| condition.status.as_str()) {
        Some("True") => Readiness::True,
        Some("False") => Readiness::False,
        _ => Readiness::Unknown,
    }
}

#[must_use]
pub fn renew_time(lease: &Lease) -> Option<&MicroTime> {
    lease.spec.as_ref()?.renew_time.as_ref()
}

impl Health {
    /// Compares a node and its lease with the last observation.
    #[must_use]
    pub(crate) fn observed(
        before: Option<&Self>,
        node: &Node,
        lease: Option<&Lease>,
        now: SimTime,
    ) -> Self {
        let condition = node.condition("Ready");
        let heartbeat = condition.and_then(|condition| condition.last_heartbeat_time.clone());
        let has_condition = condition.is_some();
        // Timestamps of the node are only compared with each other: its clock may differ from ours.
        let probed_at = match before {
            // The grace period of a node that never reported begins with its creation.
            None if !has_condition => node.metadata.created_at(),
            None => now,
            Some(before) if before.has_condition != has_condition => now,
            Some(before) if has_condition && before.heartbeat != heartbeat => now,
            Some(before) => before.probed_at,
        };

        let renewed = before.and_then(|before| before.renewed.clone());
        let mut health = Self { heartbeat, has_condition, renewed, probed_at };
        health.observe_lease(lease.and_then(renew_time), now);
        health
    }

    /// Compares the [`renew_time`] of the lease with the last observation.
    pub(crate) fn observe_lease(&mut self, renewed: Option<&MicroTime>, now: SimTime) {
        let Some(renewed) = renewed else { return };
        if self.renewed.as_ref().is_none_or(|seen| seen.0 < renewed.0) {
            self.probed_at = now;
        }
        self.renewed = Some(renewed.clone());
    }

    /// Whether the node has been silent for too long.
    #[must_use]
    pub(crate) fn is_overdue(&self, now: SimTime) -> bool {
        let grace = if self.has_condition { MONITOR_GRACE } else { STARTUP_GRACE };
        now > self.probed_at + grace
    }
}

/// The node with the status Unknown in its conditions; `None` when its Ready condition is Unknown
/// already.
#[must_use]
pub(crate) fn with_unknown_conditions(node: &Node, now: SimTime) -> Option<Node> {
    if node.condition("Ready").is_some_and(|condition| condition.status == "Unknown") {
        return None;
    }

    let mut changed = node.clone();
    let conditions = changed.status.get_or_insert_default().conditions.get_or_insert_default();
    for type_ in CONDITIONS {
        match conditions.iter_mut().find(|condition| condition.type_ == type_) {
            None => conditions.push(NodeCondition {
                type_: type_.to_owned(),
                status: "Unknown".to_owned(),
                reason: Some("NodeStatusNeverUpdated".to_owned()),
                message: Some("Kubelet never posted node status.".to_owned()),
                last_heartbeat_time: node.metadata.creation_timestamp.clone(),
                last_transition_time: Some(time::time(now)),
            }),
            Some(condition) if condition.status != "Unknown" => {
                condition.status = "Unknown".to_owned();
                condition.reason = Some("NodeStatusUnknown".to_owned());
                condition.message = Some("Kubelet stopped posting node status.".to_owned());
                condition.last_transition_time = Some(time::time(now));
            }
            Some(_) => {}
        }
    }
    Some(changed)
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::coordination::LeaseSpec;
    use podlab_model::core::NodeStatus;

    fn node(heartbeat: u64) -> Node {
        let ready = NodeCondition {
            type_: "Ready".into(),
            status: "True".into(),
            last_heartbeat_time: Some(time::time(SimTime::from_secs(heartbeat))),
            ..NodeCondition::default()
        };
        let status = NodeStatus { conditions: Some(vec![ready]), ..NodeStatus::default() };
        Node { status: Some(status), ..Node::default() }
    }

    fn lease(renewed: u64) -> Lease {
        let spec = LeaseSpec {
            renew_time: Some(time::micro_time(SimTime::from_secs(renewed))),
            ..LeaseSpec::default()
        };
        Lease { spec: Some(spec), ..Lease::default() }
    }

    #[test]
    fn a_new_lease_or_status_renews_the_health() {
        let at = SimTime::from_secs;
        let first = Health::observed(None, &node(1), Some(&lease(1)), at(10));
        let second = Health::observed(Some(&first), &node(1), Some(&lease(11)), at(15));
        assert_eq!(second.probed_at, at(15));
        let third = Health::observed(Some(&second), &node(1), Some(&lease(11)), at(60));
        assert_eq!(third.probed_at, at(15));
        assert!(!third.is_overdue(at(65)));
        assert!(third.is_overdue(at(66)));
        let fourth = Health::observed(Some(&third), &node(300), Some(&lease(11)), at(70));
        assert!(!fourth.is_overdue(at(70)));
    }

    #[test]
    fn a_node_that_never_reported_is_unknown_after_a_minute() {
        let health = Health::observed(None, &Node::default(), None, SimTime::from_secs(5));
        assert!(!health.is_overdue(SimTime::from_secs(60)));
        assert!(health.is_overdue(SimTime::from_secs(61)));
        let changed = with_unknown_conditions(&Node::default(), SimTime::from_secs(61)).unwrap();
        let reasons: Vec<_> = changed
            .status
            .unwrap()
            .conditions
            .unwrap()
            .into_iter()
            .filter_map(|condition| condition.reason)
            .collect();
        assert_eq!(reasons, ["NodeStatusNeverUpdated"; 4]);
    }
}
