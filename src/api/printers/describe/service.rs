//! `kubectl describe` for Services.

use std::sync::Arc;

use podlab_model::Meta;
use podlab_model::core::{LoadBalancerIngress, Service, ServicePort, ServiceSpec};
use podlab_model::discovery::{Endpoint, EndpointSlice};

use super::container::int_or_string;
use super::related::Related;
use super::writer::{DescribeWriter, or_none};
use crate::field::{NONE, OptionalField, UNSET, join_first, labels_text};

/// How many endpoints are shown by name.
const ENDPOINTS_MAX: usize = 3;

pub(super) fn describe(text: &mut DescribeWriter, service: &Service, related: &Related<'_>) {
    let spec = service.spec.clone().unwrap_or_default();
    text.header(&service.metadata);
    text.field(0, "Selector", labels_text(spec.selector.as_ref()));
    text.field(0, "Type", spec.type_.or_empty());
    text.optional(0, "IP Family Policy", spec.ip_family_policy.as_deref());
    write_addresses(text, service, &spec);

    let slices = related.slices_of(service.metadata.namespace(), service.metadata.name());
    for port in spec.ports.iter().flatten() {
        describe_port(text, port, &slices);
    }

    text.field(0, "Session Affinity", spec.session_affinity.or_empty());
    text.optional(0, "External Traffic Policy", spec.external_traffic_policy.as_deref());
    text.optional(0, "Internal Traffic Policy", spec.internal_traffic_policy.as_deref());
    if let Some(port) = spec.health_check_node_port.filter(|&port| port != 0) {
        text.field(0, "HealthCheck NodePort", port);
    }
    let ranges = spec.load_balancer_source_ranges.map(|ranges| ranges.join(","));
    text.optional(0, "LoadBalancer Source Ranges", ranges.as_deref());
    text.optional(0, "Traffic Distribution", spec.traffic_distribution.as_deref());
}

fn write_addresses(text: &mut DescribeWriter, service: &Service, spec: &ServiceSpec) {
    text.field(0, "IP Families", or_none(&spec.ip_families.or_empty().join(",")));
    text.field(0, "IP", spec.cluster_ip.or_empty());
    text.field(0, "IPs", or_none(&spec.cluster_ips.or_empty().join(",")));
    text.optional(0, "External IPs", Some(&spec.external_ips.or_empty().join(",")));
    text.optional(0, "Desired LoadBalancer IP", spec.load_balancer_ip.as_deref());
    text.optional(0, "External Name", spec.external_name.as_deref());

    let balancer = service.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    let ingress = balancer.and_then(|balancer| balancer.ingress.as_deref()).unwrap_or_default();
    let list: Vec<String> = ingress.iter().map(balancer_address).collect();
    text.optional(0, "LoadBalancer Ingress", Some(&list.join(", ")));
}

fn balancer_address(ingress: &LoadBalancerIngress) -> String {
    match (ingress.ip.non_empty(), &ingress.ip_mode) {
        (Some(ip), Some(mode)) => format!("{ip} ({mode})"),
        (Some(ip), None) => ip.to_owned(),
        (None, _) => ingress.hostname.or_empty().to_owned(),
    }
}

fn describe_port(text: &mut DescribeWriter, port: &ServicePort, slices: &[&Arc<EndpointSlice>]) {
    let port_name = port.name.or_empty();
    let name = port.name.non_empty().unwrap_or(UNSET);
    let protocol = port.protocol.or_empty();

    text.field(0, "Port", format_args!("{name}\t{}/{protocol}", port.port));
    let target = port.target_port.as_ref().map_or_else(|| "0".into(), int_or_string);
    text.field(0, "TargetPort", format_args!("{target}/{protocol}"));
    text.optional(0, "AppProtocol", port.app_protocol.as_deref());
    if let Some(node_port) = port.node_port.filter(|&node_port| node_port != 0) {
        text.field(0, "NodePort", format_args!("{name}\t{node_port}/{protocol}"));
    }
    text.field(0, "Endpoints", endpoints(slices, port_name));
}

/// The ready endpoints behind a port; headless Services may have slices without ports.
pub(super) fn endpoints(slices: &[&Arc<EndpointSlice>], port: &str) -> String {
    if slices.is_empty() {
        return NONE.into();
    }

    let mut list = Vec::new();
    for slice in slices {
        let ready = slice.endpoints.iter().flatten().filter(|endpoint| is_ready(endpoint));
        let addresses: Vec<&String> =
            ready.filter_map(|endpoint| endpoint.addresses.first()).collect();
        match slice.ports.non_empty() {
            None => list.extend(addresses.into_iter().cloned()),
            Some(ports) => {
                let named = ports.iter().filter(|known| known.name.or_empty() == port);
                for number in named.filter_map(|known| known.port) {
                    list.extend(addresses.iter().map(|address| format!("{address}:{number}")));
                }
            }
        }
    }

    join_first(&list, ENDPOINTS_MAX, ",")
}

/// An endpoint without a `ready` condition counts as ready.
fn is_ready(endpoint: &Endpoint) -> bool {
    endpoint.conditions.as_ref().and_then(|conditions| conditions.ready).unwrap_or(true)
}
