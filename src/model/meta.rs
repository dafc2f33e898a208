//! Accessors for `ObjectMeta` that hide its `Option`s.

use std::collections::BTreeMap;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference};

use super::kind::Kind;
use super::time;
use podlab_engine::SimTime;

/// Accessors of [`ObjectMeta`].
pub trait Meta {
    /// Empty if unset.
    fn name(&self) -> &str;
    /// Empty for cluster-scoped objects.
    fn namespace(&self) -> &str;
    /// Empty if unset.
    fn uid(&self) -> &str;
    fn label(&self, key: &str) -> Option<&str>;
    fn annotation(&self, key: &str) -> Option<&str>;
    /// The owner reference with `controller: true`.
    fn controller(&self) -> Option<&OwnerReference>;
    fn owners(&self) -> &[OwnerReference];
    fn has_finalizer(&self, finalizer: &str) -> bool;
    /// Whether `deletionTimestamp` is set.
    fn is_terminating(&self) -> bool;
    fn created_at(&self) -> SimTime;
    /// `resourceVersion` as a number; 0 if the object was never stored.
    fn revision(&self) -> u64;
    fn label_map(&self) -> &BTreeMap<String, String>;
}

static NO_LABELS: BTreeMap<String, String> = BTreeMap::new();

impl Meta for ObjectMeta {
    #[inline]
    fn name(&self) -> &str {
        self.name.as_deref().unwrap_or_default()
    }

    #[inline]
    fn namespace(&self) -> &str {
        self.namespace.as_deref().unwrap_or_default()
    }

    #[inline]
    fn uid(&self) -> &str {
        self.uid.as_deref().unwrap_or_default()
    }

    fn label(&self, key: &str) -> Option<&str> {
        self.labels.as_ref()?.get(key).map(String::as_str)
    }

    fn annotation(&self, key: &str) -> Option<&str> {
        self.annotations.as_ref()?.get(key).map(String::as_str)
    }

    #[inline]
    fn controller(&self) -> Option<&OwnerReference> {
        self.owners().iter().find(|owner| owner.controller == Some(true))
    }

    #[inline]
    fn owners(&self) -> &[OwnerReference] {
        self.owner_references.as_deref().unwrap_or_default()
    }

    fn has_finalizer(&self, finalizer: &str) -> bool {
        self.finalizers.as_ref().is_some_and(|all| all.iter().any(|one| one == finalizer))
    }

    #[inline]
    fn is_terminating(&self) -> bool {
        self.deletion_timestamp.is_some()
    }

    fn created_at(&self) -> SimTime {
        self.creation_timestamp.as_ref().map_or(SimTime::ZERO, |at| time::sim_time(at.0))
    }

    fn revision(&self) -> u64 {
        self.resource_version.as_ref().and_then(|text| text.parse().ok()).unwrap_or(0)
    }

    #[inline]
    fn label_map(&self) -> &BTreeMap<String, String> {
        self.labels.as_ref().unwrap_or(&NO_LABELS)
    }
}

/// Builds the controller owner reference that points to `owner`.
#[must_use]
pub fn controller_reference(kind: Kind, owner: &ObjectMeta) -> OwnerReference {
    OwnerReference {
        api_version: kind.api_version(),
        kind: kind.name().to_owned(),
        name: owner.name().to_owned(),
        uid: owner.uid().to_owned(),
        controller: Some(true),
        block_owner_deletion: Some(true),
    }
}
