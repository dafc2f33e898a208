//! Rows of Services.

use podlab_engine::SimTime;
use podlab_model::core::{Service, ServicePort, ServiceSpec};

use super::{Column, age, column, name, text_or, wide};
use crate::field::{NONE, OptionalField, labels_text};

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Type"),
    column("Cluster-IP"),
    column("External-IP"),
    column("Port(s)"),
    column("Age"),
    wide("Selector"),
];

pub(super) fn cells(service: &Service, now: SimTime) -> Vec<String> {
    let spec = service.spec.clone().unwrap_or_default();
    let cluster_ip = spec.cluster_ips.iter().flatten().next().or(spec.cluster_ip.as_ref());
    vec![
        name(&service.metadata),
        spec.type_.clone().unwrap_or_default(),
        text_or(cluster_ip.map(String::as_str), NONE),
        external_ip(service, &spec),
        ports(&spec),
        age(&service.metadata, now),
        labels_text(spec.selector.as_ref()),
    ]
}

fn external_ip(service: &Service, spec: &ServiceSpec) -> String {
    let external = spec.external_ips.or_empty();
    match spec.type_.as_deref() {
        Some("ExternalName") => spec.external_name.clone().unwrap_or_default(),
        Some("LoadBalancer") => {
            let balancer = balancer_addresses(service);
            match (balancer.is_empty(), external.is_empty()) {
                (true, true) => "<pending>".into(),
                (true, false) => external.join(","),
                (false, true) => balancer,
                (false, false) => format!("{balancer},{}", external.join(",")),
            }
        }
        _ => text_or(Some(&external.join(",")), NONE),
    }
}

fn balancer_addresses(service: &Service) -> String {
    let balancer = service.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    let ingress = balancer.and_then(|balancer| balancer.ingress.as_deref()).unwrap_or_default();
    let addresses: Vec<&str> = ingress
        .iter()
        .filter_map(|point| point.ip.as_deref().or(point.hostname.as_deref()))
        .collect();
    addresses.join(",")
}

fn ports(spec: &ServiceSpec) -> String {
    let ports: Vec<String> = spec.ports.iter().flatten().map(port_text).collect();
    text_or(Some(&ports.join(",")), NONE)
}

/// `80/TCP`, or with a node port `80:30080/TCP`.
fn port_text(port: &ServicePort) -> String {
    let protocol = port.protocol.as_deref().unwrap_or("TCP");
    match port.node_port {
        Some(node_port) if node_port > 0 => format!("{}:{node_port}/{protocol}", port.port),
        _ => format!("{}/{protocol}", port.port),
    }
}
