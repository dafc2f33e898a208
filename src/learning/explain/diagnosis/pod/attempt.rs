//! Runs a probe in a rehearsal, as the kubelet would.

use std::net::IpAddr;

use podlab_engine::{CauseId, SimDuration};
use podlab_kubelet::container::hook::port_number;
use podlab_kubelet::probe::ProbeKind;
use podlab_kubelet::probe::control_plane::{self, Reply};
use podlab_machine::{ExecConfig, HttpRequest, MachineEventKind, SocketOutcome};
use podlab_model::core::{Container, Probe};
use podlab_model::metav1::IntOrString;

use super::rehearsal::Rehearsal;
use super::site::{Member, one_line};
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::warnings;

/// An answer is awaited this much longer than the probe would, to tell a slow one from none.
const PATIENCE: SimDuration = SimDuration::from_secs(30);
/// A probe that has not passed at this age of the container is taken never to pass.
const START_MAX: SimDuration = SimDuration::from_secs(6 * 60);

/// One probe of a container.
#[derive(Clone, Copy)]
pub(super) struct Check<'c> {
    pub(super) member: Member<'c>,
    pub(super) kind: ProbeKind,
    pub(super) probe: &'c Probe,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Answer {
    Passed,
    /// The container has no port of this name.
    UnknownPort(String),
    Refused(u16),
    Status(u16),
    /// The probe uses HTTPS, and the server on this port does not.
    NoTls(u16),
    /// It would have passed after this time, which is more than its timeout.
    Late(SimDuration),
    Silence,
    NoCommand,
    Failed {
        code: i32,
        output: String,
    },
    /// The probe goes to another host or to the control plane, or the rehearsal is over.
    Unknown,
}

impl<'c> Check<'c> {
    pub(super) fn of(member: Member<'c>, kind: ProbeKind) -> Option<Self> {
        Some(Self { member, kind, probe: probe_of(member.spec, kind)? })
    }

    /// `readiness`, as the texts choose by it.
    pub(super) fn name(self) -> String {
        self.kind.as_str().to_lowercase()
    }

    /// `pointer` is relative to the probe.
    pub(super) fn field(self, pointer: &str) -> Field {
        self.member.field(&format!("/{}Probe{pointer}", self.name()))
    }

    /// The name of the field that says how it probes.
    pub(super) fn action(self) -> &'static str {
        match self.probe {
            Probe { exec: Some(_), .. } => "exec",
            Probe { http_get: Some(_), .. } => "httpGet",
            Probe { grpc: Some(_), .. } => "grpc",
            _ => "tcpSocket",
        }
    }

    pub(super) fn port(self) -> Option<IntOrString> {
        let of_http = self.probe.http_get.as_ref().map(|get| get.port.clone());
        let of_tcp = self.probe.tcp_socket.as_ref().map(|tcp| tcp.port.clone());
        of_http.or(of_tcp).or(self.probe.grpc.as_ref().map(|grpc| IntOrString::Int(grpc.port)))
    }

    pub(super) fn port_number(self) -> Option<u16> {
        port_number(&self.port()?, self.member.spec)
    }

    pub(super) fn path(self) -> &'c str {
        self.probe.http_get.as_ref().and_then(|get| get.path.as_deref()).unwrap_or("/")
    }

    pub(super) fn command(self) -> &'c [String] {
        self.probe.exec.as_ref().and_then(|exec| exec.command.as_deref()).unwrap_or_default()
    }

    /// The address of another host, if the probe goes there.
    pub(super) fn other_host(self) -> Option<IpAddr> {
        let of_http = self.probe.http_get.as_ref().and_then(|get| get.host.as_deref());
        let host = of_http.or_else(|| self.probe.tcp_socket.as_ref()?.host.as_deref())?;
        let own = self.member.site.worker.last_ip;
        host.parse().ok().filter(|ip: &IpAddr| !ip.is_loopback() && Some(*ip) != own)
    }

    /// Whether it asks a component of the control plane for its health, which no rehearsal has.
    pub(super) fn asks_component(self) -> bool {
        let site = self.member.site;
        control_plane::reply(self.probe, self.member.spec, site.pod, site.node.config.address)
            == Some(Reply::Healthy)
    }

    // The defaults are those of `SetDefaults_Probe` in `pkg/apis/core/v1/defaults.go`.
    pub(super) fn timeout(self) -> SimDuration {
        seconds(self.probe.timeout_seconds.unwrap_or(1))
    }

    pub(super) fn period(self) -> SimDuration {
        seconds(self.probe.period_seconds.unwrap_or(10).max(1))
    }

    pub(super) fn initial_delay(self) -> SimDuration {
        seconds(self.probe.initial_delay_seconds.unwrap_or(0))
    }

    /// From its first failure to the one that counts.
    pub(super) fn tolerance(self) -> SimDuration {
        let failures = self.probe.failure_threshold.unwrap_or(3).max(1).unsigned_abs();
        SimDuration::from_secs(self.period().as_secs().saturating_mul(u64::from(failures - 1)))
    }

    /// Tries again and again until it passes. Returns the last answer that says anything.
    pub(super) fn until_it_passes(self, rehearsal: &mut Rehearsal, first: Answer) -> Answer {
        let give_up_at = rehearsal.now + START_MAX.saturating_sub(rehearsal.age());
        let mut answer = first;
        while answer != Answer::Passed && rehearsal.now < give_up_at && !rehearsal.is_over() {
            let pause = (rehearsal.age() / 4).max(SimDuration::from_secs(1));
            rehearsal.run_until(rehearsal.now + pause, &|event| {
                matches!(event, MachineEventKind::Listening { open: true, .. })
            });

            match self.attempt(rehearsal) {
                Answer::Unknown => break,
                next => answer = next,
            }
        }
        answer
    }

    pub(super) fn attempt(self, rehearsal: &mut Rehearsal) -> Answer {
        if rehearsal.is_over() || self.other_host().is_some() || self.asks_component() {
            return Answer::Unknown;
        }

        let began_at = rehearsal.now;
        let answer = match self.port() {
            None => self.run_command(rehearsal),
            Some(port) => match (port_number(&port, self.member.spec), port) {
                (Some(number), _) => self.connect(rehearsal, number),
                (None, IntOrString::String(name)) => Answer::UnknownPort(name),
                (None, IntOrString::Int(_)) => Answer::Unknown,
            },
        };

        let took = rehearsal.now.since(began_at);
        match answer {
            Answer::Passed if took > self.timeout() => Answer::Late(took),
            Answer::Passed => Answer::Passed,
            _ if rehearsal.is_over() => Answer::Unknown,
            answer => answer,
        }
    }

    fn run_command(self, rehearsal: &mut Rehearsal) -> Answer {
        let timeout = self.timeout() + PATIENCE;
        let argv = self.command().to_vec();
        let config = ExecConfig { argv, timeout: Some(timeout), ..ExecConfig::default() };
        let own = rehearsal.machine.exec(rehearsal.now, rehearsal.container, config, CauseId::NONE);

        let end = rehearsal.run_until(rehearsal.now + timeout, &|event| match event {
            MachineEventKind::ExecFinished { exec, .. }
            | MachineEventKind::ExecFailed { exec, .. } => *exec == own,
            _ => false,
        });
        match end {
            Some(MachineEventKind::ExecFinished { exit_code: 0, .. }) => Answer::Passed,
            Some(MachineEventKind::ExecFinished { exit_code, output, .. }) => Answer::Failed {
                code: exit_code,
                output: one_line(&String::from_utf8_lossy(&output)),
            },
            Some(_) => Answer::NoCommand,
            None => Answer::Silence,
        }
    }

    fn connect(self, rehearsal: &mut Rehearsal, port: u16) -> Answer {
        let Rehearsal { machine, now, sandbox, .. } = rehearsal;
        let own = match self.request(port) {
            Some(request) => machine.http_request(*now, *sandbox, request, CauseId::NONE),
            None => machine.tcp_connect(*now, *sandbox, port, CauseId::NONE),
        };

        let end = rehearsal.run_until(
            rehearsal.now + self.timeout() + PATIENCE,
            &|event| matches!(event, MachineEventKind::SocketDone { socket, .. } if *socket == own),
        );
        let Some(MachineEventKind::SocketDone { outcome, .. }) = end else {
            rehearsal.machine.close_socket(rehearsal.now, own);
            return Answer::Silence;
        };

        match outcome {
            SocketOutcome::Connected => Answer::Passed,
            SocketOutcome::Answered(response)
                if response.certificate.is_none() && self.has_met_plain_http() =>
            {
                Answer::NoTls(port)
            }
            SocketOutcome::Answered(response) => {
                let passes = match self.probe.grpc {
                    Some(_) => response.status == 200 && response.body.trim_ascii() == b"SERVING",
                    None => (200..400).contains(&response.status),
                };
                if passes { Answer::Passed } else { Answer::Status(response.status) }
            }
            SocketOutcome::Refused => Answer::Refused(port),
            SocketOutcome::Reset | SocketOutcome::Unreachable => Answer::Silence,
        }
    }

    /// Whether the kubelet has said so. It takes some servers without a certificate for ones with TLS.
    fn has_met_plain_http(self) -> bool {
        let site = self.member.site;
        let scheme = self.probe.http_get.as_ref().and_then(|get| get.scheme.as_deref());
        let Some(pod) = site.cluster.object(&site.key()).filter(|_| scheme == Some("HTTPS")) else {
            return false;
        };

        let events = warnings(site.cluster, &pod);
        let mut messages = events.iter().filter_map(|event| event.message.as_deref());
        messages.any(|it| {
            it.starts_with(self.kind.as_str()) && it.contains("HTTP response to HTTPS client")
        })
    }

    /// `None` for a bare connection.
    fn request(self, port: u16) -> Option<HttpRequest> {
        let from = Some(self.member.site.node.config.address);
        if let Some(grpc) = &self.probe.grpc {
            return Some(HttpRequest {
                method: "POST".into(),
                headers: vec![("Content-Type".to_owned(), "application/grpc".to_owned())],
                body: grpc.service.clone().unwrap_or_default().into_bytes(),
                from,
                ..HttpRequest::get(port, "/grpc.health.v1.Health/Check")
            });
        }

        let headers = self.probe.http_get.as_ref()?.http_headers.iter().flatten();
        let headers = headers.map(|header| (header.name.clone(), header.value.clone())).collect();
        Some(HttpRequest { headers, from, ..HttpRequest::get(port, self.path()) })
    }
}

fn probe_of(container: &Container, kind: ProbeKind) -> Option<&Probe> {
    match kind {
        ProbeKind::Startup => container.startup_probe.as_ref(),
        ProbeKind::Liveness => container.liveness_probe.as_ref(),
        ProbeKind::Readiness => container.readiness_probe.as_ref(),
    }
}

fn seconds(count: i32) -> SimDuration {
    SimDuration::from_secs(count.max(0).unsigned_abs().into())
}
