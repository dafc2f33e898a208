//! Rows of PersistentVolumes.

use podlab_engine::SimTime;
use podlab_model::Meta;
use podlab_model::core::PersistentVolume;

use super::{Column, age, column, name, text_or, wide};
use crate::field::{OptionalField, UNSET};

pub(super) const COLUMNS: &[Column] = &[
    column("Name"),
    column("Capacity"),
    column("Access Modes"),
    column("Reclaim Policy"),
    column("Status"),
    column("Claim"),
    column("StorageClass"),
    column("VolumeAttributesClass"),
    column("Reason"),
    column("Age"),
    wide("VolumeMode"),
];

pub(super) fn cells(volume: &PersistentVolume, now: SimTime) -> Vec<String> {
    let spec = volume.spec.clone().unwrap_or_default();
    let status = volume.status.clone().unwrap_or_default();
    let phase = if volume.metadata.is_terminating() {
        "Terminating".into()
    } else {
        status.phase.unwrap_or_default()
    };
    let claim = spec
        .claim_ref
        .map(|claim| format!("{}/{}", claim.namespace.or_empty(), claim.name.or_empty()));

    vec![
        name(&volume.metadata),
        spec.capacity
            .and_then(|capacity| capacity.get("storage").map(|size| size.0.clone()))
            .unwrap_or_default(),
        access_modes(spec.access_modes.as_deref()),
        spec.persistent_volume_reclaim_policy.unwrap_or_default(),
        phase,
        claim.unwrap_or_default(),
        spec.storage_class_name.unwrap_or_default(),
        text_or(spec.volume_attributes_class_name.as_deref(), UNSET),
        status.reason.unwrap_or_default(),
        age(&volume.metadata, now),
        text_or(spec.volume_mode.as_deref(), UNSET),
    ]
}

/// Access modes in short, in fixed order: `RWO,ROX`.
#[must_use]
pub(crate) fn access_modes(modes: Option<&[String]>) -> String {
    let known = [
        ("ReadWriteOnce", "RWO"),
        ("ReadOnlyMany", "ROX"),
        ("ReadWriteMany", "RWX"),
        ("ReadWriteOncePod", "RWOP"),
    ];
    let modes = modes.unwrap_or_default();
    let given = known.into_iter().filter(|(long, _)| modes.iter().any(|mode| mode == long));
    given.map(|(_, short)| short).collect::<Vec<_>>().join(",")
}
