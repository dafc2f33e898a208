//! What the program around the app calls: it opens sessions, and supplies lessons and settings.

use std::sync::Arc;

use podlab_scenario::{Language, Scenario, Size};
use podlab_session::attempt::{Attempt, AttemptStore};
use podlab_session::{Progress, Session};

use super::{actions, leaving, navigation, news, shell};
use crate::command::{Command, Departure, EditResult};
use crate::dashboard::additions;
use crate::model::{App, Space};
use crate::screen::home::Arrival;
use crate::screen_name::ScreenName;
use crate::state::attempts::Opening;
use crate::state::lab::playback::Audience;
use crate::state::loading::Loading;
use crate::state::preferences::Motion;
use crate::symbols::Meaning;

impl App {
    /// Has to be called when the session was changed from outside.
    pub fn follow_session(&mut self) {
        self.is_dirty = true;
        news::follow(self);
    }

    /// The front end says how much room it has, whenever that may have changed.
    pub fn set_space(&mut self, space: Space) {
        self.space = space;
        shell::resize(self);
    }

    /// The window has gained or lost the focus.
    pub fn note_focus(&mut self, has_focus: bool) {
        self.is_dirty |= self.preview.note_input(has_focus) || has_focus;
        // The clock of an exam has run on meanwhile, and the answer of the class server brings it.
        if let Some(class) = self.class.as_mut().filter(|_| has_focus) {
            class.record_now(self.active.as_ref().map(|active| &active.session));
        }
    }

    /// Until this is called, the clock of a scenario never waits for a key.
    pub fn play_for(&mut self, audience: Audience) {
        self.change_preferences(|preferences| preferences.audience = audience);
        news::follow(self);
    }

    /// Shows a session that was opened elsewhere.
    pub fn attach(&mut self, session: Session) {
        self.attach_opened(session, Opening::New);
    }

    /// The same in place of the open one, for an author whose file has changed. The view, the focus
    /// and an editor stay.
    pub fn attach_reloaded(&mut self, session: Session) {
        let (view, focus) = (self.workspace.view(), self.workspace.focus());
        let is_editing = self.workspace.front() == ScreenName::Editor;
        let editor = is_editing.then(|| self.workspace.pop()).flatten();

        self.attach(session);
        navigation::show(self, view);
        self.workspace.set_focus(focus);
        editor.into_iter().for_each(|editor| self.workspace.push(editor));
        self.notifier.dismiss();
        news::follow(self);
    }

    /// Leaving the open lesson ends the app from now on, and its session stays readable.
    pub fn end_on_leave(&mut self) {
        self.ends_on_leave = true;
        self.in_session(|active| active.view.is_only_lesson = true);
    }

    /// Continues the learner's unfinished attempt at the scenario, or else begins one.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn play(&mut self, scenario: Arc<Scenario>) -> Result<(), String> {
        self.continue_or_open(scenario)?;
        self.follow_finished_replay();
        Ok(())
    }

    /// Tells the user if their own application lacks a quota or a PVC.
    pub fn offer_additions(&mut self) {
        if let Some(offer) = actions::with_scene(self, additions::offer).flatten() {
            self.notifier.show(offer, Meaning::Accent);
        }
    }

    /// Ends the edit that is open with this text; `None` cancels it.
    pub fn close_editor(&mut self, text: Option<String>) {
        if let Some(edit) = self.workspace.top().unsaved_edit() {
            self.update(Command::FinishEdit(EditResult { text, ..edit }));
        }
    }

    /// The text that was copied since the last call, for the clipboard.
    pub fn take_copied_text(&mut self) -> Option<String> {
        self.active.as_mut()?.view.reading.copied.take()
    }

    pub fn set_motion(&mut self, motion: Motion) {
        self.change_preferences(|preferences| preferences.motion = motion);
    }

    pub fn set_size(&mut self, size: Size) {
        self.lesson_list.size = size;
    }

    pub fn go_home_if_over(&mut self) {
        if std::mem::take(&mut self.is_over) {
            leaving::leave(self, Departure::Home);
        }
    }

    pub fn keep_attempts_in(&mut self, store: Box<dyn AttemptStore>) {
        self.attempts.keep_in(store, &mut self.lesson_list);
        self.renew_home();
    }

    pub fn load(&mut self, attempt: Attempt, opening: Opening) -> Result<(), String> {
        let replay = attempt.replay().map_err(|error| error.to_string())?;
        self.begin_loading(Loading::new(replay, opening, None));
        self.follow_finished_replay();
        Ok(())
    }

    pub fn finish_loading(&mut self) {
        while self.loading.is_some() {
            self.advance_loading();
        }
        self.follow_finished_replay();
    }

    /// A short replay has ended as soon as it has begun.
    fn follow_finished_replay(&mut self) {
        if self.loading.is_none() {
            news::follow(self);
        }
    }

    pub fn add_lessons(&mut self, lessons: Vec<Result<Arc<Scenario>, String>>, are_selected: bool) {
        let added = lessons.into_iter().map(|lesson| self.lesson_list.add_own(lesson?));
        let errors: Vec<String> = added.filter_map(Result::err).collect();
        if let Some(first) = errors.first() {
            let values =
                [("count", errors.len().into()), ("error", first.replace("\n ", ";").into())];
            self.notifier.show(self.locale.with("home-unusable", &values), Meaning::Warning);
        }

        if are_selected {
            self.arrival = Arrival::OwnLessons;
        }
        self.renew_home();
        if are_selected {
            self.update(Command::Top);
        }
    }

    pub fn set_progress(&mut self, progress: Progress) {
        self.lesson_list.progress = progress;
        self.is_dirty = true;
        if self.active.is_none() {
            self.renew_home();
        }
    }

    pub fn set_language(&mut self, language: Language) {
        self.locale = self.locale.in_language(language);
        self.is_dirty = true;
    }

    pub fn is_finished(&self) -> bool {
        self.session().is_some_and(|session| session.lesson().is_finished())
    }

    pub fn replace_lessons(&mut self, lessons: Vec<Result<Arc<Scenario>, String>>) {
        for lesson in lessons.iter().flatten() {
            self.lesson_list.remove_own(lesson.name());
        }
        self.add_lessons(lessons, true);
    }

    pub fn go_home(&mut self) {
        self.cancel_loading();
        if self.active.is_some() {
            leaving::leave(self, Departure::Home);
        }
        self.is_dirty = true;
        news::follow(self);
    }
}
