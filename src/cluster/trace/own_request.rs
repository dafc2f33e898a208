//! Follows the learner's latest request to its end, for the picture. It only looks on.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::SimTime;
use podlab_machine::cri::{OutgoingResult, SocketOutcome};
use podlab_model::ObjectKey;

use super::report::Source;
use crate::networking::hop::Origin;
use crate::state::Cluster;

#[derive(Clone, Debug)]
pub struct OwnRequest {
    /// When it was sent.
    pub at: SimTime,
    pub way: RequestWay,
    /// `None` while nothing has come back.
    pub reply: Option<RequestReply>,
    /// `None` while the name is being looked up.
    pub(crate) origin: Option<Origin>,
}

#[derive(Clone, Debug)]
pub enum RequestWay {
    /// Through `kubectl port-forward`, into this Pod.
    Forwarded(ObjectKey),
    /// A `curl` or `wget` over the network.
    Sent {
        from: Source,
        url: String,
        /// `None` until the name has resolved.
        to: Option<SocketAddr>,
        /// Where it has gone, behind Services and ingress controllers.
        endpoint: Option<IpAddr>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestReply {
    Status(u16),
    Refused,
    Reset,
}

#[must_use]
pub fn own_request(cluster: &Cluster) -> Option<&OwnRequest> {
    cluster.networking.requests.own.as_ref()
}

impl RequestReply {
    pub(crate) fn of_result(result: &OutgoingResult) -> Option<Self> {
        match result {
            OutgoingResult::Http(response) => Some(Self::Status(response.status)),
            OutgoingResult::Refused => Some(Self::Refused),
            OutgoingResult::Reset => Some(Self::Reset),
            _ => None,
        }
    }

    pub(crate) fn of_outcome(outcome: &SocketOutcome) -> Option<Self> {
        match outcome {
            SocketOutcome::Answered(response) => Some(Self::Status(response.status)),
            SocketOutcome::Refused => Some(Self::Refused),
            SocketOutcome::Reset => Some(Self::Reset),
            SocketOutcome::Connected | SocketOutcome::Unreachable => None,
        }
    }
}
