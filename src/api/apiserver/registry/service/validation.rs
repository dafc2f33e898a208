//! Validation of Services, in upstream's order.
//!
//! Source: `pkg/apis/core/validation/validation.go`, `ValidateService`.

use podlab_engine::SortedSet;
use podlab_model::core::{ServicePort, ServiceSpec};
use podlab_model::metav1::{IntOrString, ObjectMeta};
use podlab_model::{Meta, names};
use serde_json::json;

use super::{ServiceSpecExt, is_externally_accessible};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::{addresses, internal_form, metadata};

const ONLY_BALANCER: &str = "may only be used when `type` is 'LoadBalancer'";
const SOURCE_RANGES_ANNOTATION: &str = "service.beta.kubernetes.io/load-balancer-source-ranges";
pub(crate) const TOPOLOGY_MODE_ANNOTATION: &str = "service.kubernetes.io/topology-mode";
pub(crate) const TOPOLOGY_HINTS_ANNOTATION: &str = "service.kubernetes.io/topology-aware-hints";

pub(super) fn validate(spec: &ServiceSpec, meta: &ObjectMeta, errors: &mut Errors) {
    // Upstream allocates IPs before it validates, so these errors hide all others. Source:
    // `initIPFamilyFields`.
    let mut family_errors = Errors::default();
    validate_ip_families(spec, &mut family_errors);
    if !family_errors.is_empty() {
        *errors = family_errors;
        return;
    }

    if let Some(mode) = meta.annotation(TOPOLOGY_MODE_ANNOTATION)
        && meta.annotation(TOPOLOGY_HINTS_ANNOTATION).is_some_and(|hints| hints != mode)
    {
        let detail =
            format!("must match annotations[{TOPOLOGY_HINTS_ANNOTATION}] when both are specified");
        let annotations = Path::new("metadata.annotations");
        errors.invalid(annotations.key(TOPOLOGY_MODE_ANNOTATION), mode, detail);
    }

    let ports = spec.ports.as_deref().unwrap_or_default();
    // Headless and ExternalName Services are useful through DNS alone, so they need no ports.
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
        errors.all_invalid(
            format_args!("spec.externalIPs[{index}]"),
            ip,
            addresses::endpoint_ip(ip),
        );
    }

    errors.one_of(
        "spec.type",
        Some(spec.kind()),
        &["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"],
    );
    validate_node_ports(spec, errors);
    validate_unique_ports(ports, errors);
    validate_source_ranges(spec, meta, errors);
    validate_load_balancer(spec, errors);
    validate_traffic_policies(spec, errors);
}

fn validate_type(spec: &ServiceSpec, errors: &mut Errors) {
    match spec.kind() {
        // Node ports and load balancers lead to a cluster IP, so these types cannot be headless.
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
        ("spec.clusterIPs", spec.cluster_ips.as_ref().is_some_and(|all| !all.is_empty())),
        ("spec.ipFamilies", spec.ip_families.as_ref().is_some_and(|families| !families.is_empty())),
        ("spec.ipFamilyPolicy", spec.ip_family_policy.is_some()),
    ];
    for (field, _) in given.into_iter().filter(|(_, is_given)| *is_given) {
        errors.forbidden(field, "may not be set for ExternalName services");
    }

    // The name may be fully qualified, with a dot at the end.
    let name = spec.external_name.as_deref().unwrap_or_default();
    match name.trim_suffix('.') {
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
            // The ports of the endpoints are matched by name, so only a single port can do without
            // one.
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

    let ips = spec.cluster_ips.as_deref().unwrap_or_default();
    match (spec.cluster_ip.as_deref().unwrap_or_default(), ips.first()) {
        ("", Some(_)) => {
            let detail = "must be empty when `clusterIP` is not specified";
            errors.invalid("spec.clusterIPs", ips, detail);
        }
        (primary, Some(first)) if primary != first => {
            errors.invalid("spec.clusterIPs", ips, "first value must match `clusterIP`");
        }
        _ => {}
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
    validate_cluster_ips(ips, errors);

    if !errors.is_empty() {
        return;
    }

    if spec.ip_family_policy.as_deref() == Some("SingleStack") {
        for (count, what) in [(ips.len(), "cluster IPs"), (families.len(), "IP families")] {
            if count > 1 {
                let detail = format!(
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple {what} are \
                     specified"
                );
                errors.invalid("spec.ipFamilyPolicy", "SingleStack", detail);
            }
        }
    }
    if ips.get(1).is_some_and(|ip| addresses::is_v6(ip)) {
        errors.invalid("spec.clusterIPs[1]", ips, "IPv6 is not configured on this cluster");
    }
}

fn validate_cluster_ips(ips: &[String], errors: &mut Errors) {
    let list = Path::new("spec.clusterIPs");
    let before = errors.count();
    for (index, ip) in ips.iter().enumerate() {
        if index > 0 || ip != "None" {
            errors.all_invalid(list.index(index), ip, addresses::ip(ip));
        } else if ips.len() > 1 {
            errors.invalid(list, ips, "'None' must be the first and only value");
        }
    }
    let are_valid = errors.count() == before;

    if ips.len() > 2 {
        errors.invalid(list, ips, "may only hold up to 2 values");
    }
    let v6_count = ips.iter().filter(|ip| addresses::is_v6(ip)).count();
    if are_valid && ips.len() > 1 && (v6_count == 0 || v6_count == ips.len()) {
        errors.invalid(list, ips, "may specify no more than one IP for each IP family");
    }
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
            // The error quotes a whole ServicePort, in which only the number and the protocol are
            // set.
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

/// The annotation is the older form of the field, and counts only without it.
fn validate_source_ranges(spec: &ServiceSpec, meta: &ObjectMeta, errors: &mut Errors) {
    let is_balancer = spec.kind() == "LoadBalancer";

    if let Some(ranges) = spec.load_balancer_source_ranges.as_ref().filter(|all| !all.is_empty()) {
        let list = Path::new("spec.LoadBalancerSourceRanges");
        if !is_balancer {
            errors.forbidden(list, ONLY_BALANCER);
        }
        for (index, range) in ranges.iter().map(|range| range.trim()).enumerate() {
            errors.all_invalid(list.index(index), range, addresses::cidr(range));
        }
    } else if let Some(text) = meta.annotation(SOURCE_RANGES_ANNOTATION).map(str::trim) {
        let field = format!("metadata.annotations[{SOURCE_RANGES_ANNOTATION}]");
        if !is_balancer {
            errors.forbidden(&field, ONLY_BALANCER);
        }
        for range in text.split(',').map(str::trim).filter(|_| !text.is_empty()) {
            errors.all_invalid(&field, range, addresses::cidr(range));
        }
    }
}

fn validate_load_balancer(spec: &ServiceSpec, errors: &mut Errors) {
    let is_balancer = spec.kind() == "LoadBalancer";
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
