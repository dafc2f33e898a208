//! What stands in the way of a client that loses requests. The network is asked what it would do
//! with the next one, and only a certain answer is kept.

use std::net::SocketAddr;
use std::sync::Arc;

use serde::Serialize;

use podlab_cluster::Cluster;
use podlab_cluster::trace::{LookupFailure, PathEnd, Prober, Source as Sender, visitor};
use podlab_machine::cri::HttpRequest;
use podlab_model::Kind;
use podlab_network::{Denial, LoadSource, LoadSpec, Outcome, RoutingDecision, UpstreamError};

use crate::gate::Direction;
use crate::mark::Id;

const DNS_PORT: u16 = 53;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Obstacle {
    Policy(Blockade),
    Lookup(LookupFault),
}

/// No rule of the policies that isolate a Pod allows the connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Blockade {
    pub pod: Id,
    pub direction: Direction,
    pub policies: Vec<Id>,
    /// Whether it is the query to DNS that is dropped.
    pub is_lookup: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum LookupFault {
    NoSuchName,
    NoAnswer,
    ServerFailure,
    /// The answer comes after the client has given up.
    TooSlow,
}

impl Obstacle {
    /// `outcome` is how the last lost request has ended.
    pub(crate) fn of(cluster: &Cluster, load: &LoadSpec, outcome: Outcome) -> Option<Self> {
        if !matches!(outcome, Outcome::NoName | Outcome::TimedOut | Outcome::Denied) {
            return None;
        }

        let client = prober(cluster, load)?;
        let fault = match client.resolve(&load.host) {
            Ok(resolved) if resolved.took >= load.timeout => LookupFault::TooSlow,
            Ok(resolved) => {
                let to = SocketAddr::new(resolved.addresses[0], load.port);
                return blockade(&client, "TCP", to).map(Self::Policy);
            }
            // A client outside does not ask the cluster's DNS.
            Err(_) if client.dns().is_none() => return None,
            Err(LookupFailure::Denied(denial)) => {
                return Blockade::of(&denial, true).map(Self::Policy);
            }
            Err(LookupFailure::Silent(server)) => {
                match blockade(&client, "UDP", SocketAddr::new(server, DNS_PORT)) {
                    Some(it) => return Some(Self::Policy(Blockade { is_lookup: true, ..it })),
                    None => LookupFault::NoAnswer,
                }
            }
            Err(LookupFailure::NoSuchName) => LookupFault::NoSuchName,
            Err(LookupFailure::ServerFailure { .. }) => LookupFault::ServerFailure,
        };
        Some(Self::Lookup(fault))
    }
}

fn prober<'a>(cluster: &'a Cluster, load: &LoadSpec) -> Option<Prober<'a>> {
    let sender = match &load.stand {
        LoadSource::Node(node) => Sender::Node(Arc::clone(node)),
        LoadSource::Pod(namespace, pod) => Sender::Pod(Arc::clone(namespace), Arc::clone(pod)),
        LoadSource::Outside => {
            return visitor(cluster, load).or_else(|| cluster.prober(&Sender::Outside));
        }
    };
    Some(cluster.prober(&sender)?.in_namespace(&load.namespace))
}

fn blockade(client: &Prober<'_>, protocol: &'static str, to: SocketAddr) -> Option<Blockade> {
    client.paths(protocol, to).iter().find_map(|path| match &path.end {
        PathEnd::Denied(denial) => Blockade::of(denial, false),
        _ => None,
    })
}

impl Blockade {
    fn of(denial: &Denial, is_lookup: bool) -> Option<Self> {
        let id = |kind, path: &str| path.split_once('/').map(|it| Id::new(kind, it.0, it.1));
        let policies = denial.policies.iter().map(|path| id(Kind::NetworkPolicy, path));
        Some(Self {
            pod: id(Kind::Pod, &denial.pod)?,
            direction: denial.direction.into(),
            policies: policies.collect::<Option<_>>()?,
            is_lookup,
        })
    }
}

/// The error with which an ingress controller answers all requests of a client. A client does not
/// keep the status, and that of an application cannot be known without asking it.
pub(crate) fn error_status(cluster: &Cluster, load: &LoadSpec) -> Option<u16> {
    let client = prober(cluster, load)?;
    let addresses = client.resolve(&load.host).ok()?.addresses;
    let paths = addresses.iter().flat_map(|it| client.paths("TCP", (*it, load.port).into()));

    let mut statuses = paths.map(|path| status_at(cluster, load, &client, &path.end));
    let first = statuses.next()??;
    (first >= 400 && statuses.all(|status| status == Some(first))).then_some(first)
}

fn status_at(
    cluster: &Cluster,
    load: &LoadSpec,
    client: &Prober<'_>,
    end: &PathEnd,
) -> Option<u16> {
    let PathEnd::Arrives(node, to) = *end else { return None };
    let balancer = cluster.balancer_at(node, to)?;
    let request = HttpRequest {
        headers: vec![("Host".to_owned(), load.host.to_string())],
        tls: load.is_secure.then(|| Arc::clone(&load.host)),
        from: client.ip(),
        ..HttpRequest::get(to.port(), &load.path)
    };
    if balancer.matched(&request).is_some_and(|matched| matched.is_split) {
        return None;
    }

    let upstream = match balancer.route(&request, 0) {
        RoutingDecision::Respond { response, .. } => return Some(response.status),
        RoutingDecision::Forward(upstream) => upstream,
    };
    let pod = &cluster.sandbox_at(node, to)?.config;
    let controller =
        cluster.prober(&Sender::Pod(Arc::clone(&pod.namespace), Arc::clone(&pod.name)))?;
    let mut onward = upstream.endpoints.iter().flat_map(|it| controller.paths("TCP", *it));
    let all_refuse = onward.all(|path| match path.end {
        PathEnd::Refused => true,
        PathEnd::Arrives(node, to) => {
            cluster.sandbox_at(node, to).is_some_and(|it| it.listeners.get(&to.port()).is_none())
        }
        _ => false,
    });
    all_refuse.then(|| balancer.error_response(UpstreamError::Refused).status)
}
