//! What a web page shows and offers around the app: the next lesson, and the way home.

use std::sync::Arc;

use podlab_app::action::Action;
use podlab_app::guidance::ending;
use podlab_app::screen_name::ScreenName;
use podlab_scenario::Scenario;

use super::App;
use super::leaving::{self, Departure};

impl App {
    /// Whether the open lesson has been played to its end.
    #[must_use]
    pub fn is_finished(&self) -> bool {
        self.session().is_some_and(|session| session.lesson().is_finished())
    }

    /// Once the lesson is finished: a line that names the one that follows.
    #[must_use]
    pub(crate) fn next_lesson(&self) -> Option<String> {
        let context = self.ui.context(ScreenName::Lesson);
        Some(ending::next_title(&context, &ending::next_lesson(&context)?))
    }

    pub(crate) fn open_next_lesson(&mut self) {
        self.ui.dispatch_to_app(&Action::NextLesson);
        self.ui.is_dirty = true;
        self.settle();
    }

    /// Like [`App::add_lessons`], in the place of earlier ones with their names: an author opens the
    /// same folder again after each change.
    pub fn replace_lessons(&mut self, lessons: Vec<Result<Arc<Scenario>, String>>) {
        for lesson in lessons.iter().flatten() {
            self.ui.lesson_list.remove_own(lesson.name());
        }
        self.add_lessons(lessons, true);
    }

    /// Leaves the open session, or the replay that leads to one, without a question.
    pub fn go_home(&mut self) {
        self.cancel_loading();
        if self.ui.active.is_some() {
            leaving::leave(&mut self.ui, Departure::Home);
        }
        self.ui.is_dirty = true;
        self.settle();
    }
}
