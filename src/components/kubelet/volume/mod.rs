//! Volumes: mounting them for a Pod and into its containers, and the CSI plugins of the node.

pub mod csi_node;
pub mod manager;
pub mod mounts;
