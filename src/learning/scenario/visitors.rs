//! The visitors that podlab sends to an application which has none of its own.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, Sort, SortedSet};
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, Object, ObjectKey};
use podlab_network::{LoadSource, LoadSpec};

use crate::failure::{DATABASE_PORTS, Survey, is_of_application};

/// Requests per second to each Service.
pub const RATE: u32 = 10;
/// No more Services of an experiment get visitors, since each makes it slower.
const SERVICES_MAX: usize = 5;
/// No more paths of an Ingress are tried at one Service.
const ROUTES_MAX: usize = 3;
/// Nor more of its ports.
const PORTS_MAX: usize = 3;
/// Longer than a request may take.
const WARM_UP: SimDuration = SimDuration::from_secs(5);

/// A path of an Ingress, and the Service to which it leads.
struct Route {
    service: ObjectKey,
    path: String,
}

/// Sends visitors to the first Services that are not the cluster's own and that answer them.
pub(crate) fn send_to_application(cluster: &mut Cluster) {
    let (mut services, entrances) = (own_services(cluster), entrances(cluster));
    services.stable_sort_by_key(|it| !entrances.contains(it));
    send_to(cluster, &services, None);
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
    let routes = routes(cluster);
    let is_open = |it: Object| {
        matches!(it.to_value()["spec"]["type"].as_str(), Some("NodePort" | "LoadBalancer"))
    };

    let mut services = own_services(cluster);
    services.retain(|key| {
        routes.iter().any(|it| it.service == *key) || cluster.object(key).is_some_and(is_open)
    });
    services
}

fn routes(cluster: &Cluster) -> Vec<Route> {
    let mut routes = Vec::new();
    for ingress in cluster.objects(Kind::Ingress) {
        let spec = &ingress.to_value()["spec"];
        let rules = spec["rules"].as_array().into_iter().flatten();
        let paths = rules.filter_map(|rule| rule["http"]["paths"].as_array()).flatten();
        let backends = paths.map(|it| (&it["backend"], it["path"].as_str()));

        for (backend, path) in backends.chain([(&spec["defaultBackend"], None)]) {
            // Some controllers read a path as a pattern. Its literal beginning is worth a try.
            let path = path.and_then(|it| it.split(['(', '*', '[', '$']).next()).unwrap_or("/");
            routes.extend(backend["service"]["name"].as_str().map(|name| Route {
                service: ObjectKey::new(Kind::Service, ingress.namespace(), name),
                path: path.to_owned(),
            }));
        }
    }
    routes
}

/// Sends visitors to those of the Services that answer a request for one of these: `path`, a path of
/// their Ingress, `/`, the path of their readiness probe. If none does, the cluster stays as it is.
pub fn send_to(cluster: &mut Cluster, services: &[ObjectKey], path: Option<&str>) {
    let candidates = Vec::from_iter(services.iter().flat_map(|key| loads_on(cluster, key, path)));
    if candidates.is_empty() {
        return;
    }

    let mut trial = cluster.clone();
    let first = trial.loads().len();
    start(&mut trial, candidates);

    let tried = &trial.loads()[first..];
    let served = tried.iter().filter(|load| load.total().lost() == 0);
    let mut chosen = Vec::from_iter(served.map(|load| LoadSpec::clone(&load.spec)));
    chosen.dedup_by(|later, earlier| later.host == earlier.host);
    chosen.truncate(SERVICES_MAX);

    if chosen.len() == tried.len() {
        *cluster = trial;
    } else if !chosen.is_empty() {
        start(cluster, chosen);
    }
}

fn start(cluster: &mut Cluster, loads: Vec<LoadSpec>) {
    for spec in loads {
        let load = cluster.add_load(spec);
        cluster.submit(Input::StartLoad { load });
    }
    cluster.run_until(cluster.now() + WARM_UP);
}

/// One for each path and port that is worth trying. A Service without a ready Pod has none.
fn loads_on(cluster: &Cluster, key: &ObjectKey, path: Option<&str>) -> Vec<LoadSpec> {
    let survey = Survey::around(cluster, key);
    let ports = survey.first_with_service().and_then(|_| front_pages(cluster, key));

    let routes = routes(cluster);
    let routed = routes.iter().filter(|it| it.service == *key).map(|it| &*it.path).take(ROUTES_MAX);
    let mut seen = SortedSet::new();
    let paths = path.into_iter().chain(routed).chain(["/"]).chain(survey.readiness_path());
    let paths = paths.filter(|it| seen.insert(*it));
    let on_each_port = |path: &str| {
        Vec::from_iter(
            ports.iter().flatten().map(|it| LoadSpec { path: path.into(), ..it.clone() }),
        )
    };
    paths.flat_map(on_each_port).collect()
}

/// One load for each of the first ports of a Service.
fn front_pages(cluster: &Cluster, key: &ObjectKey) -> Option<Vec<LoadSpec>> {
    let object = cluster.object(key)?;
    let service = object.get::<Service>()?;
    // A stand-in would answer HTTP even on the port of a database.
    let ports = service.spec.as_ref()?.ports.iter().flatten();
    let ports = ports.filter(|it| !DATABASE_PORTS.contains(&it.port)).take(PORTS_MAX);

    // A master runs none of the Pods that the visitors call, and failures hit the leader first.
    let masters =
        cluster.control_plane_nodes().iter().filter(|it| cluster.node(&it.name).is_some());
    let master = masters.max_by_key(|it| !it.etcd.is_leader());
    let home = master.map(|it| &it.name).or(cluster.nodes().first().map(|it| &it.name))?;
    let load = |port| LoadSpec {
        name: service.metadata.shared_name(),
        host: format!("{}.{}", key.name, key.namespace).into(),
        port,
        rate: RATE,
        dns_cache: SimDuration::from_secs(30),
        stand: LoadSource::Node(Arc::clone(home)),
        ..LoadSpec::default()
    };
    Some(ports.filter_map(|it| it.port.try_into().ok()).map(load).collect())
}
