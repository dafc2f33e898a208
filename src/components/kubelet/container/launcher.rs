//! Takes one container from its restart back-off to a running process, and writes its Events.
//!
//! Models `startContainer` in `pkg/kubelet/kuberuntime/kuberuntime_container.go` and `doBackOff` in
//! `kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::SimDuration;
use podlab_machine::ContainerId;
use podlab_model::Pod;

use crate::container::slot::ContainerSlot;
use crate::shared::{PodNumber, Scope};
use crate::trace_path::full_name;

/// Why a container could not be started, as its status shows it.
pub(crate) struct StartFailure {
    /// `CreateContainerConfigError`, `CreateContainerError` or `RunContainerError`.
    pub(crate) reason: &'static str,
    pub(crate) message: String,
}

/// Starts the instances of one container.
pub(crate) struct Launcher<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    pub(crate) slot: &'a mut ContainerSlot,
}

impl Launcher<'_> {
    /// How much longer a restart has to wait. `None` if it may begin, which makes the next wait
    /// longer.
    pub(crate) fn back_off(&mut self, scope: &mut Scope<'_, '_>) -> Option<SimDuration> {
        let now = scope.now();
        let ended_at = self.slot.ended_at?;
        let Some(remaining) = self.slot.restart_backoff.remaining(ended_at, now) else {
            let longest = scope.shared.config.settings.longest_restart;
            self.slot.restart_backoff.next_up_to(longest, ended_at, now);
            return None;
        };

        let name = &self.slot.spec(self.pod).name;
        let pod = full_name(self.pod);
        let message = format!("Back-off restarting failed container {name} in pod {pod}");
        self.event(EventType::Warning, "BackOff", &message, scope);

        let wait = self.slot.restart_backoff.wait();
        let message = format!("back-off {wait} restarting failed container={name} pod={pod}");
        self.slot.set_waiting("CrashLoopBackOff", message);
        Some(remaining)
    }

    /// Makes a new instance the current one.
    pub(crate) fn on_created(&mut self, id: ContainerId, scope: &mut Scope<'_, '_>) {
        // Only one earlier instance is kept, for `kubectl logs --previous`.
        self.remove_previous(scope);
        self.slot.last = self.slot.current.replace(id);
        self.slot.is_started = false;
        self.slot.is_ready = false;
        self.slot.was_reset = std::mem::take(&mut self.slot.is_reset);
        self.slot.actual_resources = None;

        scope.shared.owners.containers.insert(id, self.number);
        self.event(EventType::Normal, "Created", "Container created", scope);
    }

    /// Starts the process of an instance that was created.
    pub(crate) fn start(
        &mut self,
        id: ContainerId,
        scope: &mut Scope<'_, '_>,
    ) -> Result<(), StartFailure> {
        let image = self.slot.spec(self.pod).image.as_deref().unwrap_or_default();
        let cause = scope.ctx.record("start container", self.slot.trace_path(self.pod), image);
        let result = scope.machine.start_container(scope.ctx.now, id, cause);

        // A start that fails changes the container too: it has exited.
        scope.shared.pleg.mark(self.number, scope.ctx);
        if let Err(error) = result {
            return Err(StartFailure { reason: "RunContainerError", message: error.to_string() });
        }

        self.event(EventType::Normal, "Started", "Container started", scope);
        self.slot.reason = None;
        Ok(())
    }

    pub(crate) fn on_failed(&mut self, failure: StartFailure, scope: &mut Scope<'_, '_>) {
        self.event(EventType::Warning, "Failed", &format!("Error: {}", failure.message), scope);
        self.slot.set_waiting(failure.reason, failure.message);
    }

    /// Removes the instance before the current one, with its log.
    pub(crate) fn remove_previous(&mut self, scope: &mut Scope<'_, '_>) {
        if let Some(id) = self.slot.last.take() {
            scope.machine.remove_container(scope.ctx.now, id, scope.ctx.cause);
            scope.shared.owners.containers.remove(&id);
        }
    }

    fn event(&self, event_type: EventType, reason: &str, message: &str, scope: &mut Scope<'_, '_>) {
        scope.container_event(self.pod, self.slot, event_type, reason, message);
    }
}
