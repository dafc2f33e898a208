//! PersistentVolumes. Source:
//! `pkg/registry/core/persistentvolume/strategy.go`, `validation.ValidatePersistentVolume`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SimTime;
use podlab_model::core::{PersistentVolume, PersistentVolumeSpec, PersistentVolumeStatus};
use podlab_model::{Quantity, names, time};

use super::pod_spec::validate_node_selector;
use super::volume::validate_no_backsteps;
use super::{Strategy, internal_form};

/// Source: `supportedVolumeModes`.
pub(super) const VOLUME_MODES: [&str; 2] = ["Block", "Filesystem"];
const ACCESS_MODES: [&str; 4] =
    ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

/// Volume sources, in upstream's validation order. Source: `ValidatePersistentVolumeSpec`.
const SOURCES: [&str; 22] = [
    "hostPath",
    "gcePersistentDisk",
    "awsElasticBlockStore",
    "glusterfs",
    "flocker",
    "nfs",
    "rbd",
    "quobyte",
    "cephfs",
    "iscsi",
    "cinder",
    "fc",
    "flexVolume",
    "azureFile",
    "vsphereVolume",
    "photonPersistentDisk",
    "portworxVolume",
    "azureDisk",
    "scaleIO",
    "local",
    "storageos",
    "csi",
];

impl Strategy for PersistentVolume {
    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.persistent_volume_reclaim_policy.get_or_insert_with(|| "Retain".into());
        spec.volume_mode.get_or_insert_with(|| "Filesystem".into());
        if let Some(path) = &mut spec.host_path {
            path.type_.get_or_insert_default();
        }
    }

    fn prepare_for_create(&mut self, now: SimTime) {
        self.status = Some(PersistentVolumeStatus {
            phase: Some("Pending".into()),
            last_phase_transition_time: Some(time::time(now)),
            ..PersistentVolumeStatus::default()
        });
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        let field = Path::new("spec");
        validate_access_modes(
            spec.access_modes.as_deref().unwrap_or_default(),
            "",
            field.child("accessModes"),
            errors,
        );
        validate_capacity(spec, field.child("capacity"), errors);

        let policy = spec.persistent_volume_reclaim_policy.as_deref();
        errors.one_of(
            "spec.persistentVolumeReclaimPolicy",
            policy,
            &["Delete", "Recycle", "Retain"],
        );

        if let Some(affinity) = &spec.node_affinity {
            let field = field.child("nodeAffinity");
            match &affinity.required {
                Some(selector) => validate_node_selector(selector, field.child("required"), errors),
                None => errors
                    .required(field.child("required"), "must specify required node constraints"),
            }
        }

        if let Some(path) = &spec.host_path {
            validate_no_backsteps(&path.path, field.child("hostPath").child("path"), errors);
        }
        validate_source(spec, errors);
        // Recycling deletes every file of the volume.
        if policy == Some("Recycle")
            && spec.host_path.as_ref().is_some_and(|path| is_root(&path.path))
        {
            let detail = "may not be 'recycle' for a hostPath mount of '/'";
            errors.forbidden("spec.persistentVolumeReclaimPolicy", detail);
        }

        if let Some(class) = spec.storage_class_name.as_deref().filter(|class| !class.is_empty()) {
            errors.all_invalid("spec.storageClassName", class, names::dns1123_subdomain(class));
        }
        errors.one_of("spec.volumeMode", spec.volume_mode.as_deref(), &VOLUME_MODES);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };
        if volume_source(new) != volume_source(old) {
            let difference = internal_form::diff(
                "PersistentVolumeSource",
                &volume_source(old),
                &volume_source(new),
            );
            let detail =
                format!("spec.persistentvolumesource is immutable after creation\n{difference}");
            errors.forbidden("spec.persistentvolumesource", &detail);
        }

        if new.volume_mode != old.volume_mode {
            errors.invalid(
                "volumeMode",
                new.volume_mode.clone().unwrap_or_default(),
                "field is immutable",
            );
        }

        // Node affinity may be added, but not changed once it is set.
        if old.node_affinity.is_some() && new.node_affinity != old.node_affinity {
            let rendered = new
                .node_affinity
                .as_ref()
                .map(|one| internal_form::to_json("VolumeNodeAffinity", one));
            let detail = "field is immutable, except for updating from beta label to GA";
            errors.invalid_preformatted(
                "nodeAffinity",
                rendered.as_deref().unwrap_or("null"),
                detail,
            );
        }
    }
}

pub(super) fn validate_access_modes(
    modes: &[String],
    required_detail: &str,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if modes.is_empty() {
        errors.required(field, required_detail);
    }
    for mode in modes {
        errors.one_of(field, Some(mode), &ACCESS_MODES);
    }

    const ONCE_POD: &str = "ReadWriteOncePod";
    if modes.iter().any(|mode| mode == ONCE_POD) && modes.iter().any(|mode| mode != ONCE_POD) {
        errors.forbidden(field, "may not use ReadWriteOncePod with other access modes");
    }
}

fn validate_capacity(spec: &PersistentVolumeSpec, field: Path<'_>, errors: &mut Errors) {
    let capacity = spec.capacity.clone().unwrap_or_default();
    if capacity.is_empty() {
        errors.required(field, "");
    }
    if !capacity.contains_key("storage") || capacity.len() > 1 {
        let given =
            if capacity.is_empty() { serde_json::Value::Null } else { serde_json::json!(capacity) };
        errors.unsupported_value(field, &given, &["storage"]);
    }

    for (resource, amount) in &capacity {
        if Quantity::parse(&amount.0).is_ok_and(|quantity| quantity.sign() <= 0) {
            errors.invalid(field.key(resource), amount.0.as_str(), "must be greater than zero");
        }
    }
}

/// Requires exactly one source, and node affinity for a `local` one.
fn validate_source(spec: &PersistentVolumeSpec, errors: &mut Errors) {
    let Ok(serde_json::Value::Object(sources)) = serde_json::to_value(volume_source(spec)) else {
        return;
    };
    if sources.is_empty() {
        errors.required("spec", "must specify a volume type");
    }

    // The first source is validated, and every further one is an error.
    let mut given = SOURCES.iter().filter(|name| sources.contains_key(**name));
    if given.next() == Some(&"local") && spec.node_affinity.is_none() {
        errors.required("spec.nodeAffinity", "Local volume requires node affinity");
    }
    for another in given {
        errors.forbidden(format_args!("spec.{another}"), "may not specify more than 1 volume type");
    }
}

/// Whether a path is `/`, however it is written.
fn is_root(path: &str) -> bool {
    path.starts_with('/') && path.split('/').all(|part| matches!(part, "" | "." | ".."))
}

/// The spec with only its volume source fields.
fn volume_source(spec: &PersistentVolumeSpec) -> PersistentVolumeSpec {
    PersistentVolumeSpec {
        access_modes: None,
        capacity: None,
        claim_ref: None,
        mount_options: None,
        node_affinity: None,
        persistent_volume_reclaim_policy: None,
        storage_class_name: None,
        volume_attributes_class_name: None,
        volume_mode: None,
        ..spec.clone()
    }
}
