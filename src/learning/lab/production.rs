//! What happens to any application in production, tried on each of its workloads.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input, is_system_namespace};
use podlab_engine::SimDuration;
use podlab_model::core::Service;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_network::{LoadSource, LoadSpec};
use podlab_scenario::failure::{Failure, Plan, Survey, built_in};

use crate::account::Account;
use crate::experiment::{Experiment, ExperimentError};

/// A rollout, a deleted Pod, a drain and a dead node.
pub const FAILURES: [&str; 4] = ["rollout", "sigterm", "drain", "node-down"];
/// Requests per second to each Service.
pub const RATE: u32 = 10;
const WARM_UP: SimDuration = SimDuration::from_secs(5);

/// The Deployments and StatefulSets that are not the cluster's own.
#[must_use]
pub fn workloads(cluster: &Cluster) -> Vec<ObjectKey> {
    let all =
        [Kind::Deployment, Kind::StatefulSet].into_iter().flat_map(|kind| cluster.objects(kind));
    all.filter(|it| !is_system_namespace(it.namespace())).map(|it| it.key()).collect()
}

/// The account of each of [`FAILURES`] for one workload.
pub fn try_all(cluster: &Cluster, workload: &ObjectKey) -> [Result<Account, ExperimentError>; 4] {
    let survey = Survey::around(cluster, workload);
    let try_one = |failure: &Failure| {
        let plan = Plan::choices(failure, cluster, &survey, 1)?.swap_remove(0);
        let visited = with_visitors(cluster, plan.site.service_key().as_ref());
        Experiment::new(&visited, &Arc::new(plan)).finish()
    };
    FAILURES.map(|name| {
        try_one(built_in().iter().find(|it| it.name == name).expect("a test runs each"))
    })
}

/// A copy of a cluster. If it has no visitors, it gets some that call this Service, provided that
/// it answers a request for `/`.
#[must_use]
pub fn with_visitors(cluster: &Cluster, service: Option<&ObjectKey>) -> Cluster {
    let mut copy = cluster.clone();
    let service = service.filter(|_| cluster.loads().is_empty());
    let Some(spec) = service.and_then(|key| load_on(cluster, key)) else { return copy };

    let load = copy.add_load(spec);
    copy.submit(Input::StartLoad { load });
    copy.run_until(copy.now() + WARM_UP);
    if copy.loads()[load].total().lost() == 0 { copy } else { cluster.clone() }
}

fn load_on(cluster: &Cluster, key: &ObjectKey) -> Option<LoadSpec> {
    let object = cluster.object(key)?;
    let service = object.get::<Service>()?;
    let port = service.spec.as_ref()?.ports.as_ref()?.first()?.port;
    // A master runs none of the Pods that the visitors call.
    let master = cluster.control_plane_nodes().last().filter(|it| cluster.node(&it.name).is_some());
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
