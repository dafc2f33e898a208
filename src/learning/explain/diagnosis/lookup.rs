//! What examiners look up in a cluster.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::{Stored, storage_key};
use podlab_cluster::Cluster;
use podlab_engine::Sort;
use podlab_kubectl::words::quoted;
use podlab_model::core::{Event, Service};
use podlab_model::suggest::closest;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource, Selector};

pub(super) use crate::volume_chain::read;

/// The objects of a kind in one namespace, by name.
pub(super) fn in_namespace<R: Resource>(cluster: &Cluster, namespace: &str) -> Vec<Arc<R>> {
    let range = storage_key::range(R::KIND, namespace);
    let entries = cluster.store().into_iter().flat_map(|store| store.iter(&range));
    entries.filter_map(|entry| Stored::read_as(entry)).collect()
}

/// The object's controller, if that exists.
pub(super) fn controller_of(cluster: &Cluster, object: &Object) -> Option<ObjectKey> {
    let owner = object.meta().controller()?;
    let kind = Kind::from_gvk(&owner.api_version, &owner.kind)?;
    let namespace = if kind.is_namespaced() { object.namespace() } else { "" };
    let key = ObjectKey::new(kind, namespace, owner.name.as_str());
    cluster.object(&key).is_some_and(|found| found.meta().uid() == owner.uid).then_some(key)
}

pub(super) fn owner_of(cluster: &Cluster, key: &ObjectKey) -> Option<ObjectKey> {
    controller_of(cluster, &cluster.object(key)?)
}

/// The outermost controller of an object, or else the object itself. Pod, Job and CronJob are the
/// longest line; owners of other kinds may form a circle.
#[must_use]
pub fn workload_of(cluster: &Cluster, key: &ObjectKey) -> ObjectKey {
    let Some(owner) = owner_of(cluster, key) else { return key.clone() };
    owner_of(cluster, &owner).unwrap_or(owner)
}

pub(super) fn pod_key(pod: &Pod) -> ObjectKey {
    ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name())
}

pub(super) fn node_key(name: &str) -> ObjectKey {
    ObjectKey::new(Kind::Node, "", name)
}

/// The Warnings about an object, the latest first. Those about an earlier object of the same name
/// are left out.
pub(super) fn warnings(cluster: &Cluster, object: &Object) -> Vec<Arc<Event>> {
    let mut events = cluster.events_about(&object.key());
    events.retain(|event| {
        // The Events of a kubelet about its Node have the name in place of the UID.
        let uid = event.involved_object.uid.as_deref();
        let is_own = uid.is_none_or(|uid| uid == object.meta().uid() || uid == object.name());
        is_own && event.type_.as_deref() == Some("Warning")
    });

    events.stable_sort_by_key(|event| event.metadata.revision());
    events.reverse();
    events
}

/// For an object that does not exist: one whose name is spelt nearly so, or else one of the same
/// name in another namespace.
pub(super) fn near_miss(cluster: &Cluster, missing: &ObjectKey) -> Option<ObjectKey> {
    let objects = cluster.objects(missing.kind);
    let neighbours = objects.iter().filter(|object| *object.namespace() == *missing.namespace);
    let mut names = neighbours.map(Object::name);
    // Of other kinds, `web` and `web-db` are more likely two things.
    let may_be_cut = matches!(missing.kind, Kind::ConfigMap | Kind::Secret);
    let is_cut = |name: &&str| {
        may_be_cut && (name.starts_with(&*missing.name) || missing.name.starts_with(*name))
    };
    if let Some(name) = closest(&missing.name, names.clone()).or_else(|| names.find(is_cut)) {
        return Some(ObjectKey::new(missing.kind, Arc::clone(&missing.namespace), name));
    }
    objects.iter().find(|object| *object.name() == *missing.name).map(Object::key)
}

/// Whether one name is the other with a slip in it, or with something added.
pub(super) fn is_misspelt(typed: &str, meant: &str) -> bool {
    let is_part =
        typed.len().min(meant.len()) > 2 && (typed.contains(meant) || meant.contains(typed));
    typed != meant && (is_part || closest(typed, [meant]).is_some())
}

/// The Pod that has an address, or the ready Pods of the Service that has it.
pub(super) fn pods_behind(cluster: &Cluster, address: IpAddr) -> Vec<Arc<Pod>> {
    let network = cluster.network();
    let Some((namespace, name)) = network.table().by_ip(address) else {
        let mut pods =
            network.node_by_pod_ip(address).map(|it| cluster.pods_on(it)).unwrap_or_default();
        pods.retain(|pod| pod.is_active() && pod.ip() == address.to_string());
        return pods;
    };

    let service = read::<Service>(cluster, namespace, name);
    let labels = service.as_ref().and_then(|it| it.spec.as_ref()?.selector.as_ref());
    let selector = labels.map_or(Selector::nothing(), Selector::from_labels);
    let mut pods = in_namespace::<Pod>(cluster, namespace);
    pods.retain(|pod| pod.is_ready() && selector.matches(pod.metadata.label_map()));
    pods
}

/// A command of kubectl about one object: `kubectl delete pod/web -n shop`.
pub(super) fn kubectl(verb: &str, key: &ObjectKey) -> String {
    let command = format!("kubectl {verb} {}", quoted(&key.to_string()));
    match &*key.namespace {
        "" | "default" => command,
        namespace => format!("{command} -n {}", quoted(namespace)),
    }
}
