//! A StorageClass, and why it makes no volume for a claim.

use podlab_cluster::{Cluster, ComponentName};
use podlab_controllers::volume_binder::matching::{capacity, default_class, requested};
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::csi_migration::driver_of;
use podlab_model::storage::StorageClass;
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, ObjectKey, Quantity, well_known};
use podlab_storage::{Driver, LOCAL_PATH_PROVISIONER};
use serde_json::json;

use super::{binding, claim, driver, key_of, placement, snapshot};
use crate::diagnosis::any_object::near_note;
use crate::diagnosis::examine::examine;
use crate::diagnosis::lookup::{kubectl, near_miss, read, warnings};
use crate::diagnosis::message::findings;
use crate::diagnosis::node::host::anywhere;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Culprit, Field, Health, Remedy};

findings! {
    enum Finding {
        "class-healthy" => Healthy { class: ObjectKey, driver: String },
        "class-static" => Static { class: ObjectKey },
        "class-other-default" => OtherDefault { other: ObjectKey },
        "class-unknown-provisioner" => UnknownProvisioner { class: ObjectKey, driver: String },
        "class-use-provisioner" => UseProvisioner { driver: &'static str },
        "class-no-topology" => NoTopology { class: ObjectKey },
        "class-drop-topologies" => DropTopologies {},
        "claim-class-unwell" => ClassUnwell { claim: ObjectKey, class: ObjectKey },
        "claim-provisioning" => Provisioning { claim: ObjectKey, driver: String },
        "claim-provisioning-failed" => Failed { claim: ObjectKey, message: String },
        "claim-access-unsupported" => AccessUnsupported {
            claim: ObjectKey,
            mode: String,
            driver: String,
        },
        "claim-read-write-once" => ReadWriteOnce {},
        "claim-selector-unsupported" => SelectorUnsupported { claim: ObjectKey, driver: String },
        "claim-drop-selector" => DropSelector {},
        "claim-source-missing" => SourceMissing { claim: ObjectKey, source: ObjectKey },
        "claim-source-unready" => SourceUnready { claim: ObjectKey, source: ObjectKey },
        "claim-source-larger" => SourceLarger {
            claim: ObjectKey,
            source: ObjectKey,
            wanted: String,
            needed: String,
        },
        "claim-use-source" => UseSource { source: ObjectKey },
        "claim-as-large-as-source" => AsLargeAsSource { needed: String },
    }
}

const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

pub(super) fn provisions(class: &StorageClass) -> bool {
    class.provisioner != NO_PROVISIONER
}

pub(super) fn waits_for_consumer(class: &StorageClass) -> bool {
    class.volume_binding_mode.as_deref() == Some("WaitForFirstConsumer")
}

pub(super) fn examine_class(cluster: &Cluster, class: &StorageClass) -> Verdict {
    let key = key_of(class);
    if !provisions(class) {
        return Verdict::healthy(Finding::Static { class: key });
    }

    let name = driver_of(&class.provisioner);
    let field = Field::new(&key, "/provisioner");
    if name == LOCAL_PATH_PROVISIONER
        && let Some(provisioner) = local_path_provisioner(cluster)
    {
        if examine(cluster, &provisioner.clone().into()).health != Health::Healthy {
            return driver::controller_down(name).because_of(provisioner);
        }
    } else if Driver::named(name).is_none() {
        return unknown_provisioner(cluster, class, field);
    } else if let Some(verdict) = driver::controller_problem(cluster, name, &field) {
        return verdict;
    }

    if !cluster.objects(Kind::Node).iter().any(|node| placement::class_allows(class, node)) {
        let field = Field::new(&key, "/allowedTopologies");
        let remedy = Remedy::remove(Finding::DropTopologies {}, cluster, &field);
        return Verdict::unwell(Finding::NoTopology { class: key }).at_field(field).remedy(remedy);
    }

    // Of several default classes only the newest counts.
    let classes = cluster.all::<StorageClass>();
    let is_default =
        class.metadata.annotation(well_known::DEFAULT_STORAGE_CLASS_ANNOTATION) == Some("true");
    let default = default_class(classes.iter()).map(|class| key_of(&**class));
    let other = default.filter(|other| is_default && *other != key);
    Verdict::healthy(Finding::Healthy { class: key, driver: name.into() })
        .note_if(other.map(|other| Finding::OtherDefault { other }))
}

fn local_path_provisioner(cluster: &Cluster) -> Option<ObjectKey> {
    let deployments = cluster.objects(Kind::Deployment).into_iter();
    deployments
        .map(|deployment| deployment.key())
        .find(|key| &*key.name == "local-path-provisioner")
}

fn unknown_provisioner(cluster: &Cluster, class: &StorageClass, field: Field) -> Verdict {
    let driver = class.provisioner.clone();
    let verdict = Verdict::unwell(Finding::UnknownProvisioner { class: key_of(class), driver });

    let drivers = [Driver::GcePd, Driver::AwsEbs, Driver::BuiltIn].map(Driver::name).into_iter();
    let mut running =
        drivers.filter(|name| driver::controller_problem(cluster, name, &field).is_none());
    let near = closest(&class.provisioner, running.clone());
    let driver = near.or_else(|| running.next()).expect("the built-in driver always runs");
    let remedy = Remedy::set(Finding::UseProvisioner { driver }, cluster, &field, json!(driver));
    verdict.at_field(field).remedy(remedy)
}

/// `None` if the claim waits only for a Pod to be scheduled.
pub(super) fn problem(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    class: &StorageClass,
) -> Option<Verdict> {
    let key = key_of(claim);
    if examine_class(cluster, class).health != Health::Healthy {
        let verdict = Verdict::unwell(Finding::ClassUnwell { claim: key, class: key_of(class) });
        let classes = cluster.all::<StorageClass>();
        let working = classes.iter().find(|other| {
            provisions(other) && examine_class(cluster, other).health == Health::Healthy
        });
        let remedy = working.map(|other| binding::use_class(cluster, claim, other.metadata.name()));
        return Some(remedy.into_iter().fold(verdict, Verdict::remedy).because_of(key_of(class)));
    }

    let driver = driver_of(&class.provisioner);
    if let Some(verdict) = selector_problem(cluster, claim, driver)
        .or_else(|| access_problem(cluster, claim, driver))
        .or_else(|| source_problem(cluster, claim))
    {
        return Some(verdict);
    }

    let node = claim.metadata.annotation(well_known::SELECTED_NODE_ANNOTATION);
    if node.is_none() && waits_for_consumer(class) {
        return None;
    }
    if driver != LOCAL_PATH_PROVISIONER
        && let Some(verdict) = node.and_then(|node| driver::node_problem(cluster, driver, node))
    {
        return Some(verdict);
    }

    // A failure is tried again, so it may be over. It is still worth knowing.
    let object = cluster.object(&key)?;
    let failure = warnings(cluster, &object).first().and_then(|event| event.message.clone());
    let verdict =
        Verdict::progressing(Finding::Provisioning { claim: key.clone(), driver: driver.into() })
            .note_if(failure.map(|message| Finding::Failed { claim: key, message }));
    Some(verdict.because_of(anywhere(ComponentName::KubeControllerManager)))
}

/// No provisioner makes a volume for a claim that selects one by its labels.
fn selector_problem(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    driver: &str,
) -> Option<Verdict> {
    claim.spec.as_ref()?.selector.as_ref()?;
    let field = Field::new(&key_of(claim), "/spec/selector");
    let remedy = Remedy::remove(Finding::DropSelector {}, cluster, &field);
    let finding = Finding::SelectorUnsupported { claim: key_of(claim), driver: driver.into() };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// Source: the volume capabilities of the drivers; see [`Driver`].
fn access_problem(
    cluster: &Cluster,
    claim: &PersistentVolumeClaim,
    driver: &str,
) -> Option<Verdict> {
    let refused: &[&str] = match Driver::named(driver) {
        Some(Driver::BuiltIn) => &[],
        Some(Driver::GcePd) => &["ReadWriteMany"],
        // The only other provisioner is local-path.
        Some(Driver::AwsEbs) | None => &["ReadWriteMany", "ReadOnlyMany"],
    };
    let mut modes = claim.spec.as_ref()?.access_modes.iter().flatten();
    let mode = modes.find(|mode| refused.contains(&mode.as_str()))?.clone();

    let field = Field::new(&key_of(claim), "/spec/accessModes");
    let remedy = Remedy::set(Finding::ReadWriteOnce {}, cluster, &field, json!(["ReadWriteOnce"]));
    let finding = Finding::AccessUnsupported { claim: key_of(claim), mode, driver: driver.into() };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

/// The snapshot or the claim whose files the new volume is to begin with.
fn source_problem(cluster: &Cluster, asking: &PersistentVolumeClaim) -> Option<Verdict> {
    let wanted = asking.spec.as_ref()?.data_source.as_ref()?;
    let is_clone = wanted.kind == Kind::PersistentVolumeClaim.name();
    let kind =
        if is_clone { Kind::PersistentVolumeClaim } else { snapshot::kind(cluster, &wanted.kind)? };
    let claim = key_of(asking);
    let source = ObjectKey::new(kind, asking.metadata.namespace(), wanted.name.as_str());

    let Some(object) = cluster.object(&source) else {
        return Some(missing_source(cluster, claim, &source));
    };
    let needed = if is_clone {
        let name = claim::volume_name(object.get::<PersistentVolumeClaim>()?);
        read::<PersistentVolume>(cluster, "", name).map(|volume| capacity(&volume))
    } else {
        let status = &object.to_value()["status"];
        let size = status["restoreSize"].as_str().filter(|_| status["readyToUse"] == true);
        size.and_then(|size| Quantity::parse(size).ok())
    };

    let Some(needed) = needed else {
        let finding = Finding::SourceUnready { claim, source: source.clone() };
        return Some(Verdict::unwell(finding).because_of(source));
    };
    if requested(asking) >= needed {
        return None;
    }

    let field = Field::new(&claim, "/spec/resources/requests/storage");
    let needed = needed.to_string();
    let remedy = Remedy::set(
        Finding::AsLargeAsSource { needed: needed.clone() },
        cluster,
        &field,
        json!(needed),
    );
    let wanted = requested(asking).to_string();
    Some(
        Verdict::unwell(Finding::SourceLarger { claim, source, wanted, needed })
            .at_field(field)
            .remedy(remedy),
    )
}

fn missing_source(cluster: &Cluster, claim: ObjectKey, source: &ObjectKey) -> Verdict {
    let field = Field::new(&claim, "/spec/dataSource/name");
    let get = kubectl("get", &claim);
    let verdict = Verdict::unwell(Finding::SourceMissing { claim, source: source.clone() })
        .note_if(near_note(cluster, source))
        .rooted_in(Culprit::deletion(cluster, source).unwrap_or(Culprit::Field(field)));
    let Some(near) = near_miss(cluster, source).filter(|near| near.namespace == source.namespace)
    else {
        return verdict;
    };

    // The API has copied the source to `dataSourceRef`, and refuses two that differ.
    let filter =
        format!(".spec.dataSource.name = {} | del(.spec.dataSourceRef)", json!(&*near.name));
    let command = format!("{get} -o json | jq '{filter}' | kubectl replace --force -f -");
    verdict.remedy(Remedy::commands(Finding::UseSource { source: near }, command))
}
