//! Short descriptions of changes, for the causal trace.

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
