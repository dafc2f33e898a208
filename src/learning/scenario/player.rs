//! Plays a timeline in a copy of a cluster, without a lesson around it.
//!
//! It submits the same inputs at the same instants as a [`Run`](crate::Run) of that timeline.

use std::sync::Arc;

use podlab_cluster::workstation::word_calls;
use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};

use crate::failure::Script;
use crate::lesson::{Lesson, OBSERVE_INTERVAL};
use crate::scenario::Scenario;
use crate::schedule::{Cue, Schedule};
use crate::words::{Word, answer_fault, is_of_scenario};

#[derive(Clone)]
pub struct Player {
    pub(crate) scenario: Arc<Scenario>,
    pub(crate) schedule: Schedule,
    /// The times of the cues count from here.
    pub(crate) started_at: SimTime,
    pub(crate) cluster: Cluster,
}

impl Player {
    /// Starts to play the cues now. The scenario's own timeline is not played.
    #[must_use]
    pub fn new(scenario: &Arc<Scenario>, cluster: Cluster, cues: Vec<Cue>) -> Self {
        let mut player = Self {
            scenario: Arc::clone(scenario),
            schedule: Schedule::with_cues(cues),
            started_at: cluster.now(),
            cluster,
        };
        player.submit_due_inputs();
        player
    }

    /// Continues the entries of a lesson's timeline that have begun, and begins no others.
    #[must_use]
    pub fn continuing(lesson: &Lesson, cluster: &Cluster) -> Self {
        let schedule = Schedule::of(lesson);
        Self {
            scenario: Arc::clone(lesson.scenario()),
            schedule: schedule.until_cue(schedule.begun_count()),
            started_at: lesson.arrived_at(),
            cluster: cluster.clone(),
        }
    }

    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    #[must_use]
    pub fn schedule(&self) -> &Schedule {
        &self.schedule
    }

    pub fn submit(&mut self, input: Input) {
        self.cluster.submit(input);
    }

    pub fn run_for(&mut self, span: SimDuration) {
        let end = self.cluster.now() + span;
        while self.cluster.now() < end {
            self.cluster.run_until((self.cluster.now() + OBSERVE_INTERVAL).min(end));
            self.submit_due_inputs();
        }
    }

    pub(crate) fn submit_due_inputs(&mut self) {
        let elapsed = self.cluster.now().since(self.started_at);
        let mut inputs = self.schedule.due(elapsed, &self.scenario, &self.cluster);

        // One call at a time, since the next has to see what this one does.
        let call = word_calls(&self.cluster).find(|call| {
            let is_of_lab = is_of_scenario(call) || call.script.is_some_and(Script::has_number);
            is_of_lab && !call.is_waiting()
        });
        match call {
            Some(call) if call.word == Word::Fault => {
                inputs.extend(answer_fault(call, Some(&self.scenario), &self.cluster));
            }
            Some(call) => {
                let message = format!("podlab: a failure cannot use `{}`\n", call.word.name());
                inputs.push(call.reply(1, message));
            }
            None => {}
        }

        for input in inputs {
            self.cluster.submit(input);
        }
    }
}
