//! Tests the fixes for the user's latest failure on copies of the cluster, in the background.

use std::sync::Arc;

use podlab_lab::{Baseline, Comparison, LiveRun, Series};
use podlab_scenario::Scenario;
use podlab_scenario::failure::Plan;
use podlab_session::Cluster;

use super::SIGNALS_PER_FRAME;
use crate::background::{self, Task, Work};

#[derive(Default)]
pub struct FixTests(Option<Tests>);

struct Tests {
    plan: Arc<Plan>,
    stage: Stage,
}

enum Stage {
    /// The failure runs once without a fix, which shows how long the others have to be watched.
    Baseline(Task<Baseline>),
    /// With a task for each of the first rows that have not ended.
    Comparing(Box<Comparison>, Vec<Task<Series>>),
    /// The failure did not happen in the copy.
    Impossible,
}

impl Work for Baseline {
    fn advance(&mut self) -> bool {
        Self::advance(self, SIGNALS_PER_FRAME)
    }
}

impl Work for Series {
    fn advance(&mut self) -> bool {
        Self::advance(self, SIGNALS_PER_FRAME);
        self.is_over()
    }
}

/// The latest failure, if it has happened and has fixes to test.
#[must_use]
pub fn plan(live: &LiveRun) -> Option<&Arc<Plan>> {
    let has_failed =
        live.last_failure().is_none_or(|item| item.error().is_some() || item.refusal.is_some());
    live.runs().last_plan().filter(|plan| !plan.failure.protections.is_empty() && !has_failed)
}

/// In a large cluster, the tests would slow the app down, so they wait until the user asks for them.
#[must_use]
pub fn start_unasked(cluster: &Cluster) -> bool {
    podlab_lab::is_small(cluster)
}

fn baseline(live: &LiveRun, scenario: &Arc<Scenario>) -> Option<Baseline> {
    let runs = live.runs();
    Some(Baseline::new(
        Arc::clone(scenario),
        runs.before_last()?.clone(),
        Arc::clone(runs.last_plan()?),
    ))
}

impl FixTests {
    fn stage(&self, live: &LiveRun) -> Option<&Stage> {
        let tests = self
            .0
            .as_ref()
            .filter(|tests| plan(live).is_some_and(|plan| Arc::ptr_eq(plan, &tests.plan)))?;
        Some(&tests.stage)
    }

    /// `None` until its rows have started.
    #[must_use]
    pub(crate) fn comparison(&self, live: &LiveRun) -> Option<&Comparison> {
        let Stage::Comparing(comparison, _) = self.stage(live)? else { return None };
        Some(comparison)
    }

    /// Whether the latest failure has fixes whose results are not all known.
    #[must_use]
    pub(crate) fn is_incomplete(&self, live: &LiveRun) -> bool {
        match self.stage(live) {
            None => plan(live).is_some(),
            Some(Stage::Baseline(_)) => true,
            Some(Stage::Comparing(comparison, _)) => !comparison.is_complete(),
            Some(Stage::Impossible) => false,
        }
    }

    /// The complete comparison, however long that takes.
    #[must_use]
    pub(crate) fn finished(&self, live: &LiveRun, scenario: &Arc<Scenario>) -> Option<Comparison> {
        match self.comparison(live) {
            Some(comparison) => Some(comparison.clone().finish()),
            None => Some(baseline(live, scenario)?.into_comparison().ok()?.finish()),
        }
    }

    /// Starts the next task, and collects a finished one. Returns whether a result has arrived.
    pub(crate) fn work(&mut self, live: &LiveRun, scenario: &Arc<Scenario>) -> bool {
        if self.stage(live).is_none() {
            let start = |(plan, baseline)| Tests {
                plan: Arc::clone(plan),
                stage: Stage::Baseline(Task::start(baseline)),
            };
            self.0 = plan(live).and_then(|plan| Some((plan, baseline(live, scenario)?))).map(start);
        }
        let Some(Tests { stage, .. }) = &mut self.0 else { return false };

        match stage {
            Stage::Baseline(task) => {
                let Some(baseline) = task.poll() else { return false };
                let comparing = |comparison| Stage::Comparing(Box::new(comparison), Vec::new());
                *stage = baseline.into_comparison().map_or(Stage::Impossible, comparing);
                true
            }
            Stage::Comparing(comparison, running) => {
                let waiting =
                    comparison.open_series().take(background::lanes()).skip(running.len());
                running.extend(waiting.map(|series| Task::start(series.clone())));

                // In order, because a fix is judged against the first row, which has none.
                let Some(done) = running.first_mut().and_then(Task::poll) else { return false };
                running.remove(0);
                *comparison.open_series().next().expect("each task has its row") = done;
                true
            }
            Stage::Impossible => false,
        }
    }
}
