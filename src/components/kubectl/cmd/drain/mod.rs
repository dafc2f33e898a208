//! `kubectl drain`: cordons a node, then evicts its Pods concurrently.
//!
//! Source: `kubectl/pkg/drain/`, `kubectl/pkg/cmd/drain/drain.go`.

mod filters;

use podlab_apiserver::{Body, DeleteOptions, Reason, Status, Subresource, Verb};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector};

use self::filters::{is_overdue, pods_to_evict};
use super::cordon;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, SignedDuration, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::output::{DryRun, DryRunFlag};
use crate::session::Session;

/// The delay before a rejected eviction is retried (`EvictErrorRetryDelay`).
const RETRY_DELAY: SimDuration = SimDuration::from_secs(5);
/// How often kubectl checks whether a Pod is gone.
const POLL_INTERVAL: SimDuration = SimDuration::from_secs(1);

flags! {
    pub(crate) struct DrainFlags {
        args: Args,
        selector: Text as 'l',
        force: bool,
        ignore_daemonsets: bool,
        delete_emptydir_data: bool,
        disable_eviction: bool,
        grace_period: Option<i64>,
        timeout: Option<SignedDuration>,
        pod_selector: Text,
        skip_wait_for_delete_timeout: Option<i64>,
        _chunk_size: Ignored<Option<i64>>,
        dry_run: DryRunFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DrainFlags) -> Result<(), Failure> {
    // Without any node, the usage is reported first.
    let has_nodes = !flags.args.is_empty() || flags.selector.is_given();
    if has_nodes && Selector::parse(flags.pod_selector.or_empty()).is_err() {
        return Err(Failure::client(
            "--pod-selector=<pod_selector> must be a valid label selector",
        ));
    }

    let nodes = cordon::fetch_nodes(session, &flags.args, flags.selector.get(), "drain")?;
    let dry_run = flags.dry_run.parse()?;

    // All nodes are cordoned first, so that no Pod moves to one that is drained next.
    cordon::set_unschedulable(session, dry_run, &nodes, true)?;
    // A node that cannot be drained does not stop the others.
    let failures = session.try_each(&nodes, |session, node| {
        let name = node.name();
        let failure = drain_node(session, flags, name, dry_run).err();
        match &failure {
            None => session.line(&format!("node/{name} drained{}", dry_run.suffix())),
            Some(failure) => {
                let message = failure.message();
                session.err_line(&format!(
                    "error: unable to drain node {name:?} due to error: {message}, continuing \
                     command..."
                ));
            }
        }
        Ok(failure)
    })?;

    let failed = nodes
        .iter()
        .zip(failures.iter())
        .filter_map(|(node, failure)| Some((node.name(), failure.clone()?)));
    let (remaining, fatal): (Vec<_>, Vec<_>) = failed.unzip();
    if !remaining.is_empty() {
        session.err_line("There are pending nodes to be drained:");
        for name in &remaining {
            session.err_line(&format!(" {name}"));
        }
    }

    Failure::aggregate(fatal)
}

/// Evicts the node's Pods and waits until they are gone.
fn drain_node(
    session: &mut Session<'_>,
    flags: &DrainFlags,
    node: &str,
    dry_run: DryRun,
) -> Result<(), Failure> {
    let pods = pods_to_evict(session, flags, node, true)?;
    if dry_run == DryRun::Client {
        for pod in &pods {
            let namespace = pod.metadata.namespace();
            let name = pod.metadata.name();
            session.line(&format!("evicting pod {namespace}/{name}{}", dry_run.suffix()));
        }
        return Ok(());
    }

    let Err(failure) = evict_all(session, flags, &pods, dry_run) else { return Ok(()) };

    // The Pods are listed again to name those that are left; the warnings were printed above.
    let pending = pods_to_evict(session, flags, node, false).unwrap_or_else(|unlisted| {
        let why = unlisted.message();
        session.err(&format!(
            "Following errors occurred while getting the list of pods to delete:\n{why}"
        ));
        Vec::new()
    });
    if !pending.is_empty() {
        let message = failure.message();
        session.err_line(&format!(
            "There are pending pods in node {node:?} when an error occurred: {message}"
        ));
        for pod in &pending {
            session.err_line(&format!("pod/{}", pod.metadata.name()));
        }
    }
    Err(failure)
}

/// The progress of one eviction.
enum Stage {
    Evicting,
    AwaitingRetry,
    /// After a refused eviction, the Pod is read again before the next.
    Refreshing,
    Polling,
    AwaitingPoll,
}

/// An eviction in progress; `handle` is the request or timer that it waits for.
struct Eviction {
    key: ObjectKey,
    uid: String,
    is_terminating: bool,
    dry_run: DryRun,
    stage: Stage,
    handle: Handle,
}

impl Eviction {
    /// Whether the server has accepted the eviction.
    fn is_waiting_for_deletion(&self) -> bool {
        matches!(self.stage, Stage::Polling | Stage::AwaitingPoll)
    }
}

fn evict_all(
    session: &mut Session<'_>,
    flags: &DrainFlags,
    pods: &[Pod],
    dry_run: DryRun,
) -> Result<(), Failure> {
    if pods.is_empty() {
        return Ok(());
    }

    // `--timeout=0` means no limit.
    let timeout = match flags.timeout {
        None | Some(SignedDuration::NonNegative(SimDuration::ZERO)) => None,
        Some(SignedDuration::NonNegative(timeout)) => Some(timeout),
        Some(SignedDuration::Negative) => {
            return Err(Failure::not_modelled("a negative --timeout"));
        }
    };
    let deadline = session.deadline(timeout);
    let mut is_timed_out = false;

    // All evictions are sent before any is waited for, so one blocked Pod holds up no other.
    let mut evictions = Vec::new();
    for pod in pods {
        let key = ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name());
        let handle = evict(session, flags, &key, dry_run);
        evictions.push(Eviction {
            key,
            uid: pod.metadata.uid().to_owned(),
            is_terminating: pod.metadata.is_terminating(),
            dry_run,
            stage: Stage::Evicting,
            handle,
        });
    }

    let mut failures = Vec::new();
    while !evictions.is_empty() {
        let handles: Vec<Handle> = evictions
            .iter()
            .map(|eviction| eviction.handle)
            .chain(deadline.filter(|_| !is_timed_out))
            .collect();

        let (handle, arrival) = session.next(&handles)?;
        // The deadline ends the waits for deletion at once. An eviction that is still being refused
        // fails at its next retry.
        if Some(handle) == deadline {
            is_timed_out = true;
            for eviction in evictions.extract_if(.., |eviction| eviction.is_waiting_for_deletion())
            {
                let name = &eviction.key.name;
                let namespace = &eviction.key.namespace;
                failures.push(Failure::Plain(format!(
                    "error when waiting for pod {name:?} in namespace {namespace:?} to terminate: \
                     context deadline exceeded"
                )));
            }

            // Deleted Pods are waited for together, and so have one error.
            if flags.disable_eviction {
                return Err(Failure::client("context deadline exceeded"));
            }
            continue;
        }

        let Some(index) = evictions.iter().position(|eviction| eviction.handle == handle) else {
            continue;
        };
        let expired_timeout = if is_timed_out { timeout } else { None };
        match advance(session, flags, &mut evictions[index], &arrival, expired_timeout) {
            Ok(true) => {
                evictions.remove(index);
            }
            Ok(false) => {}
            Err(failure) if flags.disable_eviction => return Err(failure),
            Err(failure) => {
                failures.push(Failure::Plain(failure.message()));
                evictions.remove(index);
            }
        }
    }
    Failure::aggregate(failures)
}

/// Prints `evicting pod` and sends the eviction.
fn evict(
    session: &mut Session<'_>,
    flags: &DrainFlags,
    key: &ObjectKey,
    dry_run: DryRun,
) -> Handle {
    if !flags.disable_eviction {
        session.line(&format!("evicting pod {}/{}{}", key.namespace, key.name, dry_run.suffix()));
    }
    // A negative `--grace-period` leaves each Pod its own.
    let grace_period_seconds = flags.grace_period.filter(|&grace| grace >= 0);
    let options = DeleteOptions { grace_period_seconds, ..DeleteOptions::default() };
    let is_delete = flags.disable_eviction;
    let verb = if is_delete { Verb::Delete } else { Verb::Create };

    let mut request = session.request_for(verb, key);
    request.options.dry_run = dry_run == DryRun::Server;
    if !is_delete {
        request = request.part(Subresource::Eviction);
    }
    session.send(request.body(Body::Delete(options)))
}

/// Handles a reply for one eviction. Returns whether the Pod is gone.
fn advance(
    session: &mut Session<'_>,
    flags: &DrainFlags,
    eviction: &mut Eviction,
    arrival: &Arrival,
    expired_timeout: Option<SimDuration>,
) -> Result<bool, Failure> {
    let name = eviction.key.name.clone();
    let namespace = eviction.key.namespace.clone();
    match (&eviction.stage, arrival) {
        (Stage::Evicting, Arrival::Outcome(Err(status)))
            if flags.disable_eviction && !status.is(Reason::NotFound) =>
        {
            return Err(Failure::from_status(status));
        }
        // Deleted Pods are waited for even in a dry run, and even if they were gone before.
        (Stage::Evicting, _) if flags.disable_eviction => {
            read_pod(session, eviction, Stage::Polling)
        }
        (Stage::Evicting, Arrival::Outcome(Err(status))) if status.is(Reason::NotFound) => {
            return Ok(true);
        }
        // Such a namespace takes no evictions, but its Pods are about to be deleted anyway.
        (Stage::Evicting, Arrival::Outcome(Err(status))) if is_namespace_terminating(status) => {
            if eviction.is_terminating {
                read_pod(session, eviction, Stage::Polling);
                return Ok(eviction.dry_run == DryRun::Server);
            }
            session.err_line(&format!(
                "error when evicting pod {name:?} from terminating namespace {namespace:?} (will \
                 retry after {RETRY_DELAY}): {}",
                status.message
            ));
            eviction.stage = Stage::AwaitingRetry;
            eviction.handle = session.timer(RETRY_DELAY);
        }
        // 429 is how the server says that a PodDisruptionBudget forbids the eviction for now.
        (Stage::Evicting, Arrival::Outcome(Err(status))) if status.is(Reason::TooManyRequests) => {
            let message = &status.message;
            session.err_line(&format!(
                "error when evicting pods/{name:?} -n {namespace:?} (will retry after \
                 {RETRY_DELAY}): {message}"
            ));
            eviction.stage = Stage::AwaitingRetry;
            eviction.handle = session.timer(RETRY_DELAY);
        }
        (Stage::Evicting, Arrival::Outcome(Err(status))) => {
            let message =
                format!("error when evicting pods/{name:?} -n {namespace:?}: {}", status.message);
            return Err(Failure::client(message));
        }
        (Stage::AwaitingRetry, _) => read_pod(session, eviction, Stage::Refreshing),
        (Stage::Refreshing, _) => {
            if let Arrival::Outcome(Ok(response)) = arrival
                && let Some(pod) = response.object()
            {
                pod.uid().clone_into(&mut eviction.uid);
                eviction.is_terminating = pod.is_terminating();
            }
            if let Some(timeout) = expired_timeout {
                session
                    .line(&format!("evicting pod {namespace}/{name}{}", eviction.dry_run.suffix()));
                let why = format!("global timeout reached: {timeout}");
                let message = format!("error when evicting pods/{name:?} -n {namespace:?}: {why}");
                return Err(Failure::client(message));
            }
            let key = eviction.key.clone();
            eviction.stage = Stage::Evicting;
            eviction.handle = evict(session, flags, &key, eviction.dry_run);
        }
        (Stage::Evicting, _) if eviction.dry_run == DryRun::Server => return Ok(true),
        // A Pod with another UID is a replacement of the same name, and counts as gone.
        (Stage::Polling, Arrival::Outcome(Ok(response)))
            if response.object().is_some_and(|object| object.uid() == eviction.uid) =>
        {
            let pod = response.object().and_then(Object::get::<Pod>);
            if pod.is_some_and(|pod| is_overdue(pod, flags, session.now())) {
                let limit = flags.skip_wait_for_delete_timeout.unwrap_or(0);
                session.line(&format!(
                    "pod {name:?} has DeletionTimestamp older than {limit} seconds, skipping"
                ));
                return Ok(true);
            }
            eviction.stage = Stage::AwaitingPoll;
            eviction.handle = session.timer(POLL_INTERVAL);
        }
        (Stage::Polling, Arrival::Outcome(Err(status))) if !status.is(Reason::NotFound) => {
            if flags.disable_eviction {
                session.line(&format!("pod/{name} deletion failed"));
                return Err(Failure::from_status(status));
            }

            session.line(&format!("pod/{name} eviction failed"));
            let message = &status.message;
            return Err(Failure::client(format!(
                "error when waiting for pod {name:?} in namespace {namespace:?} to terminate: \
                 {message}"
            )));
        }
        (Stage::Polling, _) => {
            let operation = if flags.disable_eviction { "deleted" } else { "evicted" };
            session.line(&format!("pod/{name} {operation}{}", eviction.dry_run.suffix()));
            return Ok(true);
        }
        (Stage::Evicting | Stage::AwaitingPoll, _) => read_pod(session, eviction, Stage::Polling),
    }
    Ok(false)
}

fn read_pod(session: &mut Session<'_>, eviction: &mut Eviction, stage: Stage) {
    eviction.stage = stage;
    eviction.handle = session.send(session.request_for(Verb::Get, &eviction.key));
}

fn is_namespace_terminating(status: &Status) -> bool {
    let mut causes = status.details.iter().flat_map(|details| &details.causes);
    causes.any(|cause| cause.reason == "NamespaceTerminating")
}
