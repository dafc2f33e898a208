//! A small, slow reference model of reachability that shares no code with the simulated network. It
//! scans all Pods, Services and policies for every query.

use std::net::Ipv4Addr;

use podlab_engine::Sort;

#[derive(Clone, Debug)]
pub(super) struct ModelPod {
    pub(super) namespace: &'static str,
    pub(super) name: String,
    pub(super) labels: Vec<(&'static str, &'static str)>,
    pub(super) node: usize,
    pub(super) host_network: bool,
    pub(super) ip: Ipv4Addr,
}

/// The source of a connection.
#[derive(Clone, Debug)]
pub(super) enum Client {
    Pod(ModelPod),
    Node(usize),
    Outside,
}

/// How the client addresses the Service. `NodePort` holds the index of a node.
#[derive(Clone, Copy, Debug)]
pub(super) enum EntryPoint {
    ClusterIp,
    NodePort(usize),
    Balancer,
    External,
    Direct,
}

/// A Service; its endpoints are the Pods labelled `app: web`.
#[derive(Clone, Debug)]
pub(super) struct ModelService {
    pub(super) internal_local: bool,
    pub(super) external_local: bool,
    pub(super) has_endpoints: bool,
}

pub(super) type Labels = Option<(&'static str, &'static str)>;

/// One peer of a rule. `None` of labels selects everything.
#[derive(Clone, Debug)]
pub(super) enum Peer {
    Pods(Labels),
    Namespaces(Labels),
    Both(Labels, Labels),
    Block(String, Option<String>),
}

/// One port of a rule.
#[derive(Clone, Debug)]
pub(super) enum PolicyPort {
    Number(u16),
    Range(u16, u16),
    Name(&'static str),
    Udp(u16),
}

#[derive(Clone, Debug)]
pub(super) struct Rule {
    pub(super) peers: Vec<Peer>,
    pub(super) ports: Vec<PolicyPort>,
}

#[derive(Clone, Debug)]
pub(super) struct Policy {
    pub(super) namespace: &'static str,
    pub(super) pod_selector: Labels,
    /// `policyTypes` as (ingress, egress); `None` leaves it to API defaulting.
    pub(super) types: Option<(bool, bool)>,
    pub(super) ingress: Option<Vec<Rule>>,
    pub(super) egress: Option<Vec<Rule>>,
}

pub(super) struct Model {
    pub(super) pods: Vec<ModelPod>,
    /// Addresses of the nodes.
    pub(super) nodes: Vec<Ipv4Addr>,
    pub(super) policies: Vec<Policy>,
    /// IPVS does not distinguish a node's own traffic from external traffic.
    pub(super) is_ipvs: bool,
}

/// The port on which `web` listens, and its name.
pub(super) const PORT: u16 = 8080;
pub(super) const PORT_NAME: &str = "http";
pub(super) const EXTERNAL_IP: Ipv4Addr = Ipv4Addr::new(203, 0, 113, 7);

fn matches_labels(labels: &[(&'static str, &'static str)], wanted: Labels) -> bool {
    wanted.is_none_or(|one| labels.contains(&one))
}

/// The API server labels every namespace with its name.
fn matches_namespace(namespace: &'static str, wanted: Labels) -> bool {
    wanted.is_none_or(|(key, value)| key == "kubernetes.io/metadata.name" && value == namespace)
}

fn cidr_contains(block: &str, ip: Ipv4Addr) -> bool {
    let (base, bits) = block.split_once('/').unwrap();
    let bits: usize = bits.parse().unwrap();
    let digits =
        |ip: Ipv4Addr| ip.octets().iter().map(|octet| format!("{octet:08b}")).collect::<String>();
    digits(base.parse().unwrap())[..bits] == digits(ip)[..bits]
}

impl Model {
    /// Whether the connection succeeds, for every possible choice of endpoint.
    pub(super) fn outcomes(
        &self,
        client: &Client,
        entry_point: EntryPoint,
        service: &ModelService,
    ) -> Vec<bool> {
        let here = match client {
            Client::Pod(model_pod) => Some(model_pod.node),
            Client::Node(node) => Some(*node),
            Client::Outside => None,
        };
        let web = self.pods.iter().filter(|model_pod| model_pod.labels.contains(&("app", "web")));
        let web: Vec<&ModelPod> = web.filter(|_| service.has_endpoints).collect();
        let (proxy_node, only_local, masqueraded) = match (entry_point, here) {
            (EntryPoint::Direct, Some(_)) => {
                return web.iter().map(|one| self.allows(client, one, None)).collect();
            }
            // An external client can reach only node ports and load balancers.
            (EntryPoint::Direct | EntryPoint::ClusterIp, None) | (EntryPoint::External, None) => {
                return vec![false];
            }
            (EntryPoint::ClusterIp, Some(node)) => (node, service.internal_local, false),
            (EntryPoint::NodePort(node), Some(own)) if own == node => {
                (node, self.is_ipvs && service.external_local, !service.external_local)
            }
            (EntryPoint::NodePort(node), _) => {
                (node, service.external_local, !service.external_local)
            }
            (EntryPoint::Balancer | EntryPoint::External, Some(node)) => {
                (node, self.is_ipvs && service.external_local, !service.external_local)
            }
            (EntryPoint::Balancer, None) => {
                let first = (0..self.nodes.len()).find(|node| {
                    !service.external_local || web.iter().any(|one| one.node == *node)
                });
                let Some(node) = first else { return vec![false] };
                (node, service.external_local, !service.external_local)
            }
        };
        let chosen = web.into_iter().filter(|one| !only_local || one.node == proxy_node);
        let mut outcomes: Vec<bool> =
            chosen.map(|one| self.allows(client, one, masqueraded.then_some(proxy_node))).collect();
        outcomes.stable_sort();
        outcomes.dedup();
        if outcomes.is_empty() { vec![false] } else { outcomes }
    }

    /// Whether the client may reach the cluster DNS.
    pub(super) fn may_resolve(&self, client: &Client) -> bool {
        let Client::Pod(model_pod) = client else { return false };
        let dns = ModelPod {
            namespace: "kube-system",
            name: "dns".to_owned(),
            labels: vec![("k8s-app", "kube-dns")],
            node: usize::MAX,
            host_network: false,
            ip: Ipv4Addr::new(10, 96, 0, 10),
        };
        model_pod.host_network
            || self.policies_allow(model_pod, false, Some(&dns), dns.ip, 53, true)
    }

    fn allows(&self, client: &Client, to: &ModelPod, masqueraded_by: Option<usize>) -> bool {
        let (ip, pod, host) = match client {
            Client::Pod(model_pod) if !model_pod.host_network => {
                (model_pod.ip, Some(model_pod), None)
            }
            Client::Pod(model_pod) => (self.nodes[model_pod.node], None, Some(model_pod.node)),
            Client::Node(node) => (self.nodes[*node], None, Some(*node)),
            Client::Outside => (EXTERNAL_IP, None, None),
        };
        // A Pod can always reach itself.
        if pod.is_some_and(|own| own.ip == to.ip) {
            return true;
        }
        if let Some(own) = pod
            && !self.policies_allow(own, false, Some(to), to.ip, PORT, false)
        {
            return false;
        }
        // A kubelet must reach its own Pods.
        if host == Some(to.node) {
            return true;
        }
        match masqueraded_by.filter(|node| *node != to.node) {
            Some(node) => self.policies_allow(to, true, None, self.nodes[node], PORT, false),
            None => self.policies_allow(to, true, pod, ip, PORT, false),
        }
    }

    /// Whether the policies that select `own` allow traffic from or to the other end.
    fn policies_allow(
        &self,
        own: &ModelPod,
        is_ingress: bool,
        other: Option<&ModelPod>,
        ip: Ipv4Addr,
        port: u16,
        udp: bool,
    ) -> bool {
        let mut isolated = false;
        for policy in self.policies.iter().filter(|policy| {
            policy.namespace == own.namespace && matches_labels(&own.labels, policy.pod_selector)
        }) {
            let (ingress, egress) = policy
                .types
                .unwrap_or((true, policy.egress.as_ref().is_some_and(|rules| !rules.is_empty())));
            if !(if is_ingress { ingress } else { egress }) {
                continue;
            }
            isolated = true;
            let rules = if is_ingress { &policy.ingress } else { &policy.egress };
            for rule in rules.iter().flatten() {
                let rule_port = rule.ports.is_empty()
                    || rule.ports.iter().any(|rule_port| match rule_port {
                        PolicyPort::Number(number) => !udp && *number == port,
                        PolicyPort::Range(low, high) => !udp && *low <= port && port <= *high,
                        PolicyPort::Name(name) => !udp && *name == PORT_NAME && port == PORT,
                        PolicyPort::Udp(number) => udp && *number == port,
                    });
                let peer = rule.peers.is_empty()
                    || rule.peers.iter().any(|peer| match (peer, other) {
                        (Peer::Block(block, except), _) => {
                            cidr_contains(block, ip)
                                && !except.as_ref().is_some_and(|except| cidr_contains(except, ip))
                        }
                        (_, None) => false,
                        (Peer::Pods(labels), Some(other)) => {
                            other.namespace == own.namespace
                                && matches_labels(&other.labels, *labels)
                        }
                        (Peer::Namespaces(labels), Some(other)) => {
                            matches_namespace(other.namespace, *labels)
                        }
                        (Peer::Both(namespaces, pods), Some(other)) => {
                            matches_namespace(other.namespace, *namespaces)
                                && matches_labels(&other.labels, *pods)
                        }
                    });
                if rule_port && peer {
                    return true;
                }
            }
        }
        !isolated
    }
}
