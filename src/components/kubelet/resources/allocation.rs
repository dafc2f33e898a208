//! Decides which pending resizes the node has room for, and in which order.
//!
//! Models `pkg/kubelet/allocation/allocation_manager.go`.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_model::resources::{QosClass, pod_requests, qos_class};

use super::admission;
use crate::pod::worker::{Stage, Workers};
use crate::shared::PodNumber;

/// Why the node does not allocate the resources of a resize, with the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// They do not fit beside the other Pods, but may later.
    Deferred(String),
    /// They exceed the whole node.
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

/// Orders the Pods by priority, then by QoS class, then by age.
pub(crate) fn in_order(pending: &BTreeSet<PodNumber>, workers: &Workers) -> Vec<PodNumber> {
    let mut numbers: Vec<PodNumber> = pending.iter().copied().collect();
    numbers.stable_sort_by_key(|number| {
        let pod = workers.get(number).map(|worker| &worker.pod);
        let class = match pod.map(|pod| qos_class(&pod.spec)) {
            Some(QosClass::Guaranteed) => 0,
            Some(QosClass::Burstable) => 1,
            Some(QosClass::BestEffort) | None => 2,
        };
        (Reverse(pod.map_or(0, |pod| pod.priority())), class, *number)
    });
    numbers
}

/// Whether the node has the wanted resources. `None` if no resize is pending. Source:
/// `canResizePod`.
pub(crate) fn decide(
    number: PodNumber,
    workers: &Workers,
    allocatable: &BTreeMap<String, String>,
) -> Option<Result<(), Refusal>> {
    let worker = workers.get(&number).filter(|worker| worker.stage == Stage::Sync)?;
    let wanted = pod_requests(&worker.resize.wanted.as_ref()?.spec);

    for name in ["memory", "cpu"] {
        let capacity = allocatable.get(name).and_then(|text| admission::capacity_of(name, text));
        let requested = wanted.amount(name);
        if let Some(capacity) = capacity.filter(|capacity| requested > *capacity) {
            let text = format!("{name}, requested: {requested}, capacity: {capacity}");
            let message = format!("Node didn't have enough capacity: {text}");
            return Some(Err(Refusal::Infeasible(message)));
        }
    }

    let others = workers
        .values()
        .map(Arc::as_ref)
        .filter(|other| other.number != number && !other.has_released_resources());
    let fits = admission::fits_allocatable(&wanted, others, allocatable);
    Some(fits.map_err(|rejection| Refusal::Deferred(rejection.message)))
}
