//! The status of a ReplicaSet.
//!
//! Models `pkg/controller/replicaset/replica_set_utils.go`.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_model::apps::{ReplicaSet, ReplicaSetCondition, ReplicaSetStatus};
use podlab_model::{Meta, Pod, time};

use crate::status_counts::{omit_zero, to_i32};

/// The counts of a ReplicaSet's status.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Neither terminated nor being deleted.
    pub active: i32,
    /// Active, with every label of the template.
    pub fully_labeled: i32,
    /// Active and ready.
    pub ready: i32,
    /// Active, and ready for `minReadySeconds`.
    pub available: i32,
    /// Being deleted.
    pub terminating: i32,
    /// The time until the next ready one becomes available.
    pub next_check: Option<SimDuration>,
}

/// The time until a Pod has been ready for `min_ready` seconds; `None` if it is not ready.
#[must_use]
pub(crate) fn until_available(pod: &Pod, min_ready: i32, now: SimTime) -> Option<SimDuration> {
    let condition =
        pod.status.condition_state("Ready").filter(|condition| condition.status == "True")?;
    if min_ready <= 0 {
        return Some(SimDuration::ZERO);
    }
    let since = time::sim_time(condition.since?.0);
    Some((since + SimDuration::from_secs(u64::from(min_ready.unsigned_abs()))).since(now))
}

/// When to look again at a Pod that has just become ready. No event tells that it is available.
pub(crate) fn availability_delay(min_ready: i32) -> SimDuration {
    // One more second, since timestamps are cut to whole ones.
    SimDuration::from_secs(u64::from(min_ready.unsigned_abs()) + 1)
}

impl Counts {
    #[must_use]
    pub fn of(rs: &ReplicaSet, active: &[Arc<Pod>], terminating: i32, now: SimTime) -> Self {
        let spec = rs.spec.as_ref();
        let labels =
            spec.and_then(|spec| spec.template.as_ref()?.metadata.as_ref()?.labels.as_ref());
        let min_ready = spec.and_then(|spec| spec.min_ready_seconds).unwrap_or(0);

        let mut counts = Self { active: to_i32(active.len()), terminating, ..Self::default() };
        for pod in active {
            let mut template_labels = labels.into_iter().flatten();
            if template_labels.all(|(key, value)| pod.metadata.label(key) == Some(value)) {
                counts.fully_labeled += 1;
            }

            let Some(wait) = until_available(pod, min_ready, now) else { continue };
            counts.ready += 1;
            if wait == SimDuration::ZERO {
                counts.available += 1;
            } else {
                counts.next_check = Some(counts.next_check.map_or(wait, |next| next.min(wait)));
            }
        }
        counts
    }
}

/// The status that `rs` should have; `failure` is the error of a creation or deletion.
#[must_use]
pub fn status(
    rs: &ReplicaSet,
    counts: &Counts,
    failure: Option<&str>,
    now: SimTime,
) -> ReplicaSetStatus {
    let old = rs.status.clone().unwrap_or_default();
    let mut conditions = old.conditions.clone().unwrap_or_default();
    let failed = conditions.iter().position(|condition| condition.type_ == "ReplicaFailure");
    match (failure, failed) {
        // The Deployment copies this condition, which is how a quota error reaches its status.
        (Some(message), None) => {
            let wanted = rs.spec.as_ref().and_then(|spec| spec.replicas).unwrap_or(1);
            let reason = if counts.active < wanted { "FailedCreate" } else { "FailedDelete" };
            conditions.push(ReplicaSetCondition {
                type_: "ReplicaFailure".into(),
                status: "True".into(),
                reason: Some(reason.into()),
                message: Some(message.into()),
                last_transition_time: Some(time::time(now)),
            });
        }
        (None, Some(index)) => {
            conditions.remove(index);
        }
        _ => {}
    }

    ReplicaSetStatus {
        replicas: counts.active,
        fully_labeled_replicas: omit_zero(counts.fully_labeled),
        ready_replicas: omit_zero(counts.ready),
        available_replicas: omit_zero(counts.available),
        terminating_replicas: Some(counts.terminating),
        observed_generation: rs.metadata.generation.or(old.observed_generation),
        conditions: Some(conditions).filter(|conditions| !conditions.is_empty()),
    }
}

/// Whether two statuses are equal; a missing count is 0.
#[must_use]
pub(crate) fn same(one: Option<&ReplicaSetStatus>, two: &ReplicaSetStatus) -> bool {
    one.is_some_and(|one| without_zeros(one) == without_zeros(two))
}

fn without_zeros(status: &ReplicaSetStatus) -> ReplicaSetStatus {
    ReplicaSetStatus {
        fully_labeled_replicas: status.fully_labeled_replicas.and_then(omit_zero),
        ready_replicas: status.ready_replicas.and_then(omit_zero),
        available_replicas: status.available_replicas.and_then(omit_zero),
        conditions: status.conditions.clone().filter(|conditions| !conditions.is_empty()),
        ..status.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn replica_set(replicas: i32) -> ReplicaSet {
        let mut rs = ReplicaSet::default();
        rs.metadata.generation = Some(1);
        rs.spec_mut().replicas = Some(replicas);
        rs
    }

    #[test]
    fn a_failure_condition_is_set_once_and_removed_on_success() {
        let mut rs = replica_set(3);
        let counts = Counts { active: 1, ..Counts::default() };
        let first = status(&rs, &counts, Some("exceeded quota"), SimTime::ZERO);
        let condition = &first.conditions.as_ref().unwrap()[0];
        assert_eq!(condition.reason.as_deref(), Some("FailedCreate"));
        rs.status = Some(first.clone());
        let again = status(&rs, &counts, Some("another text"), SimTime::from_secs(9));
        assert!(same(rs.status.as_ref(), &again));
        assert_eq!(status(&rs, &counts, None, SimTime::ZERO).conditions, None);
    }
}
