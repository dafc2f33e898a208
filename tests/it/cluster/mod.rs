//! Whole clusters: the control plane, its failures, scale and determinism.

/// Control-plane nodes from inside: ssh, etcd members, certificates, upgrades.
mod control_plane;
/// A control plane that is broken by its files.
mod control_plane_files;
/// `etcdctl`, with and without quorum.
mod etcdctl;
/// `fastStart` against the ordinary start.
mod fast_start;
/// How the work of the simulation grows with the cluster.
mod growth;
/// Failures of control-plane nodes.
mod ha;
/// Racks, power, cooling and repairs.
mod hall;
/// Invariants under random commands and faults.
mod invariants;
/// Clusters that are made with kubeadm.
mod kubeadm;
/// What only clusters of many nodes and Pods do.
mod large_cluster;
/// Determinism, viewing the past and rewinding.
mod replay;
/// Smoke tests of a whole cluster.
mod smoke;
