//! PersistentVolumeClaims. Source:
//! `pkg/registry/core/persistentvolumeclaim/strategy.go`,
//! `validation.ValidatePersistentVolumeClaim`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SimTime;
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimSpec, PersistentVolumeClaimStatus,
    TypedLocalObjectReference, TypedObjectReference,
};
use podlab_model::{Quantity, names};

use super::persistent_volume::{VOLUME_MODES, validate_access_modes};
use super::{Strategy, internal_form, label_selector};

const SNAPSHOT_GROUP: &str = "snapshot.storage.k8s.io";
const SPEC_IMMUTABLE: &str = "spec is immutable after creation except resources.requests and \
    volumeAttributesClassName for bound claims";

impl Strategy for PersistentVolumeClaim {
    has_status!(starts_as PersistentVolumeClaimStatus {
        phase: Some("Pending".into()),
        ..PersistentVolumeClaimStatus::default()
    });

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.volume_mode.get_or_insert_with(|| "Filesystem".into());
        normalize_data_sources(spec);
    }

    fn validate(&self, errors: &mut Errors) {
        if let Some(spec) = &self.spec {
            validate_spec(spec, "spec", errors);
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old_spec)) = (&self.spec, &old.spec) else { return };
        let is_bound =
            self.status.as_ref().is_some_and(|status| status.phase.as_deref() == Some("Bound"));

        // Reset what may change to its old value; any difference that remains is forbidden.
        let mut masked = new.clone();
        // `volumeName` may be set once.
        if old_spec.volume_name.as_ref().is_none_or(String::is_empty) {
            masked.volume_name.clone_from(&old_spec.volume_name);
        }
        // A class may be given later to a claim that had none, as the default class is
        // (`RetroactiveDefaultStorageClass`).
        if old_spec.storage_class_name.is_none() && !is_bound {
            masked.storage_class_name.clone_from(&old_spec.storage_class_name);
        }

        // Only a bound claim can be resized or given other attributes.
        if is_bound {
            if let Some(requests) =
                masked.resources.as_mut().and_then(|resources| resources.requests.as_mut())
                && let Some(before) = old_spec
                    .resources
                    .as_ref()
                    .and_then(|resources| resources.requests.as_ref()?.get("storage"))
            {
                requests.insert("storage".into(), before.clone());
            }
            if masked.volume_attributes_class_name.is_some() {
                masked
                    .volume_attributes_class_name
                    .clone_from(&old_spec.volume_attributes_class_name);
            }
        }

        if masked != *old_spec {
            let difference = internal_form::diff("PersistentVolumeClaimSpec", old_spec, &masked);
            errors.forbidden("spec", &format!("{SPEC_IMMUTABLE}\n{difference}"));
        }

        if shrinks_below_capacity(self, old) {
            errors.forbidden(
                "spec.resources.requests.storage",
                "field can not be less than status.capacity",
            );
        }
        if new.volume_mode != old_spec.volume_mode {
            errors.invalid(
                "volumeMode",
                new.volume_mode.clone().unwrap_or_default(),
                "field is immutable",
            );
        }
    }
}

/// Also used for claim templates. Source: `ValidatePersistentVolumeClaimSpec`.
pub(super) fn validate_spec(spec: &PersistentVolumeClaimSpec, field: &str, errors: &mut Errors) {
    let path = Path::new(field);
    label_selector::validate(spec.selector.as_ref(), path.child("selector"), errors);
    let modes = spec.access_modes.as_deref().unwrap_or_default();
    validate_access_modes(
        modes,
        "at least 1 access mode is required",
        path.child("accessModes"),
        errors,
    );

    match requested_storage(spec) {
        None => errors.required(format_args!("{field}.resources[storage]"), ""),
        Some(text) => {
            if Quantity::parse(text).is_ok_and(|quantity| quantity.sign() <= 0) {
                errors.invalid(
                    format_args!("{field}.resources[storage]"),
                    text,
                    "must be greater than zero",
                );
            }
        }
    }

    if let Some(class) = spec.storage_class_name.as_deref().filter(|class| !class.is_empty()) {
        errors.all_invalid(path.child("storageClassName"), class, names::dns1123_subdomain(class));
    }
    errors.one_of(path.child("volumeMode"), spec.volume_mode.as_deref(), &VOLUME_MODES);

    validate_data_sources(spec, path, errors);
    let attributes = spec.volume_attributes_class_name.as_deref();
    if let Some(class) = attributes.filter(|class| !class.is_empty()) {
        let field = path.child("volumeAttributesClassName");
        errors.all_invalid(field, class, names::dns1123_subdomain(class));
    }
}

/// Drops the sources that the server ignores, and copies the other to the field that lacks it.
/// Source: `pkg/api/persistentvolumeclaim/util.go`.
fn normalize_data_sources(spec: &mut PersistentVolumeClaimSpec) {
    // A source in another namespace needs the feature gate `CrossNamespaceVolumeDataSource`.
    spec.data_source_ref
        .take_if(|source| source.namespace.as_ref().is_some_and(|name| !name.is_empty()));

    if let Some(source) = &spec.data_source_ref {
        spec.data_source.get_or_insert_with(|| local_reference(source));
        return;
    }

    // The older field has always ignored what is neither a claim nor a snapshot.
    spec.data_source.take_if(|source| {
        let kind = (source.api_group.as_deref().unwrap_or_default(), source.kind.as_str());
        !matches!(kind, ("", "PersistentVolumeClaim") | (SNAPSHOT_GROUP, "VolumeSnapshot"))
    });
    spec.data_source_ref =
        spec.data_source.clone().map(|TypedLocalObjectReference { api_group, kind, name }| {
            TypedObjectReference { api_group, kind, name, namespace: None }
        });
}

fn local_reference(source: &TypedObjectReference) -> TypedLocalObjectReference {
    let TypedObjectReference { api_group, kind, name, .. } = source.clone();
    TypedLocalObjectReference { api_group, kind, name }
}

fn validate_data_sources(spec: &PersistentVolumeClaimSpec, path: Path<'_>, errors: &mut Errors) {
    let reference = spec.data_source_ref.as_ref().map(local_reference);
    for (name, source) in [("dataSource", &spec.data_source), ("dataSourceRef", &reference)] {
        if let Some(source) = source {
            validate_data_source(source, path.child(name), errors);
        }
    }

    if spec.data_source.is_some() && reference.is_some() && spec.data_source != reference {
        errors.invalid_preformatted(path, "{}", "must match dataSourceRef");
    }
}

fn validate_data_source(source: &TypedLocalObjectReference, field: Path<'_>, errors: &mut Errors) {
    if source.name.is_empty() {
        errors.required(field.child("name"), "");
    }
    if source.kind.is_empty() {
        errors.required(field.child("kind"), "");
    }

    let group = source.api_group.as_deref().unwrap_or_default();
    if !group.is_empty() {
        errors.all_invalid(field.child("apiGroup"), group, names::dns1123_subdomain(group));
    } else if source.kind != "PersistentVolumeClaim" {
        let detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
        errors.invalid(field, source.kind.as_str(), detail);
    }
}

fn requested_storage(spec: &PersistentVolumeClaimSpec) -> Option<&str> {
    Some(spec.resources.as_ref()?.requests.as_ref()?.get("storage")?.0.as_str())
}

/// After a failed expansion the request may be lowered, but it must stay above the current
/// capacity.
fn shrinks_below_capacity(new: &PersistentVolumeClaim, old: &PersistentVolumeClaim) -> bool {
    let capacity = old.status.as_ref().and_then(|status| status.capacity.as_ref()?.get("storage"));
    let capacity = capacity.and_then(|amount| Quantity::parse(&amount.0).ok());
    match (requested_quantity(new), requested_quantity(old), capacity) {
        (Some(new), Some(old), Some(capacity)) => new < old && new <= capacity,
        _ => false,
    }
}

fn requested_quantity(claim: &PersistentVolumeClaim) -> Option<Quantity> {
    Quantity::parse(requested_storage(claim.spec.as_ref()?)?).ok()
}
