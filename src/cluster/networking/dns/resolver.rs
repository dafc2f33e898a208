//! Finds the name server that answers a query, and asks it. It changes nothing, so that a trace can
//! use it too.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::ContainerId;
use podlab_machine::cri::{DnsOutcome, RecordType, resolved_address};
use podlab_model::{Kind, ObjectKey};
use podlab_network::{CoreDns, NameServers as _, Query};

use super::lookup::{Destination, Lookup, LookupReport};
use super::name_server::{NameServer, NameServerState, ServerKind};
use crate::index::{AddonIndex, NodeIndex};
use crate::networking::connection_path::{Router, Sender};

/// The name servers of a cluster, as they are at one moment.
#[derive(Clone, Copy)]
pub(crate) struct Resolver<'a> {
    pub(super) router: Router<'a>,
    /// To a name server and back.
    pub(super) round_trip: SimDuration,
}

impl Resolver<'_> {
    /// The latest name server instance of each Pod.
    pub(super) fn states(&self) -> Vec<NameServerState> {
        let mut states: Vec<NameServerState> = Vec::new();
        let answering = self
            .router
            .networking
            .addons
            .name_servers()
            .filter(|(_, _, server)| server.kind != ServerKind::Kube2Sky);
        for (index, (node_index, container), server) in answering {
            let machine = &self.router.nodes[node_index].machine;
            let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox));
            let Some(config) = sandbox.map(|sandbox| &sandbox.config) else { continue };
            let pod = ObjectKey::new(Kind::Pod, &*config.namespace, &*config.name);
            states.retain(|state| state.pod != pod);
            let is_up = self.router.networking.addons.is_up(index, self.router.nodes);
            states.push(NameServerState {
                pod,
                node: Arc::clone(&self.router.nodes[node_index].name),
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
        let query = Query { name: name.to_ascii_lowercase(), record, from: sender.ip };
        let mut lookup = Lookup::new(*self, sender);
        let result = lookup.send_query(server, &query);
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
        let query = Query { name: name.to_ascii_lowercase(), record, from: sender.ip };
        let mut lookup = Lookup::new(*self, sender);
        let result = lookup.query_at(Destination::Addon(addon_index), &query);
        lookup.finish(result)
    }

    /// The node and name of the Pod that responded, if a Pod did.
    pub(crate) fn responding_pod(&self, lookup: &LookupReport) -> Option<(Arc<str>, String)> {
        let (node_index, container) = self.router.networking.addons.location(lookup.responder()?);
        let machine = &self.router.nodes[node_index].machine;
        let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox))?;
        Some((
            Arc::clone(&self.router.nodes[node_index].name),
            format!("pod/{}", sandbox.config.name),
        ))
    }

    /// The node-local DNS cache that binds this address. A killed cache leaves its address and
    /// rules behind, so queries are refused until it restarts.
    pub(super) fn node_local_cache(&self, node: &str, server: IpAddr) -> Option<Destination> {
        let node_index = self.router.nodes.find(node)?;
        let binds =
            |(_, location, name_server): &(AddonIndex, (NodeIndex, ContainerId), &NameServer)| {
                location.0 == node_index && name_server.binds.contains(&server)
            };
        let (index, (_, container), _) =
            self.router.networking.addons.name_servers().filter(binds).last()?;
        if self.name_server(index).is_some() {
            return Some(Destination::Addon(index));
        }
        let exit = self.router.nodes[node_index].machine.container(container)?.exit.clone()?;
        // 137 is SIGKILL.
        (exit.code == 137).then_some(Destination::Refused)
    }

    pub(super) fn has_node_local_cache(&self, node: &str, server: IpAddr) -> bool {
        self.node_local_cache(node, server).is_some()
    }

    /// The name server, if it is running and serving queries.
    pub(super) fn name_server(&self, index: AddonIndex) -> Option<&NameServer> {
        let answers =
            |server: &&NameServer| server.kind != ServerKind::Kube2Sky && server.core.is_serving();
        self.router
            .networking
            .addons
            .name_server(index)
            .filter(answers)
            .filter(|_| self.router.networking.addons.is_up(index, self.router.nodes))
    }

    /// The server that holds the records for `name`: the queried one or, for SkyDNS, the kube2sky
    /// in its Pod.
    pub(super) fn record_source<'a>(
        &'a self,
        index: AddonIndex,
        queried: &'a NameServer,
        name: &str,
    ) -> &'a CoreDns {
        if queried.kind != ServerKind::SkyDns {
            return &queried.core;
        }

        let (node_index, container) = self.router.networking.addons.location(index);
        let machine = &self.router.nodes[node_index].machine;
        let sandbox = |container| machine.container(container).map(|one| one.sandbox);
        let is_sibling =
            |(_, location, other): &(AddonIndex, (NodeIndex, ContainerId), &NameServer)| {
                other.kind == ServerKind::Kube2Sky
                    && location.0 == node_index
                    && sandbox(location.1) == sandbox(container)
            };

        let writer = self
            .router
            .networking
            .addons
            .name_servers()
            .filter(is_sibling)
            .last()
            .map(|(.., server)| &server.core);
        writer.filter(|writer| writer.is_cluster_name(name)).unwrap_or(&queried.core)
    }

    pub(super) fn name_server_at(
        &self,
        node_index: NodeIndex,
        to: SocketAddr,
    ) -> Option<AddonIndex> {
        let machine = &self.router.nodes[node_index].machine;
        let has_address = |container: ContainerId| {
            let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox));
            sandbox.is_some_and(|sandbox| sandbox.config.ip == Some(to.ip()) && sandbox.is_ready)
        };
        let candidates = self
            .router
            .networking
            .addons
            .name_servers()
            .filter(|(_, location, _)| location.0 == node_index && has_address(location.1));
        candidates.map(|(index, ..)| index).find(|index| self.name_server(*index).is_some())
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
