//! `afterStep`: a timeline that waits for the learner, so that nobody misses a failure while reading.

use podlab_engine::SimDuration;

use crate::lesson::Lesson;
use crate::scenario::Scenario;

/// The index of the step that an entry of the timeline waits for.
pub(crate) fn step_of_entry(scenario: &Scenario, entry: usize) -> Option<usize> {
    let number = scenario.spec().timeline.get(entry)?.after_step?;
    number.checked_sub(1).filter(|step| *step < scenario.spec().steps.len())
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
