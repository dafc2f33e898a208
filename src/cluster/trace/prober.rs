//! The steps of a request as values: what a name resolves to, and where a connection can end.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};
use podlab_machine::kernel::Sandbox;
use podlab_network::{Denial, HttpBalancer, LoadSpec, QueryResult};

use super::report::Source;
use crate::index::NodeIndex;
use crate::networking::connection_path::{ConnectionPath, Sender};
use crate::networking::dns::{Resolver, stub};
use crate::networking::entrances::VISITOR_IP;
use crate::networking::load_clients::sender_of;
use crate::nodes::node::ClusterNode;
use crate::state::Cluster;

/// A client that asks the network what it would do, and sends nothing.
#[derive(Clone)]
pub struct Prober<'a> {
    cluster: &'a Cluster,
    sender: Sender,
    sandbox: Option<&'a Sandbox>,
    /// `None` for a client that knows only the machines and the names outside the cluster.
    dns: Option<Arc<DnsConfig>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Resolved {
    /// There is at least one.
    pub addresses: Vec<IpAddr>,
    /// With all the names of the search list that were tried.
    pub took: SimDuration,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LookupFailure {
    /// No name of the search list has an address.
    NoSuchName,
    /// A NetworkPolicy drops the query to the built-in resolver.
    Denied(Box<Denial>),
    /// The name server at this address does not answer.
    Silent(IpAddr),
    /// SERVFAIL, with the server to which the query was forwarded in vain.
    ServerFailure { upstream: Option<IpAddr> },
}

impl Cluster {
    /// `None` if there is no such sender, or it does not run.
    #[must_use]
    pub fn prober(&self, source: &Source) -> Option<Prober<'_>> {
        let (sender, sandbox) = match source {
            Source::Outside => (Sender::external(), None),
            Source::Node(name) => (self.is_on(name).then(|| self.router().sender_on(name))?, None),
            Source::Pod(namespace, name) => {
                let (node, sandbox) = self.nodes.running_sandbox(namespace, name)?;
                (Sender::in_pod(node, sandbox), Some(sandbox))
            }
        };
        let dns = sandbox.map(|sandbox| Arc::clone(&sandbox.config.dns));
        Some(Prober { cluster: self, sender, sandbox, dns })
    }

    /// The machine at which a path [arrives](super::PathEnd::Arrives).
    #[must_use]
    pub fn node_at(&self, node: NodeIndex) -> &ClusterNode {
        &self.nodes[node]
    }

    /// The Pod that gets the connections to an address of a machine.
    #[must_use]
    pub fn sandbox_at(&self, node: NodeIndex, to: SocketAddr) -> Option<&Sandbox> {
        self.nodes[node].machine.sandbox(self.nodes.find_sandbox(node, to)?)
    }

    /// The ingress or Gateway controller that listens at an address of a machine.
    #[must_use]
    pub fn balancer_at(&self, node: NodeIndex, to: SocketAddr) -> Option<&dyn HttpBalancer> {
        let sandbox = self.nodes.find_sandbox(node, to)?;
        let index = self.router().balancer_listening_on(node, sandbox, to.port())?;
        self.networking.addons.balancer(index)
    }

    /// The Pods in which a network add-on runs, by its component name in the image catalogue.
    #[must_use]
    pub fn network_addon_pods(&self, component: &str) -> Vec<&Sandbox> {
        let running = self.networking.addons.placements().filter(|placement| {
            let machine = &self.nodes[placement.node].machine;
            self.nodes.is_running(*placement)
                && machine.component_of(placement.container) == Some(component)
        });
        running.filter_map(|placement| self.nodes.sandbox_of(placement)).collect()
    }

    /// Whether the agent of a network plugin that enforces NetworkPolicies has started.
    #[must_use]
    pub fn enforces_policies(&self) -> bool {
        self.networking.fabric.policies().is_some()
    }

    /// Whether the packets that carry `payload` bytes fit the links of two machines.
    #[must_use]
    pub fn fits_mtu(&self, source: &str, target: &str, payload: u64) -> bool {
        self.networking.fabric.fits_mtu(source, target, payload)
    }
}

/// A client that takes the entrance of a load. `None` for a load that has none.
#[must_use]
pub fn visitor<'c>(cluster: &'c Cluster, load: &LoadSpec) -> Option<Prober<'c>> {
    cluster.networking.entrance_of(load)?;
    Some(Prober { cluster, sender: sender_of(load, cluster.router())?, sandbox: None, dns: None })
}

impl<'a> Prober<'a> {
    /// Lets a client that is no Pod resolve names as one in this namespace does.
    #[must_use]
    pub fn in_namespace(mut self, namespace: &str) -> Self {
        let domain = &self.cluster.spec.dns.domain;
        self.dns.get_or_insert_with(|| stub::default_config(namespace, domain).into());
        self
    }

    /// `None` outside the cluster.
    #[must_use]
    pub fn node(&self) -> Option<&Arc<str>> {
        self.sender.node.as_ref()
    }

    #[must_use]
    pub fn ip(&self) -> Option<IpAddr> {
        self.sender.ip
    }

    /// `None` unless the client is a Pod.
    #[must_use]
    pub fn sandbox(&self) -> Option<&'a Sandbox> {
        self.sandbox
    }

    /// Its `resolv.conf`; `None` if it cannot ask the cluster's DNS.
    #[must_use]
    pub fn dns(&self) -> Option<&DnsConfig> {
        self.dns.as_deref()
    }

    /// One path for each endpoint that a new connection could get.
    #[must_use]
    pub fn paths(&self, protocol: &'static str, to: SocketAddr) -> Vec<ConnectionPath> {
        self.cluster.router().all_paths(protocol, &self.sender, to)
    }

    /// Goes through `/etc/hosts` and the search list.
    ///
    /// # Errors
    /// If the host gets no address.
    pub fn resolve(&self, host: &str) -> Result<Resolved, LookupFailure> {
        if let Some(ip) = self.local_address(host) {
            return Ok(Resolved { addresses: vec![ip], took: SimDuration::ZERO });
        }
        let dns = self.dns.as_ref().ok_or(LookupFailure::NoSuchName)?;
        let server = *dns.nameservers.first().ok_or(LookupFailure::NoSuchName)?;

        let networking = &self.cluster.networking;
        if networking.has_built_in_dns(server)
            && let Some(denial) = networking.dns_denial(host, self.sender.ip)
        {
            return Err(LookupFailure::Denied(denial));
        }

        let resolver = Resolver::new(self.cluster.router());
        let mut took = SimDuration::ZERO;
        let mut failure = LookupFailure::NoSuchName;
        for name in dns.search_names(host) {
            let lookups = dns.nameservers.iter();
            let answered = lookups
                .map(|server| resolver.lookup(&self.sender, *server, &name, RecordType::A))
                .find(|lookup| matches!(lookup.result, QueryResult::Response(_)));
            let lookup = answered.ok_or(LookupFailure::Silent(server))?;
            took += lookup.elapsed;

            match &lookup.result {
                QueryResult::Response(DnsOutcome::Records(records)) => {
                    let addresses: Vec<IpAddr> = records.iter().filter_map(address_in).collect();
                    if !addresses.is_empty() {
                        return Ok(Resolved { addresses, took });
                    }
                }
                QueryResult::Response(DnsOutcome::ServerFailure) => {
                    failure = LookupFailure::ServerFailure { upstream: lookup.failed_upstream() };
                }
                _ => {}
            }
        }
        Err(failure)
    }

    /// The address that the client knows without the cluster's DNS.
    fn local_address(&self, host: &str) -> Option<IpAddr> {
        let host = if host == "localhost" { "127.0.0.1" } else { host };
        if let Ok(ip) = host.parse() {
            return Some(ip);
        }

        if self.sender.ip == Some(VISITOR_IP) {
            return self.cluster.networking.address_of_entrance(host, 0);
        }
        if self.dns.is_none() {
            let router = self.cluster.router();
            return router
                .address_of(host)
                .or_else(|| Resolver::new(router).resolve_external(host));
        }

        let config = &self.sandbox?.config;
        let mut aliases = config.host_aliases.iter();
        match aliases.find(|(_, names)| names.iter().any(|name| name == host)) {
            Some((address, _)) => address.parse().ok(),
            None => config.ip.filter(|_| *config.hostname == *host),
        }
    }
}

fn address_in(record: &DnsRecord) -> Option<IpAddr> {
    match record.data {
        DnsData::Address(ip) => Some(ip),
        _ => None,
    }
}
