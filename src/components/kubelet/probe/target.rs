//! What a probe runs or connects to, and how its messages name that.
//!
//! Models `pkg/kubelet/prober/prober.go` and `pkg/probe/{http,tcp}`.

use std::net::IpAddr;

use podlab_engine::SimDuration;
use podlab_machine::cri::SocketId;
use podlab_machine::{ContainerId, ExecConfig, HttpRequest};
use podlab_model::core::{Container, HTTPGetAction, Probe};
use podlab_model::metav1::IntOrString;

use super::redirect::Redirect;
use super::{Attempt, ProbeKind, seconds, url};
use crate::container::environment::{self, Variables};
use crate::container::hook::{port_error, port_number, send_get};
use crate::pod::sandbox::PodSandbox;
use crate::shared::Scope;

const USER_AGENT: &str = "kube-probe/1.36";

/// One probe of a container.
#[derive(Clone, Copy)]
pub(crate) struct Target<'a> {
    pub(super) probe: &'a Probe,
    container: &'a Container,
    pod_ip: Option<IpAddr>,
}

impl<'a> Target<'a> {
    /// `None` if the container has no such probe.
    pub(crate) fn new(
        kind: ProbeKind,
        container: &'a Container,
        pod_ip: Option<IpAddr>,
    ) -> Option<Self> {
        Some(Self { probe: kind.probe(container)?, container, pod_ip })
    }

    pub(crate) fn timeout(self) -> SimDuration {
        seconds(self.probe.timeout_seconds, 1)
    }

    /// Starts the command, or opens the connection. `None` for a probe without an action.
    ///
    /// # Errors
    /// The prober's message if the port is unknown.
    pub(super) fn begin(
        self,
        instance: ContainerId,
        sandbox: PodSandbox,
        scope: &mut Scope<'_, '_>,
    ) -> Result<Option<Attempt>, String> {
        let now = scope.now();
        let cause = scope.cause();
        if self.probe.exec.is_some() {
            let argv = self.argv();
            let config =
                ExecConfig { argv, timeout: Some(self.timeout()), ..ExecConfig::default() };
            return Ok(Some(Attempt::Exec(scope.machine.exec(now, instance, config, cause))));
        }

        let Some(port) = self.port() else { return Ok(None) };
        let port = port_number(&port, self.container).ok_or_else(|| port_error(&port))?;
        let from = scope.shared.config.address;

        let socket = if let Some(get) = &self.probe.http_get {
            send_get(get, port, USER_AGENT, sandbox, scope)
        } else if let Some(grpc) = &self.probe.grpc {
            let request = health_request(port, grpc.service.clone().unwrap_or_default(), from);
            scope.machine.http_request(now, sandbox.id, request, cause)
        } else {
            sandbox.connect(self.host(), port, None, scope)
        };
        Ok(Some(Attempt::Socket(socket, now + self.timeout())))
    }

    /// Sends the request of an HTTP probe again, to where it was redirected.
    pub(super) fn follow(
        self,
        redirect: &Redirect,
        sandbox: PodSandbox,
        scope: &mut Scope<'_, '_>,
    ) -> Option<SocketId> {
        let get =
            HTTPGetAction { path: Some(redirect.path.clone()), ..self.probe.http_get.clone()? };
        let port = redirect.port.or_else(|| port_number(&get.port, self.container))?;
        Some(send_get(&get, port, USER_AGENT, sandbox, scope))
    }

    fn host(self) -> Option<&'a str> {
        let of_http = self.probe.http_get.as_ref().and_then(|get| get.host.as_deref());
        of_http.or_else(|| self.probe.tcp_socket.as_ref()?.host.as_deref())
    }

    fn port(self) -> Option<IntOrString> {
        let of_http = self.probe.http_get.as_ref().map(|get| &get.port);
        let of_tcp = self.probe.tcp_socket.as_ref().map(|tcp| &tcp.port);
        let of_grpc = self.probe.grpc.as_ref().map(|grpc| IntOrString::Int(grpc.port));
        of_http.or(of_tcp).cloned().or(of_grpc)
    }

    /// `10.244.1.5:80`.
    pub(crate) fn address(self) -> String {
        let host = self.host().map(str::to_owned).or_else(|| self.pod_ip.map(|ip| ip.to_string()));
        let port = self.port().and_then(|port| port_number(&port, self.container));
        format!("{}:{}", host.unwrap_or_default(), port.unwrap_or_default())
    }

    /// `http://10.244.1.5:80/healthz`.
    pub(crate) fn url(self) -> String {
        let get = self.probe.http_get.as_ref();
        get.map(|get| url::of(get, &self.address())).unwrap_or_default()
    }

    pub(crate) fn command(self) -> String {
        self.argv().join(" ")
    }

    fn argv(self) -> Vec<String> {
        let variables = Variables::written_in(self.container);
        let words = self.probe.exec.iter().flat_map(|exec| exec.command.iter().flatten());
        words.map(|word| environment::expand(word, &variables)).collect()
    }

    /// The message for a connection that has timed out.
    pub(super) fn timeout_text(self) -> String {
        if self.probe.grpc.is_some() {
            format!(
                "timeout: failed to connect service {:?} within {}: context deadline exceeded",
                self.address(),
                self.timeout()
            )
        } else if self.probe.http_get.is_some() {
            format!(
                "Get \"{}\": context deadline exceeded (Client.Timeout exceeded while awaiting headers)",
                self.url()
            )
        } else {
            format!("dial tcp {}: i/o timeout", self.address())
        }
    }
}

/// `Check` of `grpc.health.v1.Health` as an HTTP request, with the service name as its body.
fn health_request(port: u16, service: String, from: IpAddr) -> HttpRequest {
    let mut request = HttpRequest::get(port, "/grpc.health.v1.Health/Check");
    request.method = "POST".into();
    request.headers.push(("Content-Type".to_owned(), "application/grpc".to_owned()));
    request.headers.push(("User-Agent".to_owned(), USER_AGENT.to_owned()));
    request.body = service.into_bytes();
    request.from = Some(from);
    request
}
