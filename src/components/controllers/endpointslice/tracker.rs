//! Remembers the last write of each slice, to notice when the cache is older than that.
//!
//! Models `staging/src/k8s.io/endpointslice/util/endpointslice_tracker.go`, by revisions instead of
//! generations.

use std::sync::Arc;

use podlab_client::Delta;
use podlab_engine::SortedMap;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, ObjectKey};

use super::slices::{MANAGED_BY, SERVICE_NAME};

/// The last write of a slice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Written {
    At(u64),
    Gone,
}

/// The last write of each slice, by Service and by UID of the slice.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracker(SortedMap<ObjectKey, SortedMap<String, Written>>);

impl Tracker {
    pub(crate) fn record_write(&mut self, service: &ObjectKey, slice: &EndpointSlice) {
        let written = Written::At(slice.metadata.revision());
        self.0.entry(service.clone()).or_default().insert(slice.metadata.uid().to_owned(), written);
    }

    pub(crate) fn record_deletion(&mut self, service: &ObjectKey, uid: &str) {
        self.0.entry(service.clone()).or_default().insert(uid.to_owned(), Written::Gone);
    }

    /// The watch reports a change. If somebody else has changed a slice of `manager`, returns the
    /// key of the object of `kind` that must be synced to undo it.
    pub(crate) fn observe(
        &mut self,
        delta: &Delta,
        manager: &str,
        kind: Kind,
    ) -> Option<ObjectKey> {
        let slice = delta.object().get::<EndpointSlice>()?;
        if slice.metadata.label(MANAGED_BY) != Some(manager) {
            return None;
        }
        let key =
            ObjectKey::new(kind, slice.metadata.namespace(), slice.metadata.label(SERVICE_NAME)?);

        let is_foreign = if delta.is_removal() {
            self.observe_deletion(&key, slice.metadata.uid())
        } else {
            self.is_foreign_change(&key, slice)
        };
        is_foreign.then_some(key)
    }

    /// The watch reports a deletion. Returns whether somebody else deleted the slice.
    pub(crate) fn observe_deletion(&mut self, service: &ObjectKey, uid: &str) -> bool {
        let known = self.0.get_mut(service).and_then(|slices| slices.remove(uid));
        known != Some(Written::Gone)
    }

    /// The watch reports a slice. Returns whether somebody else changed it.
    #[must_use]
    pub(crate) fn is_foreign_change(&self, service: &ObjectKey, slice: &EndpointSlice) -> bool {
        match self.0.get(service).and_then(|slices| slices.get(slice.metadata.uid())) {
            None => true,
            Some(Written::At(revision)) => slice.metadata.revision() > *revision,
            Some(Written::Gone) => false,
        }
    }

    /// Whether the cached slices are older than the last writes.
    #[must_use]
    pub(crate) fn is_stale(&self, service: &ObjectKey, cached: &[Arc<EndpointSlice>]) -> bool {
        self.0.get(service).into_iter().flatten().any(|(uid, written)| {
            let slice = cached.iter().find(|slice| slice.metadata.uid() == uid);
            match written {
                Written::At(revision) => {
                    slice.is_none_or(|slice| slice.metadata.revision() < *revision)
                }
                Written::Gone => slice.is_some(),
            }
        })
    }

    pub(crate) fn forget(&mut self, service: &ObjectKey) {
        self.0.remove(service);
    }
}
