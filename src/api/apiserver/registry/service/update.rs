//! Normalization of Service updates: type-dependent fields and allocated values.

use podlab_engine::SortedSet;
use podlab_model::core::ServiceSpec;

use super::{ServiceSpecExt, is_externally_accessible};

/// Clears the fields that only the old type uses, unless the client changed them. Source:
/// `dropTypeDependentFields`.
pub(super) fn drop_type_dependent_fields(new: &mut ServiceSpec, old: &ServiceSpec) {
    if old.kind() != "ExternalName" && new.kind() == "ExternalName" {
        if new.cluster_ip == old.cluster_ip && new.cluster_ips == old.cluster_ips {
            new.cluster_ip = None;
            new.cluster_ips = None;
        }
        new.ip_families.take_if(|families| old.ip_families.as_ref() == Some(families));
        new.ip_family_policy.take_if(|policy| old.ip_family_policy.as_ref() == Some(policy));
        new.internal_traffic_policy
            .take_if(|policy| old.internal_traffic_policy.as_ref() == Some(policy));
    }

    if old.may_have_node_ports() && !new.may_have_node_ports() {
        let before: SortedSet<_> =
            old.ports.iter().flatten().filter_map(|port| port.node_port).collect();
        for port in new.ports.iter_mut().flatten() {
            if port.node_port.is_some_and(|number| before.contains(&number)) {
                port.node_port = None;
            }
        }
    }

    if is_externally_accessible(old)
        && !is_externally_accessible(new)
        && new.external_traffic_policy == old.external_traffic_policy
    {
        new.external_traffic_policy = None;
    }

    if old.needs_health_check()
        && !new.needs_health_check()
        && new.health_check_node_port == old.health_check_node_port
    {
        new.health_check_node_port = None;
    }

    if new.kind() != "LoadBalancer" {
        new.allocate_load_balancer_node_ports = None;
        if old.kind() == "LoadBalancer" && new.load_balancer_class == old.load_balancer_class {
            new.load_balancer_class = None;
        }
    }
}

/// Keeps allocated cluster IPs and node ports that the client omits. Source:
/// `patchAllocatedValues`.
pub(super) fn patch_allocated(new: &mut ServiceSpec, old: &ServiceSpec) {
    if new.kind() != "ExternalName" && old.kind() != "ExternalName" {
        if new.cluster_ip.as_ref().is_none_or(String::is_empty) {
            new.cluster_ip.clone_from(&old.cluster_ip);
        }
        if new.cluster_ips.as_ref().is_none_or(Vec::is_empty) && new.cluster_ip == old.cluster_ip {
            new.cluster_ips.clone_from(&old.cluster_ips);
        }
    }

    if new.needs_health_check()
        && old.needs_health_check()
        && new.health_check_node_port.unwrap_or(0) == 0
    {
        new.health_check_node_port = old.health_check_node_port;
    }

    if new.needs_node_ports() && old.needs_node_ports() {
        keep_node_ports(new, old);
    }
}

/// Updates `clusterIPs` if the client changed only `clusterIP`. Source: `NormalizeClusterIPs`.
pub(super) fn normalize_cluster_ips(new: &mut ServiceSpec, old: &ServiceSpec) {
    let is_changed = new.cluster_ip != old.cluster_ip;
    if !is_changed || new.cluster_ips != old.cluster_ips {
        return;
    }

    match new.cluster_ip.as_deref().unwrap_or_default() {
        "" => new.cluster_ips = None,
        address => {
            if let Some(first) = new.cluster_ips.as_mut().and_then(|all| all.first_mut()) {
                *first = address.to_owned();
            }
        }
    }
}

/// A port is recognised by its name, so it keeps its node port when its number changes.
fn keep_node_ports(new: &mut ServiceSpec, old: &ServiceSpec) {
    // The client may have given one of the old node ports to another port.
    let taken: SortedSet<i32> =
        new.ports.iter().flatten().filter_map(|port| port.node_port).collect();

    for port in new.ports.iter_mut().flatten().filter(|port| port.node_port.unwrap_or(0) == 0) {
        let name = port.name.as_deref().unwrap_or_default();
        let before =
            old.ports.iter().flatten().find(|one| one.name.as_deref().unwrap_or_default() == name);
        port.node_port =
            before.and_then(|one| one.node_port).filter(|number| !taken.contains(number));
    }
}
