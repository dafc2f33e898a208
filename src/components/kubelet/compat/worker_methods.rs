//! Methods of [`PodWorker`] whose work is now done by the parts that it lends its state to.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::{ContainerConfig, ContainerId, MachineEventKind, Mount, SandboxId};
use podlab_model::core::{Container, LifecycleHandler};
use podlab_model::{LazyPodStatus, PodPhase};

use crate::container::config::ConfigError;
use crate::container::environment::{Environment, Variables};
use crate::container::hook::{Hook, HookResult, HookRun};
use crate::container::kill::{KillPhase, MINIMUM_GRACE};
use crate::container::launcher::StartFailure;
use crate::pod::worker::{Activity, PodWorker, Stage, Step};
use crate::probe::result::of_event;
use crate::probe::target::Target;
use crate::probe::{ProbeKind, ProbeResult};
use crate::shared::{Requester, Scope};
use crate::status::generator::StatusGenerator;
use crate::volume::mounts::Mounter;

fn target(worker: &PodWorker, slot: usize, kind: ProbeKind) -> Option<Target<'_>> {
    Target::new(kind, worker.slots[slot].spec(&worker.pod), worker.last_ip)
}

/// The result of a probe, if the event ends it.
#[must_use]
pub fn interpret(
    worker: &PodWorker,
    slot: usize,
    kind: ProbeKind,
    event: &MachineEventKind,
) -> Option<ProbeResult> {
    of_event(target(worker, slot, kind)?, event)
}

/// The environment of a container at this moment.
///
/// # Errors
/// If an object or key is missing, or an object has not been read yet.
pub fn container_variables(
    worker: &PodWorker,
    spec: &Container,
    scope: &mut Scope<'_, '_>,
) -> Result<Variables, ConfigError> {
    let pod = &worker.pod;
    Environment { number: worker.number, pod, pod_ip: worker.last_ip, container: spec }
        .resolve(scope)
}

impl PodWorker {
    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn retry(&mut self, scope: &mut Scope<'_, '_>) {
        self.timers().retry(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn retry_within(&mut self, span: SimDuration) {
        self.timers().retry_within(span);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn sync_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        self.timers().sync_after(span, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn step_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        let is_hook = matches!(self.activity, Activity::Container(_, Step::Hook(_)));
        if self.stage == Stage::Sync && !is_hook {
            self.timers().start_step_after(span, scope);
        } else {
            self.timers().step_after(span, scope);
        }
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn refresh_after(&mut self, span: SimDuration, scope: &mut Scope<'_, '_>) {
        self.timers().refresh_after(span, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn set_sandbox(&mut self, id: SandboxId, ip: IpAddr, scope: &mut Scope<'_, '_>) {
        self.sandboxes().set(id, ip, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn drop_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        self.sandboxes().stop(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn check_kill_timeout(&mut self, scope: &mut Scope<'_, '_>) {
        self.grace_period().check_kill_timeout(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn record_start_failure(
        &mut self,
        slot: usize,
        reason: &'static str,
        message: &str,
        scope: &mut Scope<'_, '_>,
    ) {
        self.launcher(slot).on_failed(StartFailure { reason, message: message.to_owned() }, scope);
        self.timers().retry(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn drop_dead_containers(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in 0..self.slots.len() {
            self.launcher(slot).remove_previous(scope);
        }
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn note_not_modelled(&mut self, id: ContainerId, note: &str, scope: &mut Scope<'_, '_>) {
        crate::dispatch::note_not_modelled(self, id, note, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    #[must_use]
    pub fn spec_grace(&self) -> u64 {
        crate::pod::grace::of_spec(&self.pod)
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    #[must_use]
    pub fn full_name(&self) -> String {
        crate::trace_path::full_name(&self.pod)
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn begin_kill(
        &mut self,
        slot: usize,
        message: &str,
        grace: u64,
        scope: &mut Scope<'_, '_>,
    ) {
        self.killer().begin(slot, message, grace, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn pre_stop_ended(
        &mut self,
        slot: usize,
        run: HookRun,
        result: HookResult,
        scope: &mut Scope<'_, '_>,
    ) {
        self.killer().on_pre_stop(slot, run, &result, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn process_due_kills(&mut self, scope: &mut Scope<'_, '_>) {
        self.killer().process_due(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn shorten_kill(&mut self, slot: usize, grace: u64, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let Some(kill) = &mut self.slots[slot].kill else { return };
        let ends_at = now + SimDuration::from_secs(grace.max(MINIMUM_GRACE));

        match &mut kill.phase {
            KillPhase::Hook(_, until) => *until = (*until).min(now + SimDuration::from_secs(grace)),
            KillPhase::Signalled(at) => *at = (*at).min(ends_at),
            KillPhase::WaitingForOthers | KillPhase::Killed => {}
        }
        let spent = now.since(kill.began_at).as_secs();
        kill.grace = kill.grace.min(spent.saturating_add(grace));

        // A hook ends with the new grace period, and SIGKILL may come a little later.
        scope.wake(self.number, now + SimDuration::from_secs(grace));
        scope.wake(self.number, ends_at);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn signal_waiting_sidecars(&mut self, scope: &mut Scope<'_, '_>) {
        self.killer().signal_waiting_sidecars(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn set_waiting_reason(
        &mut self,
        slot: usize,
        reason: &'static str,
        message: impl Into<Arc<str>>,
    ) {
        self.slots[slot].set_waiting(reason, message);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn begin_hook(
        &mut self,
        slot: usize,
        handler: &LifecycleHandler,
        scope: &mut Scope<'_, '_>,
    ) -> Option<HookRun> {
        let state = &self.slots[slot];
        let hook = Hook { handler, container: state.spec(&self.pod) };
        hook.begin(Requester::Hook(self.number, slot), state.current, self.sandbox, scope)
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn start_probes(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        self.prober(slot).start(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn stop_probes(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        self.prober(slot).stop(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn trigger_probes(&mut self, scope: &mut Scope<'_, '_>) {
        for slot in 0..self.slots.len() {
            self.prober(slot).trigger(scope);
        }
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn keep_only_readiness_probes(&mut self) {
        for slot in &mut self.slots {
            slot.probes.retain(|worker| worker.kind == ProbeKind::Readiness);
        }
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn on_probe_result(
        &mut self,
        slot: usize,
        kind: ProbeKind,
        result: ProbeResult,
        scope: &mut Scope<'_, '_>,
    ) {
        let verdict = self.prober(slot).on_result(kind, result, scope);
        self.on_probe_verdict(slot, verdict, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn probe_address(&self, slot: usize, kind: ProbeKind) -> String {
        target(self, slot, kind).map(Target::address).unwrap_or_default()
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn probe_url(&self, slot: usize, kind: ProbeKind) -> String {
        target(self, slot, kind).map(Target::url).unwrap_or_default()
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn probe_command(&self, slot: usize, kind: ProbeKind) -> (String, SimDuration) {
        let target = target(self, slot, kind);
        target.map_or((String::new(), SimDuration::from_secs(1)), |it| (it.command(), it.timeout()))
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn refresh_volumes(&mut self, scope: &mut Scope<'_, '_>) {
        self.volume_manager().schedule_refresh(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn refresh_downward(&mut self, scope: &mut Scope<'_, '_>) {
        self.volume_manager().refresh_downward(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn unmount(&mut self, scope: &mut Scope<'_, '_>) {
        self.volume_manager().unmount(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn container_config(
        &mut self,
        slot: usize,
        scope: &mut Scope<'_, '_>,
    ) -> Result<ContainerConfig, ConfigError> {
        self.config_builder().build(slot, scope)
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn mounts(
        &mut self,
        spec: &Container,
        attempt: u32,
        env: &Variables,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Vec<Mount>, ConfigError> {
        let volumes = &mut self.volumes;
        Mounter { pod: &self.pod, container: spec, attempt, env, volumes }.mounts(scope)
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn send_status(&mut self, scope: &mut Scope<'_, '_>) {
        self.status_manager().send(scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn reconcile_readiness(&mut self, scope: &mut Scope<'_, '_>) {
        let in_api = Arc::clone(&self.pod.status);
        self.status_manager().reconcile_readiness(&in_api, scope);
    }

    #[deprecated(note = "a step that the worker takes by itself")]
    pub fn compute_status(&self, scope: &Scope<'_, '_>) -> (LazyPodStatus, Option<PodPhase>) {
        StatusGenerator::new(self, scope.machine).generate(scope)
    }
}
