//! The kubelet in a whole cluster, driven by scripts. `node` tests a kubelet by itself.

mod containers;
mod eviction;
mod images;
mod node_status;
mod probes;
mod resources;
mod restarts;
mod start;
mod static_pods;
mod status;
mod volumes;
