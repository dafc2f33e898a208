//! Validation of containers and init containers.
//!
//! Source: `validateContainers`, `validateInitContainers`, `validateContainerCommon`,
//! `validateContainerOnlyForPod`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::{probe, resources, volume};
use podlab_engine::SortedSet;
use podlab_model::core::{Container, PodSpec};
use podlab_model::names;

use super::{RESTART_POLICIES, environment, security_context};

const PULL_POLICIES: [&str; 3] = ["Always", "IfNotPresent", "Never"];
const MESSAGE_POLICIES: [&str; 2] = ["File", "FallbackToLogsOnError"];
const PROTOCOLS: [&str; 3] = ["SCTP", "TCP", "UDP"];
const SIDECAR_ONLY: &str = "may not be set for init containers without restartPolicy=Always";

pub(super) fn validate_all(
    spec: &PodSpec,
    field: Path<'_>,
    volumes: &SortedSet<&str>,
    errors: &mut Errors,
) {
    let containers = field.child("containers");
    if spec.containers.is_empty() {
        errors.required(containers, "");
    }

    // A name must be unique among containers and init containers together.
    let mut seen = SortedSet::new();
    for (index, container) in spec.containers.iter().enumerate() {
        let field = containers.index(index);
        validate(container, field, volumes, errors);
        if !seen.insert(container.name.as_str()) {
            errors.duplicate(field.child("name"), container.name.as_str());
        }
        probe::validate_all(container, field, spec.termination_grace_period_seconds, errors);
    }
    validate_unique_host_ports(&spec.containers, containers, errors);

    let inits = field.child("initContainers");
    for (index, container) in spec.init_containers.iter().flatten().enumerate() {
        let field = inits.index(index);
        validate(container, field, volumes, errors);
        if !seen.insert(container.name.as_str()) && !container.name.is_empty() {
            errors.duplicate(field.child("name"), container.name.as_str());
        }
        // Init containers run one after the other, so they may use the same host port.
        validate_unique_host_ports(std::slice::from_ref(container), inits, errors);
        if container.restart_policy.as_deref() == Some("Always") {
            probe::validate_all(container, field, spec.termination_grace_period_seconds, errors);
        } else {
            forbid_probes_and_hooks(container, field, errors);
        }
    }
}

/// The rules common to all container types.
fn validate(
    container: &Container,
    field: Path<'_>,
    volumes: &SortedSet<&str>,
    errors: &mut Errors,
) {
    if container.name.is_empty() {
        errors.required(field.child("name"), "");
    } else {
        errors.all_invalid(
            field.child("name"),
            &container.name,
            names::dns1123_label(&container.name),
        );
    }

    if container.image.as_ref().is_none_or(String::is_empty) {
        errors.required(field.child("image"), "");
    }
    let policy = container.termination_message_policy.as_deref();
    errors.one_of(field.child("terminationMessagePolicy"), policy, &MESSAGE_POLICIES);

    validate_ports(container, field.child("ports"), errors);
    environment::validate(container, field, errors);
    volume::validate_mounts(container, field.child("volumeMounts"), volumes, errors);
    errors.one_of(
        field.child("imagePullPolicy"),
        container.image_pull_policy.as_deref(),
        &PULL_POLICIES,
    );

    resources::validate(container.resources.as_ref(), field.child("resources"), errors);
    if let Some(context) = &container.security_context {
        security_context::validate_container(context, field.child("securityContext"), errors);
    }
    errors.one_of(
        field.child("restartPolicy"),
        container.restart_policy.as_deref(),
        &RESTART_POLICIES,
    );
}

/// For init containers that are not sidecars.
fn forbid_probes_and_hooks(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let given = [
        ("lifecycle", container.lifecycle.is_some()),
        ("livenessProbe", container.liveness_probe.is_some()),
        ("readinessProbe", container.readiness_probe.is_some()),
        ("startupProbe", container.startup_probe.is_some()),
    ];
    for (name, _) in given.iter().filter(|(_, given)| *given) {
        errors.forbidden(field.child(name), SIDECAR_ONLY);
    }
}

fn validate_ports(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let mut seen = SortedSet::new();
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

        match port.protocol.as_deref().unwrap_or_default() {
            "" => errors.required(field.child("protocol"), ""),
            protocol => errors.one_of(field.child("protocol"), Some(protocol), &PROTOCOLS),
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

/// Container rules that apply to Pods but not to templates.
pub(in crate::registry) fn validate_pod_only(spec: &PodSpec, errors: &mut Errors) {
    let field = Path::new("spec");
    let inits = spec.init_containers.as_deref().unwrap_or_default();
    for (name, containers) in
        [("containers", spec.containers.as_slice()), ("initContainers", inits)]
    {
        let field = field.child(name);
        for (index, container) in containers.iter().enumerate() {
            let image = container.image.as_deref().unwrap_or_default();
            if image.trim() != image {
                errors.invalid(
                    field.index(index).child("image"),
                    image,
                    "must not have leading or trailing whitespace",
                );
            }
        }
    }
}
