//! The Kubernetes timers that run for a Pod or a node, so that a face can count them down.

use podlab_cluster::Cluster;
use podlab_controllers::node_lifecycle::health::MONITOR_GRACE;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::coordination::Lease;
use podlab_model::core::Node;
use podlab_model::node::NodeExt;
use podlab_model::time::sim_time;
use podlab_model::{Kind, Meta, ObjectKey, Pod};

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
        // After a preStop hook that takes up the whole grace period, it waits two more seconds.
        let has_hook = pod
            .spec
            .containers
            .iter()
            .any(|it| it.lifecycle.as_ref().is_some_and(|hooks| hooks.pre_stop.is_some()));
        let timer =
            Timer { kind: TimerKind::Sigkill, ends_at: sim_time(deadline.0), is_exact: !has_hook };
        return Some(timer).filter(|_| has_kubelet(cluster, pod.node_name()));
    }

    let node = cluster.object(&ObjectKey::new(Kind::Node, "", pod.node_name()));
    if let Some(toleration) = node.and_then(|node| toleration_of(node.get::<Node>()?, pod)) {
        let timer = Timer { kind: TimerKind::Eviction, ends_at: toleration.until, is_exact: false };
        return Some(timer).filter(|_| has_controllers(cluster));
    }
    let timer = Timer { kind: TimerKind::Restart, ends_at: end_of_back_off(pod)?, is_exact: false };
    Some(timer).filter(|_| has_kubelet(cluster, pod.node_name()))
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

fn has_kubelet(cluster: &Cluster, node: &str) -> bool {
    cluster.is_on(node) && !cluster.is_partitioned(node)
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
