//! Terminates a Pod: stops its containers, tears down the sandbox, reports the final status,
//! deletes it from the API.
//!
//! Models `SyncTerminatingPod` and `SyncTerminatedPod` in `pkg/kubelet/kubelet.go`.

use std::sync::Arc;

use podlab_client::{CauseDetail, EventType, Outcome};
use podlab_engine::SimDuration;
use podlab_machine::ContainerId;
use podlab_model::Meta;

use crate::pod::worker::{Activity, BACK_OFF_PERIOD, PodWorker, Stage, Step, Termination};
use crate::probe::ProbeKind;
use crate::resources::admission::Rejection;
use crate::shared::Scope;
use crate::status::manager::SYNC_PERIOD;

/// The shortest time, in seconds, before the kubelet reports that an evicted Pod has not ended.
/// Otherwise it is 1.5 times the grace period.
const KILL_TIMEOUT_MIN: u64 = 10;

/// Source: `pkg/apis/core/v1/defaults.go`, `DefaultTerminationGracePeriodSeconds`.
const DEFAULT_GRACE: i64 = 30;

impl PodWorker {
    /// `terminationGracePeriodSeconds`.
    #[must_use]
    pub fn spec_grace(&self) -> u64 {
        self.pod.spec.termination_grace_period_seconds.unwrap_or(DEFAULT_GRACE).max(0) as u64
    }

    /// The grace period of the deletion, or of the eviction, or of the spec; at least one second.
    fn termination_grace(&self) -> u64 {
        let of_deletion = self
            .pod
            .metadata
            .common()
            .deletion_grace_period_seconds
            .map(|grace| grace.max(0) as u64);
        let of_termination = self.termination.as_ref().and_then(|termination| termination.grace);
        of_deletion.or(of_termination).unwrap_or_else(|| self.spec_grace()).max(1)
    }

    /// Reports an evicted Pod that has not ended in time. Source: `killPodNow` in
    /// `pkg/kubelet/pod_workers.go`.
    pub fn check_kill_timeout(&mut self, scope: &mut Scope<'_, '_>) {
        if self.kill_timeout_at.take_if(|at| *at <= scope.now()).is_some()
            && self.stage == Stage::Terminating
        {
            let message = "Container runtime did not kill the pod within specified grace period.";
            scope.pod_event(&self.pod, EventType::Warning, "ExceededGracePeriod", message);
        }
    }

    /// Ends a Pod that nobody deleted: an eviction, a deadline, a rejection.
    pub fn kill_pod(&mut self, termination: Termination, scope: &mut Scope<'_, '_>) {
        if self.stage == Stage::Sync && self.termination.is_none() {
            let detail = CauseDetail::PodEnded {
                reason: Arc::clone(&termination.reason),
                message: Arc::clone(&termination.message),
            };
            scope.ctx.record_detail(self.path(), detail);
            self.cause = scope.cause();
            if termination.is_disruption || &*termination.reason == "Evicted" {
                let grace = termination.grace.unwrap_or_else(|| self.spec_grace());
                let at =
                    scope.now() + SimDuration::from_secs((grace + grace / 2).max(KILL_TIMEOUT_MIN));
                self.kill_timeout_at = Some(at);
                scope.wake(self.number, at);
            }

            self.termination = Some(termination);
            self.terminate(scope);
        }
    }

    /// Marks the Pod as failed before any container was started.
    pub fn reject(&mut self, rejection: &Rejection, scope: &mut Scope<'_, '_>) {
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

    /// Begins to terminate the Pod. A second call can shorten the grace period.
    pub fn terminate(&mut self, scope: &mut Scope<'_, '_>) {
        if self.stage == Stage::Terminated {
            self.sync_terminated(scope);
            return;
        }

        scope.ctx.cause = self.cause;
        let grace = self.termination_grace();
        let is_quicker = self.grace.is_some_and(|before| grace < before);
        // The grace period can only get shorter.
        self.grace = Some(self.grace.map_or(grace, |before| before.min(grace)));

        if self.stage == Stage::Sync {
            self.stage = Stage::Terminating;
            let is_at_rest = self.activity == Activity::Idle && self.sandbox.is_some();
            let is_rejected =
                self.termination.as_ref().is_some_and(|termination| termination.is_rejection);
            self.activity =
                if is_at_rest || is_rejected { Activity::Idle } else { Activity::AwaitingRelist };
            self.to_start.clear();
            self.step_at = None;
            self.sync_at = None;
        } else if is_quicker {
            for slot in 0..self.slots.len() {
                self.killer().shorten(slot, grace, scope);
            }
        }

        self.publish(scope);
        if self.activity == Activity::AwaitingRelist {
            scope.shared.pleg.mark(self.number, scope.ctx);
        } else {
            self.sync_terminating(scope);
        }
    }

    /// Stops the running containers. As soon as all have ended, tears the sandbox down.
    pub fn sync_terminating(&mut self, scope: &mut Scope<'_, '_>) {
        // Liveness and startup probes would only restart what is being stopped.
        for slot in &mut self.slots {
            slot.probes.retain(|worker| worker.kind == ProbeKind::Readiness);
        }

        let grace = self.grace.unwrap_or(1);
        for slot in 0..self.slots.len() {
            if self.slots[slot].kill.is_none() && self.slots[slot].is_running(scope.machine) {
                let message =
                    format!("Stopping container {}", self.slots[slot].spec(&self.pod).name);
                self.killer().begin(slot, &message, grace, scope);
            }
        }

        if self.has_running(scope.machine) || self.step_at.is_some() {
            return;
        }

        if self.sandbox.is_some() {
            let takes = scope.shared.config.delays.tear_down;
            self.step_after(takes, scope);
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
    pub fn tear_down_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        self.step_at = None;
        let teardown_error =
            scope.shared.network.teardown_error().filter(|_| !self.is_host_network());
        if let (Some(why), Some(sandbox)) = (teardown_error, self.sandbox) {
            let message = format!(
                "error killing pod: failed to \"KillPodSandbox\" for \"{}\" with KillPodSandboxError: \"rpc error: code = Unknown desc = failed to destroy network for sandbox \\\"{}\\\": {}\"",
                self.pod.metadata.uid(),
                sandbox.id,
                why.replace('"', "\\\"")
            );
            scope.pod_event(&self.pod, EventType::Warning, "FailedKillPod", message);
            let period = scope.jittered(BACK_OFF_PERIOD);
            return self.step_after(period, scope);
        }

        self.drop_sandbox(scope);
        self.activity = Activity::Idle;
        self.publish(scope);
        scope.shared.pleg.mark(self.number, scope.ctx);
    }

    /// Reports the final status, unmounts the volumes, and deletes the Pod from the API.
    pub fn sync_terminated(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in &mut self.slots {
            slot.probes.clear();
        }

        scope.shared.cpus.release(self.pod.metadata.uid(), scope.machine);
        self.publish(scope);
        if self.volumes.mounted.is_empty() {
            self.unmount_and_delete(scope);
        } else if self.step_at.is_none() {
            let takes = scope.shared.config.delays.unmount;
            self.step_after(takes, scope);
        }
    }

    pub fn unmount_and_delete(&mut self, scope: &mut Scope<'_, '_>) {
        self.step_at = None;
        self.volume_manager().unmount(scope);
        self.delete_when_reported(scope);
    }

    /// Deletes a terminated Pod from the API as soon as the API server has its final status.
    pub fn delete_when_reported(&mut self, scope: &mut Scope<'_, '_>) {
        if self.stage == Stage::Terminated && self.volumes.mounted.is_empty() {
            self.status_manager().delete_if_reported(scope);
        }
    }

    /// The deletion may have been waiting for this write.
    pub fn on_status_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.status_manager().on_outcome(outcome, scope);
        if outcome.is_ok() {
            self.delete_when_reported(scope);
        }
    }

    pub fn on_delete_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        if self.status_manager().on_delete_outcome(outcome) {
            self.sync_after(SYNC_PERIOD, scope);
        }
    }

    pub fn on_exit(&mut self, id: ContainerId, scope: &mut Scope<'_, '_>) {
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
            Stage::Sync if self.activity == Activity::Container(slot, Step::StoppingAfterHook) => {
                self.container_failed(scope)
            }
            Stage::Sync => self.on_outdated_stopped(scope),
            Stage::Terminating => {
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
    pub fn on_deleted_from_api(&mut self, scope: &mut Scope<'_, '_>) {
        self.is_gone = true;
        if self.stage == Stage::Sync {
            scope.ctx.record_detail(self.path(), CauseDetail::PodGone);
            self.cause = scope.cause();
            self.terminate(scope);
        }
    }

    /// Whether nothing is left to do for this Pod.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.is_gone && self.stage == Stage::Terminated && self.volumes.mounted.is_empty()
    }

    /// Removes everything that is left of the Pod on the machine.
    pub fn forget(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let cause = scope.cause();
        self.drop_sandbox(scope);
        for id in std::mem::take(&mut self.old_sandboxes) {
            scope.machine.remove_sandbox(now, id, cause);
            scope.shared.owners.sandboxes.remove(&id);
        }
        for id in self.slots.iter().flat_map(|slot| [slot.current, slot.last]).flatten() {
            scope.shared.owners.containers.remove(&id);
        }
        scope.shared.objects.release(self.number, scope.ctx);
    }

    /// Removes old instances of containers, including their logs.
    pub fn drop_dead_containers(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let cause = scope.cause();
        for id in self.slots.iter_mut().filter_map(|slot| slot.last.take()) {
            scope.machine.remove_container(now, id, cause);
            scope.shared.owners.containers.remove(&id);
        }
    }
}
