//! What happens to any application in production, tried on each of its workloads.
//!
//! A [`Site`] is where a failure can strike: a Pod with its workload, Service, claim and node. A
//! [`Survey`] lists the sites of a cluster. The *entrances* of an application are the Services that
//! are reached from outside, such as those behind an Ingress.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::{Meta, ObjectKey};
use podlab_scenario::failure::{Failure, Plan, Site, Survey, built_in, is_of_application};
use podlab_scenario::visitors;
pub use podlab_scenario::visitors::RATE;

use crate::account::Account;
use crate::recorder::{LASTING_KINDS, Recorder};
use crate::rehearsal::{LabError, Rehearsal};

/// A rollout, a deleted Pod, a drain and a dead node.
pub const FAILURES: [&str; 4] = ["rollout", "sigterm", "drain", "node-down"];

/// The workloads that are meant to keep running, and are not the cluster's own.
#[must_use]
pub fn workloads(cluster: &Cluster) -> Vec<ObjectKey> {
    let all = LASTING_KINDS.into_iter().flat_map(|kind| cluster.objects(kind));
    all.filter(|it| {
        is_of_application(it)
            && it.meta().controller().is_none_or(|owner| owner.kind != "Deployment")
    })
    .map(|it| it.key())
    .collect()
}

/// The account of each of [`FAILURES`] for one workload. Visitors ask for `path` if it answers them.
pub fn try_all(
    cluster: &Cluster,
    workload: &ObjectKey,
    path: Option<&str>,
) -> [Result<Account, LabError>; 4] {
    let survey = Survey::around(cluster, workload);
    let visited = survey.first_with_service().map(|site| with_visitors(cluster, site, path));
    let try_one = |failure: &Failure| {
        let plan = Plan::choices(failure, cluster, &survey, 1)?.swap_remove(0);
        Rehearsal::new(visited.as_ref().unwrap_or(cluster), &Arc::new(plan)).patient().finish()
    };
    FAILURES.map(|name| {
        try_one(built_in().iter().find(|it| it.name == name).expect("a test runs each"))
    })
}

/// A copy of a cluster. If it has no visitors, it gets some: at the entrances of the application if
/// their requests reach the site, and else at the site's own Service.
#[must_use]
pub fn with_visitors(cluster: &Cluster, site: &Site, path: Option<&str>) -> Cluster {
    let service = site.service_key();
    // Nobody calls a workload without a Service, and what its neighbours lose says nothing about it.
    let is_never_called = site.focus().is_some() && service.is_none();
    if !cluster.loads().is_empty() || is_never_called {
        return cluster.clone();
    }

    let at_entrances = visited(cluster, &visitors::entrances(cluster), path);
    let is_unreached = |it| Recorder::new(&at_entrances).unreached(&at_entrances).contains(&it);
    if !at_entrances.loads().is_empty() && !site.focus().is_some_and(is_unreached) {
        return at_entrances;
    }
    let at_site = visited(cluster, service.as_slice(), path);
    if at_site.loads().is_empty() { at_entrances } else { at_site }
}

/// Whether a Service of the application answers a request for this path.
#[must_use]
pub fn answers(cluster: &Cluster, path: &str) -> bool {
    visitors::own_services(cluster).chunks(1).any(|service| {
        visited(cluster, service, Some(path)).loads().iter().any(|it| *it.spec.path == *path)
    })
}

fn visited(cluster: &Cluster, services: &[ObjectKey], path: Option<&str>) -> Cluster {
    let mut copy = cluster.clone();
    visitors::send_to(&mut copy, services, path);
    copy
}
