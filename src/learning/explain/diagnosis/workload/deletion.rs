//! Objects that were deleted and wait for others: a namespace for its content, a definition for
//! its instances, an owner for its dependents.

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::apiregistration::APIService;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{Kind, Meta, Object, ObjectKey};

use super::controller::{self, Wanted};
use super::extension;
use crate::diagnosis::any_object::held_by_finalizers;
use crate::diagnosis::lookup::kubectl;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "deletion-waits" => Waits { object: ObjectKey, remaining: ObjectKey, others: usize },
        "deletion-under-way" => UnderWay { object: ObjectKey },
        "deletion-unserved" => Unserved { object: ObjectKey, service: ObjectKey },
        "deletion-own-finalizer" => OwnFinalizer { object: ObjectKey, finalizer: String },
        "deletion-remove-service" => RemoveService { service: ObjectKey },
    }
}

/// `None` unless the object is being deleted.
pub(super) fn examine(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    if !object.meta().is_terminating() {
        return None;
    }

    let key = object.key();
    let under_way = Verdict::progressing(Finding::UnderWay { object: key.clone() });
    let remaining = awaited(cluster, object);
    let has_own_controller = key.kind == Kind::Namespace || !remaining.is_empty();
    if has_own_controller
        && let Some(verdict) = controller::obstacle(cluster, object, &under_way, Wanted::default())
    {
        return Some(verdict);
    }

    // Pods go by themselves, and claims after them; a finalizer of anybody else may never.
    let most_stubborn =
        remaining.iter().min_by_key(|it| (!has_foreign_finalizer(it), it.kind() != Kind::Pod));
    if let Some(first) = most_stubborn {
        let finding =
            Finding::Waits { object: key, remaining: first.key(), others: remaining.len() - 1 };
        let verdict = Verdict::progressing(finding);
        return Some(if first.is_terminating() {
            verdict.because_of(first.key())
        } else {
            verdict
        });
    }

    let held = match object {
        Object::Namespace(_) => empty_namespace(cluster, object),
        _ => None,
    };
    let verdict = held
        .or_else(|| held_by_finalizers(cluster, object).filter(|_| has_foreign_finalizer(object)))
        .or_else(|| controller::absent(cluster, object, &under_way));
    Some(verdict.unwrap_or(under_way))
}

/// One that no controller of Kubernetes removes.
fn has_foreign_finalizer(object: &Object) -> bool {
    const OWN: [&str; 5] = [
        "foregroundDeletion",
        "orphan",
        "kubernetes.io/pvc-protection",
        "batch.kubernetes.io/job-tracking",
        "customresourcecleanup.apiextensions.k8s.io",
    ];
    object.common().finalizers.iter().flatten().any(|name| !OWN.contains(&name.as_str()))
}

fn objects_of(cluster: &Cluster, kinds: &[Kind], namespace: &str) -> Vec<Object> {
    let mut objects = Vec::new();
    for (store, kind) in kinds.iter().filter_map(|kind| Some((cluster.store()?, *kind))) {
        let range = storage_key::range(kind, namespace);
        objects.extend(store.iter(&range).filter_map(|entry| Stored::read(entry)));
    }
    objects
}

/// What has to go before the object can.
fn awaited(cluster: &Cluster, object: &Object) -> Vec<Object> {
    match object {
        Object::Namespace(_) => {
            let definitions = cluster.all::<CustomResourceDefinition>();
            let custom = definitions.iter().filter_map(|it| kinds_of(it).first().copied());
            let kinds = Kind::all()
                .chain(custom)
                .filter(|kind| kind.is_namespaced() && kind.is_stored() && *kind != Kind::Event);
            objects_of(cluster, &kinds.collect::<Vec<_>>(), object.name())
        }
        Object::CustomResourceDefinition(definition) => {
            let kinds = kinds_of(definition);
            objects_of(cluster, &kinds[..kinds.len().min(1)], "")
        }
        _ if object.has_finalizer("foregroundDeletion") => {
            let kinds = [Kind::ReplicaSet, Kind::Job, Kind::Pod];
            let mut dependents = objects_of(cluster, &kinds, object.namespace());
            dependents.retain(|it| it.owners().iter().any(|owner| owner.uid == object.uid()));
            dependents
        }
        _ => Vec::new(),
    }
}

/// What holds a namespace in which nothing is left.
fn empty_namespace(cluster: &Cluster, object: &Object) -> Option<Verdict> {
    let key = object.key();
    let unavailable = cluster.all::<APIService>().into_iter().find(|service| {
        service.spec.as_ref().is_some_and(|spec| spec.service.is_some())
            && !extension::is_available(service)
    });
    if let Some(service) = unavailable.map(|service| Object::from(service).key()) {
        let advice = Finding::RemoveService { service: service.clone() };
        let remedy = Remedy::commands(advice, kubectl("delete", &service));
        let finding = Finding::Unserved { object: key, service: service.clone() };
        return Some(Verdict::unwell(finding).because_of(service).remedy(remedy));
    }

    let field = Field::new(&key, "/spec/finalizers");
    let finalizers = field.value(cluster)?;
    let finalizer = finalizers.as_array()?.iter().find(|it| *it != "kubernetes")?.as_str()?;
    let finding = Finding::OwnFinalizer { object: key, finalizer: finalizer.to_owned() };
    Some(Verdict::unwell(finding).at_field(field))
}
