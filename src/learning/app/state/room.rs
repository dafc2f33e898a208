//! The room that the shown step has in a terminal. It is remembered, so that frames are fast and
//! the panes move only for a reason.

use std::sync::{Mutex, MutexGuard, PoisonError};

use podlab_scenario::Language;

use super::preferences::CellSize;

/// All that leads to a new measurement.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Occasion {
    pub terminal: CellSize,
    pub step: usize,
    pub language: Language,
    /// The width that the learner has given the story.
    pub chosen_columns: Option<u16>,
    /// Whether the story stands beside a picture that has had nothing to draw in this step.
    pub is_picture_empty: bool,
}

/// The size of the story's pane. The picture has the columns beside it, and the shell the rows below.
#[derive(Default)]
pub struct Room(Mutex<Memory>);

#[derive(Default)]
struct Memory {
    last: Option<Measurement>,
    /// The last step in which the picture had something to draw.
    drawn_step: Option<usize>,
}

#[derive(Clone, Copy)]
struct Measurement {
    occasion: Occasion,
    parts: usize,
    story: CellSize,
}

impl Room {
    /// `parts` counts what the story has told. If only that has changed, `measure` gets the size
    /// so far.
    pub fn get(
        &self,
        occasion: Occasion,
        parts: usize,
        measure: impl FnOnce(Option<CellSize>) -> CellSize,
    ) -> CellSize {
        let known = self.memory().last.filter(|last| last.occasion == occasion);
        let story = match known {
            Some(known) if known.parts == parts => known.story,
            _ => measure(known.map(|known| known.story)),
        };
        self.memory().last = Some(Measurement { occasion, parts, story });
        story
    }

    /// Once a picture has its room it keeps it for the step, since Pods come and go.
    pub fn stays_empty(&self, step: usize, is_empty: impl FnOnce() -> bool) -> bool {
        let has_drawn = self.memory().drawn_step == Some(step);
        let stays_empty = !has_drawn && is_empty();
        self.memory().drawn_step = (!stays_empty).then_some(step);
        stays_empty
    }

    /// `None` unless the last measurement was for a terminal of this width.
    pub fn story_columns(&self, width: u16) -> Option<u16> {
        let Measurement { occasion, story, .. } = self.memory().last?;
        (occasion.terminal.columns == width).then_some(story.columns)
    }

    fn memory(&self) -> MutexGuard<'_, Memory> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
