//! `afterStep`: a timeline that waits for the learner, so that nobody misses a failure while reading.

use crate::schedule::{Halt, HaltedClock};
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
    /// The clock stops at the cue before the first one whose step has not released it.
    pub(crate) fn halt_after_step(&self) -> Option<Halt> {
        let cues = self.schedule.cues();
        let is_held =
            |cue: &usize| cues[*cue].after_step.is_some_and(|step| !self.has_released(step));
        let held = (self.schedule.begun_count()..cues.len()).find(is_held)?;
        let stop = cues[..held].last().map_or(SimDuration::ZERO, |cue| cue.at);
        Some(Halt { cues: held, clock: HaltedClock::Paused(stop) })
    }

    fn has_released(&self, step: usize) -> bool {
        let is_skipped = self.is_skipping() && step <= self.current;
        self.words.is_scripted
            || is_skipped
            || self.steps[step].answer.is_some()
            || self.shown > step
    }
}
