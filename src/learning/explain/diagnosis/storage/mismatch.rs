//! What differs between a claim and the volume that comes nearest to it.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_controllers::volume_binder::matching::{
    capacity, claim_class, is_bound_to, requested, volume_class, volume_phase,
};
use podlab_kubectl::words::quoted;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::selector::{format_labels, format_typed};
use podlab_model::{Meta, ObjectKey, Selector};
use serde_json::{Value, json};

use super::claim::volume_name;
use super::{key_of, persistent};
use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "claim-other-class" => Class {
            claim: ObjectKey,
            volume: ObjectKey,
            wanted: String,
            offered: String,
        },
        "claim-too-large" => Size {
            claim: ObjectKey,
            volume: ObjectKey,
            wanted: String,
            offered: String,
        },
        "claim-other-access" => Access {
            claim: ObjectKey,
            volume: ObjectKey,
            wanted: Vec<String>,
            offered: Vec<String>,
        },
        "claim-other-field" => Other {
            claim: ObjectKey,
            volume: ObjectKey,
            field: &'static str,
            wanted: String,
            offered: String,
        },
        "claim-other-labels" => Labels {
            claim: ObjectKey,
            volume: ObjectKey,
            wanted: String,
            offered: String,
        },
        "claim-volume-released" => Released { claim: ObjectKey, volume: ObjectKey },
        "claim-volume-taken" => Taken { claim: ObjectKey, volume: ObjectKey, other: ObjectKey },
        "claim-volume-leaving" => Leaving { claim: ObjectKey, volume: ObjectKey },
        "claim-ask-for" => AskFor { value: String },
        "claim-drop-selector" => DropSelector {},
        "claim-label-volume" => LabelVolume { volume: ObjectKey, labels: String },
        "claim-own-volume" => OwnVolume {},
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Difference {
    Leaving,
    /// It names another claim, which may be gone.
    Taken,
    Class,
    Size,
    Access,
    VolumeMode,
    AttributesClass,
    Labels,
}

/// Among equally near volumes, one of the claim's class, then a free one, then the largest.
pub(super) fn nearest<'a>(
    claim: &PersistentVolumeClaim,
    volumes: &'a [Arc<PersistentVolume>],
) -> Option<&'a PersistentVolume> {
    let volumes = volumes.iter().map(Arc::as_ref);
    volumes.min_by_key(|volume| {
        let is_foreign = volume_class(volume) != claim_class(claim);
        let is_bound = volume_phase(volume) == "Bound";
        (count(volume, claim), is_foreign, is_bound, std::cmp::Reverse(capacity(volume)))
    })
}

pub(super) fn count(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> usize {
    differences(volume, claim).len()
}

/// The first difference is the finding, and the others are notes. `None` if the volume fits.
pub(super) fn verdict(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    volume: &PersistentVolume,
) -> Option<Verdict> {
    let all = differences(volume, claim);
    let mut verdicts = all.iter().map(|difference| explain(cluster, claim, volume, *difference));
    let first = verdicts.next()?;
    let verdict = verdicts.fold(first, |first, other| first.note(other.finding));
    Some(new_claim(claim, volume, &all).into_iter().fold(verdict, Verdict::remedy))
}

/// Replaces the claim by one that asks for what the volume has, if that is all that differs.
fn new_claim(
    claim: &PersistentVolumeClaim,
    volume: &PersistentVolume,
    all: &[Difference],
) -> Option<Remedy> {
    let key = key_of(claim);
    let mut values = Vec::new();
    let mut filters = Vec::new();
    for difference in all {
        let (pointer, value) = offer(volume, *difference)?;
        values.push(format!("{}: {value}", pointer.rsplit('/').next()?));
        filters.push(format!("{} = {value}", Field::new(&key, pointer).path()));
    }

    let get = kubectl("get", &key);
    let filter = quoted(&filters.join(" | "));
    let command = format!("{get} -o json | jq {filter} | kubectl replace --force -f -");
    Some(Remedy::commands(Finding::AskFor { value: values.join(", ") }, command))
}

/// The field of a claim in which it differs, and the value that the volume has for it.
fn offer(volume: &PersistentVolume, difference: Difference) -> Option<(&'static str, Value)> {
    let has = volume.spec.as_ref()?;
    Some(match difference {
        Difference::Leaving | Difference::Taken | Difference::Labels => return None,
        Difference::Class => ("/spec/storageClassName", json!(volume_class(volume))),
        Difference::Size => {
            ("/spec/resources/requests/storage", json!(capacity(volume).to_string()))
        }
        Difference::Access => ("/spec/accessModes", json!(has.access_modes)),
        Difference::VolumeMode => ("/spec/volumeMode", json!(has.volume_mode)),
        Difference::AttributesClass => {
            ("/spec/volumeAttributesClassName", json!(has.volume_attributes_class_name))
        }
    })
}

/// Source: `FindMatchingVolume` and `checkVolumeSatisfyClaim` of the persistent volume controller.
fn differences(volume: &PersistentVolume, claim: &PersistentVolumeClaim) -> Vec<Difference> {
    let (Some(has), Some(wants)) = (&volume.spec, &claim.spec) else { return Vec::new() };
    let modes = has.access_modes.as_deref().unwrap_or_default();
    let is_reserved = is_bound_to(volume, claim);

    // Labels count only while the binder searches, and the class not for a reserved volume.
    let selector =
        wants.selector.as_ref().filter(|_| !is_reserved && volume_name(claim).is_empty());
    let is_selected = selector.is_none_or(|selector| {
        Selector::from_typed(Some(selector)).is_ok_and(|it| it.matches(volume.metadata.label_map()))
    });
    let checks = [
        (Difference::Leaving, !volume.metadata.is_terminating()),
        (Difference::Taken, has.claim_ref.is_none() || is_reserved),
        (Difference::Class, is_reserved || volume_class(volume) == claim_class(claim)),
        (Difference::Size, capacity(volume) >= requested(claim)),
        (Difference::Access, wants.access_modes.iter().flatten().all(|mode| modes.contains(mode))),
        (Difference::VolumeMode, has.volume_mode == wants.volume_mode),
        (
            Difference::AttributesClass,
            has.volume_attributes_class_name == wants.volume_attributes_class_name,
        ),
        (Difference::Labels, is_selected),
    ];
    checks.into_iter().filter(|(_, agrees)| !agrees).map(|(difference, _)| difference).collect()
}

fn explain(
    cluster: &Cluster,
    asking: &PersistentVolumeClaim,
    offering: &PersistentVolume,
    difference: Difference,
) -> Verdict {
    let claim = key_of(asking);
    let volume = key_of(offering);
    let wants = asking.spec.clone().unwrap_or_default();
    let has = offering.spec.clone().unwrap_or_default();

    let finding = match difference {
        Difference::Leaving | Difference::Taken => return unavailable(claim, offering),
        Difference::Labels => return other_labels(cluster, asking, offering),
        Difference::Class => {
            let wanted = format!("{:?}", claim_class(asking));
            let offered = format!("{:?}", volume_class(offering));
            Finding::Class { claim, volume, wanted, offered }
        }
        Difference::Size => {
            let wanted = requested(asking).to_string();
            let offered = capacity(offering).to_string();
            Finding::Size { claim, volume, wanted, offered }
        }
        Difference::Access => {
            let wanted = wants.access_modes.unwrap_or_default();
            let offered = has.access_modes.unwrap_or_default();
            Finding::Access { claim, volume, wanted, offered }
        }
        Difference::VolumeMode => {
            let wanted = wants.volume_mode.unwrap_or_default();
            let offered = has.volume_mode.unwrap_or_default();
            Finding::Other { claim, volume, field: "volumeMode", wanted, offered }
        }
        Difference::AttributesClass => {
            let wanted = format!("{:?}", wants.volume_attributes_class_name.unwrap_or_default());
            let offered = format!("{:?}", has.volume_attributes_class_name.unwrap_or_default());
            Finding::Other { claim, volume, field: "volumeAttributesClassName", wanted, offered }
        }
    };

    let (pointer, _) = offer(offering, difference).expect("the other differences have returned");
    Verdict::unwell(finding).at_field(Field::new(&key_of(asking), pointer))
}

fn unavailable(claim: ObjectKey, offering: &PersistentVolume) -> Verdict {
    let volume = key_of(offering);
    let own = Remedy::advice(Finding::OwnVolume {});
    let other = persistent::claim_of(offering).filter(|_| !offering.metadata.is_terminating());
    match other {
        None => {
            Verdict::unwell(Finding::Leaving { claim, volume: volume.clone() }).because_of(volume)
        }
        Some(_) if matches!(volume_phase(offering), "Released" | "Failed") => {
            Verdict::unwell(Finding::Released { claim, volume: volume.clone() }).because_of(volume)
        }
        Some(other) => {
            let field = Field::new(&volume, "/spec/claimRef");
            Verdict::unwell(Finding::Taken { claim, volume, other }).at_field(field).remedy(own)
        }
    }
}

fn other_labels(
    cluster: &Cluster,
    asking: &PersistentVolumeClaim,
    offering: &PersistentVolume,
) -> Verdict {
    let claim = key_of(asking);
    let volume = key_of(offering);
    let selector = asking.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    let wanted = format_typed(selector);
    let offered = format_labels(offering.metadata.label_map());
    let field = Field::new(&claim, "/spec/selector");

    let labels = selector
        .filter(|it| it.match_expressions.is_none())
        .and_then(|it| it.match_labels.as_ref());
    let remedy = match labels {
        Some(labels) => {
            let command =
                format!("kubectl label --overwrite {volume} {}", wanted.replace(',', " "));
            let labels = format_labels(labels);
            Remedy::commands(Finding::LabelVolume { volume: volume.clone(), labels }, command)
        }
        None => Remedy::remove(Finding::DropSelector {}, cluster, &field),
    };
    Verdict::unwell(Finding::Labels { claim, volume, wanted, offered })
        .at_field(field)
        .remedy(remedy)
}
