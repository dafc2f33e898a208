//! A Pod without a node: whether a scheduler looks at it at all, and what that has found.

use podlab_cluster::{Cluster, ComponentName};
use podlab_engine::SimDuration;
use podlab_model::core::PersistentVolumeClaim;
use podlab_model::suggest::closest;
use podlab_model::{Meta, Pod};
use podlab_scheduler::{AttemptOutcome, Scheduler};
use serde_json::json;

use super::obstacle;
use super::site::{age_of, field_of, one_line};
use crate::diagnosis::Health;
use crate::diagnosis::lookup::{pod_key, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::subject::Subject;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum WaitFinding {
        "pod-has-gates" => Gates { gates: Vec<String> },
        "pod-unknown-scheduler" => UnknownScheduler { name: String },
        "pod-without-scheduler" => NoScheduler {},
        "pod-is-being-scheduled" => BeingScheduled {},
        "pod-binding-fails" => BindingFails { message: String },
        "pod-preempts" => Preempts { node: String, victims: Vec<String> },
        "pod-volume-holds-scheduling" => Volume { volume: String },
        "near-scheduler" => NearScheduler { name: String },
        "remove-gates" => RemoveGates {},
        "use-scheduler" => UseScheduler { name: String },
    }
}

/// A scheduler that works has dealt with a new Pod much sooner.
const QUEUE_MAX: SimDuration = SimDuration::from_secs(60);
const DEFAULT_SCHEDULER: &str = "default-scheduler";
const SCHEDULER: Subject =
    Subject::Component { component: ComponentName::KubeScheduler, node: None };

pub(super) fn examine(cluster: &Cluster, pod: &Pod) -> Verdict {
    if let Some(verdict) = gates(cluster, pod) {
        return verdict;
    }

    let scheduler = cluster.leading_scheduler();
    if let Some(verdict) = scheduler.and_then(|it| unknown_scheduler(cluster, pod, it)) {
        return verdict;
    }
    let mut states = cluster.components().into_iter();
    let has_leader = states.any(|it| it.component == ComponentName::KubeScheduler && it.is_leader);
    let Some(scheduler) = scheduler.filter(|_| has_leader) else {
        return Verdict::unwell(WaitFinding::NoScheduler {}).because_of(SCHEDULER);
    };

    // A Pod that is being bound has left the queue.
    let queued = scheduler.queue().get(pod.metadata.uid());
    preempts(cluster, pod)
        .or_else(|| obstacle::examine(cluster, pod, scheduler, &queued?.info))
        .unwrap_or_else(|| fits(cluster, pod, queued.is_some()))
}

fn gates(cluster: &Cluster, pod: &Pod) -> Option<Verdict> {
    let gates = pod.spec.scheduling_gates.as_ref().filter(|gates| !gates.is_empty())?;
    let gates = gates.iter().map(|gate| gate.name.clone()).collect();
    let field = field_of(pod, "/spec/schedulingGates");
    let remedy = Remedy::remove(WaitFinding::RemoveGates {}, cluster, &field);
    Some(Verdict::unwell(WaitFinding::Gates { gates }).at_field(field).remedy(remedy))
}

fn unknown_scheduler(cluster: &Cluster, pod: &Pod, scheduler: &Scheduler) -> Option<Verdict> {
    let profiles = scheduler.profiles();
    let name = pod.spec.scheduler_name.clone().filter(|it| profiles.named(it).is_none())?;
    let near = closest(&name, profiles.iter().map(|profile| &*profile.scheduler_name));
    let note = near.map(|near| WaitFinding::NearScheduler { name: near.to_owned() });

    let field = field_of(pod, "/spec/schedulerName");
    let other = near.unwrap_or(DEFAULT_SCHEDULER);
    let advice = WaitFinding::UseScheduler { name: other.to_owned() };
    let remedy = Remedy::set(advice, cluster, &field, json!(other));
    let verdict = Verdict::unwell(WaitFinding::UnknownScheduler { name });
    Some(verdict.note_if(note).at_field(field).remedy(remedy))
}

/// While the victims of its preemption are on their way out.
fn preempts(cluster: &Cluster, pod: &Pod) -> Option<Verdict> {
    let node = pod.status.expanded().nominated_node_name.clone()?;
    let mut leaving = cluster.pods_on(&node);
    leaving.retain(|other| other.metadata.is_terminating() && other.priority() < pod.priority());

    let first = pod_key(leaving.first()?);
    let victims = leaving.iter().map(|other| other.metadata.name().to_owned()).collect();
    Some(Verdict::progressing(WaitFinding::Preempts { node, victims }).because_of(first))
}

/// For a Pod that no filter keeps from all nodes.
fn fits(cluster: &Cluster, pod: &Pod, is_queued: bool) -> Verdict {
    // The binding waits until the claims are bound.
    if let Some(volume) = unbound_volume(cluster, pod) {
        return Verdict { health: Health::Progressing, ..held_by_volume(pod, volume) };
    }

    let decision = cluster.decision(pod.metadata.namespace(), pod.metadata.name());
    match decision.and_then(|it| it.last()).map(|attempt| &attempt.outcome) {
        Some(AttemptOutcome::Failed { message }) => {
            Verdict::unwell(WaitFinding::BindingFails { message: one_line(message) })
        }
        None if !is_queued && age_of(cluster, pod) > QUEUE_MAX => {
            Verdict::unwell(WaitFinding::NoScheduler {}).because_of(SCHEDULER)
        }
        _ => Verdict::progressing(WaitFinding::BeingScheduled {}).because_of(SCHEDULER),
    }
}

pub(super) fn held_by_volume(pod: &Pod, volume: String) -> Verdict {
    let subject = Subject::Volume { pod: pod_key(pod), name: volume.clone() };
    Verdict::unwell(WaitFinding::Volume { volume }).because_of(subject)
}

/// The name of the first volume whose claim is missing, unbound or being deleted.
pub(super) fn unbound_volume(cluster: &Cluster, pod: &Pod) -> Option<String> {
    pod.spec.volumes.iter().flatten().find_map(|volume| {
        let claim = match (&volume.persistent_volume_claim, &volume.ephemeral) {
            (Some(source), _) => source.claim_name.clone(),
            (None, Some(_)) => format!("{}-{}", pod.metadata.name(), volume.name),
            (None, None) => return None,
        };
        let claim = read::<PersistentVolumeClaim>(cluster, pod.metadata.namespace(), &claim);
        let is_usable = claim.is_some_and(|claim| {
            let phase = claim.status.as_ref().and_then(|status| status.phase.as_deref());
            phase == Some("Bound") && !claim.metadata.is_terminating()
        });
        (!is_usable).then(|| volume.name.clone())
    })
}
