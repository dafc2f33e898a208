//! The rules of kube-proxy's iptables mode. They are made only to be listed;
//! [`route`](super::route) decides without them.
//!
//! Models `syncProxyRules` of `pkg/proxy/iptables/proxier.go`, with `--detect-local-mode=NodeCIDR`.
//! **Not modelled.** `KUBE-FORWARD`, `KUBE-FIREWALL`, health check ports, and the chains of the
//! network plugin.

mod table;

use std::net::{IpAddr, SocketAddr};

use podlab_engine::SortedSet;

use super::chain::iptables_hash;
use super::ports::ProgrammedPort;
use table::Rule;
pub use table::Table;

const SERVICES: &str = "KUBE-SERVICES";
const EXTERNAL_SERVICES: &str = "KUBE-EXTERNAL-SERVICES";
const NODE_PORTS: &str = "KUBE-NODEPORTS";
const FIREWALL: &str = "KUBE-PROXY-FIREWALL";
const POSTROUTING: &str = "KUBE-POSTROUTING";
const MARK_MASQ: &str = "KUBE-MARK-MASQ";
/// The kernel stores a probability as a fraction of this. Source: `xt_statistic`.
const PROBABILITY_SCALE: f64 = 2_147_483_648.0;

#[derive(Clone, Debug)]
pub struct RuleSet {
    pub filter: Table,
    pub nat: Table,
}

impl Default for RuleSet {
    fn default() -> Self {
        Self {
            filter: Table::new("filter", &["INPUT", "FORWARD", "OUTPUT"]),
            nat: Table::new("nat", &["PREROUTING", "INPUT", "OUTPUT", "POSTROUTING"]),
        }
    }
}

impl RuleSet {
    /// `pod_range` is the Pod CIDR of the node.
    #[must_use]
    pub fn new(ports: &[ProgrammedPort], pod_range: Option<&str>) -> Self {
        let mut rules = Self::default();
        rules.add_entry_points();
        rules.add_masquerading();

        for port in ports {
            rules.add_refusals(port);
            if port.endpoints.is_empty() {
                continue;
            }
            rules.add_cluster_ip(port, pod_range);
            if port.is_exposed() {
                rules.add_external_addresses(port);
                rules.add_external_chain(port, pod_range);
            }
            rules.add_endpoints(port);
        }

        let last = "kubernetes service nodeports; NOTE: this must be the last rule in this chain";
        rules.nat.append(SERVICES, Rule::jump(NODE_PORTS).comment(last).local("dst"));
        rules
    }

    fn add_entry_points(&mut self) {
        const PORTALS: &str = "kubernetes service portals";
        for (target, comment, chains) in [
            (FIREWALL, "kubernetes load balancer firewall", &["INPUT", "FORWARD", "OUTPUT"][..]),
            (SERVICES, PORTALS, &["FORWARD", "OUTPUT"]),
            (
                EXTERNAL_SERVICES,
                "kubernetes externally-visible service portals",
                &["INPUT", "FORWARD"],
            ),
        ] {
            let rule = Rule::jump(target)
                .matching("conntrack --ctstate NEW", "ctstate NEW")
                .comment(comment);
            for chain in chains {
                self.filter.append(chain, rule.clone());
            }
        }
        for chain in ["PREROUTING", "OUTPUT"] {
            self.nat.append(chain, Rule::jump(SERVICES).comment(PORTALS));
        }
    }

    fn add_masquerading(&mut self) {
        let snat = Rule::jump("MASQUERADE").comment("kubernetes service traffic requiring SNAT");
        for (chain, rule) in [
            ("POSTROUTING", Rule::jump(POSTROUTING).comment("kubernetes postrouting rules")),
            (MARK_MASQ, Rule::jump("MARK").option("--set-xmark 0x4000/0x4000", "MARK or 0x4000")),
            (
                POSTROUTING,
                Rule::jump("RETURN")
                    .matching("mark ! --mark 0x4000/0x4000", "mark match ! 0x4000/0x4000"),
            ),
            (POSTROUTING, Rule::jump("MARK").option("--set-xmark 0x4000/0x0", "MARK xor 0x4000")),
            (POSTROUTING, snat.option("--random-fully", "random-fully")),
        ] {
            self.nat.append(chain, rule);
        }
    }

    fn add_refusals(&mut self, port: &ProgrammedPort) {
        let is_rejected = port.endpoints.is_empty();
        // Without any endpoint the client is told at once. With the policy Local and endpoints only
        // on other nodes, the packet is dropped.
        let (target, reason) = if is_rejected {
            ("REJECT", "has no endpoints")
        } else {
            ("DROP", "has no local endpoints")
        };

        let mut refusals = Vec::new();

        if port.endpoints_for(port.is_internal_local).is_empty() {
            refusals.push((SERVICES, address_rule(port, port.address.ip(), reason, target)));
        }
        if port.endpoints_for(port.is_external_local).is_empty() {
            for ip in port.external_ips.iter().chain(&port.load_balancer_ips) {
                refusals.push((EXTERNAL_SERVICES, address_rule(port, *ip, reason, target)));
            }
            if port.node_port.is_some() {
                let rule =
                    Rule::jump(target).comment(&format!("{} {reason}", port.name)).local("dst");
                refusals.push((EXTERNAL_SERVICES, rule.protocol(&port.protocol, port.node_port)));
            }
        }

        for (chain, mut rule) in refusals {
            if is_rejected {
                rule = rule.option(
                    "--reject-with icmp-port-unreachable",
                    "reject-with icmp-port-unreachable",
                );
            }
            self.filter.append(chain, rule);
        }
    }

    fn add_cluster_ip(&mut self, port: &ProgrammedPort, pod_range: Option<&str>) {
        if port.endpoints_for(port.is_internal_local).is_empty() {
            return;
        }
        let chain = policy_chain(port, port.is_internal_local);
        let ip = port.address.ip();
        self.nat.append(SERVICES, address_rule(port, ip, "cluster IP", &chain));
        if let Some(range) = pod_range {
            // A source outside the Pod range is masqueraded, or the reply would not return through
            // this node.
            self.nat.append(
                &chain,
                address_rule(port, ip, "cluster IP", MARK_MASQ).source_outside(range),
            );
        }
    }

    fn add_external_addresses(&mut self, port: &ProgrammedPort) {
        let external = chain_name("EXT", port, None);
        let firewall = chain_name("FW", port, None);
        for ip in &port.external_ips {
            self.nat.append(SERVICES, address_rule(port, *ip, "external IP", &external));
        }

        let is_restricted = !port.source_ranges.is_empty() && !port.load_balancer_ips.is_empty();
        for ip in &port.load_balancer_ips {
            let target = if is_restricted { &firewall } else { &external };
            self.nat.append(SERVICES, address_rule(port, *ip, "loadbalancer IP", target));
            if is_restricted {
                let reason = format!("traffic not accepted by {firewall}");
                self.filter.append(FIREWALL, address_rule(port, *ip, &reason, "DROP"));
            }
        }
        for range in port.source_ranges.iter().filter(|_| is_restricted) {
            let comment = format!("{} loadbalancer IP", port.name);
            self.nat.append(&firewall, Rule::jump(&external).source(range).comment(&comment));
        }

        if port.node_port.is_some() {
            self.nat.append(
                NODE_PORTS,
                Rule::jump(&external).comment(&port.name).protocol(&port.protocol, port.node_port),
            );
        }
    }

    fn add_external_chain(&mut self, port: &ProgrammedPort, pod_range: Option<&str>) {
        let chain = chain_name("EXT", port, None);
        let cluster = policy_chain(port, false);

        // The policy Local is meant for outside clients: the node's Pods and processes still reach
        // all endpoints.
        if port.is_external_local {
            if let Some(range) = pod_range {
                self.nat.append(&chain, external_rule(port, &cluster, "pod").source(range));
            }
            self.nat
                .append(&chain, external_rule(port, MARK_MASQ, "masquerade LOCAL").local("src"));
            self.nat.append(&chain, external_rule(port, &cluster, "route LOCAL").local("src"));
        } else {
            self.nat.append(&chain, external_rule(port, MARK_MASQ, "masquerade"));
        }

        if !port.endpoints_for(port.is_external_local).is_empty() {
            self.nat.append(&chain, Rule::jump(&policy_chain(port, port.is_external_local)));
        }
    }

    /// Fills the chains of the traffic policies that a rule leads to.
    fn add_endpoints(&mut self, port: &ProgrammedPort) {
        let mut used = SortedSet::<SocketAddr>::new();
        for is_local in [false, true] {
            let chain = policy_chain(port, is_local);
            if self.nat.has_chain(&chain) {
                self.add_choice(&chain, port, port.endpoints_for(is_local));
                used.extend(port.endpoints_for(is_local).iter().copied());
            }
        }

        for endpoint in used {
            let chain = chain_name("SEP", port, Some(endpoint));
            // A Pod that reaches itself through the Service must be masqueraded, or it would answer
            // itself directly.
            let hairpin = Rule::jump(MARK_MASQ).source(&format!("{}/32", endpoint.ip()));
            self.nat.append(&chain, hairpin.comment(&port.name));

            let mut rule = Rule::jump("DNAT").comment(&port.name);
            if port.affinity.is_some() {
                rule = recent(rule, "--set", "SET", &chain);
            }
            let rule = rule.protocol(&port.protocol, None);
            self.nat.append(
                &chain,
                rule.option(&format!("--to-destination {endpoint}"), &format!("to:{endpoint}")),
            );
        }
    }

    fn add_choice(&mut self, chain: &str, port: &ProgrammedPort, endpoints: &[SocketAddr]) {
        if let Some(seconds) = port.affinity.map(|timeout| timeout.as_secs()) {
            let saved = format!("--rcheck --seconds {seconds} --reap");
            let listed = format!("CHECK seconds: {seconds} reap");
            for endpoint in endpoints {
                self.nat.append(
                    chain,
                    recent(
                        endpoint_rule(port, *endpoint),
                        &saved,
                        &listed,
                        &chain_name("SEP", port, Some(*endpoint)),
                    ),
                );
            }
        }

        // The rules are tried in order, with probabilities 1/n, 1/(n-1) and so on. That makes all
        // endpoints equally likely.
        for (endpoint, remaining) in endpoints.iter().zip((1..=endpoints.len()).rev()) {
            let mut rule = endpoint_rule(port, *endpoint);
            if remaining > 1 {
                let share = (PROBABILITY_SCALE / remaining as f64).round() / PROBABILITY_SCALE;
                let saved = format!("statistic --mode random --probability {share:.11}");
                rule = rule.matching(&saved, &saved.replace("--", ""));
            }
            self.nat.append(chain, rule);
        }
    }
}

fn address_rule(port: &ProgrammedPort, ip: IpAddr, comment: &str, target: &str) -> Rule {
    let rule = Rule::jump(target).destination(ip).comment(&format!("{} {comment}", port.name));
    rule.protocol(&port.protocol, Some(port.address.port()))
}

fn external_rule(port: &ProgrammedPort, target: &str, what: &str) -> Rule {
    Rule::jump(target).comment(&format!("{what} traffic for {} external destinations", port.name))
}

fn endpoint_rule(port: &ProgrammedPort, endpoint: SocketAddr) -> Rule {
    Rule::jump(&chain_name("SEP", port, Some(endpoint)))
        .comment(&format!("{} -> {endpoint}", port.name))
}

/// Session affinity: each endpoint has a list of its recent clients.
fn recent(rule: Rule, saved: &str, listed: &str, list: &str) -> Rule {
    rule.matching(
        &format!("recent {saved} --name {list} --mask 255.255.255.255 --rsource"),
        &format!("recent: {listed} name: {list} side: source mask: 255.255.255.255"),
    )
}

fn policy_chain(port: &ProgrammedPort, is_local: bool) -> String {
    chain_name(if is_local { "SVL" } else { "SVC" }, port, None)
}

fn chain_name(kind: &str, port: &ProgrammedPort, endpoint: Option<SocketAddr>) -> String {
    format!("KUBE-{kind}-{}", iptables_hash(&port.name, &port.protocol, endpoint))
}
