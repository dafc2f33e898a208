//! Events in the cluster that may make an unschedulable Pod schedulable.
//!
//! Models `pkg/scheduler/framework/events.go` and the queueing hints of the plugins.

use std::sync::Arc;

use podlab_model::{Kind, Object};

use crate::node_info::NodeInfo;
use crate::pod_info::PodInfo;

/// A change in the cluster that may make a Pod schedulable.
#[derive(Clone, Debug)]
pub enum ClusterEvent {
    NodeAdded(Arc<NodeInfo>),
    /// Before and after. The Pods of the node are left out.
    NodeUpdated(Arc<NodeInfo>, Arc<NodeInfo>),
    NodeDeleted,
    /// A Pod was bound.
    PodAssigned(Arc<PodInfo>),
    /// A bound Pod has changed.
    PodUpdated(Arc<PodInfo>, Arc<PodInfo>),
    /// A bound or nominated Pod was deleted.
    PodDeleted(Arc<PodInfo>),
    /// The unscheduled Pod itself has changed.
    UnscheduledPodUpdated(Arc<PodInfo>, Arc<PodInfo>),
    /// A claim, volume or class was added or changed.
    Storage(Kind, Object),
}

/// What a plugin says about an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hint {
    /// The Pod may be schedulable.
    Queue,
    /// The event does not help.
    Skip,
}

impl From<bool> for Hint {
    fn from(may_help: bool) -> Self {
        if may_help { Self::Queue } else { Self::Skip }
    }
}
