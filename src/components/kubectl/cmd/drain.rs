//! `kubectl drain`: cordons a node, then evicts its Pods concurrently.
//!
//! Source: `kubectl/pkg/drain/`, `kubectl/pkg/cmd/drain/drain.go`.

use podlab_apiserver::{Body, DeleteOptions, Reason, Subresource, Verb};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, time, well_known};

use super::cordon;
use crate::failure::Failure;
use crate::flags::{Args, Ignored, Text, flags};
use crate::journal::{Arrival, Handle};
use crate::output::{DryRun, DryRunFlag};
use crate::session::Session;

/// The delay before a rejected eviction is retried (`EvictErrorRetryDelay`).
const RETRY_DELAY: SimDuration = SimDuration::from_secs(5);
/// How often kubectl checks whether a Pod is gone.
const POLL_INTERVAL: SimDuration = SimDuration::from_secs(1);

const STORAGE_FATAL: &str = "Pods with local storage (use --delete-emptydir-data to override)";
const STORAGE_WARNING: &str = "deleting Pods with local storage";
const UNMANAGED_FATAL: &str = "Pods that declare no controller (use --force to override)";
const UNMANAGED_WARNING: &str = "deleting Pods that declare no controller";
const DAEMON_FATAL: &str = "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)";
const DAEMON_WARNING: &str = "ignoring DaemonSet-managed Pods";

flags! {
    pub(crate) struct DrainFlags {
        args: Args,
        selector: Text as 'l',
        force: bool,
        ignore_daemonsets: bool,
        delete_emptydir_data: bool,
        disable_eviction: bool,
        grace_period: Option<i64>,
        timeout: Option<SimDuration>,
        pod_selector: Text,
        skip_wait_for_delete_timeout: Option<i64>,
        _chunk_size: Ignored<Option<i64>>,
        dry_run: DryRunFlag,
    }
}

pub(crate) fn run(session: &mut Session<'_>, flags: &DrainFlags) -> Result<(), Failure> {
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
                let message = aggregate_message(failure);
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

    if fatal.is_empty() {
        return Ok(());
    }
    // Nested lists of errors are printed one to a line, without `error: `.
    let flat = fatal.into_iter().flat_map(|failure| match failure {
        Failure::Aggregate(failures) => failures,
        other => vec![other],
    });
    let lines: Vec<String> = flat.map(|failure| failure.message()).collect();
    Err(Failure::Plain(lines.join("\n")))
}

/// One error as it is, several in brackets.
fn aggregate_message(failure: &Failure) -> String {
    match failure {
        Failure::Aggregate(failures) => {
            format!("[{}]", failures.iter().map(Failure::message).collect::<Vec<_>>().join(", "))
        }
        other => other.message(),
    }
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
    let pending = pods_to_evict(session, flags, node, false)?;
    if !pending.is_empty() {
        let message = aggregate_message(&failure);
        session.err_line(&format!(
            "There are pending pods in node {node:?} when an error occurred: {message}"
        ));
        for pod in &pending {
            session.err_line(&format!("pod/{}", pod.metadata.name()));
        }
    }
    Err(failure)
}

/// The verdict of the drain filters on a Pod.
enum DrainAction {
    Evict,
    EvictWithWarning(&'static str),
    SkipWithWarning(&'static str),
    Skip,
    Error(&'static str),
}

type PodsByReason = SortedMap<&'static str, Vec<String>>;

/// Lists the node's Pods and applies the filters. Fails if any Pod needs a flag that is not given.
fn pods_to_evict(
    session: &mut Session<'_>,
    flags: &DrainFlags,
    node: &str,
    print_warnings: bool,
) -> Result<Vec<Pod>, Failure> {
    let fields = format!("spec.nodeName={node}");
    let labels = flags.pod_selector.or_empty();
    let list = session.list(Kind::Pod, "", labels, &fields)?;

    let mut to_evict = Vec::new();
    let mut warned = PodsByReason::new();
    let mut refused = PodsByReason::new();
    for pod in list.items.iter().filter_map(Object::get::<Pod>) {
        let name = format!("{}/{}", pod.metadata.namespace(), pod.metadata.name());
        match drain_action(pod, flags, session.now()) {
            DrainAction::Evict => to_evict.push(Pod::clone(pod)),
            DrainAction::EvictWithWarning(why) => {
                warned.entry(why).or_default().push(name);
                to_evict.push(Pod::clone(pod));
            }
            DrainAction::SkipWithWarning(why) => warned.entry(why).or_default().push(name),
            DrainAction::Skip => {}
            DrainAction::Error(why) => refused.entry(why).or_default().push(name),
        }
    }

    // One Pod that cannot be deleted keeps all others on the node, too.
    Failure::aggregate(
        format_groups(&refused)
            .into_iter()
            .map(|message| Failure::client(format!("cannot delete {message}")))
            .collect(),
    )?;

    let warnings = format_groups(&warned);
    if !warnings.is_empty() && print_warnings {
        session.warn(&warnings.join("; "));
    }
    Ok(to_evict)
}

/// One message for each reason, with the Pods that it applies to.
fn format_groups(list: &PodsByReason) -> Vec<String> {
    // In the order of the filters.
    let known = [
        STORAGE_FATAL,
        UNMANAGED_FATAL,
        DAEMON_FATAL,
        STORAGE_WARNING,
        UNMANAGED_WARNING,
        DAEMON_WARNING,
    ];
    let message = known
        .iter()
        .filter_map(|why| list.get(why).map(|pods| format!("{why}: {}", pods.join(", "))));
    message.collect()
}

fn drain_action(pod: &Pod, flags: &DrainFlags, now: SimTime) -> DrainAction {
    // The API server cannot delete a static Pod; the kubelet would only mirror it again.
    if pod.metadata.annotation(well_known::MIRROR_POD_ANNOTATION).is_some() {
        return DrainAction::Skip;
    }
    if is_overdue(pod, flags, now) {
        return DrainAction::Skip;
    }
    // A finished Pod has nothing left to lose, so no further filter applies.
    if pod.is_terminal() {
        return DrainAction::Evict;
    }
    let controller = pod.metadata.controller();
    // Such a Pod is never evicted: it tolerates the cordon, so it would come back at once.
    if controller.is_some_and(|owner| owner.kind == "DaemonSet") {
        return if flags.ignore_daemonsets {
            DrainAction::SkipWithWarning(DAEMON_WARNING)
        } else {
            DrainAction::Error(DAEMON_FATAL)
        };
    }

    // The data of an `emptyDir` is lost with its Pod.
    let has_storage = pod.spec.volumes.iter().flatten().any(|volume| volume.empty_dir.is_some());
    if has_storage && !flags.delete_emptydir_data {
        return DrainAction::Error(STORAGE_FATAL);
    }
    // Nothing recreates a Pod that has no controller, so evicting it takes `--force`.
    match (controller.is_some(), flags.force) {
        (true, _) if has_storage => DrainAction::EvictWithWarning(STORAGE_WARNING),
        (true, _) => DrainAction::Evict,
        (false, true) => DrainAction::EvictWithWarning(UNMANAGED_WARNING),
        (false, false) => DrainAction::Error(UNMANAGED_FATAL),
    }
}

/// Whether the Pod should have been gone longer ago than `--skip-wait-for-delete-timeout`. Source:
/// `shouldSkipPod`.
fn is_overdue(pod: &Pod, flags: &DrainFlags, now: SimTime) -> bool {
    let limit = flags.skip_wait_for_delete_timeout.unwrap_or(0);
    let due = pod.metadata.common().deletion_timestamp.as_ref();
    limit > 0 && due.is_some_and(|due| time::timestamp(now).as_second() - due.0.as_second() > limit)
}

/// The progress of one eviction.
enum Stage {
    Evicting,
    AwaitingRetry,
    Polling,
    AwaitingPoll,
}

/// An eviction in progress; `handle` is the request or timer that it waits for.
struct Eviction {
    key: ObjectKey,
    uid: String,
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
    let timeout = flags.timeout.filter(|duration| *duration != SimDuration::ZERO);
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
                failures.push(Failure::client(format!(
                    "error when waiting for pod {name:?} in namespace {namespace:?} to terminate: \
                     context deadline exceeded"
                )));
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
            Err(failure) => {
                failures.push(failure);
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
    session.line(&format!("evicting pod {}/{}{}", key.namespace, key.name, dry_run.suffix()));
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
        (Stage::Evicting, Arrival::Outcome(Err(status))) if status.is(Reason::NotFound) => {
            return Ok(true);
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
        (Stage::AwaitingRetry, _) => {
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
                return Ok(true);
            }
            eviction.stage = Stage::AwaitingPoll;
            eviction.handle = session.timer(POLL_INTERVAL);
        }
        (Stage::Polling, Arrival::Outcome(Err(status))) if !status.is(Reason::NotFound) => {
            let message = &status.message;
            return Err(Failure::client(format!(
                "error when waiting for pod {name:?} in namespace {namespace:?} to terminate: \
                 {message}"
            )));
        }
        (Stage::Polling, _) => {
            let operation = if flags.disable_eviction { "deleted" } else { "evicted" };
            session.line(&format!("pod/{name} {operation}"));
            return Ok(true);
        }
        (Stage::Evicting | Stage::AwaitingPoll, _) => {
            let request = session.request(Verb::Get, eviction.key.kind, &namespace).named(name);
            eviction.stage = Stage::Polling;
            eviction.handle = session.send(request);
        }
    }
    Ok(false)
}
