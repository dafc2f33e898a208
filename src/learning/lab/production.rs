//! What happens to any application in production, tried on each of its workloads.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::{Meta, ObjectKey};
use podlab_scenario::Scenario;
use podlab_scenario::assumptions::visitors;
pub use podlab_scenario::assumptions::visitors::RATE;
use podlab_scenario::failure::{Failure, Plan, Survey, Target, built_in, is_of_application};

use crate::account::{Account, HarmKind, Outcome};
use crate::alone::Alone;
use crate::comparison::Series;
use crate::experiment::Programme;
use crate::recorder::LASTING_KINDS;
use crate::trial::{LabError, Recipe};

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
    scenario: &Arc<Scenario>,
    cluster: &Cluster,
    workload: &ObjectKey,
    path: Option<&str>,
) -> [Result<Account, LabError>; 4] {
    let name = format!("{}/{workload}", workload.namespace);
    let in_application = with_visitors(cluster, Some(&name), path);

    let try_one = |failure: &Failure| {
        let survey = Survey::around(&in_application, workload);
        let plan = Arc::new(Plan::choices(failure, &in_application, &survey, 1)?.swap_remove(0));
        if failure.target != Target::Node {
            return first_harmful(scenario, &in_application, plan, None);
        }
        let mut copy = cluster.clone();
        let alone = Alone::arrange(&mut copy, &plan.site, path);
        first_harmful(scenario, &copy, plan, alone)
    };
    FAILURES.map(|name| {
        try_one(built_in().iter().find(|it| it.name == name).expect("a test runs each"))
    })
}

/// The first account with damage to the workload or its visitors, or else that of the last instant.
fn first_harmful(
    scenario: &Arc<Scenario>,
    cluster: &Cluster,
    plan: Arc<Plan>,
    alone: Option<Alone>,
) -> Result<Account, LabError> {
    let own_account = Arc::new(move |run: &Programme| {
        let mut account = run.only_account()?.clone();
        alone.iter().for_each(|alone| alone.narrow(&mut account));
        Ok::<_, LabError>(account)
    });
    let read = Arc::clone(&own_account);
    let is_harmless = move |run: &Programme| {
        read(run).is_ok_and(|account| {
            account
                .outcome
                .damage()
                .all(|harm| harm.object.is_some() && harm.object != account.focus)
        })
    };

    // Harm that comes late shows in the first trial, so the others can be brief.
    let recipe = Recipe::of_plan(scenario, plan, None);
    let first = recipe.start(cluster, SimDuration::ZERO)?.finish().programme;
    let series = Series::in_cluster(recipe.brief(SimDuration::ZERO), cluster);
    let mut series = series.until(move |run| !is_harmless(run)).after(first);
    own_account(series.finish_for_last()?)
}

/// A copy of a cluster. If it has no visitors, it gets those of an experiment with this target.
#[must_use]
pub fn with_visitors(cluster: &Cluster, target: Option<&str>, path: Option<&str>) -> Cluster {
    let mut copy = cluster.clone();
    if copy.loads().is_empty() {
        visitors::send_to_application(&mut copy, target.as_slice(), path);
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
        let mut copy = cluster.clone();
        visitors::send_to(&mut copy, service, Some(path));
        copy.loads().iter().any(|load| *load.spec.path == *path && load.total().lost() == 0)
    })
}
