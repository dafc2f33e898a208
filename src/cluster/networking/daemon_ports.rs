//! The ports of a node on which the kubelet and kube-proxy listen. Neither is a process that could
//! have a socket, so the cluster answers for them.

use std::net::SocketAddr;

use podlab_machine::cri::{HttpRequest, HttpResponse, SocketOutcome, UDP};
use podlab_machine::http::{bad_request, is_http, split_target};
use podlab_network::proxy::health::ProxyPort;

use super::connection_path::Router;
use super::hop::Origin;
use crate::index::NodeIndex;
use crate::nodes::kubelet_port::{self, KUBELET_PORT};
use crate::state::Cluster;

/// Source: the default of the kubelet's `healthzPort`.
const KUBELET_HEALTH_PORT: u16 = 10_248;

pub(super) enum DaemonPort {
    Kubelet,
    /// It is bound to 127.0.0.1.
    KubeletHealth,
    Proxy(ProxyPort),
}

/// A connection that has reached such a port.
pub(super) struct DaemonCall {
    pub(super) origin: Origin,
    pub(super) node: NodeIndex,
    pub(super) port: DaemonPort,
    /// Only a TCP connection when absent.
    pub(super) request: Option<HttpRequest>,
}

impl Router<'_> {
    /// What listens at `to`, if no Pod in the node's network has taken the port.
    pub(super) fn daemon_port(
        &self,
        node: NodeIndex,
        to: SocketAddr,
        request: Option<&HttpRequest>,
    ) -> Option<DaemonPort> {
        let entry = &self.nodes[node];
        if to.ip() != entry.config.address || request.is_some_and(|it| *it.method == *UDP) {
            return None;
        }

        let port = match to.port() {
            KUBELET_PORT => DaemonPort::Kubelet,
            KUBELET_HEALTH_PORT => DaemonPort::KubeletHealth,
            port => DaemonPort::Proxy(self.networking.services.proxy_port(
                &entry.name,
                port,
                self.now,
            )?),
        };
        let sandbox = self.nodes.find_sandbox(node, to);
        let is_taken =
            sandbox.is_some_and(|id| entry.machine.listening_ports(id).contains(&to.port()));
        (!is_taken).then_some(port)
    }
}

impl Cluster {
    pub(super) fn on_daemon_call(&mut self, call: &DaemonCall) {
        let outcome = match &call.request {
            _ if !self.is_listening_for(call) => SocketOutcome::Refused,
            None => SocketOutcome::Connected,
            Some(request) => self.daemon_outcome(call, request),
        };
        self.on_socket_done(call.node, call.origin, outcome);
    }

    fn is_listening_for(&self, call: &DaemonCall) -> bool {
        let node = &self.nodes[call.node];
        let is_from_node = match &call.request {
            Some(request) => request.from == Some(node.config.address),
            None => matches!(call.origin, Origin::Process(from, _) if from == call.node),
        };

        let kubelet_runs = self.actors[node.actor].is_up;
        let proxy_runs = self.networking.is_proxy_running(&node.name);
        match call.port {
            DaemonPort::Kubelet => kubelet_runs,
            DaemonPort::KubeletHealth => kubelet_runs && is_from_node,
            DaemonPort::Proxy(ProxyPort::Status) => proxy_runs && is_from_node,
            DaemonPort::Proxy(_) => proxy_runs,
        }
    }

    fn daemon_outcome(&self, call: &DaemonCall, request: &HttpRequest) -> SocketOutcome {
        let path = split_target(&request.path).0;
        SocketOutcome::Answered(match &call.port {
            _ if !is_http(request) => bad_request(),
            DaemonPort::Kubelet => {
                kubelet_port::respond(self, &self.nodes[call.node].name, request)
            }
            // On a port without a certificate, a TLS client only gets a TCP connection.
            _ if request.tls.is_some() => return SocketOutcome::Connected,
            DaemonPort::KubeletHealth if path == "/healthz" => HttpResponse::text(200, "ok"),
            DaemonPort::KubeletHealth => HttpResponse::text(404, "404 page not found\n"),
            DaemonPort::Proxy(port) => {
                self.networking.services.proxy_response(port, path, self.now)
            }
        })
    }
}
