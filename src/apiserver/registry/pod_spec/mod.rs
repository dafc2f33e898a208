//! Defaulting and validation of the `PodSpec` of Pods and templates. Errors are reported in
//! upstream's order.
//!
//! Source: `pkg/apis/core/validation/validation.go`, `ValidatePodSpec`. Not modelled: AppArmor,
//! and most rules for Windows.

mod affinity;
mod container;
mod defaults;
mod dns;
pub(super) mod environment;
mod label_keys;
mod security_context;
mod toleration;
mod topology_spread;

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::core::PodSpec;
use podlab_model::names;

use super::{resources, volume};

pub(super) use affinity::validate_node_selector;
pub(super) use container::validate_pod_only;
pub(super) use defaults::{default_host_ports, default_pull_policy, set_defaults};
pub(super) use label_keys::fill_in as fill_in_label_keys;
pub(super) use toleration::validate as validate_tolerations;

const RESTART_POLICIES: [&str; 3] = ["Always", "OnFailure", "Never"];
const DNS_POLICIES: [&str; 4] = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"];

pub(super) fn validate(spec: &PodSpec, field: Path<'_>, is_pod: bool, errors: &mut Errors) {
    let volumes = volume::validate_all(
        spec.volumes.as_deref().unwrap_or_default(),
        field.child("volumes"),
        errors,
    );
    container::validate_all(spec, field, &volumes, errors);
    resources::validate_pod_level(spec, field.child("resources"), errors);
    container::validate_host_ports(spec, field, is_pod, errors);

    errors.one_of(field.child("restartPolicy"), spec.restart_policy.as_deref(), &RESTART_POLICIES);
    errors.one_of(field.child("dnsPolicy"), spec.dns_policy.as_deref(), &DNS_POLICIES);
    if let Some(selector) = &spec.node_selector {
        super::metadata::validate_labels(field.child("nodeSelector"), selector, errors);
    }

    security_context::validate(spec, field.child("securityContext"), errors);
    if let Some(affinity) = &spec.affinity {
        affinity::validate(affinity, field.child("affinity"), errors);
    }
    dns::validate_config(spec, field.child("dnsConfig"), errors);
    validate_gates(spec, field, errors);
    topology_spread::validate(spec, field.child("topologySpreadConstraints"), errors);

    validate_names(spec, field, errors);
    toleration::validate(
        spec.tolerations.as_deref().unwrap_or_default(),
        field.child("tolerations"),
        errors,
    );
    dns::validate_host_aliases(spec, field.child("hostAliases"), errors);

    for (name, value) in [
        ("priorityClassName", &spec.priority_class_name),
        ("runtimeClassName", &spec.runtime_class_name),
    ] {
        if let Some(value) = value.as_deref().filter(|value| !value.is_empty()) {
            errors.all_invalid(field.child(name), value, names::dns1123_subdomain(value));
        }
    }

    let policies = ["PreemptLowerPriority", "Never"];
    errors.one_of(field.child("preemptionPolicy"), spec.preemption_policy.as_deref(), &policies);
}

fn validate_gates(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let readiness = field.child("readinessGates");
    let scheduling = field.child("schedulingGates");
    for (index, gate) in spec.readiness_gates.iter().flatten().enumerate() {
        let type_ = &gate.condition_type;
        errors.all_invalid(
            readiness.index(index).child("conditionType"),
            type_,
            names::label_key(type_),
        );
    }

    let gates = spec.scheduling_gates.as_deref().unwrap_or_default();
    for (index, gate) in gates.iter().enumerate() {
        errors.all_invalid(scheduling.index(index), &gate.name, names::label_key(&gate.name));
        if gates[..index].contains(gate) {
            errors.duplicate(scheduling.index(index), gate.name.as_str());
        }
    }
}

/// Validates `serviceAccountName`, `nodeName`, `activeDeadlineSeconds`, `hostname` and `subdomain`.
#[expect(clippy::disallowed_fields, reason = "the spec is a template or complete")]
fn validate_names(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    for (name, value) in
        [("serviceAccountName", &spec.service_account_name), ("nodeName", &spec.node_name)]
    {
        if let Some(value) = value.as_deref().filter(|value| !value.is_empty()) {
            errors.all_invalid(field.child(name), value, names::dns1123_subdomain(value));
        }
    }
    if let Some(seconds) = spec.active_deadline_seconds {
        for message in names::in_range(seconds, 1, i32::MAX.into()) {
            errors.invalid(field.child("activeDeadlineSeconds"), seconds, message);
        }
    }
    for (name, value) in [("hostname", &spec.hostname), ("subdomain", &spec.subdomain)] {
        if let Some(value) = value.as_deref().filter(|value| !value.is_empty()) {
            errors.all_invalid(field.child(name), value, names::dns1123_label(value));
        }
    }
}
