//! What happens to any application in production, tried on each of its workloads.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_scenario::Scenario;
use podlab_scenario::assumptions::visitors;
pub use podlab_scenario::assumptions::visitors::RATE;
use podlab_scenario::failure::{Failure, Plan, Survey, Target, built_in, is_of_application};

use crate::account::{Account, Harm, HarmKind, Outcome};
use crate::alone::Alone;
use crate::comparison::{Comparison, Series};
use crate::experiment::Programme;
use crate::recorder::LASTING_KINDS;
use crate::recording::Fact;
use crate::trial::{LabError, Recipe, Trial};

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

/// What all tests of one application start from. Each setup is made once, by the first test that needs it.
pub struct Testbed {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    /// Visitors ask for it if it answers them.
    path: Option<String>,
    visited: OnceLock<Cluster>,
    /// The latest workload's. Its tests follow each other.
    aimed: Mutex<Option<(ObjectKey, Arc<OnceLock<Cluster>>)>>,
}

impl Testbed {
    #[must_use]
    pub fn new(scenario: &Arc<Scenario>, cluster: &Cluster, path: Option<&str>) -> Self {
        Self {
            scenario: Arc::clone(scenario),
            cluster: cluster.clone(),
            path: path.map(str::to_owned),
            visited: OnceLock::new(),
            aimed: Mutex::default(),
        }
    }

    /// # Errors
    /// When the failure cannot happen to the workload.
    pub fn test(&self, workload: &ObjectKey, failure: &str) -> Result<Test, LabError> {
        let path = self.path.as_deref();
        let setup = self.setup_for(workload);
        let in_application = setup.get_or_init(|| {
            let mut copy =
                self.visited.get_or_init(|| with_visitors(&self.cluster, None, path)).clone();
            if self.cluster.loads().is_empty() {
                visitors::send_to_targets(
                    &mut copy,
                    &[&format!("{}/{workload}", workload.namespace)],
                    path,
                );
            }
            copy
        });
        Test::new(&self.scenario, &self.cluster, in_application, workload, failure, path)
    }

    fn setup_for(&self, workload: &ObjectKey) -> Arc<OnceLock<Cluster>> {
        let mut aimed = self.aimed.lock().unwrap_or_else(PoisonError::into_inner);
        aimed.take_if(|(other, _)| other != workload);
        Arc::clone(&aimed.get_or_insert_with(|| (workload.clone(), Arc::default())).1)
    }
}

/// One of [`FAILURES`] on one workload, at several instants.
#[derive(Clone)]
pub struct Test {
    scenario: Arc<Scenario>,
    cluster: Cluster,
    pub plan: Arc<Plan>,
    alone: Option<Arc<Alone>>,
    stage: Stage,
}

#[derive(Clone)]
enum Stage {
    /// Harm that comes late shows in the first trial, so the others can be brief.
    First(Box<Trial>),
    Others(Box<Series>),
}

impl Test {
    /// `in_application` is `cluster` with the visitors for this workload.
    fn new(
        scenario: &Arc<Scenario>,
        cluster: &Cluster,
        in_application: &Cluster,
        workload: &ObjectKey,
        failure: &str,
        path: Option<&str>,
    ) -> Result<Self, LabError> {
        let failure = built_in().iter().find(|own| own.name == failure).expect("a test runs each");
        let survey = Survey::around(in_application, workload);
        let plan = Arc::new(Plan::choices(failure, in_application, &survey, 1)?.swap_remove(0));

        let is_of_node = failure.target == Target::Node;
        let mut cluster = if is_of_node { cluster } else { in_application }.clone();
        let alone = is_of_node
            .then(|| Alone::arrange(&mut cluster, &plan.site, path))
            .flatten()
            .map(Arc::new);
        let first = Recipe::of_plan(scenario, Arc::clone(&plan), None)
            .start(&cluster, SimDuration::ZERO)?;
        Ok(Self {
            scenario: Arc::clone(scenario),
            cluster,
            plan,
            alone,
            stage: Stage::First(Box::new(first)),
        })
    }

    /// Handles about this many steps of the simulation. At its end, it returns the first account with
    /// damage to the workload or its visitors, or else that of the last instant.
    ///
    /// # Errors
    /// When the failure did not happen.
    pub fn advance(&mut self, steps: u64) -> Result<Option<Account>, LabError> {
        match &mut self.stage {
            Stage::First(trial) => {
                trial.advance(steps);
                if trial.programme.is_over() {
                    let first = trial.programme.clone();
                    self.stage = Stage::Others(Box::new(self.series().after(first)));
                }
                Ok(None)
            }
            Stage::Others(series) => {
                series.advance(steps);
                if !series.is_over() {
                    return Ok(None);
                }
                own_account(series.finish_for_last()?, self.alone.as_deref()).map(Some)
            }
        }
    }

    /// # Errors
    /// When the failure did not happen.
    pub fn finish(mut self) -> Result<Account, LabError> {
        loop {
            if let Some(account) = self.advance(u64::MAX)? {
                return Ok(account);
            }
        }
    }

    fn series(&self) -> Series {
        let alone = self.alone.clone();
        let is_harmful = move |run: &Programme| {
            own_account(run, alone.as_deref())
                .ok()
                .is_none_or(|account| own_damage(&account).next().is_some())
        };
        let recipe = Recipe::of_plan(&self.scenario, Arc::clone(&self.plan), None);
        Series::in_cluster(recipe.brief(SimDuration::ZERO), &self.cluster).until(is_harmful)
    }

    /// The tests of the fixes for the account with which it has ended.
    #[must_use]
    pub fn comparison(&self, account: &Account) -> Comparison {
        // The trials count the harm to a failed node's other workloads too, so those need fixes as well.
        let whole = match &self.stage {
            Stage::Others(series) => {
                series.result().and_then(|runs| runs.ok()?.last()?.only_account().ok())
            }
            Stage::First(_) => None,
        };
        Comparison::new(
            Arc::clone(&self.scenario),
            &self.cluster,
            Arc::clone(&self.plan),
            whole.unwrap_or(account),
        )
    }
}

fn own_account(run: &Programme, alone: Option<&Alone>) -> Result<Account, LabError> {
    let mut account = run.only_account()?.clone();
    if let Some(alone) = alone {
        alone.narrow(&mut account);
    }
    Ok(account)
}

/// The damage to the workload of an account, and to its visitors.
pub fn own_damage(account: &Account) -> impl Iterator<Item = &Harm> {
    account.outcome.damage().filter(|harm| harm.object.is_none() || harm.object == account.focus)
}

/// Why a workload has not survived one of [`FAILURES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weakness {
    DataInPod,
    BudgetBlocks,
    StaysTerminating,
    NoNode,
    HookFails,
    IgnoresSignal,
    OneReplica,
    OneNode,
    DeadEndpoint,
    NoProbe,
    ExitsAtOnce,
}

impl Weakness {
    /// The gravest that the account shows. `None` without damage, and if it is none of these.
    #[must_use]
    pub fn of(plan: &Plan, account: &Account) -> Option<Self> {
        let has_harm =
            |is_it: fn(&HarmKind) -> bool| own_damage(account).any(|harm| is_it(&harm.kind));
        let own =
            || account.lines.iter().filter(|line| line.who.workload() == account.focus.as_ref());
        let has_fact = |is_it: fn(&Fact) -> bool| own().any(|line| is_it(&line.fact));

        let is_down = has_harm(|kind| matches!(kind, HarmKind::NoReadyPod { .. }));
        let is_losing = account.outcome.certainly_lost() > 0;
        let (lasts, is_killed) = (
            has_harm(|kind| *kind == HarmKind::Lasts),
            has_harm(|kind| matches!(kind, HarmKind::Killed { .. })),
        );
        let is_stateful = account.focus.as_ref().is_some_and(|key| key.kind == Kind::StatefulSet);
        let is_node_down = plan.failure.name == "node-down";
        let signs = [
            (
                Self::DataInPod,
                has_harm(|kind| *kind == HarmKind::DataLost)
                    && has_fact(|fact| matches!(fact, Fact::DataInPod { .. })),
            ),
            (
                Self::BudgetBlocks,
                has_harm(|kind| *kind == HarmKind::CommandFailed)
                    && has_fact(|fact| matches!(fact, Fact::BudgetBlocks { .. })),
            ),
            (
                Self::StaysTerminating,
                lasts && is_stateful && has_fact(|fact| matches!(fact, Fact::StaysTerminating {})),
            ),
            (Self::NoNode, lasts && has_fact(|fact| matches!(fact, Fact::Unschedulable { .. }))),
            (Self::OneReplica, is_down && plan.site.replicas() == Some(1)),
            (
                Self::OneNode,
                is_down && plan.failure.target == Target::Node && plan.site.replicas() > Some(1),
            ),
            (
                Self::HookFails,
                (is_losing || is_killed)
                    && has_fact(|fact| matches!(fact, Fact::HookFailed { .. })),
            ),
            (
                Self::IgnoresSignal,
                is_killed
                    && has_fact(|fact| {
                        matches!(
                            fact,
                            Fact::SignalLost { is_assumed: false, .. }
                                | Fact::SignalIgnored { .. }
                                | Fact::SignalWaits { .. }
                        )
                    }),
            ),
            (Self::DeadEndpoint, is_losing && is_node_down),
            (
                Self::NoProbe,
                is_losing && has_fact(|fact| matches!(fact, Fact::Ready { is_unprobed: true, .. })),
            ),
            (
                Self::ExitsAtOnce,
                is_losing && has_fact(|fact| matches!(fact, Fact::ExitedAtOnce { .. })),
            ),
        ];
        signs.into_iter().find_map(|(weakness, is_shown)| is_shown.then_some(weakness))
    }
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
