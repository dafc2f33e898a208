//! What happens to any application in production, tried on each of its workloads.
//!
//! A [`Site`] is where a failure can strike: a Pod with its workload, Service, claim and node. A
//! [`Survey`] lists the sites of a cluster. The *entrances* of an application are the Services that
//! are reached from outside, such as those behind an Ingress.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::{Meta, ObjectKey};
use podlab_scenario::assumptions::visitors;
pub use podlab_scenario::assumptions::visitors::RATE;
use podlab_scenario::failure::{Failure, Plan, Site, Survey, Target, built_in, is_of_application};

use crate::account::{Account, HarmKind, Outcome};
use crate::alone::Alone;
use crate::recorder::{LASTING_KINDS, Recorder};
use crate::rehearsal::{INSTANTS, LabError, Rehearsal};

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
    let site = survey.first_with_service();
    let in_application =
        site.map_or_else(|| cluster.clone(), |it| with_visitors(cluster, it, path));

    let try_one = |failure: &Failure| {
        let plan = Arc::new(Plan::choices(failure, cluster, &survey, 1)?.swap_remove(0));
        if failure.target != Target::Node {
            return first_harmful(&in_application, &plan, None);
        }
        let mut copy = cluster.clone();
        let alone = Alone::arrange(&mut copy, &plan.site, path);
        first_harmful(&copy, &plan, alone.as_ref())
    };
    FAILURES.map(|name| {
        try_one(built_in().iter().find(|it| it.name == name).expect("a test runs each"))
    })
}

/// The first account with damage to the workload or its visitors, or else that of the last instant.
fn first_harmful(
    cluster: &Cluster,
    plan: &Arc<Plan>,
    alone: Option<&Alone>,
) -> Result<Account, LabError> {
    let mut rehearsal = Rehearsal::new(cluster, plan).patient();
    let mut later = INSTANTS[1..].iter();
    loop {
        let mut account = rehearsal.finish()?;
        if let Some(alone) = alone {
            alone.narrow(&mut account);
        }

        let is_harmful =
            account.outcome.damage().any(|it| it.object.is_none() || it.object == account.focus);
        match later.next() {
            Some(delay) if !is_harmful => rehearsal = Rehearsal::after(*delay, cluster, plan),
            _ => return Ok(account),
        }
    }
}

/// A copy of a cluster. If it has no visitors, it gets some: at the entrances of the application if
/// their requests reach the site, and else at the outermost Service from which they do.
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
    let at_site =
        visited(cluster, service.map(|it| visitors::front_of(cluster, &it)).as_slice(), path);
    if at_site.loads().is_empty() { at_entrances } else { at_site }
}

/// The same for a failure that is aimed at no workload. Without an entrance, it gets the visitors of
/// an experiment.
#[must_use]
pub fn with_all_visitors(cluster: &Cluster, path: Option<&str>) -> Cluster {
    if !cluster.loads().is_empty() {
        return cluster.clone();
    }
    let mut copy = visited(cluster, &visitors::entrances(cluster), path);
    if copy.loads().is_empty() {
        visitors::send_to_application(&mut copy, path);
    }
    copy
}

/// The same for the node of a workload. Its neighbours fail with it, so their visitors come too.
#[must_use]
pub fn with_visitors_of_node(cluster: &Cluster, site: &Site, path: Option<&str>) -> Cluster {
    let mut copy = with_all_visitors(cluster, path);
    if cluster.loads().is_empty()
        && let Some((workload, service)) = site.focus().zip(site.service_key())
        && Recorder::new(&copy).unreached(&copy).contains(&workload)
    {
        let front = visitors::front_of(cluster, &service);
        let mut loads = copy.loads().iter();
        if !loads.any(|it| visitors::service_of(&copy, &it.spec).as_ref() == Some(&front)) {
            visitors::send_to(&mut copy, &[front], path);
        }
    }
    copy
}

/// The same failure of the same node, with the protections of the workload that it has hit hardest.
/// `None` if that is the plan's own.
#[must_use]
pub fn for_worst_hit(
    failure: &Failure,
    cluster: &Cluster,
    plan: &Plan,
    outcome: &Outcome,
) -> Option<Plan> {
    let outages = outcome.harms.iter().filter(|it| matches!(it.kind, HarmKind::NoReadyPod { .. }));
    let worst = outages.max_by_key(|it| it.kind.seconds())?;
    if worst.kind.seconds()? <= outcome.seconds_without_target * 2 {
        return None;
    }
    let survey = Survey::around(cluster, worst.object.as_ref()?);
    Plan::choices(failure, cluster, &survey, 1).ok()?.into_iter().find(|it| it.is_like(plan))
}

/// Whether a Service of the application answers a request for this path.
#[must_use]
pub fn answers(cluster: &Cluster, path: &str) -> bool {
    visitors::own_services(cluster).chunks(1).any(|service| {
        visited(cluster, service, Some(path))
            .loads()
            .iter()
            .any(|it| *it.spec.path == *path && it.total().lost() == 0)
    })
}

fn visited(cluster: &Cluster, services: &[ObjectKey], path: Option<&str>) -> Cluster {
    let mut copy = cluster.clone();
    visitors::send_to(&mut copy, services, path);
    copy
}
