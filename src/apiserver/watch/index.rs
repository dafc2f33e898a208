//! An index of the watches of one kind by namespace, object name and node.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::selection::Selection;
use podlab_model::{Object, Pod, Resource};

use super::{Change, WatchId};

/// Each watch is in one bucket, chosen by its most selective constraint.
#[derive(Clone, Debug, Default)]
pub(super) struct Index {
    cluster_wide: BTreeSet<WatchId>,
    by_namespace: BTreeMap<Arc<str>, BTreeSet<WatchId>>,
    by_name: BTreeMap<Arc<str>, BTreeSet<WatchId>>,
    by_node: BTreeMap<Arc<str>, BTreeSet<WatchId>>,
}

impl Index {
    pub(super) fn add(&mut self, id: WatchId, selection: &Selection) {
        self.bucket(selection).insert(id);
    }

    pub(super) fn remove(&mut self, id: WatchId, selection: &Selection) {
        self.bucket(selection).remove(&id);
        for buckets in [&mut self.by_namespace, &mut self.by_name, &mut self.by_node] {
            buckets.retain(|_, bucket| !bucket.is_empty());
        }
    }

    /// Calls `visit` once for each watch that may match the change.
    pub(super) fn for_each_candidate(&self, change: &Change, mut visit: impl FnMut(WatchId)) {
        let object = change.object();
        self.cluster_wide.iter().for_each(|id| visit(*id));
        let mut visit_bucket = |buckets: &BTreeMap<Arc<str>, BTreeSet<WatchId>>, key: &str| {
            buckets.get(key).into_iter().flatten().for_each(|id| visit(*id));
        };
        if !self.by_namespace.is_empty() {
            visit_bucket(&self.by_namespace, object.namespace());
        }
        if !self.by_name.is_empty() {
            visit_bucket(&self.by_name, object.name());
        }
        if !self.by_node.is_empty() {
            let (before, after) = (node_of(change.before.as_ref()), node_of(change.after.as_ref()));
            visit_bucket(&self.by_node, after);
            if before != after {
                visit_bucket(&self.by_node, before);
            }
        }
    }

    fn bucket(&mut self, selection: &Selection) -> &mut BTreeSet<WatchId> {
        if let Some(node) = selection.required_value("spec.nodeName").filter(|_| selection.kind() == Pod::KIND) {
            self.by_node.entry(node.into()).or_default()
        } else if let Some(name) = selection.required_value("metadata.name") {
            self.by_name.entry(name.into()).or_default()
        } else if selection.namespace().is_empty() {
            &mut self.cluster_wide
        } else {
            self.by_namespace.entry(Arc::clone(selection.namespace())).or_default()
        }
    }
}

/// The node of a Pod; empty for everything else.
fn node_of(object: Option<&Object>) -> &str {
    object.and_then(Pod::of).map_or("", |pod| pod.node_name())
}
