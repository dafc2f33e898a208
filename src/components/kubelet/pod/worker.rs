//! The worker of one Pod, with three stages: it runs the Pod, stops its containers, and cleans up.
//!
//! Models `pkg/kubelet/pod_workers.go`.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{CauseId, SimDuration, SimTime, VecMap};
use podlab_machine::{ContainerId, Machine, PullId, SandboxId};
use podlab_model::resources::{Resources, pod_requests};
use podlab_model::{Meta, Pod, PodPhase};

use crate::container::ephemeral;
use crate::container::hook::HookRun;
use crate::container::slot::ContainerSlot;
use crate::eviction::local_storage;
use crate::pod::sandbox::PodSandbox;
use crate::pod::timers::take_if_due;
use crate::resources::resize::{self, Resize};
use crate::shared::{PodNumber, Scope};
use crate::status::first_status;
use crate::status::generator::StatusGenerator;
use crate::status::manager::StatusReport;
use crate::trace_path::TracePath;
use crate::volume::manager::PodVolumes;

/// The stages of a Pod worker. They never go backwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Containers are started and kept running.
    Sync,
    /// Containers are being stopped.
    Terminating,
    /// All containers have ended. Volumes and other leftovers are being removed.
    Terminated,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    /// The API server.
    Api,
    /// A manifest on the node.
    File {
        /// The mirror Pod in the API, if it exists.
        mirror: Option<Arc<Pod>>,
        is_mirror_requested: bool,
    },
}

impl Source {
    /// The object that stands for `pod` in the API.
    pub(super) fn api_pod<'a>(&'a self, pod: &'a Arc<Pod>) -> Option<&'a Arc<Pod>> {
        match self {
            Self::Api => Some(pod),
            Self::File { mirror, .. } => mirror.as_ref(),
        }
    }
}

/// What a worker is doing. It does one thing at a time.
#[derive(Clone, Debug, PartialEq)]
pub enum Activity {
    Idle,
    Mounting,
    Sandbox,
    Container(usize, Step),
    /// Waiting for containers to stop before they are restarted.
    Stopping,
    /// Waiting for the next relist of the runtime before containers are stopped.
    AwaitingRelist,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// Its image is being pulled.
    Pulling(PullId),
    /// The pull secrets are being read.
    ReadingPullSecrets,
    /// An object that the container refers to is being read.
    ReadingObjects,
    Creating,
    Starting(ContainerId),
    Hook(HookRun),
    /// The postStart hook failed, and the container is being stopped.
    StoppingAfterHook,
}

/// Why the kubelet ends a Pod that nobody deleted. Becomes `status.reason` and `status.message`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Termination {
    /// `Evicted`, `DeadlineExceeded`, `OutOfcpu`…
    pub reason: Arc<str>,
    pub message: Arc<str>,
    /// In seconds. The Pod's own grace period if `None`.
    pub grace: Option<u64>,
    /// Whether the Pod gets the condition `DisruptionTarget`.
    pub is_disruption: bool,
    /// Whether the Pod was rejected at admission.
    pub is_rejection: bool,
}

/// The workers of a kubelet. Checkpoints share those that have not changed.
pub type Workers = VecMap<PodNumber, Arc<PodWorker>>;

/// The worker of one Pod.
#[derive(Clone, Debug)]
pub struct PodWorker {
    pub number: PodNumber,
    /// The Pod as last read, but with the resources that are allocated to it.
    pub pod: Arc<Pod>,
    /// A pending change of its resources.
    pub resize: Resize,
    /// The sum of its allocated requests.
    pub requests: Resources,
    /// Saves the eviction manager from reading every spec every ten seconds.
    pub has_storage_limits: bool,
    pub source: Source,
    pub stage: Stage,
    /// The Pod does not exist in the API any more.
    pub is_gone: bool,
    /// When the kubelet first saw the Pod: `status.startTime`.
    pub seen_at: SimTime,
    pub sandbox: Option<PodSandbox>,
    /// Stopped sandboxes. Their logs are kept until the Pod is gone.
    pub old_sandboxes: Vec<SandboxId>,
    /// Stays in the status after the sandbox is gone.
    pub last_ip: Option<std::net::IpAddr>,
    /// Init containers, then app containers, then ephemeral ones.
    pub slots: Vec<ContainerSlot>,
    pub volumes: PodVolumes,
    pub activity: Activity,
    /// The containers that this sync still has to start, as indexes of `slots`.
    pub to_start: VecDeque<usize>,
    /// Something has changed during this sync, so another one follows.
    pub sync_again: bool,
    /// When to sync again after an error.
    pub retry_after: Option<SimDuration>,
    pub sync_at: Option<SimTime>,
    /// When the current activity is finished.
    pub step_at: Option<SimTime>,
    /// When to compute the status again without a sync.
    pub refresh_at: Option<SimTime>,
    pub termination: Option<Termination>,
    /// When to report that an evicted Pod has not ended in time.
    pub kill_timeout_at: Option<SimTime>,
    /// The current grace period of its termination, in seconds.
    pub grace: Option<u64>,
    pub report: StatusReport,
    /// The cause of the current state, for the trace.
    pub cause: CauseId,
}

impl PodWorker {
    #[must_use]
    pub fn new(
        number: PodNumber,
        pod: Arc<Pod>,
        source: Source,
        now: SimTime,
        cause: CauseId,
    ) -> Self {
        let (pod, resize) = resize::restore_allocated(ephemeral::merged(pod));
        // After a restart of the kubelet, the reported start time stays.
        let seen_at = pod.status.start_time().map_or(now, |at| podlab_model::time::sim_time(at.0));

        Self {
            number,
            slots: ContainerSlot::of(&pod),
            report: StatusReport {
                status: Arc::clone(&pod.status),
                final_phase: PodPhase::parse(pod.phase()).filter(|phase| phase.is_final()),
                ..StatusReport::default()
            },
            last_ip: pod.ip().parse().ok(),
            requests: pod_requests(&pod.spec),
            has_storage_limits: local_storage::has_limits(&pod.spec),
            pod,
            resize,
            source,
            stage: Stage::Sync,
            is_gone: false,
            seen_at,
            sandbox: None,
            old_sandboxes: Vec::new(),
            volumes: PodVolumes::default(),
            activity: Activity::Idle,
            to_start: VecDeque::new(),
            sync_again: false,
            retry_after: None,
            sync_at: None,
            step_at: None,
            refresh_at: None,
            termination: None,
            kill_timeout_at: None,
            grace: None,
            cause,
        }
    }

    /// Whether the API server has been told that the Pod has ended. Then its resources are free,
    /// even if it is still being cleaned up. Source: `filterOutInactivePods`.
    #[must_use]
    pub(crate) fn has_released_resources(&self) -> bool {
        // The status is final only if `final_phase` is set, which is cheaper to read.
        let reported = || PodPhase::parse(self.report.status.phase());
        self.stage == Stage::Terminated
            || (self.report.final_phase.is_some() && reported().is_some_and(PodPhase::is_final))
    }

    /// Whether its containers and its sandbox have been stopped for good.
    pub(crate) fn has_stopped(&self) -> bool {
        self.stage != Stage::Sync && self.sandbox.is_none()
    }

    /// `pods/default/web`, as in the trace.
    #[must_use]
    pub fn path(&self) -> TracePath<'_> {
        TracePath::of(&self.pod)
    }

    /// `pods/default/web/app`, as in the trace.
    #[must_use]
    pub(crate) fn container_path(&self, slot: usize) -> TracePath<'_> {
        self.slots[slot].trace_path(&self.pod)
    }

    #[must_use]
    pub fn is_host_network(&self) -> bool {
        self.pod.spec.host_network == Some(true)
    }

    #[must_use]
    pub(crate) fn has_running(&self, machine: &Machine) -> bool {
        self.slots.iter().any(|slot| slot.is_running(machine))
    }

    /// The Pod in the API: the mirror Pod if this is a static Pod.
    #[must_use]
    pub fn api_pod(&self) -> Option<&Arc<Pod>> {
        self.source.api_pod(&self.pod)
    }

    /// Does what the stage calls for. A sync that is under way is finished first.
    pub fn sync(&mut self, scope: &mut Scope<'_, '_>) {
        match self.stage {
            Stage::Sync if self.activity != Activity::Idle => {
                self.sync_again = true;
                // A Pod may wait for its volumes for ever.
                if self.activity == Activity::Mounting {
                    self.check_deadline(scope);
                }
            }
            Stage::Sync => self.sync_pod(scope),
            Stage::Terminating => self.sync_terminating(scope),
            Stage::Terminated => self.sync_terminated(scope),
        }
    }

    /// Ends a sync, and schedules the next one if necessary.
    pub(crate) fn finish_sync(&mut self, scope: &mut Scope<'_, '_>) {
        self.activity = Activity::Idle;
        self.to_start.clear();
        // Its termination may have been waiting for a postStart hook.
        if self.is_gone || self.termination.is_some() || self.pod.metadata.is_terminating() {
            self.activity = Activity::AwaitingRelist;
            return self.terminate(scope);
        }

        if std::mem::take(&mut self.sync_again) {
            // The next sync waits for another relist.
            scope.shared.pleg.mark(self.number, scope.ctx);
        }
        self.timers().schedule_retry(scope);
    }

    /// Takes the steps whose delay is skipped. They have no timer.
    pub(crate) fn take_immediate_steps(&mut self, scope: &mut Scope<'_, '_>) {
        let is_skipped = scope.ctx.tuning().start_step.is_skipped();
        while is_skipped && take_if_due(&mut self.step_at, scope.now()) {
            self.step_done(scope);
        }
    }

    /// Does everything that is due.
    pub(crate) fn on_wake(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();

        if take_if_due(&mut self.report.retry_at, now) {
            self.status_manager().send(scope);
        }
        if take_if_due(&mut self.step_at, now) {
            self.step_done(scope);
        }

        self.process_due_volumes(scope);
        self.killer().process_due(scope);
        self.grace_period().check_kill_timeout(scope);

        if take_if_due(&mut self.refresh_at, now) && self.stage == Stage::Sync {
            self.publish(scope);
        }
        if take_if_due(&mut self.sync_at, now) {
            self.sync(scope);
        }
    }

    /// The current activity is finished.
    fn step_done(&mut self, scope: &mut Scope<'_, '_>) {
        match (self.stage, self.activity.clone()) {
            (Stage::Sync, Activity::Mounting) => self.try_mount(scope),
            (Stage::Sync, Activity::Sandbox) => self.make_sandbox(scope),
            (Stage::Sync, Activity::Container(slot, Step::Creating)) => {
                self.create_container(slot, scope)
            }
            (Stage::Sync, Activity::Container(slot, Step::Starting(id))) => {
                self.start_process(slot, id, scope)
            }
            (Stage::Sync, Activity::Container(slot, Step::Hook(HookRun::Sleep))) => {
                self.post_start_done(slot, scope)
            }
            (Stage::Terminating, _) => self.tear_down_sandbox(scope),
            (Stage::Terminated, _) => self.unmount_and_delete(scope),
            _ => {}
        }
    }

    /// Computes the status, and sends it if it has changed.
    pub(crate) fn publish(&mut self, scope: &mut Scope<'_, '_>) {
        if first_status::hold_back(self, scope) {
            return;
        }

        let (status, final_phase) = StatusGenerator::new(self, scope.machine).generate(scope);
        self.report.final_phase = final_phase;

        // Probes wait for a status that shows their container as running.
        if self.status_manager().set(status, scope) && self.stage == Stage::Sync {
            for slot in 0..self.slots.len() {
                self.prober(slot).trigger(scope);
            }
        }
    }
}
