//! The taints that follow from the conditions of a node.
//!
//! Models `pkg/controller/nodelifecycle`, `doNoScheduleTaintingPass` and `SwapNodeControllerTaint`.

use podlab_engine::SimTime;
use podlab_model::core::{Node, Taint};
use podlab_model::node::NodeExt;
use podlab_model::time;
use podlab_model::well_known;

use super::health::Readiness;

/// Source: `core/v1/well_known_taints.go`.
pub(crate) const NOT_READY: &str = well_known::NOT_READY_TAINT;
pub(crate) const UNREACHABLE: &str = well_known::UNREACHABLE_TAINT;
/// Conditions with their NoSchedule taints.
const PRESSURES: [(&str, &str); 4] = [
    ("MemoryPressure", well_known::MEMORY_PRESSURE_TAINT),
    ("DiskPressure", well_known::DISK_PRESSURE_TAINT),
    ("NetworkUnavailable", well_known::NETWORK_UNAVAILABLE_TAINT),
    ("PIDPressure", well_known::PID_PRESSURE_TAINT),
];

/// What to do with the NoExecute taints of this controller.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NoExecuteTaint {
    #[default]
    Unchanged,
    /// The one with this key is set, the other one removed.
    Set(&'static str),
    Removed,
}

/// The key of the NoExecute taint for a readiness.
#[must_use]
pub(crate) fn no_execute_key(readiness: Readiness) -> Option<&'static str> {
    match readiness {
        Readiness::True => None,
        Readiness::False => Some(NOT_READY),
        Readiness::Unknown => Some(UNREACHABLE),
    }
}

/// The other one of the two NoExecute keys.
#[must_use]
pub(crate) fn other_key(key: &str) -> &'static str {
    if key == NOT_READY { UNREACHABLE } else { NOT_READY }
}

#[must_use]
pub(crate) fn has_no_execute(node: &Node, key: &str) -> bool {
    node.taints().iter().any(|taint| taint.key == key && taint.effect == "NoExecute")
}

/// The taints that a node should have; `None` when it has them. New ones come last.
#[must_use]
pub(crate) fn wanted(node: &Node, no_execute: NoExecuteTaint, now: SimTime) -> Option<Vec<Taint>> {
    let no_schedule_keys = no_schedule_keys(node);

    // Taints of users and of other controllers stay as they are.
    let mut taints = node.taints().to_vec();
    taints.retain(|taint| match (taint.effect.as_str(), taint.key.as_str()) {
        ("NoSchedule", key) if is_managed(key) => no_schedule_keys.contains(&key),
        ("NoExecute", NOT_READY | UNREACHABLE) => match no_execute {
            NoExecuteTaint::Unchanged => true,
            NoExecuteTaint::Set(key) => taint.key == key,
            NoExecuteTaint::Removed => false,
        },
        _ => true,
    });

    for key in &no_schedule_keys {
        add_if_missing(&mut taints, key, "NoSchedule", now);
    }
    if let NoExecuteTaint::Set(key) = no_execute {
        add_if_missing(&mut taints, key, "NoExecute", now);
    }

    (taints != node.taints()).then_some(taints)
}

/// Whether this controller sets and removes the NoSchedule taint with this key.
fn is_managed(key: &str) -> bool {
    [NOT_READY, UNREACHABLE, well_known::UNSCHEDULABLE_TAINT].contains(&key)
        || PRESSURES.iter().any(|(_, taint)| *taint == key)
}

fn add_if_missing(taints: &mut Vec<Taint>, key: &str, effect: &str, now: SimTime) {
    if !taints.iter().any(|taint| taint.key == key && taint.effect == effect) {
        taints.push(Taint {
            key: key.to_owned(),
            effect: effect.to_owned(),
            time_added: Some(time::time(now)),
            value: None,
        });
    }
}

/// The key of the taints that the Ready condition, as it is written, calls for.
pub(super) fn key_for_ready_status(node: &Node) -> Option<&'static str> {
    match node.condition("Ready")?.status.as_str() {
        "False" => Some(NOT_READY),
        "Unknown" => Some(UNREACHABLE),
        _ => None,
    }
}

/// The keys of the NoSchedule taints that the conditions of a node require.
fn no_schedule_keys(node: &Node) -> Vec<&'static str> {
    let mut keys = Vec::from_iter(key_for_ready_status(node));
    for (type_, key) in PRESSURES {
        if node.condition(type_).is_some_and(|condition| condition.status == "True") {
            keys.push(key);
        }
    }
    if node.is_unschedulable() {
        keys.push(well_known::UNSCHEDULABLE_TAINT);
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::core::{NodeCondition, NodeSpec, NodeStatus};

    fn node(ready: &str, pressure: &str, unschedulable: bool) -> Node {
        let condition = |type_: &str, status: &str| NodeCondition {
            type_: type_.into(),
            status: status.into(),
            ..NodeCondition::default()
        };
        let conditions =
            Some(vec![condition("Ready", ready), condition("MemoryPressure", pressure)]);
        Node {
            spec: Some(NodeSpec { unschedulable: Some(unschedulable), ..NodeSpec::default() }),
            status: Some(NodeStatus { conditions, ..NodeStatus::default() }),
            ..Node::default()
        }
    }

    fn shown(taints: Option<Vec<Taint>>) -> Vec<String> {
        taints.iter().flatten().map(|taint| format!("{}:{}", taint.key, taint.effect)).collect()
    }

    #[test]
    fn taints_follow_the_conditions_of_a_node() {
        assert_eq!(
            wanted(&node("True", "False", false), NoExecuteTaint::Unchanged, SimTime::ZERO),
            None
        );
        let mut lost = node("Unknown", "Unknown", true);
        let taints = wanted(&lost, NoExecuteTaint::Set(UNREACHABLE), SimTime::ZERO);
        assert_eq!(
            shown(taints.clone()),
            [
                "node.kubernetes.io/unreachable:NoSchedule",
                "node.kubernetes.io/unschedulable:NoSchedule",
                "node.kubernetes.io/unreachable:NoExecute"
            ]
        );
        lost = node("True", "True", false);
        lost.spec.get_or_insert_default().taints = taints;
        let taints = wanted(&lost, NoExecuteTaint::Removed, SimTime::ZERO);
        assert_eq!(shown(taints), ["node.kubernetes.io/memory-pressure:NoSchedule"]);
    }

    #[test]
    fn taints_of_users_are_kept() {
        let mut node = node("False", "False", false);
        let own = Taint { key: "gpu".into(), effect: "NoExecute".into(), ..Taint::default() };
        node.spec.get_or_insert_default().taints = Some(vec![own]);
        let taints = wanted(&node, NoExecuteTaint::Unchanged, SimTime::ZERO);
        assert_eq!(shown(taints), ["gpu:NoExecute", "node.kubernetes.io/not-ready:NoSchedule"]);
    }
}
