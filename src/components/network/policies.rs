//! The NetworkPolicy agent's cache of policies, Pods and Namespaces.
//!
//! One cache serves all nodes, like [`Network`](super::Network). The agent exists only if the
//! plugin enforces policies; otherwise they are stored but ignored.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_client::{Component, Ctx, Delta, Incoming, Informer};
use podlab_engine::SortedMap;
use podlab_model::core::Namespace;
use podlab_model::networking::NetworkPolicy;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Pod, Resource};

/// A Pod on the Pod network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub namespace: Arc<str>,
    pub name: Arc<str>,
    pub labels: Labels,
    uid: Arc<str>,
    /// Name, protocol and number of the ports of its containers.
    ports: Vec<(String, String, u16)>,
}

impl Peer {
    fn from_pod(pod: &Pod) -> Self {
        let containers =
            pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten());
        let ports = containers.flat_map(|container| container.ports.iter().flatten());
        // Only named ports are kept: a policy that gives a number needs nothing from the Pod.
        let ports = ports.filter_map(|port| {
            let protocol = port.protocol.clone().unwrap_or_else(|| "TCP".to_owned());
            Some((port.name.clone()?, protocol, u16::try_from(port.container_port).ok()?))
        });

        Self {
            namespace: pod.metadata.namespace().into(),
            name: pod.metadata.name().into(),
            labels: pod.metadata.label_map().clone(),
            uid: pod.metadata.uid().into(),
            ports: ports.collect(),
        }
    }

    /// A stand-in for a cluster DNS Pod. Source: kubeadm's CoreDNS Deployment.
    #[must_use]
    pub(super) fn dns() -> Self {
        let labels = [("k8s-app".to_owned(), "kube-dns".to_owned())];

        Self {
            namespace: "kube-system".into(),
            name: "coredns".into(),
            labels: labels.into(),
            uid: Arc::default(),
            ports: vec![("dns".into(), "UDP".into(), 53), ("dns-tcp".into(), "TCP".into(), 53)],
        }
    }

    /// Whether a port of this name and protocol has this number.
    #[must_use]
    pub(crate) fn has_port(&self, name: &str, protocol: &str, number: u16) -> bool {
        self.ports.iter().any(|(known, known_protocol, known_number)| {
            known == name && known_protocol == protocol && *known_number == number
        })
    }
}

/// What the agent needs to decide on a connection.
#[derive(Clone, Debug)]
pub struct Policies {
    policies: Informer,
    pods: Informer,
    namespaces: Informer,
    by_namespace: SortedMap<Arc<str>, SortedMap<Arc<str>, Arc<NetworkPolicy>>>,
    peers: SortedMap<IpAddr, Arc<Peer>>,
    /// The labels of each Namespace.
    labels: SortedMap<Arc<str>, Labels>,
}

impl Default for Policies {
    fn default() -> Self {
        Self {
            policies: Informer::new(0, Kind::NetworkPolicy),
            pods: Informer::new(1, Kind::Pod),
            namespaces: Informer::new(2, Kind::Namespace),
            by_namespace: SortedMap::new(),
            peers: SortedMap::new(),
            labels: SortedMap::new(),
        }
    }
}

impl Policies {
    /// The Pod with this address; `None` for host-network Pods.
    #[must_use]
    pub(crate) fn peer(&self, ip: IpAddr) -> Option<&Peer> {
        self.peers.get(&ip).map(|peer| &**peer)
    }

    /// The policies of a namespace, by name.
    pub(super) fn in_namespace(
        &self,
        namespace: &str,
    ) -> impl Iterator<Item = &Arc<NetworkPolicy>> {
        self.by_namespace.get(namespace).into_iter().flat_map(SortedMap::values)
    }

    pub(super) fn namespace_labels(&self, namespace: &str) -> Labels {
        self.labels.get(namespace).cloned().unwrap_or_default()
    }

    fn on_delta(&mut self, delta: &Delta) {
        let object = delta.object();
        if let Some(policy) = NetworkPolicy::of(object) {
            let known = self.by_namespace.entry(policy.metadata.namespace().into()).or_default();
            if delta.is_removal() {
                known.remove(policy.metadata.name());
            } else {
                known.insert(policy.metadata.name().into(), Arc::clone(policy));
            }
        } else if let Some(namespace) = Namespace::of(object) {
            let name: Arc<str> = namespace.metadata.name().into();
            if delta.is_removal() {
                self.labels.remove(&name);
            } else {
                self.labels.insert(name, namespace.metadata.label_map().clone());
            }
        } else if let Some(pod) = Pod::of(object) {
            if let Some(ip) =
                delta.old.as_ref().and_then(Pod::of).and_then(|old| pod_network_ip(old))
            {
                self.remove_peer(ip, pod.metadata.uid());
            }

            // The old address was removed above, as the Pod may have lost it or terminated.
            match pod_network_ip(pod) {
                Some(ip) if delta.is_removal() => self.remove_peer(ip, pod.metadata.uid()),
                Some(ip) => {
                    self.peers.insert(ip, Arc::new(Peer::from_pod(pod)));
                }
                None => {}
            }
        }
    }

    /// Checks the UID, because the address may already belong to another Pod.
    fn remove_peer(&mut self, ip: IpAddr, uid: &str) {
        if self.peers.get(&ip).is_some_and(|peer| *peer.uid == *uid) {
            self.peers.remove(&ip);
        }
    }

    /// Whether any NetworkPolicy exists. Without one, every connection is allowed.
    #[must_use]
    pub fn has_any(&self) -> bool {
        !self.by_namespace.is_empty() && self.by_namespace.values().any(|known| !known.is_empty())
    }
}

/// The IP of a Pod that is neither terminal nor on the host network.
fn pod_network_ip(pod: &Pod) -> Option<IpAddr> {
    let is_terminal = pod.is_terminal();
    let uses_host_network = pod.spec.host_network == Some(true);
    let ip: Option<IpAddr> = pod.status.pod_ip().and_then(|ip| ip.parse().ok());
    ip.filter(|ip| !is_terminal && !uses_host_network && *ip != IpAddr::V4(Ipv4Addr::UNSPECIFIED))
}

impl Component for Policies {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for informer in [&mut self.policies, &mut self.namespaces, &mut self.pods] {
            informer.start(ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let informers = [&mut self.policies, &mut self.namespaces, &mut self.pods];
        let Some(informer) = informers.into_iter().find(|informer| informer.expects(&incoming))
        else {
            return;
        };
        for delta in informer.handle(incoming, ctx) {
            self.on_delta(&delta);
        }
    }
}
