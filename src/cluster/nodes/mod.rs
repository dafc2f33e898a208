//! The machines that have a kubelet.
//!
//! Reading order: `node`, `hardware`, `machines`; `kubelet_link` and `stream_link` connect them to
//! the cluster.

pub(crate) mod hardware;
mod kubelet_link;
pub(crate) mod kubelet_port;
pub(crate) mod machines;
pub(crate) mod node;
pub(crate) mod stream_link;

use std::net::SocketAddr;
use std::ops::{Deref, Index, IndexMut};
use std::sync::Arc;

use podlab_engine::{FastMap, SimTime};
use podlab_kubelet::StreamId;
use podlab_machine::cri::SandboxId;
use podlab_machine::kernel::{Container, Sandbox};
use podlab_machine::{ContainerId, ContainerState};
use podlab_model::Pod;

use crate::fault::ComponentName;
use crate::index::{IndexVec, NodeIndex};
use crate::nodes::node::ClusterNode;

/// Where a component runs, or has run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Placement {
    pub(crate) node: NodeIndex,
    pub(crate) container: ContainerId,
}

#[derive(Clone, Default)]
pub(crate) struct Nodes {
    /// Shared with checkpoints: mutable indexing copies a node on its first write.
    all: IndexVec<NodeIndex, Arc<ClusterNode>>,
    by_name: FastMap<Arc<str>, NodeIndex>,
    /// The machines that have yet to be [added](crate::spare_nodes), each as a pool of one.
    pub(crate) spares: Arc<Vec<crate::NodePool>>,
}

impl Nodes {
    pub(crate) fn push(&mut self, node: ClusterNode) {
        self.by_name.insert(Arc::clone(&node.name), self.all.next_index());
        self.all.push(Arc::new(node));
    }

    pub(crate) fn find(&self, name: &str) -> Option<NodeIndex> {
        self.by_name.get(name).copied()
    }

    /// The node whose kubelet serves a stream.
    pub(crate) fn with_stream(&self, stream: StreamId) -> Option<NodeIndex> {
        self.position(|node| node.streams.contains_key(&stream))
    }

    pub(crate) fn container(&self, placement: Placement) -> Option<&Container> {
        self[placement.node].machine.container(placement.container)
    }

    pub(crate) fn sandbox_of(&self, placement: Placement) -> Option<&Sandbox> {
        self[placement.node].machine.sandbox(self.container(placement)?.sandbox)
    }

    /// The Pod to which the kubelet's container belongs.
    pub(crate) fn pod_of(&self, placement: Placement) -> Option<&Arc<Pod>> {
        let mut workers = self[placement.node].kubelet.workers();
        let worker = workers.find(|worker| {
            worker.slots.iter().any(|slot| slot.current == Some(placement.container))
        })?;
        Some(&worker.pod)
    }

    pub(crate) fn is_running(&self, placement: Placement) -> bool {
        let state = self.container(placement).map(|container| container.state);
        self[placement.node].is_on && state == Some(ContainerState::Running)
    }

    /// The running container of a control plane component's present static Pod.
    pub(crate) fn find_component(&self, host: &str, component: ComponentName) -> Option<Placement> {
        let index = self.find(host)?;
        let node = &self[index];
        let container = node.machine.containers().find(|container| {
            container.state == ContainerState::Running
                && node.component_in(container.id) == Some(component)
        })?;
        Some(Placement { node: index, container: container.id })
    }

    /// Writes a line to the log of a control plane component, if it has a container.
    pub(crate) fn log_component(
        &mut self,
        host: &str,
        component: ComponentName,
        line: &str,
        now: SimTime,
    ) {
        if let Some(Placement { node, container }) = self.find_component(host, component) {
            self[node].machine.write_component_log(now, container, line);
        }
    }

    /// The sandbox with this IP. Among host-network sandboxes, prefers the one that listens on the
    /// port.
    pub(crate) fn find_sandbox(&self, node_index: NodeIndex, to: SocketAddr) -> Option<SandboxId> {
        let machine = &self[node_index].machine;
        let mut first = None;
        for sandbox in machine.sandboxes().filter(|sandbox| sandbox.config.ip == Some(to.ip())) {
            if sandbox.listens_externally(to.port())
                || sandbox.udp_listeners.contains_key(&to.port())
            {
                return Some(sandbox.id);
            }
            first.get_or_insert(sandbox.id);
        }
        first
    }

    /// The node and sandbox of a running Pod.
    pub(crate) fn running_sandbox(
        &self,
        namespace: &str,
        name: &str,
    ) -> Option<(&ClusterNode, &Sandbox)> {
        self.iter().filter(|node| node.is_on).find_map(|node| {
            let sandbox = node.machine.sandboxes().find(|sandbox| {
                sandbox.is_ready
                    && *sandbox.config.namespace == *namespace
                    && *sandbox.config.name == *name
            })?;
            Some((&**node, sandbox))
        })
    }
}

impl Deref for Nodes {
    type Target = IndexVec<NodeIndex, Arc<ClusterNode>>;

    fn deref(&self) -> &Self::Target {
        &self.all
    }
}

impl Index<NodeIndex> for Nodes {
    type Output = ClusterNode;

    fn index(&self, index: NodeIndex) -> &ClusterNode {
        &self.all[index]
    }
}

impl IndexMut<NodeIndex> for Nodes {
    fn index_mut(&mut self, index: NodeIndex) -> &mut ClusterNode {
        Arc::make_mut(&mut self.all[index])
    }
}
