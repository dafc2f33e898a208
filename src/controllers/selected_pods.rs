//! The Pods that each Service or disruption budget selects, so that a sync reads only those that
//! have changed.

use std::sync::Arc;

use podlab_client::{Caches, Delta};
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::{Kind, Meta, ObjectKey, Pod, Selector};

/// By namespace. `T` is what a controller derives from the Pods of one owner: a Service or a
/// budget.
#[derive(Clone, Debug, Default)]
pub(crate) struct SelectedPods<T>(SortedMap<Arc<str>, Namespace<T>>);

#[derive(Clone, Debug, Default)]
struct Namespace<T> {
    by_owner: SortedMap<Arc<str>, Selection<T>>,
    /// For each Pod, the owners that selected it at their last sync.
    owners: SortedMap<Arc<str>, Vec<Arc<str>>>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Selection<T> {
    selector: Option<Selector>,
    /// The Pods that the next sync has to read.
    dirty: SortedSet<Arc<str>>,
    /// By name, as the last sync saw them.
    pub(crate) pods: SortedMap<Arc<str>, Arc<Pod>>,
    pub(crate) derived: T,
}

/// The Pod of one name at two consecutive syncs; `None` where none was selected.
pub(crate) struct PodChange {
    pub(crate) old: Option<Arc<Pod>>,
    pub(crate) new: Option<Arc<Pod>>,
}

impl<T: Default> SelectedPods<T> {
    pub(crate) fn observe(&mut self, delta: &Delta) {
        let object = delta.object();
        if object.kind() != Kind::Pod {
            return;
        }
        let Some(Namespace { by_owner, owners }) = self.0.get_mut(object.namespace()) else {
            return;
        };

        for owner in owners.get(object.name()).into_iter().flatten() {
            by_owner
                .get_mut(owner)
                .expect("an owner has a selection")
                .dirty
                .insert(object.name().into());
        }

        // With new labels, the Pod may enter other selections.
        let [old, new] =
            [&delta.old, &delta.new].map(|side| side.as_ref().map(|object| object.label_map()));
        let Some(labels) = new.filter(|_| old != new) else { return };
        for selection in by_owner.values_mut() {
            if selection.selector.as_ref().is_some_and(|selector| selector.matches(labels)) {
                selection.dirty.insert(object.name().into());
            }
        }
    }

    /// Brings a selection up to date. The caller has to apply the changes to
    /// [`Selection::derived`].
    pub(crate) fn sync(
        &mut self,
        owner: &ObjectKey,
        selector: &Selector,
        caches: &Caches,
    ) -> (&mut Selection<T>, Vec<PodChange>) {
        let Namespace { by_owner, owners } =
            self.0.entry(Arc::clone(&owner.namespace)).or_default();
        let selection = by_owner.entry(Arc::clone(&owner.name)).or_default();
        let matches = |pod: &&Arc<Pod>| selector.matches(pod.metadata.label_map());

        // A new selector needs one pass over the namespace. The Pods of the old one are read too,
        // to drop them.
        if selection.selector.as_ref() != Some(selector) {
            selection.selector = Some(selector.clone());
            let names = caches
                .list::<Pod>(&owner.namespace)
                .filter(matches)
                .map(|pod| pod.metadata.name().into());
            selection.dirty = names.chain(selection.pods.keys().cloned()).collect();
        }

        let mut changes = Vec::new();
        for name in std::mem::take(&mut selection.dirty) {
            let new = caches.get::<Pod>(&owner.namespace, &name).filter(matches).cloned();
            let old = match &new {
                Some(pod) => selection.pods.insert(Arc::clone(&name), Arc::clone(pod)),
                None => selection.pods.remove(&name),
            };

            match (&old, &new) {
                (None, None) => continue,
                (None, Some(_)) => owners.entry(name).or_default().push(Arc::clone(&owner.name)),
                (Some(_), None) => remove_owner(owners, &name, &owner.name),
                (Some(_), Some(_)) => {}
            }
            changes.push(PodChange { old, new });
        }
        (selection, changes)
    }

    pub(crate) fn forget(&mut self, owner: &ObjectKey) {
        let Some(Namespace { by_owner, owners }) = self.0.get_mut(&owner.namespace) else { return };
        let Some(selection) = by_owner.remove(&owner.name) else { return };
        for pod in selection.pods.keys() {
            remove_owner(owners, pod, &owner.name);
        }
    }
}

fn remove_owner(owners: &mut SortedMap<Arc<str>, Vec<Arc<str>>>, pod: &str, owner: &str) {
    let of_pod = owners.get_mut(pod).expect("a selected Pod has an owner");
    of_pod.retain(|other| **other != *owner);
    if of_pod.is_empty() {
        owners.remove(pod);
    }
}
