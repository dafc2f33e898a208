//! Evicts the victims of a preemption: marks each with a condition, and then deletes it with its
//! own grace period.
//!
//! Models `pkg/scheduler/framework/preemption/executor.go`.

use std::sync::Arc;

use serde_json::json;

use podlab_client::{
    Body, CallId, Ctx, DeleteOptions, EventType, Outcome, PatchType, Subresource, Verb,
};
use podlab_engine::{CauseId, SortedMap};
use podlab_model::{Kind, Meta, Object, time};

use super::component::Scheduler;
use super::pod_info::PodInfo;
use super::preemption::{Candidate, VICTIM_REASON};

/// Victims that are being evicted, by the current request.
#[derive(Clone, Debug, Default)]
pub(super) struct Evictions(SortedMap<CallId, Eviction>);

#[derive(Clone, Debug)]
struct Eviction {
    victim: Arc<PodInfo>,
    /// The UID of the preempting Pod.
    preemptor: Arc<str>,
    node: Arc<str>,
    step: Step,
    cause: CauseId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Mark,
    Delete,
}

impl Scheduler {
    /// Marks the victims for deletion, and clears the nominations of Pods with a lower priority on
    /// the same node.
    pub(super) fn evict_victims(
        &mut self,
        pod: &Arc<PodInfo>,
        candidate: Candidate,
        ctx: &mut Ctx<'_>,
    ) {
        // The room that they were waiting for now goes to this Pod.
        let mut lower_priority = self.cache.snapshot.nominated_on(&candidate.node).to_vec();
        lower_priority.retain(|other| other.priority() < pod.priority());
        for other in lower_priority {
            self.clear_nomination(&other, ctx);
        }

        // The condition goes first, so that a Job's failure policy can tell why the Pod has ended.
        for victim in candidate.victims {
            if victim.pod.metadata.is_terminating() {
                continue;
            }
            let call = ctx.send(disruption_request(&victim, ctx));
            let preemptor = Arc::clone(&pod.uid);
            let node = Arc::clone(&candidate.node);
            let eviction = Eviction { victim, preemptor, node, step: Step::Mark, cause: ctx.cause };
            self.evictions.0.insert(call, eviction);
        }
    }

    /// The victim was marked or deleted.
    pub(super) fn on_eviction_outcome(
        &mut self,
        call: CallId,
        outcome: &Outcome,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(mut eviction) = self.evictions.0.remove(&call) else { return };
        // The victim may be gone, or the request failed. The next scheduling attempt decides again.
        if outcome.is_err() {
            return;
        }

        ctx.cause = eviction.cause;
        let victim = Arc::clone(&eviction.victim);
        match eviction.step {
            // A deletion and not an eviction: budgets were considered when the victims were chosen,
            // but they cannot forbid it.
            Step::Mark => {
                let uid = Some(Arc::clone(&victim.uid)).filter(|uid| !uid.is_empty());
                let options = DeleteOptions { uid, ..DeleteOptions::default() };
                let request =
                    ctx.request(Verb::Delete, Kind::Pod, victim.namespace()).named(victim.name());
                eviction.step = Step::Delete;
                let call = ctx.send(request.body(Body::Delete(options)));
                self.evictions.0.insert(call, eviction);
            }
            Step::Delete => {
                let note =
                    format!("Preempted by pod {} on node {}", eviction.preemptor, eviction.node);
                let object = Object::from(Arc::clone(&victim.pod));
                let recorder = self.recorder_of(&victim);
                recorder.event_series(
                    ctx,
                    &object,
                    EventType::Normal,
                    "Preempted",
                    "Preempting",
                    note,
                );
            }
        }
    }
}

/// Sets the condition `DisruptionTarget` of a victim.
fn disruption_request(victim: &PodInfo, ctx: &Ctx<'_>) -> podlab_client::Request {
    let scheduler = victim.scheduler_name();
    let condition = json!({
        "type": "DisruptionTarget", "status": "True", "reason": VICTIM_REASON,
        "message": format!("{scheduler}: preempting to accommodate a higher priority pod"),
        "lastProbeTime": null, "lastTransitionTime": time::time(ctx.now),
        "observedGeneration": victim.pod.metadata.common().generation,
    });
    let request = ctx.request(Verb::Patch, Kind::Pod, victim.namespace()).named(victim.name());
    let patch = json!({"status": {"conditions": [condition]}});
    request.part(Subresource::Status).body(Body::Patch(PatchType::Strategic, patch))
}
