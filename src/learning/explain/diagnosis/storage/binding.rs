//! Why a claim has not got a volume yet, in the order in which the binder looks for one.

use std::sync::Arc;

use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::volume_binder::matching::{claim_class, default_class, find, volume_class};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::storage::StorageClass;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, ObjectKey, well_known};
use serde_json::json;

use super::claim::volume_name;
use super::{key_of, mismatch, provisioning};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::anywhere;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "claim-binding" => Binding { claim: ObjectKey, volume: ObjectKey },
        "claim-gets-default" => GetsDefault { claim: ObjectKey, class: ObjectKey },
        "claim-volume-missing" => VolumeMissing { claim: ObjectKey, volume: ObjectKey },
        "claim-no-default-class" => NoDefault { claim: ObjectKey },
        "claim-wants-no-class" => WantsNoClass { claim: ObjectKey },
        "claim-class-missing" => ClassMissing { claim: ObjectKey, class: String, deleted: bool },
        "claim-no-static-volume" => NoStaticVolume { claim: ObjectKey, class: String },
        "claim-classes" => Classes { classes: Vec<String> },
        "claim-use-class" => UseClass { class: String },
        "claim-use-volume" => UseVolume { volume: ObjectKey },
        "claim-make-default" => MakeDefault { class: ObjectKey },
        "claim-create-volume" => CreateVolume {},
        "claim-create-class" => CreateClass { class: String },
    }
}

/// `None` if the claim waits only for a Pod to be scheduled.
pub(super) fn problem(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Option<Verdict> {
    if !volume_name(claim).is_empty() {
        return Some(chosen_volume(cluster, claim));
    }

    let key = key_of(claim);
    let volumes = cluster.all::<PersistentVolume>();
    let classes = cluster.all::<StorageClass>();
    let class = classes.iter().find(|class| class.metadata.name() == claim_class(claim));
    let is_delayed = class.is_some_and(|class| provisioning::waits_for_consumer(class));

    // With delayed binding it is the scheduler that chooses among the volumes that fit.
    if let Some(volume) = find(claim, volumes.iter(), is_delayed) {
        return Some(by_binder(Finding::Binding { claim: key, volume: key_of(&**volume) }));
    }
    if is_delayed && find(claim, volumes.iter(), false).is_some() {
        return None;
    }

    let names_class = claim.spec.as_ref().is_some_and(|spec| spec.storage_class_name.is_some());
    if !names_class && let Some(class) = default_class(classes.iter()) {
        return Some(by_binder(Finding::GetsDefault { claim: key, class: key_of(&**class) }));
    }
    if let Some(class) = class.filter(|class| provisioning::provisions(class)) {
        return provisioning::problem(cluster, claim, class);
    }

    // Only a volume that exists can serve it. One with its class, however spelt, was meant for it.
    let nearest = mismatch::nearest(claim, &volumes);
    let is_meant = nearest.is_some_and(|volume| {
        let class = volume_class(volume);
        class == claim_class(claim)
            || closest(claim_class(claim), [class]).is_some()
            || mismatch::count(volume, claim) == 1
    });
    let is_typo = class.is_none() && near_miss(cluster, &class_key(claim)).is_some();
    match nearest
        .filter(|volume| is_meant && (!is_typo || volume_class(volume) == claim_class(claim)))
    {
        Some(volume) => mismatch::verdict(cluster, claim, volume),
        None if class.is_some() => {
            let finding = Finding::NoStaticVolume { claim: key, class: claim_class(claim).into() };
            let verdict = Verdict::unwell(finding).at_field(class_field(claim));
            Some(verdict.remedy(Remedy::advice(Finding::CreateVolume {})))
        }
        None => Some(without_class(cluster, claim, &classes)),
    }
}

fn by_binder(finding: Finding) -> Verdict {
    Verdict::progressing(finding).because_of(anywhere(ComponentName::KubeControllerManager))
}

fn class_key(claim: &PersistentVolumeClaim) -> ObjectKey {
    ObjectKey::new(Kind::StorageClass, "", claim_class(claim))
}

fn class_field(claim: &PersistentVolumeClaim) -> Field {
    Field::new(&key_of(claim), "/spec/storageClassName")
}

pub(super) fn use_class(cluster: &Cluster, claim: &PersistentVolumeClaim, class: &str) -> Remedy {
    Remedy::set(
        Finding::UseClass { class: class.into() },
        cluster,
        &class_field(claim),
        json!(class),
    )
}

/// A claim that names its volume is never provisioned.
fn chosen_volume(cluster: &Cluster, claim: &PersistentVolumeClaim) -> Verdict {
    let key = key_of(claim);
    let volume = ObjectKey::new(Kind::PersistentVolume, "", volume_name(claim));
    if let Some(found) = read::<PersistentVolume>(cluster, "", &volume.name) {
        let binding = Finding::Binding { claim: key, volume };
        return mismatch::verdict(cluster, claim, &found).unwrap_or_else(|| by_binder(binding));
    }

    let field = Field::new(&key, "/spec/volumeName");
    let remedy = match near_miss(cluster, &volume) {
        Some(near) => {
            let name = json!(&*near.name);
            Remedy::set(Finding::UseVolume { volume: near }, cluster, &field, name)
        }
        None => Remedy::advice(Finding::CreateVolume {}),
    };
    Verdict::unwell(Finding::VolumeMissing { claim: key, volume: volume.clone() })
        .note_if(near_note(cluster, &volume))
        .rooted_in(Culprit::deletion(cluster, &volume).unwrap_or(Culprit::Field(field)))
        .remedy(remedy)
}

/// The claim names no class, or one that does not exist.
fn without_class(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    classes: &[Arc<StorageClass>],
) -> Verdict {
    let key = key_of(claim);
    let class = claim_class(claim);
    let field = class_field(claim);
    let names: Vec<String> = classes.iter().map(|class| class.metadata.name().to_owned()).collect();
    let listing = (!names.is_empty()).then_some(Finding::Classes { classes: names });

    let mut usable = classes.iter().filter(|class| provisioning::provisions(class));
    let other = default_class(usable.clone()).or_else(|| usable.next());
    let use_other = other.map(|other| use_class(cluster, claim, other.metadata.name()));

    if class.is_empty() {
        let names_class = claim.spec.as_ref().is_some_and(|spec| spec.storage_class_name.is_some());
        let (finding, remedy) = if names_class {
            (Finding::WantsNoClass { claim: key }, use_other)
        } else {
            (Finding::NoDefault { claim: key }, other.map(|other| make_default(cluster, other)))
        };
        let remedy = remedy.unwrap_or_else(|| Remedy::advice(Finding::CreateVolume {}));
        return Verdict::unwell(finding).note_if(listing).at_field(field).remedy(remedy);
    }

    let missing = class_key(claim);
    let deletion = Culprit::deletion(cluster, &missing);
    let finding =
        Finding::ClassMissing { claim: key, class: class.into(), deleted: deletion.is_some() };
    let verdict = Verdict::unwell(finding).rooted_in(deletion.unwrap_or(Culprit::Field(field)));
    if let Some(near) = near_miss(cluster, &missing) {
        return verdict
            .note_if(near_note(cluster, &missing))
            .remedy(use_class(cluster, claim, &near.name));
    }

    let verdict = use_other.into_iter().fold(verdict.note_if(listing), Verdict::remedy);
    verdict.remedy(Remedy::advice(Finding::CreateClass { class: class.into() }))
}

/// A claim that was made before there was a default class gets it afterwards.
fn make_default(cluster: &Cluster, class: &StorageClass) -> Remedy {
    let class = key_of(class);
    let annotations = Field::new(&class, "/metadata/annotations");
    let field = annotations.child(well_known::DEFAULT_STORAGE_CLASS_ANNOTATION);
    Remedy::set(Finding::MakeDefault { class }, cluster, &field, json!("true"))
}
