//! What can be wrong with an object of any kind: it is missing, its deletion is stuck, or one of
//! its conditions is false.

use podlab_cluster::Cluster;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use serde_json::Value;

use super::custom;
use super::field::Field;
use super::lookup::near_miss;
use super::message::findings;
use super::remedy::{Loss, Remedy};
use super::root::Culprit;
use super::verdict::Verdict;

findings! {
    pub(super) enum GeneralFinding {
        "missing" => Missing { object: ObjectKey },
        "deleted" => Deleted { object: ObjectKey },
        "near-name" => NearName { object: ObjectKey },
        "other-namespace" => OtherNamespace { object: ObjectKey, namespace: String },
        "finalizers" => Finalizers { object: ObjectKey, finalizers: Vec<String> },
        "remove-finalizers" => RemoveFinalizers {},
        "condition" => Condition { object: ObjectKey, condition: String, message: String },
        "nothing-wrong" => NothingWrong { object: ObjectKey },
        "limit-of-podlab" => LimitOfPodlab { container: String, remark: String },
        "stand-in" => StandIn { image: String },
        "only-time" => OnlyTime {},
    }
}

/// The conditions that are bad when they are false, by the API conventions and Gateway API.
const GOOD_CONDITIONS: [&str; 6] =
    ["Ready", "Available", "Accepted", "Programmed", "ResolvedRefs", "Established"];

pub(super) fn examine_missing(cluster: &Cluster, key: &ObjectKey) -> Verdict {
    let object = key.clone();
    match Culprit::deletion(cluster, key) {
        Some(deletion) => Verdict::unwell(GeneralFinding::Deleted { object }).rooted_in(deletion),
        None => {
            Verdict::unwell(GeneralFinding::Missing { object }).note_if(near_note(cluster, key))
        }
    }
}

/// Points out the object that was probably meant.
pub(super) fn near_note(cluster: &Cluster, missing: &ObjectKey) -> Option<GeneralFinding> {
    let object = near_miss(cluster, missing)?;
    if object.namespace == missing.namespace {
        return Some(GeneralFinding::NearName { object });
    }

    let namespace = object.namespace.to_string();
    Some(GeneralFinding::OtherNamespace { object, namespace })
}

/// For the kinds that have no examiner of their own.
pub(super) fn examine(cluster: &Cluster, object: &Object) -> Verdict {
    held_by_finalizers(cluster, object)
        .or_else(|| false_condition(object))
        .or_else(|| {
            matches!(object.kind(), Kind::Custom(_)).then(|| custom::unattended(cluster, object))?
        })
        .unwrap_or_else(|| Verdict::healthy(GeneralFinding::NothingWrong { object: object.key() }))
}

/// `None` unless the object was deleted and still has finalizers.
pub(super) fn held_by_finalizers(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    let finalizers = object.meta().finalizers.clone().filter(|all| !all.is_empty())?;
    if !object.meta().is_terminating() {
        return None;
    }

    let field = Field::new(&object.key(), "/metadata/finalizers");
    let remedy = Remedy::remove(GeneralFinding::RemoveFinalizers {}, cluster, &field)
        .losing(Loss::CleanUp {});
    let finding = GeneralFinding::Finalizers { object: object.key(), finalizers };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

fn false_condition(object: &Object) -> Option<Verdict> {
    let document = object.to_value();
    let conditions = document.pointer("/status/conditions")?.as_array()?;
    let found = conditions.iter().find(|condition| {
        condition["status"] == "False" && GOOD_CONDITIONS.iter().any(|it| condition["type"] == *it)
    })?;

    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    Some(Verdict::unwell(GeneralFinding::Condition {
        object: object.key(),
        condition: text(&found["type"]),
        message: text(&found["message"]),
    }))
}
