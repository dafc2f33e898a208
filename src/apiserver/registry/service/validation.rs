//! Validation of Services, in upstream's order.
//!
//! Source: `pkg/apis/core/validation/validation.go`, `ValidateService`.

use podlab_engine::SortedSet;
use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::internal_form;
use crate::registry::metadata;
use podlab_model::core::{ServicePort, ServiceSpec};
use podlab_model::metav1::IntOrString;
use podlab_model::names;

use super::{ServiceSpecExt, is_externally_accessible};

const ONLY_BALANCER: &str = "may only be used when `type` is 'LoadBalancer'";

pub(super) fn validate(spec: &ServiceSpec, errors: &mut Errors) {
    // Upstream allocates IPs before it validates, so these errors hide all others. Source:
    // `initIPFamilyFields`.
    let mut family_errors = Errors::default();
    validate_ip_families(spec, &mut family_errors);
    if !family_errors.is_empty() {
        *errors = family_errors;
        return;
    }

    let ports = spec.ports.as_deref().unwrap_or_default();
    if ports.is_empty()
        && spec.cluster_ip.as_deref() != Some("None")
        && spec.kind() != "ExternalName"
    {
        errors.required("spec.ports", "");
    }
    validate_type(spec, errors);
    validate_ports(ports, errors);

    if let Some(selector) = &spec.selector {
        metadata::validate_labels("spec.selector", selector, errors);
    }

    errors.one_of("spec.sessionAffinity", spec.session_affinity.as_deref(), &["ClientIP", "None"]);
    validate_affinity(spec, errors);

    for (index, ip) in spec.external_ips.iter().flatten().enumerate() {
        errors.all_invalid(format_args!("spec.externalIPs[{index}]"), ip, names::endpoint_ip(ip));
    }

    errors.one_of(
        "spec.type",
        Some(spec.kind()),
        &["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"],
    );
    validate_node_ports(spec, errors);
    validate_unique_ports(ports, errors);
    validate_load_balancer(spec, errors);
    validate_traffic_policies(spec, errors);
}

fn validate_type(spec: &ServiceSpec, errors: &mut Errors) {
    match spec.kind() {
        "LoadBalancer" | "NodePort" if spec.cluster_ip.as_deref() == Some("None") => {
            let detail = format!("may not be set to 'None' for {} services", spec.kind());
            errors.invalid("spec.clusterIPs[0]", "None", detail);
        }
        "ExternalName" => validate_external_name(spec, errors),
        _ => {}
    }
}

fn validate_external_name(spec: &ServiceSpec, errors: &mut Errors) {
    let given = [
        ("spec.clusterIPs", spec.cluster_ip.as_ref().is_some_and(|address| !address.is_empty())),
        ("spec.ipFamilies", spec.ip_families.as_ref().is_some_and(|families| !families.is_empty())),
        ("spec.ipFamilyPolicy", spec.ip_family_policy.is_some()),
    ];
    for (field, _) in given.into_iter().filter(|(_, is_given)| *is_given) {
        errors.forbidden(field, "may not be set for ExternalName services");
    }

    match spec.external_name.as_deref().unwrap_or_default().trim_end_matches('.') {
        "" => errors.required("spec.externalName", ""),
        name => errors.all_invalid("spec.externalName", name, names::dns1123_subdomain(name)),
    }
}

fn validate_ports(ports: &[ServicePort], errors: &mut Errors) {
    let list = Path::new("spec.ports");
    let mut seen = SortedSet::new();
    for (index, port) in ports.iter().enumerate() {
        let field = list.index(index);
        match port.name.as_deref().unwrap_or_default() {
            "" if ports.len() > 1 => errors.required(field.child("name"), ""),
            "" => {}
            name => {
                errors.all_invalid(field.child("name"), name, names::dns1123_label(name));
                if !seen.insert(name) {
                    errors.duplicate(field.child("name"), name);
                }
            }
        }

        errors.port_number(field.child("port"), port.port);
        errors.one_of(field.child("protocol"), port.protocol.as_deref(), &["SCTP", "TCP", "UDP"]);

        match &port.target_port {
            Some(IntOrString::Int(number)) => {
                errors.port_number(field.child("targetPort"), *number)
            }
            Some(IntOrString::String(name)) => {
                errors.all_invalid(field.child("targetPort"), name, names::port_name(name));
            }
            None => {}
        }
        if let Some(protocol) = &port.app_protocol {
            errors.all_invalid(field.child("appProtocol"), protocol, names::label_key(protocol));
        }
    }
}

fn validate_affinity(spec: &ServiceSpec, errors: &mut Errors) {
    let config = spec.session_affinity_config.as_ref();
    match spec.session_affinity.as_deref() {
        Some("ClientIP") => {
            let seconds = config
                .and_then(|config| config.client_ip.as_ref()?.timeout_seconds)
                .unwrap_or_default();
            if !(1..=86_400).contains(&seconds) {
                let field = "spec.sessionAffinityConfig.clientIP.timeoutSeconds";
                errors.invalid(field, seconds, "must be greater than 0 and less than 86400");
            }
        }
        Some("None") if config.is_some() => {
            errors.forbidden(
                "spec.sessionAffinityConfig",
                "must not be set when session affinity is None",
            );
        }
        _ => {}
    }
}

/// Source: `validateServiceClusterIPsRelatedFields`.
fn validate_ip_families(spec: &ServiceSpec, errors: &mut Errors) {
    if spec.kind() == "ExternalName" {
        return;
    }
    let families = spec.ip_families.as_deref().unwrap_or_default();
    for (index, family) in families.iter().enumerate() {
        let field = format!("spec.ipFamilies[{index}]");
        errors.one_of(&field, Some(family), &["IPv4", "IPv6"]);
        if families[..index].contains(family) {
            errors.duplicate(field, family.as_str());
        }
    }

    let policies = ["PreferDualStack", "RequireDualStack", "SingleStack"];
    errors.one_of("spec.ipFamilyPolicy", spec.ip_family_policy.as_deref(), &policies);
}

/// Node ports must be unique, and are forbidden for `ClusterIP`.
fn validate_node_ports(spec: &ServiceSpec, errors: &mut Errors) {
    let mut seen = SortedSet::new();
    let all = spec.ports.iter().flatten().enumerate();
    let given: Vec<_> = all.filter(|(_, port)| port.node_port.unwrap_or(0) != 0).collect();

    if spec.kind() == "ClusterIP" {
        for (index, _) in &given {
            let detail = "may not be used when `type` is 'ClusterIP'";
            errors.forbidden(format_args!("spec.ports[{index}].nodePort"), detail);
        }
    }

    // TCP and UDP may share a node port.
    for (index, port) in given {
        if !seen.insert((port.protocol.as_deref(), port.node_port)) {
            errors.duplicate(format_args!("spec.ports[{index}].nodePort"), port.node_port);
        }
    }
}

/// Source: the end of `ValidateService`.
fn validate_unique_ports(ports: &[ServicePort], errors: &mut Errors) {
    let mut seen = SortedSet::new();
    for (index, port) in ports.iter().enumerate() {
        if !seen.insert((port.port, port.protocol.as_deref())) {
            let key = ServicePort {
                port: port.port,
                protocol: port.protocol.clone(),
                ..ServicePort::default()
            };
            errors.duplicate_preformatted(
                format_args!("spec.ports[{index}]"),
                &internal_form::to_json("ServicePort", &key),
            );
        }
    }
}

fn validate_load_balancer(spec: &ServiceSpec, errors: &mut Errors) {
    let is_balancer = spec.kind() == "LoadBalancer";
    let ranges = spec.load_balancer_source_ranges.as_deref().unwrap_or_default();
    if !ranges.is_empty() && !is_balancer {
        errors.forbidden("spec.LoadBalancerSourceRanges", ONLY_BALANCER);
    }
    for (index, range) in ranges.iter().enumerate() {
        errors.all_invalid(
            format_args!("spec.LoadBalancerSourceRanges[{index}]"),
            range,
            names::cidr(range),
        );
    }

    if spec.allocate_load_balancer_node_ports.is_some() && !is_balancer {
        errors.forbidden("spec.allocateLoadBalancerNodePorts", ONLY_BALANCER);
    }
    match spec.load_balancer_class.as_deref() {
        Some(_) if !is_balancer => errors.forbidden("spec.loadBalancerClass", ONLY_BALANCER),
        Some(class) => errors.all_invalid("spec.loadBalancerClass", class, names::label_key(class)),
        None => {}
    }
}

/// Source: `validateServiceExternalTrafficPolicy` and what follows it.
fn validate_traffic_policies(spec: &ServiceSpec, errors: &mut Errors) {
    let policies = ["Cluster", "Local"];
    match spec.external_traffic_policy.as_deref() {
        Some(policy) if !is_externally_accessible(spec) => {
            let detail = "may only be set for externally-accessible services";
            errors.invalid("spec.externalTrafficPolicy", policy, detail);
        }
        policy => errors.one_of("spec.externalTrafficPolicy", policy, &policies),
    }

    if spec.health_check_node_port.is_some_and(|port| port != 0) && !spec.needs_health_check() {
        let detail =
            "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
        errors.invalid("spec.healthCheckNodePort", json!(spec.health_check_node_port), detail);
    }

    errors.one_of("spec.internalTrafficPolicy", spec.internal_traffic_policy.as_deref(), &policies);
    let distributions = ["PreferClose", "PreferSameZone", "PreferSameNode"];
    errors.one_of("spec.trafficDistribution", spec.traffic_distribution.as_deref(), &distributions);
}
