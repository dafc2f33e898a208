//! Computes the status of a Pod: its phase, and the states of its containers.
//!
//! Models `generateAPIPodStatus` and `getPhase` in `pkg/kubelet/kubelet_pods.go`.

use podlab_machine::{ContainerState as RuntimeState, ContainerStatus as RuntimeStatus, Machine};
use podlab_model::core::{
    ContainerState, ContainerStateRunning, ContainerStateTerminated, ContainerStateWaiting, ContainerStatus, HostIP,
    PodIP, PodStatus, VolumeMount, VolumeMountStatus,
};
use podlab_model::resources::qos_class;
use podlab_model::{PodPhase, time};

use super::conditions;
use super::container_slot::{ContainerSlot, Role};
use super::pod_worker::{PodWorker, Stage, Termination};
use super::restart_all;
use super::restart_policy;
use super::shared::Scope;
use super::termination_message;

/// 128 plus the number of SIGKILL.
const SIGKILL_EXIT_CODE: i32 = 137;

/// What the phase of a Pod depends on.
#[derive(Clone, Copy, Debug, Default)]
struct PhaseCounts {
    pending: bool,
    waiting: bool,
    running: bool,
    unknown: bool,
    stopped: usize,
    succeeded: usize,
    restarting: bool,
    failed_init: bool,
}

impl PodWorker {
    /// The current status, and the final phase of the Pod as soon as it is certain.
    #[must_use]
    pub fn compute_status(&self, scope: &Scope<'_, '_>) -> (PodStatus, Option<PodPhase>) {
        let before = &self.report.status;
        if let Some(termination) = self.termination.as_ref().filter(|termination| termination.is_rejection) {
            return (self.rejected_status(termination), Some(PodPhase::Failed));
        }
        let statuses = |roles: &[Role]| -> Vec<ContainerStatus> {
            let mine = self.slots.iter().filter(|slot| roles.contains(&slot.role));
            // These lists are kept as long as the Pod, so they must not waste memory.
            let mut statuses = Vec::with_capacity(mine.clone().count());
            statuses.extend(mine.map(|slot| self.container_status(slot, scope.machine)));
            statuses
        };
        let (init_statuses, mut app_statuses) = (statuses(&[Role::Init, Role::Sidecar]), statuses(&[Role::App]));
        let mut ephemeral = statuses(&[Role::Ephemeral]);
        let phase = self.phase(&init_statuses, &app_statuses, scope.machine);
        let final_phase = Some(phase).filter(|phase| phase.is_final());
        // Source: `kubetypes.SortedContainerStatuses`.
        [&mut app_statuses, &mut ephemeral]
            .into_iter()
            .for_each(|all| all.sort_by(|one, other| one.name.cmp(&other.name)));
        let ip = self.last_ip.map(|ip| ip.to_string());
        let host = scope.shared.config.address.to_string();
        let mut status = PodStatus {
            phase: Some(phase.into()),
            host_ip: Some(host.clone()),
            host_ips: Some(vec![HostIP { ip: host }]),
            pod_ips: ip.clone().map(|ip| vec![PodIP { ip }]),
            pod_ip: ip,
            start_time: Some(time::time(self.seen_at)),
            qos_class: Some(before.qos_class.clone().unwrap_or_else(|| qos_class(&self.pod.spec).as_str().to_owned())),
            init_container_statuses: Some(init_statuses).filter(|all| !all.is_empty()),
            container_statuses: Some(app_statuses),
            ephemeral_container_statuses: Some(ephemeral).filter(|all| !all.is_empty()),
            observed_generation: self.pod.metadata.generation,
            nominated_node_name: self.pod.status.nominated_node_name.clone(),
            ..PodStatus::default()
        };
        status.conditions = Some(conditions::pod_conditions(self, &status, scope));
        // The phase becomes final only when everything has stopped. Source: `mergePodStatus` in `status_manager.go`.
        if final_phase.is_some() && (self.stage == Stage::Sync || self.sandbox.is_some()) {
            status.phase = before.phase.clone().or_else(|| Some(PodPhase::Pending.into()));
        } else if let Some(termination) = self.termination.as_ref().filter(|_| final_phase.is_some()) {
            status.reason = Some(termination.reason.to_string());
            status.message = Some(termination.message.to_string());
        }
        (status, final_phase)
    }

    /// A rejected Pod has no container statuses. Source: `pkg/kubelet/kubelet.go`, `rejectPod`.
    fn rejected_status(&self, termination: &Termination) -> PodStatus {
        PodStatus {
            phase: Some(PodPhase::Failed.into()),
            reason: Some(termination.reason.to_string()),
            message: Some(termination.message.to_string()),
            qos_class: Some(qos_class(&self.pod.spec).as_str().to_owned()),
            start_time: Some(time::time(self.seen_at)),
            conditions: self.pod.status.conditions.clone(),
            observed_generation: self.pod.metadata.generation,
            ..PodStatus::default()
        }
    }

    fn phase(
        &self,
        init_statuses: &[ContainerStatus],
        app_statuses: &[ContainerStatus],
        machine: &Machine,
    ) -> PodPhase {
        if let Some(phase) = self.report.final_phase {
            return phase;
        }
        let counts = self.phase_counts(init_statuses, app_statuses, machine);
        // A Pod that was ended by the kubelet has failed. An evicted one keeps its phase while containers run.
        if self.termination.as_ref().is_some_and(|termination| !counts.running || !termination.is_disruption) {
            return PodPhase::Failed;
        }
        let is_terminating = self.stage != Stage::Sync;
        let has_begun = self.slots.iter().any(|slot| slot.role == Role::App && slot.current.is_some());
        if counts.failed_init {
            PodPhase::Failed
        } else if (counts.pending && !has_begun && !is_terminating) || (counts.waiting && !is_terminating) {
            PodPhase::Pending
        } else if counts.running && !counts.unknown {
            PodPhase::Running
        } else if counts.stopped > 0 && (!counts.waiting || is_terminating) {
            match (counts.succeeded == counts.stopped, is_terminating) {
                (_, false) if counts.restarting => PodPhase::Running,
                (true, _) => PodPhase::Succeeded,
                (false, _) => PodPhase::Failed,
            }
        } else if is_terminating && self.stage == Stage::Terminated {
            PodPhase::Failed
        } else {
            PodPhase::Pending
        }
    }

    fn phase_counts(
        &self,
        init_statuses: &[ContainerStatus],
        app_statuses: &[ContainerStatus],
        machine: &Machine,
    ) -> PhaseCounts {
        let mut counts = PhaseCounts::default();
        let init_slots = self.slots.iter().filter(|slot| slot.is_init());
        for (slot, _) in init_slots.zip(init_statuses) {
            match (slot.role, slot.exit_code(machine)) {
                (Role::Sidecar, _) => counts.pending |= !slot.is_started,
                (_, Some(0)) => {}
                _ if slot.is_done => {}
                (_, Some(code)) if !restart_policy::should_restart_init(&self.pod, slot.spec(&self.pod), code) => {
                    counts.failed_init |= self.pod.metadata.deletion_timestamp.is_none();
                    counts.pending = true;
                }
                _ => counts.pending = true,
            }
        }
        for (slot, status) in self.slots.iter().filter(|slot| slot.role == Role::App).zip(app_statuses) {
            let state = status.state.as_ref();
            let last = status.last_state.as_ref().and_then(|last| last.terminated.as_ref());
            if state.is_some_and(|state| state.running.is_some()) {
                counts.running = true;
                continue;
            }
            let ended = state.and_then(|state| state.terminated.as_ref()).or(last);
            let Some(ended) = ended else {
                counts.waiting = true;
                continue;
            };
            counts.stopped += 1;
            counts.succeeded += usize::from(ended.exit_code == 0);
            counts.restarting |= slot.is_reset;
            counts.restarting |= restart_policy::should_restart(&self.pod, slot.spec(&self.pod), ended.exit_code);
        }
        counts
    }

    fn container_status(&self, slot: &ContainerSlot, machine: &Machine) -> ContainerStatus {
        let spec = slot.spec(&self.pod);
        let newest = slot.status(machine);
        let mut status = ContainerStatus {
            name: spec.name.clone(),
            started: (slot.role != Role::Ephemeral).then_some(false),
            volume_mounts: spec
                .volume_mounts
                .as_ref()
                .map(|mounts| mounts.iter().map(|mount| self.mount_status(mount)).collect()),
            ..ContainerStatus::default()
        };
        let previous = slot.last.and_then(|id| machine.container_status(id));
        let previous = previous.map(|it| terminated(&it, spec, machine)).unwrap_or_default();
        status.last_state = Some(if slot.was_reset { ended_by_restart_of_all(previous) } else { previous });
        let Some(newest) = newest else {
            status.image = spec.image.clone().unwrap_or_default();
            status.state = Some(self.waiting(slot));
            return status;
        };
        status.restart_count = i32::try_from(newest.attempt).unwrap_or(i32::MAX);
        status.container_id = Some(format!("containerd://{}", newest.id));
        status.image = full_name(&newest, machine);
        status.image_id = newest.image_digest.as_ref().to_owned();
        // A container that does not run gets the allocated resources when it starts. Source:
        // `convertContainerStatusResources`.
        let actual_resources = slot.actual_resources.as_deref().or(spec.resources.as_ref());
        status.resources = actual_resources.cloned();
        status.allocated_resources = spec.resources.as_ref().and_then(|resources| resources.requests.clone());
        match newest.state {
            _ if slot.is_reset => {
                status.last_state = Some(ended_by_restart_of_all(terminated(&newest, spec, machine)));
                let reason = Some(restart_all::REASON.to_owned());
                let waiting = Some(ContainerStateWaiting { reason, message: None });
                status.state = Some(ContainerState { waiting, ..ContainerState::default() });
            }
            RuntimeState::Created => status.state = Some(self.waiting(slot)),
            RuntimeState::Running => {
                let started_at = newest.started_at.map(time::time);
                let running = Some(ContainerStateRunning { started_at });
                status.state = Some(ContainerState { running, ..ContainerState::default() });
                if slot.role != Role::Ephemeral {
                    status.started = Some(slot.is_started);
                    status.ready = slot.is_started && slot.is_ready;
                }
            }
            RuntimeState::Exited => self.ended(slot, &newest, &mut status, machine),
        }
        status
    }

    /// `recursiveReadOnly` applies only to read-only mounts.
    fn mount_status(&self, mount: &VolumeMount) -> VolumeMountStatus {
        let read_only = mount.read_only.filter(|only| *only);
        let recursive = mount.recursive_read_only.as_deref().unwrap_or("Disabled");
        VolumeMountStatus {
            mount_path: mount.mount_path.clone(),
            name: self.pod.volume_name(&mount.name).to_owned(),
            read_only,
            recursive_read_only: read_only.map(|_| recursive.replace("IfPossible", "Enabled")),
            ..VolumeMountStatus::default()
        }
    }

    /// Shows the newest instance as terminated, or as waiting if its restart is delayed.
    fn ended(&self, slot: &ContainerSlot, newest: &RuntimeStatus, status: &mut ContainerStatus, machine: &Machine) {
        let spec = slot.spec(&self.pod);
        let code = newest.exit.as_ref().map_or(0, |exit| exit.code);
        let state = terminated(newest, spec, machine);
        let restarts = match slot.role {
            Role::Init => restart_policy::should_restart_init(&self.pod, spec, code),
            Role::Sidecar => self.pod.metadata.deletion_timestamp.is_none(),
            Role::App => restart_policy::should_restart(&self.pod, spec, code),
            Role::Ephemeral => false,
        };
        if restarts && slot.reason.is_some() && self.stage == Stage::Sync {
            status.last_state = Some(state);
            status.state = Some(self.waiting(slot));
        } else {
            status.state = Some(state);
        }
        status.ready = slot.role == Role::Init && code == 0;
    }

    fn waiting(&self, slot: &ContainerSlot) -> ContainerState {
        let has_inits = slot.role != Role::Ephemeral && self.slots.iter().any(ContainerSlot::is_init);
        let default = if has_inits { "PodInitializing" } else { "ContainerCreating" };
        let reason = slot.reason.as_ref().filter(|_| self.stage == Stage::Sync);
        let waiting = ContainerStateWaiting {
            reason: Some(reason.map_or(default, |reason| reason.reason).to_owned()),
            message: reason.map(|reason| reason.message.to_string()).filter(|message| !message.is_empty()),
        };
        ContainerState { waiting: Some(waiting), ..ContainerState::default() }
    }
}

fn terminated(runtime: &RuntimeStatus, spec: &podlab_model::core::Container, machine: &Machine) -> ContainerState {
    let Some(exit) = &runtime.exit else { return ContainerState::default() };
    let started_at = runtime.started_at.unwrap_or(exit.at);
    let message = termination_message::of(runtime, exit, spec, machine);
    let terminated = ContainerStateTerminated {
        container_id: Some(format!("containerd://{}", runtime.id)),
        exit_code: exit.code,
        finished_at: Some(time::time(exit.at)),
        message: Some(message).filter(|message| !message.is_empty()),
        reason: Some(exit.reason.as_str().to_owned()),
        signal: None,
        started_at: Some(time::time(started_at)),
    };
    ContainerState { terminated: Some(terminated), ..ContainerState::default() }
}

fn ended_by_restart_of_all(mut state: ContainerState) -> ContainerState {
    if let Some(ended) = &mut state.terminated {
        ended.reason = Some(restart_all::REASON.to_owned());
        ended.exit_code = SIGKILL_EXIT_CODE;
    }
    state
}

/// `docker.io/library/nginx:1.27`: containerd reports full names.
fn full_name(status: &RuntimeStatus, machine: &Machine) -> String {
    let image = &status.image;
    // An image that was found by its digest may be stored under another name.
    if let Some(container) = machine.container(status.id).filter(|_| !image.contains('@')) {
        return container.image.info.reference.as_ref().to_owned();
    }
    podlab_machine::image::Reference::parse(image).map_or_else(|_| image.to_string(), |full| full.to_string())
}
