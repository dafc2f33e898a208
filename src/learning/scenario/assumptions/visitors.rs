//! The visitors that podlab sends to an application which has none of its own. They come from
//! outside: through the controller of an Ingress if that works, and else to the Service itself.

use podlab_cluster::{Cluster, Entrance, Input, open_entrance, stand_ins};
use podlab_engine::{SimDuration, Sort, SortedSet};
use podlab_model::core::Service;
use podlab_model::{Kind, Object, ObjectKey, Pod};
use podlab_network::{LoadSpec, Outcome};

use crate::failure::{DATABASE_PORTS, Survey, is_of_application, selects};

/// Requests per second to each Service.
pub const RATE: u32 = 10;
/// For a Service that cannot keep up with that, as under a tiny CPU limit.
const LOW_RATE: u32 = 2;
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
    ingress: Object,
    host: Option<String>,
}

/// Requests that are meant for one Service.
#[derive(Clone)]
struct Visit {
    service: ObjectKey,
    load: LoadSpec,
    entrance: Entrance,
}

/// How a visit has gone, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reception {
    Served,
    /// The Service is broken, which the visitors are there to show.
    Refused,
    /// It speaks no HTTP, has no such page, or is not meant to be reached.
    Useless,
}

/// Sends visitors to the first Services that are entrances, or that no stand-in calls. In a larger
/// application, they also come to the Services that lead to the `targets` of its failures.
pub fn send_to_application(cluster: &mut Cluster, targets: &[&str], path: Option<&str>) {
    let (mut services, entrances) = (own_services(cluster), entrances(cluster));
    let callees = stand_ins::assumed(cluster)
        .into_iter()
        .flatten()
        .flat_map(|it| it.calls.iter().chain(&it.unanswered));
    let called = SortedSet::from_iter(
        callees.map(|it| ObjectKey::new(Kind::Service, &*it.namespace, &*it.service)),
    );
    services.retain(|it| entrances.contains(it) || !called.contains(it));
    services.stable_sort_by_key(|it| !entrances.contains(it));
    send_to(cluster, &services, path);
    if cluster.loads().len() < SERVICES_MAX {
        return;
    }

    // A target that does not exist yet needs no visitors, and its entry reports a wrong name.
    let surveys = targets.iter().filter_map(|target| Survey::named(cluster, Some(target)).ok());
    let hit = surveys.filter_map(|survey| survey.first_with_service()?.service_key());
    let mut fronts = SortedSet::from_iter(hit.map(|service| front_of(cluster, &service)));
    for visited in cluster.loads().iter().filter_map(|load| service_of(cluster, &load.spec)) {
        fronts.remove(&visited);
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

/// The Ingress through which these visitors come. Several may share the host of one entrance.
#[must_use]
pub fn ingress_of(cluster: &Cluster, load: &LoadSpec) -> Option<ObjectKey> {
    let of_host = podlab_cluster::entrance_of(cluster, load)?.ingress.as_ref()?;
    let service = service_of(cluster, load)?;
    let leads_there = |route: &Route| {
        route.service == service && route.host.as_deref().is_none_or(|it| it == &*load.host)
    };
    let route = routes(cluster).into_iter().find(leads_there);
    Some(route.map_or_else(|| of_host.clone(), |it| it.ingress.key()))
}

fn routes(cluster: &Cluster) -> Vec<Route> {
    let mut routes = Vec::new();
    for ingress in cluster.objects(Kind::Ingress) {
        let spec = &ingress.to_value()["spec"];
        let rules = spec["rules"].as_array().into_iter().flatten();
        let backends = rules.flat_map(|rule| {
            let paths = rule["http"]["paths"].as_array().into_iter().flatten();
            paths.map(|it| (&it["backend"], it["path"].as_str(), rule["host"].as_str()))
        });

        for (backend, path, host) in backends.chain([(&spec["defaultBackend"], None, None)]) {
            // Some controllers read a path as a pattern. Its literal beginning is worth a try.
            let path = path.and_then(|it| it.split(['(', '*', '[', '$']).next()).unwrap_or("/");
            routes.extend(backend["service"]["name"].as_str().map(|name| Route {
                service: ObjectKey::new(Kind::Service, ingress.namespace(), name),
                path: path.to_owned(),
                ingress: ingress.clone(),
                host: host.map(|it| it.replace('*', "www")),
            }));
        }
    }
    routes
}

/// Sends visitors to those of the Services that answer a request for one of these: `path`, a path of
/// their Ingress, `/`, the path of their readiness probe. One that refuses them all gets some too.
pub fn send_to(cluster: &mut Cluster, services: &[ObjectKey], path: Option<&str>) {
    let routes = routes(cluster);
    let routed = services.iter().flat_map(|it| through_ingress(cluster, it, &routes, path));
    let mut chosen = best_of(cluster, routed.collect(), Reception::Served);

    for rate in [RATE, LOW_RATE] {
        let rest = services.iter().filter(|key| chosen.iter().all(|it| it.service != **key));
        let mut direct =
            Vec::from_iter(rest.flat_map(|it| straight_to(cluster, it, &routes, path)));
        for visit in &mut direct {
            visit.load.rate = rate;
        }
        chosen.extend(best_of(cluster, direct, Reception::Refused));
    }

    chosen.truncate(SERVICES_MAX);
    start(cluster, &chosen);
}

/// Tries the visits in a copy, and keeps the best for each Service unless it is worse than `worst`.
fn best_of(cluster: &Cluster, visits: Vec<Visit>, worst: Reception) -> Vec<Visit> {
    let mut trial = cluster.clone();
    start(&mut trial, &visits);

    let pods = trial.all::<Pod>();
    let reception = |index: usize, visit: &Visit| {
        // A controller may answer by itself, as with a redirect.
        let service = trial.object(&visit.service);
        let last = trial.recent_requests().filter(|it| it.load == index).last();
        let address = last.and_then(|it| it.endpoint).map(|it| it.to_string());
        let has_arrived = pods.iter().any(|pod| {
            address.as_deref() == Some(pod.ip())
                && service.as_ref().is_some_and(|it| selects(it, pod))
        });

        let counts = trial.loads()[index].total();
        if counts.lost() == 0 && has_arrived {
            Reception::Served
        } else if counts.lost() > 0 && counts.lost() == counts.of(Outcome::Refused) {
            Reception::Refused
        } else {
            Reception::Useless
        }
    };
    let tried = visits.into_iter().zip(cluster.loads().len()..);
    let mut tried = Vec::from_iter(tried.map(|(visit, index)| (reception(index, &visit), visit)));

    // A Service is not broken if it answers on another port, however uselessly.
    let answering = tried.iter().filter(|(it, _)| *it == Reception::Useless);
    let answering = SortedSet::from_iter(answering.map(|(_, it)| it.service.clone()));
    tried.retain(|(it, visit)| {
        *it == Reception::Served || *it <= worst && !answering.contains(&visit.service)
    });

    tried.stable_sort_by_key(|(reception, _)| *reception);
    let mut seen = SortedSet::new();
    tried.into_iter().map(|(_, visit)| visit).filter(|it| seen.insert(it.service.clone())).collect()
}

fn start(cluster: &mut Cluster, visits: &[Visit]) {
    for visit in visits {
        open_entrance(cluster, &visit.load.host, visit.entrance.clone());
        let load = cluster.add_load(visit.load.clone());
        cluster.submit(Input::StartLoad { load });
    }
    if !visits.is_empty() {
        cluster.run_until(cluster.now() + WARM_UP);
    }
}

/// One for each route to the Service that a controller has taken on.
fn through_ingress(
    cluster: &Cluster,
    key: &ObjectKey,
    routes: &[Route],
    path: Option<&str>,
) -> Vec<Visit> {
    let address = |it: &Object| {
        it.to_value()["status"]["loadBalancer"]["ingress"][0]["ip"].as_str().map(str::to_owned)
    };
    let visit = |route: &Route| {
        let own = address(&route.ingress)?;
        let controller = cluster
            .objects(Kind::Service)
            .into_iter()
            .find(|it| address(it).as_ref() == Some(&own))?;
        let host = route.host.clone().unwrap_or(own).into();
        Some(Visit {
            service: key.clone(),
            load: LoadSpec { host, ..load_on(key, 80, path.unwrap_or(&route.path)) },
            entrance: Entrance { service: controller.key(), ingress: Some(route.ingress.key()) },
        })
    };
    routes.iter().filter(|it| it.service == *key).take(ROUTES_MAX).filter_map(visit).collect()
}

/// One for each path and port that is worth trying.
fn straight_to(
    cluster: &Cluster,
    key: &ObjectKey,
    routes: &[Route],
    path: Option<&str>,
) -> Vec<Visit> {
    let Some(object) = cluster.object(key) else { return Vec::new() };
    let spec = object.get::<Service>().and_then(|it| it.spec.as_ref());
    let Some(spec) = spec.filter(|it| it.selector.is_some()) else { return Vec::new() };

    // A stand-in would answer HTTP even on the port of a database.
    let ports = spec.ports.iter().flatten().filter(|it| it.protocol.as_deref() == Some("TCP"));
    let ports = ports.filter(|it| !DATABASE_PORTS.contains(&it.port)).take(PORTS_MAX);

    let survey = Survey::around(cluster, key);
    let routed = routes.iter().filter(|it| it.service == *key).map(|it| &*it.path).take(ROUTES_MAX);
    let paths = path.into_iter().chain(routed).chain(["/"]).chain(survey.readiness_path());

    let (mut seen, mut visits) = (SortedSet::new(), Vec::new());
    for path in paths.filter(|it| seen.insert(*it)) {
        visits.extend(ports.clone().filter_map(|it| it.port.try_into().ok()).map(|port| Visit {
            service: key.clone(),
            load: load_on(key, port, path),
            entrance: Entrance { service: key.clone(), ingress: None },
        }));
    }
    visits
}

fn load_on(service: &ObjectKey, port: u16, path: &str) -> LoadSpec {
    LoadSpec {
        name: service.name.clone(),
        namespace: service.namespace.clone(),
        host: format!("{}.{}", service.name, service.namespace).into(),
        port,
        path: path.into(),
        rate: RATE,
        ..LoadSpec::default()
    }
}

/// The Service for which the requests of these visitors are meant. `None` for a scenario's own load.
#[must_use]
pub fn service_of(cluster: &Cluster, load: &LoadSpec) -> Option<ObjectKey> {
    podlab_cluster::entrance_of(cluster, load)?;
    Some(ObjectKey::new(Kind::Service, &*load.namespace, &*load.name))
}
