//! What a workload waits for until it is as its spec asks, for screens.
//!
//! Nothing here decides anything; each kind answers from the same caches and by the same rules as
//! its controller.

use podlab_client::Caches;
use podlab_engine::SimTime;
use podlab_model::apps::{DaemonSet, Deployment, StatefulSet};
use podlab_model::batch::{CronJob, Job};
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use super::{cron_job, daemon_set, deployment, job, stateful_set};

/// What a workload is doing, or what it waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RolloutStatus {
    /// The controller has not seen the newest change yet.
    NotObserved,
    /// All desired Pods are there.
    Complete,
    /// Paused or suspended by a user.
    Paused,
    /// Pods cannot be created; with the error of the API server.
    CreateFailed(String),
    /// The strategy Recreate waits until these Pods are gone.
    WaitsForOldPods(Vec<String>),
    /// New Pods must become available before the next step of a rolling update.
    WaitsForNewPods(RollingUpdateStatus),
    /// With ordered Pods, this one must be ready, or gone, before the next step.
    WaitsForPod(BlockingPod),
    /// These Pods keep the old template until someone deletes them.
    WaitsForDeletion(Vec<String>),
    /// Pods with a lower ordinal keep the old template.
    KeptByPartition(i32),
    /// The number of failures, and the time of the next attempt.
    BacksOff(i32, SimTime),
    /// With the message of the condition.
    Failed(String),
    /// The time of the next run.
    SleepsUntil(SimTime),
    Progressing,
}

/// The counts that a rolling update depends on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RollingUpdateStatus {
    /// Pods of the new template, and the desired number.
    pub updated: (i32, i32),
    /// Pods of all templates, and the highest allowed number.
    pub total: (i32, i32),
    /// Available Pods, and the lowest allowed number.
    pub available: (i32, i32),
    /// New Pods that are not available.
    pub pods: Vec<BlockingPod>,
    pub timed_out: bool,
}

/// A Pod that others wait for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockingPod {
    pub pod: String,
    /// Its own reason: `Unschedulable`, `ImagePullBackOff`, `ContainersNotReady`, `Terminating`.
    pub reason: String,
}

impl BlockingPod {
    #[must_use]
    pub fn of(pod: &Pod) -> Self {
        Self { pod: pod.metadata.name().to_owned(), reason: reason(pod) }
    }
}

fn reason(pod: &Pod) -> String {
    if pod.metadata.is_terminating() {
        return "Terminating".to_owned();
    }

    // The earliest obstacle is the one to show: scheduling, then a container, then readiness.
    let mut statuses = pod
        .status
        .expanded()
        .init_container_statuses
        .iter()
        .flatten()
        .chain(pod.container_statuses());
    let waiting =
        statuses.find_map(|status| status.state.as_ref()?.waiting.as_ref()?.reason.as_deref());
    let reason = false_condition_reason(pod, "PodScheduled")
        .or(waiting)
        .or_else(|| false_condition_reason(pod, "Ready"));
    reason.unwrap_or_else(|| pod.phase()).to_owned()
}

fn false_condition_reason<'p>(pod: &'p Pod, type_: &str) -> Option<&'p str> {
    pod.condition(type_).filter(|condition| condition.status == "False")?.reason.as_deref()
}

/// `None` for kinds without a rollout.
#[must_use]
pub fn of(key: &ObjectKey, caches: &Caches, now: SimTime) -> Option<RolloutStatus> {
    let namespace = &*key.namespace;
    let name = &*key.name;
    match key.kind {
        Kind::Deployment => caches
            .get::<Deployment>(namespace, name)
            .map(|deployment| deployment::rollout_status(deployment, caches)),
        Kind::StatefulSet => caches
            .get::<StatefulSet>(namespace, name)
            .map(|set| stateful_set::rollout_status(set, caches)),
        Kind::DaemonSet => caches
            .get::<DaemonSet>(namespace, name)
            .map(|set| daemon_set::rollout_status(set, caches)),
        Kind::Job => {
            caches.get::<Job>(namespace, name).map(|job| job::rollout_status(job, caches, now))
        }
        Kind::CronJob => caches
            .get::<CronJob>(namespace, name)
            .and_then(|cron| cron_job::rollout_status(cron, now)),
        _ => None,
    }
}
