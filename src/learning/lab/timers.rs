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
        let timer = Timer { kind: TimerKind::Sigkill, ends_at: sim_time(deadline.0) };
        return Some(timer).filter(|_| !is_silent(cluster, pod.node_name()));
    }

    let node = cluster.object(&ObjectKey::new(Kind::Node, "", pod.node_name()));
    if let Some(toleration) = node.and_then(|node| toleration_of(node.get::<Node>()?, pod)) {
        return Some(Timer { kind: TimerKind::Eviction, ends_at: toleration.until });
    }
    Some(Timer { kind: TimerKind::Restart, ends_at: end_of_back_off(pod)? })
}

#[must_use]
pub fn of_node(cluster: &Cluster, name: &str) -> Option<Timer> {
    if !is_silent(cluster, name) {
        return None;
    }
    let node = cluster.object(&ObjectKey::new(Kind::Node, "", name))?;
    node.get::<Node>().filter(|node| node.is_ready())?;

    let lease = cluster.object(&ObjectKey::new(Kind::Lease, "kube-node-lease", name))?;
    let renewed = lease.get::<Lease>()?.spec.as_ref()?.renew_time.as_ref()?.0;
    Some(Timer { kind: TimerKind::NotReady, ends_at: sim_time(renewed) + MONITOR_GRACE })
}

fn is_silent(cluster: &Cluster, node: &str) -> bool {
    !cluster.is_on(node) || cluster.is_partitioned(node)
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
