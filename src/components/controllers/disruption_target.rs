//! The condition DisruptionTarget, which tells why a Pod is deleted by the control plane.
//!
//! Models `DisruptionTarget` of `core/v1/types.go`.

use podlab_engine::SimTime;
use podlab_model::core::PodCondition;
use podlab_model::{Meta, Pod, time};

/// The Pod with the condition; `None` when it has it already.
#[must_use]
pub fn with_disruption_target(pod: &Pod, reason: &str, message: &str, now: SimTime) -> Option<Pod> {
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
