//! Streams from external clients to a kubelet: stdin of exec and attach, and port forwarding.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_engine::{CauseId, SimTime};
use podlab_kubelet::{StreamId, StreamInput};
use podlab_machine::cri::{HttpRequest, SandboxId, SocketOutcome};

use crate::external::{ExternalClients, ExternalMessage, ExternalResponse};
use crate::index::NodeIndex;
use crate::input::ForwardedRequest;
use crate::networking::hop::Origin;
use crate::state::Cluster;

pub use podlab_machine::cri::{HttpResponse, RAW_TCP};

/// The kubelet end of an external stream.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StreamTarget {
    pub(crate) node_index: NodeIndex,
    pub(crate) stream: StreamId,
    /// The sandbox whose ports are forwarded.
    pub(crate) sandbox: Option<SandboxId>,
}

/// The outcome of a port-forward connection.
#[derive(Clone, Debug)]
pub enum ForwardOutcome {
    Connected,
    /// The next bytes of the body of the coming [`Self::Response`], which repeats them.
    Part(Arc<[u8]>),
    Response(HttpResponse),
    /// Carries the container runtime's error message.
    Refused(String),
    /// Closed by the peer.
    Closed,
}

impl ExternalClients {
    /// Passes on what a server has written so far, if an external client has forwarded the port.
    pub(crate) fn on_forwarded_part(
        &mut self,
        call: u64,
        connection: u32,
        bytes: Arc<[u8]>,
        now: SimTime,
    ) {
        if self.stream_target(call).is_some() {
            let outcome = ForwardOutcome::Part(bytes);
            let response = ExternalResponse::Forwarded { connection, outcome };
            self.outbox.push(ExternalMessage { call, at: now, response });
        }
    }

    /// Tells the client how a connection through its forwarded port has ended.
    pub(crate) fn on_forwarded(
        &mut self,
        call: u64,
        connection: u32,
        port: u16,
        outcome: SocketOutcome,
        now: SimTime,
    ) {
        let Some(target) = self.stream_target(call) else { return };
        let result = match outcome {
            SocketOutcome::Connected => ForwardOutcome::Connected,
            SocketOutcome::Answered(response) => ForwardOutcome::Response(response),
            SocketOutcome::Refused => {
                let sandbox = target.sandbox.map(|sandbox| sandbox.to_string()).unwrap_or_default();
                ForwardOutcome::Refused(refused_text(port, &sandbox))
            }
            SocketOutcome::Reset | SocketOutcome::Unreachable => ForwardOutcome::Closed,
        };

        self.outbox.push(ExternalMessage {
            call,
            at: now,
            response: ExternalResponse::Forwarded { connection, outcome: result },
        });
    }
}

impl Cluster {
    pub(crate) fn on_stream_input(&mut self, call: u64, input: &StreamInput) {
        let Some(target) = self.external.stream_target(call) else { return };
        self.write_to_stream(target.node_index, target.stream, input, CauseId::NONE);
    }

    /// Opens a connection through a forwarded port, or sends a request over it.
    pub(crate) fn on_port_forward(
        &mut self,
        call: u64,
        connection: u32,
        port: u16,
        request: Option<ForwardedRequest>,
    ) {
        let Some(target) = self.external.stream_target(call) else { return };
        let Some(sandbox) = target.sandbox else { return };
        if !self.is_kubelet_reachable(target.node_index) {
            return;
        }

        let now = self.now;
        let entry = &mut self.nodes[target.node_index];
        let socket = match request {
            Some(request) => {
                let from = Some(IpAddr::V4(Ipv4Addr::LOCALHOST));
                let ForwardedRequest { method, path, headers, body } = request;
                let request = HttpRequest {
                    port,
                    method: method.into(),
                    path: path.into(),
                    headers,
                    body,
                    from,
                    weight: 1,
                    tls: None,
                };
                entry.machine.http_request(now, sandbox, request, CauseId::NONE)
            }
            None => entry.machine.local_connect(now, sandbox, port, CauseId::NONE),
        };

        entry.sockets.insert(socket, Origin::Forward { call, connection, port });
        self.machines().wake(target.node_index);
    }
}

/// Source: containerd's `internal/cri/server/sandbox_portforward_linux.go`, as its streaming server
/// reports it.
pub(crate) fn refused_text(port: u16, sandbox: &str) -> String {
    let namespace = format!("/var/run/netns/cni-{}", sandbox.get(..36).unwrap_or(sandbox));
    format!(
        "error forwarding port {port} to pod {sandbox}, uid : failed to execute portforward in network namespace \
         \"{namespace}\": failed to connect to localhost:{port} inside namespace \"{sandbox}\", IPv4: dial tcp4 \
         127.0.0.1:{port}: connect: connection refused IPv6 dial tcp6 [::1]:{port}: connect: connection refused "
    )
}
