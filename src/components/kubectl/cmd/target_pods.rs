//! Resolves `pod/web`, `deploy/web` or `svc/web` to Pods, for commands such as logs and exec.
//!
//! Source:
//! `kubectl/pkg/polymorphichelpers/{attachablepodforobject,helpers}.go`, `kubectl/pkg/util/podutils`.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::selector::Selector;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use crate::failure::Failure;
use crate::resources;
use crate::session::Session;

/// Parses `TYPE/NAME`; a bare name is a Pod.
pub fn parse_key(session: &Session<'_>, arg: &str) -> Result<ObjectKey, Failure> {
    let (kind, name) = match arg.split_once('/') {
        None => (Kind::Pod, arg),
        Some((_, name)) if name.contains('/') => {
            return Err(Failure::client(
                "arguments in resource/name form may not have more than one slash",
            ));
        }
        Some((type_, name)) => (resources::builtin_kind(type_)?, name),
    };
    let namespace = if kind.is_namespaced() { session.namespace() } else { "".into() };
    Ok(ObjectKey::new(kind, namespace, name))
}

/// The Pods that `object` selects, or the Pod itself. `action` completes "cannot ..." in the error.
///
/// # Errors
/// When it selects none.
pub fn for_object(
    session: &mut Session<'_>,
    object: &Object,
    action: &str,
) -> Result<Vec<Arc<Pod>>, Failure> {
    let selector = match object {
        Object::Pod(pod) => return Ok(vec![Arc::clone(pod)]),
        Object::Deployment(owner) => {
            Selector::from_typed(owner.spec.as_ref().map(|spec| &spec.selector)).ok()
        }
        Object::ReplicaSet(owner) => {
            Selector::from_typed(owner.spec.as_ref().map(|spec| &spec.selector)).ok()
        }
        Object::StatefulSet(owner) => {
            Selector::from_typed(owner.spec.as_ref().map(|spec| &spec.selector)).ok()
        }
        Object::DaemonSet(owner) => {
            Selector::from_typed(owner.spec.as_ref().map(|spec| &spec.selector)).ok()
        }
        Object::Job(owner) => {
            Selector::from_typed(owner.spec.as_ref().and_then(|spec| spec.selector.as_ref())).ok()
        }
        Object::ReplicationController(owner) => {
            owner.spec.as_ref().and_then(|spec| spec.selector.as_ref()).map(Selector::from_labels)
        }
        Object::Service(owner) => {
            let labels = owner.spec.as_ref().and_then(|spec| spec.selector.as_ref());
            labels.filter(|labels| !labels.is_empty()).map(Selector::from_labels)
        }
        _ => None,
    };

    let Some(selector) = selector else {
        let kind = object.kind().name();
        return Err(Failure::client(format!("cannot {action} {kind}: no Pods are selected by it")));
    };

    let list = session.list(Kind::Pod, object.namespace(), &selector.to_string(), "")?;
    let pods: Vec<Arc<Pod>> = list.items.iter().filter_map(Object::get::<Pod>).cloned().collect();
    if pods.is_empty() {
        // The real kubectl first waits for a Pod to appear; here it times out at once.
        return Err(Failure::client("timed out waiting for the condition"));
    }
    Ok(pods)
}

/// Picks a Pod, preferring: bound to a node, running, ready, few restarts, old (`ActivePods`
/// reversed).
#[must_use]
pub fn best(mut pods: Vec<Arc<Pod>>) -> Option<Arc<Pod>> {
    pods.stable_sort_by_key(|pod| {
        let rank = (!pod.node_name().is_empty(), phase_rank(pod), pod.is_ready());
        (
            Reverse(rank),
            most_restarts(pod),
            pod.metadata.created_at(),
            pod.metadata.name().to_owned(),
        )
    });
    pods.into_iter().next()
}

fn phase_rank(pod: &Pod) -> u8 {
    match pod.phase() {
        "Running" => 2,
        "Pending" => 0,
        _ => 1,
    }
}

fn most_restarts(pod: &Pod) -> i32 {
    pod.container_statuses().iter().map(|status| status.restart_count).max().unwrap_or(0)
}
