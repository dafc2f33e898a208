//! What released versions had in this crate and podlab no longer uses.

pub(crate) mod host_call;

use std::sync::Arc;

use crate::control_plane::node::ControlPlaneNode;
use crate::nodes::node::ClusterNode;
use crate::state::Cluster;

impl Cluster {
    #[deprecated(note = "renamed to `control_plane_nodes`")]
    pub fn masters(&self) -> &[ControlPlaneNode] {
        self.control_plane_nodes()
    }

    #[deprecated(note = "renamed to `nodes`")]
    pub fn workers(&self) -> &[Arc<ClusterNode>] {
        self.nodes()
    }
}
