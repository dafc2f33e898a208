//! Schedules the probes of one container, and counts their results against the thresholds.
//!
//! Models `pkg/kubelet/prober/worker.go`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::{CauseVerb, EventType, Timer};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::SocketOutcome;
use podlab_machine::{Machine, MachineEventKind, SocketId};
use podlab_model::core::ContainerStatus;
use podlab_model::pod_status::State;
use podlab_model::{LazyPodStatus, Pod};

use super::control_plane::{self, Reply};
use super::redirect::{REDIRECTS_MAX, Redirect};
use super::target::Target;
use super::{
    Attempt, NOT_READY_ANNOTATION, ProbeKind, ProbeResult, ProbeWorker, is_forced_not_ready,
    result, scheme, seconds, timer_number,
};
use crate::container::slot::{ContainerSlot, Role};
use crate::pod::restart_policy;
use crate::pod::sandbox::PodSandbox;
use crate::shared::{PodNumber, Requester, Scope, purpose};

/// A container keeps its readiness over a restart of the kubelet if it is older than this. Source:
/// `kubeletRestartGracePeriod` in `prober_manager.go`.
const RESTART_GRACE: SimDuration = SimDuration::from_secs(10);

/// What the probes of a container have changed.
#[must_use]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Unchanged,
    /// The startup probe has passed.
    Started,
    ReadinessChanged,
    /// The container must be restarted, for its [`ContainerSlot::restart_reason`].
    Unhealthy,
}

/// Probes one container. The state of its probes is in [`ContainerSlot::probes`].
pub(crate) struct Prober<'a> {
    pub(crate) number: PodNumber,
    pub(crate) pod: &'a Arc<Pod>,
    /// The position of `slot` in its Pod.
    pub(crate) index: usize,
    pub(crate) slot: &'a mut ContainerSlot,
    pub(crate) sandbox: Option<PodSandbox>,
    pub(crate) pod_ip: Option<IpAddr>,
    pub(crate) reported: &'a LazyPodStatus,
    pub(crate) is_terminating: bool,
}

impl<'a> Prober<'a> {
    /// Begins to probe a container that has just started.
    pub(crate) fn start(&mut self, scope: &mut Scope<'_, '_>) {
        let spec = self.slot.spec(self.pod);
        let pod = self.pod;
        let node = scope.shared.config.address;
        let kinds = ProbeKind::ALL.into_iter().filter(|kind| kind.probe(spec).is_some());
        self.slot.probes = kinds.map(ProbeWorker::new).collect();

        // A probe that the container does not have counts as passed.
        let is_presumed = scope.shared.control_plane.take_presumption(spec, pod);
        let has_passed = |kind: ProbeKind| {
            let reply = |probe| control_plane::reply(probe, spec, pod, node);
            kind.probe(spec).is_none_or(|probe| is_presumed && reply(probe) == Some(Reply::Healthy))
        };
        self.slot.is_started = has_passed(ProbeKind::Startup);
        self.slot.is_ready = has_passed(ProbeKind::Readiness);

        // Liveness and readiness probes wait for the startup probe.
        for kind in ProbeKind::ALL.into_iter().filter(|kind| !has_passed(*kind)) {
            if self.slot.is_started || kind == ProbeKind::Startup {
                self.schedule_first(kind, scope);
            }
        }
    }

    /// Begins to probe a container that has outlived the previous kubelet. The last status holds
    /// until a probe says otherwise. Source: `isContainerStarted`, `setReadyStateOnKubeletRestart`.
    pub(crate) fn adopt(&mut self, scope: &mut Scope<'_, '_>) {
        self.start(scope);

        let instance = self.slot.current.map(|id| format!("containerd://{id}"));
        let had_started = self
            .reported_status()
            .is_some_and(|status| status.container_id == instance && status.started == Some(true));
        let started_at = self.started_at(scope.machine);
        if had_started && started_at.is_some_and(|at| at + RESTART_GRACE < scope.now()) {
            // The sync that follows reports both.
            _ = self.set_started(scope);
            self.slot.is_ready |= self.reported.holds("Ready");
        }
    }

    /// Schedules the probes of a component of the control plane that have been resting.
    pub(crate) fn resume(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.slot.is_started || self.slot.restart_reason.is_some() {
            return;
        }

        for kind in [ProbeKind::Liveness, ProbeKind::Readiness] {
            if self.worker(kind).is_some_and(|worker| worker.next_at.is_none()) {
                self.schedule_first(kind, scope);
            }
        }
    }

    /// Stops the probes of a container that has ended.
    pub(crate) fn stop(&mut self, scope: &mut Scope<'_, '_>) {
        for worker in std::mem::take(&mut self.slot.probes) {
            if let Some(Attempt::Socket(socket, _)) = worker.attempt {
                close(socket, scope);
            }
        }
    }

    /// Fails the running attempt if its connection has timed out.
    pub(crate) fn check_timeout(&mut self, kind: ProbeKind, scope: &mut Scope<'_, '_>) -> Verdict {
        if let Some(Attempt::Socket(socket, until)) =
            self.worker(kind).and_then(|worker| worker.attempt)
            && until <= scope.now()
            && let Some(target) = self.target(kind)
        {
            close(socket, scope);
            return self.on_result(kind, ProbeResult::Failure(target.timeout_text()), scope);
        }
        Verdict::Unchanged
    }

    /// Begins an attempt if one is due, and schedules the next.
    pub(crate) fn run_if_due(&mut self, kind: ProbeKind, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let Some(worker) = self.worker(kind).copied() else { return };
        // A terminating container is not restarted any more, but it can still become unready.
        let is_wanted = !self.is_terminating || kind == ProbeKind::Readiness;
        let Some(due_at) = worker.next_at.filter(|at| is_wanted && *at <= now) else { return };
        // One tick waits for the end of the previous attempt, as with Go's ticker.
        let Some(target) = self.target(kind).filter(|_| worker.attempt.is_none()) else { return };

        let period = seconds(target.probe.period_seconds, 10).as_micros().max(1);
        let wait = period - now.since(due_at).as_micros() % period;
        self.schedule(kind, now + SimDuration::from_micros(wait), scope);

        if self.slot.is_running(scope.machine) && self.is_reported_running() {
            self.run(kind, target, scope);
        }
    }

    /// Runs new startup and readiness probes at once when the status has changed. Source:
    /// `prober_manager.go`, `UpdatePodStatus`.
    pub(crate) fn trigger(&mut self, scope: &mut Scope<'_, '_>) {
        if self.slot.probes.is_empty() || !self.slot.is_running(scope.machine) {
            return;
        }

        for kind in [ProbeKind::Startup, ProbeKind::Readiness] {
            let Some(target) = self.target(kind) else { continue };
            let delay = seconds(target.probe.initial_delay_seconds, 0);
            let begins_at = self.started_at(scope.machine).unwrap_or_default() + delay;
            let is_new = self.worker(kind).is_some_and(|worker| worker.is_new());
            if is_new && begins_at <= scope.now() && self.is_reported_running() {
                self.run(kind, target, scope);
            }
        }
    }

    /// Something has happened to the command or connection of an attempt.
    pub(crate) fn on_event(
        &mut self,
        kind: ProbeKind,
        event: &MachineEventKind,
        scope: &mut Scope<'_, '_>,
    ) -> Verdict {
        let Some(target) = self.target(kind) else { return Verdict::Unchanged };
        if let MachineEventKind::SocketDone { socket, outcome, .. } = event
            && let previous = scope.shared.redirects.remove(socket)
            && let SocketOutcome::Answered(response) = outcome
        {
            // A redirect may have led to the other scheme.
            if previous.is_none()
                && let Some(failure) = scheme::mismatch(target, response, self.pod, scope.machine)
            {
                return self.on_result(kind, failure, scope);
            }
            if let Some(redirect) = Redirect::of(response, target, previous) {
                return self.follow(kind, target, redirect, scope);
            }
        }
        let Some(result) = result::of_event(target, event) else { return Verdict::Unchanged };

        // The container of a component only stands for it, and does not answer itself.
        let spec = self.slot.spec(self.pod);
        let node = scope.shared.config.address;
        let answer = match control_plane::reply(target.probe, spec, self.pod, node) {
            Some(Reply::Healthy) => scope.shared.control_plane.answer(target.probe, spec),
            Some(Reply::Status(status)) => Some(control_plane::bad_status(status)),
            Some(Reply::OtherPort(_)) | None => None,
        };
        let is_healthy_component = answer == Some(ProbeResult::Success);
        let verdict = self.on_result(kind, answer.unwrap_or(result), scope);

        // It would pass again and again, so it rests until the component's health changes.
        let has_counted = kind != ProbeKind::Readiness || self.slot.is_ready;
        if is_healthy_component
            && has_counted
            && let Some(worker) = self.worker(kind)
        {
            worker.next_at = None;
        }
        verdict
    }

    /// Continues the running attempt at another path, within the same timeout.
    fn follow(
        &mut self,
        kind: ProbeKind,
        target: Target<'_>,
        redirect: Redirect,
        scope: &mut Scope<'_, '_>,
    ) -> Verdict {
        let requester = Requester::Probe(self.number, self.index, kind);
        let Some(sandbox) = self.sandbox else { return Verdict::Unchanged };
        let Some(worker) = self.worker(kind) else { return Verdict::Unchanged };
        let Some(Attempt::Socket(_, until)) = worker.attempt else { return Verdict::Unchanged };

        worker.redirects += 1;
        if worker.redirects == REDIRECTS_MAX {
            let location = redirect.location;
            let text = format!("Get \"{location}\": stopped after {REDIRECTS_MAX} redirects");
            return self.on_result(kind, ProbeResult::Failure(text), scope);
        }

        if let Some(socket) = target.follow(&redirect, sandbox, scope) {
            scope.shared.redirects.insert(socket, redirect);
            scope.shared.owners.sockets.insert(socket, requester);
            worker.attempt = Some(Attempt::Socket(socket, until));
        }
        Verdict::Unchanged
    }

    /// Ends the running attempt.
    pub(crate) fn on_result(
        &mut self,
        kind: ProbeKind,
        result: ProbeResult,
        scope: &mut Scope<'_, '_>,
    ) -> Verdict {
        let Some(Target { probe, .. }) = self.target(kind) else { return Verdict::Unchanged };
        let Some(position) = self.slot.probes.iter().position(|worker| worker.kind == kind) else {
            return Verdict::Unchanged;
        };
        self.slot.probes[position].attempt = None;

        let result = if kind == ProbeKind::Readiness && is_forced_not_ready(self.pod) {
            ProbeResult::Failure(format!("injected by the annotation {NOT_READY_ANNOTATION}"))
        } else {
            result
        };
        self.write_event(kind, &result, scope);
        let (is_good, threshold) = match result {
            ProbeResult::Success | ProbeResult::Warning(_) => {
                (true, probe.success_threshold.unwrap_or(1))
            }
            ProbeResult::Failure(_) => (false, probe.failure_threshold.unwrap_or(3)),
            ProbeResult::Unknown(_) => return Verdict::Unchanged,
        };
        let run = self.slot.probes[position].count(is_good);
        // A result counts only after `successThreshold` or `failureThreshold` equal ones in a row.
        if run < threshold {
            return Verdict::Unchanged;
        }

        match (kind, is_good) {
            (ProbeKind::Startup, true) => self.set_started(scope),
            (ProbeKind::Liveness, true) => Verdict::Unchanged,
            (ProbeKind::Readiness, _) => self.set_ready(is_good, scope),
            (ProbeKind::Startup | ProbeKind::Liveness, false) => {
                let text = format!("{} probe failed {run} times in a row", kind.as_str());
                let (verb, object) =
                    (CauseVerb::ProbeFailed.as_str(), self.slot.trace_path(self.pod));
                scope.ctx.record_with(verb, object.into(), text.into(), kind);
                self.set_unhealthy(kind, probe.termination_grace_period_seconds)
            }
        }
    }

    fn run(&mut self, kind: ProbeKind, target: Target<'_>, scope: &mut Scope<'_, '_>) {
        let (Some(sandbox), Some(instance)) = (self.sandbox, self.slot.current) else { return };
        let attempt = match target.begin(instance, sandbox, scope) {
            Ok(Some(attempt)) => attempt,
            Ok(None) => return,
            Err(error) => return self.write_event(kind, &ProbeResult::Unknown(error), scope),
        };

        // The runtime times a command out; for a connection the prober needs a timer of its own.
        let requester = Requester::Probe(self.number, self.index, kind);
        match attempt {
            Attempt::Exec(exec) => {
                scope.shared.owners.execs.insert(exec, requester);
            }
            Attempt::Socket(socket, _) => {
                scope.shared.owners.sockets.insert(socket, requester);
                scope.ctx.timer(target.timeout(), self.timer(kind));
            }
        }

        if let Some(worker) = self.worker(kind) {
            worker.attempt = Some(attempt);
            worker.redirects = 0;
        }
    }

    fn write_event(&self, kind: ProbeKind, result: &ProbeResult, scope: &mut Scope<'_, '_>) {
        let (reason, what, text) = match result {
            ProbeResult::Success => return,
            ProbeResult::Warning(output) => ("ProbeWarning", "warning", output),
            ProbeResult::Failure(output) => ("Unhealthy", "failed", output),
            ProbeResult::Unknown(error) => {
                ("Unhealthy", "errored and resulted in unknown state", error)
            }
        };
        let message = format!("{} probe {what}: {text}", kind.as_str());
        scope.container_event(self.pod, self.slot, EventType::Warning, reason, message);
    }

    /// Ends the startup probe, and begins the other two.
    fn set_started(&mut self, scope: &mut Scope<'_, '_>) -> Verdict {
        if self.slot.is_started {
            return Verdict::Unchanged;
        }

        self.slot.is_started = true;
        if let Some(worker) = self.worker(ProbeKind::Startup) {
            worker.next_at = None;
        }
        for kind in [ProbeKind::Liveness, ProbeKind::Readiness] {
            self.schedule_first(kind, scope);
        }
        Verdict::Started
    }

    fn set_ready(&mut self, is_ready: bool, scope: &mut Scope<'_, '_>) -> Verdict {
        if self.slot.is_ready == is_ready {
            return Verdict::Unchanged;
        }

        self.slot.is_ready = is_ready;
        let text = if is_ready { "readiness probe passes" } else { "readiness probe fails" };
        scope.ctx.record("readiness changed", self.slot.trace_path(self.pod), text);
        Verdict::ReadinessChanged
    }

    /// Marks the container for a restart, with the grace period of the probe if it sets one.
    fn set_unhealthy(&mut self, kind: ProbeKind, grace: Option<i64>) -> Verdict {
        if self.is_terminating || self.slot.kill.is_some() || self.slot.restart_reason.is_some() {
            return Verdict::Unchanged;
        }

        // The container can still become unready while it is being stopped.
        if let Some(worker) = self.worker(kind) {
            worker.next_at = None;
        }

        let spec = self.slot.spec(self.pod);
        let name = &spec.name;
        let probe = kind.as_str().to_lowercase();
        let message = match (self.slot.role, restart_policy::policy(self.pod, spec)) {
            (Role::App, "Never") => format!("Container {name} failed {probe} probe"),
            (Role::App, _) => format!("Container {name} failed {probe} probe, will be restarted"),
            _ => format!("Init container {name} failed {probe} probe"),
        };
        self.slot.restart_reason = Some(message.into());
        self.slot.restart_grace = grace.map(|grace| grace.max(1) as u64);
        Verdict::Unhealthy
    }

    /// Schedules the first attempt. The initial delay counts from the start of the container.
    fn schedule_first(&mut self, kind: ProbeKind, scope: &mut Scope<'_, '_>) {
        let Some(target) = self.target(kind) else { return };
        let delay = seconds(target.probe.initial_delay_seconds, 0);
        let at = self.started_at(scope.machine).unwrap_or(scope.now()) + delay;
        self.schedule(kind, at.max(scope.now()), scope);
    }

    fn schedule(&mut self, kind: ProbeKind, at: SimTime, scope: &mut Scope<'_, '_>) {
        if let Some(worker) = self.worker(kind) {
            worker.next_at = Some(at);
            scope.ctx.timer(at.since(scope.now()), self.timer(kind));
        }
    }

    /// Whether the reported status shows the container as running. Probes wait for that.
    fn is_reported_running(&self) -> bool {
        if let Some(compact) = self.reported.compact() {
            let container = compact.containers.get(self.index);
            return container
                .is_some_and(|container| matches!(container.state, State::Running { .. }));
        }

        // After a restart of the kubelet, the status is the one that it has read from the API.
        let state = self.reported_status().and_then(|status| status.state.as_ref());
        state.is_some_and(|state| state.running.is_some())
    }

    fn reported_status(&self) -> Option<&'a ContainerStatus> {
        let name = &self.slot.spec(self.pod).name;
        let status = self.reported.expanded();
        let inits = status.init_container_statuses.iter().flatten();
        status.container_statuses.iter().flatten().chain(inits).find(|status| status.name == *name)
    }

    fn started_at(&self, machine: &Machine) -> Option<SimTime> {
        self.slot.status(machine)?.started_at
    }

    fn timer(&self, kind: ProbeKind) -> Timer {
        Timer::new(purpose::PROBE, timer_number(self.number, self.index, kind))
    }

    fn target(&self, kind: ProbeKind) -> Option<Target<'a>> {
        Target::new(kind, self.slot.spec(self.pod), self.pod_ip)
    }

    fn worker(&mut self, kind: ProbeKind) -> Option<&mut ProbeWorker> {
        self.slot.probes.iter_mut().find(|worker| worker.kind == kind)
    }
}

fn close(socket: SocketId, scope: &mut Scope<'_, '_>) {
    scope.machine.close_socket(scope.ctx.now, socket);
    scope.shared.owners.sockets.remove(&socket);
    scope.shared.redirects.remove(&socket);
}
