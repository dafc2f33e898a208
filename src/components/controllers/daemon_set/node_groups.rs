//! The nodes of a DaemonSet, grouped by the state of their Pods. A sync reads the sizes of the
//! groups and the few nodes that need something, instead of every node.

use std::sync::Arc;

use podlab_engine::{SortedMap, SortedSet};

/// A node can be in several groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Group {
    // The counts of the status.
    Desired,
    Misscheduled,
    Scheduled,
    Ready,
    Available,
    Updated,
    /// Should run a Pod and has none.
    Missing,
    /// Has a Pod that has ended, should not be there, or is not the only one.
    Surplus,
    /// Has a Pod that is ready, but not yet for `minReadySeconds`.
    BecomingAvailable,
    /// Is deleted, and still has a Pod.
    Deleted,
    // The stages of a rolling update, by the Pods that are not being deleted.
    OldAvailable,
    OldUnavailable,
    OldAndNew,
    /// Has no old Pod any more, and no available new one.
    Replacing,
}

#[derive(Clone, Debug, Default)]
pub(super) struct NodeGroups(SortedMap<Group, SortedSet<Arc<str>>>);

impl NodeGroups {
    pub(super) fn move_node(&mut self, node: &Arc<str>, from: &[Group], to: &[Group]) {
        for group in from.iter().filter(|group| !to.contains(group)) {
            self.0.entry(*group).or_default().remove(node);
        }
        for group in to.iter().filter(|group| !from.contains(group)) {
            self.0.entry(*group).or_default().insert(Arc::clone(node));
        }
    }

    pub(super) fn count(&self, group: Group) -> usize {
        self.0.get(&group).map_or(0, SortedSet::len)
    }

    /// By name.
    pub(super) fn nodes(&self, group: Group) -> impl Iterator<Item = &Arc<str>> {
        self.0.get(&group).into_iter().flatten()
    }
}
