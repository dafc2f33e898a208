//! Terminates a Pod: stops its containers, tears down the sandbox, reports the final status,
//! deletes it from the API.
//!
//! Models `SyncTerminatingPod` and `SyncTerminatedPod` in `pkg/kubelet/kubelet.go`.

use std::sync::Arc;

use podlab_client::{CauseDetail, EventType, Outcome};

use podlab_machine::ContainerId;
use podlab_model::Meta;

use crate::eviction;
use crate::pod::timers::BACK_OFF_PERIOD;
use crate::pod::worker::{Activity, PodWorker, Source, Stage, Step, Termination};
use crate::probe::ProbeKind;
use crate::resources::admission::Rejection;
use crate::resources::preemption;
use crate::shared::Scope;
use crate::static_pods;
use crate::status::manager::SYNC_PERIOD;

impl PodWorker {
    /// Ends a Pod that nobody deleted: an eviction, a deadline, a rejection.
    pub(crate) fn kill_pod(&mut self, termination: Termination, scope: &mut Scope<'_, '_>) {
        // The first reason to end a Pod stands.
        if self.stage != Stage::Sync || self.termination.is_some() {
            return;
        }

        let reason = Arc::clone(&termination.reason);
        let message = Arc::clone(&termination.message);
        self.cause =
            scope.ctx.record_detail(self.path(), CauseDetail::PodEnded { reason, message });

        self.termination = Some(termination);
        self.grace_period().start_kill_timeout(scope);
        self.terminate(scope);
    }

    /// Marks the Pod as failed, and stops the containers that an earlier kubelet has started.
    pub(crate) fn reject(&mut self, rejection: &Rejection, scope: &mut Scope<'_, '_>) {
        scope.pod_event(
            &self.pod,
            EventType::Warning,
            &rejection.reason,
            rejection.message.as_str(),
        );

        let message = format!("Pod was rejected: {}", rejection.message);
        let reason = rejection.reason.as_str().into();
        let message = message.into();
        self.kill_pod(
            Termination { reason, message, grace: None, is_disruption: false, is_rejection: true },
            scope,
        );
    }

    /// Begins to terminate the Pod. A second call can shorten the grace period, but not for the
    /// containers that are being stopped already. Source: `SyncTerminatingPod`, which ignores the
    /// cancellation of its context.
    pub fn terminate(&mut self, scope: &mut Scope<'_, '_>) {
        if self.stage == Stage::Terminated {
            self.sync_terminated(scope);
            return;
        }

        // Nothing interrupts a postStart hook. `finish_sync` comes back here.
        if self.stage == Stage::Sync
            && matches!(self.activity, Activity::Container(_, Step::Hook(_)))
        {
            return;
        }

        scope.ctx.cause = self.cause;
        self.grace_period().update();

        if self.stage == Stage::Sync {
            self.stage = Stage::Terminating;

            // A worker that was interrupted may have started something that only the next relist
            // shows.
            let is_at_rest = self.activity == Activity::Idle && self.sandbox.is_some();
            self.activity = if is_at_rest || self.is_rejected() {
                Activity::Idle
            } else {
                Activity::AwaitingRelist
            };
            // Whatever the worker was about to start or retry is given up.
            self.to_start.clear();
            self.step_at = None;
            self.sync_at = None;
        }

        self.publish(scope);
        if self.activity == Activity::AwaitingRelist {
            scope.shared.pleg.mark(self.number, scope.ctx);
        } else {
            self.sync_terminating(scope);
        }
    }

    /// Stops the running containers. As soon as all have ended, tears the sandbox down.
    pub(crate) fn sync_terminating(&mut self, scope: &mut Scope<'_, '_>) {
        // Liveness and startup probes would only restart what is being stopped.
        for slot in &mut self.slots {
            slot.probes.retain(|worker| worker.kind == ProbeKind::Readiness);
        }

        // Upstream stops the containers of a rejected Pod as orphans, without their preStop hooks.
        let grace = if self.is_rejected() { 0 } else { self.grace.unwrap_or(1) };
        for slot in 0..self.slots.len() {
            // This runs several times, and a container that is being stopped must not begin again.
            if self.slots[slot].kill.is_none() && self.slots[slot].is_running(scope.machine) {
                let message =
                    format!("Stopping container {}", self.slots[slot].spec(&self.pod).name);
                self.killer().begin(slot, &message, grace, scope);
            }
        }

        // The exit of the last container, or the end of the current step, goes on from here.
        if self.has_running(scope.machine) || self.step_at.is_some() {
            return;
        }

        if self.sandbox.is_some() {
            let takes = scope.shared.config.delays.tear_down;
            self.timers().step_after(takes, scope);
        } else if self.activity == Activity::AwaitingRelist {
            // The next stage begins after another relist. Source: `podWorkerLoop`, `GetNewerThan`.
            self.activity = Activity::Idle;
            scope.shared.pleg.mark(self.number, scope.ctx);
        } else {
            self.stage = Stage::Terminated;
            self.sync_terminated(scope);
        }
    }

    /// Retries later if the network plugin fails.
    pub(crate) fn tear_down_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        self.step_at = None;
        if let Some(message) = self.sandboxes().teardown_error(scope) {
            scope.pod_event(&self.pod, EventType::Warning, "FailedKillPod", message);
            let period = scope.jittered(BACK_OFF_PERIOD);
            return self.timers().step_after(period, scope);
        }

        self.sandboxes().stop(scope);
        self.activity = Activity::Idle;
        self.publish(scope);
        scope.shared.pleg.mark(self.number, scope.ctx);
    }

    /// Reports the final status, unmounts the volumes, and deletes the Pod from the API.
    pub(crate) fn sync_terminated(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in &mut self.slots {
            slot.probes.clear();
        }

        scope.shared.cpus.release(self.pod.metadata.uid(), scope.machine);
        self.publish(scope);
        if self.is_evicted() {
            self.remove_containers(scope);
        }

        // The Pod leaves the API only after its volumes are unmounted.
        if self.volumes.mounted.is_empty() {
            self.unmount_and_delete(scope);
        } else if self.step_at.is_none() {
            let takes = scope.shared.config.delays.unmount;
            self.timers().step_after(takes, scope);
        }
    }

    fn is_rejected(&self) -> bool {
        self.termination.as_ref().is_some_and(|termination| termination.is_rejection)
    }

    /// Whether the kubelet has ended it to free resources. Source: `ShouldPodContentBeRemoved`.
    fn is_evicted(&self) -> bool {
        let reason = self.termination.as_ref().map(|termination| &*termination.reason);
        matches!(reason, Some(eviction::REASON | preemption::REASON))
    }

    /// Removes the containers of a terminated Pod, with their files and logs. Its status stays.
    pub(crate) fn remove_containers(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in &mut self.slots {
            for id in [slot.last.take(), slot.current.take()].into_iter().flatten() {
                scope.machine.remove_container(scope.ctx.now, id, scope.ctx.cause);
                scope.shared.owners.containers.remove(&id);
            }
        }
    }

    pub(crate) fn unmount_and_delete(&mut self, scope: &mut Scope<'_, '_>) {
        self.step_at = None;
        self.volume_manager().unmount(scope);
        self.delete_when_reported(scope);
    }

    /// Deletes a terminated Pod from the API as soon as the API server has its final status.
    pub(crate) fn delete_when_reported(&mut self, scope: &mut Scope<'_, '_>) {
        if self.stage == Stage::Terminated && self.volumes.mounted.is_empty() {
            self.status_manager().delete_if_reported(scope);
        }
    }

    /// The deletion may have been waiting for this write.
    pub(crate) fn on_status_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.status_manager().on_outcome(outcome, scope);
        if outcome.is_ok() {
            self.delete_when_reported(scope);
        }
    }

    /// A deletion that has failed is tried again by a later sync.
    pub(crate) fn on_delete_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        if self.status_manager().on_delete_outcome(outcome) {
            self.timers().sync_after(SYNC_PERIOD, scope);
        }
    }

    /// A container has exited. Goes on with whatever was waiting for that.
    pub(crate) fn on_exit(&mut self, id: ContainerId, scope: &mut Scope<'_, '_>) {
        // The exit of an earlier instance changes nothing.
        let Some(slot) = self.slots.iter().position(|slot| slot.current == Some(id)) else {
            return;
        };

        let state = &mut self.slots[slot];
        state.kill = None;
        state.restart_reason = None;
        state.restart_grace = None;
        state.is_started = false;
        state.is_ready = false;
        self.prober(slot).stop(scope);
        self.cause = scope.cause();
        scope.shared.pleg.mark(self.number, scope.ctx);

        match self.stage {
            // It was killed because its postStart hook had failed.
            Stage::Sync if self.activity == Activity::Container(slot, Step::StoppingAfterHook) => {
                self.container_failed(scope)
            }
            Stage::Sync => self.on_outdated_stopped(scope),
            Stage::Terminating => {
                // Sidecars are stopped after the containers that they serve.
                self.killer().signal_waiting_sidecars(scope);
                if !self.has_running(scope.machine) {
                    self.sync_terminating(scope);
                }
            }
            Stage::Terminated => {}
        }
    }

    /// Starts the containers again as soon as all outdated ones have ended.
    fn on_outdated_stopped(&mut self, scope: &mut Scope<'_, '_>) {
        let is_stopping = self.slots.iter().any(|slot| slot.kill.is_some());
        if self.activity == Activity::Stopping && !is_stopping {
            self.activity = Activity::Idle;
            self.start_stopped(scope);
        }
    }

    /// Stops the containers of a Pod that does not exist in the API any more.
    pub(crate) fn on_deleted_from_api(&mut self, scope: &mut Scope<'_, '_>) {
        self.is_gone = true;
        if self.stage == Stage::Sync {
            scope.ctx.record_detail(self.path(), CauseDetail::PodGone);
            self.cause = scope.cause();
            self.terminate(scope);
        }
    }

    /// Whether nothing is left to do for this Pod.
    #[must_use]
    pub(crate) fn is_finished(&self) -> bool {
        self.is_gone && self.stage == Stage::Terminated && self.volumes.mounted.is_empty()
    }

    /// Removes everything that is left of the Pod on the machine.
    pub(crate) fn forget(&mut self, scope: &mut Scope<'_, '_>) {
        self.sandboxes().remove_all(scope);
        for id in self.slots.iter().flat_map(|slot| [slot.current, slot.last]).flatten() {
            scope.shared.owners.containers.remove(&id);
        }
        scope.shared.objects.release(self.number, scope.ctx);

        if let Source::File { mirror: Some(mirror), .. } = &self.source {
            static_pods::delete_mirror(mirror, scope);
        }
    }
}
