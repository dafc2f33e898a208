//! Defaulting and validation of the `PodSpec` of Pods and templates. Errors are reported in
//! upstream's order.
//!
//! Source: `pkg/apis/core/validation/validation.go`, `ValidatePodSpec`.

mod affinity;
pub(super) mod annotations;
mod claims;
mod container;
mod defaults;
mod dns;
pub(super) mod environment;
mod ephemeral;
mod label_keys;
mod operating_system;
mod restart;
mod security_context;
mod toleration;
mod topology_spread;

use podlab_model::core::{Container, PodSpec, ResourceRequirements};
use podlab_model::{Meta, Pod, names};

use super::text_rules::{forbid_given, optional_name};
use super::{resources, volume};
use crate::field_errors::Errors;
use crate::field_path::Path;

pub(super) use affinity::validate_node_selector;
pub(super) use claims::validate_uses as validate_claim_uses;
pub(super) use defaults::{default_host_ports, default_pull_policy, set_defaults};
pub(super) use label_keys::{are_used as uses_label_keys, fill_in as fill_in_label_keys};
pub(super) use operating_system::is_windows;
pub(super) use toleration::validate as validate_tolerations;

pub(super) const PULL_POLICIES: [&str; 3] = ["Always", "IfNotPresent", "Never"];
const RESTART_POLICIES: [&str; 3] = ["Always", "OnFailure", "Never"];
const DNS_POLICIES: [&str; 4] = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"];
/// Linux's limit, in bytes.
const HOSTNAME_LENGTH_MAX: usize = 64;

/// What has the spec. Some rules hold only for a Pod.
#[derive(Clone, Copy)]
pub(super) enum Owner<'a> {
    Pod(&'a Pod),
    Template,
}

impl<'a> Owner<'a> {
    pub(super) fn is_pod(self) -> bool {
        matches!(self, Self::Pod(_))
    }

    pub(super) fn pod_name(self) -> Option<&'a str> {
        let Self::Pod(pod) = self else { return None };
        Some(pod.metadata.name()).filter(|name| !name.is_empty())
    }
}

pub(super) fn validate(spec: &PodSpec, field: Path<'_>, owner: Owner<'_>, errors: &mut Errors) {
    let volumes = spec.volumes.as_deref().unwrap_or_default();
    let volumes = volume::validate_all(volumes, owner, field.child("volumes"), errors);
    claims::validate(spec, owner, field.child("resourceClaims"), errors);
    container::validate_all(spec, field, &volumes, errors);
    ephemeral::validate_all(spec, field.child("ephemeralContainers"), &volumes, errors);
    resources::validate_pod_level(spec, field.child("resources"), errors);
    container::validate_host_ports(spec, field, owner.is_pod(), errors);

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

    operating_system::validate_host_process(spec, field, errors);
    validate_user_namespace(spec, field, errors);
    validate_hostname_override(spec, field.child("hostnameOverride"), errors);

    validate_names(spec, field, errors);
    toleration::validate(
        spec.tolerations.as_deref().unwrap_or_default(),
        field.child("tolerations"),
        errors,
    );
    dns::validate_host_aliases(spec, field.child("hostAliases"), errors);

    let class = spec.priority_class_name.as_deref();
    optional_name(class, names::dns1123_subdomain, field.child("priorityClassName"), errors);
    if let Some(class) = &spec.runtime_class_name {
        errors.all_invalid(field.child("runtimeClassName"), class, names::dns1123_subdomain(class));
    }
    if let Some(policy) = &spec.preemption_policy {
        let policies = ["PreemptLowerPriority", "Never"];
        errors.required_choice(field.child("preemptionPolicy"), policy, &policies);
    }
    if spec.overhead.is_some() {
        // Upstream validates it as the limits of a container.
        let limits = ResourceRequirements { limits: spec.overhead.clone(), ..Default::default() };
        resources::validate(Some(&limits), field.child("overhead"), errors);
    }

    operating_system::validate(spec, field, errors);
    environment::validate_file_volumes(spec, field, errors);
}

/// The rules that follow [`validate`] for a Pod. Source: `validatePodMetadataAndSpec`.
pub(super) fn validate_pod_only(spec: &PodSpec, errors: &mut Errors) {
    if spec.service_account_name.as_ref().is_none_or(String::is_empty) {
        for (index, volume) in spec.volumes.iter().flatten().enumerate() {
            let sources = volume.projected.iter().flat_map(|all| all.sources.iter().flatten());
            for (at, _) in sources.enumerate().filter(|(_, it)| it.service_account_token.is_some())
            {
                errors.forbidden(
                    format_args!(
                        "spec.volumes[{index}].projected.sources[{at}].serviceAccountToken"
                    ),
                    "must not be specified when serviceAccountName is not set",
                );
            }
        }
    }

    let inits = spec.init_containers.as_deref().unwrap_or_default();
    for (list, containers) in
        [("spec.containers", &*spec.containers), ("spec.initContainers", inits)]
    {
        for (index, container) in containers.iter().enumerate() {
            container::forbid_padded_image(container, Path::new(list).index(index), errors);
        }
    }
}

/// Calls `visit` for the init, regular and ephemeral containers, each with its path below `field`.
fn visit_containers(spec: &PodSpec, field: Path<'_>, visit: &mut dyn FnMut(&Container, Path<'_>)) {
    for (index, container) in spec.init_containers.iter().flatten().enumerate() {
        visit(container, field.child("initContainers").index(index));
    }
    for (index, container) in spec.containers.iter().enumerate() {
        visit(container, field.child("containers").index(index));
    }
    for (index, container) in spec.ephemeral_containers.iter().flatten().enumerate() {
        visit(&ephemeral::to_container(container), field.child("ephemeralContainers").index(index));
    }
}

/// A Pod with a user namespace of its own can share nothing with its node. Source:
/// `validateHostUsers`.
fn validate_user_namespace(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    const DETAIL: &str = "when `hostUsers` is false";
    if spec.host_users != Some(false) {
        return;
    }

    // The capitals are upstream's.
    let shared = [
        ("hostNetwork", spec.host_network == Some(true)),
        ("HostPID", spec.host_pid == Some(true)),
        ("HostIPC", spec.host_ipc == Some(true)),
    ];
    forbid_given(&shared, DETAIL, field, errors);

    visit_containers(spec, field, &mut |container, field| {
        if container.volume_devices.is_some() {
            errors.forbidden(field.child("volumeDevices"), DETAIL);
        }
    });
}

/// Source: `validatePodHostName`.
fn validate_hostname_override(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(name) = &spec.hostname_override else { return };
    if spec.set_hostname_as_fqdn == Some(true) {
        errors.forbidden(field, "may not be specified when setHostnameAsFQDN is true");
    }
    if spec.host_network == Some(true) {
        errors.forbidden(field, "may not be specified when hostNetwork is true");
    }

    if name.len() > HOSTNAME_LENGTH_MAX {
        errors.too_long(field, HOSTNAME_LENGTH_MAX);
    }
    errors.all_invalid(field, name, names::dns1123_subdomain(name));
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
        optional_name(value.as_deref(), names::dns1123_subdomain, field.child(name), errors);
    }
    if let Some(seconds) = spec.active_deadline_seconds {
        for message in names::in_range(seconds, 1, i32::MAX.into()) {
            errors.invalid(field.child("activeDeadlineSeconds"), seconds, message);
        }
    }
    for (name, value) in [("hostname", &spec.hostname), ("subdomain", &spec.subdomain)] {
        optional_name(value.as_deref(), names::dns1123_label, field.child(name), errors);
    }
}
