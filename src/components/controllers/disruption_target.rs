//! The condition DisruptionTarget, which tells why a Pod is deleted by the control plane.
//!
//! Models `DisruptionTarget` of `core/v1/types.go`.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::core::PodCondition;
use podlab_model::{Meta, Pod, time};

/// After this time the disruption has evidently not happened. Source: `stalePodDisruptionTimeout`.
const STALE_AFTER: SimDuration = SimDuration::from_secs(120);

/// The Pod with the condition; `None` when it has it already.
#[must_use]
pub(crate) fn with_disruption_target(
    pod: &Pod,
    reason: &str,
    message: &str,
    now: SimTime,
) -> Option<Pod> {
    let already_true =
        pod.condition("DisruptionTarget").filter(|condition| condition.status == "True");
    if let Some(current) = already_true
        && current.reason.as_deref() == Some(reason)
        && current.message.as_deref() == Some(message)
    {
        return None;
    }

    // The transition time changes only with the status.
    let since = already_true.and_then(|condition| condition.last_transition_time.clone());
    let condition = PodCondition {
        type_: "DisruptionTarget".to_owned(),
        status: "True".to_owned(),
        reason: Some(reason.to_owned()),
        message: Some(message.to_owned()),
        last_transition_time: since.or(Some(time::time(now))),
        observed_generation: pod.metadata.common().generation,
        ..PodCondition::default()
    };

    let mut pod = pod.clone();
    let conditions = pod.status_mut().conditions.get_or_insert_default();
    match conditions.iter_mut().find(|old| old.type_ == condition.type_) {
        Some(old) => *old = condition,
        None => conditions.push(condition),
    }
    Some(pod)
}

/// When the condition of a Pod that nobody has deleted is taken back. Source:
/// `nonTerminatingPodHasStaleDisruptionCondition` in `pkg/controller/disruption/disruption.go`.
pub(crate) fn stale_at(pod: &Pod) -> Option<SimTime> {
    if pod.metadata.is_terminating() || pod.is_terminal() {
        return None;
    }

    let mut others = pod.status.other_conditions();
    let condition = others.find(|condition| condition.type_ == "DisruptionTarget")?;
    let is_pending =
        condition.status == "True" && condition.reason.as_deref() != Some("TerminationByKubelet");
    let since =
        condition.last_transition_time.as_ref().map_or(SimTime::ZERO, |at| time::sim_time(at.0));
    is_pending.then(|| since + STALE_AFTER)
}

/// The Pod with the condition set to false.
pub(crate) fn withdrawn(pod: &Pod, now: SimTime) -> Pod {
    let generation = pod.metadata.common().generation;
    let mut pod = pod.clone();
    let conditions = pod.status_mut().conditions.iter_mut().flatten();
    for condition in conditions.filter(|condition| condition.type_ == "DisruptionTarget") {
        condition.status = "False".to_owned();
        condition.reason = None;
        condition.message = None;
        condition.last_transition_time = Some(time::time(now));
        condition.observed_generation = generation;
    }
    pod
}
