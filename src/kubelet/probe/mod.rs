//! Startup, liveness and readiness probes: schedules them, runs them, and reacts to their results.
//!
//! Models `pkg/kubelet/prober/worker.go` and `pkg/probe/`.

pub mod result;
pub(crate) mod target;

use std::sync::Arc;

use podlab_client::{EventType, Timer};
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::{ExecConfig, ExecId, HttpRequest, SocketId};
use podlab_model::core::{Container, Probe};
use podlab_model::metav1::IntOrString;
use podlab_model::pod_status::State;

use crate::container::hook::port_number;
use crate::container::slot::Role;
use crate::pod::restart_policy;
use crate::pod::worker::{PodWorker, Stage};
use crate::shared::{Requester, Scope, purpose};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProbeKind {
    /// The other probes begin after its first success.
    Startup,
    /// A failure restarts the container.
    Liveness,
    /// Decides whether the Pod receives traffic.
    Readiness,
}

impl ProbeKind {
    pub const ALL: [Self; 3] = [Self::Startup, Self::Liveness, Self::Readiness];

    /// As in events: `Liveness probe failed`.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Startup => "Startup",
            Self::Liveness => "Liveness",
            Self::Readiness => "Readiness",
        }
    }

    pub(crate) fn probe(self, container: &Container) -> Option<&Probe> {
        match self {
            Self::Startup => container.startup_probe.as_ref(),
            Self::Liveness => container.liveness_probe.as_ref(),
            Self::Readiness => container.readiness_probe.as_ref(),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Attempt {
    Exec(ExecId),
    /// A connection, with the end of its timeout.
    Socket(SocketId, SimTime),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProbeWorker {
    pub kind: ProbeKind,
    /// `None` while the container does not run, or if the probe is finished.
    pub next_at: Option<SimTime>,
    pub attempt: Option<Attempt>,
    /// The last result, and how often in a row it was the same.
    last_result: Option<bool>,
    result_run: i32,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProbeResult {
    Success,
    /// Success with a warning, which becomes an event.
    Warning(String),
    /// With the output of the probe.
    Failure(String),
    /// The probe could not run. The result does not count.
    Unknown(String),
}

impl PodWorker {
    pub fn start_probes(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        let pod = Arc::clone(&self.pod);
        let spec = self.slots[slot].spec(&pod);
        let present: Vec<ProbeKind> =
            ProbeKind::ALL.into_iter().filter(|kind| kind.probe(spec).is_some()).collect();
        let workers = present.iter().map(|kind| ProbeWorker {
            kind: *kind,
            next_at: None,
            attempt: None,
            last_result: None,
            result_run: 0,
        });
        self.slots[slot].probes = workers.collect();

        self.slots[slot].is_started = !present.contains(&ProbeKind::Startup);
        self.slots[slot].is_ready = !present.contains(&ProbeKind::Readiness);

        let started = self.slots[slot].is_started;
        for kind in present {
            if started || kind == ProbeKind::Startup {
                self.schedule_first(slot, kind, scope);
            }
        }
    }

    /// Schedules the first attempt, after the initial delay.
    fn schedule_first(&mut self, slot: usize, kind: ProbeKind, scope: &mut Scope<'_, '_>) {
        let pod = Arc::clone(&self.pod);
        let Some(probe) = kind.probe(self.slots[slot].spec(&pod)) else { return };
        let delay = seconds(probe.initial_delay_seconds, 0);
        let started_at =
            self.slots[slot].status(scope.machine).and_then(|status| status.started_at);
        let at = (started_at.unwrap_or(scope.now()) + delay).max(scope.now());
        self.schedule(slot, kind, at, scope);
    }

    fn schedule(&mut self, slot: usize, kind: ProbeKind, at: SimTime, scope: &mut Scope<'_, '_>) {
        if let Some(worker) = self.probe_mut(slot, kind) {
            worker.next_at = Some(at);
            let span = at.since(scope.now());
            scope
                .ctx
                .timer(span, Timer::new(purpose::PROBE, timer_number(self.number, slot, kind)));
        }
    }

    fn probe_mut(&mut self, slot: usize, kind: ProbeKind) -> Option<&mut ProbeWorker> {
        self.slots.get_mut(slot)?.probes.iter_mut().find(|worker| worker.kind == kind)
    }

    /// Ends an attempt that has timed out, or begins the next one.
    pub fn on_probe_timer(&mut self, slot: usize, kind: ProbeKind, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let Some(worker) = self.probe_mut(slot, kind).copied() else { return };
        if let Some(Attempt::Socket(socket, until)) = worker.attempt
            && until <= now
        {
            scope.machine.close_socket(now, socket);
            scope.shared.owners.sockets.remove(&socket);
            let output = self.timeout_text(slot, kind);
            self.on_probe_result(slot, kind, ProbeResult::Failure(output), scope);
        }

        let is_due = self
            .probe_mut(slot, kind)
            .is_some_and(|worker| worker.next_at.is_some_and(|at| at <= now));
        // A terminating container is not restarted any more, but it can still become unready.
        if !is_due || (self.stage != Stage::Sync && kind != ProbeKind::Readiness) {
            return;
        }

        let pod = Arc::clone(&self.pod);
        let Some(probe) = kind.probe(self.slots[slot].spec(&pod)) else { return };
        let period = seconds(probe.period_seconds, 10);
        self.schedule(slot, kind, now + period, scope);

        // A tick is skipped while the previous attempt is still running.
        let is_free = self.probe_mut(slot, kind).is_some_and(|worker| worker.attempt.is_none());
        if is_free && self.slots[slot].is_running(scope.machine) && self.is_reported_running(slot) {
            self.run_probe(slot, kind, probe, scope);
        }
    }

    /// Runs new startup and readiness probes at once when the status has changed. Source:
    /// `prober_manager.go`, `UpdatePodStatus`.
    pub fn trigger_probes(&mut self, scope: &mut Scope<'_, '_>) {
        let pod = Arc::clone(&self.pod);
        for slot in 0..self.slots.len() {
            if self.slots[slot].probes.is_empty() || !self.slots[slot].is_running(scope.machine) {
                continue;
            }
            for kind in [ProbeKind::Startup, ProbeKind::Readiness] {
                let Some(probe) = kind.probe(self.slots[slot].spec(&pod)) else { continue };
                let started_at =
                    self.slots[slot].status(scope.machine).and_then(|status| status.started_at);
                let begins_at =
                    started_at.unwrap_or_default() + seconds(probe.initial_delay_seconds, 0);

                let worker = self.probe_mut(slot, kind).copied();
                let is_new = worker.is_some_and(|one| {
                    one.last_result.is_none() && one.attempt.is_none() && one.next_at.is_some()
                });
                if is_new && begins_at <= scope.now() && self.is_reported_running(slot) {
                    self.run_probe(slot, kind, probe, scope);
                }
            }
        }
    }

    /// Whether the reported status shows the container as running. Probes wait for that.
    fn is_reported_running(&self, slot: usize) -> bool {
        let spec = self.slots[slot].spec(&self.pod);
        let status = &self.report.status;
        if let Some(compact) = status.compact() {
            return compact
                .containers
                .get(slot)
                .is_some_and(|it| matches!(it.state, State::Running { .. }));
        }
        let init = status.init_container_statuses.iter().flatten();
        let mut status = status.container_statuses.iter().flatten().chain(init);
        let status =
            status.find(|status| status.name == spec.name).and_then(|status| status.state.as_ref());
        status.is_some_and(|state| state.running.is_some())
    }

    fn run_probe(
        &mut self,
        slot: usize,
        kind: ProbeKind,
        probe: &Probe,
        scope: &mut Scope<'_, '_>,
    ) {
        let now = scope.now();
        let cause = scope.cause();
        let timeout = seconds(probe.timeout_seconds, 1);
        let (Some(sandbox), Some(container)) = (self.sandbox, self.slots[slot].current) else {
            return;
        };

        let requester = Requester::Probe(self.number, slot, kind);
        let attempt = if let Some(command) = &probe.exec {
            let argv = command.command.clone().unwrap_or_default();
            let config = ExecConfig { argv, timeout: Some(timeout), ..ExecConfig::default() };
            let exec = scope.machine.exec(now, container, config, cause);
            scope.shared.owners.execs.insert(exec, requester);
            Attempt::Exec(exec)
        } else {
            let spec = self.slots[slot].spec(&self.pod);
            let target = probe
                .http_get
                .as_ref()
                .map(|get| &get.port)
                .or(probe.tcp_socket.as_ref().map(|tcp| &tcp.port));
            let asked = probe.grpc.as_ref().map(|grpc| IntOrString::Int(grpc.port));
            let Some(target) = target.cloned().or(asked) else { return };
            let Some(port) = port_number(&target, spec) else {
                self.on_probe_result(slot, kind, ProbeResult::Unknown(port_error(&target)), scope);
                return;
            };

            let socket = match &probe.http_get {
                Some(get) => {
                    let mut request = HttpRequest::get(port, get.path.as_deref().unwrap_or("/"));
                    let headers = get.http_headers.as_deref().unwrap_or_default();
                    request.headers = headers
                        .iter()
                        .map(|header| (header.name.clone(), header.value.clone()))
                        .collect();
                    request.headers.push(("User-Agent".to_owned(), "kube-probe/1.36".to_owned()));
                    request.from = Some(scope.shared.config.address);
                    sandbox.connect(get.host.as_deref(), port, Some(request), scope)
                }
                None if probe.grpc.is_some() => {
                    let service = probe
                        .grpc
                        .as_ref()
                        .and_then(|grpc| grpc.service.clone())
                        .unwrap_or_default();
                    let request = health_request(port, service, scope.shared.config.address);
                    scope.machine.http_request(now, sandbox.id, request, cause)
                }
                None => {
                    let host = probe.tcp_socket.as_ref().and_then(|tcp| tcp.host.as_deref());
                    sandbox.connect(host, port, None, scope)
                }
            };

            scope.shared.owners.sockets.insert(socket, requester);
            scope
                .ctx
                .timer(timeout, Timer::new(purpose::PROBE, timer_number(self.number, slot, kind)));
            Attempt::Socket(socket, now + timeout)
        };

        if let Some(worker) = self.probe_mut(slot, kind) {
            worker.attempt = Some(attempt);
        }
    }

    pub fn on_probe_result(
        &mut self,
        slot: usize,
        kind: ProbeKind,
        result: ProbeResult,
        scope: &mut Scope<'_, '_>,
    ) {
        let pod = Arc::clone(&self.pod);
        let field = self.slots[slot].field_path(&pod);
        let Some(probe) = kind.probe(self.slots[slot].spec(&pod)) else { return };
        let successes = probe.success_threshold.unwrap_or(1);
        let failures = probe.failure_threshold.unwrap_or(3);
        let probe_grace = probe.termination_grace_period_seconds;
        let Some(worker) = self.probe_mut(slot, kind) else { return };
        worker.attempt = None;

        let is_good = match result {
            ProbeResult::Success => true,
            ProbeResult::Warning(output) => {
                let message = format!("{} probe warning: {output}", kind.as_str());
                scope.field_event(&pod, field, EventType::Warning, "ProbeWarning", message);
                true
            }
            ProbeResult::Failure(output) => {
                let message = format!("{} probe failed: {output}", kind.as_str());
                scope.field_event(&pod, field, EventType::Warning, "Unhealthy", message);
                false
            }
            ProbeResult::Unknown(error) => {
                let message = format!(
                    "{} probe errored and resulted in unknown state: {error}",
                    kind.as_str()
                );
                scope.field_event(&pod, field, EventType::Warning, "Unhealthy", message);
                return;
            }
        };

        worker.result_run = if worker.last_result == Some(is_good) {
            worker.result_run.saturating_add(1)
        } else {
            1
        };
        worker.last_result = Some(is_good);
        let run = worker.result_run;

        if run < if is_good { successes } else { failures } {
            return;
        }

        match (kind, is_good) {
            (ProbeKind::Startup, true) => self.startup_passed(slot, scope),
            (ProbeKind::Liveness, true) => {}
            (ProbeKind::Readiness, _) => self.set_ready(slot, is_good, scope),
            (ProbeKind::Startup | ProbeKind::Liveness, false) => {
                let text = format!("{} probe failed {run} times in a row", kind.as_str());
                scope.ctx.record("probe failed", self.container_path(slot), text);
                self.restart_unhealthy(
                    slot,
                    kind,
                    probe_grace.map(|grace| grace.max(1) as u64),
                    scope,
                );
            }
        }
    }

    fn startup_passed(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        if self.slots[slot].is_started {
            return;
        }

        self.slots[slot].is_started = true;
        if let Some(worker) = self.probe_mut(slot, ProbeKind::Startup) {
            worker.next_at = None;
        }
        for kind in [ProbeKind::Liveness, ProbeKind::Readiness] {
            self.schedule_first(slot, kind, scope);
        }

        self.cause = scope.cause();
        self.publish(scope);

        // The containers after a sidecar have been waiting for it to start.
        if self.slots[slot].role == Role::Sidecar && self.stage == Stage::Sync {
            self.sync(scope);
        }
    }

    fn set_ready(&mut self, slot: usize, is_ready: bool, scope: &mut Scope<'_, '_>) {
        if self.slots[slot].is_ready != is_ready {
            self.slots[slot].is_ready = is_ready;
            let text = if is_ready { "passes" } else { "fails" };
            scope.ctx.record(
                "readiness changed",
                self.container_path(slot),
                format!("readiness probe {text}"),
            );
            self.publish(scope);
        }
    }

    /// Restarts a container after its liveness or startup probe has failed too often.
    fn restart_unhealthy(
        &mut self,
        slot: usize,
        kind: ProbeKind,
        grace: Option<u64>,
        scope: &mut Scope<'_, '_>,
    ) {
        let state = &mut self.slots[slot];
        if self.stage != Stage::Sync || state.kill.is_some() || state.restart_reason.is_some() {
            return;
        }

        state.probes.iter_mut().for_each(|worker| worker.next_at = None);
        let spec = state.spec(&self.pod);
        let probe = kind.as_str().to_lowercase();
        let restarts =
            restart_policy::policy(&self.pod, spec) != "Never" || state.role == Role::Sidecar;
        let message = match (state.role, restarts) {
            (Role::App, true) => {
                format!("Container {} failed {probe} probe, will be restarted", spec.name)
            }
            (Role::App, false) => format!("Container {} failed {probe} probe", spec.name),
            _ => format!("Init container {} failed {probe} probe", spec.name),
        };

        self.slots[slot].restart_reason = Some(message.into());
        self.slots[slot].restart_grace = grace;
        self.cause = scope.cause();
        self.sync(scope);
    }

    /// Stops the probes of a container that has ended.
    pub fn stop_probes(&mut self, slot: usize, scope: &mut Scope<'_, '_>) {
        for worker in std::mem::take(&mut self.slots[slot].probes) {
            if let Some(Attempt::Socket(socket, _)) = worker.attempt {
                scope.machine.close_socket(scope.ctx.now, socket);
                scope.shared.owners.sockets.remove(&socket);
            }
        }
    }

    /// Stops liveness and startup probes, because the Pod is terminating.
    pub fn keep_only_readiness_probes(&mut self) {
        for slot in &mut self.slots {
            slot.probes.retain(|worker| worker.kind == ProbeKind::Readiness);
        }
    }
}

/// `Check` of `grpc.health.v1.Health` as an HTTP request, with the service name as its body.
fn health_request(port: u16, service: String, from: std::net::IpAddr) -> HttpRequest {
    let mut request = HttpRequest::get(port, "/grpc.health.v1.Health/Check");
    request.method = "POST".into();
    request.headers.push(("Content-Type".to_owned(), "application/grpc".to_owned()));
    request.headers.push(("User-Agent".to_owned(), "kube-probe/1.36".to_owned()));
    request.body = service.into_bytes();
    request.from = Some(from);
    request
}

/// Packs Pod, container and probe into the number of a timer.
fn timer_number(pod: u64, slot: usize, kind: ProbeKind) -> u64 {
    pod << 16 | (slot as u64) << 2 | kind as u64
}

/// The inverse of [`timer_number`].
#[must_use]
pub fn parse_timer_number(number: u64) -> Option<(u64, usize, ProbeKind)> {
    let kind = *ProbeKind::ALL.get((number & 3) as usize)?;
    Some((number >> 16, (number >> 2 & 0x3fff) as usize, kind))
}

pub(crate) fn seconds(value: Option<i32>, default: u64) -> SimDuration {
    SimDuration::from_secs(value.map_or(default, |value| value.max(0) as u64))
}

/// An unknown name is tried as a number. Source: `ResolveContainerPort` in `pkg/probe/util.go`.
fn port_error(port: &IntOrString) -> String {
    match port {
        IntOrString::Int(number) => format!("invalid port number: {number}"),
        IntOrString::String(name) => format!("strconv.Atoi: parsing {name:?}: invalid syntax"),
    }
}
