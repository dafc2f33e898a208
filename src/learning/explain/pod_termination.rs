//! How a Pod was terminated, event by event: deletion, endpoint removal, preStop hook, signals,
//! exits, lost requests. Read from the causal trace, the nodes and the network.

use std::ops::RangeInclusive;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{Cause, SimDuration, SimTime, Sort, SortedMap};
use podlab_machine::{LogLine, Signal, SignalOutcome, SignalRecord, SignalSender};
use podlab_model::{Kind, ObjectKey};

use super::timed_event::TimedEvent;
use super::{Actor, CauseDetail};

/// Only this many of the newest causes are read.
const CAUSES_MAX: usize = 200_000;
/// With more nodes than this only the first, the last and those of the clients are listed.
const NODES_SHOWN_MAX: usize = 4;
/// For this long after the end of a Pod, lost requests are attributed to it.
const LOST_REQUEST_WINDOW: SimDuration = SimDuration::from_secs(3);

/// The termination of a Pod, or of a container that is restarted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PodTermination {
    pub pod: ObjectKey,
    /// The node; empty before its kubelet has reacted.
    pub node: Arc<str>,
    pub started_at: SimTime,
    /// `None` while it goes on.
    pub ended_at: Option<SimTime>,
    /// The events, oldest first.
    pub moments: Vec<TimedEvent<TerminationEvent>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TerminationEvent {
    /// The Pod was deleted through the API.
    Deleted {
        by: Arc<str>,
    },
    /// The kubelet ends a Pod that was not deleted, or whose object is gone. With its reason.
    EndedByKubelet(Arc<str>),
    Stopping {
        container: Arc<str>,
        /// The reason and the grace period.
        message: Arc<str>,
        deadline: Option<SimTime>,
    },
    /// New connections are no longer sent to the Pod.
    EndpointRemoved {
        service: Arc<str>,
        /// The node whose kube-proxy has updated its rules; empty for the EndpointSlice itself.
        by: Arc<str>,
    },
    /// The preStop hook of this container has started.
    PreStopStarted(Arc<str>),
    /// The preStop hook of this container has ended. The [verb](CauseDetail::verb) says how.
    PreStopEnded(Arc<str>, &'static str),
    Signalled(Arc<str>, SignalRecord),
    LogLine(Arc<str>, Arc<str>),
    /// A process ended that is not PID 1 of its container.
    ProcessEnded {
        pid: u32,
        command: Arc<str>,
        code: i32,
    },
    Exited {
        container: Arc<str>,
        code: i32,
        /// `Completed`, `Error`, `OOMKilled`…
        reason: &'static str,
    },
    /// Requests that were sent in this second and lost.
    RequestsLost {
        client: Arc<str>,
        count: u64,
    },
    /// The kubelet removed the Pod from the API.
    RemovedFromApi,
}

impl TerminationEvent {
    /// Whether two events can be shown as one: a shell loop with `sleep` has many children that end
    /// in the same way.
    #[must_use]
    pub fn is_repeat_of(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::ProcessEnded { command, code, .. },
                Self::ProcessEnded { command: other_command, code: other_code, .. },
            ) => command == other_command && code == other_code,
            _ => false,
        }
    }

    /// Whether the whole Pod ends, and not only one of its containers.
    fn ends_pod(&self) -> bool {
        matches!(self, Self::Deleted { .. } | Self::EndedByKubelet(_))
    }

    /// Whether this is an exit whose container is not filled in yet.
    fn is_unattributed_exit(&self) -> bool {
        matches!(self, Self::Exited { container, .. } if container.is_empty())
    }

    /// The order of events at the same instant, causes first: a signal, the end of a child that the
    /// shell waited for, the output of the shell, its exit.
    fn rank(&self) -> u8 {
        match self {
            Self::Deleted { .. } | Self::EndedByKubelet(_) => 0,
            Self::Stopping { .. } | Self::EndpointRemoved { .. } => 1,
            Self::PreStopStarted(_) | Self::PreStopEnded(..) => 2,
            Self::Signalled(..) => 3,
            Self::ProcessEnded { .. } => 4,
            Self::LogLine(..) => 5,
            Self::Exited { .. } => 6,
            Self::RequestsLost { .. } | Self::RemovedFromApi => 7,
        }
    }
}

impl PodTermination {
    #[must_use]
    pub fn last_event_at(&self) -> SimTime {
        self.moments.last().map_or(self.started_at, |event| event.at)
    }

    #[must_use]
    pub fn deadline(&self) -> Option<SimTime> {
        let deadlines = self.moments.iter().filter_map(|event| match event.what {
            TerminationEvent::Stopping { deadline, .. } => deadline,
            _ => None,
        });
        deadlines.max()
    }

    /// When the kubelet sent the first `SIGKILL`.
    #[must_use]
    pub fn killed_at(&self) -> Option<SimTime> {
        self.moments.iter().find(|event| event.is_kill()).map(|event| event.at)
    }

    #[must_use]
    pub fn lost_requests(&self) -> u64 {
        let counts = self.moments.iter().map(|event| match event.what {
            TerminationEvent::RequestsLost { count, .. } => count,
            _ => 0,
        });
        counts.sum()
    }

    /// From its start to its end, or without an end while it goes on.
    fn span(&self) -> RangeInclusive<SimTime> {
        self.started_at..=self.ended_at.unwrap_or(SimTime::MAX)
    }

    fn push(&mut self, at: SimTime, what: TerminationEvent) {
        self.moments.push(TimedEvent { at, what });
    }
}

impl TimedEvent<TerminationEvent> {
    /// Whether this is the `SIGKILL` of the kubelet.
    #[must_use]
    pub fn is_kill(&self) -> bool {
        self.runtime_signal() == Some(Signal::Kill)
    }

    /// Whether this is the stop signal of the kubelet.
    #[must_use]
    pub fn is_stop(&self) -> bool {
        self.runtime_signal().is_some_and(|signal| signal != Signal::Kill)
    }

    /// The signal, if this is one that the container runtime has sent.
    fn runtime_signal(&self) -> Option<Signal> {
        let TerminationEvent::Signalled(_, record) = &self.what else { return None };
        (record.sender == SignalSender::Runtime).then_some(record.signal)
    }

    /// Whether a signal was ignored, or waits for a command of the shell to end.
    #[must_use]
    pub fn is_unhandled_signal(&self) -> bool {
        let TerminationEvent::Signalled(_, record) = &self.what else { return false };
        matches!(
            record.outcome,
            SignalOutcome::IgnoredByPidOne
                | SignalOutcome::Ignored
                | SignalOutcome::WaitsForCommand { .. }
        )
    }
}

/// The terminations that the trace still holds, the newest first.
#[must_use]
pub fn pod_terminations(cluster: &Cluster) -> Vec<PodTermination> {
    let mut terminations = terminations_in_trace(cluster);
    for termination in &mut terminations {
        add_container_events(cluster, termination);
        add_endpoint_removals(cluster, termination);
        add_lost_requests(cluster, termination);
        termination.moments.stable_sort_by_key(|event| (event.at, event.what.rank()));
    }

    terminations.stable_sort_by_key(|termination| termination.started_at);
    terminations.reverse();
    terminations
}

/// The terminations in the causal trace, without the events of processes and of the network.
fn terminations_in_trace(cluster: &Cluster) -> Vec<PodTermination> {
    let trace = cluster.trace();

    let mut done = Vec::new();
    let mut open: SortedMap<String, PodTermination> = SortedMap::new();
    for (id, cause) in trace.iter_from(trace.len().saturating_sub(CAUSES_MAX)) {
        let Some(detail) = trace.detail::<CauseDetail>(id) else { continue };
        let Some((path, container)) = split_pod_path(&cause.object) else { continue };
        let Some(what) = termination_event(cause, detail, container) else { continue };

        let begins = what.ends_pod() || matches!(what, TerminationEvent::Stopping { .. });
        let is_last = what == TerminationEvent::RemovedFromApi;
        let mut termination = match open.remove(path) {
            Some(termination) => termination,
            None => {
                // A late event whose beginning is no longer in the trace is dropped.
                let Some(pod) = ObjectKey::from_path(path).filter(|_| begins) else { continue };
                PodTermination {
                    pod,
                    node: Arc::default(),
                    started_at: cause.at,
                    ended_at: None,
                    moments: Vec::new(),
                }
            }
        };

        if let Actor::Kubelet { node } = Actor::named(&cause.actor) {
            termination.node = node.into();
        }
        termination.push(cause.at, what);

        // The restart of a container ends with its exit; the Pod stays in the API.
        let is_restart = !termination.moments.iter().any(|event| event.what.ends_pod());
        let is_exit = matches!(detail, CauseDetail::ContainerExited { .. });
        let is_over = is_last || is_restart && is_exit;
        if is_over {
            termination.ended_at = Some(cause.at);
            done.push(termination);
        } else {
            open.insert(path.to_owned(), termination);
        }
    }

    done.extend(open.into_values());
    done
}

/// `pods/shop/web-1/nginx` as the path of the Pod and the container.
#[must_use]
pub fn split_pod_path(object: &str) -> Option<(&str, &str)> {
    let rest = object.strip_prefix("pods/")?;
    let mut slashes = rest.match_indices('/').map(|(at, _)| at + "pods/".len());
    slashes.next()?;
    Some(slashes.next().map_or((object, ""), |at| (&object[..at], &object[at + 1..])))
}

/// `None` for a cause that is no part of a termination.
fn termination_event(
    cause: &Cause,
    detail: &CauseDetail,
    container: &str,
) -> Option<TerminationEvent> {
    let container: Arc<str> = container.into();
    let is_kubelet = matches!(Actor::named(&cause.actor), Actor::Kubelet { .. });
    Some(match detail {
        // The final delete of the kubelet only removes the object; it begins nothing.
        CauseDetail::Deleted | CauseDetail::Evicted if !is_kubelet => {
            TerminationEvent::Deleted { by: Arc::clone(&cause.actor) }
        }
        CauseDetail::PodEnded { .. } | CauseDetail::PodGone => {
            TerminationEvent::EndedByKubelet(Arc::clone(&cause.text))
        }
        CauseDetail::ContainerStopping { grace_seconds, .. } => {
            let deadline = Some(cause.at + SimDuration::from_secs(*grace_seconds));
            TerminationEvent::Stopping { container, message: Arc::clone(&cause.text), deadline }
        }
        CauseDetail::PreStopStarted => TerminationEvent::PreStopStarted(container),
        CauseDetail::PreStopEnded
        | CauseDetail::PreStopFailed { .. }
        | CauseDetail::PreStopCutShort { .. } => {
            TerminationEvent::PreStopEnded(container, detail.verb())
        }
        // `add_container_events` fills in the container.
        CauseDetail::ContainerExited { code, reason } => {
            TerminationEvent::Exited { container: Arc::default(), code: *code, reason }
        }
        CauseDetail::RemovedFromApi => TerminationEvent::RemovedFromApi,
        _ => return None,
    })
}

/// Adds signals, log lines and exits of processes.
fn add_container_events(cluster: &Cluster, termination: &mut PodTermination) {
    let span = termination.span();
    let Some(node) = cluster.node(&termination.node) else { return };

    let mut moments = Vec::new();
    for known in node.machine.termination_records(&termination.pod.namespace, &termination.pod.name)
    {
        let name = &known.container;
        let exit = known.exit.as_ref().filter(|exit| span.contains(&exit.at));
        let touched =
            known.signal_records.iter().any(|record| span.contains(&record.at)) || exit.is_some();
        if !touched {
            continue;
        }

        for record in known.signal_records.iter().filter(|record| span.contains(&record.at)) {
            moments.push(TimedEvent {
                at: record.at,
                what: TerminationEvent::Signalled(Arc::clone(name), record.clone()),
            });
        }
        for line in known.lines.iter().filter(|line| span.contains(&line.at)) {
            moments.push(TimedEvent { at: line.at, what: log_line(name, line) });
        }
        // Processes that end with their container are not listed one by one.
        for removed in known.process_exits.iter().filter(|removed| {
            span.contains(&removed.at) && exit.is_none_or(|exit| exit.at != removed.at)
        }) {
            let what = TerminationEvent::ProcessEnded {
                pid: removed.pid,
                command: Arc::clone(&removed.command),
                code: removed.code,
            };
            moments.push(TimedEvent { at: removed.at, what });
        }

        // The kubelet reports an exit later than it happens, and the trace does not name the
        // container.
        if let Some(exit) = exit {
            let mut later = termination.moments.iter_mut().filter(|event| event.at >= exit.at);
            if let Some(event) = later.find(|event| event.what.is_unattributed_exit()) {
                let reason = exit.reason.as_str();
                *event = TimedEvent {
                    at: exit.at,
                    what: TerminationEvent::Exited {
                        container: Arc::clone(name),
                        code: exit.code,
                        reason,
                    },
                };
            }
        }
    }
    termination.moments.extend(moments);
}

fn log_line(container: &Arc<str>, line: &LogLine) -> TerminationEvent {
    TerminationEvent::LogLine(Arc::clone(container), Arc::clone(&line.text))
}

/// Adds when the Pod left each EndpointSlice, and when each node stopped sending to it.
fn add_endpoint_removals(cluster: &Cluster, termination: &mut PodTermination) {
    let network = cluster.network();
    let clients: Vec<Arc<str>> =
        cluster.loads().iter().filter_map(|load| cluster.node_of(&load.spec)).collect();

    for removed in network.removed_endpoints() {
        let (namespace, service) = &removed.service;
        let is_own =
            *removed.pod == *termination.pod.name && **namespace == *termination.pod.namespace;
        if !is_own || !termination.span().contains(&removed.at) {
            continue;
        }
        termination.push(removed.at, endpoint_removed(service, ""));

        // Each kube-proxy follows in its own time. Until then its node still sends to the Pod.
        let nodes = cluster.nodes().iter().filter(|node| node.is_on);
        let mut programmed: Vec<_> = nodes
            .filter_map(|node| {
                Some((network.removal_programmed_at(&node.name, removed)?, &node.name))
            })
            .collect();
        programmed.stable_sort();

        let count = programmed.len();
        for (index, (at, node)) in programmed.into_iter().enumerate() {
            let is_first_or_last = index == 0 || index + 1 == count;
            if count <= NODES_SHOWN_MAX || is_first_or_last || clients.contains(node) {
                termination.push(at, endpoint_removed(service, node));
            }
        }
    }
}

fn endpoint_removed(service: &Arc<str>, by: &str) -> TerminationEvent {
    TerminationEvent::EndpointRemoved { service: Arc::clone(service), by: by.into() }
}

/// Adds the requests that clients lost meanwhile. They are counted by the second, and not by Pod.
fn add_lost_requests(cluster: &Cluster, termination: &mut PodTermination) {
    let from = termination.started_at.as_secs();
    let to = termination
        .ended_at
        .map_or(u64::MAX, |ended_at| (ended_at + LOST_REQUEST_WINDOW).as_secs());

    for load in cluster.loads() {
        for (second, stats) in load.seconds() {
            let count = stats.lost();
            if count > 0 && (from..=to).contains(&second) {
                let at = SimTime::from_secs(second).max(termination.started_at);
                let client = Arc::clone(&load.spec.name);
                termination.push(at, TerminationEvent::RequestsLost { client, count });
            }
        }
    }
}

/// The termination to compare with that of `pod`: of the same Pod, else of a Pod of the same
/// workload (by its name), else the newest.
#[must_use]
pub fn counterpart<'a>(
    terminations: &'a [PodTermination],
    pod: &ObjectKey,
) -> Option<&'a PodTermination> {
    let same = terminations.iter().find(|termination| termination.pod == *pod);
    same.or_else(|| terminations.iter().find(|other| are_related(&other.pod, pod)))
        .or(terminations.first())
}

/// Whether two Pods have the same name up to its last hyphen, as those of one workload do.
fn are_related(one: &ObjectKey, other: &ObjectKey) -> bool {
    let [one_stem, other_stem] =
        [one, other].map(|key| key.name.rsplit_once('-').map_or(&*key.name, |(stem, _)| stem));
    one.kind == Kind::Pod && one_stem == other_stem
}
