//! Validation of containers and init containers.
//!
//! Source: `validateContainers`, `validateInitContainers`, `validateContainerCommon`,
//! `validateContainerOnlyForPod`.

use podlab_engine::SortedSet;
use podlab_model::core::{Container, PodSpec};
use podlab_model::names;
use podlab_model::resources::is_sidecar;

use super::{PULL_POLICIES, claims, environment, restart, security_context};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;
use crate::registry::text_rules::{forbid_given, require};
use crate::registry::{probe, resources, volume};

const MESSAGE_POLICIES: [&str; 2] = ["File", "FallbackToLogsOnError"];
const PROTOCOLS: [&str; 3] = ["SCTP", "TCP", "UDP"];
const SIDECAR_ONLY: &str = "may not be set for init containers without restartPolicy=Always";

pub(super) fn validate_all(
    spec: &PodSpec,
    field: Path<'_>,
    volumes: &NameSet<'_>,
    errors: &mut Errors,
) {
    let containers = field.child("containers");
    if spec.containers.is_empty() {
        errors.required(containers, "");
    }

    // A name must be unique among containers and init containers together.
    let mut seen = NameSet::default();
    for (index, container) in spec.containers.iter().enumerate() {
        let field = containers.index(index);
        validate(container, spec, field, volumes, errors);
        if !seen.insert(container.name.as_str()) {
            errors.duplicate(field.child("name"), container.name.as_str());
        }
        probe::validate_all(container, spec, field, errors);
        restart::validate_policy(container, field, errors);
        restart::validate_rules(container, field, errors);
    }
    validate_unique_host_ports(&spec.containers, containers, errors);

    let inits = field.child("initContainers");
    for (index, container) in spec.init_containers.iter().flatten().enumerate() {
        let field = inits.index(index);
        validate(container, spec, field, volumes, errors);
        restart::validate_policy(container, field, errors);
        if container.restart_policy.is_some() {
            restart::validate_rules(container, field, errors);
        }
        if !seen.insert(container.name.as_str()) && !container.name.is_empty() {
            errors.duplicate(field.child("name"), container.name.as_str());
        }

        // Init containers run one after the other, so they may use the same host port.
        validate_unique_host_ports(std::slice::from_ref(container), inits, errors);
        if is_sidecar(container) {
            probe::validate_all(container, spec, field, errors);
        } else {
            forbid_probes_and_hooks(container, field, errors);
            restart::forbid_restart_on_resize(container, field, errors);
        }
    }
}

/// The rules common to all container types. `volumes` has the names of the valid volumes.
pub(super) fn validate(
    container: &Container,
    spec: &PodSpec,
    field: Path<'_>,
    volumes: &NameSet<'_>,
    errors: &mut Errors,
) {
    errors.required_name(field.child("name"), &container.name, names::dns1123_label);
    require(container.image.as_deref().unwrap_or_default(), field.child("image"), errors);
    let policy = container.termination_message_policy.as_deref();
    errors.one_of(field.child("terminationMessagePolicy"), policy, &MESSAGE_POLICIES);

    validate_ports(container, field.child("ports"), errors);
    environment::validate(container, field, errors);

    let all_volumes = spec.volumes.as_deref().unwrap_or_default();
    volume::validate_mounts(container, volumes, field.child("volumeMounts"), errors);
    volume::validate_devices(container, all_volumes, volumes, field.child("volumeDevices"), errors);

    let policy = container.image_pull_policy.as_deref();
    errors.one_of(field.child("imagePullPolicy"), policy, &PULL_POLICIES);

    resources::validate(container.resources.as_ref(), field.child("resources"), errors);
    claims::validate_uses(container.resources.as_ref(), spec, field.child("resources"), errors);
    restart::validate_resize_policy(container, spec, field.child("resizePolicy"), errors);

    if let Some(context) = &container.security_context {
        security_context::validate_container(context, spec, field.child("securityContext"), errors);
    }
}

/// For init containers that are not sidecars.
fn forbid_probes_and_hooks(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let given = [
        ("lifecycle", container.lifecycle.is_some()),
        ("livenessProbe", container.liveness_probe.is_some()),
        ("readinessProbe", container.readiness_probe.is_some()),
        ("startupProbe", container.startup_probe.is_some()),
    ];
    forbid_given(&given, SIDECAR_ONLY, field, errors);
}

fn validate_ports(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let mut seen = NameSet::default();
    for (index, port) in container.ports.iter().flatten().enumerate() {
        let field = field.index(index);
        if let Some(name) = port.name.as_deref().filter(|name| !name.is_empty()) {
            let messages = names::port_name(name);
            if messages.is_empty() && !seen.insert(name) {
                errors.duplicate(field.child("name"), name);
            }
            errors.all_invalid(field.child("name"), name, messages);
        }

        if port.container_port == 0 {
            errors.required(field.child("containerPort"), "");
        } else {
            errors.port_number(field.child("containerPort"), port.container_port);
        }
        if let Some(host_port) = port.host_port.filter(|port| *port != 0) {
            errors.port_number(field.child("hostPort"), host_port);
        }

        if let Some(protocol) = &port.protocol {
            errors.required_choice(field.child("protocol"), protocol, &PROTOCOLS);
        }
    }
}

/// Source: `AccumulateUniqueHostPorts`.
fn validate_unique_host_ports(containers: &[Container], field: Path<'_>, errors: &mut Errors) {
    let mut seen = SortedSet::new();
    for (index, container) in containers.iter().enumerate() {
        for (port_index, port) in container.ports.iter().flatten().enumerate() {
            let Some(number) = port.host_port.filter(|port| *port != 0) else { continue };
            let protocol = port.protocol.as_deref().unwrap_or_default();
            let address = port.host_ip.as_deref().unwrap_or_default();
            let place = format!("{protocol}/{address}/{number}");
            if !seen.insert(place.clone()) {
                errors.duplicate(
                    field.index(index).child("ports").index(port_index).child("hostPort"),
                    place,
                );
            }
        }
    }
}

/// With `hostNetwork`, `hostPort` must equal `containerPort`. A template may leave it unset.
/// Source: `validatePodHostNetworkDeps`.
pub(super) fn validate_host_ports(
    spec: &PodSpec,
    field: Path<'_>,
    is_pod: bool,
    errors: &mut Errors,
) {
    if spec.host_network != Some(true) {
        return;
    }

    let field = field.child("containers");
    for (index, container) in spec.containers.iter().enumerate() {
        for (port_index, port) in container.ports.iter().flatten().enumerate() {
            let host_port = port.host_port.unwrap_or(0);
            if (is_pod || host_port != 0) && host_port != port.container_port {
                let place = field.index(index);
                let place = place.child("ports");
                let detail = "must match `containerPort` when `hostNetwork` is true";
                errors.invalid(place.index(port_index).child("hostPort"), host_port, detail);
            }
        }
    }
}

/// Applies to Pods, not to templates.
pub(super) fn forbid_padded_image(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let image = container.image.as_deref().unwrap_or_default();
    if image.trim() != image {
        errors.invalid(field.child("image"), image, "must not have leading or trailing whitespace");
    }
}
