//! Validation of ephemeral containers. Source: `validateEphemeralContainers`.

use podlab_model::core::{Container, EphemeralContainer, PodSpec, ResourceRequirements};

use super::container;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;
use crate::registry::text_rules::forbid_given;

const NOT_HERE: &str = "cannot be set for an Ephemeral Container";

pub(super) fn validate_all(
    spec: &PodSpec,
    list: Path<'_>,
    volumes: &NameSet<'_>,
    errors: &mut Errors,
) {
    let Some(all) = &spec.ephemeral_containers else { return };

    // An ephemeral container cannot be a target, but its name is taken.
    let mut targets = NameSet::default();
    for container in spec.containers.iter().chain(spec.init_containers.iter().flatten()) {
        targets.insert(&container.name);
    }

    let mut seen = NameSet::default();
    for (index, ephemeral) in all.iter().enumerate() {
        let field = list.index(index);
        let container = to_container(ephemeral);
        container::validate(&container, spec, field, volumes, errors);
        container::forbid_padded_image(&container, field, errors);

        if targets.contains(&ephemeral.name) || !seen.insert(&ephemeral.name) {
            errors.duplicate(field.child("name"), ephemeral.name.as_str());
        }
        let target = ephemeral.target_container_name.as_deref().unwrap_or_default();
        if !target.is_empty() && !targets.contains(target) {
            errors.not_found(field.child("targetContainerName"), target);
        }

        forbid_guarantees(&container, field, errors);
    }
}

/// It is added to a running Pod, so it can have no part in the Pod's resources or life cycle.
fn forbid_guarantees(container: &Container, field: Path<'_>, errors: &mut Errors) {
    let resources = container.resources.as_ref();
    let given = [
        ("ports", container.ports.is_some()),
        ("resources", resources.is_some_and(|all| *all != ResourceRequirements::default())),
        ("resizePolicy", container.resize_policy.is_some()),
        ("restartPolicy", container.restart_policy.is_some()),
        ("restartPolicyRules", container.restart_policy_rules.is_some()),
        ("livenessProbe", container.liveness_probe.is_some()),
        ("readinessProbe", container.readiness_probe.is_some()),
        ("startupProbe", container.startup_probe.is_some()),
        ("lifecycle", container.lifecycle.is_some()),
    ];
    forbid_given(&given, NOT_HERE, field, errors);

    let list = field.child("volumeMounts");
    for (index, mount) in container.volume_mounts.iter().flatten().enumerate() {
        let given =
            [("subPath", mount.sub_path.is_some()), ("subPathExpr", mount.sub_path_expr.is_some())];
        forbid_given(&given, NOT_HERE, list.index(index), errors);
    }
}

/// Keeps every field but the target.
pub(super) fn to_container(ephemeral: &EphemeralContainer) -> Container {
    let from = ephemeral.clone();
    Container {
        args: from.args,
        command: from.command,
        env: from.env,
        env_from: from.env_from,
        image: from.image,
        image_pull_policy: from.image_pull_policy,
        lifecycle: from.lifecycle,
        liveness_probe: from.liveness_probe,
        name: from.name,
        ports: from.ports,
        readiness_probe: from.readiness_probe,
        resize_policy: from.resize_policy,
        resources: from.resources,
        restart_policy: from.restart_policy,
        restart_policy_rules: from.restart_policy_rules,
        security_context: from.security_context,
        startup_probe: from.startup_probe,
        stdin: from.stdin,
        stdin_once: from.stdin_once,
        termination_message_path: from.termination_message_path,
        termination_message_policy: from.termination_message_policy,
        tty: from.tty,
        volume_devices: from.volume_devices,
        volume_mounts: from.volume_mounts,
        working_dir: from.working_dir,
    }
}
