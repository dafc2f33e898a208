//! Runs a Pod: compares its containers with the spec, and starts what is missing, one container
//! after another.
//!
//! Models `Kubelet.SyncPod` in `pkg/kubelet/kubelet.go`.

use podlab_client::EventType;
use podlab_engine::SimDuration;
use podlab_model::Meta;

use crate::container::slot::{ContainerSlot, Role};
use crate::node::conditions::network_error;
use crate::pod::grace;
use crate::pod::runtime_class;
use crate::pod::sandbox::SandboxBuilder;
use crate::pod::worker::{Activity, PodWorker, Source, Stage, Step, Termination};
use crate::probe::ProbeKind;
use crate::probe::prober::Verdict;
use crate::resources::resize::Applied;
use crate::shared::Scope;
use crate::static_pods;
use crate::volume::manager::MountProgress;

/// How often a Pod waits for the network of the node. Source: `pod_workers.go`,
/// `backOffOnTransientErrorPeriod`.
const NETWORK_RETRY: SimDuration = SimDuration::from_secs(1);

impl PodWorker {
    /// Begins a sync: reports the status, then goes on to volumes, sandbox and containers.
    pub(crate) fn sync_pod(&mut self, scope: &mut Scope<'_, '_>) {
        self.sync_at = None;
        self.retry_after = None;
        scope.ctx.cause = self.cause;

        self.check_deadline(scope);
        if self.resizer().complete(scope) {
            self.update_resources(scope);
        }
        self.publish(scope);

        // The deadline may have ended the Pod.
        if self.stage != Stage::Sync {
            return;
        }

        // All containers have ended for good, so what is left is to clean up.
        if self.report.final_phase.is_some() {
            self.activity = Activity::AwaitingRelist;
            self.terminate(scope);
            return;
        }

        if !self.is_host_network()
            && let Some(error) = network_error(scope.shared)
        {
            // Without its Node, the kubelet does not know the Pod CIDR yet. Upstream finds the
            // plugin configuration on the disk.
            if scope.node().is_some() {
                let message = format!("network is not ready: {error}");
                scope.pod_event(&self.pod, EventType::Warning, "NetworkNotReady", message);
            }
            let wait = scope.jittered(NETWORK_RETRY);
            self.timers().sync_after(wait, scope);
            return;
        }

        self.ensure_mirror(scope);
        self.begin_mount(scope);
    }

    /// Applies `activeDeadlineSeconds`.
    pub(super) fn check_deadline(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(seconds) = self.pod.spec.active_deadline_seconds else { return };
        let ends_at = self.seen_at + SimDuration::from_secs(seconds.max(0) as u64);
        if ends_at > scope.now() {
            scope.wake(self.number, ends_at);
            self.sync_at = Some(ends_at);
            return;
        }

        let message = "Pod was active on the node longer than the specified deadline";
        scope.pod_event(&self.pod, EventType::Normal, "DeadlineExceeded", message);
        let reason = "DeadlineExceeded".into();
        let message = message.into();
        self.activity = Activity::AwaitingRelist;
        self.kill_pod(
            Termination { reason, message, grace: None, is_disruption: false, is_rejection: false },
            scope,
        );
    }

    /// Creates the mirror Pod of a static Pod if it does not exist.
    fn ensure_mirror(&mut self, scope: &mut Scope<'_, '_>) {
        if let Source::File { mirror: None, is_mirror_requested: false } = self.source
            && scope.node().is_some_and(|node| !node.metadata.is_terminating())
        {
            self.source = Source::File { mirror: None, is_mirror_requested: true };
            static_pods::create_mirror(self.number, &self.pod, scope);
        }
    }

    /// Mounts the missing volumes. Continues at once if there are none.
    pub(crate) fn begin_mount(&mut self, scope: &mut Scope<'_, '_>) {
        self.volume_manager().refresh_if_pending(scope);
        if self.volume_manager().is_mounted() {
            return self.on_volumes_mounted(scope);
        }

        self.activity = Activity::Mounting;
        self.timers().start_step_after(scope.shared.config.delays.mount, scope);
    }

    /// Mounts the missing volumes that are not in back-off, and goes on when all are mounted.
    pub(crate) fn try_mount(&mut self, scope: &mut Scope<'_, '_>) {
        match self.volume_manager().mount(scope) {
            MountProgress::Waiting => {}
            MountProgress::Mounted => {
                self.activity = Activity::Idle;
                self.on_volumes_mounted(scope);
            }
            MountProgress::Invalid => {
                self.timers().retry(scope);
                self.finish_sync(scope);
            }
        }
    }

    /// Retries failed mounts and refreshes files if that is due.
    pub(crate) fn process_due_volumes(&mut self, scope: &mut Scope<'_, '_>) {
        let is_waiting = self.stage == Stage::Sync
            && self.activity == Activity::Mounting
            && self.step_at.is_none();
        if is_waiting && self.volume_manager().is_retry_due(scope.now()) {
            self.try_mount(scope);
        }
        self.volume_manager().refresh_if_due(scope);
    }

    /// Creates the sandbox if necessary, and then starts the containers.
    pub(crate) fn on_volumes_mounted(&mut self, scope: &mut Scope<'_, '_>) {
        if self.sandboxes().is_ready(scope.machine) {
            self.sync_containers(scope);
            return;
        }

        if !self.actions(scope.machine).needs_sandbox() {
            self.finish_sync(scope);
            return;
        }

        // In a new sandbox the init containers run again.
        if !self.sandboxes().is_empty() {
            let message = "Pod sandbox changed, it will be killed and re-created.";
            scope.pod_event(&self.pod, EventType::Normal, "SandboxChanged", message);
            self.sandboxes().stop(scope);
            for slot in &mut self.slots {
                slot.is_done = false;
            }
        }

        self.activity = Activity::Sandbox;
        let takes = scope.shared.config.delays.sandbox;
        self.timers().start_step_after(takes, scope);
    }

    pub(crate) fn make_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        // `on_object` comes back here when the RuntimeClass has been read.
        let Some(handler) = runtime_class::handler(self.number, &self.pod, scope).transpose()
        else {
            return;
        };

        match handler.and_then(|handler| SandboxBuilder::new(&self.pod).run(&handler, scope)) {
            Ok((id, ip)) => {
                self.sandboxes().set(id, ip, scope);
                scope.shared.pleg.mark(self.number, scope.ctx);
                self.activity = Activity::Idle;

                // The address is reported before images are pulled.
                self.publish(scope);
                self.sync_containers(scope);
            }
            Err(error) => {
                let message = format!("Failed to create pod sandbox: {error}");
                scope.ctx.record("sandbox failed", self.path(), error);
                scope.pod_event(&self.pod, EventType::Warning, "FailedCreatePodSandBox", message);
                self.timers().retry(scope);
                self.finish_sync(scope);
            }
        }
    }

    /// Decides which containers to stop and which to start.
    pub(crate) fn sync_containers(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in &mut self.slots {
            slot.note_end_time(scope.machine);
        }

        self.restart_all(scope);
        // Nothing starts while an outdated container is still ending. `on_exit` goes on from here.
        if self.stop_outdated(scope) {
            self.activity = Activity::Stopping;
            return;
        }

        if let Applied::Blocked { is_new } = self.resizer().apply(scope) {
            if is_new {
                self.publish(scope);
            }
            self.timers().retry(scope);
        }
        self.start_stopped(scope);
    }

    /// Starts the containers that should run and do not.
    pub(crate) fn start_stopped(&mut self, scope: &mut Scope<'_, '_>) {
        self.restart_all(scope);

        // Every sync builds the configuration of the sandbox again, which needs the class.
        if runtime_class::is_missing(self.number, &self.pod, scope) {
            self.timers().retry(scope);
            return self.finish_sync(scope);
        }

        let stopped = Vec::from(std::mem::take(&mut self.to_start));
        let plan = self.actions(scope.machine).start_plan(&stopped);
        for index in plan.completed {
            self.slots[index].is_done = true;
        }
        self.to_start = plan.start.into();
        self.start_next(scope);
    }

    /// Whether the present sync is yet to start a process for this container.
    pub(crate) fn is_about_to_start(&self, slot: usize) -> bool {
        match self.activity {
            Activity::Container(busy, Step::Hook(_) | Step::StoppingAfterHook) if busy == slot => {
                false
            }
            Activity::Container(busy, _) if busy == slot => true,
            _ => self.to_start.contains(&slot),
        }
    }

    /// Stops containers that must be restarted. Returns whether any is still stopping.
    fn stop_outdated(&mut self, scope: &mut Scope<'_, '_>) -> bool {
        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            if let Some(message) = self.actions(scope.machine).stop_reason(slot) {
                let grace = slot.restart_grace.unwrap_or_else(|| grace::of_spec(&self.pod));
                if self.actions(scope.machine).restarts_after_stop(slot) {
                    self.to_start.push_back(index);
                }
                self.killer().begin(index, &message, grace, scope);
            }
        }

        self.slots.iter().any(|slot| slot.kill.is_some() && slot.is_running(scope.machine))
    }

    /// Applies the action `RestartAllContainers`: kills all containers without a grace period and,
    /// once they have ended, lets them run again from the first init container. The Pod keeps its
    /// address, volumes and UID.
    ///
    /// **Simplified:** upstream removes the old containers at once; here their logs stay until they
    /// are replaced again.
    fn restart_all(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.actions(scope.machine).must_restart_all() {
            return;
        }

        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            if is_restarted_with_all(slot) && slot.is_running(scope.machine) && slot.kill.is_none()
            {
                self.killer().begin(index, "killing", 0, scope);
            }
        }
        if self
            .slots
            .iter()
            .any(|slot| is_restarted_with_all(slot) && slot.is_running(scope.machine))
        {
            return;
        }

        let text = "a container ended as one of its restart rules says";
        scope.ctx.record("restart all containers", self.path(), text);
        for slot in self.slots.iter_mut().filter(|slot| is_restarted_with_all(slot)) {
            slot.is_reset = slot.current.is_some();
            slot.is_done = false;
            slot.ended_at = None;
        }
    }

    /// Ends an attempt of a probe that has timed out, or begins the next one.
    pub(crate) fn on_probe_timer(
        &mut self,
        slot: usize,
        kind: ProbeKind,
        scope: &mut Scope<'_, '_>,
    ) {
        if slot < self.slots.len() {
            let verdict = self.prober(slot).check_timeout(kind, scope);
            self.on_probe_verdict(slot, verdict, scope);
            self.prober(slot).run_if_due(kind, scope);
        }
    }

    pub(crate) fn on_probe_verdict(
        &mut self,
        slot: usize,
        verdict: Verdict,
        scope: &mut Scope<'_, '_>,
    ) {
        match verdict {
            Verdict::Unchanged => {}
            Verdict::ReadinessChanged => self.publish(scope),
            Verdict::Started => {
                self.cause = scope.cause();
                self.publish(scope);
                // The containers after a sidecar have been waiting for it to start.
                if self.slots[slot].role == Role::Sidecar && self.stage == Stage::Sync {
                    self.sync(scope);
                }
            }
            Verdict::Unhealthy => {
                self.cause = scope.cause();
                self.sync(scope);
            }
        }
    }

    /// An object that the Pod refers to was read or has changed.
    pub(crate) fn on_object(&mut self, scope: &mut Scope<'_, '_>) {
        match (self.stage, self.activity.clone()) {
            (Stage::Sync, Activity::Mounting) if self.step_at.is_none() => self.try_mount(scope),
            (Stage::Sync, Activity::Sandbox) if self.step_at.is_none() => self.make_sandbox(scope),
            (Stage::Sync, Activity::Container(slot, Step::ReadingPullSecrets)) => {
                self.activity = Activity::Idle;
                if !self.begin_container(slot, scope) {
                    self.start_next(scope);
                }
            }
            (Stage::Sync, Activity::Container(slot, Step::ReadingObjects)) => {
                self.create_container(slot, scope)
            }
            (Stage::Sync, _) => self.volume_manager().schedule_refresh(scope),
            _ => {}
        }
    }

    /// Whether the Pod is waiting for a change of the Node.
    #[must_use]
    pub(crate) fn waits_for_node(&self) -> bool {
        let is_unmirrored = matches!(self.source, Source::File { mirror: None, .. });
        self.stage == Stage::Sync && (self.activity == Activity::Mounting || is_unmirrored)
    }

    pub(crate) fn node_changed(&mut self, scope: &mut Scope<'_, '_>) {
        if self.activity == Activity::Mounting && self.step_at.is_none() {
            self.try_mount(scope);
        }
        self.ensure_mirror(scope);
    }
}

/// Ephemeral containers are never restarted, not even with all others.
fn is_restarted_with_all(slot: &ContainerSlot) -> bool {
    slot.role != Role::Ephemeral
}
