//! Tries the failures of a [board], each in its own copies of one cluster.
//! A failure counts as survived only if it is at each of several instants.

mod rules;

use std::any::Any;
use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::ObjectKey;
use podlab_scenario::board::{self, LinkedTrials, Trials};
use podlab_scenario::failure::{self, Group, Plan};
use podlab_scenario::{Lesson, Scenario};
use serde_json::Value;

use crate::account::Account;
use crate::comparison::Series;
use crate::experiment::Programme;
use crate::trial::{LabError, Recipe};
use crate::verdict::Verdict;
pub use rules::Breach;
pub(crate) use rules::is_exceeded;

/// So much is simulated at each observation of the lesson: some milliseconds of work.
const STEPS_PER_OBSERVATION: u64 = 3_000;
/// The copy gets this long to finish its rollouts.
const SETTLING_MAX: SimDuration = SimDuration::from_secs(180);
const SETTLING_STEP: SimDuration = SimDuration::from_secs(5);

// A goal is judged in `podlab-scenario`, which this crate depends on and which therefore cannot call
// it. It asks for the trait `Trials`, and finds the board here.
inventory::submit!(LinkedTrials(Board::begin));

#[derive(Clone)]
pub struct Board {
    scenario: Arc<Scenario>,
    asked_at: SimTime,
    settings: Arc<[(ObjectKey, Value)]>,
    phase: Phase,
    /// One for each challenge that has been tried, in their order.
    pub results: Vec<Result<Arc<Tried>, LabError>>,
}

#[derive(Clone)]
enum Phase {
    Settling(Box<Cluster>),
    Trying { start: Arc<Cluster>, running: Option<Box<Series>> },
    Void(Breach),
    Over,
}

/// The result of one failure of a board.
pub struct Tried {
    pub plan: Arc<Plan>,
    pub account: Account,
    pub verdicts: Vec<Verdict>,
}

impl Tried {
    fn of(run: &Programme) -> Result<Self, LabError> {
        let (account, item) = (run.only_account()?.clone(), &run.items[0]);
        let plan = Arc::new(item.plan().expect("a challenge is a failure").clone());
        Ok(Self { plan, account, verdicts: item.verdicts() })
    }

    #[must_use]
    pub(crate) fn is_survived(&self) -> bool {
        self.verdicts.iter().all(Verdict::is_met)
    }
}

impl Board {
    /// The latest one that the learner has asked for.
    #[must_use]
    pub fn of(lesson: &Lesson) -> Option<&Self> {
        (board::trials(lesson)? as &dyn Any).downcast_ref()
    }

    fn begin(scenario: &Arc<Scenario>, cluster: &Cluster, guard: Option<usize>) -> Arc<dyn Trials> {
        Arc::new(Self {
            scenario: Arc::clone(scenario),
            asked_at: cluster.now(),
            settings: rules::settings(cluster).into(),
            phase: match guard {
                Some(part) => Phase::Void(Breach::Guard(part)),
                None => Phase::Settling(Box::new(cluster.clone())),
            },
            results: Vec::new(),
        })
    }

    /// Why nothing counts.
    #[must_use]
    pub fn breach(&self) -> Option<&Breach> {
        let Phase::Void(breach) = &self.phase else { return None };
        Some(breach)
    }

    /// Whether the cluster has been edited since it was copied.
    #[must_use]
    pub fn is_outdated(&self, cluster: &Cluster) -> bool {
        *self.settings != *rules::settings(cluster)
    }

    fn settle(&self, mut copy: Box<Cluster>) -> Phase {
        copy.run_until(copy.now() + SETTLING_STEP);
        let has_time = copy.now().since(self.asked_at) < SETTLING_MAX;
        match rules::breach(&self.scenario, &copy) {
            None => Phase::Trying { start: copy.into(), running: None },
            Some(breach) if breach.may_pass() && has_time => Phase::Settling(copy),
            Some(breach) => Phase::Void(breach),
        }
    }

    fn try_next(&mut self, start: Arc<Cluster>, running: Option<Box<Series>>) -> Phase {
        let scenario = &self.scenario;
        let Some((_, challenge)) = board::challenges(scenario).nth(self.results.len()) else {
            return Phase::Over;
        };

        let mut series = running.unwrap_or_else(|| {
            let recipe = Recipe::of_failure(
                scenario,
                challenge.wanted.clone(),
                Some(challenge.expect.clone()),
            );
            let series = Series::in_cluster(recipe.brief(SimDuration::ZERO), &start);
            Box::new(series.until(|run| !Tried::of(run).is_ok_and(|tried| tried.is_survived())))
        });
        series.advance(STEPS_PER_OBSERVATION);

        // A script that the learner has left running runs in the copy too.
        let failure = failure::find(scenario, &challenge.wanted.failure);
        let is_about_quota = failure.is_ok_and(|failure| failure.group == Group::Quotas);
        let breach = series.cluster().and_then(|copy| rules::quota_breach(scenario, copy));
        if let Some(breach) = breach.filter(|breach| !is_about_quota && !breach.may_pass()) {
            self.results.clear();
            return Phase::Void(breach);
        }

        if !series.is_over() {
            return Phase::Trying { start, running: Some(series) };
        }
        self.results.push(series.finish_for_last().and_then(Tried::of).map(Arc::new));
        Phase::Trying { start, running: None }
    }
}

impl Trials for Board {
    fn advance(&mut self) {
        self.phase = match std::mem::replace(&mut self.phase, Phase::Over) {
            Phase::Settling(copy) => self.settle(copy),
            Phase::Trying { start, running } => self.try_next(start, running),
            ended => ended,
        };
    }

    fn survived(&self) -> Option<Vec<bool>> {
        let is_survived =
            |row: usize| matches!(self.results.get(row), Some(Ok(it)) if it.is_survived());
        let rows = 0..board::challenges(&self.scenario).count();
        matches!(self.phase, Phase::Void(_) | Phase::Over).then(|| rows.map(is_survived).collect())
    }

    fn costs(&self) -> Vec<String> {
        let cost = |verdict: &Verdict| {
            let measured = verdict
                .measured
                .as_ref()
                .map_or_else(|_| "not measured".to_owned(), ToString::to_string);
            format!("{} {measured} (expected {})", verdict.cost, verdict.expected)
        };
        let rows =
            board::challenges(&self.scenario).zip(&self.results).map(|((_, row), result)| {
                let failure = &row.wanted.failure;
                match result {
                    Ok(tried) => {
                        let costs = Vec::from_iter(tried.verdicts.iter().map(cost)).join(", ");
                        format!("{:<7}  {failure}: {costs}", tried.is_survived())
                    }
                    Err(error) => format!("false    {failure}: {error}"),
                }
            });
        rows.collect()
    }

    fn copy(&self) -> Arc<dyn Trials> {
        Arc::new(self.clone())
    }
}
