//! A machine with its kubelet: a worker, or a control plane machine that is registered as a Node.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_kubelet::{Kubelet, KubeletConfig, StreamId};
use podlab_machine::Machine;
use podlab_machine::cri::SocketId;

use crate::actor::ActorId;
use crate::networking::traffic::Origin;

#[derive(Clone, Debug)]
pub struct ClusterNode {
    pub name: Arc<str>,
    /// The kubelet's actor.
    pub actor: ActorId,
    pub config: Arc<KubeletConfig>,
    pub kubelet: Kubelet,
    pub machine: Machine,
    /// Whether the machine is powered on.
    pub is_on: bool,
    /// The earliest scheduled wake-up.
    pub wake_at: Option<SimTime>,
    /// The sender of each inbound connection.
    pub sockets: BTreeMap<SocketId, Origin>,
    /// The client of each open kubelet stream.
    pub streams: BTreeMap<StreamId, crate::nodes::kubelet_link::StreamClient>,
}
