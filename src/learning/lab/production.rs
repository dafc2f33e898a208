//! What happens to any application in production, tried on each of its workloads.

use std::sync::Arc;

use podlab_cluster::{Cluster, is_system_namespace};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Failure, Plan, Survey, built_in};
use podlab_scenario::visitors;
pub use podlab_scenario::visitors::RATE;

use crate::account::Account;
use crate::experiment::{Experiment, ExperimentError};

/// A rollout, a deleted Pod, a drain and a dead node.
pub const FAILURES: [&str; 4] = ["rollout", "sigterm", "drain", "node-down"];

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
/// it answers them.
#[must_use]
pub fn with_visitors(cluster: &Cluster, service: Option<&ObjectKey>) -> Cluster {
    let mut copy = cluster.clone();
    if let Some(service) = service.filter(|_| cluster.loads().is_empty()) {
        visitors::send_to(&mut copy, std::slice::from_ref(service));
    }
    copy
}
