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
use super::{Attempt, ProbeKind, seconds};
use crate::container::environment::{self, Variables};
use crate::container::hook::{http_request, port_number};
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
        if let Some(action) = &self.probe.exec {
            let variables = Variables::written_in(self.container);
            let words = action.command.iter().flatten();
            let argv = words.map(|word| environment::expand(word, &variables)).collect();
            let config =
                ExecConfig { argv, timeout: Some(self.timeout()), ..ExecConfig::default() };
            return Ok(Some(Attempt::Exec(scope.machine.exec(now, instance, config, cause))));
        }

        let Some(port) = self.port() else { return Ok(None) };
        let port = port_number(&port, self.container).ok_or_else(|| port_error(&port))?;
        let from = scope.shared.config.address;

        let socket = if let Some(get) = &self.probe.http_get {
            send_get(get, port, sandbox, scope)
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
        redirect: Redirect,
        sandbox: PodSandbox,
        scope: &mut Scope<'_, '_>,
    ) -> Option<SocketId> {
        let get = HTTPGetAction { path: Some(redirect.path), ..self.probe.http_get.clone()? };
        let port = redirect.port.or_else(|| port_number(&get.port, self.container))?;
        Some(send_get(&get, port, sandbox, scope))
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
        let scheme = get.and_then(|get| get.scheme.as_deref()).unwrap_or("HTTP").to_lowercase();
        let path = get.and_then(|get| get.path.as_deref()).unwrap_or("/");
        let slash = if path.starts_with('/') { "" } else { "/" };
        format!("{scheme}://{}{slash}{path}", self.address())
    }

    pub(crate) fn command(self) -> String {
        let words = self.probe.exec.as_ref().and_then(|exec| exec.command.as_deref());
        words.unwrap_or_default().join(" ")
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

fn send_get(
    get: &HTTPGetAction,
    port: u16,
    sandbox: PodSandbox,
    scope: &mut Scope<'_, '_>,
) -> SocketId {
    let mut request = http_request(get, port, USER_AGENT);
    request.from = Some(scope.shared.config.address);
    sandbox.connect(get.host.as_deref(), port, Some(request), scope)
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

/// An unknown name is tried as a number. Source: `ResolveContainerPort` in `pkg/probe/util.go`.
fn port_error(port: &IntOrString) -> String {
    match port {
        IntOrString::Int(number) => format!("invalid port number: {number}"),
        IntOrString::String(name) => format!("strconv.Atoi: parsing {name:?}: invalid syntax"),
    }
}
