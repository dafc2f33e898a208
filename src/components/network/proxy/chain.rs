//! The names of the rules that a connection goes through, as `iptables-save`, `ipvsadm -ln` and
//! `nft list table ip kube-proxy` show them on a node.

use std::net::SocketAddr;

use sha2::{Digest, Sha256};

use super::mode::Mode;
use super::route::{Choice, Pick};
use crate::service_table::ServiceName;

/// Source: `pkg/proxy/iptables/proxier.go`, `portProtoHash`.
const IPTABLES_HASH_LEN: usize = 16;
/// Source: `pkg/proxy/nftables/proxier.go`, `hashAndTruncate`.
const NFTABLES_HASH_LEN: usize = 8;

/// Describes the chains that a connection traverses, and how the endpoint was picked.
#[must_use]
pub fn path(mode: Mode, choice: &Choice) -> String {
    let port = port_name(&choice.service, &choice.port);
    let text = match mode {
        Mode::Iptables => iptables(choice, &port),
        Mode::Ipvs => {
            format!(
                "virtual server {} {} rr > {} Masq",
                choice.protocol, choice.original_destination, choice.to
            )
        }
        Mode::Nftables => nftables(choice),
    };
    let selection = match choice.pick {
        Pick::Random => "by chance",
        Pick::RoundRobin => "its turn",
        Pick::SessionAffinity => "the same as before (sessionAffinity: ClientIP)",
        Pick::UdpFlow => "the same as before (the kernel remembers the socket)",
    };
    format!("{text}; 1 of {}, {selection}", choice.candidate_count)
}

/// `namespace/name:port`, without the port when it has no name. Source: `pkg/proxy/types.go`,
/// `ServicePortName.String`.
pub(super) fn port_name((namespace, name): &ServiceName, port: &str) -> String {
    if port.is_empty() {
        format!("{namespace}/{name}")
    } else {
        format!("{namespace}/{name}:{port}")
    }
}

/// The end of the name of a Service port's chains, or of the chain of one of its endpoints.
pub(super) fn iptables_hash(port: &str, protocol: &str, endpoint: Option<SocketAddr>) -> String {
    let endpoint = endpoint.map(|endpoint| endpoint.to_string()).unwrap_or_default();
    hash(&format!("{port}{}{endpoint}", protocol.to_lowercase()), IPTABLES_HASH_LEN)
}

fn iptables(choice: &Choice, port: &str) -> String {
    let service = iptables_hash(port, choice.protocol, None);
    let endpoint = iptables_hash(port, choice.protocol, Some(choice.to));
    let first = if choice.is_node_port { "KUBE-NODEPORTS" } else { "KUBE-SERVICES" };
    let external =
        if choice.is_external { format!(" > KUBE-EXT-{service}") } else { String::new() };
    let kind = if choice.is_local { "KUBE-SVL" } else { "KUBE-SVC" };
    format!("{first}{external} > {kind}-{service} > KUBE-SEP-{endpoint}")
}

fn nftables(choice: &Choice) -> String {
    let (namespace, name) = &choice.service;
    let base = format!("{namespace}/{name}/{}/{}", choice.protocol.to_lowercase(), choice.port);

    let first = if choice.is_node_port { "@service-nodeports" } else { "@service-ips" };
    let external = if choice.is_external {
        format!(" > external-{}", nftables_name(&base))
    } else {
        String::new()
    };
    let kind = if choice.is_local { "local" } else { "service" };
    let endpoint = format!("{base}__{}/{}", choice.to.ip(), choice.to.port());
    format!(
        "{first}{external} > {kind}-{} > endpoint-{}",
        nftables_name(&base),
        nftables_name(&endpoint)
    )
}

fn nftables_name(base: &str) -> String {
    format!("{}-{base}", hash(base, NFTABLES_HASH_LEN))
}

/// The first letters of a SHA-256 in base 32 (RFC 4648).
fn hash(text: &str, length: usize) -> String {
    const ALPHABET: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    let digest = Sha256::digest(text.as_bytes());
    let mut text = String::new();
    for letter in 0..length {
        // Five bits make a letter, the highest first.
        let bits = (letter * 5..letter * 5 + 5).map(|bit| digest[bit / 8] >> (7 - bit % 8) & 1);
        let value = bits.fold(0, |value, bit| value << 1 | usize::from(bit));
        text.push(char::from(ALPHABET[value]));
    }
    text
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    /// The names are those that kube-proxy's own tests expect for these Services.
    #[test]
    fn chains_are_named_as_on_a_real_node() {
        let to: SocketAddr = "10.180.0.1:80".parse().unwrap();
        let mut choice = Choice {
            original_destination: "172.30.0.41:80".parse().unwrap(),
            to,
            service: ("ns1".into(), "svc1".into()),
            protocol: "TCP",
            port: "p80".into(),
            pod: Arc::default(),
            node: Arc::default(),
            candidate_count: 1,
            pick: Pick::Random,
            is_sticky: false,
            is_node_port: false,
            is_external: false,
            is_local: false,
            masqueraded_by: None,
        };
        let describe = |mode, choice: &Choice| path(mode, choice);
        assert_eq!(
            describe(Mode::Iptables, &choice),
            "KUBE-SERVICES > KUBE-SVC-XPGD46QRK7WJZT7O > KUBE-SEP-SXIVWICOYRO3J4NJ; 1 of 1, by chance"
        );
        assert_eq!(
            describe(Mode::Nftables, &choice),
            "@service-ips > service-ULMVA6XW-ns1/svc1/tcp/p80 > endpoint-5OJB2KTY-ns1/svc1/tcp/p80__10.180.0.1/80; 1 of 1, by chance"
        );
        choice.pick = Pick::RoundRobin;
        assert_eq!(
            describe(Mode::Ipvs, &choice),
            "virtual server TCP 172.30.0.41:80 rr > 10.180.0.1:80 Masq; 1 of 1, its turn"
        );
    }
}
