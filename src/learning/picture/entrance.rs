//! An Ingress or an HTTPRoute: who calls it, and to which Service each of its paths leads.

use serde::Serialize;

use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::Service;
use podlab_model::gateway::{self, HttpRouteSpec};
use podlab_model::networking::{Ingress, IngressBackend};
use podlab_model::{Kind, Meta, Object, Pod, Resource, custom_kind};

use crate::client::{Calls, Client, Loss, Traffic};
use crate::mark::Id;
use crate::pod::PodCard;
use crate::service;
use crate::source::Source;

const ENTRANCES_MAX: usize = 8;
const CONTROLLERS_MAX: usize = 12;

#[derive(Clone, Debug, Serialize)]
pub struct Entrance {
    pub id: Id,
    pub clients: Vec<Client>,
    /// The Gateways that a route names.
    pub gateways: Vec<String>,
    pub acceptance: Acceptance,
    /// The address of an Ingress, once a controller has given it one.
    pub address: Option<String>,
    /// The Pods behind that address.
    pub controllers: Vec<PodCard>,
    pub routes: Vec<Route>,
}

/// What the Gateways of a route say to it. An Ingress counts as accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Acceptance {
    Accepted,
    /// None has accepted it, and no reason is known.
    Open,
    /// With the reason of the condition, such as `NotAllowedByListeners`.
    Refused(String),
}

#[derive(Clone, Debug, Serialize)]
pub struct Route {
    /// `None` for any host.
    pub host: Option<String>,
    pub path: String,
    pub service: Id,
    /// Its share of the requests in percent, if the path has several backends.
    pub share: Option<u32>,
    pub traffic: Traffic,
}

/// The HTTPRoutes of all namespaces.
pub(crate) fn http_routes(source: &Source<'_>) -> Vec<Object> {
    let name = format!("httproutes.{}", gateway::GROUP);
    let definition = source.get::<CustomResourceDefinition>("", &name);
    let kind = definition.and_then(|it| custom_kind::kinds_of(it).first().copied());
    kind.map_or_else(Vec::new, |kind| source.cluster.visible_objects(kind))
}

pub(crate) fn all(source: &Source<'_>, namespace: &str, http_routes: &[Object]) -> Vec<Entrance> {
    let ingresses = source.all::<Ingress>(namespace).map(|ingress| of_ingress(source, ingress));
    let routes = http_routes.iter().filter(|route| route.namespace() == namespace).map(of_route);
    ingresses.chain(routes).take(ENTRANCES_MAX).collect()
}

/// Gives each client of a known host to the accepted entrance with the longest path for it, in
/// whichever namespace that is. Returns those for which there is none.
pub(crate) fn admit(mut entrances: Vec<&mut Entrance>, calls: &mut Calls) -> Vec<Client> {
    let serves = |entrance: &Entrance, host: &str| entrance.routes.iter().any(|it| it.serves(host));
    let mut strays = Vec::new();
    for client in calls.take_for_host(|host| entrances.iter().any(|it| serves(it, host))) {
        let open = entrances.iter_mut().rev().filter(|it| it.acceptance == Acceptance::Accepted);
        let matching = open.filter_map(|it| Some((longest_match(&it.routes, &client)?, it)));
        let Some((_, entrance)) = matching.max_by_key(|(length, _)| *length) else {
            strays.push(client);
            continue;
        };

        // These fail before any path is looked at.
        if !matches!(client.traffic.total_loss(), Some(Loss::NoName | Loss::Untrusted)) {
            add_traffic(&mut entrance.routes, &client);
        }
        entrance.clients.push(client);
    }
    strays
}

impl Route {
    fn serves(&self, host: &str) -> bool {
        self.host.as_deref().is_none_or(|own| match own.strip_prefix('*') {
            Some(domain) => host.ends_with(domain),
            None => own == host,
        })
    }
}

fn match_length(route: &Route, client: &Client) -> Option<usize> {
    (route.serves(&client.host) && client.path.starts_with(&route.path)).then_some(route.path.len())
}

fn longest_match(routes: &[Route], client: &Client) -> Option<usize> {
    routes.iter().filter_map(|route| match_length(route, client)).max()
}

/// The longest path wins, and its backends share the requests.
fn add_traffic(routes: &mut [Route], client: &Client) {
    let Some(longest) = longest_match(routes, client) else { return };
    for route in routes.iter_mut().filter(|it| match_length(it, client) == Some(longest)) {
        let part = |rate: u64| (rate * u64::from(route.share.unwrap_or(100))).div_ceil(100);
        let Traffic { answered, lost, loss } = client.traffic;
        let loss = loss.filter(|_| part(lost) > 0);
        route.traffic.add(Traffic { answered: part(answered), lost: part(lost), loss });
    }
}

fn of_ingress(source: &Source<'_>, ingress: &Ingress) -> Entrance {
    let namespace = ingress.metadata.namespace();
    let route = |host: Option<&String>, path: Option<&str>, backend: &IngressBackend| {
        Some(Route {
            host: host.cloned(),
            path: path.unwrap_or("/").to_owned(),
            service: Id::new(Kind::Service, namespace, &backend.service.as_ref()?.name),
            share: None,
            traffic: Traffic::default(),
        })
    };

    let mut routes = Vec::new();
    for rule in ingress.spec.iter().flat_map(|spec| spec.rules.iter().flatten()) {
        let paths = rule.http.iter().flat_map(|http| &http.paths);
        routes.extend(
            paths.filter_map(|it| route(rule.host.as_ref(), it.path.as_deref(), &it.backend)),
        );
    }
    let fallback = ingress.spec.as_ref().and_then(|spec| spec.default_backend.as_ref());
    routes.extend(fallback.and_then(|backend| route(None, Some(""), backend)));

    let balancer = ingress.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    let address = balancer.and_then(|it| it.ingress.as_ref()?.first()?.ip.clone());
    Entrance {
        id: Id::new(Kind::Ingress, namespace, ingress.metadata.name()),
        clients: Vec::new(),
        gateways: Vec::new(),
        acceptance: Acceptance::Accepted,
        controllers: address.as_ref().map_or_else(Vec::new, |it| pods_behind(source, it)),
        address,
        routes,
    }
}

fn pods_behind(source: &Source<'_>, address: &str) -> Vec<PodCard> {
    let mut services = (source.list)(Kind::Service).iter().filter_map(Service::of);
    let Some(found) = services.find(|it| service::external_address(it) == Some(address)) else {
        return Vec::new();
    };
    let pods = source.all::<Pod>(found.metadata.namespace());
    let picked = pods.filter(|pod| service::picks(found, pod.metadata.label_map()));
    picked.take(CONTROLLERS_MAX).map(|pod| PodCard::of(source, pod)).collect()
}

fn of_route(object: &Object) -> Entrance {
    let spec: HttpRouteSpec = gateway::spec(object);
    let mut hosts: Vec<Option<String>> = spec.hostnames.into_iter().map(Some).collect();
    if hosts.is_empty() {
        hosts.push(None);
    }

    let mut routes = Vec::new();
    for rule in &spec.rules {
        let path = rule.matches.iter().find_map(|it| it.path.as_ref()).map_or("/", |it| &it.value);
        let weights: u64 = rule.backend_refs.iter().map(|backend| u64::from(backend.weight)).sum();
        for backend in &rule.backend_refs {
            let namespace = backend.to.namespace.as_deref().unwrap_or(object.namespace());
            let share = (u64::from(backend.weight) * 100 / weights.max(1)) as u32;
            routes.extend(hosts.iter().map(|host| Route {
                host: host.clone(),
                path: path.to_owned(),
                service: Id::new(Kind::Service, namespace, &backend.to.name),
                share: (rule.backend_refs.len() > 1).then_some(share),
                traffic: Traffic::default(),
            }));
        }
    }

    Entrance {
        id: Id::of(object),
        clients: Vec::new(),
        gateways: spec.parent_refs.into_iter().map(|parent| parent.name).collect(),
        acceptance: acceptance(object),
        address: None,
        controllers: Vec::new(),
        routes,
    }
}

fn acceptance(route: &Object) -> Acceptance {
    let Object::Custom(route) = route else { return Acceptance::Open };
    let parents = route.get_path("status.parents").and_then(|it| it.as_array());
    let conditions = parents.into_iter().flatten().filter_map(|it| it["conditions"].as_array());
    let mut verdicts = conditions.flatten().filter(|it| it["type"] == "Accepted");

    if verdicts.clone().any(|it| it["status"] == "True") {
        return Acceptance::Accepted;
    }
    let reason = verdicts.find_map(|it| it["reason"].as_str());
    reason.map_or(Acceptance::Open, |reason| Acceptance::Refused(reason.to_owned()))
}
