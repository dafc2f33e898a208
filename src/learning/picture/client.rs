//! The clients that send requests, how these end, and which object each client calls.

use std::sync::Arc;

use serde::Serialize;

use podlab_engine::SimTime;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Resource};
use podlab_network::{Load, LoadSource, LoadSpec, Outcome};

use crate::flows::Flow;
use crate::mark::Id;
use crate::obstacle::{self, Obstacle};
use crate::source::Source;

/// How far back the beginning of a loss is looked for.
const LOSS_SECONDS_MAX: usize = 3_600;

#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Client {
    pub name: Arc<str>,
    /// The Pod that it runs in, if any.
    pub pod: Option<Arc<str>>,
    pub host: Arc<str>,
    pub port: u16,
    pub path: Arc<str>,
    /// The requests that it sends each second.
    pub rate: u32,
    pub traffic: Traffic,
    /// Since when it has lost requests in every second.
    pub losing_since: Option<SimTime>,
    /// What stops its requests before they reach a Pod.
    pub obstacle: Option<Obstacle>,
    /// The figures in `traffic` are rounded up, so their ratio is not exact.
    #[serde(skip)]
    pub(crate) flow: Flow,
}

/// Requests a second, over the last two.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Traffic {
    pub answered: u64,
    pub lost: u64,
    /// How the last lost one has ended.
    pub loss: Option<Loss>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Loss {
    /// An answer with a status of 400 or above, which is named if it is certain.
    ErrorStatus(Option<u16>),
    NoName,
    Refused,
    Reset,
    TimedOut,
    /// A NetworkPolicy has dropped it.
    Denied,
    Untrusted,
    /// An error response, only because of a call that podlab has assumed.
    AssumedCall,
}

impl Client {
    /// Its share of failed requests, applied to the rate that it was given. Measured rates flicker around that.
    #[must_use]
    pub fn lost_per_second(&self) -> u64 {
        self.flow.lost_of(self.rate.into())
    }
}

impl From<Flow> for Traffic {
    fn from(flow: Flow) -> Self {
        let loss = flow.failure.and_then(|outcome| match outcome {
            Outcome::Ok => None,
            Outcome::Wrong => Some(Loss::ErrorStatus(None)),
            Outcome::NoName => Some(Loss::NoName),
            Outcome::Refused => Some(Loss::Refused),
            Outcome::Reset => Some(Loss::Reset),
            Outcome::TimedOut => Some(Loss::TimedOut),
            Outcome::Denied => Some(Loss::Denied),
            Outcome::Untrusted => Some(Loss::Untrusted),
            Outcome::AssumedCall => Some(Loss::AssumedCall),
        });
        Self { answered: flow.answered_per_second(), lost: flow.lost_per_second(), loss }
    }
}

impl Traffic {
    pub fn add(&mut self, other: Self) {
        self.answered += other.answered;
        self.lost += other.lost;
        self.loss = self.loss.or(other.loss);
    }

    #[must_use]
    pub fn total(self) -> u64 {
        self.answered + self.lost
    }

    /// How they end, if none is answered.
    #[must_use]
    pub fn total_loss(self) -> Option<Loss> {
        self.loss.filter(|_| self.answered == 0)
    }
}

/// What the address of a client stands for.
#[derive(PartialEq)]
enum Callee {
    Service(Id),
    /// The name is that of a Service, unless an Ingress or a route has it.
    MissingService(Id),
    Unknown,
}

/// The clients that no row of the picture has taken yet.
pub(crate) struct Calls(Vec<(Client, Callee)>);

impl Calls {
    pub(crate) fn new(source: &Source<'_>) -> Self {
        let loads = source.cluster.loads().iter().enumerate();
        let call =
            |(index, load): (usize, &Load)| (client(source, index), callee(source, &load.spec));
        Self(loads.filter(|(_, load)| load.spec.rate > 0).map(call).collect())
    }

    /// The Services of a namespace that are called, whether they exist or not.
    pub(crate) fn services_in(&self, namespace: &str) -> Vec<Id> {
        let ids = self.0.iter().filter_map(|(_, callee)| match callee {
            Callee::Service(id) | Callee::MissingService(id) => Some(id),
            Callee::Unknown => None,
        });
        ids.filter(|id| *id.namespace == *namespace).cloned().collect()
    }

    pub(crate) fn take_for_service(&mut self, service: &Id) -> Vec<Client> {
        self.take(|_, callee| {
            matches!(callee, Callee::Service(id) | Callee::MissingService(id) if id == service)
        })
    }

    /// Takes the clients of a host name or an address that no Service has as its name.
    pub(crate) fn take_for_host(&mut self, is_served: impl Fn(&str) -> bool) -> Vec<Client> {
        self.take(|client, callee| !matches!(callee, Callee::Service(_)) && is_served(&client.host))
    }

    fn take(&mut self, is_wanted: impl Fn(&Client, &Callee) -> bool) -> Vec<Client> {
        let taken = self.0.extract_if(.., |(client, callee)| is_wanted(client, callee));
        taken.map(|(client, _)| client).collect()
    }

    pub(crate) fn add_strays(&mut self, clients: Vec<Client>) {
        self.0.extend(clients.into_iter().map(|client| (client, Callee::Unknown)));
    }

    pub(crate) fn into_strays(self) -> Vec<Client> {
        self.0.into_iter().map(|(client, _)| client).collect()
    }
}

/// `index` is that of its load.
fn client(source: &Source<'_>, index: usize) -> Client {
    let load = &source.cluster.loads()[index];
    let spec = &load.spec;
    let mut traffic = Traffic::from(source.flows.by_load[index]);
    if traffic.total_loss() == Some(Loss::ErrorStatus(None)) {
        traffic.loss = Some(Loss::ErrorStatus(obstacle::error_status(source.cluster, spec)));
    }

    // The last seconds may have no loss yet, while their requests wait to time out.
    let seconds = load.seconds().rev().take(if traffic.lost > 0 { LOSS_SECONDS_MAX } else { 0 });
    let losing = seconds.skip_while(|(_, it)| it.lost() == 0).take_while(|(_, it)| it.lost() > 0);

    Client {
        name: Arc::clone(&spec.name),
        pod: match &spec.stand {
            LoadSource::Pod(_, name) => Some(Arc::clone(name)),
            LoadSource::Node(_) | LoadSource::Outside => None,
        },
        host: Arc::clone(&spec.host),
        port: spec.port,
        path: Arc::clone(&spec.path),
        rate: spec.rate,
        traffic,
        losing_since: losing.last().map(|(second, _)| SimTime::from_secs(second)),
        obstacle: source.obstacles[index].clone(),
        flow: source.flows.by_load[index],
    }
}

fn callee(source: &Source<'_>, load: &LoadSpec) -> Callee {
    if load.host.parse::<std::net::IpAddr>().is_ok() {
        let mut services = (source.list)(Kind::Service).iter();
        let found = services
            .find(|it| Service::of(it).is_some_and(|it| has_address(it, &load.host, load.port)));
        return found.map_or(Callee::Unknown, |service| Callee::Service(Id::of(service)));
    }
    if load.stand == LoadSource::Outside
        && load.route.as_ref().is_none_or(|route| route.ingress.is_some())
    {
        return Callee::Unknown;
    }

    let own = match &load.stand {
        LoadSource::Pod(namespace, _) => namespace,
        _ => &load.namespace,
    };
    let host = load.host.trim_end_matches('.').trim_end_matches(".cluster.local");
    let labels: Vec<&str> = host.trim_end_matches(".svc").split('.').collect();
    // The name of a headless Service may have that of a Pod in front.
    let candidates = match labels[..] {
        [name] => vec![(&**own, name)],
        [first, second] => vec![(second, first), (&**own, second)],
        [_, name, namespace] => vec![(namespace, name)],
        _ => Vec::new(),
    };

    let ids =
        candidates.into_iter().map(|(namespace, name)| Id::new(Kind::Service, namespace, name));
    let mut ids = ids.filter(|id| source.find(Kind::Namespace, "", &id.namespace).is_some());
    match ids.clone().find(|id| source.find(Kind::Service, &id.namespace, &id.name).is_some()) {
        Some(id) => Callee::Service(id),
        None => ids.next().map_or(Callee::Unknown, Callee::MissingService),
    }
}

/// Whether a client calls the cluster IP, the load balancer or a node port of a Service.
pub(crate) fn has_address(service: &Service, host: &str, called: u16) -> bool {
    let Some(spec) = &service.spec else { return false };
    let is_controller = crate::source::is_system(service.metadata.namespace());

    // Behind the address of an ingress controller, the Ingress is what matters.
    spec.cluster_ip.as_deref() == Some(host)
        || !is_controller && crate::service::external_address(service) == Some(host)
        || spec.ports.iter().flatten().any(|port| port.node_port == Some(called.into()))
}
