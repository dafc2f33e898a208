//! Merges a reported status into the stored object: conditions merge by type, the rest is replaced.

use std::sync::Arc;

use podlab_model::core::{NodeCondition, PodCondition};
use podlab_model::pod_status::STANDARD_CONDITIONS;
use podlab_model::{LazyPodStatus, Object, Pod, apps, core, metav1, with_kinds};

use super::Strategy;

trait Condition: Clone + PartialEq {
    fn type_(&self) -> &str;
}

macro_rules! conditions {
    ($($type:ty),+) => { $(impl Condition for $type { fn type_(&self) -> &str { &self.type_ } })+ };
}

conditions!(
    PodCondition,
    NodeCondition,
    apps::DeploymentCondition,
    apps::ReplicaSetCondition,
    core::NamespaceCondition,
    core::PersistentVolumeClaimCondition,
    metav1::Condition
);

/// The status of `$sent`, with those conditions of the old one whose type it lacks.
macro_rules! merged {
    ($old:ident, $sent:ident) => {{
        let mut result = (**$old).clone();
        result.take_status($sent);
        let before = $old.status.as_ref().and_then(|status| status.conditions.as_ref());
        if let Some(status) = &mut result.status {
            add_missing_conditions(&mut status.conditions, before);
        }
        result.into()
    }};
}

/// Conditions that the kubelet removes by omitting them from its report.
const TRANSIENT_CONDITIONS: [&str; 2] = ["PodResizePending", "PodResizeInProgress"];

/// `old` with the status of `sent`.
pub(super) fn merge(old: &Object, sent: &Object) -> Object {
    match (old, sent) {
        (Object::Pod(old), Object::Pod(sent)) => merge_pod_status(old, sent).into(),
        (Object::Node(old), Object::Node(sent)) => merge_node_status(old, sent).into(),
        (Object::Deployment(old), Object::Deployment(sent)) => merged!(old, sent),
        (Object::ReplicaSet(old), Object::ReplicaSet(sent)) => merged!(old, sent),
        (Object::Namespace(old), Object::Namespace(sent)) => merged!(old, sent),
        _ => replace(old, sent),
    }
}

/// `old` with the whole status of `sent`.
pub(super) fn replace(old: &Object, sent: &Object) -> Object {
    fn take<S: Strategy>(typed: &mut Arc<S>, sent: &Object) {
        if let Some(sent) = S::of(sent) {
            Arc::make_mut(typed).take_status(sent);
        }
    }

    let mut result = old.clone();
    each!(&mut result, typed => take(typed, sent));
    result
}

/// A kubelet patches only what it has changed, so a report cannot undo an extended resource that it
/// has not seen yet.
fn with_stored_extended_resources(sent: &Arc<core::Node>, old: &core::Node) -> Arc<core::Node> {
    let mut node = Arc::clone(sent);
    let stored = old.status.iter().flat_map(|status| status.capacity.iter().flatten());
    for (name, amount) in stored.filter(|(name, _)| name.contains('/')) {
        let status = Arc::make_mut(&mut node).status.get_or_insert_default();
        status.capacity.get_or_insert_default().insert(name.clone(), amount.clone());
    }
    node
}

fn merge_node_status(old: &core::Node, sent: &Arc<core::Node>) -> core::Node {
    let mut status = with_stored_extended_resources(sent, old).status.clone();
    if let (Some(status), Some(old)) = (&mut status, &old.status) {
        add_missing_conditions(&mut status.conditions, old.conditions.as_ref());
    }
    core::Node { metadata: old.metadata.clone(), spec: old.spec.clone(), status }
}

/// Whether a stored condition outlives a report that lacks it.
fn is_kept(condition: &PodCondition, report: &LazyPodStatus) -> bool {
    !TRANSIENT_CONDITIONS.contains(&condition.type_.as_str())
        && report.condition_state(&condition.type_).is_none()
}

fn merge_pod_status(old: &Arc<Pod>, sent: &Arc<Pod>) -> Pod {
    let mut status = Arc::clone(&sent.status);
    let is_missing = |condition: &&PodCondition| is_kept(condition, &status);

    // A compact status has all standard conditions, and a rejection by the kubelet removes them.
    let missing: Vec<PodCondition> = match status.compact() {
        Some(_) => old.status.other_conditions().filter(is_missing).cloned().collect(),
        None if sent.is_terminal() => {
            let is_other = |it: &&PodCondition| !STANDARD_CONDITIONS.contains(&it.type_.as_str());
            old.status.other_conditions().filter(is_other).filter(is_missing).cloned().collect()
        }
        None => {
            old.status.expanded().conditions.iter().flatten().filter(is_missing).cloned().collect()
        }
    };
    if !missing.is_empty() {
        add_missing_conditions(
            &mut LazyPodStatus::make_mut(&mut status).conditions,
            Some(&missing),
        );
    }

    // The QoS class is set at creation, and a kubelet need not repeat it.
    if status.qos_class().is_none() {
        LazyPodStatus::make_mut(&mut status).qos_class = old.status.qos_class().map(str::to_owned);
    }

    let mut pod = Pod::clone(old);
    pod.status = status;
    pod
}

/// Adds to `conditions` those of `before` whose type they lack.
fn add_missing_conditions<C: Condition>(conditions: &mut Option<Vec<C>>, before: Option<&Vec<C>>) {
    for one in before.into_iter().flatten() {
        let present = conditions.get_or_insert_with(Vec::new);
        if present.iter().all(|other| other.type_() != one.type_()) {
            present.push(one.clone());
        }
    }
}
