//! The Kubernetes timers that run for a Pod or a node, so that a face can count them down.

use podlab_cluster::view::ComponentState;
use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::node_lifecycle::health::MONITOR_GRACE;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::SignalSender;
use podlab_model::coordination::Lease;
use podlab_model::core::{Container, Node};
use podlab_model::node::NodeExt;
use podlab_model::time::sim_time;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use crate::is_small;
use crate::recorder::toleration_of;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    pub kind: TimerKind,
    pub ends_at: SimTime,
    /// Whether its event follows within a second. Other timers are only checked every few seconds.
    pub is_exact: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// The grace period of a Pod that is terminating.
    Sigkill,
    /// The back-off of a container in CrashLoopBackOff.
    Restart,
    /// A Pod's toleration of a `NoExecute` taint.
    Eviction,
    /// The time until the node controller stops waiting for a heartbeat.
    NotReady,
    /// The lease of a leader that no longer renews it.
    Lease,
}

impl Timer {
    /// Rounded up. `None` once the timer has expired.
    #[must_use]
    pub fn seconds_left(self, now: SimTime) -> Option<u64> {
        (self.ends_at > now).then(|| self.ends_at.since(now).as_millis().div_ceil(1_000))
    }
}

#[must_use]
pub fn of_pod(cluster: &Cluster, key: &ObjectKey) -> Option<Timer> {
    let object = cluster.object(key)?;
    let pod = object.get::<Pod>().filter(|pod| pod.node().is_some() && !pod.is_terminal())?;

    if let Some(deadline) = &pod.metadata.common().deletion_timestamp {
        // A kubelet that is unreachable never learns of the deletion.
        let timer = sigkill(cluster, pod, sim_time(deadline.0));
        return has_kubelet(cluster, pod.node_name()).then_some(timer);
    }

    let node = cluster.object(&ObjectKey::new(Kind::Node, "", pod.node_name()));
    if let Some(toleration) = node.and_then(|node| toleration_of(node.get::<Node>()?, pod)) {
        let timer = Timer { kind: TimerKind::Eviction, ends_at: toleration.until, is_exact: false };
        return has_controllers(cluster).then_some(timer);
    }
    let timer = Timer { kind: TimerKind::Restart, ends_at: end_of_back_off(pod)?, is_exact: false };
    has_kubelet(cluster, pod.node_name()).then_some(timer)
}

#[must_use]
pub fn of_node(cluster: &Cluster, name: &str) -> Option<Timer> {
    if has_kubelet(cluster, name) || !has_controllers(cluster) {
        return None;
    }
    let node = cluster.object(&ObjectKey::new(Kind::Node, "", name))?;
    node.get::<Node>().filter(|node| node.is_ready())?;

    let lease = cluster.object(&ObjectKey::new(Kind::Lease, "kube-node-lease", name))?;
    let renewed = lease.get::<Lease>()?.spec.as_ref()?.renew_time.as_ref()?.0;
    Some(Timer {
        kind: TimerKind::NotReady,
        ends_at: sim_time(renewed) + MONITOR_GRACE,
        is_exact: false,
    })
}

/// The grace period runs from the stop signal. That comes before the deletion if a probe has failed, and
/// after it if the kubelet has learned of it late.
fn sigkill(cluster: &Cluster, pod: &Pod, deadline: SimTime) -> Timer {
    let seconds = pod.metadata.common().deletion_grace_period_seconds.unwrap_or_default();
    let machine = cluster.node(pod.node_name()).map(|node| &node.machine);
    let sandboxes =
        machine.into_iter().flat_map(|machine| machine.sandboxes_of(pod.metadata.uid()));
    let running =
        sandboxes.flat_map(|sandbox| sandbox.containers.values()).filter(|it| it.exit.is_none());
    let signal =
        running.flat_map(|it| &it.signal_records).find(|it| it.sender == SignalSender::Runtime);

    // A preStop hook uses up part of the grace period, and may extend it by two seconds.
    let has_hook =
        |it: &Container| it.lifecycle.as_ref().is_some_and(|hooks| hooks.pre_stop.is_some());
    let signal = signal.filter(|_| !pod.spec.containers.iter().any(has_hook));
    let ends_at =
        signal.map_or(deadline, |it| it.at + SimDuration::from_secs(seconds.unsigned_abs()));
    let is_as_planned =
        ends_at.since(deadline) + deadline.since(ends_at) <= SimDuration::from_secs(1);
    Timer { kind: TimerKind::Sigkill, ends_at, is_exact: signal.is_some() && is_as_planned }
}

fn has_kubelet(cluster: &Cluster, node: &str) -> bool {
    let is_stopped = |it: &ComponentState| {
        it.component == ComponentName::Kubelet && *it.node == *node && !it.is_up
    };
    // The list of components is too long to make for each node of a large cluster.
    let is_stopped = || is_small(cluster) && cluster.components().iter().any(is_stopped);
    cluster.is_on(node) && !cluster.is_partitioned(node) && !is_stopped()
}

/// Without a quorum no controller can write, so the timers of nodes lead to nothing.
fn has_controllers(cluster: &Cluster) -> bool {
    cluster.etcd_summary().has_quorum()
}

/// The API has the length of a back-off only in its message: `back-off 20s restarting failed …`.
fn end_of_back_off(pod: &Pod) -> Option<SimTime> {
    pod.container_statuses().iter().find_map(|status| {
        let message = status.state.as_ref()?.waiting.as_ref()?.message.as_deref()?;
        let length = SimDuration::parse(message.strip_prefix("back-off ")?.split(' ').next()?)?;
        let ended = status.last_state.as_ref()?.terminated.as_ref()?.finished_at.as_ref()?;
        Some(sim_time(ended.0) + length)
    })
}
