//! Chooses the active Pods that a Job deletes.
//!
//! Models `activePodsForRemoval` of `pkg/controller/job/job_controller.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::Pod;
use podlab_model::batch::Job;

use super::indexes;
use crate::replicaset::ranking::sort_youngest_first;

/// The Pods with an invalid or duplicate index, and further ones until there are `at_least`.
pub(super) fn surplus(job: &Job, active: &[Arc<Pod>], at_least: usize) -> Vec<Arc<Pod>> {
    let mut surplus = Vec::new();
    let mut others = Vec::new();
    if indexes::is_indexed(job) {
        let completions = job.spec.as_ref().and_then(|spec| spec.completions).unwrap_or(0);
        for (index, mut pods) in by_index(active) {
            if (0..completions).contains(&index) {
                sort_youngest_first(&mut pods);
                others.extend(pods.pop());
            }
            surplus.append(&mut pods);
        }
    } else {
        others.extend_from_slice(active);
    }

    let more = at_least.saturating_sub(surplus.len());
    if (1..others.len()).contains(&more) {
        sort_youngest_first(&mut others);
    }
    surplus.extend(others.into_iter().take(more));
    surplus
}

/// Pods without an index are listed under -1.
fn by_index(pods: &[Arc<Pod>]) -> SortedMap<i32, Vec<Arc<Pod>>> {
    let mut by_index: SortedMap<i32, Vec<Arc<Pod>>> = SortedMap::new();
    for pod in pods {
        by_index.entry(indexes::of_pod(pod).unwrap_or(-1)).or_default().push(Arc::clone(pod));
    }
    by_index
}
