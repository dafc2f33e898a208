//! NetworkPolicy evaluation for one connection. Source:
//! <https://kubernetes.io/docs/concepts/services-networking/network-policies/>.
//!
//! A Pod is isolated in a direction once a policy that selects it lists that direction in
//! `policyTypes`; then only traffic that matches a rule of such a policy passes. A connection must
//! pass both the source's egress and the destination's ingress. Replies are always allowed.

use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use ipnet::IpNet;

use podlab_model::Meta;
use podlab_model::metav1::IntOrString;
use podlab_model::metav1::LabelSelector;
use podlab_model::networking::{IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use podlab_model::selector::{Labels, Selector};

use super::policies::{Peer, Policies};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Ingress,
    Egress,
}

impl Direction {
    /// As `policyTypes` writes it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ingress => "Ingress",
            Self::Egress => "Egress",
        }
    }
}

/// A connection as the policy agent sees it, after kube-proxy has chosen an endpoint.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flow {
    /// The original source address.
    pub from: IpAddr,
    /// The source address at the destination node; differs from `from` after masquerading.
    pub snat_source: IpAddr,
    pub to: SocketAddr,
    /// `TCP`, `UDP`, `SCTP`.
    pub protocol: &'static str,
    /// Whether the source is the destination's own node. Always allowed, so that a kubelet can
    /// reach its Pods.
    pub is_from_own_node: bool,
}

/// Why a connection is dropped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Denial {
    pub direction: Direction,
    /// Namespace and name of the isolated Pod.
    pub pod: String,
    /// Namespace and name of the policies that isolate it.
    pub policies: Vec<String>,
    /// The peer and port that no rule allows.
    pub missing: String,
}

impl fmt::Display for Denial {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { direction, pod, policies, missing } = self;
        let direction = direction.as_str().to_lowercase();
        write!(
            out,
            "pod/{pod} is isolated for {direction} by {}; no rule allows {missing}",
            policies.join(", ")
        )
    }
}

impl Policies {
    /// Checks whether a connection is allowed. Policies do not apply to host-network Pods.
    ///
    /// # Errors
    /// The denial, with egress checked first.
    pub fn verdict(&self, flow: &Flow) -> Result<(), Box<Denial>> {
        // A Pod can always reach itself.
        if flow.from == flow.to.ip() {
            return Ok(());
        }

        let sender = self.peer(flow.from);
        let receiver = self.peer(flow.to.ip());
        if let Some(sender) = sender {
            self.check_direction(Direction::Egress, sender, flow, flow.to.ip(), receiver)?;
        }
        match receiver {
            Some(receiver) if !flow.is_from_own_node => self.check_direction(
                Direction::Ingress,
                receiver,
                flow,
                flow.snat_source,
                self.peer(flow.snat_source),
            ),
            _ => Ok(()),
        }
    }

    /// Whether a Pod may ask the cluster's DNS, whose Pods carry `k8s-app: kube-dns` in
    /// `kube-system`.
    ///
    /// # Errors
    /// The policies that forbid it.
    pub fn verdict_on_dns(
        &self,
        from: IpAddr,
        service: IpAddr,
        protocol: &'static str,
    ) -> Result<(), Box<Denial>> {
        let Some(sender) = self.peer(from) else { return Ok(()) };
        let flow = Flow {
            from,
            snat_source: from,
            to: SocketAddr::new(service, 53),
            protocol,
            is_from_own_node: false,
        };
        self.check_direction(Direction::Egress, sender, &flow, service, Some(&Peer::dns()))
    }

    fn check_direction(
        &self,
        direction: Direction,
        subject: &Peer,
        flow: &Flow,
        other_ip: IpAddr,
        other: Option<&Peer>,
    ) -> Result<(), Box<Denial>> {
        // Policies only add up: none can forbid what another allows, and their order does not
        // matter.
        let isolating: Vec<&Arc<NetworkPolicy>> = self
            .in_namespace(&subject.namespace)
            .filter(|policy| isolates(policy, direction, &subject.labels))
            .collect();

        // A rule's ports always refer to the destination.
        let receiver = if direction == Direction::Ingress { Some(subject) } else { other };
        let allowed = isolating.iter().any(|policy| {
            rules(policy, direction).any(|(ports, peers)| {
                // A rule needs one of its ports and one of its peers. An empty list stands for all.
                (ports.is_empty() || ports.iter().any(|port| port_matches(port, flow, receiver)))
                    && (peers.is_empty()
                        || peers.iter().any(|peer| {
                            self.peer_matches(peer, &subject.namespace, other_ip, other)
                        }))
            })
        });

        if isolating.is_empty() || allowed {
            return Ok(());
        }

        let peer_text = other.map_or_else(
            || other_ip.to_string(),
            |peer| format!("pod/{}/{} ({other_ip})", peer.namespace, peer.name),
        );
        let preposition = if direction == Direction::Ingress { "from" } else { "to" };
        Err(Box::new(Denial {
            direction,
            pod: format!("{}/{}", subject.namespace, subject.name),
            policies: isolating
                .iter()
                .map(|policy| format!("{}/{}", subject.namespace, policy.metadata.name()))
                .collect(),
            missing: format!("{} {} {preposition} {peer_text}", flow.protocol, flow.to.port()),
        }))
    }

    fn peer_matches(
        &self,
        peer: &NetworkPolicyPeer,
        own_namespace: &str,
        ip: IpAddr,
        pod: Option<&Peer>,
    ) -> bool {
        if let Some(block) = &peer.ip_block {
            return block_contains(block, ip);
        }
        let Some(pod) = pod else { return false };

        // Both selectors in one peer must match. Without a namespace selector, only the policy's
        // own namespace does.
        let in_namespace = match &peer.namespace_selector {
            Some(selector) => selects(selector, &self.namespace_labels(&pod.namespace)),
            None => *pod.namespace == *own_namespace,
        };
        in_namespace
            && peer.pod_selector.as_ref().is_none_or(|selector| selects(selector, &pod.labels))
    }
}

/// Whether a policy isolates a Pod of its namespace with these labels.
fn isolates(policy: &NetworkPolicy, direction: Direction, labels: &Labels) -> bool {
    let Some(spec) = &policy.spec else { return false };
    let selector = spec.pod_selector.clone().unwrap_or_default();
    spec.policy_types.iter().flatten().any(|one| one == direction.as_str())
        && selects(&selector, labels)
}

fn selects(selector: &LabelSelector, labels: &Labels) -> bool {
    Selector::from_typed(Some(selector)).is_ok_and(|selector| selector.matches(labels))
}

/// The ports and the peers of an ingress or egress rule.
type Rule<'p> = (&'p [NetworkPolicyPort], &'p [NetworkPolicyPeer]);

fn rules(policy: &NetworkPolicy, direction: Direction) -> impl Iterator<Item = Rule<'_>> {
    let spec = policy.spec.as_ref();
    let incoming =
        spec.and_then(|spec| spec.ingress.as_deref()).filter(|_| direction == Direction::Ingress);
    let outgoing =
        spec.and_then(|spec| spec.egress.as_deref()).filter(|_| direction == Direction::Egress);
    let incoming = incoming.unwrap_or_default().iter();
    let incoming = incoming.map(|rule| {
        (rule.ports.as_deref().unwrap_or_default(), rule.from.as_deref().unwrap_or_default())
    });
    let outgoing = outgoing.unwrap_or_default().iter();
    incoming.chain(outgoing.map(|rule| {
        (rule.ports.as_deref().unwrap_or_default(), rule.to.as_deref().unwrap_or_default())
    }))
}

fn port_matches(port: &NetworkPolicyPort, flow: &Flow, receiver: Option<&Peer>) -> bool {
    if port.protocol.as_deref().unwrap_or("TCP") != flow.protocol {
        return false;
    }
    match &port.port {
        None => true,
        Some(IntOrString::Int(first)) => {
            (*first..=port.end_port.unwrap_or(*first)).contains(&i32::from(flow.to.port()))
        }
        // A name means whatever number the receiving Pod gives it.
        Some(IntOrString::String(name)) => {
            receiver.is_some_and(|pod| pod.has_port(name, flow.protocol, flow.to.port()))
        }
    }
}

fn block_contains(block: &IPBlock, ip: IpAddr) -> bool {
    in_range(&block.cidr, ip) && !block.except.iter().flatten().any(|except| in_range(except, ip))
}

/// Whether an address is in a range like `10.0.0.0/8`.
#[must_use]
pub fn in_range(cidr: &str, ip: IpAddr) -> bool {
    cidr.parse::<IpNet>().is_ok_and(|range| range.contains(&ip))
}
