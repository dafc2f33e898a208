//! Counts of the Pods of a budget, updated with each change of a Pod.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::{Meta, Pod};

#[derive(Clone, Debug, Default)]
pub(super) struct PodCounts {
    pub(super) healthy: usize,
    pub(super) unmanaged: usize,
    /// By controller, then by name.
    managed: SortedMap<ControllerName, SortedMap<String, Arc<Pod>>>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct ControllerName {
    api_version: String,
    kind: String,
    name: String,
    uid: String,
}

impl PodCounts {
    pub(super) fn add(&mut self, pod: &Arc<Pod>) {
        self.healthy += usize::from(is_healthy(pod));
        match controller(pod) {
            Some(key) => {
                let pods = self.managed.entry(key).or_default();
                pods.insert(pod.metadata.name().into(), Arc::clone(pod));
            }
            None => self.unmanaged += 1,
        }
    }

    pub(super) fn remove(&mut self, pod: &Pod) {
        self.healthy -= usize::from(is_healthy(pod));
        let Some(key) = controller(pod) else {
            self.unmanaged -= 1;
            return;
        };

        let pods = self.managed.get_mut(&key).expect("the Pod was added");
        pods.remove(pod.metadata.name());
        if pods.is_empty() {
            self.managed.remove(&key);
        }
    }

    /// Sorted by name, because the first Pod with an unknown controller decides which error is
    /// reported.
    pub(super) fn first_of_each_controller(&self) -> Vec<Arc<Pod>> {
        let first: SortedMap<_, _> =
            self.managed.values().filter_map(SortedMap::first_key_value).collect();
        first.into_values().cloned().collect()
    }
}

fn is_healthy(pod: &Pod) -> bool {
    pod.is_ready() && !pod.metadata.is_terminating()
}

fn controller(pod: &Pod) -> Option<ControllerName> {
    let owner = pod.metadata.controller()?;
    Some(ControllerName {
        api_version: owner.api_version.clone(),
        kind: owner.kind.clone(),
        name: owner.name.clone(),
        uid: owner.uid.clone(),
    })
}
