//! What the rollout of a StatefulSet waits for, for screens.

use std::sync::Arc;

use podlab_client::Caches;
use podlab_engine::Sort;
use podlab_model::apps::StatefulSet;
use podlab_model::{Meta, Pod};

use super::identity;
use super::state::is_healthy;
use crate::rollout_status::{BlockingPod, RolloutStatus};

#[must_use]
pub(crate) fn rollout_status(set: &Arc<StatefulSet>, caches: &Caches) -> RolloutStatus {
    let Some(spec) = &set.spec else { return RolloutStatus::Progressing };
    let status = set.status.clone().unwrap_or_default();
    if status.observed_generation < set.metadata.generation {
        return RolloutStatus::NotObserved;
    }

    let owned = caches.controlled_by::<Pod>(set.metadata.uid());
    let mut pods: Vec<(i32, &Arc<Pod>)> =
        owned.filter_map(|pod| Some((identity::ordinal(set, pod)?, pod))).collect();
    pods.stable_sort_by_key(|(ordinal, _)| *ordinal);

    // Ordered Pods wait for the lowest one that is not healthy.
    if let Some((_, unhealthy)) = pods.iter().find(|(_, pod)| !is_healthy(pod)) {
        return RolloutStatus::WaitsForPod(BlockingPod::of(unhealthy));
    }

    let update = status.update_revision.as_deref().unwrap_or_default();
    let old: Vec<_> = pods.iter().filter(|(_, pod)| identity::revision(pod) != update).collect();
    let strategy = spec.update_strategy.as_ref();
    let partition =
        strategy.and_then(|strategy| strategy.rolling_update.as_ref()?.partition).unwrap_or(0);
    let start = spec.ordinals.as_ref().and_then(|ordinals| ordinals.start).unwrap_or(0);

    if i32::try_from(pods.len()) != Ok(spec.replicas.unwrap_or(1)) {
        return RolloutStatus::Progressing;
    }
    if old.is_empty() {
        return RolloutStatus::Complete;
    }
    if strategy.and_then(|strategy| strategy.type_.as_deref()) == Some("OnDelete") {
        return RolloutStatus::WaitsForDeletion(
            old.iter().map(|(_, pod)| pod.metadata.name().to_owned()).collect(),
        );
    }
    if old.iter().all(|(ordinal, _)| i64::from(*ordinal) < i64::from(start) + i64::from(partition))
    {
        return RolloutStatus::KeptByPartition(start.saturating_add(partition));
    }
    RolloutStatus::Progressing
}
