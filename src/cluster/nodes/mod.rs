//! The machines that have a kubelet.
//!
//! Reading order: `node`, `hardware`, `kubelet_link`.

pub(crate) mod hardware;
pub(crate) mod kubelet_link;
pub(crate) mod node;

use std::net::SocketAddr;
use std::ops::{Deref, Index, IndexMut};
use std::sync::Arc;

use podlab_engine::FastMap;
use podlab_machine::cri::SandboxId;
use podlab_machine::kernel::Sandbox;
use podlab_machine::{ContainerId, ContainerState};

use crate::index::{IndexVec, NodeIndex};
use crate::nodes::node::ClusterNode;

#[derive(Clone, Default)]
pub(crate) struct Nodes {
    /// Shared with checkpoints: mutable indexing copies a node on its first write.
    all: IndexVec<NodeIndex, Arc<ClusterNode>>,
    by_name: FastMap<Arc<str>, NodeIndex>,
}

impl Nodes {
    pub(crate) fn push(&mut self, node: ClusterNode) {
        self.by_name.insert(Arc::clone(&node.name), self.all.next_index());
        self.all.push(Arc::new(node));
    }

    pub(crate) fn find(&self, name: &str) -> Option<NodeIndex> {
        self.by_name.get(name).copied()
    }

    pub(crate) fn is_running(&self, index: NodeIndex, container: ContainerId) -> bool {
        let node = &self[index];
        node.is_on
            && node
                .machine
                .container(container)
                .is_some_and(|container| container.state == ContainerState::Running)
    }

    /// The sandbox with this IP. Among host-network sandboxes, prefers the one that listens on the
    /// port.
    pub(crate) fn find_sandbox(&self, node_index: NodeIndex, to: SocketAddr) -> Option<SandboxId> {
        let machine = &self[node_index].machine;
        let with_address =
            || machine.sandboxes().filter(|sandbox| sandbox.config.ip == Some(to.ip()));
        let listening = with_address().find(|sandbox| {
            sandbox.listens_externally(to.port()) || sandbox.udp_listeners.contains_key(&to.port())
        });
        listening.or_else(|| with_address().next()).map(|sandbox| sandbox.id)
    }

    /// The node and sandbox of a running Pod.
    pub(crate) fn running_sandbox(
        &self,
        namespace: &str,
        name: &str,
    ) -> Option<(&ClusterNode, &Sandbox)> {
        self.iter().filter(|node| node.is_on).find_map(|node| {
            let is_match =
                |one: &&Sandbox| *one.config.namespace == *namespace && *one.config.name == *name;
            let sandbox = node.machine.sandboxes().filter(|one| one.is_ready).find(is_match)?;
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
