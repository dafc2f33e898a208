//! Traffic that ends at another part of the cluster.

use podlab_engine::CauseId;
use podlab_etcd::RequestId;
use podlab_machine::cri::{HttpRequest, OutgoingId, OutgoingResult, SocketOutcome};

use super::daemon_ports::DaemonCall;
use super::hop::Origin;
use crate::control_plane::https;
use crate::index::ControlPlaneIndex;

/// What the network cannot finish by itself. It is the last thing that the network does for a
/// signal, so nothing changes its order by waiting for the link to pass it on.
pub(super) enum Handoff {
    /// A program's request for an API server.
    Https {
        connection: https::Connection,
        request: HttpRequest,
        cause: CauseId,
    },
    /// A connection to the kubelet or to kube-proxy.
    Daemon(DaemonCall),
    /// A request of `etcdctl`.
    Etcd {
        origin: Origin,
        host: ControlPlaneIndex,
        body: Vec<u8>,
    },
    WorkstationResult {
        request: OutgoingId,
        result: OutgoingResult,
    },
    WebhookResult {
        server: ControlPlaneIndex,
        request: RequestId,
        number: u32,
        result: OutgoingResult,
    },
    PortForwardResult {
        call: u64,
        connection: u32,
        port: u16,
        outcome: SocketOutcome,
    },
}
