//! The room that the shown step has in a terminal. It is measured once, so that frames are fast
//! and nothing that happens within the step moves a pane.

use std::sync::{Mutex, PoisonError};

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
}

/// The size of the story's pane. The picture has the columns beside it, and the shell the rows below.
#[derive(Default)]
pub struct Room(Mutex<Option<(Occasion, CellSize)>>);

impl Room {
    pub fn get(&self, occasion: Occasion, measure: impl FnOnce() -> CellSize) -> CellSize {
        let known = self.last().filter(|(last, _)| *last == occasion);
        let story = known.map_or_else(measure, |(_, story)| story);
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = Some((occasion, story));
        story
    }

    /// `None` unless the last measurement was for a terminal of this width.
    pub fn story_columns(&self, width: u16) -> Option<u16> {
        let (occasion, story) = self.last()?;
        (occasion.terminal.columns == width).then_some(story.columns)
    }

    fn last(&self) -> Option<(Occasion, CellSize)> {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
