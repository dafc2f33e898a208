//! The Node authoriser's graph: an index of Pods by node.
//!
//! Source: `plugin/pkg/auth/authorizer/node/graph.go`, which stores every edge; here a Pod's
//! references are computed on demand.

use std::sync::Arc;

use podlab_engine::{FastMap, Sort};
use podlab_etcd::{Event, Key, KeyValue, Store};
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::{Kind, Meta, Pod};

use super::references;
use crate::storage_key;
use crate::stored::Stored;

/// The Pods of each node.
#[derive(Clone, Debug, Default)]
pub(in crate::authorization) struct Graph {
    /// Unsorted, since a binding is far more frequent than a list.
    pods: FastMap<Arc<str>, Arc<Vec<Key>>>,
}

impl Graph {
    pub(in crate::authorization) fn from_store(store: &Store<Stored>) -> Self {
        let mut graph = Self::default();
        for entry in store.iter(&storage_key::range(Kind::Pod, "")) {
            graph.add(&entry.value.node(), &entry.key);
        }
        graph
    }

    pub(in crate::authorization) fn on_pod_event(&mut self, event: &Event<Stored>) {
        let before = node_of(&event.previous);
        let after = node_of(&event.current);
        if before == after {
            return;
        }

        if let Some(pods) = self.pods.get_mut(&before) {
            Arc::make_mut(pods).retain(|key| *key != event.key);
            if pods.is_empty() {
                self.pods.swap_remove(&before);
            }
        }

        self.add(&after, &event.key);
    }

    fn add(&mut self, node: &str, key: &Key) {
        if node.is_empty() {
            return;
        }
        match self.pods.get_mut(node) {
            Some(pods) => Arc::make_mut(pods).push(Arc::clone(key)),
            None => {
                self.pods.insert(node.into(), Arc::new(vec![Arc::clone(key)]));
            }
        }
    }

    pub(in crate::authorization) fn pod_keys<'a>(
        &'a self,
        node: &str,
    ) -> impl Iterator<Item = &'a Key> + use<'a> {
        let mut keys: Vec<_> =
            self.pods.get(node).into_iter().flat_map(|keys| keys.iter()).collect();
        keys.stable_sort();
        // A server that starts reads the store, and may then be told of changes that it already
        // has.
        keys.dedup();
        keys.into_iter()
    }

    /// Whether a Pod on `node` is this object, refers to it, or refers to the claim of this volume.
    pub(super) fn has_path(
        &self,
        node: &str,
        kind: Kind,
        namespace: &str,
        name: &str,
        store: &Store<Stored>,
    ) -> bool {
        // A volume is reached through its claim.
        if kind == Kind::PersistentVolume {
            let Some((namespace, claim)) = bound_claim(name, store) else { return false };
            return self.has_path(node, Kind::PersistentVolumeClaim, &namespace, &claim, store);
        }

        let pods = self.pod_keys(node).filter_map(|key| Stored::read_as::<Pod>(store.get(key)?));
        pods.filter(|pod| pod.metadata.namespace() == namespace).any(|pod| match kind {
            Kind::Pod => pod.metadata.name() == name,
            _ => references::refers_to(&pod, kind, name),
        })
    }
}

/// The namespace and name of a volume's claim, if the binding is mutual.
fn bound_claim(volume: &str, store: &Store<Stored>) -> Option<(String, String)> {
    let entry = store.get(&storage_key::for_object(Kind::PersistentVolume, "", volume))?;
    let volume = Stored::read_as::<podlab_model::core::PersistentVolume>(entry)?;
    let claim = volume.spec.as_ref()?.claim_ref.as_ref()?;
    let namespace = claim.namespace.clone()?;
    let name = claim.name.clone()?;
    let entry =
        store.get(&storage_key::for_object(Kind::PersistentVolumeClaim, &namespace, &name))?;
    let claim = Stored::read_as::<PersistentVolumeClaim>(entry)?;
    let bound = claim.spec.as_ref()?.volume_name.as_deref()?;
    (bound == volume.metadata.name()).then_some((namespace, name))
}

/// The node of a Pod; empty when it has none.
fn node_of(entry: &Option<Arc<KeyValue<Stored>>>) -> Arc<str> {
    entry.as_ref().map(|entry| entry.value.node()).unwrap_or_default()
}
