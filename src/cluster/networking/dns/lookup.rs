//! Follows a DNS query through a chain of forwarding servers. Has no side effects: the caller
//! records the result afterwards.

use std::net::{IpAddr, SocketAddr};

use podlab_engine::{SimDuration, Stream};
use podlab_machine::cri::DnsOutcome;
use podlab_network::proxy::Pick;
use podlab_network::{Choice, Flow, NameServers, Query, QueryResult, Reply, Route};

use super::resolver::Resolver;
use crate::index::AddonIndex;
use crate::networking::Networking;
use crate::networking::connection_path::{PathEnd, Sender};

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

impl LookupReport {
    /// The server to which a name server has forwarded the query in vain.
    pub(crate) fn failed_upstream(&self) -> Option<IpAddr> {
        self.exchanges.iter().find_map(|exchange| Some(exchange.reply.upstream_error?.0))
    }

    /// The server that the client itself has asked, if it runs in a Pod.
    pub(super) fn responder(&self) -> Option<AddonIndex> {
        self.exchanges.last()?.addon_index
    }
}

/// A lookup in progress.
pub(super) struct Lookup<'a> {
    resolver: Resolver<'a>,
    sender: Sender,
    elapsed: SimDuration,
    exchanges: Vec<Exchange>,
    /// The server that works on the query at present.
    resolving: Option<AddonIndex>,
    depth: usize,
    random: Stream,
    routed: Vec<(Box<Choice>, Sender)>,
}

pub(super) enum Destination {
    BuiltIn,
    External(DnsOutcome),
    Addon(AddonIndex),
    Refused,
    Dropped,
}

impl NameServers for Lookup<'_> {
    fn send_query(&mut self, server: IpAddr, query: &Query) -> QueryResult {
        // Only a server that resolves a query comes here, and what it forwards is its own query.
        let forwarder = self.resolving.expect("a server is resolving");
        let client =
            std::mem::replace(&mut self.sender, self.resolver.router.addon_sender(forwarder));
        let result = self.send(server, Query { from: self.sender.ip, ..query.clone() });
        self.sender = client;
        result
    }

    fn wait(&mut self, duration: SimDuration) {
        self.elapsed += duration;
    }
}

impl<'a> Lookup<'a> {
    pub(super) fn new(resolver: Resolver<'a>, sender: &Sender) -> Self {
        Self {
            resolver,
            sender: sender.clone(),
            elapsed: SimDuration::ZERO,
            exchanges: Vec::new(),
            resolving: None,
            depth: 0,
            random: resolver.router.networking.random.clone(),
            routed: Vec::new(),
        }
    }

    pub(super) fn finish(self, result: QueryResult) -> LookupReport {
        LookupReport {
            result,
            elapsed: self.elapsed,
            exchanges: self.exchanges,
            random: self.random,
            routed: self.routed,
        }
    }

    pub(super) fn send(&mut self, server: IpAddr, query: Query) -> QueryResult {
        // Servers that forward to each other would never stop.
        let destination = if self.depth < MAX_FORWARD_DEPTH {
            self.route(server, &query)
        } else {
            Destination::Dropped
        };
        self.query_at(destination, query)
    }

    pub(super) fn query_at(&mut self, destination: Destination, query: Query) -> QueryResult {
        let resolver = self.resolver;

        let (addon_index, reply) = match destination {
            Destination::Dropped => return QueryResult::NoResponse,
            Destination::Refused => return QueryResult::Refused,
            Destination::BuiltIn => {
                (None, Reply { outcome: resolver.built_in_response(&query), ..default_reply() })
            }
            Destination::External(outcome) => (None, Reply { outcome, ..default_reply() }),
            Destination::Addon(index) => {
                let Some(name_server) = resolver.name_server(index) else {
                    return QueryResult::NoResponse;
                };
                self.elapsed += name_server.core.usage.queue_delay(resolver.router.now);

                let forwarder = self.resolving.replace(index);
                self.depth += 1;
                let reply = resolver.record_source(index, name_server, &query.name).resolve(
                    &query,
                    resolver.router.now,
                    self,
                );
                self.depth -= 1;
                self.resolving = forwarder;
                (Some(index), reply)
            }
        };

        self.elapsed += resolver.round_trip;
        let result = QueryResult::Response(reply.outcome.clone());
        self.exchanges.push(Exchange { addon_index, query, reply });
        result
    }

    fn route(&mut self, server: IpAddr, query: &Query) -> Destination {
        let resolver = self.resolver;
        if let Some(destination) = resolver.node_local_cache(self.sender.host(), server) {
            return destination;
        }

        if resolver.router.networking.has_built_in_dns(server) {
            return if resolver.router.networking.dns_denial(&query.name, self.sender.ip).is_some() {
                Destination::Dropped
            } else {
                Destination::BuiltIn
            };
        }

        let to = SocketAddr::new(server, PORT);
        if let Some(outcome) =
            resolver.router.networking.dns.external_answer(server, &query.name, query.record)
        {
            let allowed = resolver.router.networking.is_egress_allowed(self.sender.ip, to);
            return if allowed { Destination::External(outcome) } else { Destination::Dropped };
        }

        let path = resolver.router.connection_path("UDP", &self.sender, to, &mut self.random);
        // Only these choices leave something behind on the node: a counter, an affinity or a
        // conntrack entry.
        if let Some(Route::Chosen(choice)) = path.route
            && (choice.pick == Pick::RoundRobin || choice.is_sticky || self.sender.port.is_some())
        {
            self.routed.push((choice, self.sender.clone()));
        }

        match path.end {
            PathEnd::Arrives(node_index, to) => match resolver.name_server_at(node_index, to) {
                Some(index) => Destination::Addon(index),
                None if resolver.router.nodes.find_sandbox(node_index, to).is_some() => {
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
