//! Starts one container: pulls the image, creates the container, starts its process, runs the
//! postStart hook.
//!
//! Models `startContainer` in `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::ContainerId;

use crate::container::config::ConfigError;
use crate::container::hook::HookRun;
use crate::image::pull::ImageState;
use crate::image::pull_secrets;
use crate::pod::worker::{Activity, PodWorker, Step};
use crate::shared::Scope;

impl PodWorker {
    /// Starts a container. Returns whether the worker is busy with it.
    pub fn begin_container(&mut self, slot: usize, scope: &mut Scope<'_, '_>) -> bool {
        if !pull_secrets::are_known(self.number, &self.pod, scope) {
            self.activity = Activity::Container(slot, Step::ReadingPullSecrets);
            return true;
        }

        // The images of its image volumes come first, and its own comes last.
        loop {
            match self.ensure_image(slot, scope) {
                ImageState::Present if self.mount_next_image(slot, scope) => {}
                ImageState::Present => {
                    self.begin_create(slot, scope);
                    return true;
                }
                ImageState::Pulling => return true,
                ImageState::Failed => return false,
            }
        }
    }

    pub fn begin_create(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Container(slot, Step::Creating);
        let takes = scope.shared.config.delays.create;
        self.step_after(takes, scope);
    }

    pub fn create_container(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let Some(sandbox) = self.sandbox else {
            self.container_failed(scope);
            return;
        };

        let config = match self.container_config(slot, scope) {
            Ok(config) => config,
            Err(ConfigError::NotRead) => {
                // `on_object` comes back here when the object has been read.
                self.activity = Activity::Container(slot, Step::ReadingObjects);
                return;
            }
            Err(ConfigError::Invalid(message)) => {
                self.record_start_failure(slot, "CreateContainerConfigError", &message, scope);
                self.container_failed(scope);
                return;
            }
        };

        let now = scope.now();
        let cause = scope.cause();
        match scope.machine.create_container(now, sandbox.id, config, cause) {
            Ok(id) => self.container_created(slot, id, scope),
            Err(error) => {
                self.record_start_failure(slot, "CreateContainerError", &error.to_string(), scope);
                self.container_failed(scope);
            }
        }
    }

    /// Removes the instance before the previous one, and starts the process.
    fn container_created(&mut self, slot: usize, id: ContainerId, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let cause = scope.cause();

        let field = self.slots[slot].field_path(&self.pod);
        let state = &mut self.slots[slot];
        let oldest = std::mem::replace(&mut state.last, state.current.replace(id));
        state.is_started = false;
        state.is_ready = false;
        state.was_reset = std::mem::take(&mut state.is_reset);
        state.actual_resources = None;

        if let Some(oldest) = oldest {
            scope.machine.remove_container(now, oldest, cause);
            scope.shared.owners.containers.remove(&oldest);
        }

        scope.shared.owners.containers.insert(id, self.number);
        scope.field_event(&self.pod, field, EventType::Normal, "Created", "Container created");

        self.activity = Activity::Container(slot, Step::Starting(id));
        let takes = scope.shared.config.delays.start;
        self.step_after(takes, scope);
    }

    pub fn start_process(&mut self, slot: usize, id: ContainerId, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let image = self.slots[slot].spec(&self.pod).image.as_deref().unwrap_or_default();
        let cause = scope.ctx.record("start container", self.container_path(slot), image);
        let result = scope.machine.start_container(now, id, cause);
        scope.shared.pleg.mark(self.number, scope.ctx);

        if let Err(error) = result {
            self.record_start_failure(slot, "RunContainerError", &error.to_string(), scope);
            self.container_failed(scope);
            return;
        }

        let field = self.slots[slot].field_path(&self.pod);
        scope.field_event(&self.pod, field, EventType::Normal, "Started", "Container started");
        self.slots[slot].reason = None;
        self.start_probes(slot, scope);
        self.begin_post_start(slot, scope);
    }

    fn begin_post_start(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let pod = Arc::clone(&self.pod);
        let handler = self.slots[slot]
            .spec(&pod)
            .lifecycle
            .as_ref()
            .and_then(|hooks| hooks.post_start.as_ref());
        let Some(handler) = handler else {
            self.post_start_done(slot, scope);
            return;
        };

        scope.ctx.record("run postStart", self.container_path(slot), "");
        let began = self.begin_hook(slot, handler, scope);
        let Some(run) = began else {
            self.post_start_failed(slot, String::new(), scope);
            return;
        };

        self.activity = Activity::Container(slot, Step::Hook(run));
        if run == HookRun::Sleep {
            let seconds = handler.sleep.as_ref().map_or(0, |sleep| sleep.seconds.max(0) as u64);
            self.step_after(podlab_engine::SimDuration::from_secs(seconds), scope);
        }
    }

    /// The container runs, and its postStart hook, if any, has succeeded.
    pub fn post_start_done(&mut self, _slot: usize, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Idle;
        self.start_next(scope);
    }

    /// Stops the container after a failed postStart hook. It is restarted if its policy says so.
    pub fn post_start_failed(&mut self, slot: usize, message: String, scope: &mut Scope<'_, '_>) {
        let field = self.slots[slot].field_path(&self.pod);
        scope.field_event(
            &self.pod,
            field,
            EventType::Warning,
            "FailedPostStartHook",
            "PostStartHook failed",
        );

        self.set_waiting_reason(slot, "PostStartHookError", message);
        let grace = self.spec_grace();
        self.begin_kill(slot, "FailedPostStartHook", grace, scope);
        self.retry(scope);

        if self.slots[slot].is_running(scope.machine) {
            self.activity = Activity::Container(slot, Step::StoppingAfterHook);
        } else {
            self.container_failed(scope);
        }
    }
}
