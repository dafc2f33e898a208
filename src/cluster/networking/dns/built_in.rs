//! DNS that does not run in Pods: the built-in cluster resolver and the external name servers.

use std::net::IpAddr;

use podlab_machine::DnsConfig;
use podlab_machine::cri::{DnsOutcome, RecordType, resolved_address};
use podlab_network::{CLUSTER_DNS, ExternalDns, Kubernetes, Query};

use crate::addon::Addon;
use crate::networking::Networking;
use crate::spec::ClusterSpec;
use crate::state::Cluster;

#[derive(Clone, Debug)]
pub(crate) struct BuiltInDns {
    /// Serves the cluster domain if no DNS add-on is installed.
    kubernetes: Option<Kubernetes>,
    pub(super) external: ExternalDns,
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
}

impl Networking {
    /// Whether the built-in resolver answers at this address.
    pub(crate) fn has_built_in_dns(&self, server: IpAddr) -> bool {
        server == CLUSTER_DNS
            && self.dns.kubernetes.is_some()
            && self.services.table().by_ip(server).is_none()
    }
}

impl Cluster {
    /// Whether the built-in resolver serves cluster DNS, instead of Pods.
    #[must_use]
    pub fn uses_built_in_dns(&self) -> bool {
        self.networking.has_built_in_dns(CLUSTER_DNS)
    }

    /// Every Service's DNS name with the result of an A query.
    #[must_use]
    pub fn service_names(&self) -> Vec<(String, DnsOutcome)> {
        let domain = &self.spec.dns.domain;
        let table = self.networking.services.table();
        let plugin = Kubernetes::for_domain(domain);
        let existing = table.iter().filter(|(_, version)| version.service.is_some());
        let names =
            existing.map(|((namespace, service), _)| format!("{service}.{namespace}.svc.{domain}"));
        names
            .filter_map(|name| {
                let outcome = plugin.resolve(&name, RecordType::A, table, |_, _| true)?;
                Some((name, outcome))
            })
            .collect()
    }

    pub(crate) fn resolve_external(&self, host: &str) -> Option<IpAddr> {
        let resolver = self.nodes.first()?.config.host_dns.nameservers.first()?;
        match self.networking.dns.external.resolve(
            *resolver,
            &host.to_ascii_lowercase(),
            RecordType::A,
        )? {
            DnsOutcome::Records(records) => resolved_address(host, &records),
            _ => None,
        }
    }

    pub(super) fn built_in_response(&self, query: &Query) -> DnsOutcome {
        let plugin = self.networking.dns.kubernetes.as_ref();
        let table = self.networking.services.table();
        let internal =
            plugin.and_then(|plugin| plugin.resolve(&query.name, query.record, table, |_, _| true));
        internal.unwrap_or_else(|| {
            let resolver = self
                .nodes
                .first()
                .and_then(|node| node.config.host_dns.nameservers.first().copied());
            let external = resolver.and_then(|server| {
                self.networking.dns.external.resolve(server, &query.name, query.record)
            });
            external.unwrap_or(DnsOutcome::ServerFailure)
        })
    }
}
