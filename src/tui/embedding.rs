//! What a page that embeds the app reads and sets. A terminal needs none of it.

use podlab_scenario::Language;
use podlab_session::Progress;

use super::app::App;
use super::lesson_list::LessonList;
use super::locale::Locale;
use super::ui_command::UiCommand;

impl App {
    #[must_use]
    pub fn lesson_list(&self) -> &LessonList {
        &self.lesson_list
    }

    pub fn set_progress(&mut self, progress: Progress) {
        self.lesson_list.progress = progress;
        self.is_dirty = true;
        if self.active.is_none() {
            // A new home screen selects the next lesson.
            self.execute(UiCommand::Leave);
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

    /// Whether there is something that the session's journal does not hold: text in the editor, or the other half of a fork.
    #[must_use]
    pub fn has_unsaved_work(&self) -> bool {
        self.edited_text().is_some() || self.active.as_ref().is_some_and(|active| active.other.is_some())
    }

    /// A page cannot end, so there quitting leads home.
    pub fn go_home_if_over(&mut self) {
        if std::mem::take(&mut self.is_over) {
            self.execute(UiCommand::Leave);
        }
    }
}
