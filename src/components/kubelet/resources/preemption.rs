//! Evicts Pods from the node to admit a critical Pod.
//!
//! Models `pkg/kubelet/preemption/preemption.go`.

use std::collections::BTreeMap;

use podlab_client::EventType;
use podlab_model::resources::{QosClass, qos_class};

use crate::pod::worker::{PodWorker, Source, Termination};
use crate::resources::admission::{self, Rejection};
use crate::resources::qos::SYSTEM_CRITICAL;
use crate::shared::{PodNumber, Scope};

const MESSAGE: &str = "Preempted in order to admit critical pod";
pub(crate) const REASON: &str = "Preempting";
/// The message of the condition `DisruptionTarget`.
pub(crate) const CONDITION_MESSAGE: &str =
    "Pod was preempted by Kubelet to accommodate a critical pod.";

/// Static Pods and Pods with a system priority. Source: `IsCriticalPod`.
#[must_use]
pub(crate) fn is_critical(worker: &PodWorker) -> bool {
    matches!(worker.source, Source::File { .. }) || worker.pod.priority() >= SYSTEM_CRITICAL
}

/// One critical Pod gives way to another only if both have a priority, and its own is lower.
/// Source: `Preemptable`.
fn may_preempt(critical: &PodWorker, other: &PodWorker) -> bool {
    let priorities = critical.pod.spec.priority.zip(other.pod.spec.priority);
    !is_critical(other) || priorities.is_some_and(|(own, others)| own > others)
}

/// The resources of which the node has too little, each with the amount that is missing.
#[derive(Clone)]
struct Shortage<'a>(Vec<(&'a str, i64)>);

impl Shortage<'_> {
    /// What is still missing when these Pods are gone.
    fn without(&self, gone: &[&PodWorker]) -> Self {
        let mut rest = self.clone();
        for (name, missing) in &mut rest.0 {
            for worker in gone {
                *missing = missing.saturating_sub(request(worker, name));
            }
        }
        rest.0.retain(|(_, missing)| *missing > 0);
        rest
    }

    /// The sum of the squares of the shares that the Pod leaves missing, in fixed-point numbers.
    fn distance(&self, worker: &PodWorker) -> i128 {
        let shares = self.0.iter().map(|(name, missing)| {
            let left = missing.saturating_sub(request(worker, name)).max(0);
            (i128::from(left) << 40) / i128::from(*missing)
        });
        shares.map(|share| share * share).sum()
    }

    /// Takes the Pod that helps most, and of equals the smallest, until nothing is missing. Source:
    /// `getPodsToPreemptByDistance`.
    fn closest<'w>(mut self, candidates: &[&'w PodWorker]) -> Vec<&'w PodWorker> {
        let mut candidates = candidates.to_vec();
        let mut chosen = Vec::new();
        while !self.0.is_empty() {
            let best = (0..candidates.len()).rev().min_by_key(|index| {
                let worker = candidates[*index];
                (self.distance(worker), worker.requests.memory, worker.requests.milli_cpu)
            });
            let Some(best) = best else { break };

            let victim = candidates.swap_remove(best);
            self = self.without(&[victim]);
            chosen.push(victim);
        }
        chosen
    }
}

fn request(worker: &PodWorker, name: &str) -> i64 {
    if name == "pods" { 1 } else { worker.requests.amount(name) }
}

/// The Pods to evict for a critical Pod. Source: `getPodsToPreempt`.
///
/// # Errors
/// If it would not fit even without all that it may preempt.
pub(crate) fn choose(
    wanted: &PodWorker,
    others: &[&PodWorker],
    allocatable: &BTreeMap<String, String>,
) -> Result<Vec<PodNumber>, Rejection> {
    let lacks = admission::lacks(&wanted.requests, others.iter().copied(), allocatable);
    let shortage = Shortage(lacks.iter().map(|lack| (lack.name, lack.missing())).collect());

    let classes = [QosClass::BestEffort, QosClass::Burstable, QosClass::Guaranteed];
    let mut groups = classes.map(|class| {
        let mut members = others.to_vec();
        members.retain(|other| may_preempt(wanted, other) && qos_class(&other.pod.spec) == class);
        members
    });

    let unmet = shortage.without(&groups.concat()).0;
    if !unmet.is_empty() {
        let list: String =
            unmet.iter().map(|(name, missing)| format!("(res: {name}, q: {missing}), ")).collect();
        return Err(Rejection::unexpected(format!(
            "Unexpected error while attempting to recover from admission failure: preemption: error \
             finding a set of pods to preempt: no set of running pods found to reclaim resources: [{list}]"
        )));
    }

    // From the highest class down, each gives up only what the others cannot free.
    for class in (0..groups.len()).rev() {
        let members = std::mem::take(&mut groups[class]);
        groups[class] = shortage.without(&groups.concat()).closest(&members);
    }
    Ok(groups.concat().iter().map(|worker| worker.number).collect())
}

pub(crate) fn preempt(worker: &mut PodWorker, scope: &mut Scope<'_, '_>) {
    scope.pod_event(&worker.pod, EventType::Warning, REASON, MESSAGE);
    let reason = REASON.into();
    let message = MESSAGE.into();
    worker.kill_pod(
        Termination { reason, message, grace: None, is_disruption: true, is_rejection: false },
        scope,
    );
}
