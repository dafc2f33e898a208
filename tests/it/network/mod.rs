//! Network tests: Services, DNS, network policies, CNI plugins and ingress.

mod dns;
mod fabric;
mod gateway;
mod ingress;
mod lost_requests;
mod on_a_node;
mod policy_manifests;
mod proxy;
mod proxy_cost;
mod reachability;
mod reference_model;
mod services;
mod trace;
mod traffic;

use podlab_cluster::trace::{Source, Trace};
use podlab_cluster::{Cluster, ClusterSpec, NetworkSpec, NodePool};
use podlab_network::Plugin;

use crate::harness::{apply_ok, booted_with, wait};

/// Three worker nodes with `plugin` installed and `manifests` applied.
fn cluster_with_plugin(
    plugin: Plugin,
    set_up: impl FnOnce(&mut ClusterSpec),
    manifests: &str,
) -> Cluster {
    let mut cluster = booted_with(1, 3, 60, |spec| {
        spec.control_plane_nodes = true;
        spec.network = Some(NetworkSpec { plugin: Some(plugin), mtu: None });
        spec.nodes = vec![NodePool { count: 3, ..NodePool::default() }];
        set_up(spec);
    });
    apply_ok(&mut cluster, manifests);
    wait(&mut cluster, 30);
    cluster
}

fn trace_from(cluster: &Cluster, pod: &str, host: &str, port: u16) -> Trace {
    cluster.trace_request(&Source::Pod("default".into(), pod.into()), host, port).unwrap()
}
