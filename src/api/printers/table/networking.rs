//! Rows of Ingresses, IngressClasses, NetworkPolicies, Endpoints, IPAddresses and ServiceCIDRs.

use podlab_engine::SimTime;
use podlab_model::core::Endpoints;
use podlab_model::networking::{IPAddress, Ingress, IngressClass, NetworkPolicy, ServiceCIDR};
use podlab_model::selector::format_typed;

use super::{Column, age, column, join_truncated, name, text_or};
use crate::field::{NONE, OptionalField};

pub(super) const INGRESS_COLUMNS: &[Column] = &[
    column("Name"),
    column("Class"),
    column("Hosts"),
    column("Address"),
    column("Ports"),
    column("Age"),
];

pub(super) fn ingress_cells(ingress: &Ingress, now: SimTime) -> Vec<String> {
    let spec = ingress.spec.clone().unwrap_or_default();
    let hosts: Vec<String> = spec
        .rules
        .iter()
        .flatten()
        .filter_map(|rule| rule.host.clone().filter(|host| !host.is_empty()))
        .collect();
    let has_tls = spec.tls.as_ref().is_some_and(|tls| !tls.is_empty());

    vec![
        name(&ingress.metadata),
        text_or(spec.ingress_class_name.as_deref(), NONE),
        join_truncated(&hosts, "*"),
        ingress_addresses(ingress),
        if has_tls { "80, 443" } else { "80" }.to_owned(),
        age(&ingress.metadata, now),
    ]
}

pub(crate) fn ingress_addresses(ingress: &Ingress) -> String {
    let status = ingress.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    let points = status.and_then(|balancer| balancer.ingress.as_deref()).unwrap_or_default();
    let list: Vec<&str> = points
        .iter()
        .filter_map(|point| point.ip.as_deref().or(point.hostname.as_deref()))
        .collect();
    list.join(",")
}

pub(super) const INGRESS_CLASS_COLUMNS: &[Column] =
    &[column("Name"), column("Controller"), column("Parameters"), column("Age")];

pub(super) fn ingress_class_cells(class: &IngressClass, now: SimTime) -> Vec<String> {
    let spec = class.spec.clone().unwrap_or_default();
    let parameters = spec.parameters.map(|parameters| {
        let kind = parameters.api_group.map_or_else(String::new, |group| format!(".{group}"));
        format!("{}{kind}/{}", parameters.kind, parameters.name)
    });
    vec![
        name(&class.metadata),
        spec.controller.unwrap_or_default(),
        text_or(parameters.as_deref(), NONE),
        age(&class.metadata, now),
    ]
}

pub(super) const POLICY_COLUMNS: &[Column] =
    &[column("Name"), column("Pod-Selector"), column("Age")];

pub(super) fn network_policy_cells(policy: &NetworkPolicy, now: SimTime) -> Vec<String> {
    let selector = policy.spec.as_ref().and_then(|spec| spec.pod_selector.as_ref());
    vec![name(&policy.metadata), format_typed(selector), age(&policy.metadata, now)]
}

pub(super) const ENDPOINTS_COLUMNS: &[Column] =
    &[column("Name"), column("Endpoints"), column("Age")];

pub(super) fn endpoints_cells(endpoints: &Endpoints, now: SimTime) -> Vec<String> {
    let mut list = Vec::new();
    for subset in endpoints.subsets.iter().flatten() {
        let addresses = subset.addresses.or_empty();

        // The Endpoints of a headless Service may have no ports.
        if subset.ports.non_empty().is_none() {
            list.extend(addresses.iter().map(|address| address.ip.clone()));
        }
        for port in subset.ports.or_empty() {
            list.extend(addresses.iter().map(|address| host_and_port(&address.ip, port.port)));
        }
    }

    vec![name(&endpoints.metadata), join_truncated(&list, NONE), age(&endpoints.metadata, now)]
}

/// An IPv6 address gets brackets.
fn host_and_port(ip: &str, port: i32) -> String {
    if ip.contains(':') { format!("[{ip}]:{port}") } else { format!("{ip}:{port}") }
}

pub(super) const IP_ADDRESS_COLUMNS: &[Column] =
    &[column("Name"), column("ParentRef"), column("Age")];

pub(super) fn ip_address_cells(address: &IPAddress, now: SimTime) -> Vec<String> {
    let parent = &address.spec.parent_ref;
    let parts =
        [parent.group.or_empty(), &parent.resource, parent.namespace.or_empty(), &parent.name];
    let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
    vec![name(&address.metadata), parts.join("/"), age(&address.metadata, now)]
}

pub(super) const SERVICE_CIDR_COLUMNS: &[Column] =
    &[column("Name"), column("CIDRs"), column("Age")];

pub(super) fn service_cidr_cells(range: &ServiceCIDR, now: SimTime) -> Vec<String> {
    let cidrs = range.spec.as_ref().and_then(|spec| spec.cidrs.clone()).unwrap_or_default();
    vec![name(&range.metadata), cidrs.join(","), age(&range.metadata, now)]
}
