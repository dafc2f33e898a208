//! `kubectl describe` for Nodes.

use podlab_model::coordination::Lease;
use podlab_model::core::{Node, NodeStatus};
use podlab_model::node::NodeExt;
use podlab_model::{Meta, Pod};

use super::node_resources;
use super::related::{NODE_LEASE_NAMESPACE, Related};
use super::writer::{DescribeWriter, or_none};
use crate::date::{rfc1123, rfc1123_micro};
use crate::field::{OptionalField, UNSET, shown_or};
use crate::table::node_roles;

pub(super) fn describe(text: &mut DescribeWriter, node: &Node, related: &Related<'_>) {
    let meta = &node.metadata;
    text.field(0, "Name", meta.name());
    text.field(0, "Roles", or_none(&node_roles(meta).join(",")));
    text.labels("Labels", meta.labels.as_ref());
    text.annotations("Annotations", meta.annotations.as_ref());
    text.field(0, "CreationTimestamp", rfc1123(meta.creation_timestamp.as_ref()));
    text.taints(node.taints());
    text.field(0, "Unschedulable", node.is_unschedulable());

    match related.get::<Lease>(NODE_LEASE_NAMESPACE, meta.name()) {
        Some(lease) => describe_lease(text, lease),
        None => {
            let missing = format!("leases.coordination.k8s.io \"{}\" not found", meta.name());
            text.field(0, "Lease", format_args!("Failed to get lease: {missing}"));
        }
    }

    let status = node.status.clone().unwrap_or_default();
    write_conditions(text, &status);
    text.line(0, "Addresses:");
    for address in status.addresses.iter().flatten() {
        text.field(1, &address.type_, &address.address);
    }

    for (title, resources) in [("Capacity", &status.capacity), ("Allocatable", &status.allocatable)]
    {
        if let Some(resources) = resources.as_ref().filter(|resources| !resources.is_empty()) {
            text.line(0, format_args!("{title}:"));
            for (resource, amount) in resources {
                text.field(1, resource, &amount.0);
            }
        }
    }

    write_system_info(text, &status);
    let spec = node.spec.clone().unwrap_or_default();
    text.optional(0, "PodCIDR", spec.pod_cidr.as_deref());
    text.optional(0, "PodCIDRs", Some(&spec.pod_cidrs.or_empty().join(",")));
    text.optional(0, "ProviderID", spec.provider_id.as_deref());

    // A Pod that has ended holds no resources.
    let mut pods: Vec<_> = related.of_kind::<Pod>().collect();
    pods.retain(|pod| pod.node_name() == meta.name() && !pod.is_terminal());
    node_resources::describe(text, &status, &pods);
}

fn describe_lease(text: &mut DescribeWriter, lease: &Lease) {
    let spec = lease.spec.clone().unwrap_or_default();
    text.line(0, "Lease:");
    text.field(1, "HolderIdentity", spec.holder_identity.as_deref().unwrap_or(UNSET));
    text.field(1, "AcquireTime", shown_or(spec.acquire_time.as_ref().map(rfc1123_micro), UNSET));
    text.field(1, "RenewTime", shown_or(spec.renew_time.as_ref().map(rfc1123_micro), UNSET));
}

fn write_conditions(text: &mut DescribeWriter, status: &NodeStatus) {
    let Some(conditions) = status.conditions.non_empty() else { return };

    text.line(0, "Conditions:");
    text.line(1, "Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage");
    text.line(1, "----\t------\t-----------------\t------------------\t------\t-------");
    for condition in conditions {
        let heartbeat = rfc1123(condition.last_heartbeat_time.as_ref());
        let transition = rfc1123(condition.last_transition_time.as_ref());
        let cells = [
            &condition.type_,
            &condition.status,
            &heartbeat,
            &transition,
            condition.reason.or_empty(),
            condition.message.or_empty(),
        ];
        text.line(1, cells.join(" \t"));
    }
}

fn write_system_info(text: &mut DescribeWriter, status: &NodeStatus) {
    let info = status.node_info.clone().unwrap_or_default();
    text.line(0, "System Info:");
    for (name, value) in [
        ("Machine ID", info.machine_id),
        ("System UUID", info.system_uuid),
        ("Boot ID", info.boot_id),
        ("Kernel Version", info.kernel_version),
        ("OS Image", info.os_image),
        ("Operating System", info.operating_system),
        ("Architecture", info.architecture),
        ("Container Runtime Version", info.container_runtime_version),
        ("Kubelet Version", info.kubelet_version),
    ] {
        text.field(1, name, value);
    }
}
