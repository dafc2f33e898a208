//! PersistentVolumeClaims. Source:
//! `pkg/registry/core/persistentvolumeclaim/strategy.go`,
//! `validation.ValidatePersistentVolumeClaim`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_engine::SimTime;
use podlab_model::core::{
    PersistentVolumeClaim, PersistentVolumeClaimSpec, PersistentVolumeClaimStatus,
};
use podlab_model::{Quantity, names};

use super::persistent_volume::{VOLUME_MODES, validate_access_modes};
use super::{Strategy, internal_form, label_selector};

const SPEC_IMMUTABLE: &str = "spec is immutable after creation except resources.requests and \
    volumeAttributesClassName for bound claims";

impl Strategy for PersistentVolumeClaim {
    has_status!(starts_as PersistentVolumeClaimStatus {
        phase: Some("Pending".into()),
        ..PersistentVolumeClaimStatus::default()
    });

    fn set_defaults(&mut self) {
        self.spec.get_or_insert_default().volume_mode.get_or_insert_with(|| "Filesystem".into());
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
