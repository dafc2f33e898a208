//! Resolves `pod/web`, `deploy/web` or `svc/web` to Pods, for commands such as logs and exec.
//!
//! Source:
//! `kubectl/pkg/polymorphichelpers/{attachablepodforobject,helpers}.go`, `kubectl/pkg/util/podutils`.

use std::cmp::Reverse;
use std::sync::Arc;

use podlab_apiserver::WatchEventKind;
use podlab_engine::{SimDuration, Sort};
use podlab_model::resources::is_sidecar;
use podlab_model::selector::Selector;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod};

use super::run::unregistered_kind_error;
use crate::failure::Failure;
use crate::journal::Arrival;
use crate::resources::{self, Query};
use crate::session::Session;

/// How long exec, attach and port-forward wait for a workload to have a Pod.
const ATTACH_TIMEOUT: SimDuration = SimDuration::from_secs(60);

/// Parses `TYPE/NAME` for a built-in kind; a bare name is a Pod.
pub(crate) fn parse_key(session: &Session<'_>, arg: &str) -> Result<ObjectKey, Failure> {
    let (type_, name) = type_and_name(arg)?;
    Query::default().key(session, resources::builtin_kind(type_)?, name)
}

/// Like [`parse_key`], for custom kinds too.
pub(super) fn resolve_key(session: &mut Session<'_>, arg: &str) -> Result<ObjectKey, Failure> {
    let (type_, name) = type_and_name(arg)?;
    let kind = resources::resolve_kind(session, type_)?;
    Query::default().key(session, kind, name)
}

fn type_and_name(arg: &str) -> Result<(&str, &str), Failure> {
    match arg.split_once('/') {
        None => Ok(("pods", arg)),
        Some((_, name)) if name.contains('/') => {
            Err(Failure::client("arguments in resource/name form may not have more than one slash"))
        }
        Some(("", _) | (_, "")) => Err(Failure::client(
            "arguments in resource/name form must have a single resource and name",
        )),
        Some(pair) => Ok(pair),
    }
}

/// The Pods that `object` selects, or the Pod itself. `action` completes "cannot ..." in the error.
///
/// # Errors
/// When it selects none.
pub(crate) fn for_object(
    session: &mut Session<'_>,
    object: &Object,
    action: &str,
) -> Result<Vec<Arc<Pod>>, Failure> {
    wait_for_pods(session, object, action, SimDuration::ZERO)
}

/// Like [`for_object`], but gives the first Pod some time to appear.
pub(super) fn wait_for_pods(
    session: &mut Session<'_>,
    object: &Object,
    action: &str,
    timeout: SimDuration,
) -> Result<Vec<Arc<Pod>>, Failure> {
    if let Object::Pod(pod) = object {
        return Ok(vec![Arc::clone(pod)]);
    }

    let labels = selector_of(object, action)?.to_string();
    let list = session.list(Kind::Pod, object.namespace(), &labels, "")?;
    if !list.items.is_empty() {
        return Ok(list.items.iter().filter_map(Object::get::<Pod>).cloned().collect());
    }

    let timed_out = Failure::client("timed out waiting for the condition");
    if timeout == SimDuration::ZERO {
        return Err(timed_out);
    }

    let watch = session.watch(Kind::Pod, object.namespace(), [&labels, ""], Some(list.revision))?;
    let deadline = session.timer(timeout);
    loop {
        let (_, arrival) = session.next(&[watch, deadline])?;
        let events = match &*arrival {
            Arrival::Events(events) => events,
            Arrival::Timer => return Err(timed_out),
            _ => return Err(Failure::client("watch closed before UntilWithoutRetry timeout")),
        };

        let added = events
            .iter()
            .find(|event| matches!(event.kind, WatchEventKind::Added | WatchEventKind::Modified));
        if let Some(pod) = added.and_then(|event| event.object.get::<Pod>()) {
            session.cancel(watch);
            return Ok(vec![Arc::clone(pod)]);
        }
    }
}

/// The value of `--pod-running-timeout`.
pub(super) fn running_timeout(
    given: Option<SimDuration>,
    default: SimDuration,
) -> Result<SimDuration, Failure> {
    if given == Some(SimDuration::ZERO) {
        return Err(Failure::client("--pod-running-timeout must be higher than zero"));
    }
    Ok(given.unwrap_or(default))
}

/// The Pod that exec, attach and port-forward connect to.
pub(super) fn attachable(
    session: &mut Session<'_>,
    object: &Object,
    timeout: Option<SimDuration>,
) -> Result<Arc<Pod>, Failure> {
    let timeout = running_timeout(timeout, ATTACH_TIMEOUT)?;
    let pods = wait_for_pods(session, object, "attach to", timeout)?;
    best(pods).ok_or_else(|| Failure::client("the server answered with no Pod"))
}

fn selector_of(object: &Object, action: &str) -> Result<Selector, Failure> {
    let selector = match object {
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
        Object::Custom(_) => {
            return Err(unregistered_kind_error(object.kind(), &object.kind().api_version()));
        }
        _ => None,
    };

    selector.ok_or_else(|| {
        let kind = object.kind();
        let go_type = format!("*{}.{}", kind.info().version, kind.name());
        let why = if kind == Kind::Service {
            format!("invalid service '{}': Service is defined without a selector", object.name())
        } else {
            format!("selector for {go_type} not implemented")
        };
        Failure::client(format!("cannot {action} {go_type}: {why}"))
    })
}

/// Picks a Pod, preferring: bound to a node, running, ready, not being deleted, ready for long, few
/// restarts, old (`ActivePods` reversed).
#[must_use]
pub(crate) fn best(mut pods: Vec<Arc<Pod>>) -> Option<Arc<Pod>> {
    pods.stable_sort_by_key(|pod| {
        let phase = match pod.phase() {
            "Running" => 0,
            "Unknown" => 1,
            _ => 2,
        };
        let deletion = pod.metadata.common().deletion_timestamp.as_ref().map(|at| Reverse(at.0));
        (
            (pod.node_name().is_empty(), phase, !pod.is_ready()),
            deletion,
            ready_since(pod),
            most_restarts(pod),
            pod.metadata.created_at(),
            pod.metadata.name().to_owned(),
        )
    });
    pods.into_iter().next()
}

/// Puts first the Pod that is likely to have logged most (`ByLogging`). Unlike [`best`], it has
/// nothing against a Pod that has ended or is being deleted, and prefers many restarts.
pub(super) fn sort_for_logs(pods: &mut [Arc<Pod>]) {
    pods.stable_sort_by_key(|pod| {
        let phase = match pod.phase() {
            "Pending" => 2,
            "Unknown" => 1,
            _ => 0,
        };
        (
            (pod.node_name().is_empty(), phase, !pod.is_ready()),
            ready_since(pod),
            Reverse(most_restarts(pod)),
            pod.metadata.created_at(),
        )
    });
}

/// In whole seconds, as the API has it.
fn ready_since(pod: &Pod) -> Option<i64> {
    let ready = pod.condition("Ready").filter(|_| pod.is_ready())?;
    ready.last_transition_time.as_ref().map(|at| at.0.as_second())
}

/// That of the containers, and then that of the sidecars.
fn most_restarts(pod: &Pod) -> [i32; 2] {
    let sidecars = pod.spec.init_containers.iter().flatten().filter(|init| is_sidecar(init));
    let inits = pod.status.expanded().init_container_statuses.iter().flatten();
    let of_sidecars = inits.filter(|status| sidecars.clone().any(|own| own.name == status.name));
    [
        pod.container_statuses().iter().map(|status| status.restart_count).max().unwrap_or(0),
        of_sidecars.map(|status| status.restart_count).max().unwrap_or(0),
    ]
}
