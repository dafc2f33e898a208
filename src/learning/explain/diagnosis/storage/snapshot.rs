//! A VolumeSnapshot that is not ready: its controller, its claim, its class and its driver.

use podlab_cluster::Cluster;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use serde_json::{Value, json};

use super::{claim, driver, key_of, text};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::lookup::{kubectl, near_miss, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Remedy};

findings! {
    enum Finding {
        "snapshot-ready" => Ready { snapshot: ObjectKey, size: String },
        "snapshot-taking" => Taking { snapshot: ObjectKey },
        "snapshot-failed" => Failed { snapshot: ObjectKey, message: String },
        "snapshot-no-controller" => NoController { snapshot: ObjectKey },
        "snapshot-names-missing" => NamesMissing { snapshot: ObjectKey, object: ObjectKey },
        "snapshot-claim-unbound" => ClaimUnbound { snapshot: ObjectKey, claim: ObjectKey },
        "snapshot-not-csi" => NotCsi { snapshot: ObjectKey, volume: ObjectKey },
        "snapshot-no-default-class" => NoDefaultClass { snapshot: ObjectKey, driver: String },
        "snapshot-other-driver" => OtherDriver { class: ObjectKey, wanted: String, driver: String },
        "snapshot-use" => Use { object: ObjectKey },
        "snapshot-create-class" => CreateClass { driver: String },
    }
}

const GROUP: &str = "snapshot.storage.k8s.io";
const DEFAULT_CLASS: &str = "snapshot.storage.kubernetes.io/is-default-class";
const CLASS_FIELD: &str = "/spec/volumeSnapshotClassName";

pub(super) fn is_snapshot(kind: Kind) -> bool {
    kind.name() == "VolumeSnapshot" && kind.api_version().starts_with(GROUP)
}

/// A kind of the snapshot group, if the cluster defines it.
pub(super) fn kind(cluster: &Cluster, name: &str) -> Option<Kind> {
    let mut definitions = cluster.all::<CustomResourceDefinition>().into_iter();
    let definition = definitions.find(|it| it.spec.group == GROUP && it.spec.names.kind == name)?;
    kinds_of(&definition).into_iter().next()
}

/// `None` for one that is being deleted.
pub(super) fn examine(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    if object.meta().is_terminating() {
        return None;
    }

    let snapshot = object.key();
    let document = object.to_value();
    let status = &document["status"];
    if status["readyToUse"] == true {
        return Some(Verdict::healthy(Finding::Ready {
            snapshot,
            size: text(&status["restoreSize"]),
        }));
    }
    if !has_controller(cluster) {
        let controller = ObjectKey::new(Kind::Deployment, "kube-system", "snapshot-controller");
        return Some(Verdict::unwell(Finding::NoController { snapshot }).because_of(controller));
    }

    source_problem(cluster, &snapshot, &document).or_else(|| {
        Some(match status["error"]["message"].as_str() {
            Some(message) => Verdict::unwell(Finding::Failed { snapshot, message: message.into() }),
            None => Verdict::progressing(Finding::Taking { snapshot }),
        })
    })
}

fn has_controller(cluster: &Cluster) -> bool {
    cluster.nodes().iter().any(|host| {
        let mut containers = host.machine.containers();
        containers.any(|it| host.machine.component_of(it.id) == Some("snapshot-controller"))
    })
}

fn source_problem(cluster: &Cluster, snapshot: &ObjectKey, document: &Value) -> Option<Verdict> {
    let field = Field::new(snapshot, "/spec/source/persistentVolumeClaimName");
    let name = document.pointer(&field.pointer)?.as_str()?;
    let key = ObjectKey::new(Kind::PersistentVolumeClaim, &*snapshot.namespace, name);
    let Some(claim) = read::<PersistentVolumeClaim>(cluster, &key.namespace, name) else {
        return Some(names_missing(cluster, field, &key));
    };

    let snapshot = snapshot.clone();
    let Some(volume) = read::<PersistentVolume>(cluster, "", claim::volume_name(&claim)) else {
        return Some(
            Verdict::unwell(Finding::ClaimUnbound { snapshot, claim: key.clone() }).because_of(key),
        );
    };
    let Some(csi) = volume.spec.as_ref().and_then(|spec| spec.csi.as_ref()) else {
        let finding = Finding::NotCsi { snapshot, volume: key_of(&*volume) };
        return Some(Verdict::unwell(finding).at_field(field));
    };

    let named = Field::new(&key_of(&*volume), "/spec/csi/driver");
    class_problem(cluster, snapshot, document, &csi.driver)
        .or_else(|| driver::controller_problem(cluster, &csi.driver, &named))
}

fn class_problem(
    cluster: &Cluster,
    snapshot: ObjectKey,
    document: &Value,
    driver: &str,
) -> Option<Verdict> {
    let kind = kind(cluster, "VolumeSnapshotClass")?;
    let field = Field::new(&snapshot, CLASS_FIELD);
    let classes = cluster.objects(kind);
    let mut own = classes.iter().filter(|class| class.to_value()["driver"] == driver);
    let remedy = match own.clone().next() {
        Some(class) => renamed(&field, class.key()),
        None => Remedy::advice(Finding::CreateClass { driver: driver.into() }),
    };

    let Some(name) = document.pointer(CLASS_FIELD).and_then(Value::as_str) else {
        let has_default = own.any(|class| class.meta().annotation(DEFAULT_CLASS) == Some("true"));
        let verdict = Verdict::unwell(Finding::NoDefaultClass { snapshot, driver: driver.into() });
        return (!has_default).then(|| verdict.at_field(field).remedy(remedy));
    };

    let class = ObjectKey::new(kind, "", name);
    let Some(found) = cluster.object(&class) else {
        let verdict = names_missing(cluster, field, &class);
        return Some(if verdict.remedies.is_empty() { verdict.remedy(remedy) } else { verdict });
    };
    let wanted = text(&found.to_value()["driver"]);
    let named = Field::new(&class, "/driver");
    let differs = wanted != driver;
    let finding = Finding::OtherDriver { class, wanted, driver: driver.into() };
    differs.then(|| Verdict::unwell(finding).at_field(named).remedy(remedy))
}

fn names_missing(cluster: &Cluster, field: Field, object: &ObjectKey) -> Verdict {
    let near = near_miss(cluster, object).filter(|near| near.namespace == object.namespace);
    let remedy = near.map(|near| renamed(&field, near));
    let finding = Finding::NamesMissing { snapshot: field.object.clone(), object: object.clone() };
    let verdict = Verdict::unwell(finding)
        .note_if(near_note(cluster, object))
        .rooted_in(Culprit::deletion(cluster, object).unwrap_or(Culprit::Field(field)));
    remedy.into_iter().fold(verdict, Verdict::remedy)
}

/// The source of a snapshot cannot be changed, nor its class once it has a content.
fn renamed(field: &Field, object: ObjectKey) -> Remedy {
    let filter = format!("{} = {}", field.path(), json!(&*object.name));
    let get = kubectl("get", &field.object);
    let command = format!("{get} -o json | jq '{filter}' | kubectl replace --force -f -");
    Remedy::commands(Finding::Use { object }, command)
}
