//! A copy of a cluster that runs on by itself, a little behind or beside the original.
//!
//! The cluster alone would not go on as the original does, because a scenario's timeline is played
//! from outside it, by the [`Lesson`]. So a twin has a copy of that too, and the learner's inputs.

use std::collections::VecDeque;

use podlab_cluster::workstation::word_calls;
use podlab_cluster::{Cluster, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::Lesson;
use podlab_scenario::words::{Word, answer_fault};

/// As often as a session lets its lesson observe the cluster.
const TICK: SimDuration = SimDuration::from_millis(100);

#[derive(Clone)]
pub(crate) struct Twin {
    pub(crate) cluster: Cluster,
    /// It plays the timeline. Without one, only scripts that were under way go on.
    pub(crate) lesson: Option<Lesson>,
    next_tick: SimTime,
    /// What the learner has done to the original, and this copy has not reached yet.
    inputs: VecDeque<Entry<Input>>,
}

impl Twin {
    pub(crate) fn new(cluster: Cluster, lesson: Option<Lesson>) -> Self {
        Self { next_tick: cluster.now(), cluster, lesson, inputs: VecDeque::new() }
    }

    pub(crate) fn queue(&mut self, entry: &Entry<Input>) {
        self.inputs.push_back(entry.clone());
    }

    pub(crate) fn run_until(&mut self, end: SimTime) {
        loop {
            let next_input = self.inputs.front().map_or(end, |entry| entry.at);
            let at = self.next_tick.min(next_input).min(end).max(self.cluster.now());
            self.cluster.run_until(at);

            // In a session too, the lesson observes before the learner acts at the same instant.
            if at >= self.next_tick {
                self.next_tick += TICK;
                self.tick();
            } else if let Some(entry) = self.inputs.pop_front_if(|entry| entry.at <= at) {
                self.submit(entry.input);
            } else {
                return;
            }
        }
    }

    /// `fault` in a script is a command that only podlab has. The script waits until somebody outside the
    /// cluster has carried it out, which is the lesson if there is one.
    fn tick(&mut self) {
        let inputs = match &mut self.lesson {
            Some(lesson) => lesson.observe(&self.cluster),
            None => {
                let calls = word_calls(&self.cluster).filter(|call| call.word == Word::Fault);
                calls.flat_map(|call| answer_fault(call, None, &self.cluster)).collect()
            }
        };
        for input in inputs {
            self.submit(input);
        }
    }

    fn submit(&mut self, input: Input) {
        match &mut self.lesson {
            Some(lesson) => lesson.submit(&mut self.cluster, input),
            None => self.cluster.submit(input),
        }
    }
}
