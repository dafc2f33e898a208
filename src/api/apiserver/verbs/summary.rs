//! Short descriptions of changes, for the causal trace.

use podlab_model::core::{NodeCondition, NodeStatus};
use podlab_model::{Object, Pod};

/// Empty if nothing notable changed.
pub(super) fn describe_change(old: &Object, new: &Object) -> String {
    match (old, new) {
        (Object::Pod(old), Object::Pod(new)) => describe_pod_change(old, new),
        (Object::Deployment(old), Object::Deployment(new)) => {
            let [old, new] = [old, new].map(|one| one.spec.as_ref()?.replicas);
            describe_transition("replicas", old, new)
        }
        (Object::ReplicaSet(old), Object::ReplicaSet(new)) => {
            let [old, new] = [old, new].map(|one| one.spec.as_ref()?.replicas);
            describe_transition("replicas", old, new)
        }
        _ => String::new(),
    }
}

/// Whether both are Nodes whose status differs only in the times of the heartbeats.
pub(super) fn repeats_node_status(old: &Object, new: &Object) -> bool {
    let (Object::Node(old), Object::Node(new)) = (old, new) else { return false };
    let (Some(old), Some(new)) = (&old.status, &new.status) else { return false };

    // Destructured, so that a field of a later version is not overlooked.
    let NodeStatus {
        addresses,
        allocatable,
        capacity,
        conditions,
        config,
        daemon_endpoints,
        declared_features,
        features,
        images,
        node_info,
        phase,
        runtime_handlers,
        volumes_attached,
        volumes_in_use,
    } = new;
    without_heartbeats(conditions).eq(without_heartbeats(&old.conditions))
        && (addresses, allocatable, capacity) == (&old.addresses, &old.allocatable, &old.capacity)
        && (config, daemon_endpoints, phase) == (&old.config, &old.daemon_endpoints, &old.phase)
        && (declared_features, features) == (&old.declared_features, &old.features)
        && (images, node_info) == (&old.images, &old.node_info)
        && *runtime_handlers == old.runtime_handlers
        && (volumes_attached, volumes_in_use) == (&old.volumes_attached, &old.volumes_in_use)
}

fn without_heartbeats(all: &Option<Vec<NodeCondition>>) -> impl Iterator<Item = impl PartialEq> {
    all.iter().flatten().map(|one| (&one.type_, &one.status, &one.reason, &one.message))
}

fn describe_transition(field: &str, old: Option<i32>, new: Option<i32>) -> String {
    match (old, new) {
        (Some(old), Some(new)) if old != new => format!("{field} {old} → {new}"),
        _ => String::new(),
    }
}

fn describe_pod_change(old: &Pod, new: &Pod) -> String {
    if old.phase() != new.phase() {
        return format!("{} → {}", old.phase(), new.phase());
    }
    match (old.is_ready(), new.is_ready()) {
        (false, true) => "ready".into(),
        (true, false) => "not ready".into(),
        _ => String::new(),
    }
}
