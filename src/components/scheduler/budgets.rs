//! The PodDisruptionBudgets, which preemption respects if possible.
//!
//! Models `filterPodsWithPDBViolation` of
//! `pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::policy::PodDisruptionBudget;
use podlab_model::{Meta, Object, Selector};

use super::demand::term::parse_selector;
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

impl Budget {
    /// Whether evicting a Pod of the budget's namespace would use up one of its disruptions.
    fn is_charged_for(&self, pod: &PodInfo) -> bool {
        let labels = pod.pod.metadata.label_map();
        !labels.is_empty()
            && !self.selector.is_empty()
            && self.selector.matches(labels)
            && !self.disrupted.iter().any(|name| name == pod.name())
    }
}

impl Budgets {
    pub fn set(&mut self, object: &Object) {
        let Some(budget) = object.get::<PodDisruptionBudget>() else { return };
        let status = budget.status.as_ref();
        let selector = budget.spec.as_ref().and_then(|spec| spec.selector.as_ref());
        let read = Budget {
            selector: parse_selector(selector),
            allowed: status.and_then(|status| status.disruptions_allowed).unwrap_or(0),
            disrupted: status
                .and_then(|one| one.disrupted_pods.as_ref())
                .into_iter()
                .flatten()
                .map(|(name, _)| name.clone())
                .collect(),
        };

        // A new epoch drops the cached results of preemption, so it needs a real change.
        let key = (object.namespace().into(), object.name().into());
        if self.by_name.get(&key) != Some(&read) {
            self.by_name.insert(key, read);
            self.epoch += 1;
        }
    }

    pub(crate) fn remove(&mut self, namespace: &str, name: &str) {
        self.by_name.remove(&(namespace.into(), name.into()));
        self.epoch += 1;
    }

    /// Splits Pods that would be evicted in this order into those that violate a budget and those
    /// that do not. A Pod without labels belongs to no budget.
    #[must_use]
    pub(crate) fn split(&self, pods: &[Arc<PodInfo>]) -> (Vec<Arc<PodInfo>>, Vec<Arc<PodInfo>>) {
        let mut left: Vec<i32> = self.by_name.values().map(|budget| budget.allowed).collect();
        let mut violating = Vec::new();
        let mut others = Vec::new();
        for pod in pods {
            // A Pod uses up one disruption of every budget that covers it.
            let mut is_violated = false;
            for (((namespace, _), budget), left) in self.by_name.iter().zip(&mut left) {
                if **namespace == *pod.namespace() && budget.is_charged_for(pod) {
                    *left -= 1;
                    is_violated |= *left < 0;
                }
            }

            if is_violated {
                violating.push(Arc::clone(pod));
            } else {
                others.push(Arc::clone(pod));
            }
        }
        (violating, others)
    }
}
