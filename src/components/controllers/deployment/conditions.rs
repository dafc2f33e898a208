//! The conditions of a Deployment.
//!
//! Models `pkg/controller/deployment/util/deployment_util.go`, `SetDeploymentCondition`.

use podlab_engine::SimTime;
use podlab_model::apps::{Deployment, DeploymentCondition, DeploymentStatus};
use podlab_model::time;

pub(crate) const PROGRESSING: &str = "Progressing";
pub(crate) const AVAILABLE: &str = "Available";
pub(crate) const REPLICA_FAILURE: &str = "ReplicaFailure";

/// Reasons of the condition [`PROGRESSING`].
pub mod reason {
    pub(crate) const CREATED: &str = "NewReplicaSetCreated";
    pub(crate) const FOUND: &str = "FoundNewReplicaSet";
    pub(crate) const UPDATED: &str = "ReplicaSetUpdated";
    pub(crate) const COMPLETE: &str = "NewReplicaSetAvailable";
    pub const TIMED_OUT: &str = "ProgressDeadlineExceeded";
    pub(crate) const CREATE_ERROR: &str = "ReplicaSetCreateError";
    pub(crate) const PAUSED: &str = "DeploymentPaused";
    pub(crate) const RESUMED: &str = "DeploymentResumed";
}

/// A new condition with both times set to `now`.
#[must_use]
pub(crate) fn condition(
    kind: &str,
    status: &str,
    reason: &str,
    message: &str,
    now: SimTime,
) -> DeploymentCondition {
    DeploymentCondition {
        type_: kind.to_owned(),
        status: status.to_owned(),
        reason: Some(reason.to_owned()),
        message: Some(message.to_owned()),
        last_update_time: Some(time::time(now)),
        last_transition_time: Some(time::time(now)),
    }
}

#[must_use]
pub fn get<'a>(status: &'a DeploymentStatus, kind: &str) -> Option<&'a DeploymentCondition> {
    status.conditions.as_ref()?.iter().find(|condition| condition.type_ == kind)
}

#[must_use]
pub fn of<'a>(deployment: &'a Deployment, kind: &str) -> Option<&'a DeploymentCondition> {
    get(deployment.status.as_ref()?, kind)
}

/// The reason of the condition [`PROGRESSING`]; empty without one.
#[must_use]
pub fn progress_reason(deployment: &Deployment) -> &str {
    of(deployment, PROGRESSING)
        .and_then(|condition| condition.reason.as_deref())
        .unwrap_or_default()
}

/// Sets a condition, unless its status and reason stay the same. The transition time changes only
/// with the status.
pub fn set(status: &mut DeploymentStatus, mut new: DeploymentCondition) {
    if let Some(old) = get(status, &new.type_) {
        if old.status == new.status && old.reason == new.reason {
            return;
        }
        if old.status == new.status {
            new.last_transition_time.clone_from(&old.last_transition_time);
        }
    }

    remove(status, &new.type_);
    status.conditions.get_or_insert_default().push(new);
}

pub(crate) fn remove(status: &mut DeploymentStatus, kind: &str) {
    if let Some(conditions) = &mut status.conditions {
        conditions.retain(|condition| condition.type_ != kind);
    }
    status.conditions = status.conditions.take().filter(|conditions| !conditions.is_empty());
}
