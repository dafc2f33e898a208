//! `kubectl describe` for Ingresses, IngressClasses and Endpoints.

use podlab_model::Meta;
use podlab_model::core::{Endpoints, Service};
use podlab_model::networking::{Ingress, IngressBackend, IngressClass, IngressRule, IngressTLS};

use super::related::Related;
use super::service::endpoints as service_endpoints;
use super::writer::{DescribeWriter, or_none};
use crate::field::{NONE, OptionalField, UNSET};
use crate::table::ingress_addresses;

pub(super) fn describe(text: &mut DescribeWriter, ingress: &Ingress, related: &Related<'_>) {
    let meta = &ingress.metadata;
    let spec = ingress.spec.clone().unwrap_or_default();
    text.field(0, "Name", meta.name());
    text.labels("Labels", meta.labels.as_ref());
    text.field(0, "Namespace", meta.namespace());

    text.field(0, "Address", ingress_addresses(ingress));
    text.field(0, "Ingress Class", spec.ingress_class_name.as_deref().unwrap_or(NONE));

    let namespace = meta.namespace();
    let default = spec.default_backend.as_ref();
    let default = default
        .map_or_else(|| "<default>".into(), |backend| backend_line(backend, namespace, related));
    text.field(0, "Default backend", &default);

    write_tls(text, spec.tls.or_empty());
    write_rules(text, spec.rules.or_empty(), &default, namespace, related);
    text.annotations("Annotations", meta.annotations.as_ref());
}

fn write_tls(text: &mut DescribeWriter, entries: &[IngressTLS]) {
    if !entries.is_empty() {
        text.line(0, "TLS:");
    }
    for tls in entries {
        let hosts = tls.hosts.or_empty().join(",");
        match tls.secret_name.non_empty() {
            Some(secret) => text.line(1, format_args!("{secret} terminates {hosts}")),
            None => text.line(1, format_args!("SNI routes {hosts}")),
        }
    }
}

fn write_rules(
    text: &mut DescribeWriter,
    rules: &[IngressRule],
    default_backend: &str,
    namespace: &str,
    related: &Related<'_>,
) {
    text.line(0, "Rules:");
    text.line(1, "Host\tPath\tBackends");
    text.line(1, "----\t----\t--------");

    for rule in rules {
        let Some(http) = &rule.http else { continue };
        text.line(1, format_args!("{}\t", rule.host.non_empty().unwrap_or("*")));
        for path in &http.paths {
            let backend = backend_line(&path.backend, namespace, related);
            text.line(2, format_args!("\t{} \t{backend}", path.path.or_empty()));
        }
    }

    // Without HTTP rules, everything goes to the default backend.
    if rules.iter().all(|rule| rule.http.is_none()) {
        text.line(1, format_args!("*\t*\t{default_backend}"));
    }
}

/// `web:80 (10.244.1.2:8080)`: the port of a Service, and the endpoints behind it.
fn backend_line(backend: &IngressBackend, namespace: &str, related: &Related<'_>) -> String {
    let Some(service_ref) = &backend.service else {
        let Some(resource) = &backend.resource else { return String::new() };
        let group = resource.api_group.or_empty();
        return format!("APIGroup: {group}, Kind: {}, Name: {}", resource.kind, resource.name);
    };

    let port = service_ref.port.clone().unwrap_or_default();
    let number = port.number.unwrap_or(0);
    let name = port.name.unwrap_or_default();
    let label = if number == 0 {
        format!("{}:{name}", service_ref.name)
    } else {
        format!("{}:{number}", service_ref.name)
    };

    let Some(service) = related.get::<Service>(namespace, &service_ref.name) else {
        return format!("{label} (<error: services \"{}\" not found>)", service_ref.name);
    };

    // EndpointSlices know a port by the name that the Service gives it, not by its number.
    let ports = service.spec.iter().flat_map(|spec| spec.ports.iter().flatten());
    let mut matching = ports.filter(|port| {
        if number != 0 { port.port == number } else { port.name.as_deref() == Some(name.as_str()) }
    });
    let port = matching.next_back().map_or("", |port| port.name.or_empty());
    let slices = related.slices_of(namespace, &service_ref.name);
    format!("{label} ({})", service_endpoints(&slices, port))
}

pub(super) fn describe_class(text: &mut DescribeWriter, class: &IngressClass) {
    let spec = class.spec.clone().unwrap_or_default();
    text.cluster_header(&class.metadata);
    text.field(0, "Controller", spec.controller.or_empty());

    let Some(parameters) = spec.parameters else { return };
    text.line(0, "Parameters:");
    text.optional(1, "APIGroup", parameters.api_group.as_deref());
    text.field(1, "Kind", parameters.kind);
    text.field(1, "Name", parameters.name);
}

pub(super) fn describe_endpoints(text: &mut DescribeWriter, endpoints: &Endpoints) {
    text.header(&endpoints.metadata);
    text.line(0, "Subsets:");
    for subset in endpoints.subsets.iter().flatten() {
        for (title, list) in
            [("Addresses", &subset.addresses), ("NotReadyAddresses", &subset.not_ready_addresses)]
        {
            let addresses: Vec<&str> =
                list.iter().flatten().map(|address| address.ip.as_str()).collect();
            text.field(1, title, or_none(&addresses.join(",")));
        }

        let ports = subset.ports.or_empty();
        if !ports.is_empty() {
            text.line(1, "Ports:");
            text.line(2, "Name\tPort\tProtocol");
            text.line(2, "----\t----\t--------");
        }
        for port in ports {
            let name = port.name.non_empty().unwrap_or(UNSET);
            text.line(2, format_args!("{name}\t{}\t{}", port.port, port.protocol.or_empty()));
        }

        text.line(0, "");
    }
}
