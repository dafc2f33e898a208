//! Decides which pending resizes the node has room for, and in which order.
//!
//! Models `pkg/kubelet/allocation/allocation_manager.go`.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::resources::{QosClass, pod_requests, qos_class};

use super::admission;
use super::resize::{self, CONDITIONS};
use crate::pod::worker::{Stage, Workers};
use crate::shared::{PodNumber, Scope};

/// Why the node does not allocate the resources of a resize, with the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// They do not fit beside the other Pods, but may later.
    Deferred(String),
    /// This node can never make the change.
    Infeasible(String),
}

impl Refusal {
    pub(super) fn reason(&self) -> &'static str {
        match self {
            Self::Deferred(_) => "Deferred",
            Self::Infeasible(_) => "Infeasible",
        }
    }

    pub(super) fn message(&self) -> &str {
        let (Self::Deferred(message) | Self::Infeasible(message)) = self;
        message
    }
}

/// First the Pods that ask for no more than they have, then by priority, then the Guaranteed ones,
/// then those that have waited longest. Source: `sortPendingResizes`.
pub(crate) fn in_order(pending: &BTreeSet<PodNumber>, workers: &Workers) -> Vec<PodNumber> {
    let mut numbers: Vec<PodNumber> = pending.iter().copied().collect();
    numbers.stable_sort_by_key(|number| {
        let pod = &workers.get(number)?.pod;
        let wanted = workers.get(number)?.resize.wanted.as_ref()?;
        let [old, new] = [pod, wanted].map(|pod| pod_requests(&pod.spec));
        let grows = new.memory > old.memory || new.milli_cpu > old.milli_cpu;

        let is_guaranteed = qos_class(&pod.spec) == QosClass::Guaranteed;
        let refused = pod.condition(CONDITIONS[0]);
        let since = refused.and_then(|it| it.last_transition_time.as_ref()).map(|time| time.0);
        Some((grows, Reverse(pod.priority()), !is_guaranteed, since.is_none(), since))
    });
    numbers
}

/// Whether the node would admit the Pod with the wanted resources. `None` if no resize is pending. Source:
/// `handlePodResourcesResize`, and `Admit` in `handlers.go`.
pub(crate) fn decide(
    number: PodNumber,
    workers: &Workers,
    scope: &Scope<'_, '_>,
) -> Option<Result<(), Refusal>> {
    let worker = workers.get(&number).filter(|worker| worker.stage == Stage::Sync)?;
    let wanted = worker.resize.wanted.as_ref()?;

    if scope.shared.config.settings.reserved_cpus.is_some()
        && qos_class(&wanted.spec) == QosClass::Guaranteed
        && resize::changes_cpu(&worker.pod, wanted)
    {
        let message =
            "Resize is infeasible for Guaranteed Pods alongside CPU Manager policy \"static\"";
        return Some(Err(Refusal::Infeasible(message.to_owned())));
    }

    let others = workers
        .values()
        .map(Arc::as_ref)
        .filter(|other| other.number != number && !other.has_released_resources());
    let fits = admission::admit_with(&pod_requests(&wanted.spec), worker, others, scope);
    Some(fits.map_err(|rejection| Refusal::Deferred(rejection.message)))
}
