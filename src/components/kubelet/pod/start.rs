//! Starts the containers of a sync one after another. For each: waits for its back-off, pulls the
//! image, creates the container, starts its process, runs the postStart hook.
//!
//! Models `startContainer` in `pkg/kubelet/kuberuntime/kuberuntime_container.go`.

use podlab_client::EventType;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::kernel::bandwidth;
use podlab_machine::{ContainerId, MachineEventKind, SocketOutcome};

use crate::container::config::ConfigError;
use crate::container::ephemeral;
use crate::container::hook::{Hook, HookResult, HookRun};
use crate::container::launcher::StartFailure;
use crate::container::slot::ContainerSlot;
use crate::image::pull::{ImageState, Pull};
use crate::image::pull_secrets;
use crate::pod::grace;
use crate::pod::worker::{Activity, PodWorker, Stage, Step};
use crate::shared::{Requester, Scope};

impl PodWorker {
    /// Starts the next container of this sync, or ends the sync.
    pub(crate) fn start_next(&mut self, scope: &mut Scope<'_, '_>) {
        while let Some(slot) = self.to_start.pop_front() {
            // A container in back-off does not hold up the others of this sync.
            if let Some(remaining) = self.launcher(slot).back_off(scope) {
                self.timers().retry_within(remaining);
                // Upstream shows `CrashLoopBackOff` at the next sync, whatever triggers it. Here
                // that is a second later.
                self.timers().refresh_after(SimDuration::from_secs(1), scope);
                continue;
            }
            if self.begin_container(slot, scope) {
                return;
            }
        }
        self.finish_sync(scope);
    }

    /// Starts a container. Returns whether the worker is busy with it.
    pub(crate) fn begin_container(&mut self, slot: usize, scope: &mut Scope<'_, '_>) -> bool {
        if !pull_secrets::are_known(self.number, &self.pod, scope) {
            self.activity = Activity::Container(slot, Step::ReadingPullSecrets);
            return true;
        }

        // The images of its image volumes come first, and its own comes last.
        loop {
            match self.ensure_image(slot, scope) {
                ImageState::Present if self.puller(slot).mount_next_image(scope) => {}
                ImageState::Present => {
                    self.begin_create(slot, scope);
                    return true;
                }
                ImageState::Pulling => return true,
                ImageState::Failed => return false,
            }
        }
    }

    /// Pulls the next image of a container if necessary.
    pub(crate) fn ensure_image(&mut self, slot: usize, scope: &mut Scope<'_, '_>) -> ImageState {
        self.share_pull_back_off(slot, scope.now());
        match self.puller(slot).ensure(scope) {
            Pull::NotNeeded => ImageState::Present,
            Pull::Started(pull) => {
                self.activity = Activity::Container(slot, Step::Pulling(pull));
                ImageState::Pulling
            }
            Pull::Failed => {
                self.timers().retry(scope);
                ImageState::Failed
            }
        }
    }

    /// The back-off belongs to the Pod and the image, so a container takes over that of another
    /// one whose pull has failed more recently. Source: `pullImage` in `pkg/kubelet/images`.
    fn share_pull_back_off(&mut self, slot: usize, now: SimTime) {
        for other in 0..self.slots.len() {
            let ContainerSlot { pull_backoff, pull_failed_at, .. } = self.slots[other];
            if pull_failed_at <= self.slots[slot].pull_failed_at
                || self.puller(other).next_image().0 != self.puller(slot).next_image().0
            {
                continue;
            }

            self.slots[slot].pull_backoff = pull_backoff;
            self.slots[slot].pull_failed_at = pull_failed_at;
            // The message of `ImagePullBackOff` repeats the error of that pull.
            if pull_backoff.remaining(pull_failed_at, now).is_some() {
                self.slots[slot].reason = self.slots[other].reason.clone();
            }
        }
    }

    /// A pull has ended. The worker may have moved on since it began it.
    pub(crate) fn on_pull(&mut self, event: &MachineEventKind, scope: &mut Scope<'_, '_>) {
        let Activity::Container(slot, Step::Pulling(awaited)) = self.activity else { return };

        match event {
            MachineEventKind::ImagePulled { pull, image, took, took_with_waiting, .. }
                if *pull == awaited =>
            {
                self.activity = Activity::Idle;
                self.puller(slot).on_pulled(image.size, *took, *took_with_waiting, scope);
                // After the image of a volume, the container needs at least its own.
                if !self.puller(slot).mount_next_image(scope) {
                    self.begin_create(slot, scope);
                } else if !self.begin_container(slot, scope) {
                    self.container_failed(scope);
                }
            }
            MachineEventKind::ImagePullFailed { pull, error, .. } if *pull == awaited => {
                scope.ctx.record("pull failed", self.container_path(slot), &**error);
                self.puller(slot).on_failed(error, scope);
                self.timers().retry(scope);
                self.container_failed(scope);
            }
            _ => {}
        }
    }

    /// Waits for the time that creating takes. `create_container` follows.
    pub(crate) fn begin_create(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Container(slot, Step::Creating);
        let takes = scope.shared.config.delays.create;
        self.timers().start_step_after(takes, scope);
    }

    pub(crate) fn create_container(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let Some(sandbox) = self.sandbox else {
            self.container_failed(scope);
            return;
        };

        let config = match self.config_builder().build(slot, scope) {
            Ok(config) => config,
            Err(ConfigError::NotRead) => {
                // `on_object` comes back here when the object has been read.
                self.activity = Activity::Container(slot, Step::ReadingObjects);
                return;
            }
            Err(ConfigError::Invalid(message)) => {
                let failure = StartFailure { reason: "CreateContainerConfigError", message };
                return self.start_failed(slot, failure, scope);
            }
        };

        if let Some(message) = ephemeral::target_error(config.target, &self.pod, scope.machine) {
            let failure = StartFailure { reason: "CreateContainerError", message };
            return self.start_failed(slot, failure, scope);
        }

        match scope.machine.create_container(scope.ctx.now, sandbox.id, config, scope.ctx.cause) {
            Ok(id) => {
                self.launcher(slot).on_created(id, scope);
                self.activity = Activity::Container(slot, Step::Starting(id));
                // `runc init` runs in the container's cgroup, so a CPU limit slows it down.
                let limit = scope.machine.container(id).and_then(bandwidth::allowed_milli);
                let milli = limit.map_or(1_000, |limit| limit.min(1_000));
                let time = scope.shared.config.delays.start * 1_000 / milli;
                self.timers().start_step_after(time, scope);
            }
            Err(error) => {
                let failure =
                    StartFailure { reason: "CreateContainerError", message: error.to_string() };
                self.start_failed(slot, failure, scope);
            }
        }
    }

    /// Starts a container that was created, then its probes and its postStart hook.
    pub(crate) fn start_process(
        &mut self,
        slot: usize,
        id: ContainerId,
        scope: &mut Scope<'_, '_>,
    ) {
        if let Err(failure) = self.launcher(slot).start(id, scope) {
            return self.start_failed(slot, failure, scope);
        }

        self.prober(slot).start(scope);
        self.begin_post_start(slot, scope);
    }

    fn begin_post_start(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let Some(hook) = Hook::post_start(self.slots[slot].spec(&self.pod)) else {
            return self.post_start_done(slot, scope);
        };

        scope.ctx.record("run postStart", self.container_path(slot), "");
        let requester = Requester::Hook(self.number, slot);
        let Some(run) = hook.begin(requester, self.slots[slot].current, self.sandbox, scope) else {
            let message = hook.refusal_message(&self.pod);
            return self.post_start_failed(slot, message, scope);
        };

        // The next container does not start until this hook has ended.
        self.activity = Activity::Container(slot, Step::Hook(run));
        if let (HookRun::Sleep, Some(seconds)) = (run, hook.sleep_seconds()) {
            self.timers().step_after(SimDuration::from_secs(seconds), scope);
        }
    }

    /// The command or request of a hook has ended.
    pub(crate) fn on_hook_event(
        &mut self,
        slot: usize,
        run: HookRun,
        event: &MachineEventKind,
        scope: &mut Scope<'_, '_>,
    ) {
        let container = &self.slots[slot];
        let spec = container.spec(&self.pod);
        let hook =
            if self.awaits_hook(slot, run) { Hook::post_start(spec) } else { Hook::pre_stop(spec) };
        if let MachineEventKind::SocketDone { outcome: SocketOutcome::Answered(response), .. } =
            event
            && let Some(hook) = hook
        {
            hook.report_response(response, &self.pod, container, self.sandbox, scope);
        }

        self.on_hook(slot, run, HookResult::of(event), scope);
    }

    /// A hook that no start waits for is a preStop hook.
    fn awaits_hook(&self, slot: usize, run: HookRun) -> bool {
        self.stage == Stage::Sync && self.activity == Activity::Container(slot, Step::Hook(run))
    }

    /// A postStart or preStop hook has ended.
    pub(crate) fn on_hook(
        &mut self,
        slot: usize,
        run: HookRun,
        result: HookResult,
        scope: &mut Scope<'_, '_>,
    ) {
        let is_awaited = self.awaits_hook(slot, run);
        let Some(hook) = Hook::post_start(self.slots[slot].spec(&self.pod)).filter(|_| is_awaited)
        else {
            return self.killer().on_pre_stop(slot, run, &result, scope);
        };

        match result {
            HookResult::Done => self.post_start_done(slot, scope),
            HookResult::Failed { error, output } => {
                let message = hook.failure_message(&self.pod, self.sandbox, &error, &output);
                self.post_start_failed(slot, message, scope);
            }
        }
    }

    /// The container runs, and its postStart hook, if any, has succeeded.
    pub(crate) fn post_start_done(&mut self, _slot: usize, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Idle;
        self.start_next(scope);
    }

    /// Stops the container after a failed postStart hook. It is restarted if its policy says so.
    pub(crate) fn post_start_failed(
        &mut self,
        slot: usize,
        message: String,
        scope: &mut Scope<'_, '_>,
    ) {
        scope.container_event(
            &self.pod,
            &self.slots[slot],
            EventType::Warning,
            "FailedPostStartHook",
            "PostStartHook failed",
        );

        self.slots[slot].set_waiting("PostStartHookError", message);
        let grace = grace::of_spec(&self.pod);
        self.killer().begin(slot, "FailedPostStartHook", grace, scope);
        self.timers().retry(scope);

        if self.slots[slot].is_running(scope.machine) {
            self.activity = Activity::Container(slot, Step::StoppingAfterHook);
        } else {
            self.container_failed(scope);
        }
    }

    /// Goes on without a container that could not be started. The next sync tries it again.
    fn start_failed(&mut self, slot: usize, failure: StartFailure, scope: &mut Scope<'_, '_>) {
        self.launcher(slot).on_failed(failure, scope);
        self.timers().retry(scope);
        self.container_failed(scope);
    }

    /// Continues with the next container after one could not be started.
    pub(crate) fn container_failed(&mut self, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Idle;
        self.start_next(scope);
    }
}
