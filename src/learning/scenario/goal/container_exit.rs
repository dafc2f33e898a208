//! How containers exited. etcd forgets a Pod that is gone, but goals about a graceful shutdown need
//! its exit code.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_model::cel::value::{Any, List, Map, count, flag, number, text};
use podlab_model::core::{ContainerState, ContainerStateTerminated};
use podlab_model::selector::Labels;
use podlab_model::{Meta, ObjectKey, Pod, time};

use super::call::PodFilter;
use crate::failure::workload_of;

const LOG_LINES_KEPT: usize = 50;

/// The exit of a container.
#[derive(Clone, Debug)]
pub(crate) struct ContainerExit {
    pub namespace: Arc<str>,
    pub pod: Arc<str>,
    pub container: Arc<str>,
    pub labels: Arc<Labels>,
    pub code: i32,
    /// `Completed`, `Error`, `OOMKilled`.
    pub reason: Arc<str>,
    /// `finishedAt` of the container status (whole seconds).
    pub at: SimTime,
    /// When the deletion of its Pod was requested; `None` when the container exited without one.
    pub deletion_requested_at: Option<SimTime>,
}

/// All container exits, in the order in which they were observed. They stay after the Pod is gone.
#[derive(Clone, Debug, Default)]
pub(crate) struct ContainerExits {
    all: Vec<Arc<ContainerExit>>,
    /// The end of the log of each exit in `all`.
    logs: Vec<Arc<str>>,
    /// The workload of the Pod of each exit in `all`.
    workloads: Vec<ObjectKey>,
    /// UID of the Pod, container and restart count of each exit in `all`.
    known: SortedSet<(Arc<str>, Arc<str>, i32)>,
}

impl ContainerExit {
    /// Time from the deletion request to the exit.
    #[must_use]
    pub(crate) fn took(&self) -> Option<SimDuration> {
        self.deletion_requested_at.map(|deletion_requested_at| self.at.since(deletion_requested_at))
    }

    pub(super) fn matches(&self, namespace: &str, pods: &PodFilter) -> bool {
        pods.matches(&self.pod, &self.labels)
            && (namespace.is_empty() || *self.namespace == *namespace)
    }

    fn to_value(&self, log: &str, arrived_at: SimTime) -> Any {
        let labels = self.labels.iter().map(|(key, value)| (key.clone(), text(value.as_str())));
        let seconds = self.took().map_or_else(|| number(-1), |took| count(took.as_secs()));
        let fields = [
            ("namespace", text(&*self.namespace)),
            ("pod", text(&*self.pod)),
            ("container", text(&*self.container)),
            ("labels", Box::new(Map::new(labels)) as Any),
            ("code", number(i64::from(self.code))),
            ("reason", text(&*self.reason)),
            ("deleted", flag(self.deletion_requested_at.is_some())),
            ("seconds", seconds),
            ("log", text(log)),
            ("ended", count(self.at.as_secs())),
            ("at", count(self.at.since(arrived_at).as_secs())),
        ];
        Box::new(Map::new(fields.map(|(name, value)| (name.to_owned(), value))))
    }
}

/// The fields of a container exit in goals.
pub(super) const FIELDS: &[&str] = &[
    "namespace",
    "pod",
    "container",
    "labels",
    "code",
    "reason",
    "deleted",
    "seconds",
    "log",
    "ended",
    "at",
];

impl ContainerExits {
    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &Arc<ContainerExit>> {
        self.all.iter()
    }

    pub(crate) fn with_workloads(
        &self,
    ) -> impl DoubleEndedIterator<Item = (&Arc<ContainerExit>, &ObjectKey)> {
        self.all.iter().zip(&self.workloads)
    }

    /// The value of `exits()`.
    pub(super) fn to_value(&self, namespace: &str, pods: &PodFilter, arrived_at: SimTime) -> Any {
        let exits =
            self.all.iter().zip(&self.logs).filter(|(exit, _)| exit.matches(namespace, pods));
        Box::new(List::new(exits.map(|(exit, log)| exit.to_value(log, arrived_at))))
    }

    /// Records the exits in a Pod's status; returns whether there were new ones.
    pub(super) fn record_exits(&mut self, pod: &Pod, cluster: &Cluster) -> bool {
        if pod.status.has_no_exits() {
            return false;
        }

        let before = self.all.len();
        for status in pod.container_statuses() {
            // `lastState` is that of the run before the last restart.
            let last = terminated(status.last_state.as_ref());
            if let Some(ended) = last {
                self.add(pod, &status.name, status.restart_count.wrapping_sub(1), ended, cluster);
            }
            if let Some(ended) = terminated(status.state.as_ref()) {
                self.add(pod, &status.name, status.restart_count, ended, cluster);
            }
        }

        self.all.len() != before
    }

    fn add(
        &mut self,
        pod: &Pod,
        container: &str,
        attempt: i32,
        ended: &ContainerStateTerminated,
        cluster: &Cluster,
    ) {
        let meta = &pod.metadata;
        // The first report counts: an exit before the deletion of the Pod is not due to the
        // deletion.
        if !self.known.insert((Arc::from(meta.uid()), Arc::from(container), attempt)) {
            return;
        }

        let at = ended.finished_at.as_ref().map_or(SimTime::ZERO, |at| time::sim_time(at.0));
        let deletion_requested_at =
            deletion_requested_at(pod).filter(|deletion_requested_at| at >= *deletion_requested_at);

        self.logs.push(last_lines(cluster, pod, container).into());
        self.workloads.push(workload_of(pod));
        self.all.push(Arc::new(ContainerExit {
            namespace: meta.namespace().into(),
            pod: meta.name().into(),
            container: container.into(),
            labels: Arc::new(meta.common().labels.clone().unwrap_or_default()),
            code: ended.exit_code,
            reason: ended.reason.as_deref().unwrap_or_default().into(),
            at,
            deletion_requested_at,
        }));
    }
}

/// Of the instance of a container that has ended last. There are none if its machine has lost it.
fn last_lines(cluster: &Cluster, pod: &Pod, container: &str) -> String {
    let Some(node) = cluster.node(pod.node_name()) else { return String::new() };
    let sandbox =
        super::resolver::sandbox_of(&node.machine, pod.metadata.namespace(), pod.metadata.name());
    let instances = node
        .machine
        .containers()
        .filter(|it| Some(it.sandbox) == sandbox && *it.config.name == *container);
    let ended = instances.filter(|it| it.exit.is_some()).max_by_key(|it| it.config.attempt);

    let newest_first = ended.into_iter().flat_map(|it| it.log.lines().rev()).take(LOG_LINES_KEPT);
    Vec::from_iter(newest_first).into_iter().rev().flat_map(|line| [&*line.text, "\n"]).collect()
}

fn terminated(state: Option<&ContainerState>) -> Option<&ContainerStateTerminated> {
    state?.terminated.as_ref()
}

/// `deletionTimestamp` is the end of the grace period, so the request was that much earlier.
fn deletion_requested_at(pod: &Pod) -> Option<SimTime> {
    let deletion = time::sim_time(pod.metadata.common().deletion_timestamp.as_ref()?.0);
    let grace = u64::try_from(pod.metadata.common().deletion_grace_period_seconds.unwrap_or(0))
        .unwrap_or(0);
    Some(deletion.saturating_sub(SimDuration::from_secs(grace)))
}
