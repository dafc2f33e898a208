//! The state of links, proxies, policies and DNS in words.

use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Resource};
use podlab_session::{Cluster, MachineNetwork};

use crate::context::Context;
use crate::symbols::Meaning;

/// The state of a node's network in words.
pub fn link_state(
    context: &Context<'_>,
    cluster: &Cluster,
    name: &str,
    network: &MachineNetwork,
) -> (String, Meaning) {
    if !cluster.is_on(name) {
        return (context.text("topology-off"), Meaning::Bad);
    }
    if cluster.is_partitioned(name) {
        return (context.text("topology-cut-off"), Meaning::Bad);
    }

    let mut flaws = Vec::new();
    if network.delay.as_millis() > 0 {
        flaws.push(format!("+{} ms", network.delay.as_millis()));
    }
    if network.loss > 0 {
        flaws.push(
            context.locale.with("network-loss", &[("percent", network.loss.to_string().into())]),
        );
    }
    // The node sends packets that are larger than its link can carry.
    if network.link_mtu < network.mtu {
        flaws.push(
            context.locale.with("network-small", &[("bytes", network.link_mtu.to_string().into())]),
        );
    }
    let table = &cluster.network().conntrack;
    let dropped = table.insert_failed(name) + table.dropped(name);
    if dropped > 0 {
        flaws.push(
            context.locale.with("network-conntrack", &[("count", dropped.to_string().into())]),
        );
    }
    if network.plugin.is_none() {
        flaws.push(context.text("network-no-plugin"));
    }

    if flaws.is_empty() {
        (context.text("network-well"), Meaning::Good)
    } else {
        (flaws.join(", "), Meaning::Warning)
    }
}

/// With two decimals.
pub(crate) fn millis(micros: u64) -> String {
    format!("{}.{:02}", micros / 1_000, micros % 1_000 / 10)
}

pub fn proxy_cost(context: &Context<'_>, cluster: &Cluster) -> String {
    let cost = cluster.network().proxy_cost();
    let values = [
        ("mode", cost.method.into()),
        ("rules", cost.rule_count.to_string().into()),
        ("sync", millis(cost.sync_time.as_micros()).into()),
        ("lookup", millis(cost.first_packet_latency.as_micros()).into()),
    ];
    context.locale.with("network-proxy-cost", &values)
}

pub fn policy_state(context: &Context<'_>, cluster: &Cluster) -> (String, Meaning) {
    let policies = context.objects(Kind::NetworkPolicy).len();
    let enforced =
        cluster.nodes().iter().any(|node| cluster.network_of(&node.name).enforces_policies);
    match (policies, enforced) {
        (0, true) => (context.text("network-no-policies"), Meaning::Muted),
        (0, false) => (context.text("network-cannot-hold"), Meaning::Muted),
        (_, true) => (
            context.locale.with("network-policies-held", &[("count", policies.to_string().into())]),
            Meaning::Good,
        ),
        // Policies exist, but no network plugin enforces them.
        (_, false) => (
            context
                .locale
                .with("network-policies-ignored", &[("count", policies.to_string().into())]),
            Meaning::Warning,
        ),
    }
}

/// The Services and Ingresses that can be reached from outside.
pub fn entry_points(context: &Context<'_>) -> String {
    let mut open = Vec::new();
    for service in context.objects(Kind::Service).iter().filter_map(Service::of) {
        let type_ = service.spec.as_ref().and_then(|spec| spec.type_.as_deref());
        if matches!(type_, Some("NodePort" | "LoadBalancer")) {
            open.push(service.metadata.name());
        }
    }

    let ingresses = context.objects(Kind::Ingress).len();
    match (open.is_empty(), ingresses) {
        (true, 0) => context.text("network-no-doors"),
        (_, 0) => open.join(", "),
        (_, count) => format!("{} + {count} Ingress", open.join(", ")),
    }
}

pub fn dns_state(context: &Context<'_>, cluster: &Cluster) -> (String, Meaning) {
    let servers = cluster.name_servers();
    let ready = servers.iter().filter(|server| server.is_ready).count();
    match (servers.len(), ready) {
        (0, _) if cluster.uses_built_in_dns() => {
            (context.text("network-built-in-dns"), Meaning::Muted)
        }
        (0, _) => (context.text("dns-nobody"), Meaning::Bad),
        (all, ready) => {
            let is_legacy = servers.iter().any(|server| server.pod.name.starts_with("kube-dns"));
            let program = if is_legacy { "SkyDNS" } else { "CoreDNS" };
            let meaning = if ready == all { Meaning::Good } else { Meaning::Warning };
            (format!("{program} {ready}/{all}"), meaning)
        }
    }
}
