//! A log of the latest changes of nodes and their Pods, so that counts can be updated instead of
//! calculated again.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::pod_info::PodInfo;

/// The number of changes that are kept, in addition to two per node.
const MIN_LENGTH: usize = 4_096;

#[derive(Clone, Debug)]
pub enum Change {
    /// The node itself, or its nominated Pods.
    Node,
    /// The status of one of its Pods, which matters only to preemption.
    PodStatus,
    /// With the number of the Pod's demand, so that a count need not read the Pods of other
    /// workloads.
    Added(Arc<PodInfo>, u32),
    Removed(Arc<PodInfo>, u32),
}

impl Change {
    pub(super) fn added(pod: Arc<PodInfo>) -> Self {
        let demand = pod.demand.number;
        Self::Added(pod, demand)
    }

    pub(super) fn removed(pod: &Arc<PodInfo>) -> Self {
        Self::Removed(Arc::clone(pod), pod.demand.number)
    }
}

/// The latest changes of nodes and Pods, with consecutive numbers.
#[derive(Debug, Default)]
pub struct Changes {
    first: u64,
    last: VecDeque<(usize, Change)>,
}

/// A clone has no history, because it may change independently.
impl Clone for Changes {
    fn clone(&self) -> Self {
        Self { first: self.position(), last: VecDeque::new() }
    }
}

impl Changes {
    /// The number of the next change.
    #[must_use]
    pub fn position(&self) -> u64 {
        self.first + self.last.len() as u64
    }

    /// The changes since `position`, each with the slot of its node. `None` if some were already
    /// dropped.
    #[must_use]
    pub(crate) fn since(&self, position: u64) -> Option<impl Iterator<Item = (usize, &Change)>> {
        let skipped = usize::try_from(position.checked_sub(self.first)?).ok()?;
        (skipped <= self.last.len())
            .then(|| self.last.range(skipped..).map(|(slot, change)| (*slot, change)))
    }

    pub(super) fn push(&mut self, slot: usize, change: Change, nodes: usize) {
        self.last.push_back((slot, change));
        if self.last.len() > MIN_LENGTH + 2 * nodes {
            self.last.pop_front();
            self.first += 1;
        }
    }
}
