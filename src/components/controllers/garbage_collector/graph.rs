//! The graph of owners and dependents, by UID.
//!
//! Models `pkg/controller/garbagecollector/graph_builder.go`.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_client::{Caches, Delta};
use podlab_engine::{FastMap, FastSet, Sort, SortedMap};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::metav1::{ObjectMeta, OwnerReference};
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource};

use crate::rest_mapper::{is_named, preferred_kind};

/// The number of remembered absent owners. Source: `garbagecollector.go`, `NewReferenceCache(500)`.
const ABSENT_LIMIT: usize = 500;
/// The finalizer of an owner that waits for the deletion of its dependents. Source:
/// `meta/v1/types.go`.
pub(crate) const FOREGROUND: &str = "foregroundDeletion";
/// The finalizer of an owner whose dependents are to be orphaned.
pub(crate) const ORPHAN: &str = "orphan";

/// Clones share the large tables until they change.
#[derive(Clone, Debug, Default)]
pub struct Graph {
    /// The key of each object.
    nodes: Arc<FastMap<Arc<str>, ObjectKey>>,
    /// The dependents of each owner, which need not exist.
    dependents: Arc<FastMap<Arc<str>, Arc<FastSet<ObjectKey>>>>,
    /// Owners that are known not to exist, oldest first.
    absent: VecDeque<Absent>,
    /// The kinds of CustomResourceDefinitions, by the name of the definition.
    declared: SortedMap<Arc<str>, Kind>,
}

/// An owner that is known not to exist.
#[derive(Clone, Debug)]
struct Absent {
    uid: Arc<str>,
    /// Where it was, or was looked for. That says nothing about a reference to another place.
    key: Option<ObjectKey>,
}

impl Graph {
    /// Updates the kinds of a CustomResourceDefinition.
    pub(crate) fn observe_definition(&mut self, delta: &Delta) {
        let Some(definition) = CustomResourceDefinition::of(delta.object()) else { return };
        let name: Arc<str> = definition.metadata.name().into();
        match preferred_kind(definition).filter(|_| !delta.is_removal()) {
            Some(kind) => self.declared.insert(name, kind),
            None => self.declared.remove(&name),
        };
    }

    /// The key of an owner of an object in `namespace`; `None` if the kind is not served.
    #[must_use]
    pub(crate) fn owner_key(&self, owner: &OwnerReference, namespace: &str) -> Option<ObjectKey> {
        let mut kinds = Kind::all().chain(self.declared.values().copied());
        let kind = kinds.find(|kind| is_kind_of(owner, *kind))?;
        let namespace = if kind.is_namespaced() { namespace } else { "" };
        Some(ObjectKey::new(kind, namespace, owner.name.as_str()))
    }

    pub(crate) fn add(&mut self, object: &Object) {
        let key = self.key_of(object);
        self.absent.retain(|absent| *absent.uid != *object.uid());
        for owner in object.owners() {
            let dependents =
                Arc::make_mut(&mut self.dependents).entry(owner.uid.as_str().into()).or_default();
            Arc::make_mut(dependents).insert(key.clone());
        }
        Arc::make_mut(&mut self.nodes).insert(object.shared_uid(), key);
    }

    /// Shares the text of the namespace with the previous object, which mostly has the same.
    fn key_of(&self, object: &Object) -> ObjectKey {
        match self.nodes.last().filter(|(_, last)| *last.namespace == *object.namespace()) {
            Some((_, last)) => {
                ObjectKey::new(object.kind(), Arc::clone(&last.namespace), object.shared_name())
            }
            None => object.key(),
        }
    }

    pub(crate) fn remove(&mut self, object: &Object) {
        Arc::make_mut(&mut self.nodes).swap_remove(object.uid());
        // Its dependents are synced next, and need not ask the API server whether it is gone.
        if self.dependents.contains_key(object.uid()) {
            self.remember(Absent { uid: object.shared_uid(), key: Some(object.key()) });
        }
        self.forget_owners(object, &object.key());
    }

    pub(crate) fn change_owners(&mut self, old: &Object, new: &Object) {
        self.forget_owners(old, &old.key());
        self.add(new);
    }

    fn forget_owners(&mut self, meta: &impl Meta, key: &ObjectKey) {
        for owner in meta.owners() {
            let by_owner = Arc::make_mut(&mut self.dependents);
            if let Some(dependents) = by_owner.get_mut(owner.uid.as_str()) {
                Arc::make_mut(dependents).swap_remove(key);
                if dependents.is_empty() {
                    by_owner.swap_remove(owner.uid.as_str());
                }
            }
        }
    }

    /// Remembers that the object under `key` does not have this UID.
    pub(super) fn add_absent_at(&mut self, uid: &str, key: ObjectKey) {
        self.remember(Absent { uid: uid.into(), key: Some(key) });
    }

    fn remember(&mut self, absent: Absent) {
        self.absent.push_back(absent);
        if self.absent.len() > ABSENT_LIMIT {
            self.absent.pop_front();
        }
    }

    /// Whether a reference of an object in `namespace` is known to lead nowhere.
    pub(super) fn is_dangling(&self, owner: &OwnerReference, namespace: &str) -> bool {
        let mut absent = self.absent.iter().filter(|absent| *absent.uid == *owner.uid);
        absent.any(|absent| absent.key.as_ref().is_none_or(|key| leads_to(owner, namespace, key)))
    }

    #[must_use]
    pub fn find(&self, uid: &str) -> Option<&ObjectKey> {
        self.nodes.get(uid)
    }

    /// In the order of their keys.
    pub(crate) fn dependents(&self, uid: &str) -> impl Iterator<Item = &ObjectKey> {
        let mut keys: Vec<_> = self.unsorted_dependents(uid).collect();
        keys.stable_sort();
        keys.into_iter()
    }

    pub(crate) fn unsorted_dependents(
        &self,
        uid: &str,
    ) -> impl Iterator<Item = &ObjectKey> + use<'_> {
        self.dependents.get(uid).into_iter().flat_map(|keys| keys.iter())
    }

    /// The dependents that block the foreground deletion of an owner, unsorted.
    pub(crate) fn blockers<'a>(
        &'a self,
        uid: &'a str,
        caches: &'a Caches,
    ) -> impl Iterator<Item = &'a Object> {
        let dependents = self.unsorted_dependents(uid).filter_map(|key| cached(key, caches));
        dependents.filter(move |dependent| blocks_deletion_of(dependent, uid))
    }

    /// Whether all owners exist and are not being deleted in the foreground.
    #[must_use]
    pub(crate) fn is_settled(&self, object: &Object, caches: &Caches) -> bool {
        object.owners().iter().all(|owner| self.is_solid(owner, object.namespace(), caches))
    }

    pub(super) fn is_solid(
        &self,
        owner: &OwnerReference,
        namespace: &str,
        caches: &Caches,
    ) -> bool {
        let key = self.find(&owner.uid).filter(|key| leads_to(owner, namespace, key));
        let found = key.and_then(|key| cached(key, caches));
        found.is_some_and(|found| !is_deleting_dependents(found.meta()))
    }
}

/// Whether a reference of an object in `namespace` names the object with this key.
fn leads_to(owner: &OwnerReference, namespace: &str, key: &ObjectKey) -> bool {
    let is_in_reach = key.namespace.is_empty() || *key.namespace == *namespace;
    is_in_reach && *key.name == *owner.name && is_kind_of(owner, key.kind)
}

fn is_kind_of(owner: &OwnerReference, kind: Kind) -> bool {
    is_named(kind, &owner.kind) && kind.info().matches_gvk(&owner.api_version, kind.name())
}

fn blocks_deletion_of(dependent: &Object, owner_uid: &str) -> bool {
    dependent
        .owners()
        .iter()
        .any(|owner| owner.uid == owner_uid && owner.block_owner_deletion == Some(true))
}

#[must_use]
pub(crate) fn cached<'a>(key: &ObjectKey, caches: &'a Caches) -> Option<&'a Object> {
    caches.store(key.kind)?.get(&key.namespace, &key.name)
}

/// Whether an object is being deleted in the foreground.
#[must_use]
pub(crate) fn is_deleting_dependents(meta: &ObjectMeta) -> bool {
    meta.is_terminating() && meta.has_finalizer(FOREGROUND)
}

/// Whether an object is being deleted and its dependents are orphaned.
#[must_use]
pub(crate) fn is_orphaning(meta: &ObjectMeta) -> bool {
    meta.is_terminating() && meta.has_finalizer(ORPHAN)
}
