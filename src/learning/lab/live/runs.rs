//! The failures that a learner has caused, each with how the application was set up and what it cost.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_scenario::failure::{Cost, Plan, Repeat};

use super::setup::{Difference, Setup};
use crate::account::{Account, Outcome};
use crate::comparison::Scale;

/// The oldest are forgotten.
const RUNS_MAX: usize = 100;

/// Oldest first.
#[derive(Clone, Default)]
pub struct Runs {
    all: Vec<Run>,
    /// The cluster before the last one.
    before_last: Option<Arc<Cluster>>,
}

#[derive(Clone)]
struct Run {
    plan: Arc<Plan>,
    before: Arc<Setup>,
    /// After its preparation. `None` until it has struck.
    struck: Option<Arc<Setup>>,
    /// After its commands. What differs from this is the learner's doing.
    left: Option<Arc<Setup>>,
    /// When its account first ended.
    outcome: Option<Outcome>,
}

/// The runs of one failure, side by side.
pub struct RunTable {
    pub cost: Cost,
    pub rows: Vec<RunRow>,
}

pub struct RunRow {
    /// From the run before it.
    pub differences: Vec<Difference>,
    pub outcome: Outcome,
    /// In requests or in seconds.
    pub size: u64,
    pub is_harmless: bool,
}

impl Runs {
    pub(super) fn begin(&mut self, plan: &Arc<Plan>, before: &Arc<Cluster>) {
        if self.all.len() == RUNS_MAX {
            self.all.remove(0);
        }
        let setup = Arc::new(Setup::of(before));
        self.all.push(Run {
            plan: Arc::clone(plan),
            before: setup,
            struck: None,
            left: None,
            outcome: None,
        });
        self.before_last = Some(Arc::clone(before));
    }

    /// Notes that the last run has struck. `earlier` is the cluster at the observation before, and
    /// `done` the one in which its commands have ended. The first call returns what differs from the
    /// run of the same failure before it.
    pub(super) fn note_strike(
        &mut self,
        earlier: Option<&Cluster>,
        done: Option<&Cluster>,
    ) -> Option<Vec<Difference>> {
        let (run, older) = self.all.split_last_mut()?;
        if run.left.is_none() {
            run.left = done.map(|cluster| Setup::of(cluster).into());
        }
        if run.struck.is_some() {
            return None;
        }

        let prepared = earlier.filter(|_| !run.plan.failure.prepare.is_empty());
        let struck = prepared.map_or_else(|| Arc::clone(&run.before), |it| Setup::of(it).into());
        let previous = older.iter().rfind(|other| other.plan.failure.name == run.plan.failure.name);
        let struck = run.struck.insert(struck);
        Some(previous?.struck.as_ref()?.differences(struck))
    }

    pub(super) fn note_account(&mut self, plan: &Arc<Plan>, account: &Account) {
        let run = self.all.iter_mut().rfind(|run| Arc::ptr_eq(&run.plan, plan));
        if let Some(run) = run.filter(|run| run.outcome.is_none() && account.ending().is_some()) {
            run.outcome = Some(account.outcome.clone());
        }
    }

    #[must_use]
    pub fn last_plan(&self) -> Option<&Arc<Plan>> {
        self.all.last().map(|run| &run.plan)
    }

    /// The cluster as it was before the last run.
    #[must_use]
    pub fn before_last(&self) -> Option<&Cluster> {
        self.before_last.as_deref()
    }

    /// What the learner has changed since the last run. That differs both from what the failure has
    /// left, and from what its repair brings back.
    #[must_use]
    pub fn edits(&self, now: &Cluster) -> Vec<Difference> {
        let Some(Run { before, left: Some(left), .. }) = self.all.last() else { return Vec::new() };
        let now = Setup::of(now);
        let since_before = before.differences(&now);
        left.differences(&now).into_iter().filter(|it| since_before.contains(it)).collect()
    }

    /// What repeats the last run. A preparation is made again, so the learner's edits have to follow it.
    pub(super) fn to_repeat(&self, now: &Cluster, is_repaired: bool) -> Option<Repeat> {
        let run = self.all.last()?;
        let mut repeat = run.plan.to_repeat();
        let unedited = if is_repaired { Some(&run.before) } else { run.left.as_ref() };
        if let Some(unedited) = unedited.filter(|_| !run.plan.failure.prepare.is_empty()) {
            repeat.changes.extend(unedited.patches_to(&Setup::of(now)));
        }
        Some(repeat)
    }

    /// The commands that repair a failure, and keep what the learner has changed since.
    #[must_use]
    pub fn repair(&self, plan: &Arc<Plan>, now: &Cluster) -> Vec<String> {
        let own = self.all.iter().find(|run| Arc::ptr_eq(&run.plan, plan));
        let beside_edit = own.and_then(|run| {
            run.left.as_ref()?.repair_beside_edit(&plan.site.workload_key()?, &run.before, now)
        });
        match beside_edit {
            Some(command) => plan.rolling_back_by(&command).commands(&plan.failure.undo),
            None => plan.commands(&plan.failure.undo),
        }
    }

    /// The last run of a failure that has ended, with the earlier ones that hit the same workload as hard.
    #[must_use]
    pub fn table(&self, failure: &str) -> Option<RunTable> {
        let own = self.all.iter().filter(|run| run.plan.failure.name == failure);
        let ended =
            own.filter_map(|run| Some((&run.plan, run.struck.as_ref()?, run.outcome.clone()?)));
        let (last, ..) = ended.clone().next_back()?;
        let runs = Vec::from_iter(ended.filter(|(plan, ..)| {
            plan.site.focus() == last.site.focus()
                && plan.to_repeat().is_as_hard_as(&last.to_repeat())
        }));

        let outcomes = Vec::from_iter(runs.iter().map(|(.., outcome)| outcome.clone()));
        let scale = Scale::new(last.failure.cost, &outcomes[0], &outcomes[..1], outcomes.iter());
        let rows = runs.iter().enumerate().map(|(index, (_, setup, outcome))| RunRow {
            differences: runs[index.saturating_sub(1)].1.differences(setup),
            outcome: outcome.clone(),
            size: scale.size(outcome),
            is_harmless: outcome.is_harmless(),
        });
        Some(RunTable { cost: scale.cost, rows: rows.collect() })
    }
}
