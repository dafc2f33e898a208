//! Handles an unsuccessful scheduling attempt: preemption, event, condition, and the return to the
//! queue.
//!
//! Models `handleSchedulingFailure` of `pkg/scheduler/schedule_one.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_client::{Body, Ctx, EventType, PatchType, Subresource, Verb};
use podlab_model::{Kind, Meta, Object, time};

use super::component::Scheduler;
use super::decision::{AttemptOutcome, PreemptionInfo};
use super::framework::{
    CycleState, Diagnosis, FitError, PluginSet, PostFilterFailure, PostFilterOutcome,
};
use super::pod_info::PodInfo;
use super::queue::QueuedPod;

/// Source: `schedule_one.go`, `ErrNoNodesAvailable`.
const NO_NODES: &str = "no nodes available to schedule pods";
/// The highest length of a note, in bytes. Source: `pkg/apis/core/validation/events.go`,
/// `NoteLengthLimit`.
const NOTE_MAX: usize = 1024;
const ELLIPSIS: &str = " ...";

/// The change of `status.nominatedNodeName`.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Nomination {
    Keep,
    Clear,
    Node(Arc<str>),
}

impl Scheduler {
    /// No node is feasible, so preemption is tried.
    pub(super) fn on_unschedulable(
        &mut self,
        queued: QueuedPod,
        mut error: FitError,
        state: &CycleState,
        ctx: &mut Ctx<'_>,
    ) {
        // A random start, so that preemption does not always hit the same nodes.
        let offset = ctx.random.below(self.cache.snapshot.len() as u64) as usize;
        let pod = &queued.info;
        let outcome = self.algorithm.post_filter(pod, &self.cache.snapshot, &error, state, offset);
        let nomination = match &outcome {
            PostFilterOutcome::Room(candidate) => Nomination::Node(Arc::clone(&candidate.node)),
            PostFilterOutcome::Unschedulable(failure) if failure.is_nomination_kept => {
                Nomination::Keep
            }
            _ => Nomination::Clear,
        };

        if let PostFilterOutcome::Unschedulable(PostFilterFailure { text, .. })
        | PostFilterOutcome::Error(text) = &outcome
        {
            error.diagnosis.post_filter.clone_from(text);
        }

        let message: Arc<str> = error.message().into();
        let pod = Arc::clone(pod);
        let attempt_outcome = match &outcome {
            PostFilterOutcome::Room(candidate) => AttemptOutcome::Preempting {
                message: Arc::clone(&message),
                room: Arc::new(PreemptionInfo {
                    node: Arc::clone(&candidate.node),
                    priority: pod.priority(),
                    victims: candidate.victims_with_priority(),
                    rivals: candidate.rivals.clone(),
                }),
            },
            _ => AttemptOutcome::Unschedulable { message: Arc::clone(&message) },
        };

        let rejected_by = error.diagnosis.rejected_by;
        self.record_attempt(&queued, attempt_outcome, error.diagnosis, ctx);
        if ctx.trace.is_recording() {
            let path = Object::from(Arc::clone(&pod.pod)).key().path();
            ctx.record("find no node for", path, Arc::clone(&message));
        }

        self.record_failure(&pod, &message, ctx);
        if let PostFilterOutcome::Room(candidate) = outcome {
            self.evict_victims(&pod, candidate, ctx);
        }
        // The Pod is not bound now. It goes back to the queue and needs another cycle once the
        // victims are gone.
        self.write_failure(&pod, "Unschedulable", &message, nomination, ctx);
        self.queue.add_unschedulable(queued, rejected_by, ctx.now);
    }

    /// The cluster has no nodes.
    pub(super) fn on_no_nodes(&mut self, queued: QueuedPod, ctx: &mut Ctx<'_>) {
        let pod = Arc::clone(&queued.info);
        self.record_attempt(
            &queued,
            AttemptOutcome::Unschedulable { message: NO_NODES.into() },
            Diagnosis::default(),
            ctx,
        );
        self.record_failure(&pod, NO_NODES, ctx);
        self.write_failure(&pod, "Unschedulable", NO_NODES, Nomination::Clear, ctx);
        self.queue.add_unschedulable(queued, PluginSet::default(), ctx.now);
    }

    /// The Pod could not be bound to its node.
    pub(super) fn on_binding_error(&mut self, queued: QueuedPod, text: &str, ctx: &mut Ctx<'_>) {
        ctx.cause = queued.cause;
        let pod = Arc::clone(&queued.info);
        self.record_attempt(
            &queued,
            AttemptOutcome::Failed { message: text.into() },
            Diagnosis::default(),
            ctx,
        );
        self.record_failure(&pod, text, ctx);
        self.write_failure(&pod, "SchedulerError", text, Nomination::Clear, ctx);
        self.queue.add_unschedulable(queued, PluginSet::default(), ctx.now);
    }

    /// Writes the event `FailedScheduling`.
    pub(super) fn record_failure(&mut self, pod: &PodInfo, message: &str, ctx: &mut Ctx<'_>) {
        let object = Object::from(Arc::clone(&pod.pod));
        let recorder = self.recorder_of(pod);
        recorder.event_series(
            ctx,
            &object,
            EventType::Warning,
            "FailedScheduling",
            "Scheduling",
            truncate(message),
        );
    }

    /// Sets `status.nominatedNodeName` while volumes are being bound.
    pub(super) fn write_nominated_node(
        &mut self,
        pod: &PodInfo,
        node: &Arc<str>,
        ctx: &mut Ctx<'_>,
    ) {
        write_status(pod, json!({"nominatedNodeName": &**node}), ctx);
    }

    /// The Pod must find another node.
    pub(super) fn clear_nomination(&mut self, pod: &PodInfo, ctx: &mut Ctx<'_>) {
        self.cache.snapshot.withdraw(&pod.uid);
        write_status(pod, json!({"nominatedNodeName": null}), ctx);
    }

    /// Writes the condition `PodScheduled` if it has changed.
    fn write_failure(
        &mut self,
        pod: &Arc<PodInfo>,
        reason: &str,
        message: &str,
        nomination: Nomination,
        ctx: &mut Ctx<'_>,
    ) {
        let mut status = json!({});
        let current = pod.pod.condition("PodScheduled");

        // The same failure again is not written: a pending Pod is tried many times.
        let is_written = current.is_some_and(|current| {
            current.status == "False"
                && current.reason.as_deref() == Some(reason)
                && current.message.as_deref() == Some(message)
        });
        if !is_written {
            // A new reason or message is no transition, so the time stays.
            let since = current
                .filter(|current| current.status == "False")
                .and_then(|current| current.last_transition_time.clone());
            status["conditions"] = json!([{
                "type": "PodScheduled", "status": "False", "reason": reason, "message": message,
                "lastProbeTime": null, "lastTransitionTime": since.unwrap_or_else(|| time::time(ctx.now)),
                "observedGeneration": pod.pod.metadata.common().generation,
            }]);
        }

        // The snapshot learns of the nomination at once: the next cycle starts before the watch
        // reports it.
        match &nomination {
            Nomination::Keep => {}
            Nomination::Clear => {
                self.cache.snapshot.withdraw(&pod.uid);
                if !pod.nominated_node().is_empty() {
                    status["nominatedNodeName"] = Value::Null;
                }
            }
            Nomination::Node(node) => {
                self.cache.snapshot.nominate(node, Arc::clone(pod));
                if pod.nominated_node() != &**node {
                    status["nominatedNodeName"] = json!(&**node);
                }
            }
        }

        if status.as_object().is_some_and(|fields| !fields.is_empty()) {
            write_status(pod, status, ctx);
        }
    }

    fn record_attempt(
        &mut self,
        queued: &QueuedPod,
        outcome: AttemptOutcome,
        diagnosis: Diagnosis,
        ctx: &Ctx<'_>,
    ) {
        let profile = self.algorithm.profile_of(&queued.info);
        let snapshot = &self.cache.snapshot;
        let attempt = self.decisions.attempt(
            ctx.now,
            queued.attempts,
            outcome,
            &profile,
            snapshot,
            diagnosis,
        );
        self.decisions.record(queued.info.namespace(), queued.info.name(), attempt);
    }
}

fn write_status(pod: &PodInfo, status: Value, ctx: &mut Ctx<'_>) {
    let request = ctx
        .request(Verb::Patch, Kind::Pod, pod.namespace())
        .named(pod.name())
        .part(Subresource::Status);
    ctx.send(request.body(Body::Patch(PatchType::Strategic, json!({"status": status}))));
}

/// Cuts a note to the length that events allow.
fn truncate(message: &str) -> String {
    if message.len() <= NOTE_MAX {
        return message.to_owned();
    }
    let end = message.floor_char_boundary(NOTE_MAX - ELLIPSIS.len());
    format!("{}{ELLIPSIS}", &message[..end])
}
