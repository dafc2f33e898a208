//! The status of a Deployment, and whether its rollout is complete, progressing or stuck.
//!
//! Models `pkg/controller/deployment/progress.go` and `sync.go`, `calculateStatus`.

use podlab_engine::{SimDuration, SimTime};
use podlab_model::apps::{Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet};
use podlab_model::{Meta, time};

use super::bounds;
use super::conditions::{self, AVAILABLE, PROGRESSING, REPLICA_FAILURE, condition, reason};
use super::replica_sets::{self, View};
use crate::status_counts::omit_zero;

/// `None` when the rollout may take for ever.
#[must_use]
pub(crate) fn progress_deadline(deployment: &Deployment) -> Option<SimDuration> {
    let seconds = deployment.spec.as_ref()?.progress_deadline_seconds?;
    // The largest number means "no deadline".
    (seconds != i32::MAX).then(|| SimDuration::from_secs(u64::from(seconds.unsigned_abs())))
}

/// The status with new counts and the condition [`AVAILABLE`].
#[must_use]
pub(crate) fn counted(view: &View) -> DeploymentStatus {
    let deployment = &view.deployment;
    let before = deployment.status.as_ref();
    let available = view.total(replica_sets::available);

    // The sum is unknown if a ReplicaSet that its controller has seen does not report the count.
    let terminating = view.all().filter_map(|rs| rs.status.as_ref()).try_fold(0_i32, |sum, rs| {
        let unseen = (rs.observed_generation.unwrap_or(0) == 0).then_some(0);
        Some(sum.wrapping_add(rs.terminating_replicas.or(unseen)?))
    });

    let mut status = DeploymentStatus {
        observed_generation: deployment.metadata.generation,
        replicas: omit_zero(view.total(replica_sets::actual)),
        updated_replicas: omit_zero(view.new.as_deref().map_or(0, replica_sets::actual)),
        ready_replicas: omit_zero(view.total(replica_sets::ready)),
        available_replicas: omit_zero(available),
        unavailable_replicas: omit_zero(
            view.total(replica_sets::replicas).wrapping_sub(available).max(0),
        ),
        terminating_replicas: terminating,
        collision_count: before.and_then(|before| before.collision_count),
        conditions: before.and_then(|before| before.conditions.clone()),
    };

    // Available follows the same floor as the rollout, so a healthy rollout stays available.
    let enough = available >= bounds::min_available(deployment);
    let (status_text, why, message) = if enough {
        ("True", "MinimumReplicasAvailable", "Deployment has minimum availability.")
    } else {
        ("False", "MinimumReplicasUnavailable", "Deployment does not have minimum availability.")
    };
    conditions::set(&mut status, condition(AVAILABLE, status_text, why, message, view.now));
    status
}

/// The status of a rollout in progress: [`counted`], and the conditions about its progress.
#[must_use]
pub(crate) fn of_rollout(view: &View) -> DeploymentStatus {
    let deployment = &view.deployment;
    let mut status = counted(view);

    // After a complete rollout, Pods that become unavailable do not start the deadline again.
    let current = conditions::of(deployment, PROGRESSING);
    let was_complete = status.replicas == status.updated_replicas
        && current.is_some_and(|condition| condition.reason.as_deref() == Some(reason::COMPLETE));
    match progress_deadline(deployment) {
        None => conditions::remove(&mut status, PROGRESSING),
        Some(deadline) if !was_complete => {
            set_progress_condition(&mut status, view, current, deadline)
        }
        Some(_) => {}
    }

    match failure(view) {
        Some(failed) => conditions::set(&mut status, failed),
        None => conditions::remove(&mut status, REPLICA_FAILURE),
    }
    status
}

fn set_progress_condition(
    status: &mut DeploymentStatus,
    view: &View,
    current: Option<&DeploymentCondition>,
    deadline: SimDuration,
) {
    let who = match &view.new {
        Some(rs) => format!("ReplicaSet \"{}\"", rs.metadata.name()),
        None => format!("Deployment \"{}\"", view.deployment.metadata.name()),
    };
    let progressing = |status_text, why, rest: &str| {
        condition(PROGRESSING, status_text, why, &format!("{who} {rest}"), view.now)
    };

    if is_complete(&view.deployment, status) {
        conditions::set(
            status,
            progressing("True", reason::COMPLETE, "has successfully progressed."),
        );
    } else if has_progressed(view.deployment.status.as_ref(), status) {
        let mut new = progressing("True", reason::UPDATED, "is progressing.");
        if let Some(current) = current.filter(|current| current.status == "True") {
            new.last_transition_time.clone_from(&current.last_transition_time);
        }
        // The condition is replaced, so that the deadline starts again with each progress.
        conditions::remove(status, PROGRESSING);
        conditions::set(status, new);
    } else if has_timed_out(status, deadline, view.now) {
        conditions::set(
            status,
            progressing("False", reason::TIMED_OUT, "has timed out progressing."),
        );
    }
}

/// Whether all desired Pods exist, are new, and are available.
#[must_use]
pub(crate) fn is_complete(deployment: &Deployment, status: &DeploymentStatus) -> bool {
    let wanted = bounds::replicas(deployment);
    status.updated_replicas.unwrap_or(0) == wanted
        && status.replicas.unwrap_or(0) == wanted
        && status.available_replicas.unwrap_or(0) == wanted
        && status.observed_generation >= deployment.metadata.generation
}

fn has_progressed(old: Option<&DeploymentStatus>, new: &DeploymentStatus) -> bool {
    let nothing = DeploymentStatus::default();
    let before = old.unwrap_or(&nothing);
    updated(new) > updated(before)
        || outdated(new) < outdated(before)
        || new.ready_replicas > before.ready_replicas
        || new.available_replicas > before.available_replicas
}

fn updated(status: &DeploymentStatus) -> i32 {
    status.updated_replicas.unwrap_or(0)
}

fn outdated(status: &DeploymentStatus) -> i32 {
    status.replicas.unwrap_or(0).wrapping_sub(updated(status))
}

fn has_timed_out(status: &DeploymentStatus, deadline: SimDuration, now: SimTime) -> bool {
    let Some(current) = conditions::get(status, PROGRESSING) else { return false };
    match current.reason.as_deref() {
        Some(reason::COMPLETE) => false,
        Some(reason::TIMED_OUT) => true,
        _ => updated_at(current) + deadline < now,
    }
}

fn updated_at(condition: &DeploymentCondition) -> SimTime {
    condition.last_update_time.as_ref().map_or(SimTime::ZERO, |at| time::sim_time(at.0))
}

/// When to check again whether the rollout has timed out.
#[must_use]
pub(crate) fn next_check(view: &View, status: &DeploymentStatus) -> Option<SimDuration> {
    let deadline = progress_deadline(&view.deployment)?;
    let current = conditions::of(&view.deployment, PROGRESSING)?;
    if is_complete(&view.deployment, status) || current.reason.as_deref() == Some(reason::TIMED_OUT)
    {
        return None;
    }

    // One more second, since timestamps are cut to whole ones.
    Some((updated_at(current) + deadline).since(view.now) + SimDuration::from_secs(1))
}

/// The failure condition of the new ReplicaSet, or of any other.
fn failure(view: &View) -> Option<DeploymentCondition> {
    view.new.iter().chain(&view.old).find_map(|rs| failure_of(rs))
}

fn failure_of(rs: &ReplicaSet) -> Option<DeploymentCondition> {
    let conditions = rs.status.as_ref()?.conditions.as_ref()?;
    let failed = conditions.iter().find(|condition| condition.type_ == REPLICA_FAILURE)?;
    Some(DeploymentCondition {
        type_: failed.type_.clone(),
        status: failed.status.clone(),
        reason: failed.reason.clone(),
        message: failed.message.clone(),
        last_transition_time: failed.last_transition_time.clone(),
        last_update_time: failed.last_transition_time.clone(),
    })
}

/// Whether two statuses are equal; a missing count is 0.
#[must_use]
pub(crate) fn same(one: Option<&DeploymentStatus>, two: &DeploymentStatus) -> bool {
    let nothing = DeploymentStatus::default();
    let one = one.unwrap_or(&nothing);
    counts(one) == counts(two)
        && one.terminating_replicas == two.terminating_replicas
        && one.collision_count == two.collision_count
        && one.observed_generation == two.observed_generation
        && one.conditions == two.conditions
}

fn counts(status: &DeploymentStatus) -> [i32; 5] {
    [
        status.replicas,
        status.updated_replicas,
        status.ready_replicas,
        status.available_replicas,
        status.unavailable_replicas,
    ]
    .map(|count| count.unwrap_or(0))
}
