//! Benchmarks of the kube-proxy state with 5,000 nodes, 10,000 Services and 100,000 endpoints. The
//! cost of an update must depend only on what changed, and total memory must stay below 200 MB.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use divan::Bencher;
// It links the simulated programs.
use podlab as _;
use podlab_client::Delta;
use podlab_engine::{CauseId, Seed, SimDuration, SimTime};
use podlab_model::Object;
use podlab_model::core::{Node, Service};
use podlab_model::discovery::EndpointSlice;
use podlab_network::{ConnectionSource, Network, ProxySpec};
use serde_json::{Value, json};

const NODES: u32 = 5_000;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[expect(clippy::print_stderr, reason = "a figure that divan does not know of")]
fn main() {
    let before = resident_kib();
    let network = build_network(10_000, 10);
    let all = network.table().iter().map(|(_, version)| version.endpoints.len()).sum::<usize>();
    eprintln!(
        "{NODES} nodes, 10000 Services, {all} endpoints: {} MB",
        resident_kib().saturating_sub(before) / 1_024
    );
    drop(network);
    divan::main();
}

fn resident_kib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap_or_default();
    line.trim().trim_end_matches("kB").trim().parse().unwrap_or_default()
}

fn apply_object(network: &mut Network, object: impl Into<Object>, at: SimTime) {
    network.apply_delta(&Delta { old: None, new: Some(object.into()), cause: CauseId::NONE }, at);
}

fn read<T: serde::de::DeserializeOwned>(value: Value) -> Arc<T> {
    Arc::new(podlab_model::from_value(value).expect("what is written here can be read"))
}

fn cluster_ip(service: u32) -> IpAddr {
    Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 96, 1, 0)) + service).into()
}

fn pod_ip(number: u32) -> Ipv4Addr {
    Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 128, 0, 0)) + number)
}

/// One EndpointSlice of a Service; `is_ready` applies to its first endpoint.
fn slice(service: u32, number: u32, endpoints: u32, is_ready: bool) -> Arc<EndpointSlice> {
    let endpoint = |index: u32| {
        let pod_number = service * 10 + number * 100 + index;
        let name = format!("service-{service}-{number}-{index}");
        json!({
            "addresses": [pod_ip(pod_number).to_string()],
            "conditions": {"ready": is_ready || index > 0, "serving": true, "terminating": false},
            "nodeName": format!("node-{}", pod_number % NODES),
            "targetRef": {"kind": "Pod", "namespace": "default", "name": name},
        })
    };
    read(json!({
        "metadata": {
            "namespace": "default", "name": format!("service-{service}-{number}"),
            "labels": {"kubernetes.io/service-name": format!("service-{service}")},
        },
        "addressType": "IPv4",
        "ports": [{"name": "", "port": 8080, "protocol": "TCP"}],
        "endpoints": (0..endpoints).map(endpoint).collect::<Vec<_>>(),
    }))
}

fn build_network(services: u32, endpoints: u32) -> Network {
    let mut network = Network::new(SimDuration::from_millis(500), ProxySpec::default());
    for node in 0..NODES {
        let name = format!("node-{node}");
        let ip = Ipv4Addr::from(u32::from(Ipv4Addr::new(10, 0, 0, 1)) + node).to_string();
        let status = json!({"addresses": [{"type": "InternalIP", "address": ip}]});
        apply_object(
            &mut network,
            read::<Node>(json!({"metadata": {"name": name}, "status": status})),
            SimTime::ZERO,
        );
    }
    for service in 0..services {
        let spec = json!({"clusterIP": cluster_ip(service).to_string(), "ports": [{"port": 80, "targetPort": 8080}]});
        let metadata = json!({"namespace": "default", "name": format!("service-{service}")});
        apply_object(
            &mut network,
            read::<Service>(json!({"metadata": metadata, "spec": spec})),
            SimTime::ZERO,
        );
        for number in 0..endpoints.div_ceil(100) {
            apply_object(
                &mut network,
                slice(service, number, endpoints.min(100), true),
                SimTime::ZERO,
            );
        }
    }
    network
}

/// One Pod's readiness changes. The arguments are (Services, endpoints per Service).
#[divan::bench(args = [(100, 10), (10_000, 10), (1, 100_000)])]
fn one_endpoint_changes(bencher: Bencher<'_, '_>, (services, endpoints): (u32, u32)) {
    let mut network = build_network(services, endpoints);
    let states = [false, true].map(|is_ready| slice(services / 2, 0, endpoints.min(100), is_ready));
    let mut turn = 0;
    bencher.bench_local(|| {
        turn += 1;
        apply_object(&mut network, Arc::clone(&states[turn % 2]), SimTime::from_secs(turn as u64));
    });
}

/// Routes one connection, from each node in turn.
#[divan::bench(args = [(100, 10), (10_000, 10)])]
fn one_connection(bencher: Bencher<'_, '_>, (services, endpoints): (u32, u32)) {
    let network = build_network(services, endpoints);
    let nodes: Vec<Arc<str>> = (0..NODES).map(|node| format!("node-{node}").into()).collect();
    let mut random = Seed(1).stream("traffic");
    let mut turn = 0;
    bencher.bench_local(|| {
        turn += 1;
        let client = ConnectionSource {
            node: &nodes[turn % nodes.len()],
            from: Some(pod_ip(1).into()),
            port: None,
            is_outside: false,
            protocol: "TCP",
        };
        let to = SocketAddr::new(cluster_ip(turn as u32 % services), 80);
        network.route(client, to, SimTime::from_secs(60), &mut random)
    });
}

/// Every checkpoint of the cluster clones the network.
#[divan::bench]
fn one_copy(bencher: Bencher<'_, '_>) {
    let network = build_network(10_000, 10);
    bencher.bench_local(|| network.clone());
}
