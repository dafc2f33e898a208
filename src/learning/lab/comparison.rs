//! The same failure with each of its protections, one copy of the cluster at a time.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_model::yaml;
use podlab_scenario::failure::{Cost, Plan, Protection};
use podlab_scenario::{Run, Scenario};

use crate::account::{Outcome, is_rolled_out};
use crate::experiment::{Experiment, ExperimentError};

#[derive(Clone)]
pub struct Comparison {
    /// What the failure has cost without a protection.
    pub baseline: Outcome,
    pub alternatives: Vec<Alternative>,
    scenario: Arc<Scenario>,
    before: Arc<Cluster>,
    plan: Arc<Plan>,
    running: Option<Box<Experiment>>,
}

#[derive(Clone, Debug)]
pub struct Alternative {
    pub protection: Protection,
    /// `None` until its experiment has ended.
    pub result: Option<Result<Outcome, ExperimentError>>,
}

impl Comparison {
    /// `before` is the cluster of `scenario` before the failure was prepared.
    #[must_use]
    pub fn new(
        scenario: Arc<Scenario>,
        before: Arc<Cluster>,
        plan: Arc<Plan>,
        baseline: Outcome,
    ) -> Self {
        let protections = plan.failure.protections.iter().cloned();
        let alternatives =
            protections.map(|protection| Alternative { protection, result: None }).collect();
        Self { baseline, alternatives, scenario, before, plan, running: None }
    }

    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.alternatives.iter().all(|alternative| alternative.result.is_some())
    }

    /// Those that are known so far, with the baseline.
    pub fn outcomes(&self) -> impl Iterator<Item = &Outcome> {
        let others = self.alternatives.iter().filter_map(|it| it.result.as_ref()?.as_ref().ok());
        others.chain([&self.baseline])
    }

    /// What to compare by. Lost requests say nothing where none were lost.
    #[must_use]
    pub fn cost(&self) -> Cost {
        let loses_requests = self.outcomes().any(|it| it.requests_lost > 0);
        match self.plan.failure.cost {
            Cost::Requests if loses_requests => Cost::Requests,
            Cost::Requests if self.baseline.outage.as_secs() > 0 => Cost::Outage,
            Cost::Requests => Cost::Recovery,
            cost => cost,
        }
    }

    #[must_use]
    pub fn finish(mut self) -> Self {
        while !self.is_complete() {
            self.advance(u64::MAX);
        }
        self
    }

    /// Handles about this many signals of the next experiment.
    pub fn advance(&mut self, signals: u64) {
        if let Some(index) = self.alternatives.iter().position(|it| it.result.is_none()) {
            self.alternatives[index].result = self.advance_one(index, signals).transpose();
        }
    }

    fn advance_one(
        &mut self,
        index: usize,
        signals: u64,
    ) -> Result<Option<Outcome>, ExperimentError> {
        let mut experiment = match self.running.take() {
            Some(running) => running,
            None => Box::new(self.begin(&self.alternatives[index].protection)?),
        };

        let account = experiment.advance(signals)?;
        self.running = account.is_none().then_some(experiment);
        Ok(account.map(|account| account.outcome()))
    }

    fn begin(&self, protection: &Protection) -> Result<Experiment, ExperimentError> {
        let span = self.baseline.watched;
        let Some(masters) = protection.masters else {
            // It would wait for its rollout in vain, and the wait would be the earlier failure's.
            let workload = self.plan.site.workload_key().and_then(|it| self.before.object(&it));
            if let Some(stuck) =
                workload.filter(|it| protection.after.is_none() && !is_rolled_out(it))
            {
                return Err(ExperimentError::BrokenBefore(stuck.name().into()));
            }
            return Ok(Experiment::with(&self.before, &self.plan, protection, span));
        };

        // Masters cannot be added to a copy, so the scenario starts anew.
        let run = with_masters(&self.scenario, masters, self.before.seed().0);
        let run = run.map_err(|error| ExperimentError::Refused(error.to_string()))?;
        let plan = Arc::new(self.plan.anywhere());
        Ok(Experiment::with(run.cluster(), &plan, protection, span))
    }
}

fn with_masters(
    scenario: &Scenario,
    masters: u32,
    seed: u64,
) -> Result<Run, Box<dyn std::error::Error>> {
    let mut file = yaml::read(&scenario.source, &scenario.text)?.swap_remove(0).value;
    file["spec"]["cluster"]["controlPlanes"] = masters.into();

    let changed = podlab_scenario::load_stored(&scenario.source, &yaml::write(&file))?;
    Ok(Run::open(Arc::new(changed), seed)?)
}
