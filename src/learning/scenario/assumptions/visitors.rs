//! The clients that podlab sends to an application which has none of its own.
//!
//! The manifests decide where they go: to every path of an Ingress, and to the other Services that
//! no workload calls. A client stays whether or not its requests succeed.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input, open_entrance, stand_ins};
use podlab_engine::{SimDuration, Sort, SortedSet};
use podlab_model::core::{Service, ServicePort};
use podlab_model::networking::NetworkPolicyIngressRule;
use podlab_model::resources::pod_limits;
use podlab_model::{Kind, Object, ObjectKey, Pod};
use podlab_network::{LoadRoute, LoadSpec, LoadStats, Outcome};

use super::routes::{self, Route};
use crate::failure::{
    DATABASE_PORTS, Survey, is_database, is_of_application, policies_of, selects,
};

/// Requests per second of each client.
pub const RATE: u32 = 10;
/// For Pods whose CPU limit is below [`LOW_CPU_MILLIS`], and in an application with many routes.
const LOW_RATE: u32 = 2;
const LOW_CPU_MILLIS: i64 = 50;
/// No more clients get the full rate, and no more go to Services directly, since each one makes the
/// simulation slower.
const SERVICES_MAX: usize = 5;
const ROUTES_MAX: usize = 50;
/// No more ports of one Service are asked for a page.
const PORTS_MAX: usize = 3;
/// SMTP, SQL Server, MQTT, ZooKeeper, NATS, AMQP, Cassandra, Kafka and memcached.
const OTHER_PROTOCOL_PORTS: [i32; 12] =
    [25, 1433, 1883, 2181, 4222, 5672, 9042, 9092, 9093, 29092, 29093, 11211];

/// Longer than a request may take.
const WARM_UP: SimDuration = SimDuration::from_secs(5);
const CONTROLLER_SERVICES: [(&str, &str); 2] = [
    ("ingress-nginx", "ingress-nginx-controller"),
    ("haproxy-controller", "haproxy-kubernetes-ingress"),
];

/// A client, and the Service at which its requests enter the cluster.
#[derive(Clone)]
struct Visit {
    load: LoadSpec,
    entrance: ObjectKey,
}

/// Sends clients to the Ingress paths, to the Services that are open to the outside, and to those
/// that nobody calls. In a larger application, they also come to the Services that lead to the
/// `targets` of its failures.
pub fn send_to_application(cluster: &mut Cluster, targets: &[&str], path: Option<&str>) {
    let entrances = entrances(cluster);
    let conducts = stand_ins::assumed(cluster).into_iter().flatten();
    let callees = conducts.flat_map(|conduct| conduct.calls.iter().chain(&conduct.skipped));
    let called = SortedSet::from_iter(
        callees.map(|callee| ObjectKey::new(Kind::Service, &*callee.namespace, &*callee.service)),
    );

    let mut services = own_services(cluster);
    services.retain(|key| {
        entrances.contains(key) || !called.contains(key) && !is_isolated(cluster, key)
    });
    services.stable_sort_by_key(|key| !entrances.contains(key));
    send(cluster, &routes::all(cluster), &services, path);
    send_to_targets(cluster, targets, path);
}

/// Adds clients for the Services that lead to these targets, if the application has had no room for them.
pub fn send_to_targets(cluster: &mut Cluster, targets: &[&str], path: Option<&str>) {
    if cluster.loads().len() < SERVICES_MAX {
        return;
    }

    // A target that does not exist yet needs no visitors, and its entry reports a wrong name.
    let surveys = targets.iter().filter_map(|target| Survey::named(cluster, Some(target)).ok());
    let hit = surveys.filter_map(|survey| survey.first_with_service()?.service_key());
    let mut fronts = SortedSet::from_iter(hit.map(|service| front_of(cluster, &service)));
    for route in cluster.loads().iter().filter_map(|load| load.spec.route.as_ref()) {
        fronts.remove(&route.service);
    }
    send_to(cluster, &Vec::from_iter(fronts), path);
}

/// The Service at which a request has to begin, if the stand-ins' calls are to take it to this one.
fn front_of(cluster: &Cluster, service: &ObjectKey) -> ObjectKey {
    let mut conducts = stand_ins::assumed(cluster).into_iter().flatten();
    let caller = conducts.find(|conduct| {
        conduct
            .calls
            .iter()
            .any(|it| it.service == service.name && it.namespace == service.namespace)
    });
    let outer = caller.and_then(|caller| {
        let members = super::members(cluster);
        let member = members
            .iter()
            .find(|it| it.key.name == caller.workload && it.key.namespace == caller.namespace)?;
        cluster.objects(Kind::Service).into_iter().find(|it| selects(it, &member.pods[0]))
    });

    // Calls have no circles.
    outer.map_or_else(|| service.clone(), |it| front_of(cluster, &it.key()))
}

/// Those that are not the cluster's own.
#[must_use]
pub fn own_services(cluster: &Cluster) -> Vec<ObjectKey> {
    let services = cluster.objects(Kind::Service).into_iter();
    services.filter(is_of_application).map(|it| it.key()).collect()
}

/// Where users come in: the Services behind an Ingress, and those with a port on the nodes.
#[must_use]
pub fn entrances(cluster: &Cluster) -> Vec<ObjectKey> {
    let routes = routes::all(cluster);
    let is_open = |service: Object| {
        matches!(service.to_value()["spec"]["type"].as_str(), Some("NodePort" | "LoadBalancer"))
    };

    let mut services = own_services(cluster);
    services.retain(|key| {
        routes.iter().any(|route| route.service == *key) || cluster.object(key).is_some_and(is_open)
    });
    services
}

/// Sends clients to these Services only. They ask for `path` if there is one.
pub fn send_to(cluster: &mut Cluster, services: &[ObjectKey], path: Option<&str>) {
    let mut routes = routes::all(cluster);
    routes.retain(|route| services.contains(&route.service));
    let reachable = services
        .iter()
        .filter(|key| !is_isolated(cluster, key) || entrances(cluster).contains(key));
    let reachable = Vec::from_iter(reachable.cloned());
    send(cluster, &routes, &reachable, path);
}

fn send(cluster: &mut Cluster, routes: &[Route], services: &[ObjectKey], path: Option<&str>) {
    let mut seen = SortedSet::new();
    let routed = routes.iter().filter_map(|route| through_ingress(cluster, route, path));
    let distinct =
        routed.filter(|visit| seen.insert((visit.load.host.clone(), visit.load.path.clone())));
    let mut visits = Vec::from_iter(distinct.take(ROUTES_MAX));

    // A NetworkPolicy may well admit only the controller of a guarded Ingress.
    let has_route = |key: &ObjectKey| routes.iter().any(|route| route.service == *key);
    let is_visited = |key: &ObjectKey| visits.iter().any(|visit| visit.service() == key);
    let others = services
        .iter()
        .filter(|key| !(is_visited(key) || has_route(key) && is_isolated(cluster, key)));
    let direct = with_a_page(
        cluster,
        others.flat_map(|key| straight_to(cluster, key, routes, path)).collect(),
    );

    let room = SERVICES_MAX.saturating_sub(visits.len());
    let open = entrances(cluster);
    let (needed, optional): (Vec<_>, Vec<_>) =
        direct.into_iter().partition(|visit| open.contains(visit.service()));
    let room = room.saturating_sub(needed.len());
    visits.extend(needed.into_iter().take(SERVICES_MAX));
    visits.extend(optional.into_iter().take(room));

    for visit in visits.iter_mut().skip(SERVICES_MAX) {
        visit.load.rate = LOW_RATE;
    }
    start(cluster, &visits);
}

/// No manifest says which port of a Service speaks HTTP, or which pages its program has. So this
/// asks in a copy, and keeps the first page of each Service. If there is none because the requests
/// do not arrive, it keeps the first visit.
fn with_a_page(cluster: &Cluster, visits: Vec<Visit>) -> Vec<Visit> {
    let mut trial = cluster.clone();
    start(&mut trial, &visits);
    let results = trial.loads()[cluster.loads().len()..].iter().map(|load| load.total());
    let mut tried = Vec::from_iter(visits.into_iter().zip(results));

    let has_page =
        |counts: &LoadStats| counts.of(Outcome::Ok) + counts.of(Outcome::AssumedCall) > 0;
    let is_answered =
        |counts: &LoadStats| counts.of(Outcome::Wrong) + counts.of(Outcome::Reset) > 0;
    let answering = tried.iter().filter(|(_, counts)| is_answered(counts));
    let answering = SortedSet::from_iter(answering.map(|(visit, _)| visit.service().clone()));
    tried.retain(|(visit, counts)| has_page(counts) || !answering.contains(visit.service()));
    tried.stable_sort_by_key(|(_, counts)| !has_page(counts));

    let mut seen = SortedSet::new();
    tried
        .into_iter()
        .map(|(visit, _)| visit)
        .filter(|visit| seen.insert(visit.service().clone()))
        .collect()
}

fn start(cluster: &mut Cluster, visits: &[Visit]) {
    for Visit { load, entrance } in visits {
        open_entrance(cluster, &load.host, entrance.clone());
        let load = cluster
            .add_load(LoadSpec { name: free_name(cluster, &load.name).into(), ..load.clone() });
        cluster.submit(Input::StartLoad { load });
    }
    if !visits.is_empty() {
        cluster.run_until(cluster.now() + WARM_UP);
    }
}

/// `web`, and then `web-2`.
fn free_name(cluster: &Cluster, name: &str) -> String {
    let mut names =
        std::iter::once(name.to_owned()).chain((2..).map(|number| format!("{name}-{number}")));
    names
        .find(|name| cluster.loads().iter().all(|load| *load.spec.name != **name))
        .expect("numbers do not end")
}

/// `None` if the route is not for such a client, or the cluster has no Ingress controller.
fn through_ingress(cluster: &Cluster, route: &Route, path: Option<&str>) -> Option<Visit> {
    let address = |object: &Object| {
        object.to_value()["status"]["loadBalancer"]["ingress"][0]["ip"].as_str().map(str::to_owned)
    };
    let is_controller = |service: &Object| match address(&route.ingress) {
        Some(own) => address(service) == Some(own),
        // An Ingress for a controller that podlab does not have is no fault of the manifests.
        None if route.is_for_other_controller() => false,
        None => CONTROLLER_SERVICES.contains(&(service.namespace(), service.name())),
    };
    let controller = cluster
        .objects(Kind::Service)
        .into_iter()
        .find(is_controller)
        .filter(|_| route.is_public())?;

    let host = route.host.clone().or_else(|| address(&controller))?.into();
    let (is_secure, path) = (route.is_secure(), path.filter(|path| path.starts_with(&route.path)));
    let load = LoadSpec {
        host,
        is_secure,
        route: Some(LoadRoute {
            service: route.service.clone(),
            ingress: Some(route.ingress.key()),
        }),
        ..load_on(
            cluster,
            &route.service,
            if is_secure { 443 } else { 80 },
            path.unwrap_or(&route.path),
        )
    };
    Some(Visit { load, entrance: controller.key() })
}

/// One for each path and port that may have a page.
fn straight_to(
    cluster: &Cluster,
    key: &ObjectKey,
    routes: &[Route],
    path: Option<&str>,
) -> Vec<Visit> {
    let Some(object) = cluster.object(key) else { return Vec::new() };
    let spec = object.get::<Service>().and_then(|service| service.spec.as_ref());
    let Some(spec) = spec.filter(|spec| spec.selector.is_some()) else { return Vec::new() };
    if pods_behind(cluster, key).iter().any(|pod| is_database(pod))
        && spec.ports.iter().flatten().count() < 2
    {
        return Vec::new();
    }

    // A stand-in would answer HTTP even on the port of a database.
    let may_speak_http = |port: &&ServicePort| {
        port.protocol.as_deref() == Some("TCP")
            && !DATABASE_PORTS.contains(&port.port)
            && !OTHER_PROTOCOL_PORTS.contains(&port.port)
    };
    let ports = spec.ports.iter().flatten().filter(may_speak_http).take(PORTS_MAX);
    let ports = Vec::from_iter(ports.filter_map(|port| u16::try_from(port.port).ok()));

    let survey = Survey::around(cluster, key);
    let routed = routes.iter().find(|route| route.service == *key).map(|route| &*route.path);
    let paths = path.into_iter().chain(routed).chain(["/"]).chain(survey.readiness_path());

    let (mut seen, mut visits) = (SortedSet::new(), Vec::new());
    for path in paths.filter(|path| seen.insert(*path)) {
        visits.extend(
            ports.iter().map(|port| Visit {
                load: load_on(cluster, key, *port, path),
                entrance: key.clone(),
            }),
        );
    }
    visits
}

fn load_on(cluster: &Cluster, service: &ObjectKey, port: u16, path: &str) -> LoadSpec {
    let is_limited = |pod: &Pod| (1..LOW_CPU_MILLIS).contains(&pod_limits(&pod.spec).milli_cpu);
    LoadSpec {
        name: service.name.clone(),
        namespace: service.namespace.clone(),
        host: format!("{}.{}", service.name, service.namespace).into(),
        port,
        path: path.into(),
        rate: if pods_behind(cluster, service).iter().any(|pod| is_limited(pod)) {
            LOW_RATE
        } else {
            RATE
        },
        route: Some(LoadRoute { service: service.clone(), ingress: None }),
        ..LoadSpec::default()
    }
}

fn pods_behind(cluster: &Cluster, key: &ObjectKey) -> Vec<Arc<Pod>> {
    let (service, mut pods) = (cluster.object(key), cluster.all::<Pod>());
    pods.retain(|pod| service.as_ref().is_some_and(|service| selects(service, pod)));
    pods
}

/// Whether a NetworkPolicy says who may call a Service's Pods.
fn is_isolated(cluster: &Cluster, key: &ObjectKey) -> bool {
    let is_closed = |pod: &Arc<Pod>| {
        let policies = policies_of(cluster, pod);
        let specs = policies.iter().filter_map(|policy| policy.spec.as_ref());
        let inbound = Vec::from_iter(
            specs.filter(|spec| spec.policy_types.iter().flatten().any(|kind| kind == "Ingress")),
        );
        let mut rules = inbound.iter().flat_map(|spec| spec.ingress.iter().flatten());
        !inbound.is_empty() && !rules.any(admits_anybody)
    };
    pods_behind(cluster, key).iter().any(is_closed)
}

fn admits_anybody(rule: &NetworkPolicyIngressRule) -> bool {
    let peers = rule.from.as_deref().unwrap_or_default();
    peers.is_empty()
        || peers
            .iter()
            .filter_map(|peer| peer.ip_block.as_ref())
            .any(|block| block.cidr == "0.0.0.0/0")
}

impl Visit {
    fn service(&self) -> &ObjectKey {
        &self.load.route.as_ref().expect("podlab's clients have a route").service
    }
}
