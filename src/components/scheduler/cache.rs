//! The scheduler cache: the snapshot, and the node of each Pod. A Pod counts on its node as soon as
//! it is scheduled, before it is bound in the API.
//!
//! Models `pkg/scheduler/backend/cache/cache.go`. Assumed Pods never expire, as with upstream's
//! default.

use std::sync::Arc;

use podlab_engine::FastMap;

use super::pod_info::PodInfo;
use super::snapshot::Snapshot;

/// A snapshot, and the Pods that are counted in it.
#[derive(Clone, Debug, Default)]
pub struct Cache {
    pub snapshot: Snapshot,
    /// By UID. Clones share it until it changes.
    pods: Arc<FastMap<Arc<str>, Counted>>,
}

#[derive(Clone, Debug)]
struct Counted {
    node: Arc<str>,
    info: Arc<PodInfo>,
    is_assumed: bool,
}

impl Cache {
    /// Counts a Pod on a node before it is bound.
    pub(crate) fn assume(&mut self, pod: Arc<PodInfo>, node: &Arc<str>) {
        self.count(pod, node, true);
    }

    /// Counts a Pod that the API shows on its node.
    pub(crate) fn confirm(&mut self, pod: Arc<PodInfo>) {
        // The usual case: the Pod is where it was assumed, and only its object is newer.
        if let Some(counted) = Arc::make_mut(&mut self.pods).get_mut(&pod.uid)
            && *counted.node == *pod.pod.node_name()
        {
            counted.is_assumed = false;
            let before = std::mem::replace(&mut counted.info, Arc::clone(&pod));
            self.snapshot.replace_pod(&counted.node, &before, pod);
            return;
        }

        // The Pod is new, or was bound to another node than the one that was assumed.
        let node: Arc<str> = pod.pod.node_name().into();
        self.discount(&pod.uid);
        self.count(pod, &node, false);
    }

    pub(crate) fn remove(&mut self, uid: &str) {
        self.discount(uid);
    }

    /// Removes an assumed Pod that was not bound. Returns whether it was assumed.
    pub(crate) fn forget(&mut self, uid: &str) -> bool {
        let is_assumed = self.is_assumed(uid);
        if is_assumed {
            self.discount(uid);
        }
        is_assumed
    }

    /// Whether a Pod has a node but is not yet bound in the API.
    #[must_use]
    pub(crate) fn is_assumed(&self, uid: &str) -> bool {
        self.pods.get(uid).is_some_and(|counted| counted.is_assumed)
    }

    /// A Pod that counts on a node, and whether it is only assumed.
    #[must_use]
    pub fn get(&self, uid: &str) -> Option<(&Arc<PodInfo>, bool)> {
        self.pods.get(uid).map(|counted| (&counted.info, counted.is_assumed))
    }

    #[must_use]
    pub fn len(&self) -> usize {
        self.pods.len()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.pods.is_empty()
    }

    fn count(&mut self, pod: Arc<PodInfo>, node: &Arc<str>, is_assumed: bool) {
        let counted = Counted { node: Arc::clone(node), info: Arc::clone(&pod), is_assumed };
        Arc::make_mut(&mut self.pods).insert(Arc::clone(&pod.uid), counted);
        self.snapshot.add_pod(node, pod);
    }

    fn discount(&mut self, uid: &str) {
        if let Some(counted) = Arc::make_mut(&mut self.pods).swap_remove(uid) {
            self.snapshot.remove_pod(&counted.node, uid);
        }
    }
}
