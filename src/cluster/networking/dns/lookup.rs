//! Follows a DNS query through a chain of forwarding servers. Has no side effects: the caller
//! records the result afterwards.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, Stream};
use podlab_machine::ContainerId;
use podlab_machine::cri::{DnsOutcome, RecordType};
use podlab_network::proxy::Pick;
use podlab_network::{Choice, Flow, NameServers, Query, QueryResult, Reply, Route};

use super::name_server::NameServer;
use crate::index::{AddonIndex, NodeIndex};
use crate::networking::Networking;
use crate::networking::connection_path::{PathEnd, Sender};
use crate::state::Cluster;

const PORT: u16 = 53;
const MAX_FORWARD_DEPTH: usize = 6;

/// One query and its reply.
#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    /// The server, if it runs in a Pod.
    pub(super) addon_index: Option<AddonIndex>,
    pub(super) query: Query,
    pub(super) reply: Reply,
}

#[derive(Clone, Debug)]
pub(crate) struct LookupReport {
    pub(crate) result: QueryResult,
    pub(crate) elapsed: SimDuration,
    /// The last server in the chain comes first.
    pub(crate) exchanges: Vec<Exchange>,
    /// The random stream after the lookup's draws.
    pub(super) random: Stream,
    /// Endpoint choices that the nodes must remember.
    pub(super) routed: Vec<(Box<Choice>, Sender)>,
}

/// A lookup in progress.
struct Lookup<'a> {
    cluster: &'a Cluster,
    sender: Sender,
    elapsed: SimDuration,
    exchanges: Vec<Exchange>,
    depth: usize,
    random: Stream,
    routed: Vec<(Box<Choice>, Sender)>,
}

enum Destination {
    BuiltIn,
    External(DnsOutcome),
    Addon(AddonIndex),
    Refused,
    Dropped,
}

impl NameServers for Lookup<'_> {
    fn send_query(&mut self, server: IpAddr, query: &Query) -> QueryResult {
        let destination = if self.depth < MAX_FORWARD_DEPTH {
            self.route(server, query)
        } else {
            Destination::Dropped
        };
        self.query_at(destination, query)
    }

    fn wait(&mut self, duration: SimDuration) {
        self.elapsed += duration;
    }
}

impl<'a> Lookup<'a> {
    fn new(cluster: &'a Cluster, sender: &Sender) -> Self {
        let sender = sender.clone();
        let random = cluster.networking.random.clone();
        let elapsed = SimDuration::ZERO;
        let exchanges = Vec::new();
        let routed = Vec::new();
        Self { cluster, sender, elapsed, exchanges, depth: 0, random, routed }
    }

    fn finish(self, result: QueryResult) -> LookupReport {
        LookupReport {
            result,
            elapsed: self.elapsed,
            exchanges: self.exchanges,
            random: self.random,
            routed: self.routed,
        }
    }

    fn query_at(&mut self, destination: Destination, query: &Query) -> QueryResult {
        let cluster = self.cluster;
        let round_trip = SimDuration::from_micros(cluster.spec.delays.network) * 2;
        let (addon_index, reply) = match destination {
            Destination::Dropped => return QueryResult::NoResponse,
            Destination::Refused => return QueryResult::Refused,
            Destination::BuiltIn => {
                (None, Reply { outcome: cluster.built_in_response(query), ..default_reply() })
            }
            Destination::External(outcome) => (None, Reply { outcome, ..default_reply() }),
            Destination::Addon(index) => {
                let Some(name_server) = cluster.name_server(index) else {
                    return QueryResult::NoResponse;
                };
                self.elapsed += name_server.core.usage.queue_delay(cluster.now);
                let query = Query { from: self.sender.ip, ..query.clone() };
                let previous_sender =
                    std::mem::replace(&mut self.sender, cluster.router().addon_sender(index));
                self.depth += 1;
                let reply = cluster.record_source(index, name_server, &query.name).resolve(
                    &query,
                    cluster.now,
                    self,
                );
                self.depth -= 1;
                self.sender = previous_sender;
                (Some(index), reply)
            }
        };

        self.elapsed += round_trip;
        let result = QueryResult::Response(reply.outcome.clone());
        self.exchanges.push(Exchange {
            addon_index,
            query: Query { from: self.sender.ip, ..query.clone() },
            reply,
        });
        result
    }

    fn route(&mut self, server: IpAddr, query: &Query) -> Destination {
        let cluster = self.cluster;
        if let Some(destination) =
            cluster.node_local_cache(self.sender.node.as_deref().unwrap_or_default(), server)
        {
            return destination;
        }

        if cluster.networking.has_built_in_dns(server) {
            return if cluster.networking.dns_denial(&query.name, self.sender.ip).is_some() {
                Destination::Dropped
            } else {
                Destination::BuiltIn
            };
        }

        let to = SocketAddr::new(server, PORT);
        if let Some(outcome) =
            cluster.networking.dns.external.resolve(server, &query.name, query.record)
        {
            let allowed = cluster.networking.is_egress_allowed(self.sender.ip, to);
            return if allowed { Destination::External(outcome) } else { Destination::Dropped };
        }

        let path = cluster.router().connection_path("UDP", &self.sender, to, &mut self.random);
        // Only these choices leave something behind on the node: a counter, an affinity or a
        // conntrack entry.
        if let Some(Route::Chosen(choice)) = path.route
            && (choice.pick == Pick::RoundRobin || choice.is_sticky || self.sender.port.is_some())
        {
            self.routed.push((choice, self.sender.clone()));
        }

        match path.end {
            PathEnd::Arrives(node_index, to) => match cluster.name_server_at(node_index, to) {
                Some(index) => Destination::Addon(index),
                None if cluster.nodes.find_sandbox(node_index, to).is_some() => {
                    Destination::Refused
                }
                None => Destination::Dropped,
            },
            PathEnd::Refused => Destination::Refused,
            _ => Destination::Dropped,
        }
    }
}

fn default_reply() -> Reply {
    Reply {
        outcome: DnsOutcome::ServerFailure,
        ttl: SimDuration::from_secs(30),
        is_cached: false,
        upstream_error: None,
    }
}

impl Networking {
    fn is_egress_allowed(&self, from: Option<IpAddr>, to: SocketAddr) -> bool {
        let (Some(policies), Some(from)) = (self.fabric.policies(), from) else { return true };
        policies
            .verdict(&Flow {
                from,
                snat_source: from,
                to,
                protocol: "UDP",
                is_from_own_node: false,
            })
            .is_ok()
    }
}

impl Cluster {
    /// Queries a name server, without side effects.
    pub(crate) fn dns_lookup(
        &self,
        sender: &Sender,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) -> LookupReport {
        let query = Query { name: name.to_ascii_lowercase(), record, from: sender.ip };
        let mut lookup = Lookup::new(self, sender);
        let result = lookup.send_query(server, &query);
        lookup.finish(result)
    }

    /// Queries a given server directly, for a second query from the same socket, which the kernel
    /// routes to the same server.
    pub(super) fn dns_lookup_at(
        &self,
        sender: &Sender,
        addon_index: AddonIndex,
        name: &str,
        record: RecordType,
    ) -> LookupReport {
        let query = Query { name: name.to_ascii_lowercase(), record, from: sender.ip };
        let mut lookup = Lookup::new(self, sender);
        let result = lookup.query_at(Destination::Addon(addon_index), &query);
        lookup.finish(result)
    }

    /// The node and name of the Pod that responded, if a Pod did.
    pub(crate) fn responding_pod(&self, lookup: &LookupReport) -> Option<(Arc<str>, String)> {
        let (node_index, container) =
            self.networking.addons.location(lookup.exchanges.last()?.addon_index?);
        let machine = &self.nodes[node_index].machine;
        let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox))?;
        Some((Arc::clone(&self.nodes[node_index].name), format!("pod/{}", sandbox.config.name)))
    }

    /// The node-local DNS cache that binds this address. A killed cache leaves its address and
    /// rules behind, so queries are refused until it restarts.
    fn node_local_cache(&self, node: &str, server: IpAddr) -> Option<Destination> {
        let node_index = self.nodes.find(node)?;
        let binds =
            |(_, location, name_server): &(AddonIndex, (NodeIndex, ContainerId), &NameServer)| {
                location.0 == node_index && name_server.binds.contains(&server)
            };
        let (index, (_, container), _) =
            self.networking.addons.name_servers().filter(binds).last()?;
        if self.name_server(index).is_some() {
            return Some(Destination::Addon(index));
        }
        let exit = self.nodes[node_index].machine.container(container)?.exit.clone()?;
        // 137 is SIGKILL.
        (exit.code == 137).then_some(Destination::Refused)
    }

    pub(super) fn has_node_local_cache(&self, node: &str, server: IpAddr) -> bool {
        self.node_local_cache(node, server).is_some()
    }
}
