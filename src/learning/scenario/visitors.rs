//! The visitors that podlab sends to an application which has none of its own.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input, is_system_namespace};
use podlab_engine::SimDuration;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_network::{LoadSource, LoadSpec};

use crate::failure::Survey;

/// Requests per second to each Service.
pub const RATE: u32 = 10;
/// No more Services of an experiment get visitors, since each makes it slower.
const SERVICES_MAX: usize = 5;
/// Longer than a request may take.
const WARM_UP: SimDuration = SimDuration::from_secs(5);

/// Sends visitors to the first Services that are not the cluster's own and that answer them.
pub(crate) fn send_to_application(cluster: &mut Cluster) {
    let services = cluster.objects(Kind::Service).into_iter().map(|it| it.key());
    let own = Vec::from_iter(services.filter(|it| !is_system_namespace(&it.namespace)));
    send_to(cluster, &own);
}

/// Sends visitors to those of the Services that answer a request for `/`, or else for the path of
/// their readiness probe. If none does, the cluster stays as it is.
pub fn send_to(cluster: &mut Cluster, services: &[ObjectKey]) {
    let candidates = Vec::from_iter(services.iter().flat_map(|key| loads_on(cluster, key)));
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

/// One for each path that is worth trying. A Service without a ready Pod has none.
fn loads_on(cluster: &Cluster, key: &ObjectKey) -> Vec<LoadSpec> {
    let survey = Survey::around(cluster, key);
    let Some(load) = survey.first_service().and_then(|_| front_page(cluster, key)) else {
        return Vec::new();
    };

    let probed = survey.readiness_path().filter(|path| *path != "/");
    let other = probed.map(|path| LoadSpec { path: path.into(), ..load.clone() });
    [load].into_iter().chain(other).collect()
}

fn front_page(cluster: &Cluster, key: &ObjectKey) -> Option<LoadSpec> {
    let object = cluster.object(key)?;
    let service = object.get::<Service>()?;
    let port = service.spec.as_ref()?.ports.as_ref()?.first()?.port;

    // A master runs none of the Pods that the visitors call, and failures hit the leader first.
    let masters =
        cluster.control_plane_nodes().iter().filter(|it| cluster.node(&it.name).is_some());
    let master = masters.max_by_key(|it| !it.etcd.is_leader());
    let home = master.map(|it| &it.name).or(cluster.nodes().first().map(|it| &it.name))?;
    Some(LoadSpec {
        name: service.metadata.shared_name(),
        host: format!("{}.{}", key.name, key.namespace).into(),
        port: port.try_into().ok()?,
        rate: RATE,
        dns_cache: SimDuration::from_secs(30),
        stand: LoadSource::Node(Arc::clone(home)),
        ..LoadSpec::default()
    })
}
