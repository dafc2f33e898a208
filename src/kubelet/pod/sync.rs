//! Runs a Pod: compares its containers with the spec, and starts what is missing, one container
//! after another.
//!
//! Models `Kubelet.SyncPod` in `pkg/kubelet/kubelet.go` and `computePodActions` in
//! `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_client::EventType;
use podlab_engine::SimDuration;
use podlab_machine::{ContainerId, ContainerState, Machine};

use crate::container::slot::{ContainerSlot, Role};
use crate::pod::restart_policy;
use crate::pod::worker::{Activity, PodWorker, Source, Stage, Step, Termination};
use crate::probe::ProbeKind;
use crate::probe::prober::Verdict;
use crate::shared::Scope;
use crate::static_pods;
use crate::volume::manager::MountProgress;

/// How often a Pod waits for the network of the node. Source: `pod_workers.go`,
/// `backOffOnTransientErrorPeriod`.
const NETWORK_RETRY: SimDuration = SimDuration::from_secs(1);

impl PodWorker {
    pub fn sync_pod(&mut self, scope: &mut Scope<'_, '_>) {
        self.sync_at = None;
        self.retry_after = None;
        scope.ctx.cause = self.cause;

        self.check_deadline(scope);
        self.complete_resize(scope);
        self.publish(scope);

        if self.stage != Stage::Sync {
            return;
        }

        // All containers have ended for good, so what is left is to clean up.
        if self.report.final_phase.is_some() {
            self.activity = Activity::AwaitingRelist;
            self.terminate(scope);
            return;
        }

        if let Some(error) = self.network_error(scope) {
            // Without its Node, the kubelet does not know the Pod CIDR yet. Upstream finds the
            // plugin configuration on the disk.
            if scope.node().is_some() {
                let message = format!("network is not ready: {error}");
                scope.pod_event(&self.pod, EventType::Warning, "NetworkNotReady", message);
            }
            let wait = scope.jittered(NETWORK_RETRY);
            self.sync_after(wait, scope);
            return;
        }

        self.ensure_mirror(scope);
        self.begin_mount(scope);
    }

    /// Applies `activeDeadlineSeconds`.
    fn check_deadline(&mut self, scope: &mut Scope<'_, '_>) {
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

    fn network_error(&self, scope: &Scope<'_, '_>) -> Option<String> {
        if self.is_host_network() {
            return None;
        }
        crate::node::conditions::network_error(scope.shared)
    }

    /// Creates the mirror Pod of a static Pod if it does not exist.
    fn ensure_mirror(&mut self, scope: &mut Scope<'_, '_>) {
        if let Source::File { mirror: None, is_mirror_requested: false } = self.source
            && scope.node().is_some()
        {
            self.source = Source::File { mirror: None, is_mirror_requested: true };
            static_pods::create_mirror(self.number, &self.pod, scope);
        }
    }

    /// Mounts the missing volumes. Continues at once if there are none.
    pub fn begin_mount(&mut self, scope: &mut Scope<'_, '_>) {
        if self.volume_manager().is_mounted() {
            return self.on_volumes_mounted(scope);
        }

        self.activity = Activity::Mounting;
        self.step_after(scope.shared.config.delays.mount, scope);
    }

    /// Mounts the missing volumes that are not in back-off, and goes on when all are mounted.
    pub fn try_mount(&mut self, scope: &mut Scope<'_, '_>) {
        match self.volume_manager().mount(scope) {
            MountProgress::Waiting => {}
            MountProgress::Mounted => {
                self.activity = Activity::Idle;
                self.on_volumes_mounted(scope);
            }
            MountProgress::Invalid => {
                self.retry(scope);
                self.finish_sync(scope);
            }
        }
    }

    /// Retries failed mounts and refreshes files if that is due.
    pub fn process_due_volumes(&mut self, scope: &mut Scope<'_, '_>) {
        let is_waiting = self.stage == Stage::Sync
            && self.activity == Activity::Mounting
            && self.step_at.is_none();
        if is_waiting && self.volume_manager().is_retry_due(scope.now()) {
            self.try_mount(scope);
        }
        self.volume_manager().refresh_if_due(scope);
    }

    /// Creates the sandbox if necessary, and then starts the containers.
    pub fn on_volumes_mounted(&mut self, scope: &mut Scope<'_, '_>) {
        let is_ready = self
            .sandbox
            .is_some_and(|sandbox| scope.machine.sandbox(sandbox.id).is_some_and(|it| it.is_ready));
        if is_ready {
            self.sync_containers(scope);
            return;
        }

        if !self.needs_sandbox(scope.machine) {
            self.finish_sync(scope);
            return;
        }

        if self.sandbox.is_some() || !self.old_sandboxes.is_empty() {
            let message = "Pod sandbox changed, it will be killed and re-created.";
            scope.pod_event(&self.pod, EventType::Normal, "SandboxChanged", message);
            self.drop_sandbox(scope);
            for slot in &mut self.slots {
                slot.is_done = false;
            }
        }

        self.activity = Activity::Sandbox;
        let takes = scope.shared.config.delays.sandbox;
        self.step_after(takes, scope);
    }

    /// A Pod whose containers have all succeeded needs no new sandbox.
    fn needs_sandbox(&self, machine: &Machine) -> bool {
        self.slots.iter().filter(|slot| slot.role == Role::App).any(|slot| {
            match slot.exit_code(machine) {
                Some(code) => restart_policy::should_restart(&self.pod, slot.spec(&self.pod), code),
                None => true,
            }
        })
    }

    /// Decides which containers to stop and which to start.
    pub fn sync_containers(&mut self, scope: &mut Scope<'_, '_>) {
        self.record_end_times(scope.machine);
        self.restart_all(scope);
        if self.stop_outdated(scope) {
            self.activity = Activity::Stopping;
            return;
        }
        self.resize_running_containers(scope);
        self.start_stopped(scope);
    }

    /// Starts the containers that should run and do not.
    pub fn start_stopped(&mut self, scope: &mut Scope<'_, '_>) {
        self.restart_all(scope);
        self.to_start = self.containers_to_start(scope.machine).into();
        self.start_next(scope);
    }

    /// The back-off of a restart counts from the end of the previous instance.
    fn record_end_times(&mut self, machine: &Machine) {
        for slot in &mut self.slots {
            let ended = |id| machine.container(id)?.exit.as_ref().map(|exit| exit.at);
            slot.ended_at = slot.current.and_then(ended).or_else(|| slot.last.and_then(ended));
        }
    }

    /// Stops containers that must be restarted. Returns whether any is still stopping.
    fn stop_outdated(&mut self, scope: &mut Scope<'_, '_>) -> bool {
        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            if slot.kill.is_some() || !slot.is_running(scope.machine) {
                continue;
            }

            let spec = slot.spec(&self.pod);
            let name = &spec.name;
            let changed = slot
                .status(scope.machine)
                .is_some_and(|status| Some(&*status.image) != spec.image.as_deref());
            let message: Option<Arc<str>> = match &slot.restart_reason {
                Some(message) => Some(Arc::clone(message)),
                None if changed => {
                    Some(format!("Container {name} definition changed, will be restarted").into())
                }
                None => slot
                    .resizes_by_restart(spec)
                    .then(|| format!("Container {name} resize requires restart").into()),
            };

            if let Some(message) = message {
                let grace = slot.restart_grace.unwrap_or_else(|| self.spec_grace());
                self.killer().begin(index, &message, grace, scope);
            }
        }

        self.slots.iter().any(|slot| slot.kill.is_some() && slot.is_running(scope.machine))
    }

    /// The containers to start in this sync, in order.
    fn containers_to_start(&mut self, machine: &Machine) -> Vec<usize> {
        let sandbox = self.sandbox.map(|sandbox| sandbox.id);
        let is_here = |slot: &ContainerSlot| {
            let container = slot.current.and_then(|id| machine.container(id));
            !slot.is_reset && container.is_some_and(|container| sandbox == Some(container.sandbox))
        };

        // Once an app container has run in this sandbox, init containers are not run again.
        let has_begun = self.slots.iter().any(|slot| slot.role == Role::App && is_here(slot));

        let is_new = |(_, slot): &(usize, &ContainerSlot)| {
            slot.role == Role::Ephemeral && slot.current.is_none()
        };
        let mut start: Vec<usize> =
            self.slots.iter().enumerate().filter(is_new).map(|(index, _)| index).collect();

        for index in 0..self.slots.len() {
            let slot = &self.slots[index];
            // After a new sandbox, all containers run again, including init containers.
            let is_stale = slot.is_reset || (slot.role == Role::Init && !is_here(slot));
            let (state, code) = if is_stale {
                (None, None)
            } else {
                (slot.state(machine), slot.exit_code(machine))
            };

            let spec = slot.spec(&self.pod);
            match slot.role {
                Role::Init if has_begun || slot.is_done => {}
                // Init containers run one at a time: nothing after an unfinished one is started.
                Role::Init => match (state, code) {
                    (Some(ContainerState::Exited), Some(0)) => self.slots[index].is_done = true,
                    (Some(ContainerState::Exited), Some(code)) => {
                        if restart_policy::should_restart_init(&self.pod, spec, code) {
                            start.push(index);
                        }
                        return start;
                    }
                    (Some(_), _) => return start,
                    (None, _) => {
                        start.push(index);
                        return start;
                    }
                },
                Role::Sidecar => {
                    if state != Some(ContainerState::Running) {
                        start.push(index);
                    }
                    // The next container waits until the sidecar has started.
                    if !has_begun && !slot.is_started {
                        return start;
                    }
                }
                Role::App => match code {
                    Some(code) if restart_policy::should_restart(&self.pod, spec, code) => {
                        start.push(index)
                    }
                    None if state.is_none() => start.push(index),
                    _ => {}
                },
                Role::Ephemeral => {}
            }
        }

        start
    }

    /// Starts the next container of this sync, or ends the sync.
    pub fn start_next(&mut self, scope: &mut Scope<'_, '_>) {
        while let Some(slot) = self.to_start.pop_front() {
            if self.is_backing_off(slot, scope) {
                continue;
            }
            if self.begin_container(slot, scope) {
                return;
            }
        }
        self.finish_sync(scope);
    }

    /// Whether a container must wait for its back-off before it is restarted.
    fn is_backing_off(&mut self, index: usize, scope: &mut Scope<'_, '_>) -> bool {
        let now = scope.now();
        let longest = scope.shared.config.settings.longest_restart;
        let slot = &mut self.slots[index];
        let Some(ended_at) = slot.ended_at else { return false };
        let Some(remaining) = slot.restart_backoff.remaining(ended_at, now) else {
            slot.restart_backoff.next_up_to(longest, ended_at, now);
            return false;
        };

        let wait = slot.restart_backoff.wait();
        let name = slot.spec(&self.pod).name.clone();
        let full = self.full_name();
        let message = format!("Back-off restarting failed container {name} in pod {full}");
        scope.container_event(
            &self.pod,
            &self.slots[index],
            EventType::Warning,
            "BackOff",
            message,
        );

        let message = format!("back-off {wait} restarting failed container={name} pod={full}");
        self.slots[index].set_waiting("CrashLoopBackOff", message);
        self.retry_within(remaining);
        // Upstream shows `CrashLoopBackOff` at the next sync, whatever triggers it. Here that is a
        // second later.
        self.refresh_after(SimDuration::from_secs(1), scope);
        true
    }

    /// Records that a container could not be started, and retries later.
    pub fn record_start_failure(
        &mut self,
        slot: usize,
        reason: &'static str,
        message: &str,
        scope: &mut Scope<'_, '_>,
    ) {
        scope.container_event(
            &self.pod,
            &self.slots[slot],
            EventType::Warning,
            "Failed",
            format!("Error: {message}"),
        );
        self.slots[slot].set_waiting(reason, message);
        self.retry(scope);
    }

    /// Continues with the next container after one could not be started.
    pub fn container_failed(&mut self, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Idle;
        self.start_next(scope);
    }

    /// Ends an attempt of a probe that has timed out, or begins the next one.
    pub fn on_probe_timer(&mut self, slot: usize, kind: ProbeKind, scope: &mut Scope<'_, '_>) {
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
    pub fn on_object(&mut self, scope: &mut Scope<'_, '_>) {
        match (self.stage, self.activity.clone()) {
            (Stage::Sync, Activity::Mounting) if self.step_at.is_none() => self.try_mount(scope),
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
    pub fn waits_for_node(&self) -> bool {
        let is_unmirrored = matches!(self.source, Source::File { mirror: None, .. });
        self.stage == Stage::Sync && (self.activity == Activity::Mounting || is_unmirrored)
    }

    pub fn node_changed(&mut self, scope: &mut Scope<'_, '_>) {
        if self.activity == Activity::Mounting && self.step_at.is_none() {
            self.try_mount(scope);
        }
        self.ensure_mirror(scope);
    }

    /// Writes an event about something that podlab does not simulate.
    pub fn note_not_modelled(&mut self, id: ContainerId, note: &str, scope: &mut Scope<'_, '_>) {
        let Some(slot) = self.slots.iter().find(|slot| slot.current == Some(id)) else { return };
        let field = slot.field_path(&self.pod);
        scope.field_event(
            &self.pod,
            field,
            EventType::Normal,
            "NotModelled",
            format!("podlab: {note}"),
        );
    }
}
