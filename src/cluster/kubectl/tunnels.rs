//! Carries the requests of `kubectl port-forward` and of the `proxy` subresource into Pods, for a
//! kubectl that runs on a machine.

use std::net::{IpAddr, Ipv4Addr};

use podlab_engine::{CauseId, SortedMap};
use podlab_kubectl::Reply;
use podlab_kubectl::connection::FromServer;
use podlab_kubectl::system::{Answer, Destination, Tunnel, TunnelError};
use podlab_machine::cri::{HttpRequest, Message, SandboxId, SocketId, SocketOutcome};
use podlab_model::{Kind, Meta, ObjectKey, Pod};

use crate::channels::Peer;
use crate::external::streams::refused_text;
use crate::index::{ControlPlaneIndex, NodeIndex};
use crate::networking::hop::Origin;
use crate::proxy_backend::{self, Backend};
use crate::state::Cluster;
use crate::trace::{OwnRequest, RequestWay};

/// What stands in [`Origin::Forward`] in place of the call of an external client.
pub(crate) const CALL: u64 = u64::MAX;

/// The requests that wait for their Pods.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tunnels {
    open: SortedMap<u32, OpenTunnel>,
    last_number: u32,
}

#[derive(Clone, Debug)]
struct OpenTunnel {
    peer: Peer,
    /// The process's own number for it.
    id: u64,
    node: NodeIndex,
    socket: SocketId,
    /// What the process is told if nobody listens.
    if_refused: TunnelError,
}

/// Where a request enters its Pod.
struct Entrance {
    node: NodeIndex,
    sandbox: SandboxId,
    port: u16,
    /// The client's address, as the Pod sees it.
    from: IpAddr,
    if_refused: TunnelError,
}

impl Tunnels {
    /// Returns the answer for the process that waits.
    pub(crate) fn finish(
        &mut self,
        connection: u32,
        outcome: SocketOutcome,
    ) -> Option<(Peer, Message)> {
        let tunnel = self.open.remove(&connection)?;
        let answer = match outcome {
            SocketOutcome::Answered(response) => Answer::Response(response),
            SocketOutcome::Refused | SocketOutcome::Unreachable => {
                Answer::TunnelFailed(tunnel.if_refused)
            }
            SocketOutcome::Connected | SocketOutcome::Reset => {
                Answer::TunnelFailed(TunnelError::Closed)
            }
        };
        Some((tunnel.peer, reply(tunnel.id, answer)))
    }
}

impl Cluster {
    /// Drops the requests of a process that has gone.
    pub(crate) fn close_tunnels(&mut self, peer: Peer) {
        let open = &mut self.kubectl.tunnels.open;
        let own = open.values().filter(|tunnel| tunnel.peer == peer);
        let sockets: Vec<_> = own.map(|tunnel| (tunnel.node, tunnel.socket)).collect();
        open.retain(|_, tunnel| tunnel.peer != peer);

        for (node, socket) in sockets {
            self.nodes[node].sockets.remove(&socket);
            self.nodes[node].machine.close_socket(self.now, socket);
            self.machines().wake(node);
        }
    }

    pub(crate) fn open_tunnel(&mut self, peer: Peer, id: u64, mut tunnel: Tunnel, cause: CauseId) {
        // A forwarded port has its connection already. Dialling tells whom a certificate names.
        if let Destination::Proxy { credentials, .. } = &mut tunnel.destination
            && let Err(refusal) = self.dial_for(peer, credentials)
        {
            let error = TunnelError::Rejected(Box::new(refusal.status));
            return self.send_to(peer, reply(id, Answer::TunnelFailed(error)));
        }

        let Entrance { node, sandbox, port, from, if_refused } = match Entrance::find(self, &tunnel)
        {
            Ok(entrance) => entrance,
            Err(error) => return self.send_to(peer, reply(id, Answer::TunnelFailed(error))),
        };

        let tunnels = &mut self.kubectl.tunnels;
        tunnels.last_number = tunnels.last_number.wrapping_add(1);
        let connection = tunnels.last_number;

        let request = HttpRequest { port, from: Some(from), ..tunnel.request };
        let entry = &mut self.nodes[node];
        let socket = entry.machine.http_request(self.now, sandbox, request, cause);
        let origin = Origin::Forward { call: CALL, connection, port };
        entry.sockets.insert(socket, origin);
        if let Destination::Pod { key, .. } = tunnel.destination {
            let way = RequestWay::Forwarded(key);
            self.networking.requests.own =
                Some(OwnRequest { at: self.now, way, reply: None, origin: Some(origin) });
        }

        tunnels.open.insert(connection, OpenTunnel { peer, id, node, socket, if_refused });
        self.machines().wake(node);
    }
}

impl Entrance {
    fn find(cluster: &Cluster, tunnel: &Tunnel) -> Result<Self, TunnelError> {
        match &tunnel.destination {
            Destination::Pod { key, uid } => {
                let port = tunnel.request.port;
                let (node, sandbox) = Self::sandbox_of(cluster, key, Some(uid))?.ok_or_else(|| {
                    // Source: containerd's `internal/cri/server/sandbox_portforward.go`. It names
                    // the sandbox, which podlab has forgotten by then.
                    TunnelError::Runtime(format!(
                        "error forwarding port {port} to pod {uid}, uid : failed to find sandbox \
                         {uid:?} in store: not found"
                    ))
                })?;

                let if_refused = TunnelError::Runtime(refused_text(port, &sandbox.to_string()));
                Ok(Self { node, sandbox, port, from: Ipv4Addr::LOCALHOST.into(), if_refused })
            }
            Destination::Proxy { credentials, path } => {
                let method = &tunnel.request.method;
                let backend = proxy_backend::authorize(cluster, credentials, method, path)
                    .and_then(|()| proxy_backend::resolve(cluster, path));
                Self::of_proxy(cluster, &backend.map_err(TunnelError::Rejected)?)
            }
        }
    }

    fn of_proxy(cluster: &Cluster, backend: &Backend) -> Result<Self, TunnelError> {
        let if_refused = TunnelError::Rejected(backend.refused());
        let key = ObjectKey::new(Kind::Pod, backend.namespace.as_str(), backend.pod.as_str());
        let Ok(Some((node, sandbox))) = Self::sandbox_of(cluster, &key, None) else {
            return Err(if_refused);
        };

        let from = cluster.control_plane[ControlPlaneIndex(0)].address;
        Ok(Self { node, sandbox, port: backend.port, from, if_refused })
    }

    /// `None` if the Pod has no sandbox, or is gone.
    fn sandbox_of(
        cluster: &Cluster,
        key: &ObjectKey,
        uid: Option<&str>,
    ) -> Result<Option<(NodeIndex, SandboxId)>, TunnelError> {
        let object = cluster.object(key).filter(|object| uid.is_none_or(|uid| object.uid() == uid));
        let Some(pod) = object.as_ref().and_then(|object| object.get::<Pod>()) else {
            return Ok(None);
        };

        let node =
            cluster.nodes.find(pod.node_name()).filter(|node| cluster.is_kubelet_reachable(*node));
        let node = node.ok_or(TunnelError::Lost)?;
        let sandbox = cluster.nodes[node].kubelet.forward(&key.namespace, &key.name);
        Ok(sandbox.ok().map(|sandbox| (node, sandbox)))
    }
}

fn reply(id: u64, answer: Answer) -> Message {
    Message::new(FromServer::Reply(Reply::System { id, answer }))
}
