//! A Pod with its parsed demand.

use std::sync::Arc;

use podlab_model::core::Toleration;
use podlab_model::{Meta, Pod};

use super::demand::Demand;

/// A Pod with its demand.
#[derive(Clone, Debug)]
pub struct PodInfo {
    pub pod: Arc<Pod>,
    pub uid: Arc<str>,
    /// Shared between Pods of the same template.
    pub demand: Arc<Demand>,
}

impl PodInfo {
    /// The demand is not shared.
    #[must_use]
    pub fn new(pod: Arc<Pod>) -> Self {
        let demand = Arc::new(Demand::of(&pod));
        Self::with_demand(pod, demand)
    }

    pub(super) fn with_demand(pod: Arc<Pod>, demand: Arc<Demand>) -> Self {
        Self { uid: pod.metadata.shared_uid(), pod, demand }
    }

    #[must_use]
    pub fn priority(&self) -> i32 {
        self.pod.priority()
    }

    /// Whether this is another Pod with at least the priority of `pod`. If it is nominated, `pod`
    /// must leave its room free.
    pub(crate) fn outranks(&self, pod: &Self) -> bool {
        self.priority() >= pod.priority() && self.uid != pod.uid
    }

    pub(crate) fn tolerations(&self) -> &[Toleration] {
        self.pod.spec.tolerations.as_deref().unwrap_or_default()
    }

    /// The names of the claims in `spec.volumes`, without those of ephemeral volumes.
    pub(crate) fn claim_names(&self) -> impl Iterator<Item = &str> {
        let volumes = self.pod.spec.volumes.iter().flatten();
        volumes.filter_map(|volume| Some(&*volume.persistent_volume_claim.as_ref()?.claim_name))
    }

    #[must_use]
    pub(crate) fn namespace(&self) -> &str {
        self.pod.metadata.namespace()
    }

    #[must_use]
    pub fn name(&self) -> &str {
        self.pod.metadata.name()
    }

    /// As `namespace/name`.
    #[must_use]
    pub(crate) fn full_name(&self) -> String {
        format!("{}/{}", self.namespace(), self.name())
    }

    /// Empty if there is none.
    #[must_use]
    pub(crate) fn nominated_node(&self) -> &str {
        self.pod.status.nominated_node().unwrap_or_default()
    }

    #[must_use]
    pub(crate) fn scheduler_name(&self) -> &str {
        self.pod.spec.scheduler_name.as_deref().unwrap_or("default-scheduler")
    }
}
