//! The nodes whose Pods use each claim, so that a change of a claim wakes only those nodes.

use std::sync::Arc;

use podlab_client::Delta;
use podlab_engine::SortedMap;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, claim};

/// For each claim, how many Pods of each node use it.
#[derive(Clone, Debug, Default)]
pub(super) struct ClaimUsers(SortedMap<ObjectKey, SortedMap<String, usize>>);

impl ClaimUsers {
    /// Follows the change of a Pod.
    pub(super) fn observe(&mut self, delta: &Delta) {
        if let Some(pod) = bound_pod(delta.old.as_ref()) {
            for claim in claims_of(pod) {
                self.remove(&claim, pod.node_name());
            }
        }

        if let Some(pod) = bound_pod(delta.new.as_ref()) {
            for claim in claims_of(pod) {
                let nodes = self.0.entry(claim).or_default();
                *nodes.entry(pod.node_name().to_owned()).or_default() += 1;
            }
        }
    }

    pub(super) fn nodes(&self, claim: &ObjectKey) -> impl Iterator<Item = &str> {
        self.0.get(claim).into_iter().flat_map(SortedMap::keys).map(String::as_str)
    }

    fn remove(&mut self, claim: &ObjectKey, node: &str) {
        let nodes = self.0.get_mut(claim).expect("the Pod was observed before");
        let pods = nodes.get_mut(node).expect("the Pod was observed on its node");
        *pods -= 1;

        if *pods == 0 {
            nodes.remove(node);
        }
        if nodes.is_empty() {
            self.0.remove(claim);
        }
    }
}

fn bound_pod(object: Option<&Object>) -> Option<&Arc<Pod>> {
    object?.get::<Pod>().filter(|pod| !pod.node_name().is_empty())
}

fn claims_of(pod: &Pod) -> impl Iterator<Item = ObjectKey> {
    let names = pod.spec.volumes.iter().flatten().filter_map(|one| claim::name_for(pod, one));
    names.map(|name| ObjectKey::new(Kind::PersistentVolumeClaim, pod.metadata.namespace(), &*name))
}
