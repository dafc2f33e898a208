//! A packet that NetworkPolicies drop: the rule that nearly lets it pass, or the one that would.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::core::Namespace;
use podlab_model::metav1::{IntOrString, LabelSelector};
use podlab_model::networking::{NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort};
use podlab_model::selector::{Labels, format_labels, format_typed};
use podlab_model::{Kind, Meta, ObjectKey, Pod};
use podlab_network::verdict::in_range;
use podlab_network::{CLUSTER_DNS, Denial, Direction};
use serde_json::{Value, json};

use super::objects::own_labels;
use super::policy::{Rule, key_of, peers_name, pod_selector, rules_field, rules_of, selects};
use super::selector::{Likeness, corrected};
use crate::diagnosis::lookup::{in_namespace, is_misspelt, pod_key, read, workload_of};
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Remedy};

findings! {
    enum Finding {
        "denied-ingress" => Incoming { policy: ObjectKey, pod: ObjectKey, peer: String, protocol: String, port: u16 },
        "denied-egress" => Outgoing { policy: ObjectKey, pod: ObjectKey, peer: String, protocol: String, port: u16 },
        "denied-dns" => Dns { policy: ObjectKey, pod: ObjectKey },
        "denied-no-exception" => NoException { policy: ObjectKey },
        "denied-also-by" => AlsoBy { policies: Vec<String> },
        "denied-other-ports" => OtherPorts { ports: Vec<String> },
        "denied-service-port" => ServicePort { port: u16, target: u16 },
        "denied-own-namespace" => OwnNamespace { selector: String, own: String, namespace: String },
        "denied-namespace-labels" => NamespaceLabels { selector: String, namespace: String },
        "denied-pod-labels" => PodLabels { selector: String, peer: String, labels: String },
        "denied-unselected" => Unselected { policy: ObjectKey, selector: String, labels: String },
        "denied-select" => Select { policy: ObjectKey },
        "denied-allow" => Allow { peer: String, port: u16 },
        "denied-allow-dns" => AllowDns {},
        "denied-allow-port" => AllowPort { port: u16 },
        "denied-allow-namespace" => AllowNamespace { namespace: String },
        "denied-correct-labels" => CorrectLabels { selector: String },
    }
}

/// Every Namespace has it. Source: `LabelMetadataName` of `k8s.io/api/core/v1`.
const NAMESPACE_LABEL: &str = "kubernetes.io/metadata.name";
const DNS_PORT: u16 = 53;

pub(super) struct Packet<'a> {
    pub(super) protocol: &'a str,
    /// As the Pod sees it.
    pub(super) port: u16,
    /// As the client has asked for it, if that was through a Service.
    pub(super) service_port: Option<u16>,
}

/// The other end of a connection, as a policy sees it.
pub(super) struct Party {
    text: String,
    ip: IpAddr,
    /// Empty for what is not on the Pod network.
    namespace: String,
    namespace_labels: Labels,
    labels: Labels,
    pod: Option<Arc<Pod>>,
}

impl Party {
    pub(super) fn at(cluster: &Cluster, ip: IpAddr) -> Self {
        let network = cluster.network();
        let text = ip.to_string();
        let pods = network.node_by_pod_ip(ip).map(|node| cluster.pods_on(node)).unwrap_or_default();
        let pod = pods.into_iter().find(|pod| pod.ip() == text && !pod.is_terminal());

        let namespace =
            pod.as_ref().map(|pod| pod.metadata.namespace().to_owned()).unwrap_or_default();
        let text = match (&pod, network.node_by_ip(ip)) {
            (Some(pod), _) => pod_key(pod).to_string(),
            (None, Some(node)) => format!("{node} ({ip})"),
            (None, None) => text,
        };
        let labels = pod.as_deref().map(own_labels).unwrap_or_default();
        Self { text, ip, namespace_labels: labels_of(cluster, &namespace), namespace, labels, pod }
    }

    /// Source: kubeadm's CoreDNS Deployment.
    pub(super) fn name_server(cluster: &Cluster) -> Self {
        Self {
            text: "kube-dns".to_owned(),
            ip: CLUSTER_DNS,
            namespace: "kube-system".to_owned(),
            namespace_labels: labels_of(cluster, "kube-system"),
            labels: [("k8s-app".to_owned(), "kube-dns".to_owned())].into(),
            pod: None,
        }
    }

    /// Whether a rule of a policy in `namespace` names it.
    pub(super) fn is_among(&self, rule: &Rule<'_>, namespace: &str) -> bool {
        rule.peers.is_empty()
            || rule.peers.iter().any(|peer| match &peer.ip_block {
                Some(block) => {
                    let mut exceptions = block.except.iter().flatten();
                    in_range(&block.cidr, self.ip) && !exceptions.any(|it| in_range(it, self.ip))
                }
                None => self.has_namespace(peer, namespace) && self.has_labels(peer),
            })
    }

    fn has_namespace(&self, peer: &NetworkPolicyPeer, own: &str) -> bool {
        match &peer.namespace_selector {
            Some(selector) => {
                !self.namespace.is_empty() && selects(selector, &self.namespace_labels)
            }
            None => self.namespace == own,
        }
    }

    fn has_labels(&self, peer: &NetworkPolicyPeer) -> bool {
        let labels = self.pod.as_ref().map_or(&self.labels, |pod| pod.metadata.label_map());
        peer.pod_selector.as_ref().is_none_or(|selector| selects(selector, labels))
    }

    fn labels_field(&self) -> Option<Field> {
        Some(Field::new(&pod_key(self.pod.as_ref()?), "/metadata/labels"))
    }

    fn namespace_selector(&self) -> Value {
        json!({"matchLabels": {NAMESPACE_LABEL: self.namespace}})
    }

    /// The narrowest peer that names it, for a policy in `namespace`.
    fn as_peer(&self, namespace: &str) -> Value {
        if self.namespace.is_empty() {
            return json!({"ipBlock": {"cidr": format!("{}/32", self.ip)}});
        }

        let mut peer = json!({"podSelector": {"matchLabels": self.labels}});
        if self.namespace != namespace {
            peer["namespaceSelector"] = self.namespace_selector();
        }
        peer
    }
}

fn labels_of(cluster: &Cluster, namespace: &str) -> Labels {
    let found = read::<Namespace>(cluster, "", namespace);
    found.map(|namespace| namespace.metadata.label_map().clone()).unwrap_or_default()
}

/// A dropped packet, while the rules are searched for a near miss.
struct Case<'a> {
    cluster: &'a Cluster,
    direction: Direction,
    party: &'a Party,
    packet: &'a Packet<'a>,
    /// The Pod that would have received it.
    receiver: Option<&'a Pod>,
}

/// What has to be added to the verdict about a dropped packet.
struct Advice {
    note: Option<Finding>,
    field: Field,
    /// What may be wrong instead.
    other: Option<Field>,
    remedy: Remedy,
}

/// The policy that is to blame, and the verdict about it. `None` if the policies have just been
/// deleted.
pub(super) fn explain(
    cluster: &Cluster,
    denial: &Denial,
    party: &Party,
    packet: &Packet<'_>,
) -> Option<(ObjectKey, Verdict)> {
    let (namespace, name) = denial.pod.split_once('/')?;
    let names = denial.policies.iter().filter_map(|name| name.split_once('/'));
    let policies: Vec<Arc<NetworkPolicy>> =
        names.filter_map(|(namespace, name)| read(cluster, namespace, name)).collect();

    let direction = denial.direction;
    let isolated = read::<Pod>(cluster, namespace, name);
    let receiver = if direction == Direction::Ingress { &isolated } else { &party.pod };
    let case = Case { cluster, direction, party, packet, receiver: receiver.as_deref() };

    let mut rules = policies.iter().flat_map(|policy| rules_of(policy, direction));
    let near = rules.find_map(|rule| case.near_miss(&rule, namespace));
    // A policy without rules is there to close everything, so the exception belongs in another.
    let fullness = |policy: &&Arc<NetworkPolicy>| {
        (rules_of(policy, direction).len(), pod_selector(policy) != LabelSelector::default())
    };
    let fullest = policies.iter().max_by_key(fullness)?;
    let unselecting = isolated.as_deref().and_then(|pod| case.unselecting(pod));
    let advice = match (near, unselecting) {
        (Some(near), _) => near,
        (None, Some(advice)) if advice.other.is_none() => advice,
        (None, None) if fullness(&fullest) == (0, false) => {
            let (policy, pod) = (key_of(fullest), isolated.as_deref()?);
            let verdict = Verdict::unwell(case.finding(policy.clone(), pod_key(pod)));
            let note = Finding::NoException { policy: policy.clone() };
            return Some((policy, verdict.note(note).remedy(case.new_policy(pod))));
        }
        (None, advice) => {
            let other = case.lacking_label(&policies, namespace).or(advice.map(|it| it.field));
            Advice { other, ..case.new_rule(fullest) }
        }
    };

    // A policy that does not select the Pod is the root, but drops nothing.
    let is_dropping = policies.iter().any(|it| key_of(it) == advice.field.object);
    let policy = if is_dropping { advice.field.object.clone() } else { key_of(fullest) };
    let others = policies.iter().map(|it| it.metadata.name().to_owned());
    let others: Vec<String> = others.filter(|name| **name != *policy.name).collect();
    let verdict =
        Verdict::unwell(case.finding(policy.clone(), ObjectKey::new(Kind::Pod, namespace, name)))
            .note_if(advice.note)
            .note_if((!others.is_empty()).then_some(Finding::AlsoBy { policies: others }))
            .at_field(advice.field)
            .remedy(advice.remedy);
    Some((
        policy,
        advice.other.iter().fold(verdict, |verdict, other| verdict.or_at(cluster, other)),
    ))
}

/// Ends the verdict about a port that these policies open for nobody.
pub(super) fn open_port(
    cluster: &Cluster,
    verdict: Verdict,
    policies: &[Arc<NetworkPolicy>],
    packet: &Packet<'_>,
) -> Verdict {
    let mut rules = policies.iter().flat_map(|policy| rules_of(policy, Direction::Ingress));
    if let Some(rule) = rules.next() {
        let advice = port_advice(cluster, &rule, packet);
        return verdict.note_if(advice.note).at_field(advice.field).remedy(advice.remedy);
    }

    // Who is to be let in is not podlab's to say.
    let verdict = verdict.remedy(Remedy::advice(Finding::AllowPort { port: packet.port }));
    match policies.last() {
        Some(policy) => verdict.at_field(rules_field(policy, Direction::Ingress)),
        None => verdict,
    }
}

impl Case<'_> {
    fn is_dns(&self) -> bool {
        self.direction == Direction::Egress && self.packet.port == DNS_PORT
    }

    fn finding(&self, policy: ObjectKey, pod: ObjectKey) -> Finding {
        let peer = self.party.text.clone();
        let protocol = self.packet.protocol.to_owned();
        let port = self.packet.port;
        match self.direction {
            _ if self.is_dns() => Finding::Dns { policy, pod },
            Direction::Ingress => Finding::Incoming { policy, pod, peer, protocol, port },
            Direction::Egress => Finding::Outgoing { policy, pod, peer, protocol, port },
        }
    }

    fn near_miss(&self, rule: &Rule<'_>, namespace: &str) -> Option<Advice> {
        if self.party.is_among(rule, namespace) {
            // A rule for all peers on other ports was written for something else.
            let is_meant =
                !rule.peers.is_empty() || rule.ports.iter().any(|it| is_mixed_up(it, self.packet));
            return is_meant.then(|| port_advice(self.cluster, rule, self.packet));
        }
        if !rule.allows_port(self.packet.protocol, self.packet.port, self.receiver)
            || self.party.namespace.is_empty()
        {
            return None;
        }

        let mut peers = rule.peers.iter().enumerate().filter(|(_, peer)| peer.ip_block.is_none());
        peers.find_map(|(index, peer)| {
            let field = rule.field.child(peers_name(self.direction)).child(&index.to_string());
            match self.party.has_labels(peer) {
                true => self.namespace_advice(peer, &field, namespace),
                false => self.label_advice(peer, &field, namespace),
            }
        })
    }

    /// The peer names the Pod, but not its namespace.
    fn namespace_advice(
        &self,
        peer: &NetworkPolicyPeer,
        field: &Field,
        own: &str,
    ) -> Option<Advice> {
        let namespace = self.party.namespace.clone();
        let note = match (&peer.namespace_selector, &peer.pod_selector) {
            (None, Some(pods)) if pods.match_labels.is_some() => Finding::OwnNamespace {
                selector: format_typed(Some(pods)),
                own: own.to_owned(),
                namespace: namespace.clone(),
            },
            // A selector that some namespace matches was meant for that one.
            (Some(selector), _) => {
                let all = self.cluster.all::<Namespace>();
                if all.iter().any(|it| selects(selector, it.metadata.label_map())) {
                    return None;
                }
                let selector = format_typed(Some(selector));
                Finding::NamespaceLabels { selector, namespace: namespace.clone() }
            }
            (None, _) => return None,
        };

        let field = field.child("namespaceSelector");
        let advice = Finding::AllowNamespace { namespace };
        let remedy = Remedy::set(advice, self.cluster, &field, self.party.namespace_selector());
        Some(Advice { note: Some(note), field, other: None, remedy })
    }

    /// The peer names the Pod's namespace, and nearly its labels.
    fn label_advice(&self, peer: &NetworkPolicyPeer, field: &Field, own: &str) -> Option<Advice> {
        let wanted = peer.pod_selector.as_ref()?.match_labels.as_ref()?;
        let (likeness, labels) = corrected(wanted, &self.party.labels)?;
        if likeness == Likeness::OtherValue || !self.party.has_namespace(peer, own) {
            return None;
        }

        let note = Finding::PodLabels {
            selector: format_labels(wanted),
            peer: self.party.text.clone(),
            labels: format_labels(&self.party.labels),
        };
        let field = field.child("podSelector").child("matchLabels");
        let advice = Finding::CorrectLabels { selector: format_labels(&labels) };
        let remedy = Remedy::set(advice, self.cluster, &field, json!(labels));
        Some(Advice { note: Some(note), field, other: self.party.labels_field(), remedy })
    }

    /// A policy that would let the packet pass if it selected the Pod. `other` is set unless its
    /// selector is plainly a mistake.
    fn unselecting(&self, pod: &Pod) -> Option<Advice> {
        let namespace = pod.metadata.namespace();
        let allows = |rule: &Rule<'_>| {
            self.party.is_among(rule, namespace)
                && rule.allows_port(self.packet.protocol, self.packet.port, self.receiver)
        };
        let mut policies = in_namespace::<NetworkPolicy>(self.cluster, namespace);
        policies.retain(|policy| rules_of(policy, self.direction).iter().any(allows));

        let pods = in_namespace::<Pod>(self.cluster, namespace);
        let is_mistaken = |policy: &Arc<NetworkPolicy>| {
            let selector = pod_selector(policy);
            let mut values = selector
                .match_expressions
                .iter()
                .flatten()
                .flat_map(|it| it.values.iter().flatten());
            values.any(|value| pod.metadata.label_map().values().any(|own| is_misspelt(value, own)))
                || !pods.iter().any(|it| selects(&selector, it.metadata.label_map()))
        };
        let mistaken = policies.iter().find(|policy| is_mistaken(policy));
        let policy = mistaken.or(policies.first())?;

        let key = key_of(policy);
        let selector = format_typed(Some(&pod_selector(policy)));
        let labels = format_labels(&own_labels(pod));
        let field = Field::new(&key, "/spec/podSelector");
        Some(Advice {
            note: Some(Finding::Unselected { policy: key.clone(), selector, labels }),
            other: mistaken.is_none().then(|| field.clone()),
            field,
            remedy: Remedy::advice(Finding::Select { policy: key }),
        })
    }

    /// The labels of the other Pod, if a rule for this port asks for a label that it has not at all.
    fn lacking_label(&self, policies: &[Arc<NetworkPolicy>], namespace: &str) -> Option<Field> {
        let rules = policies.iter().flat_map(|policy| rules_of(policy, self.direction));
        let open = rules
            .filter(|rule| rule.allows_port(self.packet.protocol, self.packet.port, self.receiver));
        let peers = open
            .flat_map(|rule| rule.peers)
            .filter(|peer| self.party.has_namespace(peer, namespace));
        let mut wanted =
            peers.filter_map(|peer| peer.pod_selector.as_ref()?.match_labels.as_ref()).flatten();
        wanted
            .any(|(key, _)| !self.party.labels.contains_key(key))
            .then(|| self.party.labels_field())?
    }

    /// The rule that lets just this packet pass, for a policy in `namespace`.
    fn exception(&self, namespace: &str) -> (Finding, Value) {
        let port = self.packet.port;
        let (advice, protocols) = match self.is_dns() {
            true => (Finding::AllowDns {}, vec!["UDP", "TCP"]),
            false => {
                (Finding::Allow { peer: self.party.text.clone(), port }, vec![self.packet.protocol])
            }
        };
        let ports: Vec<Value> =
            protocols.iter().map(|it| json!({"protocol": it, "port": port})).collect();
        (
            advice,
            json!({peers_name(self.direction): [self.party.as_peer(namespace)], "ports": ports}),
        )
    }

    /// A rule in a policy for all Pods would open all of them, so the exception gets its own.
    fn new_policy(&self, pod: &Pod) -> Remedy {
        let namespace = pod.metadata.namespace();
        let (advice, rule) = self.exception(namespace);
        let (kind, rules) = match self.direction {
            Direction::Ingress => ("Ingress", "ingress"),
            Direction::Egress => ("Egress", "egress"),
        };
        let name = format!(
            "{}-{rules}-{}",
            workload_of(self.cluster, &pod_key(pod)).name,
            self.packet.port
        );
        let policy = json!({
            "apiVersion": "networking.k8s.io/v1",
            "kind": "NetworkPolicy",
            "metadata": {"name": name, "namespace": namespace},
            "spec": {"podSelector": {"matchLabels": own_labels(pod)}, "policyTypes": [kind], rules: [rule]},
        });
        Remedy::commands(
            advice,
            format!("echo {} | kubectl create -f -", quoted(&policy.to_string())),
        )
    }

    fn new_rule(&self, policy: &NetworkPolicy) -> Advice {
        let (advice, rule) = self.exception(policy.metadata.namespace());
        let field = rules_field(policy, self.direction);
        let remedy = Remedy::set(advice, self.cluster, &field.child("-"), rule);
        Advice { note: None, field, other: None, remedy }
    }
}

/// Whether a rule's port is the Service's and not the Pod's, or the right one for another protocol.
fn is_mixed_up(port: &NetworkPolicyPort, packet: &Packet<'_>) -> bool {
    let numbers = [Some(packet.port), packet.service_port];
    numbers.into_iter().flatten().any(|it| port.port == Some(IntOrString::Int(it.into())))
}

/// For a rule that names the right peers and other ports.
fn port_advice(cluster: &Cluster, rule: &Rule<'_>, packet: &Packet<'_>) -> Advice {
    let ports = rule.field.child("ports");
    let advice = Finding::AllowPort { port: packet.port };

    let service_port = packet.service_port.filter(|port| *port != packet.port);
    if let Some(port) = service_port
        && let Some(index) =
            rule.ports.iter().position(|it| it.port == Some(IntOrString::Int(port.into())))
    {
        let field = ports.child(&index.to_string()).child("port");
        let remedy = Remedy::set(advice, cluster, &field, packet.port.into());
        return Advice {
            note: Some(Finding::ServicePort { port, target: packet.port }),
            field,
            other: None,
            remedy,
        };
    }

    let entry = json!({"protocol": packet.protocol, "port": packet.port});
    let remedy = Remedy::set(advice, cluster, &ports.child("-"), entry);
    let note = Finding::OtherPorts { ports: rule.ports.iter().map(port_text).collect() };
    Advice { note: Some(note), field: ports, other: None, remedy }
}

/// `TCP 80`
fn port_text(port: &NetworkPolicyPort) -> String {
    let protocol = port.protocol.as_deref().unwrap_or("TCP");
    match &port.port {
        Some(IntOrString::Int(number)) => format!("{protocol} {number}"),
        Some(IntOrString::String(name)) => format!("{protocol} {name}"),
        None => protocol.to_owned(),
    }
}
