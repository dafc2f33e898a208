//! Per-node load balancing state: session affinity, UDP flows and round-robin counters.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, SortedMap};

use super::route::{Choice, Pick};
use crate::service_table::ServiceName;

/// Node, Service, client IP and, for a UDP flow, source port.
type ClientKey = (Arc<str>, ServiceName, IpAddr, Option<u16>);
/// Node, Service and port name.
type VirtualServerKey = (Arc<str>, ServiceName, Arc<str>);

/// Shared between copies of the cluster until one of them changes it.
#[derive(Clone, Debug, Default)]
pub(crate) struct AffinityTable {
    clients: Arc<SortedMap<ClientKey, (SocketAddr, SimTime)>>,
    round_robin: Arc<SortedMap<VirtualServerKey, usize>>,
}

impl AffinityTable {
    /// The client's last endpoint, unless `timeout` has passed since.
    pub(super) fn last_endpoint(
        &self,
        node: &Arc<str>,
        service: &ServiceName,
        (client, port): (IpAddr, Option<u16>),
        timeout: SimDuration,
        now: SimTime,
    ) -> Option<SocketAddr> {
        let (endpoint, at) =
            self.clients.get(&(Arc::clone(node), service.clone(), client, port))?;
        (now.since(*at) < timeout).then_some(*endpoint)
    }

    /// The number of connections that a node has routed round robin for a Service port.
    pub(super) fn round_robin_index(
        &self,
        node: &Arc<str>,
        service: &ServiceName,
        port: &Arc<str>,
    ) -> usize {
        self.round_robin
            .get(&(Arc::clone(node), service.clone(), Arc::clone(port)))
            .copied()
            .unwrap_or_default()
    }

    pub(crate) fn record(
        &mut self,
        choice: &Choice,
        (client, port): (Option<IpAddr>, Option<u16>),
        now: SimTime,
    ) {
        // Only UDP reuses a source port as a flow; each TCP connection is chosen anew.
        let port = port.filter(|_| choice.protocol == "UDP");
        if let Some(client) = client.filter(|_| choice.is_sticky || port.is_some()) {
            Arc::make_mut(&mut self.clients).insert(
                (Arc::clone(&choice.node), choice.service.clone(), client, port),
                (choice.to, now),
            );
        }
        if choice.pick == Pick::RoundRobin {
            let server =
                (Arc::clone(&choice.node), choice.service.clone(), Arc::clone(&choice.port));
            *Arc::make_mut(&mut self.round_robin).entry(server).or_default() += 1;
        }
    }
}
