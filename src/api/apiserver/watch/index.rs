//! An index of the watches of one kind by namespace, object name and node.

use std::sync::Arc;

use podlab_engine::FastMap;
use podlab_model::meta::is_same_text;
use podlab_model::{Object, Pod, Resource};

use super::{Change, WatchId};
use crate::selection::Selection;

/// In the order in which the watches were opened.
type Bucket = Vec<WatchId>;
type Buckets = FastMap<Arc<str>, Bucket>;

/// Each watch is in one bucket, chosen by its most selective constraint.
#[derive(Clone, Debug, Default)]
pub(super) struct Index {
    cluster_wide: Bucket,
    by_namespace: Buckets,
    by_name: Buckets,
    by_node: Buckets,
}

impl Index {
    pub(super) fn add(&mut self, id: WatchId, selection: &Selection) {
        match self.buckets(selection) {
            Some((buckets, key)) => buckets.entry(key.into()).or_default().push(id),
            None => self.cluster_wide.push(id),
        }
    }

    pub(super) fn remove(&mut self, id: WatchId, selection: &Selection) {
        let Some((buckets, key)) = self.buckets(selection) else {
            return remove_from(&mut self.cluster_wide, id);
        };
        let bucket = buckets.get_mut(key).expect("an open watch is in its bucket");
        remove_from(bucket, id);
        if bucket.is_empty() {
            buckets.swap_remove(key);
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.cluster_wide.is_empty()
            && [&self.by_namespace, &self.by_name, &self.by_node].iter().all(|all| all.is_empty())
    }

    /// Calls `visit` once for each watch that may match the change, with the node if it watches
    /// one.
    pub(super) fn for_each_candidate(
        &self,
        change: &Change,
        mut visit: impl FnMut(WatchId, Option<&str>),
    ) {
        let object = change.object();
        for id in &self.cluster_wide {
            visit(*id, None);
        }

        if !self.by_namespace.is_empty() {
            for id in bucket(&self.by_namespace, object.namespace()) {
                visit(*id, None);
            }
        }
        if !self.by_name.is_empty() {
            for id in bucket(&self.by_name, object.name()) {
                visit(*id, None);
            }
        }

        if !self.by_node.is_empty() {
            let before = node_of(change.before.as_ref());
            let after = node_of(change.after.as_ref());
            for id in bucket(&self.by_node, after) {
                visit(*id, Some(after));
            }
            // A Pod that was just bound also leaves the watches of unbound Pods.
            if !is_same_text(before, after) {
                for id in bucket(&self.by_node, before) {
                    visit(*id, Some(before));
                }
            }
        }
    }

    /// The buckets for this selection and its key in them; `None` for a cluster-wide watch.
    fn buckets<'s>(&mut self, selection: &'s Selection) -> Option<(&mut Buckets, &'s str)> {
        if let Some(node) = selection.required_node() {
            Some((&mut self.by_node, node))
        } else if let Some(name) = selection.required_value("metadata.name") {
            Some((&mut self.by_name, name))
        } else if selection.namespace().is_empty() {
            None
        } else {
            Some((&mut self.by_namespace, selection.namespace()))
        }
    }
}

fn bucket<'a>(buckets: &'a Buckets, key: &str) -> &'a [WatchId] {
    buckets.get(key).map_or(&[], Vec::as_slice)
}

fn remove_from(bucket: &mut Bucket, id: WatchId) {
    bucket.remove(bucket.binary_search(&id).expect("an open watch is in its bucket"));
}

/// The node of a Pod; empty for everything else.
pub(super) fn node_of(object: Option<&Object>) -> &str {
    object.and_then(Pod::of).map_or("", |pod| pod.node_name())
}
