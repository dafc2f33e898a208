//! The endpoints that a Service should have, kept between syncs so that only slices with a change
//! are compared.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::discovery::{Endpoint, EndpointPort, EndpointSlice};

use super::slices::{PortKey, identity, port_key, sort_ports};

/// Valid for one revision of the Service.
#[derive(Clone, Debug, Default)]
pub struct Wanted(pub(super) SortedMap<PortKey, PortGroup>);

/// The endpoints with the same ports, by the UID of the Pod.
#[derive(Clone, Debug, Default)]
pub(super) struct PortGroup {
    pub(super) ports: Vec<EndpointPort>,
    /// Those that are in no verified slice.
    pub(super) pending: SortedMap<Arc<str>, Arc<Endpoint>>,
    /// The others, each with its slice.
    placed: SortedMap<Arc<str>, (Arc<Endpoint>, Arc<EndpointSlice>)>,
    /// The slices that a sync has found to be correct.
    verified: Vec<Arc<EndpointSlice>>,
}

impl Wanted {
    /// Replaces an earlier endpoint of the same Pod.
    pub(crate) fn insert(&mut self, mut ports: Vec<EndpointPort>, endpoint: Endpoint) {
        self.remove(identity(&endpoint));
        let group = self.0.entry(port_key(&ports)).or_insert_with(|| {
            sort_ports(&mut ports);
            PortGroup { ports, ..PortGroup::default() }
        });
        group.pending.insert(identity(&endpoint).into(), Arc::new(endpoint));
    }

    pub(crate) fn remove(&mut self, uid: &str) {
        self.0.retain(|_, group| {
            group.invalidate_slice_of(uid);
            group.pending.remove(uid);
            !group.pending.is_empty() || !group.placed.is_empty()
        });
    }
}

impl PortGroup {
    pub(super) fn is_verified(&self, slice: &Arc<EndpointSlice>) -> bool {
        self.verified.iter().any(|other| Arc::ptr_eq(other, slice))
    }

    pub(super) fn mark_verified(&mut self, slice: &Arc<EndpointSlice>) {
        for uid in uids(slice) {
            let (uid, endpoint) =
                self.pending.remove_entry(uid).expect("a correct slice has only wanted endpoints");
            self.placed.insert(uid, (endpoint, Arc::clone(slice)));
        }
        self.verified.push(Arc::clone(slice));
    }

    /// Invalidates the slices that were changed or deleted, and those with an endpoint that another
    /// slice has too.
    pub(super) fn observe(&mut self, existing: &[Arc<EndpointSlice>]) {
        for slice in self.verified.clone() {
            if !existing.iter().any(|other| Arc::ptr_eq(other, &slice)) {
                self.invalidate(&slice);
            }
        }
        for slice in existing {
            if !self.is_verified(slice) {
                for uid in uids(slice) {
                    self.invalidate_slice_of(uid);
                }
            }
        }
    }

    fn invalidate_slice_of(&mut self, uid: &str) {
        if let Some((_, slice)) = self.placed.get(uid).cloned() {
            self.invalidate(&slice);
        }
    }

    fn invalidate(&mut self, slice: &Arc<EndpointSlice>) {
        self.verified.retain(|other| !Arc::ptr_eq(other, slice));
        for uid in uids(slice) {
            let (uid, (endpoint, _)) =
                self.placed.remove_entry(uid).expect("a verified slice's endpoints are placed");
            self.pending.insert(uid, endpoint);
        }
    }
}

fn uids(slice: &EndpointSlice) -> impl Iterator<Item = &str> {
    slice.endpoints.iter().flatten().map(identity)
}
