//! A Service, and its links to the Pods that get its requests.

use serde::Serialize;

use podlab_explain::{Backend, PortState, service_backends};
use podlab_model::discovery::EndpointSlice;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Object, core};

use crate::client::{Client, Loss, Traffic};
use crate::mark::{Id, Mark};
use crate::pod::PodCard;
use crate::source::Source;
use crate::workload::Workload;

/// The name of the Service of the cluster's DNS, and the label `k8s-app` of its Pods.
pub(crate) const DNS_NAME: &str = "kube-dns";
const SERVICE_NAME_LABEL: &str = "kubernetes.io/service-name";

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Service {
    pub id: Id,
    pub exposure: Exposure,
    /// The ports that clients can call.
    pub ports: Vec<u16>,
    /// As `key=value`.
    pub selector: Vec<String>,
    /// The workloads of its group whose Pods it picks, or would pick if they had any.
    pub picked: Vec<Id>,
    /// Those that call it directly, and not through an Ingress or a route.
    pub clients: Vec<Client>,
    pub traffic: Traffic,
    /// One for each Pod that has a card and gets requests.
    pub links: Vec<Link>,
    /// Why it leads to no Pod.
    pub gap: Option<Gap>,
    /// While it loses requests: the number of its endpoints whose Pods no longer exist.
    pub stale_endpoints: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Exposure {
    ClusterIp,
    Headless,
    NodePort(i32),
    /// With its address, once it has one.
    LoadBalancer(Option<String>),
    ExternalName(String),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Gap {
    /// It is called, and does not exist.
    Missing,
    PicksNoPod,
    NoneReady,
    /// One of the last two, in a picture that shows only symptoms.
    NoEndpoints,
    /// Its clients call this port, which it does not have.
    NoPort(u16),
}

#[derive(Clone, Debug, Serialize)]
pub struct Link {
    pub pod: Id,
    pub lane: Option<usize>,
    /// The port of the Pod to which requests are sent.
    pub port: Option<u16>,
    pub state: LinkState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum LinkState {
    Open,
    /// No process listens on the port.
    Closed,
    /// The process listens only on 127.0.0.1.
    Loopback,
    /// The Pod has no port with the name that the Service asks for.
    UnknownPortName,
    /// All requests that are sent to the Pod end like this.
    Lost(Loss),
    Veiled,
}

impl LinkState {
    #[must_use]
    pub fn is_wrong_port(self) -> bool {
        matches!(self, Self::Closed | Self::Loopback | Self::UnknownPortName)
    }

    #[must_use]
    pub fn is_broken(self) -> bool {
        !matches!(self, Self::Open | Self::Veiled)
    }
}

impl Service {
    /// Whether Pods look names up through it.
    #[must_use]
    pub fn is_dns(&self) -> bool {
        self.id == dns_id()
    }

    #[must_use]
    pub fn has_wrong_port(&self) -> bool {
        self.links.iter().any(|link| link.state.is_wrong_port())
    }

    #[must_use]
    pub fn is_well(&self) -> bool {
        self.gap.is_none()
            && self.traffic.lost == 0
            && !self.links.iter().any(|link| link.state.is_broken())
    }

    /// A Service as its clients see it, before it is [connected](Self::connect).
    pub(crate) fn missing(id: Id, clients: Vec<Client>, mut traffic: Traffic) -> Self {
        clients.iter().for_each(|client| traffic.add(client.traffic));
        Self {
            id,
            exposure: Exposure::ClusterIp,
            ports: Vec::new(),
            selector: Vec::new(),
            picked: Vec::new(),
            clients,
            traffic,
            links: Vec::new(),
            gap: Some(Gap::Missing),
            stale_endpoints: 0,
        }
    }

    /// Adds what its object says. `pods` are those of `workloads` that it picks, or samples of them.
    pub(crate) fn connect(
        &mut self,
        source: &Source<'_>,
        object: &core::Service,
        workloads: &[Workload],
        pods: &[Object],
    ) {
        let Some(spec) = &object.spec else { return };
        let ports = spec.ports.as_deref().unwrap_or_default();
        let backends = service_backends(source.cluster, object, pods);

        self.exposure = exposure(object, spec);
        self.ports = ports.iter().filter_map(|port| u16::try_from(port.port).ok()).collect();
        self.selector =
            backends.selector.iter().map(|(key, value)| format!("{key}={value}")).collect();

        // The link is that of the port which is called, or else of the first for TCP.
        let called = self.clients.first().map(|client| client.port);
        let is_called = |port: &core::ServicePort| {
            called.is_some_and(|it| [Some(port.port), port.node_port].contains(&Some(it.into())))
        };
        let is_tcp =
            |port: &core::ServicePort| port.protocol.as_deref().is_none_or(|it| it == "TCP");
        let port = ports.iter().position(is_called).or(ports.iter().position(is_tcp));

        // A headless Service passes nothing on, so its clients may call any port.
        let forwards = !matches!(self.exposure, Exposure::Headless | Exposure::ExternalName(_));
        let port = port.filter(|_| forwards);

        let cards = || workloads.iter().flat_map(|workload| &workload.pods);
        for backend in &backends.pods {
            let card = cards().find(|card| *card.id == backend.pod);
            self.links.extend(card.and_then(|card| self.link(backend, card, port)));
        }

        let picked = || workloads.iter().filter(|it| self.picked.contains(&it.id));
        let has_counted_pods = picked().any(|it| !it.has_all_cards() && it.spread.all.well > 0);
        // Nodes that are cut off from the API server keep their rules, and their Pods answer.
        let is_served_unseen =
            self.traffic.answered > 0 && picked().any(|it| it.mark == Mark::Unknown);
        let leads_on = !self.links.is_empty() || has_counted_pods || is_served_unseen;
        if self.traffic.lost > 0 && picked().all(Workload::has_all_cards) {
            self.stale_endpoints = stale_endpoints(source, &self.id);
        }

        self.gap = match called {
            Some(called) if forwards && !ports.iter().any(is_called) => Some(Gap::NoPort(called)),
            _ if self.selector.is_empty() || leads_on => None,
            _ if self.picked.is_empty() => Some(Gap::PicksNoPod),
            _ => Some(Gap::NoneReady),
        };
    }

    fn link(&self, backend: &Backend, card: &PodCard, port: Option<usize>) -> Option<Link> {
        // A Pod that has left the endpoints gets requests until every node knows of it.
        let traffic = if self.traffic.total() > 0 { card.traffic } else { Traffic::default() };
        let answers_unseen = card.mark == Mark::Unknown && traffic.answered > 0;
        if !backend.is_ready && traffic.total_loss().is_none() && !answers_unseen {
            return None;
        }

        let (port, state) = match port.map(|port| &backend.ports[port]) {
            None => (None, LinkState::Open),
            Some(PortState::Listening(port)) => (Some(*port), LinkState::Open),
            Some(PortState::NotListening(port, _)) => (Some(*port), LinkState::Closed),
            Some(PortState::LoopbackOnly(port)) => (Some(*port), LinkState::Loopback),
            Some(PortState::UnknownPortName(_)) => (None, LinkState::UnknownPortName),
        };
        // A Pod that is ending or out of reach does not listen, but its port is not to blame.
        let is_port_to_blame = state != LinkState::Open && card.mark == Mark::Ready;
        let state = match traffic.total_loss() {
            _ if is_port_to_blame && traffic.answered == 0 => state,
            Some(loss) => LinkState::Lost(loss),
            None => LinkState::Open,
        };
        Some(Link { pod: card.id.clone(), lane: card.lane, port, state })
    }
}

fn stale_endpoints(source: &Source<'_>, service: &Id) -> usize {
    let slices = source.all::<EndpointSlice>(&service.namespace);
    let own = slices.filter(|it| it.metadata.label(SERVICE_NAME_LABEL) == Some(&*service.name));
    let ready = own
        .flat_map(|slice| slice.endpoints.iter().flatten())
        .filter(|it| it.conditions.as_ref().and_then(|it| it.ready) != Some(false));

    // The cluster is asked, since a Pod that the user may not list is not missing.
    let names = ready.filter_map(|endpoint| endpoint.target_ref.as_ref()?.name.as_deref());
    let pods = names.map(|name| Id::new(Kind::Pod, &service.namespace, name));
    pods.filter(|pod| source.cluster.object(pod).is_none()).count()
}

fn exposure(service: &core::Service, spec: &core::ServiceSpec) -> Exposure {
    let node_port = spec.ports.iter().flatten().find_map(|port| port.node_port);
    match (spec.type_.as_deref(), node_port, &spec.external_name) {
        (Some("LoadBalancer"), ..) => {
            Exposure::LoadBalancer(external_address(service).map(str::to_owned))
        }
        (Some("NodePort"), Some(port), _) => Exposure::NodePort(port),
        (Some("ExternalName"), _, Some(name)) => Exposure::ExternalName(name.clone()),
        _ if spec.cluster_ip.as_deref() == Some("None") => Exposure::Headless,
        _ => Exposure::ClusterIp,
    }
}

pub(crate) fn external_address(service: &core::Service) -> Option<&str> {
    service.status.as_ref()?.load_balancer.as_ref()?.ingress.as_ref()?.first()?.ip.as_deref()
}

/// A Service without a selector picks nothing.
pub(crate) fn picks(service: &core::Service, labels: &Labels) -> bool {
    let selector = service.spec.as_ref().and_then(|spec| spec.selector.as_ref());
    selector.is_some_and(|selector| {
        !selector.is_empty() && selector.iter().all(|(key, value)| labels.get(key) == Some(value))
    })
}

pub(crate) fn dns_id() -> Id {
    Id::new(Kind::Service, "kube-system", DNS_NAME)
}

/// Whether it is the Service through which Pods reach the API server.
pub(crate) fn is_api(service: &Object) -> bool {
    service.name() == "kubernetes" && service.namespace() == "default"
}
