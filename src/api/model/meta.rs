//! Accessors for `ObjectMeta` that hide its `Option`s, and that leave the metadata of a Pod
//! [compact](crate::LazyMeta).

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use k8s_openapi::apimachinery::pkg::apis::meta::v1::{ObjectMeta, OwnerReference, Time};
use podlab_engine::SimTime;

use super::kind::Kind;
use super::time;

static NO_LABELS: BTreeMap<String, String> = BTreeMap::new();

/// Accessors of [`ObjectMeta`].
pub trait Meta {
    /// The metadata for reading every field but `name`, `uid`, `creationTimestamp` and
    /// `resourceVersion`, which may be missing from it.
    fn common(&self) -> &ObjectMeta;

    /// Empty if unset.
    fn name(&self) -> &str;

    /// Empty if unset.
    fn uid(&self) -> &str;

    /// The name, without a copy if that is possible.
    fn shared_name(&self) -> Arc<str>;

    /// The UID, without a copy if that is possible.
    fn shared_uid(&self) -> Arc<str>;

    fn creation_time(&self) -> Option<Time>;

    fn resource_version(&self) -> Option<Cow<'_, str>>;

    /// `resourceVersion` as a number; 0 if the object was never stored.
    fn revision(&self) -> u64;

    fn created_at(&self) -> SimTime {
        self.creation_time().map_or(SimTime::ZERO, |at| time::sim_time(at.0))
    }

    /// Empty for cluster-scoped objects.
    #[inline]
    fn namespace(&self) -> &str {
        self.common().namespace.as_deref().unwrap_or_default()
    }

    fn label(&self, key: &str) -> Option<&str> {
        self.label_map().get(key).map(String::as_str)
    }

    #[inline]
    fn label_map(&self) -> &BTreeMap<String, String> {
        self.common().labels.as_ref().unwrap_or(&NO_LABELS)
    }

    fn annotation(&self, key: &str) -> Option<&str> {
        self.common().annotations.as_ref()?.get(key).map(String::as_str)
    }

    /// The owner reference with `controller: true`.
    #[inline]
    fn controller(&self) -> Option<&OwnerReference> {
        self.owners().iter().find(|owner| owner.controller == Some(true))
    }

    #[inline]
    fn owners(&self) -> &[OwnerReference] {
        self.common().owner_references.as_deref().unwrap_or_default()
    }

    fn has_finalizer(&self, finalizer: &str) -> bool {
        self.common().finalizers.as_ref().is_some_and(|all| all.iter().any(|one| one == finalizer))
    }

    /// Whether `deletionTimestamp` is set.
    #[inline]
    fn is_terminating(&self) -> bool {
        self.common().deletion_timestamp.is_some()
    }

    /// True if all [common](Self::common) fields are known to be equal, as in most revisions of a
    /// Pod.
    #[inline]
    fn shares_common(&self, other: &impl Meta) -> bool {
        std::ptr::eq(self.common(), other.common())
    }

    #[inline]
    fn has_same_labels(&self, other: &impl Meta) -> bool {
        self.shares_common(other) || self.common().labels == other.common().labels
    }

    #[inline]
    fn has_same_uid(&self, other: &impl Meta) -> bool {
        is_same_text(self.uid(), other.uid())
    }
}

/// String equality that compares pointers first, to avoid a cache miss for shared strings.
#[inline]
#[must_use]
pub fn is_same_text(one: &str, other: &str) -> bool {
    std::ptr::eq(one, other) || one == other
}

impl Meta for ObjectMeta {
    #[inline]
    fn common(&self) -> &ObjectMeta {
        self
    }

    #[inline]
    fn name(&self) -> &str {
        self.name.as_deref().unwrap_or_default()
    }

    #[inline]
    fn uid(&self) -> &str {
        self.uid.as_deref().unwrap_or_default()
    }

    fn shared_name(&self) -> Arc<str> {
        self.name().into()
    }

    fn shared_uid(&self) -> Arc<str> {
        self.uid().into()
    }

    fn creation_time(&self) -> Option<Time> {
        self.creation_timestamp.clone()
    }

    fn resource_version(&self) -> Option<Cow<'_, str>> {
        self.resource_version.as_deref().map(Cow::from)
    }

    fn revision(&self) -> u64 {
        self.resource_version.as_ref().and_then(|text| text.parse().ok()).unwrap_or(0)
    }
}

/// Implements [`Meta`] for a type that has compact metadata, or else an [`ObjectMeta`].
macro_rules! delegate_meta {
    ($type:ty, $compact:expr, $full:expr) => {
        $crate::meta::delegate_meta!($type, $compact, $full;
            common -> &$crate::metav1::ObjectMeta,
            name -> &str,
            uid -> &str,
            shared_name -> std::sync::Arc<str>,
            shared_uid -> std::sync::Arc<str>,
            creation_time -> Option<$crate::metav1::Time>,
            resource_version -> Option<std::borrow::Cow<'_, str>>,
            revision -> u64
        );
    };
    ($type:ty, $compact:expr, $full:expr; $($method:ident -> $result:ty),+) => {
        impl $crate::Meta for $type {
            $(#[inline]
            fn $method(&self) -> $result {
                let compact: fn(&Self) -> Option<&$crate::lazy_meta::CompactMeta> = $compact;
                let full: fn(&Self) -> &$crate::metav1::ObjectMeta = $full;
                match compact(self) {
                    Some(compact) => compact.$method(),
                    None => full(self).$method(),
                }
            })+
        }
    };
}
pub(crate) use delegate_meta;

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
