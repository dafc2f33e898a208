//! `afterStep`: a timeline that waits for the learner, so that nobody misses a failure while reading.

use serde_json::{Value, json};

use podlab_engine::SimDuration;

use crate::lesson::Lesson;
use crate::scenario::Scenario;

const FIELD: &str = "afterStep";

/// The label that replaces the field of an entry in a class's handout.
fn label(entry: usize) -> String {
    format!("podlab.dev/after-step-{entry}")
}

/// The index of the step that an entry of the timeline waits for.
pub(crate) fn step_of_entry(scenario: &Scenario, entry: usize) -> Option<usize> {
    let written = scenario.spec().timeline.get(entry).and_then(|entry| entry.after_step);
    let number = written.or_else(|| scenario.label(&label(entry))?.parse().ok())?;
    number.checked_sub(1).filter(|step| *step < scenario.spec().steps.len())
}

/// Rewrites a lesson for the participants of a class. podlab 0.7 and earlier refuse the field, but
/// ignore a label, so they can still play the lesson without the pause.
pub fn move_to_labels(document: &mut Value) {
    let entries = document.pointer_mut("/spec/timeline").and_then(Value::as_array_mut);
    let steps = entries.into_iter().flatten().map(|entry| entry.as_object_mut()?.remove(FIELD));

    for (entry, step) in Vec::from_iter(steps).into_iter().enumerate() {
        if let Some(number) = step.as_ref().and_then(Value::as_u64) {
            document["metadata"]["labels"][label(entry)] = json!(number.to_string());
        }
    }
}

/// The reverse of [`move_to_labels`]. The labels stay.
pub fn move_to_fields(document: &mut Value) {
    let labels = document["metadata"]["labels"].clone();
    let entries = document.pointer_mut("/spec/timeline").and_then(Value::as_array_mut);
    for (index, entry) in entries.into_iter().flatten().enumerate() {
        let number = labels[label(index)].as_str().and_then(|it| it.parse::<u64>().ok());
        if let Some((fields, number)) = entry.as_object_mut().zip(number) {
            fields.entry(FIELD).or_insert(json!(number));
        }
    }
}

/// Whether the shown step releases an entry of the timeline, or has released it.
#[must_use]
pub fn is_event_shown(lesson: &Lesson) -> bool {
    lesson.schedule.cues().iter().any(|cue| cue.after_step == Some(lesson.shown()))
}

impl Lesson {
    pub(crate) fn follow_pauses(&mut self, since_arrival: SimDuration) {
        while self.schedule.awaited_step().is_some_and(|step| self.has_released(step)) {
            self.schedule.release();
        }
        self.schedule.pause_if_held(since_arrival);
    }

    fn has_released(&self, step: usize) -> bool {
        let is_skipped = self.is_skipping() && step <= self.current;
        self.words.is_scripted
            || is_skipped
            || self.steps[step].answer.is_some()
            || self.shown > step
    }
}
