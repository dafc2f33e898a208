//! Where the latest requests of load clients and of the learner have ended, for the screens. The
//! simulation never reads it.

use std::collections::VecDeque;
use std::net::IpAddr;

use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_network::Outcome;

use super::hop::Origin;
use crate::trace::{OwnRequest, RequestReply, RequestWay};

/// A request of a load client that was answered or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EndedRequest {
    pub at: SimTime,
    /// The index of its client.
    pub load: usize,
    /// The address that its last attempt was sent to, behind Services and ingress controllers.
    /// `None` if it got no further than a name or a Service.
    pub endpoint: Option<IpAddr>,
    pub outcome: Outcome,
    /// How many requests it stands for.
    pub count: u32,
}

impl EndedRequest {
    /// How long the cluster remembers one.
    pub const KEPT_FOR: SimDuration = SimDuration::from_secs(2);
}

#[derive(Clone, Debug, Default)]
pub(crate) struct RequestLog {
    /// Of the attempts in flight, by the index of their client and their number.
    endpoints: SortedMap<(usize, u64), IpAddr>,
    /// Oldest first.
    ended: VecDeque<EndedRequest>,
    pub(crate) own: Option<OwnRequest>,
}

impl RequestLog {
    pub(super) fn note_endpoint(&mut self, origin: Origin, endpoint: IpAddr) {
        self.note_own_endpoint(origin, endpoint);
        if let Origin::Load(load, number) = origin {
            self.endpoints.insert((load, number), endpoint);
        }
    }

    /// An ingress controller may still try endpoints after its client has given up.
    pub(super) fn note_upstream(&mut self, origin: Origin, endpoint: IpAddr) {
        self.note_own_endpoint(origin, endpoint);
        if let Origin::Load(load, number) = origin
            && let Some(noted) = self.endpoints.get_mut(&(load, number))
        {
            *noted = endpoint;
        }
    }

    fn note_own_endpoint(&mut self, origin: Origin, address: IpAddr) {
        if let Some(OwnRequest { way: RequestWay::Sent { endpoint, .. }, .. }) = self.own_of(origin)
        {
            *endpoint = Some(address);
        }
    }

    pub(super) fn note_reply(&mut self, origin: Origin, reply: Option<RequestReply>) {
        if let Some(own) = self.own_of(origin) {
            own.reply = reply;
        }
    }

    fn own_of(&mut self, origin: Origin) -> Option<&mut OwnRequest> {
        self.own.as_mut().filter(|own| own.origin == Some(origin))
    }

    pub(super) fn take_endpoint(&mut self, load: usize, number: u64) -> Option<IpAddr> {
        self.endpoints.remove(&(load, number))
    }

    pub(super) fn push(&mut self, request: EndedRequest) {
        while self.ended.front().is_some_and(|oldest| !is_recent(oldest, request.at)) {
            self.ended.pop_front();
        }
        self.ended.push_back(request);
    }

    pub(super) fn recent(&self, now: SimTime) -> impl Iterator<Item = &EndedRequest> {
        self.ended.iter().skip_while(move |request| !is_recent(request, now))
    }
}

fn is_recent(request: &EndedRequest, now: SimTime) -> bool {
    now.since(request.at) < EndedRequest::KEPT_FOR
}
