//! The `kubernetes` plugin of CoreDNS: DNS records for Services, endpoints and Pods.
//!
//! Models the schema of <https://github.com/kubernetes/dns>, version 1.1.0, and the options of
//! `plugin/kubernetes`.
//!
//! **Simplified.** A namespace without Services is treated as nonexistent. No wildcards, no
//! `multicluster`, no label selectors.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::{DnsData, DnsOutcome, DnsRecord, RecordType};
use podlab_model::Meta;
use podlab_model::core::Service;
use podlab_model::core::ServicePort;

use super::corefile::{Directive, is_in_zone};
use crate::endpoint::Endpoint;
use crate::service_table::{ServiceTable, Version};

/// Source: `plugin/kubernetes/setup.go`, `defaultTTL`.
const DEFAULT_TTL: SimDuration = SimDuration::from_secs(5);
/// The longest Pod name usable as a DNS label. Source: RFC 1035.
const LABEL_MAX: usize = 63;
const REVERSE_ZONES: [&str; 2] = ["in-addr.arpa", "ip6.arpa"];

/// How `10-244-1-5.default.pod.cluster.local` is answered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PodMode {
    /// Always NXDOMAIN.
    #[default]
    Disabled,
    /// With the address in the name, unchecked.
    Insecure,
    /// Only addresses of Pods in that namespace.
    Verified,
}

/// The plugin as a Corefile sets it up.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Kubernetes {
    pub zones: Vec<String>,
    /// `pods`
    pub pods: PodMode,
    /// `endpoint_pod_names`
    pub names_by_pod: bool,
    /// `ignore empty_service`
    pub hides_empty: bool,
    /// `namespaces`; all of them when empty.
    pub namespaces: Vec<String>,
    /// `fallthrough`: the zones in which unknown names pass to the next plugin.
    pub falls_through: Vec<String>,
    /// `ttl`
    pub ttl: SimDuration,
}

impl Kubernetes {
    /// The plugin as kubeadm sets it up for a domain.
    #[must_use]
    pub fn for_domain(domain: &str) -> Self {
        let zones = [domain, REVERSE_ZONES[0], REVERSE_ZONES[1]].map(str::to_owned).to_vec();
        Self { zones, pods: PodMode::Insecure, ttl: SimDuration::from_secs(30), ..Self::default() }
    }

    /// `zones` are those of the server block, used if the directive lists none.
    #[must_use]
    pub(super) fn from_directive(directive: &Directive, zones: &[String]) -> Self {
        let directive_zones =
            directive.args.iter().map(|zone| zone.trim_end_matches('.').to_ascii_lowercase());
        let mut plugin =
            Self { zones: directive_zones.collect(), ttl: DEFAULT_TTL, ..Self::default() };
        if plugin.zones.is_empty() {
            plugin.zones = zones.to_vec();
        }

        for line in &directive.lines {
            let args: Vec<&str> = line.iter().map(String::as_str).collect();
            match args.as_slice() {
                ["pods", "insecure"] => plugin.pods = PodMode::Insecure,
                ["pods", "verified"] => plugin.pods = PodMode::Verified,
                ["endpoint_pod_names"] => plugin.names_by_pod = true,
                ["ignore", "empty_service"] => plugin.hides_empty = true,
                ["namespaces", names @ ..] => {
                    plugin.namespaces = names.iter().map(|name| (*name).to_owned()).collect()
                }
                ["ttl", seconds] => {
                    plugin.ttl = seconds.parse().map_or(DEFAULT_TTL, SimDuration::from_secs)
                }
                ["fallthrough"] => plugin.falls_through = vec![String::new()],
                ["fallthrough", zones @ ..] => {
                    plugin.falls_through =
                        zones.iter().map(|zone| zone.trim_end_matches('.').to_owned()).collect();
                }
                _ => {}
            }
        }
        plugin
    }

    /// The domain of Services.
    #[must_use]
    pub(crate) fn domain(&self) -> &str {
        let domain = self
            .zones
            .iter()
            .find(|zone| !REVERSE_ZONES.iter().any(|reverse| is_in_zone(zone, reverse)));
        domain.map_or("", String::as_str)
    }

    /// Resolves a lowercase FQDN without its trailing dot; `None` passes the query to the next
    /// plugin. `is_pod` tells whether an address belongs to a Pod of a namespace.
    #[must_use]
    pub fn resolve(
        &self,
        name: &str,
        record: RecordType,
        table: &ServiceTable,
        is_pod: impl Fn(IpAddr, &str) -> bool,
    ) -> Option<DnsOutcome> {
        // The most specific zone answers.
        let zone = self
            .zones
            .iter()
            .filter(|zone| is_in_zone(name, zone))
            .max_by_key(|zone| zone.len())?;

        let is_reverse = REVERSE_ZONES.iter().any(|reverse| is_in_zone(zone, reverse));
        let lookup = Lookup { plugin: self, table, zone, name, record };
        let found = match name
            .strip_suffix(zone.as_str())
            .map(|relative_name| relative_name.trim_end_matches('.'))
        {
            _ if is_reverse => lookup.ptr_records(),
            None | Some("" | "svc" | "pod") => Some(Vec::new()),
            Some(relative_name) => lookup.resolve_in_zone(relative_name, &is_pod),
        };

        match found {
            // With `fallthrough`, a name that is unknown here is left to the next plugin.
            None if self.falls_through.iter().any(|zone| is_in_zone(name, zone)) => None,
            found => {
                Some(found.map_or_else(|| DnsOutcome::NoSuchName(Vec::new()), DnsOutcome::Records))
            }
        }
    }
}

struct Lookup<'a> {
    plugin: &'a Kubernetes,
    table: &'a ServiceTable,
    zone: &'a str,
    name: &'a str,
    record: RecordType,
}

impl<'a> Lookup<'a> {
    fn resolve_in_zone(
        &self,
        relative_name: &str,
        is_pod: &dyn Fn(IpAddr, &str) -> bool,
    ) -> Option<Vec<DnsRecord>> {
        let labels: Vec<&str> = relative_name.split('.').collect();
        let namespace = labels.len().checked_sub(2).map(|index| labels[index])?;
        if !self.plugin.namespaces.is_empty()
            && !self.plugin.namespaces.iter().any(|exposed| exposed == namespace)
        {
            return None;
        }

        match labels.as_slice() {
            // A name that only has names below it exists, with no records.
            [_, "svc"] => self.table.iter().any(|(name, _)| *name.0 == *namespace).then(Vec::new),
            [service, _, "svc"] => self.service(namespace, service),
            [port, protocol, service, _, "svc"] if port.starts_with('_') => {
                self.port(namespace, service, port, protocol)
            }
            [host, service, _, "svc"] => self.host(namespace, service, host),
            [dashed, _, "pod"] => {
                let ip = IpAddr::V4(dashed.replace('-', ".").parse::<Ipv4Addr>().ok()?);
                let exists = match self.plugin.pods {
                    PodMode::Disabled => false,
                    PodMode::Insecure => true,
                    PodMode::Verified => is_pod(ip, namespace),
                };
                exists.then(|| self.addresses([ip]))
            }
            _ => None,
        }
    }

    fn version(&self, namespace: &str, service: &str) -> Option<(&'a Version, &'a Service)> {
        let version = self.table.newest(&(Arc::from(namespace), Arc::from(service)))?;
        Some((version, version.service.as_deref()?))
    }

    fn service(&self, namespace: &str, service: &str) -> Option<Vec<DnsRecord>> {
        let (version, service) = self.version(namespace, service)?;
        let spec = service.spec.as_ref()?;
        // Only a CNAME: no proxy is involved.
        if spec.type_.as_deref() == Some("ExternalName") {
            let target = spec.external_name.clone().unwrap_or_default();
            return Some(vec![self.new_record(DnsData::Alias(target))]);
        }

        let is_empty = published_endpoints(version, service).next().is_none();
        match spec.cluster_ip.as_deref() {
            // Without a port in the name, every port matches.
            Some(ip) if self.record == RecordType::Srv && !(is_empty && ip == "None") => {
                let ports = spec.ports.iter().flatten();
                Some(self.srv_records(namespace, version, service, &Vec::from_iter(ports)))
            }
            // A headless Service without a ready endpoint has no name at all.
            Some("None") => (!is_empty).then(|| {
                self.addresses(
                    published_endpoints(version, service)
                        .map(|endpoint| endpoint.ip)
                        .collect::<Vec<_>>(),
                )
            }),
            Some(_) if is_empty && self.plugin.hides_empty => None,
            Some(ip) => ip.parse().ok().map(|ip| self.addresses([ip])),
            None => None,
        }
    }

    fn host(&self, namespace: &str, service: &str, host: &str) -> Option<Vec<DnsRecord>> {
        let (version, service) = self.version(namespace, service)?;
        let found =
            published_endpoints(version, service).filter(|endpoint| self.host_of(endpoint) == host);
        let found: Vec<IpAddr> = found.map(|endpoint| endpoint.ip).collect();
        (!found.is_empty()).then(|| self.addresses(found))
    }

    fn port(
        &self,
        namespace: &str,
        service: &str,
        port: &str,
        protocol: &str,
    ) -> Option<Vec<DnsRecord>> {
        let (version, object) = self.version(namespace, service)?;
        let spec = object.spec.as_ref()?;
        let protocol = protocol.trim_start_matches('_');
        let found = spec.ports.iter().flatten().find(|candidate| {
            candidate.name.as_deref() == port.strip_prefix('_')
                && candidate.protocol.as_deref().unwrap_or("TCP").eq_ignore_ascii_case(protocol)
        })?;

        // The name exists but has no record of this type, which is NOERROR and not NXDOMAIN.
        if self.record != RecordType::Srv {
            return Some(Vec::new());
        }

        Some(self.srv_records(namespace, version, object, &[found]))
    }

    fn srv_records(
        &self,
        namespace: &str,
        version: &Version,
        service: &Service,
        ports: &[&ServicePort],
    ) -> Vec<DnsRecord> {
        let base = format!("{}.{namespace}.svc.{}", service.metadata.name(), self.zone);
        let is_headless =
            service.spec.as_ref().is_some_and(|it| it.cluster_ip.as_deref() == Some("None"));

        let mut targets: Vec<(String, u16)> = Vec::new();
        for port in ports {
            if !is_headless {
                targets.extend(u16::try_from(port.port).map(|number| (base.clone(), number)));
                continue;
            }

            // A headless Service has a record for each endpoint, with the Pod's port and not the
            // Service's.
            let name = port.name.as_deref().unwrap_or_default();
            targets.extend(published_endpoints(version, service).filter_map(|one| {
                Some((format!("{}.{base}", self.host_of(one)), *one.ports.get(name)?))
            }));
        }

        // Source: `plugin/backend_lookup.go`, `SRV`: the weight is shared out.
        let weight = 100 / u16::try_from(targets.len().max(1)).unwrap_or(100);
        let records = targets
            .into_iter()
            .map(|(target, number)| DnsData::Service(0, weight.max(1), number, target));
        records.map(|data| self.new_record(data)).collect()
    }

    /// Reverse lookup of a Service or endpoint address.
    fn ptr_records(&self) -> Option<Vec<DnsRecord>> {
        let reversed = self.name.strip_suffix(".in-addr.arpa")?;
        let ip: IpAddr = reversed.split('.').rev().collect::<Vec<_>>().join(".").parse().ok()?;
        let domain = self.plugin.domain();

        if let Some((namespace, service)) = self.table.by_ip(ip) {
            return Some(vec![
                self.new_record(DnsData::Pointer(format!("{service}.{namespace}.svc.{domain}"))),
            ]);
        }

        let matching = self.table.iter().flat_map(|(name, version)| {
            let endpoints = version.endpoints.iter().filter(|endpoint| endpoint.ip == ip);
            endpoints.map(move |endpoint| (name, endpoint))
        });
        let found: Vec<DnsRecord> = matching
            .map(|((namespace, service), endpoint)| {
                let host = self.host_of(endpoint);
                self.new_record(DnsData::Pointer(format!(
                    "{host}.{service}.{namespace}.svc.{domain}"
                )))
            })
            .collect();
        (!found.is_empty()).then_some(found)
    }

    fn host_of(&self, endpoint: &Endpoint) -> String {
        let by_pod =
            self.plugin.names_by_pod && !endpoint.pod.is_empty() && endpoint.pod.len() <= LABEL_MAX;
        match &endpoint.hostname {
            Some(host) => host.to_string(),
            None if by_pod => endpoint.pod.to_string(),
            None => endpoint.ip.to_string().replace(['.', ':'], "-"),
        }
    }

    fn new_record(&self, data: DnsData) -> DnsRecord {
        DnsRecord { name: self.name.to_owned(), data }
    }

    /// Records for those addresses that are of the queried family.
    fn addresses(&self, ips: impl IntoIterator<Item = IpAddr>) -> Vec<DnsRecord> {
        ips.into_iter()
            .filter(|ip| {
                matches!(
                    (self.record, ip),
                    (RecordType::A, IpAddr::V4(_)) | (RecordType::Aaaa, IpAddr::V6(_))
                )
            })
            .map(|ip| self.new_record(DnsData::Address(ip)))
            .collect()
    }
}

fn published_endpoints<'a>(
    version: &'a Version,
    service: &'a Service,
) -> impl Iterator<Item = &'a Endpoint> {
    let all =
        service.spec.as_ref().is_some_and(|spec| spec.publish_not_ready_addresses == Some(true));
    version.endpoints.iter().filter(move |endpoint| all || endpoint.is_ready)
}
