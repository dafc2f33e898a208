//! Computes the status of a Pod: its phase, and the states of its containers.
//!
//! Models `generateAPIPodStatus` and `getPhase` in `pkg/kubelet/kubelet_pods.go`.

use std::sync::Arc;

use podlab_machine::kernel::container::Container as RuntimeContainer;
use podlab_machine::{ContainerState as RuntimeState, Machine};
use podlab_model::core::{Container, ContainerStateTerminated, PodStatus};
use podlab_model::metav1::Time;
use podlab_model::pod_status::{
    CompactContainer, CompactStatus, ContainerList, Extras, Instance, State,
};
use podlab_model::resources::{QosClass, qos_class};
use podlab_model::time::Timestamp;
use podlab_model::{LazyPodStatus, Meta, Pod, PodPhase, time};

use crate::container::slot::{ContainerSlot, Role};
use crate::pod::restart_policy;
use crate::pod::worker::{PodWorker, Stage, Termination};
use crate::shared::Scope;
use crate::status::{conditions, never_started, termination_message};

/// 128 plus the number of SIGKILL.
pub(super) const SIGKILL_EXIT_CODE: i32 = 137;
/// The reason of waiting containers, and of killed instances, while all containers of a Pod
/// restart.
const RESTARTING_ALL: &str = "RestartingAllContainers";
const REMOVED: &str = "The container is removed because RestartAllContainers in place";
/// The bytes that the termination messages of a Pod share equally. Source:
/// `MaxPodTerminationMessageLogLength`.
const MESSAGES_MAX: usize = 12 << 10;

/// What the phase of a Pod depends on.
#[derive(Clone, Copy, Debug, Default)]
struct PhaseCounts {
    /// An init container runs, perhaps for the second time.
    initializing: bool,
    /// An app container has never run.
    waiting: bool,
    running: bool,
    /// App containers that have ended and do not run again yet.
    stopped: usize,
    /// Those of them whose exit code was 0.
    succeeded: usize,
    /// One of them will be restarted.
    restarting: bool,
    /// An init container has failed, and will not be restarted.
    failed_init: bool,
}

/// Computes the status of one Pod. It only reads.
pub(crate) struct StatusGenerator<'a> {
    worker: &'a PodWorker,
    pod: &'a Arc<Pod>,
    machine: &'a Machine,
}

impl<'a> StatusGenerator<'a> {
    pub(crate) fn new(worker: &'a PodWorker, machine: &'a Machine) -> Self {
        Self { worker, pod: &worker.pod, machine }
    }

    /// The current status, and the final phase of the Pod as soon as it is certain.
    #[must_use]
    pub(crate) fn generate(&self, scope: &Scope<'_, '_>) -> (LazyPodStatus, Option<PodPhase>) {
        let before = &self.worker.report.status;
        if let Some(termination) =
            self.worker.termination.as_ref().filter(|termination| termination.is_rejection)
        {
            return (self.rejected_status(termination).into(), Some(PodPhase::Failed));
        }

        // The containers of a Pod that has ended may have been removed.
        let reported = self.worker.report.final_phase.filter(|it| it.as_str() == before.phase());
        if reported.is_some() && self.worker.slots.iter().all(|slot| slot.current.is_none()) {
            return (Arc::unwrap_or_clone(Arc::clone(before)), reported);
        }

        let mut containers: Box<[_]> =
            self.worker.slots.iter().map(|slot| self.container_status(slot)).collect();
        let mut phase = self.phase(&containers);
        let final_phase = Some(phase).filter(|phase| phase.is_final());

        let nominated_node = self.pod.status.nominated_node().map(str::to_owned);
        let mut extras = Extras { nominated_node, ..Extras::default() };
        let waits_for_sidecar = final_phase.is_some() && self.waits_for_sidecar();
        if waits_for_sidecar {
            phase = PodPhase::Running;
        }
        let conditions = conditions::pod_conditions(self.worker, phase, &mut extras, scope);

        // The phase becomes final only when everything has stopped. Source: `mergePodStatus` in
        // `status_manager.go`.
        if final_phase.is_some() && (self.worker.has_stopped() || self.pod.is_terminal()) {
            self.explain_end(&mut extras);
            let [_, initialized, ..] = &conditions;
            never_started::mark(&mut containers, initialized.is_true);
        } else if final_phase.is_some() && !waits_for_sidecar {
            phase = PodPhase::parse(before.phase()).unwrap_or(PodPhase::Pending);
        }

        // A Pod in the node's network has its address before its sandbox.
        let host_ip = scope.shared.config.address;
        let pod_ip = self.worker.last_ip.or(self.worker.is_host_network().then_some(host_ip));

        let status = CompactStatus {
            spec: Arc::clone(&self.pod.spec),
            token_volume: self.pod.per_pod_spec().token_volume().cloned(),
            phase,
            qos_class: before
                .qos_class()
                .and_then(QosClass::parse)
                .unwrap_or_else(|| qos_class(&self.pod.spec)),
            host_ip,
            pod_ip: pod_ip.map(|ip| ip.to_string().into()),
            start_time: time::time(self.worker.seen_at),
            generation: self.pod.metadata.common().generation,
            conditions,
            containers,
            extras: (extras != Extras::default()).then(|| Box::new(extras)),
        };
        (status.into(), final_phase)
    }

    /// A Pod whose app containers have ended is `Running` until its sidecars have stopped. Source:
    /// `getPhase`.
    fn waits_for_sidecar(&self) -> bool {
        let with_role = |role| self.worker.slots.iter().filter(move |slot| slot.role == role);
        self.worker.termination.is_none()
            && !self.pod.is_terminal()
            && with_role(Role::App).all(|slot| slot.current.is_some())
            && with_role(Role::Sidecar).any(|slot| slot.is_running(self.machine))
    }

    /// Sets `reason` and `message`. Those in the API stay if they are not this kubelet's own, as
    /// after its restart.
    fn explain_end(&self, extras: &mut Extras) {
        let in_api = &self.pod.status;
        (extras.reason, extras.message) = match (&self.worker.termination, in_api.compact()) {
            (Some(own), _) => (Some(own.reason.to_string()), Some(own.message.to_string())),
            (None, Some(compact)) => {
                let Some(earlier) = &compact.extras else { return };
                (earlier.reason.clone(), earlier.message.clone())
            }
            (None, None) => (in_api.expanded().reason.clone(), in_api.expanded().message.clone()),
        };
    }

    /// A rejected Pod has no container statuses and no conditions of the kubelet. Source:
    /// `rejectPod`, `mergePodStatus`.
    fn rejected_status(&self, termination: &Termination) -> PodStatus {
        PodStatus {
            phase: Some(PodPhase::Failed.into()),
            reason: Some(termination.reason.to_string()),
            message: Some(termination.message.to_string()),
            qos_class: Some(qos_class(&self.pod.spec).as_str().to_owned()),
            start_time: Some(time::time(self.worker.seen_at)),
            observed_generation: self.pod.metadata.common().generation,
            ..PodStatus::default()
        }
    }

    fn phase(&self, containers: &[CompactContainer]) -> PodPhase {
        // A final phase never changes again.
        if let Some(phase) = self.worker.report.final_phase {
            return phase;
        }

        let counts = self.phase_counts(containers);
        // A Pod that was ended by the kubelet has failed. An evicted one keeps its phase while
        // containers run.
        if self
            .worker
            .termination
            .as_ref()
            .is_some_and(|termination| !counts.running || !termination.is_disruption)
        {
            return PodPhase::Failed;
        }

        if counts.failed_init {
            PodPhase::Failed
        } else if counts.waiting || counts.initializing {
            if self.worker.stage == Stage::Terminated {
                PodPhase::Failed
            } else {
                PodPhase::Pending
            }
        } else if counts.running || (counts.restarting && self.worker.stage == Stage::Sync) {
            // A Pod in a crash loop is `Running`, although nothing runs.
            PodPhase::Running
        } else if counts.succeeded == counts.stopped {
            PodPhase::Succeeded
        } else {
            PodPhase::Failed
        }
    }

    fn phase_counts(&self, containers: &[CompactContainer]) -> PhaseCounts {
        let mut counts = PhaseCounts::default();
        for slot in self.worker.slots.iter().filter(|slot| slot.role == Role::Init) {
            counts.initializing |= slot.is_running(self.machine);

            let spec = slot.spec(self.pod);
            let code = slot.exit_code(self.machine).filter(|code| *code != 0);
            counts.failed_init |= !slot.is_done
                && !slot.is_reset
                && !self.pod.metadata.is_terminating()
                && code.is_some_and(|code| !restart_policy::should_restart(self.pod, spec, code));
        }

        for (index, (slot, container)) in self.worker.slots.iter().zip(containers).enumerate() {
            if slot.role != Role::App {
                continue;
            }

            let ended = match (&container.state, &container.last_state) {
                (State::Running { .. }, _) => {
                    counts.running = true;
                    continue;
                }
                (State::Waiting { .. }, None) => {
                    counts.waiting = true;
                    continue;
                }
                (State::Terminated(ended), _) | (State::Waiting { .. }, Some(ended)) => ended,
            };

            counts.stopped += 1;
            counts.succeeded += usize::from(ended.exit_code == 0);
            counts.restarting |= slot.is_reset || self.worker.is_about_to_start(index);
            counts.restarting |=
                restart_policy::should_restart(self.pod, slot.spec(self.pod), ended.exit_code);
        }
        counts
    }

    fn container_status(&self, slot: &ContainerSlot) -> CompactContainer {
        let spec = slot.spec(self.pod);
        let previous = slot.last.and_then(|id| self.terminated(self.machine.container(id)?, spec));
        let mut status = CompactContainer {
            list: match slot.role {
                Role::Init | Role::Sidecar => ContainerList::Init,
                Role::App => ContainerList::App,
                Role::Ephemeral => ContainerList::Ephemeral,
            },
            index: slot.index,
            state: self.waiting(slot),
            last_state: if slot.was_reset {
                previous.map(|_| ended_by_restart_of_all())
            } else {
                previous
            },
            instance: None,
            is_started: false,
            is_ready: false,
        };

        let Some(newest) = slot.current.and_then(|id| self.machine.container(id)) else {
            return status;
        };
        status.instance = Some(Instance {
            id: newest.id.0,
            restart_count: i32::try_from(newest.config.attempt).unwrap_or(i32::MAX),
            image: full_name(newest),
            image_id: Arc::clone(&newest.image.info.digest),
            actual_resources: slot
                .actual_resources
                .clone()
                .filter(|actual| Some(&**actual) != spec.resources.as_ref()),
        });

        match newest.state {
            _ if slot.is_reset => {
                status.last_state = Some(ended_by_restart_of_all());
                status.state =
                    State::Waiting { reason: RESTARTING_ALL, message: Some(REMOVED.into()) };
            }
            RuntimeState::Created => {}
            RuntimeState::Running => {
                status.state = State::Running { since: newest.started_at.map(time::time) };
                status.is_started = slot.role != Role::Ephemeral && slot.is_started;
                status.is_ready = slot.role != Role::Init && status.is_started && slot.is_ready;
            }
            RuntimeState::Exited => self.ended(slot, newest, &mut status),
        }
        status
    }

    /// Shows the newest instance as terminated, or as waiting if its restart is delayed.
    fn ended(
        &self,
        slot: &ContainerSlot,
        newest: &RuntimeContainer,
        status: &mut CompactContainer,
    ) {
        let spec = slot.spec(self.pod);
        let state = self.terminated(newest, spec).expect("a container that has exited has an exit");
        let code = state.exit_code;
        let restarts = match slot.role {
            Role::Init => restart_policy::should_restart_init(self.pod, spec, code),
            Role::Sidecar => !self.pod.metadata.is_terminating(),
            Role::App => restart_policy::should_restart(self.pod, spec, code),
            Role::Ephemeral => false,
        };

        // A container whose restart is held back stays `Waiting`, with this exit as its last state.
        if restarts && slot.reason.is_some() && self.shows_reasons() {
            status.last_state = Some(state);
        } else {
            status.state = State::Terminated(state);
        }

        // An init container that has succeeded is shown as ready.
        status.is_ready = slot.role == Role::Init && code == 0;
    }

    /// The reasons why containers wait vanish when the Pod is deleted, but not when the kubelet
    /// ends it.
    fn shows_reasons(&self) -> bool {
        self.worker.stage == Stage::Sync || self.worker.termination.is_some()
    }

    fn waiting(&self, slot: &ContainerSlot) -> State {
        let has_inits = self.worker.slots.iter().any(ContainerSlot::is_init);
        let default = if has_inits { "PodInitializing" } else { "ContainerCreating" };
        let reason = slot.reason.as_ref().filter(|_| self.shows_reasons());
        State::Waiting {
            reason: reason.map_or(default, |reason| reason.reason),
            message: reason
                .map(|reason| Arc::clone(&reason.message))
                .filter(|message| !message.is_empty()),
        }
    }

    fn terminated(
        &self,
        runtime: &RuntimeContainer,
        spec: &Container,
    ) -> Option<Box<ContainerStateTerminated>> {
        let exit = runtime.exit.as_ref()?;
        let mut message = termination_message::of(&runtime.status(), exit, spec, self.machine);
        message.truncate(message.floor_char_boundary(MESSAGES_MAX / self.worker.slots.len()));

        Some(Box::new(ContainerStateTerminated {
            container_id: Some(format!("containerd://{}", runtime.id)),
            exit_code: exit.code,
            finished_at: Some(time::time(exit.at)),
            message: Some(message).filter(|message| !message.is_empty()),
            reason: Some(exit.reason.as_str().to_owned()),
            signal: None,
            // For a process that could not be started, the runtime reports the time 0.
            started_at: Some(runtime.started_at.map_or(Time(Timestamp::UNIX_EPOCH), time::time)),
        }))
    }
}

/// The real kubelet has removed the container, so it knows neither its ID nor its times.
fn ended_by_restart_of_all() -> Box<ContainerStateTerminated> {
    Box::new(ContainerStateTerminated {
        reason: Some(RESTARTING_ALL.to_owned()),
        message: Some(REMOVED.to_owned()),
        exit_code: SIGKILL_EXIT_CODE,
        ..ContainerStateTerminated::default()
    })
}

/// `docker.io/library/nginx:1.27`: containerd reports full names.
fn full_name(container: &RuntimeContainer) -> Arc<str> {
    let image = &container.config.image;
    // An image that was found by its digest may be stored under another name.
    if !image.contains('@') {
        return Arc::clone(&container.image.info.reference);
    }
    podlab_machine::image::Reference::parse(image)
        .map_or_else(|_| Arc::clone(image), |full| full.to_string().into())
}
