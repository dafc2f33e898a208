//! The `/etc/resolv.conf` of a Pod, from its `dnsPolicy` and `dnsConfig`.
//!
//! Models `pkg/kubelet/network/dns/dns.go`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::DnsConfig;
use podlab_model::core::PodDNSConfig;
use podlab_model::{Meta, Pod};

use crate::shared::Scope;
use crate::trace_path::full_name;

/// A machine has it only if somebody has written it.
const RESOLV_CONF: &str = "/etc/resolv.conf";

/// Source: `pkg/kubelet/network/dns/dns.go`, `defaultDNSOptions`.
const NDOTS: &str = "ndots:5";

/// Limits of `/etc/resolv.conf`. Source: `pkg/apis/core/validation/validation.go`,
/// `MaxDNSNameservers` and following.
const NAMESERVERS_MAX: usize = 3;
const SEARCHES_MAX: usize = 32;
const DOMAIN_MAX: usize = 253;
const SEARCH_LINE_MAX: usize = 2_048;

pub(super) fn config(pod: &Arc<Pod>, scope: &mut Scope<'_, '_>) -> DnsConfig {
    let mut dns = of_policy(pod, scope);
    if let Some(custom) = &pod.spec.dns_config {
        merge(&mut dns, custom);
    }
    within_limits(pod, dns, scope)
}

fn of_policy(pod: &Arc<Pod>, scope: &mut Scope<'_, '_>) -> DnsConfig {
    let config = Arc::clone(&scope.shared.config);
    let policy = pod.spec.dns_policy.as_deref().unwrap_or("ClusterFirst");
    // With the host's network, `ClusterFirst` means the host's resolver.
    let is_cluster = match policy {
        "None" => return DnsConfig::default(),
        "ClusterFirstWithHostNet" => true,
        "ClusterFirst" => pod.spec.host_network != Some(true),
        _ => false,
    };
    let host = scope.machine.host_files().text(RESOLV_CONF).map(|text| parse(&text));
    let host = host.as_ref().unwrap_or(&config.host_dns);
    if !is_cluster {
        return host.clone();
    }

    let Some(server) = config.cluster_dns else {
        let message = "kubelet does not have ClusterDNS IP configured and cannot create Pod using \
            \"ClusterFirst\" policy. Falling back to \"Default\" policy.";
        scope.node_event(EventType::Warning, "MissingClusterDNS", message);
        let message = format!("pod: \"{}\". {message}", full_name(pod));
        scope.pod_event(pod, EventType::Warning, "MissingClusterDNS", message);
        return host.clone();
    };

    // The own namespace comes first, which is why a Service is found by its bare name.
    let domain = &config.cluster_domain;
    let own = [pod.metadata.namespace(), ".svc.", domain].concat();
    let mut searches = vec![own, ["svc.", domain].concat(), domain.to_string()];
    if domain.is_empty() {
        searches.clear();
    }
    add_new(&mut searches, host.searches.iter().cloned());
    DnsConfig { nameservers: vec![server], searches, options: vec![NDOTS.to_owned()] }
}

/// Source: `parseResolvConf`.
fn parse(text: &str) -> DnsConfig {
    let mut dns = DnsConfig::default();
    for line in text.lines() {
        let mut words = line.split_whitespace();
        match words.next() {
            Some("nameserver") => {
                dns.nameservers.extend(words.next().and_then(|it| it.parse::<IpAddr>().ok()))
            }
            Some("search") => {
                let domains = words.filter(|domain| *domain != ".");
                dns.searches = domains.map(|it| it.trim_end_matches('.').to_owned()).collect();
            }
            Some("options") => dns.options.extend(words.map(str::to_owned)),
            _ => {}
        }
    }
    dns
}

/// Adds the Pod's `dnsConfig`.
fn merge(dns: &mut DnsConfig, custom: &PodDNSConfig) {
    let servers = custom.nameservers.iter().flatten();
    add_new(&mut dns.nameservers, servers.filter_map(|server| server.parse::<IpAddr>().ok()));
    add_new(&mut dns.searches, custom.searches.iter().flatten().cloned());

    // An option of the Pod replaces the one of the same name.
    for option in custom.options.iter().flatten() {
        let name = option.name.as_deref().unwrap_or_default();
        dns.options.retain(|known| known.split(':').next() != Some(name));
        dns.options.push(match option.value.as_deref() {
            None | Some("") => name.to_owned(),
            Some(value) => format!("{name}:{value}"),
        });
    }
}

/// Source: `omitDuplicates`.
fn add_new<T: PartialEq>(list: &mut Vec<T>, items: impl Iterator<Item = T>) {
    for item in items {
        if !list.contains(&item) {
            list.push(item);
        }
    }
}

/// Cuts the configuration to the limits of `/etc/resolv.conf`.
fn within_limits(pod: &Arc<Pod>, mut dns: DnsConfig, scope: &mut Scope<'_, '_>) -> DnsConfig {
    if dns.nameservers.len() > NAMESERVERS_MAX {
        dns.nameservers.truncate(NAMESERVERS_MAX);
        let line = dns.nameservers.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
        let message = format!(
            "Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: {line}"
        );
        scope.pod_event(pod, EventType::Warning, "DNSConfigForming", message);
    }

    let searches = dns.searches.len();
    dns.searches.truncate(SEARCHES_MAX);
    dns.searches.retain(|search| search.len() <= DOMAIN_MAX);
    while dns.searches.iter().map(|search| search.len() + 1).sum::<usize>() > SEARCH_LINE_MAX + 1 {
        dns.searches.pop();
    }
    if dns.searches.len() < searches {
        let line = dns.searches.join(" ");
        let message = format!(
            "Search Line limits were exceeded, some search paths have been omitted, the applied search line is: {line}"
        );
        scope.pod_event(pod, EventType::Warning, "DNSConfigForming", message);
    }
    dns
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_or_search_domain_is_listed_once() {
        let mut dns = DnsConfig {
            nameservers: vec![[10, 96, 0, 10].into()],
            searches: vec!["cluster.local".into()],
            options: Vec::new(),
        };
        let custom = PodDNSConfig {
            nameservers: Some(vec!["10.96.0.10".into(), "192.0.2.1".into()]),
            searches: Some(vec!["example.org".into(), "cluster.local".into()]),
            options: None,
        };

        merge(&mut dns, &custom);

        assert_eq!(dns.nameservers, [[10, 96, 0, 10], [192, 0, 2, 1]].map(IpAddr::from));
        assert_eq!(dns.searches, ["cluster.local", "example.org"]);
    }
}
