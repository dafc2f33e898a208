//! Counts of the Pods of a budget, updated with each change of a Pod.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::{Meta, Pod};

#[derive(Clone, Debug, Default)]
pub(super) struct PodCounts {
    pub(super) healthy: usize,
    pub(super) unmanaged: usize,
    /// By API version, kind and name of the controller, then by name.
    managed: SortedMap<[String; 3], SortedMap<String, Arc<Pod>>>,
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

fn controller(pod: &Pod) -> Option<[String; 3]> {
    pod.metadata
        .controller()
        .map(|owner| [&owner.api_version, &owner.kind, &owner.name].map(String::clone))
}
