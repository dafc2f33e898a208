//! What the kubelet remembers about one container of a Pod: its instances, back-offs and probes.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::{ContainerId, ContainerState, ContainerStatus, Machine};
use podlab_model::Pod;
use podlab_model::core::{Container, ResourceRequirements};
use podlab_model::resources::is_sidecar;

use crate::backoff::Backoff;
use crate::container::ephemeral;
use crate::container::kill::Kill;
use crate::probe::ProbeWorker;
use crate::trace_path::TracePath;

/// Which kind of container of a Pod it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// An init container: runs to completion before the app containers start.
    Init,
    /// An init container with `restartPolicy: Always`: it keeps running.
    Sidecar,
    App,
    /// An ephemeral container, as of `kubectl debug`.
    Ephemeral,
}

/// Why a container is waiting. Models an entry of the kubelet's reason cache.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WaitingReason {
    /// `ErrImagePull`, `CrashLoopBackOff`, `CreateContainerConfigError`…
    pub reason: &'static str,
    pub message: Arc<str>,
}

/// What the kubelet remembers about one container of a Pod.
#[derive(Clone, Debug)]
pub struct ContainerSlot {
    pub role: Role,
    /// The index in `initContainers` or in `containers`.
    pub index: usize,
    /// The newest instance.
    pub current: Option<ContainerId>,
    /// The instance before the newest one.
    pub last: Option<ContainerId>,
    /// Why the last attempt to start it failed.
    pub reason: Option<WaitingReason>,
    pub restart_backoff: Backoff,
    pub pull_backoff: Backoff,
    pub pull_failed_at: SimTime,
    /// When the last instance ended, as of the beginning of this sync. The back-off counts from
    /// there.
    pub ended_at: Option<SimTime>,
    pub kill: Option<Kill>,
    /// It must be restarted for this reason, such as a failed liveness probe.
    pub restart_reason: Option<Arc<str>>,
    /// The grace period of that restart, if the probe sets one.
    pub restart_grace: Option<u64>,
    /// The resources of the running instance, as long as they differ from the allocated ones.
    pub actual_resources: Option<Box<ResourceRequirements>>,
    pub probes: Vec<ProbeWorker>,
    /// It is running, and its startup probe, if any, has passed.
    pub is_started: bool,
    /// The last result of its readiness probe, if any.
    pub is_ready: bool,
    /// The newest instance ended because all containers of the Pod are restarted.
    pub is_reset: bool,
    /// The same for the instance before the newest one.
    pub was_reset: bool,
    /// For init containers: it has succeeded, even if its instance was removed since.
    pub is_done: bool,
}

impl ContainerSlot {
    #[must_use]
    pub fn new(role: Role, index: usize) -> Self {
        Self {
            role,
            index,
            current: None,
            last: None,
            reason: None,
            restart_backoff: Backoff::default(),
            pull_backoff: Backoff::default(),
            pull_failed_at: SimTime::ZERO,
            ended_at: None,
            kill: None,
            restart_reason: None,
            restart_grace: None,
            actual_resources: None,
            probes: Vec::new(),
            is_started: false,
            is_ready: false,
            is_reset: false,
            was_reset: false,
            is_done: false,
        }
    }

    /// Init containers first, in the order of the spec.
    #[must_use]
    pub fn of(pod: &Pod) -> Vec<Self> {
        let inits = pod.spec.init_containers.as_deref().unwrap_or_default();
        let mut slots = Vec::with_capacity(inits.len() + pod.spec.containers.len());
        for (index, container) in inits.iter().enumerate() {
            let role = if is_sidecar(container) { Role::Sidecar } else { Role::Init };
            slots.push(Self::new(role, index));
        }

        // The kubelet has appended the ephemeral containers to `containers`.
        let apps = pod.spec.containers.len() - ephemeral::count(pod);
        for index in 0..pod.spec.containers.len() {
            let role = if index < apps { Role::App } else { Role::Ephemeral };
            slots.push(Self::new(role, index));
        }
        slots
    }

    /// Whether it is in `initContainers`.
    #[must_use]
    pub fn is_init(&self) -> bool {
        matches!(self.role, Role::Init | Role::Sidecar)
    }

    /// Its part of the Pod's spec.
    #[must_use]
    pub fn spec<'a>(&self, pod: &'a Pod) -> &'a Container {
        match self.role {
            Role::App | Role::Ephemeral => &pod.spec.containers[self.index],
            Role::Init | Role::Sidecar => {
                &pod.spec.init_containers.as_deref().unwrap_or_default()[self.index]
            }
        }
    }

    /// `spec.containers{web}`, as in events.
    #[must_use]
    pub(crate) fn field_path(&self, pod: &Pod) -> String {
        let list = match self.role {
            Role::App => "containers",
            Role::Init | Role::Sidecar => "initContainers",
            Role::Ephemeral => "ephemeralContainers",
        };
        ["spec.", list, "{", &self.spec(pod).name, "}"].concat()
    }

    /// `pods/default/web/app`, as in the trace.
    pub(crate) fn trace_path<'a>(&self, pod: &'a Pod) -> TracePath<'a> {
        TracePath { pod, container: Some(&self.spec(pod).name) }
    }

    /// Sets the reason that the next status shows.
    pub(crate) fn set_waiting(&mut self, reason: &'static str, message: impl Into<Arc<str>>) {
        self.reason = Some(WaitingReason { reason, message: message.into() });
    }

    /// The back-off of a restart counts from the end of the previous instance.
    pub(crate) fn note_end_time(&mut self, machine: &Machine) {
        let instances = [self.current, self.last].into_iter().flatten();
        let mut exits = instances.filter_map(|id| machine.container(id)?.exit.as_ref());
        self.ended_at = exits.next().map(|exit| exit.at);
    }

    /// The status of the newest instance in the container runtime.
    #[must_use]
    pub fn status(&self, machine: &Machine) -> Option<ContainerStatus> {
        machine.container_status(self.current?)
    }

    /// `None` before the first instance.
    #[must_use]
    pub fn state(&self, machine: &Machine) -> Option<ContainerState> {
        machine.container(self.current?).map(|container| container.state)
    }

    #[must_use]
    pub fn is_running(&self, machine: &Machine) -> bool {
        self.state(machine) == Some(ContainerState::Running)
    }

    /// The exit code of the newest instance, if it has ended.
    #[must_use]
    pub(crate) fn exit_code(&self, machine: &Machine) -> Option<i32> {
        machine.container(self.current?)?.exit.as_ref().map(|exit| exit.code)
    }

    /// As `restartCount`.
    #[must_use]
    pub fn restart_count(&self, machine: &Machine) -> u32 {
        self.current
            .and_then(|id| machine.container(id))
            .map_or(0, |container| container.config.attempt)
    }
}
