//! What the rollout of a DaemonSet waits for, for screens.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_model::apps::{ControllerRevision, DaemonSet};
use podlab_model::{Meta, Pod};

use crate::controller_history::REVISION_LABEL;
use crate::deployment::bounds::scaled;
use crate::rollout_status::{BlockingPod, RollingUpdateStatus, RolloutStatus};
use crate::status_counts::to_i32;

#[must_use]
pub(crate) fn rollout_status(set: &Arc<DaemonSet>, caches: &Caches) -> RolloutStatus {
    let Some(spec) = &set.spec else { return RolloutStatus::Progressing };
    let status = set.status.clone().unwrap_or_default();

    // The counts of an older generation say nothing about this rollout.
    if status.observed_generation < set.metadata.generation {
        return RolloutStatus::NotObserved;
    }

    let desired = status.desired_number_scheduled;
    let updated = status.updated_number_scheduled.unwrap_or(0);
    let available = status.number_available.unwrap_or(0);
    if updated == desired && available == desired {
        return RolloutStatus::Complete;
    }

    let pods: Vec<&Arc<Pod>> = caches.controlled_by::<Pod>(set.metadata.uid()).collect();
    let strategy = spec.update_strategy.as_ref();
    if strategy.and_then(|strategy| strategy.type_.as_deref()) == Some("OnDelete")
        && updated < desired
    {
        let revisions = caches.controlled_by::<ControllerRevision>(set.metadata.uid());
        let newest = revisions
            .max_by_key(|one| one.revision)
            .and_then(|one| one.metadata.label(REVISION_LABEL));
        let old = pods.iter().filter(|pod| pod.metadata.label(REVISION_LABEL) != newest);
        return RolloutStatus::WaitsForDeletion(
            old.map(|pod| pod.metadata.name().to_owned()).collect(),
        );
    }

    let not_ready: Vec<BlockingPod> =
        pods.iter().filter(|pod| !pod.is_ready()).map(|pod| BlockingPod::of(pod)).collect();
    if not_ready.is_empty() {
        return RolloutStatus::Progressing;
    }

    let rolling = strategy.and_then(|strategy| strategy.rolling_update.as_ref());
    let surge = scaled(rolling.and_then(|rolling| rolling.max_surge.as_ref()), desired, true);
    let max_unavailable = match rolling.and_then(|rolling| rolling.max_unavailable.as_ref()) {
        Some(limit) => scaled(Some(limit), desired, true),
        None => 1,
    };

    // Without a surge one Pod must be allowed to be unavailable, or the rollout could not begin.
    let max_unavailable = max_unavailable.max(i32::from(surge == 0));
    RolloutStatus::WaitsForNewPods(RollingUpdateStatus {
        updated: (updated, desired),
        total: (to_i32(pods.len()), desired.saturating_add(surge)),
        available: (available, desired.saturating_sub(max_unavailable)),
        pods: not_ready,
        timed_out: false,
    })
}
