//! `kubectl describe` for Pods.

use podlab_engine::Sort;
use podlab_model::core::{Container, EphemeralContainer, PodSpec, TopologySpreadConstraint};
use podlab_model::selector::format_typed;
use podlab_model::{Meta, Pod, metav1};

use super::writer::{DescribeWriter, or_none};
use super::{container, volume};
use crate::date::rfc1123;
use crate::field::{NONE, OptionalField};

pub(super) fn describe(text: &mut DescribeWriter, pod: &Pod) {
    write_header(text, pod);
    write_status(text, pod);

    let spec = pod.full_spec();
    if let Some(resources) = &spec.resources {
        text.line(0, "Resources:");
        container::write_resources(text, resources, 1);
    }

    let status = &pod.status;
    if let Some(containers) = spec.init_containers.non_empty() {
        let statuses = status.expanded().init_container_statuses.as_deref();
        container::describe(text, "Init Containers", containers, statuses, Some(pod));
    }

    let statuses = status.expanded().container_statuses.as_deref();
    container::describe(text, "Containers", &spec.containers, statuses, Some(pod));

    if let Some(containers) = spec.ephemeral_containers.non_empty() {
        let containers: Vec<Container> = containers.iter().map(to_container).collect();
        let statuses = status.expanded().ephemeral_container_statuses.as_deref();
        container::describe(text, "Ephemeral Containers", &containers, statuses, Some(pod));
    }

    write_conditions(text, pod);
    volume::describe(text, spec.volumes.as_deref(), "");
    text.field(0, "QoS Class", status.expanded().qos_class.or_empty());
    text.labels("Node-Selectors", spec.node_selector.as_ref());
    text.tolerations("Tolerations", spec.tolerations.as_deref());
    write_topology_spread(text, &spec, "");
}

fn write_header(text: &mut DescribeWriter, pod: &Pod) {
    let spec = &pod.spec;
    text.field(0, "Name", pod.metadata.name());
    text.field(0, "Namespace", pod.metadata.namespace());

    text.if_set(0, "Priority", spec.priority);
    text.optional(0, "Priority Class Name", spec.priority_class_name.as_deref());
    text.optional(0, "Runtime Class Name", spec.runtime_class_name.as_deref());
    text.optional(0, "Service Account", spec.service_account_name.as_deref());

    match pod.node_name() {
        "" => text.field(0, "Node", NONE),
        node => text.field(
            0,
            "Node",
            format_args!("{node}/{}", pod.status.expanded().host_ip.or_empty()),
        ),
    }

    if let Some(at) = &pod.status.expanded().start_time {
        text.field(0, "Start Time", rfc1123(Some(at)));
    }
    text.labels("Labels", pod.metadata.common().labels.as_ref());
    text.annotations("Annotations", pod.metadata.common().annotations.as_ref());
}

fn write_status(text: &mut DescribeWriter, pod: &Pod) {
    // A finished Pod shows its phase even while it is being deleted.
    if pod.is_terminal() {
        text.field(0, "Status", pod.phase());
    } else {
        text.status(pod.metadata.expanded(), pod.phase());
        if pod.metadata.is_terminating() {
            let grace = pod.metadata.common().deletion_grace_period_seconds.unwrap_or(0);
            text.field(0, "Termination Grace Period", format_args!("{grace}s"));
        }
    }
    text.optional(0, "Reason", pod.status.expanded().reason.as_deref());
    text.optional(0, "Message", pod.status.expanded().message.as_deref());

    let profile =
        pod.spec.security_context.as_ref().and_then(|context| context.seccomp_profile.as_ref());
    if let Some(profile) = profile {
        text.field(0, "SeccompProfile", &profile.type_);
        text.optional(0, "LocalhostProfile", profile.localhost_profile.as_deref());
    }

    text.field(0, "IP", pod.ip());
    match pod.status.expanded().pod_ips.non_empty() {
        None => text.field(0, "IPs", NONE),
        Some(ips) => {
            text.line(0, "IPs:");
            for ip in ips {
                text.field(1, "IP", &ip.ip);
            }
        }
    }

    write_controlled_by(text, pod.metadata.expanded());
    text.optional(0, "NominatedNodeName", pod.status.expanded().nominated_node_name.as_deref());
}

pub(super) fn write_controlled_by(text: &mut DescribeWriter, meta: &metav1::ObjectMeta) {
    if let Some(owner) = meta.controller() {
        text.field(0, "Controlled By", format_args!("{}/{}", owner.kind, owner.name));
    }
}

fn write_conditions(text: &mut DescribeWriter, pod: &Pod) {
    let gates = pod.spec.readiness_gates.or_empty();
    if !gates.is_empty() {
        text.line(0, "Readiness Gates:");
        text.line(1, "Type\tStatus");
        for gate in gates {
            let status = pod
                .condition(&gate.condition_type)
                .map_or("", |condition| condition.status.as_str());
            text.line(1, format_args!("{} \t{} ", gate.condition_type, or_none(status)));
        }
    }

    let conditions = pod.status.expanded().conditions.or_empty();
    if !conditions.is_empty() {
        text.line(0, "Conditions:");
        text.line(1, "Type\tStatus");
        for condition in conditions {
            text.line(1, format_args!("{} \t{} ", condition.type_, condition.status));
        }
    }
}

pub(super) fn write_topology_spread(text: &mut DescribeWriter, spec: &PodSpec, indent: &str) {
    let mut constraints: Vec<_> = spec.topology_spread_constraints.iter().flatten().collect();
    if constraints.is_empty() {
        return;
    }

    constraints.stable_sort_by_key(|constraint| &constraint.topology_key);
    text.multiline(
        &format!("{indent}Topology Spread Constraints"),
        constraints.into_iter().map(constraint_line),
    );
}

fn constraint_line(constraint: &TopologySpreadConstraint) -> String {
    let key = &constraint.topology_key;
    let action = &constraint.when_unsatisfiable;
    let skew = constraint.max_skew;
    let selector = constraint.label_selector.as_ref();
    let selector = selector.map_or_else(String::new, |selector| {
        format!(" for selector {}", format_typed(Some(selector)))
    });
    format!("{key}:{action} when max skew {skew} is exceeded{selector}")
}

/// An ephemeral container has the fields of an ordinary one and is described like one.
fn to_container(ephemeral: &EphemeralContainer) -> Container {
    let ephemeral = ephemeral.clone();
    Container {
        name: ephemeral.name,
        image: ephemeral.image,
        command: ephemeral.command,
        args: ephemeral.args,
        env: ephemeral.env,
        env_from: ephemeral.env_from,
        ports: ephemeral.ports,
        resources: ephemeral.resources,
        security_context: ephemeral.security_context,
        volume_mounts: ephemeral.volume_mounts,
        volume_devices: ephemeral.volume_devices,
        ..Container::default()
    }
}
