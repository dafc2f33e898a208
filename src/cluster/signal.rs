//! Signals: the scheduled events of the simulation. [`Cluster::step`](crate::Cluster::step) has one
//! arm per variant.

use podlab_apiserver::{CallId, Inbound, Stored};
use podlab_client::Incoming;
use podlab_engine::CauseId;
use podlab_etcd::{MemberId, Message};
use podlab_host::systemd::Unit;

use crate::actor::ActorId;
use crate::index::{ControlPlaneIndex, EtcdIndex, HeapsterIndex, NodeIndex, PrometheusIndex};
use crate::input::Input;
use crate::networking::hop::Hop;

#[derive(Clone, Debug)]
pub enum Signal {
    /// An external input takes effect.
    Input(Box<Input>),
    /// A message between etcd members arrives.
    EtcdMessage { from: MemberId, to: EtcdIndex, message: Box<Message<Stored>> },
    /// A timer of an etcd member may have expired.
    EtcdWake(EtcdIndex),
    /// A request reaches an API server.
    Request {
        server: ControlPlaneIndex,
        /// The server incarnation to which the client connected.
        incarnation: u32,
        inbound: Box<Inbound>,
    },
    /// A caller closes a watch.
    Cancel { server: ControlPlaneIndex, actor: ActorId, call_id: CallId },
    /// A timer of an API server may have expired.
    ServerWake(ControlPlaneIndex),
    /// A timer of a component runs out, unless the actor has restarted since.
    Timer { actor: ActorId, incarnation: u32, cause: CauseId, purpose: u16, number: u64 },
    /// A response or watch event reaches a component.
    Deliver {
        actor: ActorId,
        /// The message is dropped if the actor has restarted since.
        incarnation: u32,
        cause: CauseId,
        incoming: Box<Incoming>,
    },
    /// The watch events that a fast start has held back are due.
    WatchBatch { actor: ActorId, call_id: CallId },
    /// A component starts or restarts.
    Start {
        actor: ActorId,
        /// The signal is ignored if the actor's incarnation has changed since.
        incarnation: u32,
    },
    /// systemd starts a service again that has failed, unless something else has happened since.
    ServiceRestart { node: NodeIndex, unit: Unit },
    /// The machine of the node with this index has work due.
    MachineWake(NodeIndex),
    /// The workstation has work due.
    WorkstationWake,
    /// A request between machines makes its next step.
    Hop(Box<Hop>),
    /// The API load balancer runs its health checks.
    BalancerCheck,
    /// Temperatures, wear and repairs of the hall advance.
    HallTick,
    /// A load client sends its next request.
    Load(usize),
    /// A Heapster scrape is due.
    Heapster(HeapsterIndex),
    /// A Prometheus scrape is due.
    Prometheus(PrometheusIndex),
}
