//! Claims, volumes and storage classes, and volumes that are reserved for Pods but not bound yet.
//!
//! Models `pkg/scheduler/framework/plugins/volumebinding/assume_cache.go`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::core::{ObjectReference, PersistentVolume, PersistentVolumeClaim};
use podlab_model::storage::{CSINode, StorageClass};
use podlab_model::{Kind, Meta, Object};

type Name = (Arc<str>, Arc<str>);

/// All storage objects that VolumeBinding needs.
#[derive(Clone, Debug, Default)]
pub struct Volumes {
    claims: SortedMap<Name, Arc<PersistentVolumeClaim>>,
    volumes: SortedMap<Arc<str>, Arc<PersistentVolume>>,
    classes: SortedMap<Arc<str>, Arc<StorageClass>>,
    /// The highest number of volumes per driver, by node.
    limits: SortedMap<Arc<str>, Vec<(String, i64)>>,
    /// Volumes that are reserved for a Pod, each with its claim.
    assumed: SortedMap<Arc<str>, Name>,
}

impl Volumes {
    /// Other kinds are ignored.
    pub fn set(&mut self, object: &Object) {
        let name: Arc<str> = object.name().into();
        match object {
            Object::PersistentVolumeClaim(claim) => {
                self.claims.insert((object.namespace().into(), name), Arc::clone(claim));
            }
            Object::PersistentVolume(volume) => {
                // Once the API shows the binding, the reservation is no longer needed.
                if claim_of(volume).is_some() {
                    self.assumed.remove(&name);
                }
                self.volumes.insert(name, Arc::clone(volume));
            }
            Object::StorageClass(class) => {
                self.classes.insert(name, Arc::clone(class));
            }
            Object::CSINode(node) => {
                self.limits.insert(name, limits_of(node));
            }
            _ => {}
        }
    }

    pub(crate) fn remove(&mut self, object: &Object) {
        let name: Arc<str> = object.name().into();
        match object.kind() {
            Kind::PersistentVolumeClaim => {
                self.claims.remove(&(object.namespace().into(), name));
            }
            Kind::PersistentVolume => {
                self.volumes.remove(&name);
                self.assumed.remove(&name);
            }
            Kind::StorageClass => {
                self.classes.remove(&name);
            }
            Kind::CSINode => {
                self.limits.remove(&name);
            }
            _ => {}
        }
    }

    #[must_use]
    pub fn claim(&self, namespace: &str, name: &str) -> Option<&Arc<PersistentVolumeClaim>> {
        self.claims.get(&(namespace.into(), name.into()))
    }

    #[must_use]
    pub(crate) fn volume(&self, name: &str) -> Option<&Arc<PersistentVolume>> {
        self.volumes.get(name)
    }

    #[must_use]
    pub fn class(&self, name: &str) -> Option<&Arc<StorageClass>> {
        self.classes.get(name)
    }

    /// The highest number of volumes per driver.
    #[must_use]
    pub(crate) fn limits(&self, node: &str) -> &[(String, i64)] {
        self.limits.get(node).map_or(&[], Vec::as_slice)
    }

    #[must_use]
    pub(crate) fn has_limits(&self) -> bool {
        self.limits.values().any(|limits| !limits.is_empty())
    }

    /// The volumes that a claim could be bound to: available ones, and those that are reserved for
    /// it. Ordered by name.
    pub(crate) fn open_to<'a>(
        &'a self,
        claim: &'a PersistentVolumeClaim,
    ) -> impl Iterator<Item = &'a Arc<PersistentVolume>> {
        self.volumes.values().filter(move |volume| {
            let assumed = self.assumed.get(volume.metadata.name());
            let assumed_for_other = assumed.is_some_and(|(namespace, name)| {
                &**namespace != claim.metadata.namespace() || &**name != claim.metadata.name()
            });
            !assumed_for_other && claim_of(volume).is_none_or(|reference| is_for(reference, claim))
        })
    }

    /// Reserves a volume for a claim.
    pub(crate) fn assume(&mut self, volume: &str, claim: &PersistentVolumeClaim) {
        let owner = (claim.metadata.namespace().into(), claim.metadata.name().into());
        self.assumed.insert(volume.into(), owner);
    }

    /// The Pod was not bound.
    pub fn release(&mut self, volume: &str) {
        self.assumed.remove(volume);
    }
}

fn limits_of(node: &CSINode) -> Vec<(String, i64)> {
    let drivers = node.spec.drivers.iter();
    drivers
        .filter_map(|driver| {
            Some((driver.name.clone(), driver.allocatable.as_ref()?.count?.into()))
        })
        .collect()
}

fn claim_of(volume: &PersistentVolume) -> Option<&ObjectReference> {
    volume.spec.as_ref()?.claim_ref.as_ref()
}

fn is_for(reference: &ObjectReference, claim: &PersistentVolumeClaim) -> bool {
    // A user who reserves a volume for a claim names it without a UID.
    let same_uid =
        reference.uid.as_deref().is_none_or(|uid| uid.is_empty() || uid == claim.metadata.uid());
    reference.name.as_deref() == Some(claim.metadata.name())
        && reference.namespace.as_deref() == Some(claim.metadata.namespace())
        && same_uid
}
