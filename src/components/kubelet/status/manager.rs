//! Sends the status of a Pod to the API server, and deletes the Pod after it has terminated.
//!
//! Models `pkg/kubelet/status/status_manager.go`.

use std::sync::Arc;

use podlab_client::{Body, CallId, CauseDetail, DeleteOptions, Outcome, Reason, Subresource, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_model::{Kind, LazyPodStatus, Meta, Object, Pod, PodPhase};

use crate::shared::{Call, PodNumber, Scope};
use crate::trace_path::TracePath;

/// How long to wait after a failed write. Source: `status_manager.go`, `syncPeriod`.
pub(crate) const SYNC_PERIOD: SimDuration = SimDuration::from_secs(10);

/// The status of a Pod, and how far the API server knows it.
#[derive(Clone, Debug, Default)]
pub struct StatusReport {
    /// The status as last computed.
    pub status: Arc<LazyPodStatus>,
    /// `Succeeded` or `Failed` as soon as that is certain. The status shows it when all containers
    /// have ended.
    pub final_phase: Option<PodPhase>,
    /// The request that writes the status.
    pub in_flight: Option<CallId>,
    /// The status has changed since the last write.
    pub is_stale: bool,
    /// The API server has the current status.
    pub is_acknowledged: bool,
    pub is_delete_sent: bool,
    pub retry_at: Option<SimTime>,
}

/// Keeps the API server up to date about one Pod.
pub(crate) struct StatusManager<'a> {
    pub(crate) number: PodNumber,
    /// The Pod in the API. `None` for a static Pod without a mirror.
    pub(crate) api_pod: Option<&'a Arc<Pod>>,
    pub(crate) is_gone: bool,
    pub(crate) report: &'a mut StatusReport,
}

impl StatusManager<'_> {
    /// Sends the status if it has changed, and returns whether it has.
    pub(crate) fn set(&mut self, status: LazyPodStatus, scope: &mut Scope<'_, '_>) -> bool {
        if *self.report.status == status {
            // After a restart, the API server may already have this status.
            if self.report.in_flight.is_none() && !self.report.is_stale && self.api_pod.is_some() {
                self.report.is_acknowledged = true;
            }
            return false;
        }

        self.report.status = Arc::new(status);
        self.send_again(scope);
        true
    }

    /// Sends the status again if the node controller has marked the Pod as not ready while the node
    /// was unreachable. That leaves `ContainersReady` alone, which tells it from an earlier status
    /// of our own. Source: `needsReconcile`.
    pub(crate) fn reconcile_readiness(
        &mut self,
        in_api: &LazyPodStatus,
        scope: &mut Scope<'_, '_>,
    ) {
        let is_marked = in_api.holds("ContainersReady") && !in_api.holds("Ready");
        if is_marked && self.report.is_acknowledged && self.report.status.holds("Ready") {
            self.send_again(scope);
        }
    }

    fn send_again(&mut self, scope: &mut Scope<'_, '_>) {
        self.report.is_stale = true;
        self.report.is_acknowledged = false;
        self.send(scope);
    }

    /// Sends the latest status, unless another write is in progress.
    pub(crate) fn send(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.report.is_stale || self.report.in_flight.is_some() || self.is_gone {
            return;
        }
        let Some(api) = self.api_pod else { return };

        // The patch carries only the status and the UID. Source: `pkg/util/pod/pod.go`,
        // `preparePatchBytesForPodStatus`.
        let pod = Pod::with_status_only(api.metadata.clone(), Arc::clone(&self.report.status));
        let request = scope.ctx.request(Verb::Patch, Kind::Pod, pod.metadata.namespace());
        let request = request.named(pod.metadata.shared_name()).part(Subresource::Status);
        let call_id = scope.ctx.send(request.body(Body::StatusOf(Object::Pod(Arc::new(pod)))));

        scope.shared.calls.insert(call_id, Call::Status(self.number));
        self.report.in_flight = Some(call_id);
        self.report.is_stale = false;
    }

    pub(crate) fn on_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.report.in_flight = None;
        match outcome {
            Ok(_) => {
                // The status may have changed again while this write was on its way.
                self.report.is_acknowledged = !self.report.is_stale;
                self.send(scope);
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

    /// Completes the deletion of a Pod of which nothing is left on the node, once the API server
    /// has its final status.
    pub(crate) fn delete_if_reported(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(api) = self.api_pod.filter(|api| api.metadata.is_terminating()) else { return };
        if !self.report.is_acknowledged || self.report.is_delete_sent || self.is_gone {
            return;
        }

        // The UID keeps the request from deleting a new Pod of the same name.
        let options = DeleteOptions {
            grace_period_seconds: Some(0),
            uid: Some(api.metadata.uid().into()),
            ..DeleteOptions::default()
        };
        let request = scope.ctx.request(Verb::Delete, Kind::Pod, api.metadata.namespace());
        let request = request.named(api.metadata.name());
        scope.ctx.record_detail(TracePath::of(api), CauseDetail::RemovedFromApi);
        let call_id = scope.ctx.send(request.body(Body::Delete(options)));

        scope.shared.calls.insert(call_id, Call::Delete(self.number));
        self.report.is_delete_sent = true;
    }

    /// Returns whether the deletion must be tried again, after [`SYNC_PERIOD`].
    pub(crate) fn on_delete_outcome(&mut self, outcome: &Outcome) -> bool {
        let has_failed = outcome
            .as_ref()
            .is_err_and(|status| !status.is(Reason::NotFound) && !status.is(Reason::Conflict));
        if has_failed {
            self.report.is_delete_sent = false;
        }
        has_failed
    }
}
