//! Volume snapshots: their three custom resources, and the controller that binds them.

mod controller;

use std::sync::Arc;

use podlab_client::{Caches, Store};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{CustomObject, Kind, Object};

pub(crate) use controller::SnapshotController;

pub(crate) const GROUP: &str = "snapshot.storage.k8s.io";
pub(crate) const SNAPSHOT: &str = "VolumeSnapshot";
pub(crate) const CONTENT: &str = "VolumeSnapshotContent";
pub(crate) const CLASS: &str = "VolumeSnapshotClass";
/// The annotation of a content whose VolumeSnapshot is being deleted, or gone.
pub(crate) const BEING_DELETED: &str =
    "snapshot.storage.kubernetes.io/volumesnapshot-being-deleted";

/// `None` while the kind is not defined.
fn kind_named(name: &str, caches: &Caches) -> Option<Kind> {
    let mut definitions = caches.all::<CustomResourceDefinition>();
    kinds_of(definitions.find(|one| one.spec.group == GROUP && one.spec.names.kind == name)?)
        .into_iter()
        .next()
}

fn all<'a>(kind: &'static str, caches: &'a Caches) -> impl Iterator<Item = &'a Arc<CustomObject>> {
    let store = kind_named(kind, caches).and_then(|kind| caches.store(kind));
    store.into_iter().flat_map(Store::iter).filter_map(Object::get::<CustomObject>)
}

pub(crate) fn get<'a>(
    kind: &str,
    namespace: &str,
    name: &str,
    caches: &'a Caches,
) -> Option<&'a Arc<CustomObject>> {
    caches.store(kind_named(kind, caches)?)?.get(namespace, name)?.get()
}

pub(crate) fn text<'a>(object: &'a CustomObject, path: &str) -> Option<&'a str> {
    object.get_path(path)?.as_str()
}

pub(crate) fn is_ready(object: &CustomObject) -> bool {
    object.get_path(".status.readyToUse").is_some_and(|ready| *ready == true)
}

/// Whether the data of a content goes with its VolumeSnapshot.
pub(crate) fn deletes(content: &CustomObject) -> bool {
    text(content, ".spec.deletionPolicy") == Some("Delete")
}
