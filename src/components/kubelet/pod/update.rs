//! What a worker does when its Pod changes in the API, or a resize has been decided.
//!
//! Models `HandlePodUpdates` and `HandlePodReconcile` in `pkg/kubelet/kubelet.go`.

use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_model::resources::pod_requests;
use podlab_model::{Meta, Pod, PodPhase};

use super::worker::{PodWorker, Stage};
use crate::backoff::Backoff;
use crate::container::ephemeral;
use crate::eviction::local_storage;
use crate::resources::admission::Room;
use crate::resources::allocation::Refusal;
use crate::shared::Scope;

impl PodWorker {
    /// The Pod has changed in the API.
    pub(crate) fn update(&mut self, pod: Arc<Pod>, cause: CauseId, scope: &mut Scope<'_, '_>) {
        let pod = self.resizer().keep_allocated(ephemeral::merged(pod), scope);
        let was_terminating = self.pod.metadata.is_terminating();
        let grace_before = self.pod.metadata.common().deletion_grace_period_seconds;
        let spec_changed = !Arc::ptr_eq(&self.pod.spec, &pod.spec) && self.pod.spec != pod.spec;
        let labels_changed = !self.pod.metadata.has_same_labels(&pod.metadata)
            || (!self.pod.metadata.shares_common(&pod.metadata)
                && self.pod.metadata.common().annotations != pod.metadata.common().annotations);

        if spec_changed {
            self.reset_back_offs(&pod);
        }
        self.pod = pod;
        ephemeral::add_slots(&self.pod, &mut self.slots);
        if spec_changed {
            self.update_resources(scope);
        }

        // Somebody else may have written a final phase. It cannot be taken back, so the Pod is
        // stopped.
        let is_declared_over = self.report.final_phase.is_none() && self.pod.is_terminal();
        if is_declared_over {
            self.report.final_phase = PodPhase::parse(self.pod.phase());
        }

        let meta = self.pod.metadata.common();
        // A second deletion can shorten the grace period.
        let is_deleted = meta.deletion_timestamp.is_some()
            && (!was_terminating || meta.deletion_grace_period_seconds != grace_before);
        if is_deleted || is_declared_over {
            self.cause = cause;
            self.terminate(scope);
        } else if self.stage == Stage::Sync && (spec_changed || labels_changed) {
            self.cause = cause;
            if labels_changed {
                self.volume_manager().refresh_downward(scope);
            }
            self.sync(scope);
        } else if self.stage == Stage::Terminated {
            self.sync_terminated(scope);
        } else if self.pod.spec.readiness_gates.as_ref().is_some_and(|gates| !gates.is_empty()) {
            // Other components set the conditions of readiness gates. Source:
            // `NeedToReconcilePodReadiness` in `pkg/kubelet/status/generate.go`.
            self.publish(scope);
        }

        let in_api = Arc::clone(&self.pod.status);
        self.status_manager().reconcile_readiness(&in_api, scope);
    }

    /// A back-off belongs to an image, so one that has been corrected is tried at once. Source:
    /// `GetBackoffKey` in `pkg/kubelet/kuberuntime`, and `pullImage` in `pkg/kubelet/images`.
    fn reset_back_offs(&mut self, updated: &Pod) {
        for slot in &mut self.slots {
            if slot.spec(&self.pod).image != slot.spec(updated).image {
                slot.pull_backoff = Backoff::default();
                slot.pull_failed_at = SimTime::ZERO;
                slot.restart_backoff = Backoff::default();
            }
        }
    }

    /// Allocates the resources of a pending resize, or reports why the node refuses them.
    pub(crate) fn on_resize_decided(
        &mut self,
        decision: Result<(), Refusal>,
        scope: &mut Scope<'_, '_>,
    ) {
        scope.ctx.cause = self.cause;
        match decision {
            Ok(()) => {
                self.resizer().allocate(scope);
                self.update_resources(scope);
                self.volume_manager().refresh_downward(scope);
                self.sync(scope);
            }
            Err(refusal) => {
                if self.resizer().refuse(refusal, scope) {
                    self.publish(scope);
                }
            }
        }
    }

    /// Renews what is derived from the allocated resources.
    pub(super) fn update_resources(&mut self, scope: &mut Scope<'_, '_>) {
        // Until a resize is complete, the larger of the old and the new requests counts for the
        // node.
        let mut requests = pod_requests(&self.pod.spec);
        if self.resize.is_in_progress() {
            requests.raise_to(&self.requests);
        }
        self.requests = requests;

        self.has_storage_limits = local_storage::has_limits(&self.pod.spec);
        scope.shared.room = Room::default();
    }
}
