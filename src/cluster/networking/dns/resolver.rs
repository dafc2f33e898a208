//! Finds the name server that answers a query, and asks it. It changes nothing, so that a trace can
//! use it too.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::{DnsOutcome, RecordType, resolved_address};
use podlab_model::{Kind, ObjectKey};
use podlab_network::{CoreDns, Query};

use super::lookup::{Destination, Lookup, LookupReport};
use super::name_server::{NameServer, NameServerState, ServerKind};
use crate::index::{AddonIndex, NodeIndex};
use crate::networking::addons::NetworkAddons;
use crate::networking::connection_path::{Router, Sender};
use crate::nodes::Placement;

/// The name servers of a cluster, as they are at one moment.
#[derive(Clone, Copy)]
pub(crate) struct Resolver<'a> {
    pub(super) router: Router<'a>,
    /// To a name server and back.
    pub(super) round_trip: SimDuration,
}

impl<'a> Resolver<'a> {
    pub(crate) fn new(router: Router<'a>) -> Self {
        Self { router, round_trip: router.networking.fabric.base_latency() * 2 }
    }

    fn addons(&self) -> &'a NetworkAddons {
        &self.router.networking.addons
    }

    /// The latest name server instance of each Pod.
    pub(crate) fn states(&self) -> Vec<NameServerState> {
        let nodes = self.router.nodes;
        let mut states: Vec<NameServerState> = Vec::new();
        for (_, placement, server) in self.addons().name_servers() {
            if server.kind == ServerKind::Kube2Sky {
                continue;
            }
            let Some(sandbox) = nodes.sandbox_of(placement) else { continue };
            let pod = ObjectKey::new(Kind::Pod, &*sandbox.config.namespace, &*sandbox.config.name);

            // A restarted container replaces its predecessor.
            states.retain(|state| state.pod != pod);
            let is_up = nodes.is_running(placement);
            states.push(NameServerState {
                pod,
                node: Arc::clone(&nodes[placement.node].name),
                is_up,
                is_ready: is_up && server.core.is_ready(),
                effort: server.core.usage.clone(),
                wait: server.core.usage.queue_delay(self.router.now),
                cached: server.core.cache_len(),
            });
        }
        states
    }

    /// Queries a name server, without side effects.
    pub(crate) fn lookup(
        &self,
        sender: &Sender,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) -> LookupReport {
        let query = Query { name: lowercase(name), record, from: sender.ip };
        let mut lookup = Lookup::new(*self, sender);
        let result = lookup.send(server, query);
        lookup.finish(result)
    }

    /// Queries a given server directly, for a second query from the same socket, which the kernel
    /// routes to the same server.
    pub(super) fn lookup_at(
        &self,
        sender: &Sender,
        addon_index: AddonIndex,
        name: &str,
        record: RecordType,
    ) -> LookupReport {
        let query = Query { name: lowercase(name), record, from: sender.ip };
        let mut lookup = Lookup::new(*self, sender);
        let result = lookup.query_at(Destination::Addon(addon_index), query);
        lookup.finish(result)
    }

    /// The node and name of the Pod that responded, if a Pod did.
    pub(crate) fn responding_pod(&self, lookup: &LookupReport) -> Option<(Arc<str>, String)> {
        let placement = self.addons().placement(lookup.responder()?);
        let sandbox = self.router.nodes.sandbox_of(placement)?;
        Some((
            Arc::clone(&self.router.nodes[placement.node].name),
            format!("pod/{}", sandbox.config.name),
        ))
    }

    /// The node-local DNS cache that binds this address. A killed cache leaves its address and
    /// rules behind, so queries are refused until it restarts.
    pub(super) fn node_local_cache(&self, node: &str, server: IpAddr) -> Option<Destination> {
        if !self.addons().has_node_local_dns() {
            return None;
        }

        let node_index = self.router.nodes.find(node)?;
        let caches = self.addons().name_servers().filter(|(_, placement, cache)| {
            placement.node == node_index && cache.binds.contains(&server)
        });
        let (index, placement, _) = caches.last()?;
        if self.name_server(index).is_some() {
            return Some(Destination::Addon(index));
        }

        let exit = self.router.nodes.container(placement)?.exit.as_ref()?;
        // 137 is SIGKILL.
        (exit.code == 137).then_some(Destination::Refused)
    }

    pub(super) fn has_node_local_cache(&self, node: &str, server: IpAddr) -> bool {
        self.node_local_cache(node, server).is_some()
    }

    /// The name server, if it is running and serving queries.
    pub(super) fn name_server(&self, index: AddonIndex) -> Option<&NameServer> {
        let server = self.addons().name_server(index)?;
        let answers = server.kind != ServerKind::Kube2Sky && server.core.is_serving();
        (answers && self.addons().is_up(index, self.router.nodes)).then_some(server)
    }

    /// The server that holds the records for `name`: the queried one or, for SkyDNS, the kube2sky
    /// in its Pod.
    pub(super) fn record_source<'s>(
        &'s self,
        index: AddonIndex,
        queried: &'s NameServer,
        name: &str,
    ) -> &'s CoreDns {
        if queried.kind != ServerKind::SkyDns {
            return &queried.core;
        }

        let own = self.addons().placement(index);
        let writers = self.addons().name_servers().filter(|(_, placement, other)| {
            other.kind == ServerKind::Kube2Sky && self.share_pod(own, *placement)
        });
        match writers.last() {
            Some((.., writer)) if writer.core.is_cluster_name(name) => &writer.core,
            _ => &queried.core,
        }
    }

    fn share_pod(&self, one: Placement, other: Placement) -> bool {
        let [first, second] = [one, other].map(|placement| {
            self.router.nodes.container(placement).map(|container| container.sandbox)
        });
        one.node == other.node && first == second
    }

    /// The server that answers at a Pod's address.
    pub(super) fn name_server_at(&self, node: NodeIndex, to: SocketAddr) -> Option<AddonIndex> {
        let (index, ..) =
            self.addons().name_servers().find(|(index, placement, _)| {
                placement.node == node
                    && self.router.nodes.sandbox_of(*placement).is_some_and(|sandbox| {
                        sandbox.config.ip == Some(to.ip()) && sandbox.is_ready
                    })
                    && self.name_server(*index).is_some()
            })?;
        Some(index)
    }

    /// Resolves a name as a machine does, without the cluster's DNS.
    pub(crate) fn resolve_external(&self, host: &str) -> Option<IpAddr> {
        let name = host.to_ascii_lowercase();
        match self.router.networking.dns.external_answer(self.upstream()?, &name, RecordType::A)? {
            DnsOutcome::Records(records) => resolved_address(host, &records),
            _ => None,
        }
    }

    pub(super) fn built_in_response(&self, query: &Query) -> DnsOutcome {
        self.router.networking.dns.answer(query, &self.router.networking.services, self.upstream())
    }

    /// The name server of the machines, which all have the same.
    fn upstream(&self) -> Option<IpAddr> {
        self.router.nodes.first()?.config.host_dns.nameservers.first().copied()
    }
}

/// Names are nearly always in lower case already, and checking that is cheaper than converting.
fn lowercase(name: &str) -> String {
    let mut rest = name.as_bytes();
    loop {
        match rest {
            [b'A'..=b'Z', ..] => return name.to_ascii_lowercase(),
            [_, tail @ ..] => rest = tail,
            [] => return name.to_owned(),
        }
    }
}
