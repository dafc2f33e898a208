//! A request in flight between machines: who sent it, and its next step.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::CauseId;
use podlab_etcd::RequestId;
use podlab_machine::cri::{DnsOutcome, HttpRequest, OutgoingId, OutgoingResult};

use crate::index::{AddonIndex, ControlPlaneIndex, NodeIndex};

/// Who sent a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A load client: its index and the request number.
    Load(usize, u64),
    /// A process on a machine.
    Process(NodeIndex, OutgoingId),
    /// A process on the workstation.
    Workstation(OutgoingId),
    /// An external client, through a forwarded port.
    Forward {
        /// The port-forward request.
        call: u64,
        connection: u32,
        port: u16,
    },
    /// A reverse proxy: request ID and attempt.
    Proxied(u64, u32),
    /// An API server calling a webhook: control plane node index, API request and call number.
    Webhook(ControlPlaneIndex, RequestId, u32),
}

/// The next step of a request in flight.
#[derive(Clone, Debug)]
pub enum Hop {
    /// A connection attempt reaches the machine that has, or had, the address.
    Arrive {
        origin: Origin,
        node_index: NodeIndex,
        to: SocketAddr,
        /// The HTTP request; only a TCP connection when absent.
        request: Option<HttpRequest>,
        cause: CauseId,
    },
    /// An `etcdctl` request reaches a member.
    EtcdRequest { origin: Origin, control_plane: ControlPlaneIndex, body: Vec<u8> },
    /// A DNS response reaches the client.
    DnsResponse {
        origin: Origin,
        outcome: DnsOutcome,
        /// The responding server, if it runs in a Pod.
        addon_index: Option<AddonIndex>,
    },
    /// A load client's slow DNS lookup completes.
    Resolved {
        load: usize,
        /// The request number.
        number: u64,
        ip: IpAddr,
    },
    /// The result reaches the sender.
    Return { origin: Origin, result: OutgoingResult },
    /// The sender's timeout expires.
    Timeout { origin: Origin },
}
