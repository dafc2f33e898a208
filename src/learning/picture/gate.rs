//! The NetworkPolicies of a workload as gates: whom they let in, and where they let its Pods go.

use serde::Serialize;

use podlab_model::metav1::{IntOrString, LabelSelector};
use podlab_model::networking::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use podlab_model::selector::{self, Labels};
use podlab_model::{Kind, Meta, Selector};

use crate::mark::Id;
use crate::source::Source;

const NAMESPACE_NAME: &str = "kubernetes.io/metadata.name=";
const DNS_PORT: &str = "53";

/// All policies that isolate the Pods in one direction, since what they allow adds up.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Gate {
    pub direction: Direction,
    /// There is at least one.
    pub policies: Vec<Id>,
    /// Nothing else passes.
    pub passages: Vec<Passage>,
    /// Some network plugins ignore policies.
    pub is_enforced: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Direction {
    In,
    Out,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Passage {
    pub peer: Peer,
    /// Empty for all ports.
    pub ports: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Peer {
    Anyone,
    /// Port 53 of any address, or of the cluster's DNS servers.
    Dns,
    /// Without `labels`, all Pods of the namespaces.
    Pods {
        labels: Option<String>,
        namespaces: Namespaces,
    },
    Addresses {
        range: String,
        except: Vec<String>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Namespaces {
    Own,
    All,
    /// A name, or a selector.
    Some(String),
}

impl From<podlab_network::Direction> for Direction {
    fn from(direction: podlab_network::Direction) -> Self {
        match direction {
            podlab_network::Direction::Ingress => Self::In,
            podlab_network::Direction::Egress => Self::Out,
        }
    }
}

/// The gates of the Pods with these labels, the way in first.
pub(crate) fn all(source: &Source<'_>, namespace: &str, labels: &Labels) -> Vec<Gate> {
    let mut gates = Vec::new();
    for way in [podlab_network::Direction::Ingress, podlab_network::Direction::Egress] {
        let mut gate = Gate {
            direction: way.into(),
            policies: Vec::new(),
            passages: Vec::new(),
            is_enforced: source.cluster.enforces_policies(),
        };

        for policy in source.all::<NetworkPolicy>(namespace) {
            let Some(spec) = &policy.spec else { continue };
            let selects = spec.pod_selector.as_ref().is_none_or(|selector| {
                Selector::from_typed(Some(selector)).is_ok_and(|it| it.matches(labels))
            });
            if !selects || !spec.policy_types.iter().flatten().any(|it| it == way.as_str()) {
                continue;
            }

            gate.policies.push(Id::new(Kind::NetworkPolicy, namespace, policy.metadata.name()));
            match gate.direction {
                Direction::In => spec.ingress.iter().flatten().for_each(|rule| {
                    gate.allow(rule.from.as_deref(), rule.ports.as_deref());
                }),
                Direction::Out => spec.egress.iter().flatten().for_each(|rule| {
                    gate.allow(rule.to.as_deref(), rule.ports.as_deref());
                }),
            }
        }
        gates.extend(Some(gate).filter(|gate| !gate.policies.is_empty()));
    }
    gates
}

impl Gate {
    /// In a rule, an empty list stands for all.
    fn allow(&mut self, peers: Option<&[NetworkPolicyPeer]>, ports: Option<&[NetworkPolicyPort]>) {
        let ports = ports.unwrap_or_default();
        let mut named: Vec<String> = ports.iter().map(port_text).collect();
        named.dedup();
        let has_udp = ports.iter().any(|port| port.protocol.as_deref() == Some("UDP"));
        let is_lookup = self.direction == Direction::Out && named == [DNS_PORT] && has_udp;

        let mut peers: Vec<Peer> = peers.unwrap_or_default().iter().map(Peer::of).collect();
        if peers.is_empty() {
            peers.push(Peer::Anyone);
        }
        for peer in peers {
            let passage = if is_lookup && peer.has_dns_servers() {
                Passage { peer: Peer::Dns, ports: Vec::new() }
            } else {
                Passage { peer, ports: named.clone() }
            };
            if !self.passages.contains(&passage) {
                self.passages.push(passage);
            }
        }
    }
}

fn port_text(port: &NetworkPolicyPort) -> String {
    match (&port.port, port.end_port) {
        (Some(IntOrString::Int(first)), Some(last)) => format!("{first}-{last}"),
        (Some(IntOrString::Int(number)), None) => number.to_string(),
        (Some(IntOrString::String(name)), _) => name.clone(),
        (None, _) => port.protocol.as_deref().unwrap_or("TCP").to_owned(),
    }
}

impl Peer {
    fn of(peer: &NetworkPolicyPeer) -> Self {
        if let Some(block) = &peer.ip_block {
            let except = block.except.iter().flatten().cloned().collect();
            return Self::Addresses { range: block.cidr.clone(), except };
        }

        let namespaces = match peer.namespace_selector.as_ref().map(selector_text) {
            None => Namespaces::Own,
            Some(None) => Namespaces::All,
            Some(Some(text)) => Namespaces::Some(text.replace(NAMESPACE_NAME, "")),
        };
        Self::Pods { labels: peer.pod_selector.as_ref().and_then(selector_text), namespaces }
    }

    fn has_dns_servers(&self) -> bool {
        let Self::Pods { labels, namespaces } = self else { return *self == Self::Anyone };
        labels.as_deref().is_none_or(|labels| labels == "k8s-app=kube-dns")
            && [Namespaces::All, Namespaces::Some("kube-system".to_owned())].contains(namespaces)
    }
}

/// `None` if it selects everything.
fn selector_text(selector: &LabelSelector) -> Option<String> {
    let is_empty = Selector::from_typed(Some(selector)).is_ok_and(|it| it.is_empty());
    (!is_empty).then(|| selector::format_typed(Some(selector)))
}
