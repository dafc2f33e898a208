//! Validation of a container's `volumeMounts` and `volumeDevices`.

use podlab_model::core::{Container, Volume, VolumeMount};

use super::paths::{has_backsteps, validate_descending_path};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::name_set::NameSet;
use crate::registry::text_rules::require;

/// `valid` has the names of the valid volumes. Source: `ValidateVolumeMounts`.
pub(in crate::registry) fn validate_mounts(
    container: &Container,
    valid: &NameSet<'_>,
    list: Path<'_>,
    errors: &mut Errors,
) {
    let devices = container.volume_devices.as_deref().unwrap_or_default();
    let context = container.security_context.as_ref();
    let is_privileged = context.is_some_and(|context| context.privileged == Some(true));

    let mut paths = NameSet::default();
    for (index, mount) in container.volume_mounts.iter().flatten().enumerate() {
        let field = list.index(index);
        let name = mount.name.as_str();
        require(name, field.child("name"), errors);
        if !valid.contains(name) {
            errors.not_found(field.child("name"), name);
        }

        let path = mount.mount_path.as_str();
        require(path, field.child("mountPath"), errors);
        if !paths.insert(path) {
            errors.invalid(field.child("mountPath"), path, "must be unique");
        }

        if devices.iter().any(|device| device.name == name) {
            errors.invalid(field.child("name"), name, "must not already exist in volumeDevices");
        }
        if devices.iter().any(|device| device.device_path == path) {
            let detail = "must not already exist as a path in volumeDevices";
            errors.invalid(field.child("mountPath"), path, detail);
        }

        // Upstream reports most of the rest without the mount's index.
        let sub_path = mount.sub_path.as_deref().unwrap_or_default();
        let expression = mount.sub_path_expr.as_deref().unwrap_or_default();
        validate_descending_path(sub_path, list.child("subPath"), errors);
        if !expression.is_empty() && !sub_path.is_empty() {
            let detail = "subPathExpr and subPath are mutually exclusive";
            errors.invalid(field.child("subPathExpr"), expression, detail);
        }
        validate_descending_path(expression, list.child("subPathExpr"), errors);

        validate_propagation(mount, is_privileged, list.child("mountPropagation"), errors);
        validate_recursive_read_only(mount, list.child("recursiveReadOnly"), errors);
    }
}

fn validate_propagation(
    mount: &VolumeMount,
    is_privileged: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let mode = mount.mount_propagation.as_deref();
    errors.one_of(field, mode, &["Bidirectional", "HostToContainer", "None"]);
    if mode == Some("Bidirectional") && !is_privileged {
        let detail = "Bidirectional mount propagation is available only to privileged containers";
        errors.forbidden(field, detail);
    }
}

fn validate_recursive_read_only(mount: &VolumeMount, field: Path<'_>, errors: &mut Errors) {
    let mode = mount.recursive_read_only.as_deref();
    errors.one_of(field, mode, &["Disabled", "Enabled", "IfPossible"]);
    if !matches!(mode, Some("Enabled" | "IfPossible")) {
        return;
    }

    if mount.read_only != Some(true) {
        errors.forbidden(field, "may only be specified when readOnly is true");
    }
    if mount.mount_propagation.as_ref().is_some_and(|propagation| propagation != "None") {
        let detail = "may only be specified when mountPropagation is None or not specified";
        errors.forbidden(field, detail);
    }
}

/// `valid` has the names of the valid ones of `volumes`. Source: `ValidateVolumeDevices`.
pub(in crate::registry) fn validate_devices(
    container: &Container,
    volumes: &[Volume],
    valid: &NameSet<'_>,
    list: Path<'_>,
    errors: &mut Errors,
) {
    let Some(devices) = &container.volume_devices else { return };
    let mounts = container.volume_mounts.as_deref().unwrap_or_default();

    let mut names = NameSet::default();
    let mut paths = NameSet::default();
    for (index, device) in devices.iter().enumerate() {
        let field = list.index(index);
        let name_field = field.child("name");
        let name = device.name.as_str();
        require(name, name_field, errors);
        if !name.is_empty() && !names.insert(name) {
            errors.invalid(name_field, name, "must be unique");
        }

        if !valid.contains(name) {
            errors.not_found(name_field, name);
        } else if !volumes.iter().any(|volume| volume.name == name && is_claim(volume)) {
            let detail = "can only use volume source type of PersistentVolumeClaim or Ephemeral \
                for block mode";
            errors.invalid(name_field, name, detail);
        }

        let path_field = field.child("devicePath");
        let path = device.device_path.as_str();
        require(path, path_field, errors);
        if has_backsteps(path) {
            errors.invalid(path_field, path, "can not contain backsteps ('..')");
        } else if !paths.insert(path) {
            errors.invalid(path_field, path, "must be unique");
        }

        if mounts.iter().any(|mount| mount.name == name) {
            errors.invalid(name_field, name, "must not already exist in volumeMounts");
        }
        if mounts.iter().any(|mount| mount.mount_path == path) {
            errors.invalid(path_field, path, "must not already exist as a path in volumeMounts");
        }
    }
}

fn is_claim(volume: &Volume) -> bool {
    volume.persistent_volume_claim.is_some() || volume.ephemeral.is_some()
}
