//! Finds the volume that fits a claim.
//!
//! Models `FindMatchingVolume` of
//! `component-helpers/storage/volume/pv_helpers.go`, and `persistentvolume/index.go`.

use std::sync::Arc;

use podlab_engine::{Sort, SortedMap};
use podlab_model::claim::{class_name, class_name_of_volume};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::storage::StorageClass;
use podlab_model::{Meta, Quantity, Selector, well_known};

/// The annotations of the default class.
const IS_DEFAULT: [&str; 2] = [
    well_known::DEFAULT_STORAGE_CLASS_ANNOTATION,
    well_known::BETA_DEFAULT_STORAGE_CLASS_ANNOTATION,
];

/// The name of the claim's class, or an empty one. The old annotation wins over the field.
#[must_use]
pub fn claim_class(claim: &PersistentVolumeClaim) -> &str {
    class_name(claim).unwrap_or_default()
}

/// The name of the volume's class, or an empty one. The old annotation wins over the field.
#[must_use]
pub fn volume_class(volume: &PersistentVolume) -> &str {
    class_name_of_volume(volume).unwrap_or_default()
}

#[must_use]
pub fn requested(claim: &PersistentVolumeClaim) -> Quantity {
    let requests = claim.spec.as_ref().and_then(|spec| spec.resources.as_ref()?.requests.as_ref());
    requests
        .and_then(|requests| Quantity::parse(&requests.get("storage")?.0).ok())
        .unwrap_or(Quantity::ZERO)
}

#[must_use]
pub fn capacity(volume: &PersistentVolume) -> Quantity {
    let capacity = volume.spec.as_ref().and_then(|spec| spec.capacity.as_ref());
    capacity
        .and_then(|capacity| Quantity::parse(&capacity.get("storage")?.0).ok())
        .unwrap_or(Quantity::ZERO)
}

/// Empty before the volume has a phase.
#[must_use]
pub fn volume_phase(volume: &PersistentVolume) -> &str {
    volume.status.as_ref().and_then(|status| status.phase.as_deref()).unwrap_or_default()
}

/// Whether the volume has a reference to this claim. A reference without UID fits every claim of
/// that name.
#[must_use]
pub fn is_bound_to(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> bool {
    let Some(reference) = volume.spec.as_ref().and_then(|spec| spec.claim_ref.as_ref()) else {
        return false;
    };
    let uid = reference.uid.as_deref().unwrap_or_default();
    reference.name.as_deref() == Some(claim.metadata.name())
        && reference.namespace.as_deref() == Some(claim.metadata.namespace())
        && (uid.is_empty() || uid == claim.metadata.uid())
}

/// Whether both are `Filesystem` or both are `Block`.
pub(super) fn same_mode(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> bool {
    let of_volume =
        volume.spec.as_ref().and_then(|spec| spec.volume_mode.as_deref()).unwrap_or("Filesystem");
    let of_claim =
        claim.spec.as_ref().and_then(|spec| spec.volume_mode.as_deref()).unwrap_or("Filesystem");
    of_volume == of_claim
}

fn access_modes(volume: &PersistentVolume) -> &[String] {
    volume.spec.as_ref().and_then(|spec| spec.access_modes.as_deref()).unwrap_or_default()
}

/// Whether the volume offers every access mode that the claim asks for.
fn has_modes(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> bool {
    let requested_modes =
        claim.spec.as_ref().and_then(|spec| spec.access_modes.as_deref()).unwrap_or_default();
    requested_modes.iter().all(|mode| access_modes(volume).contains(mode))
}

fn attributes_class(name: Option<&String>) -> &str {
    name.map(String::as_str).unwrap_or_default()
}

fn same_attributes(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> bool {
    let of_volume =
        volume.spec.as_ref().and_then(|spec| spec.volume_attributes_class_name.as_ref());
    let of_claim = claim.spec.as_ref().and_then(|spec| spec.volume_attributes_class_name.as_ref());
    attributes_class(of_volume) == attributes_class(of_claim)
}

/// The best volume for a claim: a pre-bound one, or the smallest with the fewest access modes. With
/// `delayed` only a pre-bound one, as the scheduler chooses the others.
pub fn find<'a>(
    claim: &PersistentVolumeClaim,
    volumes: impl Iterator<Item = &'a Arc<PersistentVolume>>,
    delayed: bool,
) -> Option<&'a Arc<PersistentVolume>> {
    // Volumes with fewer access modes are tried first, which saves the versatile ones for other
    // claims.
    let mut by_modes: SortedMap<(usize, Vec<&String>), Vec<&Arc<PersistentVolume>>> =
        SortedMap::new();
    for volume in volumes.filter(|volume| has_modes(volume, claim)) {
        let mut modes: Vec<&String> = access_modes(volume).iter().collect();
        modes.stable_sort();
        modes.dedup();
        by_modes.entry((modes.len(), modes)).or_default().push(volume);
    }

    by_modes.into_values().find_map(|group| find_among(claim, group, delayed))
}

/// The best volume of a group with the same access modes.
fn find_among<'a>(
    claim: &PersistentVolumeClaim,
    volumes: Vec<&'a Arc<PersistentVolume>>,
    delayed: bool,
) -> Option<&'a Arc<PersistentVolume>> {
    let wanted = requested(claim);
    let mut usable = volumes;
    usable.retain(|volume| {
        same_mode(volume, claim)
            && same_attributes(volume, claim)
            && !volume.metadata.is_terminating()
            && capacity(volume) >= wanted
    });

    // A volume that is reserved for the claim wins, whatever its class and labels.
    if let Some(reserved) = usable.iter().find(|volume| is_bound_to(volume, claim)) {
        return Some(reserved);
    }
    if delayed {
        return None;
    }

    // A claim without a selector accepts any labels.
    let labels = claim.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    let selector =
        labels.map(|labels| Selector::from_typed(Some(labels)).unwrap_or(Selector::nothing()));
    usable
        .into_iter()
        .filter(|volume| is_free(volume) && volume_class(volume) == claim_class(claim))
        .filter(|volume| {
            selector.as_ref().is_none_or(|selector| selector.matches(volume.metadata.label_map()))
        })
        .min_by_key(|volume| capacity(volume))
}

fn is_free(volume: &PersistentVolume) -> bool {
    volume_phase(volume) == "Available"
        && volume.spec.as_ref().is_none_or(|spec| spec.claim_ref.is_none())
}

/// Why a volume that a claim names cannot be used; `None` if it can.
#[must_use]
pub(crate) fn mismatch(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> Option<String> {
    if volume.metadata.is_terminating() {
        return Some(format!("the volume is marked for deletion \"{}\"", volume.metadata.name()));
    }
    let why = if capacity(volume) < requested(claim) {
        "requested PV is too small"
    } else if volume_class(volume) != claim_class(claim) {
        "storageClassName does not match"
    } else if !same_attributes(volume, claim) {
        "volumeAttributesClassName does not match"
    } else if !same_mode(volume, claim) {
        "incompatible volumeMode"
    } else if !has_modes(volume, claim) {
        "incompatible accessMode"
    } else {
        return None;
    };
    Some(why.to_owned())
}

/// The newest class with the default annotation, then the first by name.
pub fn default_class<'a>(
    classes: impl Iterator<Item = &'a Arc<StorageClass>>,
) -> Option<&'a Arc<StorageClass>> {
    classes.filter(|class| is_default(class)).min_by_key(|class| {
        (std::cmp::Reverse(class.metadata.created_at()), class.metadata.name().to_owned())
    })
}

fn is_default(class: &StorageClass) -> bool {
    IS_DEFAULT.iter().any(|key| class.metadata.annotation(key) == Some("true"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use podlab_model::{Kind, Object};
    use serde_json::json;

    fn volume(
        name: &str,
        size: &str,
        modes: &[&str],
        claim: Option<&str>,
    ) -> Arc<PersistentVolume> {
        let reference = claim.map(|name| json!({"name": name, "namespace": "default"}));
        let value = json!({"metadata": {"name": name}, "status": {"phase": "Available"},
            "spec": {"capacity": {"storage": size}, "accessModes": modes, "claimRef": reference}});
        Object::from_value(Kind::PersistentVolume, value, &mut Vec::new())
            .unwrap()
            .get::<PersistentVolume>()
            .unwrap()
            .clone()
    }

    fn claim(size: &str, mode: &str) -> Arc<PersistentVolumeClaim> {
        let value = json!({"metadata": {"name": "data", "namespace": "default"},
            "spec": {"accessModes": [mode], "resources": {"requests": {"storage": size}}}});
        Object::from_value(Kind::PersistentVolumeClaim, value, &mut Vec::new())
            .unwrap()
            .get::<PersistentVolumeClaim>()
            .unwrap()
            .clone()
    }

    fn found(
        claim: &PersistentVolumeClaim,
        volumes: &[Arc<PersistentVolume>],
        delayed: bool,
    ) -> Option<String> {
        find(claim, volumes.iter(), delayed).map(|volume| volume.metadata.name().to_owned())
    }

    #[test]
    fn the_smallest_volume_with_the_fewest_access_modes_is_chosen() {
        let once = "ReadWriteOnce";
        let many = "ReadWriteMany";
        let volumes = [
            volume("large", "5Gi", &[once], None),
            volume("small", "2Gi", &[once], None),
            volume("versatile", "1Gi", &[once, many], None),
            volume("tiny", "1Mi", &[once], None),
        ];
        assert_eq!(found(&claim("1Gi", once), &volumes, false).as_deref(), Some("small"));
        assert_eq!(found(&claim("1Gi", many), &volumes, false).as_deref(), Some("versatile"));
        assert_eq!(found(&claim("10Gi", once), &volumes, false), None);
        assert_eq!(found(&claim("1Gi", once), &volumes, true), None);
    }

    #[test]
    fn a_volume_reserved_for_the_claim_is_preferred() {
        let once = "ReadWriteOnce";
        let volumes = [
            volume("small", "2Gi", &[once], None),
            volume("meant", "9Gi", &[once], Some("data")),
            volume("other", "1Gi", &[once], Some("other")),
        ];
        assert_eq!(found(&claim("1Gi", once), &volumes, false).as_deref(), Some("meant"));
        assert_eq!(found(&claim("1Gi", once), &volumes, true).as_deref(), Some("meant"));
        assert_eq!(
            mismatch(&volumes[2], &claim("2Gi", once)).as_deref(),
            Some("requested PV is too small")
        );
    }

    #[test]
    fn a_reserved_volume_of_another_attributes_class_is_passed_over() {
        let once = "ReadWriteOnce";
        let mut reserved = volume("meant", "9Gi", &[once], Some("data"));
        let spec = Arc::make_mut(&mut reserved).spec.as_mut().unwrap();
        spec.volume_attributes_class_name = Some("fast".into());

        let volumes = [reserved, volume("small", "2Gi", &[once], None)];
        assert_eq!(found(&claim("1Gi", once), &volumes, false).as_deref(), Some("small"));
    }
}
