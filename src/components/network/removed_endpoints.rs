//! A history of endpoints removed from Services, used to show which nodes still sent requests to a
//! terminating Pod.

use std::collections::VecDeque;
use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedSet};

use super::endpoint::{Endpoints, SliceChange};
use super::service_table::{ServiceName, Version};

const HISTORY_MAX: usize = 256;

/// An endpoint that no longer receives new connections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RemovedEndpoint {
    pub service: ServiceName,
    pub pod: Arc<str>,
    /// When the EndpointSlice changed; each node programs the change later.
    pub at: SimTime,
    /// The rule sync time, on top of the node's own lag.
    pub sync: SimDuration,
}

#[derive(Clone, Debug, Default)]
pub(super) struct RemovedEndpoints(Arc<VecDeque<Removal>>);

#[derive(Clone, Debug)]
struct Removal {
    endpoint: RemovedEndpoint,
    /// When the sync is due that takes it out of the rules.
    due_at: SimTime,
}

impl RemovedEndpoints {
    /// Records the endpoints that were ready in the changed slice and are no longer ready in any
    /// slice of the Service.
    pub(super) fn record(&mut self, change: &SliceChange, version: &Version, now: SimTime) {
        let ready = change.after.iter().filter(|endpoint| endpoint.is_ready);
        let ready: SortedSet<IpAddr> = ready.map(|endpoint| endpoint.ip).collect();
        let removed = change
            .before
            .iter()
            .filter(|endpoint| endpoint.is_ready && !ready.contains(&endpoint.ip));

        for removed in removed.filter(|removed| !has_moved(removed.ip, change, &version.endpoints))
        {
            let history = Arc::make_mut(&mut self.0);
            if history.len() == HISTORY_MAX {
                history.pop_front();
            }
            let endpoint = RemovedEndpoint {
                service: change.service.clone(),
                pod: Arc::clone(&removed.pod),
                at: now,
                sync: version.sync,
            };
            history.push_back(Removal { endpoint, due_at: version.at });
        }
    }

    /// Oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = &RemovedEndpoint> {
        self.0.iter().map(|removal| &removal.endpoint)
    }

    /// `None` for one that is not in the history.
    pub(super) fn due_at(&self, endpoint: &RemovedEndpoint) -> Option<SimTime> {
        Some(self.0.iter().rfind(|it| it.endpoint == *endpoint)?.due_at)
    }
}

/// Whether an endpoint has left the changed slice for another one.
fn has_moved(ip: IpAddr, change: &SliceChange, all: &Endpoints) -> bool {
    // The other slices are searched only if this one no longer lists it.
    let is_listed = change.after.iter().any(|endpoint| endpoint.ip == ip);
    !is_listed && all.iter().any(|endpoint| endpoint.is_ready && endpoint.ip == ip)
}
