//! The goals that an attempt says it has reached. A podlab that simulates differently may not reach
//! them again, and can still show them. Anybody can edit them, so they never count as points.

use podlab_engine::{SimDuration, SortedMap};
use podlab_scenario::{GoalState, Lesson};
use serde::{Deserialize, Serialize};

/// Where the goal of a step stands, from its line of the attempt on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct GoalEntry {
    /// From 0.
    step: usize,
    /// Since the learner's arrival. The task of an exam may earn points without being reached.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    reached_at: Option<SimDuration>,
    points: u32,
}

/// The latest entry of each step that has one.
#[derive(Clone, Default)]
pub(super) struct GoalRecord(SortedMap<usize, GoalEntry>);

/// The result of an attempt with the goals that it has recorded, and that its replay does not reach.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RecordedResult {
    /// Including those that the replay earns.
    pub points: u32,
    pub goals: Vec<RecordedGoal>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RecordedGoal {
    /// From 1.
    pub step: usize,
    pub reached_seconds: Option<u64>,
    pub points: u32,
}

impl GoalRecord {
    /// The entries that bring this record up to date with a lesson. The questions of an exam need
    /// none, since their points do not depend on the simulation.
    pub(super) fn changes(&self, lesson: &Lesson) -> Vec<GoalEntry> {
        let mut changes = Vec::new();
        for (step, _, state) in lesson.goals() {
            let reached_at = match state {
                GoalState::Reached { at } => Some(at.since(lesson.arrived_at())),
                _ => None,
            };
            let entry = GoalEntry { step, reached_at, points: lesson.points_earned(step) };

            let untouched = GoalEntry { step, ..GoalEntry::default() };
            if entry != *self.0.get(&step).unwrap_or(&untouched) {
                changes.push(entry);
            }
        }
        changes
    }

    pub(super) fn add(&mut self, entries: &[GoalEntry]) {
        self.0.extend(entries.iter().map(|entry| (entry.step, *entry)));
    }

    /// `None` if the replayed lesson has earned all that was recorded.
    pub(super) fn beyond(&self, replayed: &Lesson) -> Option<RecordedResult> {
        let mut result = RecordedResult { points: replayed.score().points, goals: Vec::new() };
        for (step, ..) in replayed.goals() {
            let Some(entry) = self.0.get(&step) else { continue };
            let points = entry.points.min(replayed.scenario().spec().steps[step].points());
            let more = points.saturating_sub(replayed.points_earned(step));

            if more > 0 {
                result.points = result.points.saturating_add(more);
                let reached_seconds = entry.reached_at.map(SimDuration::as_secs);
                result.goals.push(RecordedGoal { step: step + 1, reached_seconds, points });
            }
        }
        (!result.goals.is_empty()).then_some(result)
    }
}
