//! What the program or the page around the app reads and sets.

use std::sync::Arc;

use podlab_scenario::{Language, Scenario};
use podlab_session::Progress;

use super::App;
use crate::action::Action;
use crate::locale::Locale;
use crate::screen::ui_command::UiCommand;
use crate::state::lesson_list::LessonList;
use crate::theme::Meaning;

impl App {
    #[must_use]
    pub fn lesson_list(&self) -> &LessonList {
        &self.lesson_list
    }

    /// Lists the user's own lessons at home, and tells of the first that cannot be used.
    pub fn add_lessons(&mut self, lessons: Vec<Result<Arc<Scenario>, String>>, are_selected: bool) {
        let errors: Vec<String> = lessons
            .into_iter()
            .filter_map(|lesson| lesson.and_then(|it| self.lesson_list.add_own(it)).err())
            .collect();
        if let Some(first) = errors.first() {
            let values =
                [("count", errors.len().into()), ("error", first.replace("\n ", ";").into())];
            self.notify(self.locale.with("home-unusable", &values), Meaning::Warning);
        }

        self.stack[0] = self.home_screen();
        if are_selected {
            self.dispatch(&Action::Top);
        }
    }

    pub fn set_progress(&mut self, progress: Progress) {
        self.lesson_list.progress = progress;
        self.is_dirty = true;
        if self.active.is_none() {
            // A new home screen selects the next lesson.
            self.stack[0] = self.home_screen();
        }
    }

    #[must_use]
    pub fn language(&self) -> Language {
        self.locale.language()
    }

    pub fn set_language(&mut self, language: Language) {
        self.locale = Locale::new(language);
        self.is_dirty = true;
    }

    /// Whether there is something that the session's journal does not hold: text in the editor, or
    /// the other half of a fork.
    #[must_use]
    pub fn has_unsaved_work(&self) -> bool {
        self.edited_text().is_some()
            || self.active.as_ref().is_some_and(|active| active.other.is_some())
    }

    /// A page cannot end, so there quitting leads home.
    pub fn go_home_if_over(&mut self) {
        if std::mem::take(&mut self.is_over) {
            self.execute(UiCommand::Leave);
        }
    }
}
