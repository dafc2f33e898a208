//! Sends the status of a Pod to the API server, and deletes the Pod after it has terminated.
//!
//! Models `pkg/kubelet/status/status_manager.go`.

use std::sync::Arc;

use podlab_client::{Body, DeleteOptions, Outcome, Reason, Subresource, Timer, Verb};
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, Object, Pod};

use crate::pod::worker::{PodWorker, Stage};
use crate::shared::{Call, Scope, purpose};

/// How long to wait after a failed write. Source: `status_manager.go`, `syncPeriod`.
const SYNC_PERIOD: SimDuration = SimDuration::from_secs(10);
/// In a fast start, a Pod that has no container after this time reports why.
const FAST_START_SILENCE: SimDuration = SimDuration::from_secs(3);

impl PodWorker {
    /// Computes the status, and sends it if it has changed.
    pub fn publish(&mut self, scope: &mut Scope<'_, '_>) {
        if scope.ctx.is_fast_start() && self.defer_first_status(scope) {
            return;
        }

        let (status, final_phase) = self.compute_status(scope);
        self.report.final_phase = final_phase;
        if *self.report.status == status {
            // After a restart, the API server may already have this status.
            if self.report.in_flight.is_none() && !self.report.is_stale && self.api_pod().is_some()
            {
                self.report.is_acknowledged = true;
            }
            return;
        }

        self.report.status = Arc::new(status);
        self.report.is_stale = true;
        self.report.is_acknowledged = false;
        self.send_status(scope);
        if self.stage == Stage::Sync {
            for slot in 0..self.slots.len() {
                self.prober(slot).trigger(scope);
            }
        }
    }

    /// Returns whether the status can wait for the first container.
    fn defer_first_status(&self, scope: &mut Scope<'_, '_>) -> bool {
        let deadline = self.seen_at + FAST_START_SILENCE;
        let is_starting =
            self.stage == Stage::Sync && self.slots.iter().all(|slot| slot.current.is_none());
        let can_wait = is_starting && self.termination.is_none() && scope.now() < deadline;
        if !can_wait {
            scope.shared.silent.remove(&self.number);
            return false;
        }

        // The Pods of a batch share one timer.
        if scope.shared.silent.values().all(|other| *other != deadline) {
            scope.ctx.timer(deadline.since(scope.now()), Timer::new(purpose::FIRST_STATUS, 0));
        }
        scope.shared.silent.insert(self.number, deadline);
        true
    }

    /// Sends the status again if the node controller has marked the Pod as not ready while the node
    /// was unreachable. That leaves `ContainersReady` alone, which tells it from an earlier status
    /// of our own. Source: `needsReconcile`.
    pub fn reconcile_readiness(&mut self, scope: &mut Scope<'_, '_>) {
        let is_marked = self.pod.status.holds("ContainersReady") && !self.pod.status.holds("Ready");
        if is_marked && self.report.is_acknowledged && self.report.status.holds("Ready") {
            self.report.is_stale = true;
            self.report.is_acknowledged = false;
            self.send_status(scope);
        }
    }

    /// Sends the latest status, unless another write is in progress.
    pub fn send_status(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.report.is_stale || self.report.in_flight.is_some() || self.is_gone {
            return;
        }

        let Some(api) = self.api_pod() else { return };
        // Of the patch, the status and the uid count. Source: `pkg/util/pod/pod.go`,
        // `preparePatchBytesForPodStatus`.
        let pod = Pod::with_status_only(api.metadata.clone(), Arc::clone(&self.report.status));
        let request = scope.ctx.request(Verb::Patch, Kind::Pod, pod.metadata.namespace());
        let request = request.named(pod.metadata.shared_name()).part(Subresource::Status);
        let call_id = scope.ctx.send(request.body(Body::StatusOf(Object::Pod(Arc::new(pod)))));

        scope.shared.calls.insert(call_id, Call::Status(self.number));
        self.report.in_flight = Some(call_id);
        self.report.is_stale = false;
    }

    pub fn on_status_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.report.in_flight = None;
        match outcome {
            Ok(_) => {
                self.report.is_acknowledged = !self.report.is_stale;
                self.send_status(scope);
                self.delete_when_reported(scope);
            }
            // The watch reports the deletion.
            Err(status) if status.is(Reason::NotFound) => {}
            Err(_) => {
                self.report.is_stale = true;
                let at = scope.now() + SYNC_PERIOD;
                self.report.retry_at = Some(at);
                scope.wake(self.number, at);
            }
        }
    }

    /// Deletes a terminated Pod from the API as soon as the API server has its final status.
    pub fn delete_when_reported(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(api) = self.api_pod() else { return };
        let is_done = self.stage == Stage::Terminated
            && self.report.is_acknowledged
            && !self.report.is_delete_sent;
        let holds_volumes = !self.volumes.mounted.is_empty();
        if !is_done || holds_volumes || self.is_gone || !api.metadata.is_terminating() {
            return;
        }

        let uid = api.metadata.uid().into();
        let options = DeleteOptions {
            grace_period_seconds: Some(0),
            uid: Some(uid),
            ..DeleteOptions::default()
        };
        let request = scope
            .ctx
            .request(Verb::Delete, Kind::Pod, api.metadata.namespace())
            .named(api.metadata.name());

        scope.ctx.record("remove from API", self.path(), "everything has stopped");
        let call_id = scope.ctx.send(request.body(Body::Delete(options)));
        scope.shared.calls.insert(call_id, Call::Delete(self.number));
        self.report.is_delete_sent = true;
    }

    pub fn on_delete_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        if let Err(status) = outcome
            && !status.is(Reason::NotFound)
            && !status.is(Reason::Conflict)
        {
            self.report.is_delete_sent = false;
            let at = scope.now() + SYNC_PERIOD;
            self.sync_at = Some(at);
            scope.wake(self.number, at);
        }
    }
}
