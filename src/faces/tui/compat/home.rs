//! Home as the single list that was released.

use podlab_app::pane::home::contents::Contents;
use podlab_app::state::lesson_list::LessonList;

use super::screen::Adapter;
use crate::screen::Screen;
use crate::screen::home::page::Page;

/// The list of lessons, experiments and exams.
#[derive(Default)]
pub struct Home(Page);

impl Home {
    /// Selects what was left unfinished, or else the next lesson.
    #[must_use]
    pub fn new(list: &LessonList) -> Self {
        Self(Page::new(list, Contents::default()))
    }
}

impl Adapter for Home {
    fn living(&self) -> &dyn Screen {
        &self.0
    }

    fn living_mut(&mut self) -> &mut dyn Screen {
        &mut self.0
    }
}
