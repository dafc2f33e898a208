//! DNS that does not run in Pods: the built-in cluster resolver and the external name servers.

use std::net::IpAddr;

use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsOutcome, RecordType};
use podlab_network::{CLUSTER_DNS, Denial, ExternalDns, Kubernetes, Network, Query};

use crate::addon::Addon;
use crate::networking::Networking;
use crate::spec::ClusterSpec;

#[derive(Clone, Debug)]
pub(crate) struct BuiltInDns {
    /// Serves the cluster domain if no DNS add-on is installed.
    kubernetes: Option<Kubernetes>,
    external: ExternalDns,
}

impl BuiltInDns {
    pub(crate) fn new(spec: &ClusterSpec, resolver: &DnsConfig) -> Self {
        let has_dns_addon =
            spec.addons.iter().any(|addon| matches!(addon, Addon::CoreDns | Addon::SkyDns));
        let mut external = ExternalDns::default();
        for server in &resolver.nameservers {
            external.add(*server, &spec.dns.names);
        }
        for (server, names) in &spec.dns.servers {
            external.add(*server, names);
        }

        Self {
            kubernetes: (!has_dns_addon).then(|| Kubernetes::for_domain(&spec.dns.domain)),
            external,
        }
    }

    /// The answer of the built-in resolver, which passes names outside the cluster on to
    /// `upstream`.
    pub(super) fn answer(
        &self,
        query: &Query,
        services: &Network,
        upstream: Option<IpAddr>,
    ) -> DnsOutcome {
        let table = services.table();
        let internal = self
            .kubernetes
            .as_ref()
            .and_then(|plugin| plugin.resolve(&query.name, query.record, table, |_, _| true));
        internal
            .or_else(|| self.external_answer(upstream?, &query.name, query.record))
            .unwrap_or(DnsOutcome::ServerFailure)
    }

    /// `None` if there is no external server at this address.
    pub(super) fn external_answer(
        &self,
        server: IpAddr,
        name: &str,
        record: RecordType,
    ) -> Option<DnsOutcome> {
        self.external.resolve(server, name, record)
    }
}

impl Networking {
    /// The NetworkPolicy denial, if any, that blocks a Pod's queries to the cluster DNS.
    pub(crate) fn dns_denial(&self, host: &str, from: Option<IpAddr>) -> Option<Box<Denial>> {
        if host.parse::<IpAddr>().is_ok() {
            return None;
        }
        self.fabric.policies()?.verdict_on_dns(from?, CLUSTER_DNS, "UDP").err()
    }

    /// Whether the built-in resolver answers at this address.
    pub(crate) fn has_built_in_dns(&self, server: IpAddr) -> bool {
        server == CLUSTER_DNS
            && self.dns.kubernetes.is_some()
            && self.services.table().by_ip(server).is_none()
    }
}

/// Every Service's DNS name in `domain`, with the result of an A query.
pub(crate) fn service_names(services: &Network, domain: &str) -> Vec<(String, DnsOutcome)> {
    let table = services.table();
    let plugin = Kubernetes::for_domain(domain);
    let mut names = Vec::new();
    for ((namespace, service), _) in table.iter().filter(|(_, version)| version.service.is_some()) {
        let name = format!("{service}.{namespace}.svc.{domain}");
        if let Some(outcome) = plugin.resolve(&name, RecordType::A, table, |_, _| true) {
            names.push((name, outcome));
        }
    }
    names
}
