//! The PodDisruptionBudgets, which preemption respects if possible.
//!
//! Models `filterPodsWithPDBViolation` of
//! `pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Meta, Object, Selector};

use super::pod_info::PodInfo;

#[derive(Clone, Debug, Default)]
pub struct Budgets {
    by_name: SortedMap<(Arc<str>, Arc<str>), Budget>,
    /// Increases with every change.
    pub epoch: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Budget {
    selector: Selector,
    allowed: i32,
    /// Names of Pods whose eviction is already counted.
    disrupted: Vec<String>,
}

impl Budgets {
    pub fn set(&mut self, object: &Object) {
        let Some(budget) = object.get::<PodDisruptionBudget>() else { return };
        let status = budget.status.as_ref();
        let selector = budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
        let read = Budget {
            selector: Selector::from_typed(selector).unwrap_or_else(|_| Selector::nothing()),
            allowed: status.and_then(|status| status.disruptions_allowed).unwrap_or(0),
            disrupted: status
                .and_then(|one| one.disrupted_pods.as_ref())
                .into_iter()
                .flatten()
                .map(|(name, _)| name.clone())
                .collect(),
        };

        let key = (object.namespace().into(), object.name().into());
        if self.by_name.get(&key) != Some(&read) {
            self.by_name.insert(key, read);
            self.epoch += 1;
        }
    }

    pub fn remove(&mut self, namespace: &str, name: &str) {
        self.by_name.remove(&(namespace.into(), name.into()));
        self.epoch += 1;
    }

    /// Splits Pods that would be evicted in this order into those that violate a budget and those
    /// that do not. A Pod without labels belongs to no budget.
    #[must_use]
    pub fn split(&self, pods: &[Arc<PodInfo>]) -> (Vec<Arc<PodInfo>>, Vec<Arc<PodInfo>>) {
        let mut left: Vec<i32> = self.by_name.values().map(|budget| budget.allowed).collect();
        let mut violates = |pod: &Arc<PodInfo>| {
            let labels = pod.pod.metadata.label_map();
            let mut is_violated = false;
            for (((namespace, _), budget), left) in self.by_name.iter().zip(&mut left) {
                let is_selected = !labels.is_empty()
                    && **namespace == *pod.namespace()
                    && !budget.selector.is_empty()
                    && budget.selector.matches(labels);
                if is_selected && !budget.disrupted.iter().any(|name| name == pod.name()) {
                    *left -= 1;
                    is_violated |= *left < 0;
                }
            }
            is_violated
        };
        pods.iter().cloned().partition(|pod| violates(pod))
    }
}
