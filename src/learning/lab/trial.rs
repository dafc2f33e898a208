//! The one way in which the lab runs a failure: a timeline, played in a copy of a cluster.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::SimDuration;
use podlab_scenario::failure::{Break, Need, Plan};
use podlab_scenario::format::Expectation;
use podlab_scenario::player::Player;
use podlab_scenario::schedule::Cue;
use podlab_scenario::{Run, Scenario, run};

use crate::account::COMMAND_TIME_MAX;
use crate::experiment::{Length, Played, Programme};

/// podlab's own limit, for large clusters.
pub(crate) const STEPS_MAX: u64 = 20_000_000;

/// A trial without its cluster and its time offset.
#[derive(Clone)]
pub struct Recipe {
    scenario: Arc<Scenario>,
    timeline: Timeline,
    pub(crate) length: Length,
}

#[derive(Clone)]
enum Timeline {
    /// The scenario's own. With the requests that were sent during each entry of the baseline.
    File {
        windows: Vec<u64>,
    },
    Failure {
        wanted: Box<Break>,
        expect: Option<Expectation>,
    },
    /// It hits the same workload again, and is repaired after `lasts`.
    Plan {
        plan: Arc<Plan>,
        lasts: Option<SimDuration>,
    },
}

/// A timeline that is being played. The cluster that it was made from never changes.
#[derive(Clone)]
pub struct Trial {
    source: Source,
    pub programme: Programme,
}

#[derive(Clone)]
enum Source {
    /// The checks and steps of a file require its lesson.
    File(Box<Run>),
    Fork(Box<Player>),
}

/// Why a failure or a fix could not be tried.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LabError {
    /// With the error of a command or of the scenario.
    #[error("{0}")]
    Refused(String),
    #[error("it needs {0}")]
    Lacks(#[from] Need),
    #[error("{0} was broken before this failure, so no change to it can be rolled out")]
    BrokenBefore(Arc<str>),
    #[error("the change to {0} did not roll out within five minutes")]
    NotRolledOut(Arc<str>),
    #[error("its preparation did not finish within {COMMAND_TIME_MAX}")]
    NeverBegins,
    #[error("the cluster is too large; podlab stops after {STEPS_MAX} steps of the simulation")]
    TooMuchWork,
}

impl Recipe {
    /// The scenario's timeline, for as long as the baseline has played it.
    pub(crate) fn like(baseline: &Programme, scenario: Arc<Scenario>) -> Self {
        let accounts = baseline.items.iter().map(|item| item.account());
        let windows =
            accounts.map(|account| account.map_or(0, |account| account.outcome.requests_sent));
        let length = Length::Fixed(baseline.played_for());
        Self { scenario, timeline: Timeline::File { windows: windows.collect() }, length }
    }

    /// A timeline of one `break`, which begins at once.
    #[must_use]
    pub fn of_failure(
        scenario: &Arc<Scenario>,
        wanted: Break,
        expect: Option<Expectation>,
    ) -> Self {
        let timeline = Timeline::Failure { wanted: Box::new(wanted), expect };
        Self { scenario: Arc::clone(scenario), timeline, length: Length::Full }
    }

    /// The same for a failure that was planned in an earlier state of the cluster.
    #[must_use]
    pub fn of_plan(scenario: &Arc<Scenario>, plan: Arc<Plan>, lasts: Option<SimDuration>) -> Self {
        let timeline = Timeline::Plan { plan, lasts };
        Self { scenario: Arc::clone(scenario), timeline, length: Length::Full }
    }

    /// Ends the trial as soon as its result is known, but watches a lasting failure at least this long.
    #[must_use]
    pub fn brief(self, lasting: SimDuration) -> Self {
        Self { length: Length::Brief { lasting }, ..self }
    }

    /// # Errors
    /// When the workload of a planned failure has no Pod left.
    pub fn start(&self, cluster: &Cluster, offset: SimDuration) -> Result<Trial, LabError> {
        let fork = || {
            let mut copy = cluster.clone();
            copy.restore_workstation_programs();
            copy.run_until(copy.now() + offset);
            copy
        };
        let (copy, cue) = match &self.timeline {
            Timeline::File { windows } => {
                let run = run::delayed(&self.scenario, cluster, offset);
                let mut programme = Programme::of_lesson(run.lesson(), run.cluster(), self.length);
                for (item, window) in programme.items.iter_mut().zip(windows) {
                    item.window = *window;
                }
                return Ok(Trial { source: Source::File(Box::new(run)), programme });
            }
            Timeline::Failure { wanted, expect } => {
                let copy = fork();
                let cue = Cue::of_failure(Break::clone(wanted), expect.clone(), &copy);
                (copy, cue)
            }
            Timeline::Plan { plan, lasts } => {
                let copy = fork();
                let cue = Cue::of_plan(Arc::new(plan.again(&copy)?), *lasts, &copy);
                (copy, cue)
            }
        };

        let player = Player::new(&self.scenario, copy, vec![cue]);
        let programme = Programme::new(&self.scenario, &Played::by(&player), self.length);
        Ok(Trial { source: Source::Fork(Box::new(player)), programme })
    }
}

impl Trial {
    /// The copy, as far as it has run.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        match &self.source {
            Source::File(run) => run.cluster(),
            Source::Fork(player) => player.cluster(),
        }
    }

    /// Handles about this many steps of the simulation, so that a screen can draw in between.
    pub(crate) fn advance(&mut self, steps: u64) {
        let last_step = self.cluster().steps().saturating_add(steps);
        while !self.programme.is_over() && self.cluster().steps() < last_step {
            match &mut self.source {
                Source::File(run) => self.programme.step(run),
                Source::Fork(player) => {
                    player.run_for(self.programme.next_observation().since(player.cluster().now()));
                    self.programme.observe(&Played::by(player));
                }
            }
        }
    }

    #[must_use]
    pub fn finish(mut self) -> Self {
        self.advance(u64::MAX);
        self
    }
}
