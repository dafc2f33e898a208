//! Defaulting of `PodSpec`. Source: `pkg/apis/core/v1/defaults.go`.

use podlab_model::core::{Container, PodSpec};

use crate::registry::{probe, volume};

pub(in crate::registry) fn set_defaults(spec: &mut PodSpec) {
    set_if_empty(&mut spec.restart_policy, "Always");
    set_if_empty(&mut spec.dns_policy, "ClusterFirst");
    set_if_empty(&mut spec.scheduler_name, "default-scheduler");
    spec.termination_grace_period_seconds.get_or_insert(30);
    spec.security_context.get_or_insert_default();

    // `serviceAccount` is an alias of `serviceAccountName` (`conversion.go`,
    // `Convert_core_PodSpec_To_v1_PodSpec`).
    if spec.service_account_name.as_ref().is_none_or(String::is_empty) {
        spec.service_account_name.clone_from(&spec.service_account);
    }
    spec.service_account.clone_from(&spec.service_account_name);

    for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten()) {
        default_container(container);
    }
    for volume in spec.volumes.iter_mut().flatten() {
        volume::set_defaults(volume);
    }
}

/// With `hostNetwork`, a container's port is a port of the node. Applies to Pods, not to templates.
/// Source: `defaultHostNetworkPorts`.
pub(in crate::registry) fn default_host_ports(spec: &mut PodSpec) {
    if spec.host_network != Some(true) {
        return;
    }

    for container in spec.containers.iter_mut().chain(spec.init_containers.iter_mut().flatten()) {
        for port in container.ports.iter_mut().flatten() {
            if port.host_port.unwrap_or(0) == 0 {
                port.host_port = Some(port.container_port);
            }
        }
    }
}

fn set_if_empty(value: &mut Option<String>, default: &str) {
    if value.as_ref().is_none_or(String::is_empty) {
        *value = Some(default.into());
    }
}

fn default_container(container: &mut Container) {
    if container.image_pull_policy.as_ref().is_none_or(String::is_empty) {
        container.image_pull_policy = Some(default_pull_policy(container.image.as_deref()));
    }

    container.termination_message_path.get_or_insert_with(|| "/dev/termination-log".into());
    container.termination_message_policy.get_or_insert_with(|| "File".into());
    container.resources.get_or_insert_default();

    for port in container.ports.iter_mut().flatten() {
        port.protocol.get_or_insert_with(|| "TCP".into());
    }
    for env in container.env.iter_mut().flatten() {
        if let Some(field) = env.value_from.as_mut().and_then(|from| from.field_ref.as_mut()) {
            field.api_version.get_or_insert_with(|| "v1".into());
        }
    }

    probe::set_defaults(container);
}

/// What `latest` names can change at any time, so such an image is pulled for every start.
pub(in crate::registry) fn default_pull_policy(image: Option<&str>) -> String {
    if is_latest(image.unwrap_or_default()) { "Always" } else { "IfNotPresent" }.into()
}

/// Whether an image is named without a tag or digest, or with the tag `latest`.
fn is_latest(image: &str) -> bool {
    // Only the last segment can have a tag; a colon before it is that of a registry's port.
    let name = image.rsplit('/').next().unwrap_or_default();
    let (name, digest) = name.split_once('@').unwrap_or((name, ""));
    match name.split_once(':') {
        Some((_, tag)) => tag == "latest",
        None => digest.is_empty(),
    }
}
