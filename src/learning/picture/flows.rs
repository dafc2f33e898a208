//! The latest requests of the load clients, added up by client and by the Pod that they went to.

use std::net::IpAddr;

use podlab_cluster::{Cluster, EndedRequest};
use podlab_engine::SortedMap;
use podlab_model::Pod;
use podlab_network::Outcome;

/// The requests that have ended within [`EndedRequest::KEPT_FOR`].
#[derive(Clone, Copy, Debug, Default)]
pub struct Flow {
    answered: u64,
    lost: u64,
    /// How the last lost one has ended.
    pub failure: Option<Outcome>,
}

impl Flow {
    pub(crate) fn answered_per_second(self) -> u64 {
        self.answered.div_ceil(EndedRequest::KEPT_FOR.as_secs())
    }

    pub fn lost_per_second(self) -> u64 {
        self.lost.div_ceil(EndedRequest::KEPT_FOR.as_secs())
    }

    /// How many of so many requests would fail, rounded up.
    pub(crate) fn lost_of(self, sent: u64) -> u64 {
        (self.lost * sent).div_ceil((self.lost + self.answered).max(1))
    }

    fn count(&mut self, request: &EndedRequest) {
        if request.outcome == Outcome::Ok {
            self.answered += u64::from(request.count);
        } else {
            self.lost += u64::from(request.count);
            self.failure = Some(request.outcome);
        }
    }
}

pub struct Flows {
    /// In the order of [`Cluster::loads`].
    pub by_load: Vec<Flow>,
    by_endpoint: SortedMap<IpAddr, Flow>,
    /// The same without those that a policy or a handshake has stopped on the way.
    arrived: SortedMap<IpAddr, Flow>,
    /// By client: where its last lost request was sent.
    lost_at: Vec<Option<IpAddr>>,
}

impl Flows {
    pub fn of(cluster: &Cluster) -> Self {
        let mut flows = Self {
            by_load: vec![Flow::default(); cluster.loads().len()],
            by_endpoint: SortedMap::new(),
            arrived: SortedMap::new(),
            lost_at: vec![None; cluster.loads().len()],
        };

        for request in cluster.recent_requests() {
            flows.by_load[request.load].count(request);
            if let Some(endpoint) = request.endpoint {
                flows.by_endpoint.entry(endpoint).or_default().count(request);
                if !matches!(request.outcome, Outcome::Denied | Outcome::Untrusted) {
                    flows.arrived.entry(endpoint).or_default().count(request);
                }
            }
            if request.outcome != Outcome::Ok {
                flows.lost_at[request.load] = request.endpoint;
            }
        }
        flows
    }

    pub fn to(&self, pod: &Pod) -> Flow {
        let flow = address(pod).and_then(|address| self.by_endpoint.get(&address));
        flow.copied().unwrap_or_default()
    }

    /// The requests for whose end the Pod or its node is responsible.
    pub(crate) fn arrived_at(&self, pod: &Pod) -> Flow {
        address(pod).and_then(|address| self.arrived.get(&address)).copied().unwrap_or_default()
    }

    /// Whether the last lost request of a client was sent to this Pod.
    pub fn is_lost_at(&self, load: usize, pod: &Pod) -> bool {
        self.lost_at[load].is_some() && self.lost_at[load] == address(pod)
    }

    /// Whether the last lost request of a client was sent to any address.
    pub fn has_lost_at_endpoint(&self, load: usize) -> bool {
        self.lost_at[load].is_some()
    }
}

/// `None` if the address is not the Pod's own: it is its node's, or has been given away.
fn address(pod: &Pod) -> Option<IpAddr> {
    let is_own = !pod.is_terminal() && pod.spec.host_network != Some(true);
    pod.ip().parse().ok().filter(|_| is_own)
}
