//! The Pods that each Service or disruption budget selects, so that a sync reads only those that
//! have changed.

use std::sync::Arc;

use podlab_client::{Caches, Delta};
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::selector::Operator;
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
    /// The owners by the [`required_value`] of their selector.
    by_value: SortedMap<Arc<str>, Vec<Arc<str>>>,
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
        let Some(Namespace { by_owner, owners, by_value }) = self.0.get_mut(object.namespace())
        else {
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
        let values = labels.values().map(String::as_str).chain([""]);
        for owner in values.filter_map(|value| by_value.get(value)).flatten() {
            let selection = by_owner.get_mut(owner).expect("an owner has a selection");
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
        let Namespace { by_owner, owners, by_value } =
            self.0.entry(Arc::clone(&owner.namespace)).or_default();
        let selection = by_owner.entry(Arc::clone(&owner.name)).or_default();
        let matches = |pod: &&Arc<Pod>| selector.matches(pod.metadata.label_map());

        // A new selector needs one pass over the namespace. The Pods of the old one are read too,
        // to drop them.
        if selection.selector.as_ref() != Some(selector) {
            if let Some(old) = selection.selector.replace(selector.clone()) {
                remove_owner(by_value, required_value(&old), &owner.name);
            }
            let alike = by_value.entry(required_value(selector).into()).or_default();
            alike.push(Arc::clone(&owner.name));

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
        let Some(Namespace { by_owner, owners, by_value }) = self.0.get_mut(&owner.namespace)
        else {
            return;
        };
        let Some(selection) = by_owner.remove(&owner.name) else { return };
        if let Some(selector) = &selection.selector {
            remove_owner(by_value, required_value(selector), &owner.name);
        }
        for pod in selection.pods.keys() {
            remove_owner(owners, pod, &owner.name);
        }
    }
}

/// A value that every selected Pod has among its labels; empty if there is no such value.
fn required_value(selector: &Selector) -> &str {
    let mut requirements = selector.requirements().iter();
    let equality = requirements.find(|one| one.operator() == Operator::Equals);
    equality.map_or("", |equality| &equality.values()[0])
}

fn remove_owner(index: &mut SortedMap<Arc<str>, Vec<Arc<str>>>, key: &str, owner: &str) {
    let owners = index.get_mut(key).expect("the owner is in the index");
    owners.retain(|other| **other != *owner);
    if owners.is_empty() {
        index.remove(key);
    }
}
