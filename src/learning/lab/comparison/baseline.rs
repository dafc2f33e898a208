//! Runs a planned failure once in a copy of the cluster, so that its fixes can be compared without
//! waiting for the live cluster.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_scenario::Scenario;
use podlab_scenario::failure::Plan;

use super::Comparison;
use crate::trial::{LabError, Recipe, Trial};

pub struct Baseline {
    scenario: Arc<Scenario>,
    before: Cluster,
    plan: Arc<Plan>,
    /// `None` until the first slice of work.
    trial: Option<Result<Trial, LabError>>,
}

impl Baseline {
    /// `before` is the cluster of `scenario` before the failure was prepared.
    #[must_use]
    pub fn new(scenario: Arc<Scenario>, before: Cluster, plan: Arc<Plan>) -> Self {
        Self { scenario, before, plan, trial: None }
    }

    /// Handles about this many steps of the simulation, and returns whether it has ended.
    pub fn advance(&mut self, steps: u64) -> bool {
        let trial = self.trial.get_or_insert_with(|| {
            let recipe = Recipe::of_plan(&self.scenario, Arc::clone(&self.plan), None);
            recipe.brief(SimDuration::ZERO).start(&self.before, SimDuration::ZERO)
        });
        let Ok(trial) = trial else { return true };
        trial.advance(steps);
        trial.programme.is_over()
    }

    /// Runs it to its end first.
    ///
    /// # Errors
    /// When the failure could not happen.
    pub fn into_comparison(mut self) -> Result<Comparison, LabError> {
        self.advance(u64::MAX);
        let trial = self.trial.expect("it has been started")?;
        Ok(Comparison::new(self.scenario, &self.before, self.plan, trial.programme.only_account()?))
    }
}
