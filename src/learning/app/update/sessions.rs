//! Opens, replaces, saves and closes sessions.

use std::sync::Arc;

use podlab_scenario::{Language, Scenario};
use podlab_session::{Session, SessionError, written_files};

use super::{class, demonstration};
use crate::model::workspace::Workspace;
use crate::model::{App, Known};
use crate::screen::home::Arrival;
use crate::state::active_session::ActiveSession;
use crate::state::attempt_key::lesson_of;
use crate::state::attempts::{Continuation, Opening};
use crate::state::lab::Lab;
use crate::state::loading::Loading;
use crate::state::origin::Origin;
use crate::symbols::Meaning;

impl App {
    /// Opens a session and shows its lesson.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn open(&mut self, scenario: Arc<Scenario>) -> Result<(), SessionError> {
        let session = self.new_session(&scenario)?;
        self.attach_opened(session, Opening::New);
        Ok(())
    }

    pub(crate) fn begin(&mut self, scenario: Arc<Scenario>) {
        let result = self.open(scenario);
        self.notifier.show_error(result);
    }

    pub(crate) fn restart(&mut self) {
        let Some(session) = self.session() else { return };
        let origin = self.origin.as_ref().filter(|_| !self.ends_on_leave && self.class.is_none());
        let scenario = origin.map_or(session.scenario(), |origin| &origin.opened);
        self.begin(Arc::clone(scenario));
    }

    pub(crate) fn new_session(&self, scenario: &Arc<Scenario>) -> Result<Session, SessionError> {
        let mut session = Session::open(self.sized(scenario)?, self.start.seed)?;
        session.pace_mut().set_speed(self.start.speed);
        Ok(session)
    }

    fn sized(&self, scenario: &Arc<Scenario>) -> Result<Arc<Scenario>, SessionError> {
        let sized = scenario.in_size(self.lesson_list.size);
        sized.map_err(|error| SessionError::Manifest(error.to_string()))
    }

    pub(crate) fn attach_opened(&mut self, session: Session, opening: Opening) {
        let origin = Origin::of(session.scenario());
        self.attach_as(session, opening, origin);
    }

    pub(crate) fn attach_as(&mut self, mut session: Session, opening: Opening, origin: Origin) {
        let earlier = self.origin.as_ref().filter(|_| self.active.is_some());
        if earlier.is_none_or(|earlier| earlier.opened.source != origin.opened.source) {
            self.opened_signal.raise_for(&origin.opened);
        }

        self.close_attempt();
        demonstration::park(self);
        let is_demonstration = demonstration::begin(self, &session, opening);
        if is_demonstration {
            self.attempts.is_viewing = false;
        } else {
            self.attempts.begin(&mut session, opening, &origin.opened);
        }

        self.host.close_connections();
        self.computer.begin_session();
        self.notifier.begin(&session, opening);
        let is_progress = !self.attempts.is_viewing
            && !is_demonstration
            && origin.opened.own_manifests().is_none()
            && self.lesson_list.begin(&origin.opened);

        self.sessions_opened += 1;
        self.origin = Some(origin);
        self.known = Known::default();
        self.preview.close();
        let active = self.active.insert(ActiveSession::new(session));
        active.view.preferences = self.preferences;
        active.view.is_only_lesson = self.ends_on_leave;
        self.workspace.begin(active);

        self.is_dirty = true;

        if is_progress {
            self.save_progress();
        }
    }

    pub(crate) fn continue_or_open(&mut self, scenario: Arc<Scenario>) -> Result<(), String> {
        if demonstration::is_open(self) {
            if !demonstration::go_on(self, scenario.name())? {
                self.open(scenario).map_err(|error| error.to_string())?;
            }
            return Ok(());
        }

        let scenario = self.sized(&scenario).map_err(|error| error.to_string())?;
        let why_anew = match self.attempts.continue_at(&scenario, self.start.seed) {
            Ok(Continuation::Replaying(mut loading)) => {
                loading.current = Some(scenario);
                self.begin_loading(*loading);
                return Ok(());
            }
            Ok(Continuation::Nothing) => None,
            Ok(Continuation::EditedVersion) => Some(self.locale.text("draft-earlier")),
            Ok(Continuation::OtherSeed(seed)) => {
                Some(self.locale.with("attempt-other-seed", &[("seed", seed.to_string().into())]))
            }
            Ok(Continuation::PassedOver(Some(file))) => {
                Some(self.locale.with("attempt-passed-over", &[("file", file.into())]))
            }
            Ok(Continuation::PassedOver(None)) => Some(self.locale.text("attempt-other-course")),
            Err(error) => Some(self.locale.with("attempt-unreadable", &[("error", error.into())])),
        };

        self.open(scenario).map_err(|error| error.to_string())?;
        if let Some(text) = why_anew {
            self.notifier.show(text, Meaning::Warning);
        }
        Ok(())
    }

    /// Starting over still plays the scenario with which the learner began. What comes of somebody
    /// else's attempt is not stored either, since it would take the place of the learner's own.
    pub(crate) fn replace_session(&mut self, mut session: Session, lab: Lab) {
        if let Some(old) = self.session()
            && let Err(error) = written_files::keep(&mut session, old)
        {
            return self.notifier.show(error.to_string(), Meaning::Bad);
        }

        let origin = self.origin.clone().expect("a session is open");
        let opening = if self.attempts.is_viewing { Opening::Viewed(None) } else { Opening::New };
        self.attach_as(session, opening, origin);
        self.in_session(|active| active.view.lab = lab);
    }

    pub(crate) fn resume(&mut self, lesson: &str) -> Result<(), String> {
        let listed = self.lesson_list.get(lesson).map(|it| &**it);
        let Some(loading) = self.attempts.continue_latest(lesson, listed)? else {
            return self.continue_or_open(self.lesson_list.find(lesson_of(lesson))?);
        };
        self.begin_loading(loading);
        Ok(())
    }

    pub(crate) fn begin_loading(&mut self, mut loading: Loading) {
        if loading.current.is_none() {
            loading.current = self.lesson_list.find(loading.lesson_name()).ok();
        }
        self.loading = Some(loading);
        self.is_dirty = true;
        self.advance_loading();
    }

    pub(crate) fn advance_loading(&mut self) {
        let before = self.loading.as_ref().map(Loading::percent);
        let finished = self.loading.take_if(|loading| !loading.advance());
        self.is_dirty |= before != self.loading.as_ref().map(Loading::percent);
        let Some(loading) = finished else { return };

        let loaded = loading.finish(self.start.speed, &self.locale);
        let mut origin = Origin::of(loaded.session.scenario());
        origin.opened = loaded.opened.unwrap_or(origin.opened);
        self.attach_as(loaded.session, loaded.opening, origin);
        self.in_session(|active| active.view.lab = loaded.lab);
        if let Some((text, meaning)) = loaded.message {
            self.notifier.show(text, meaning);
        }
    }

    pub(crate) fn leave(&mut self) {
        let session = self.active.as_ref().map(|active| &active.session);
        if self.class.as_mut().is_some_and(|link| !link.leave_session(session)) {
            return class::open_seat_menu(self);
        }

        if let Some(session) = session {
            self.arrival = Arrival::leaving(session);
        }
        self.close_attempt();
        demonstration::park(self);
        self.workspace = Workspace::new(self.home_screen());
    }

    pub(crate) fn save_attempt(&mut self, wall_micros: u64) {
        let Some(active) = &self.active else { return };
        let had_failed = self.save_error().is_some();
        let error = self.attempts.save(&active.session, wall_micros);
        let error = error.or(demonstration::save(self, wall_micros));
        self.notifier.report_unsaved_attempt(error, &self.locale);
        self.report_recovery(had_failed);
    }

    pub fn close_attempt(&mut self) {
        self.save_progress_again();

        let Some(active) = &self.active else { return };
        let error = self.attempts.close(&active.session, &mut self.lesson_list);
        let error = error.or(demonstration::close(self));
        if error.is_some() {
            self.lost_attempt.clone_from(&error);
        }
        self.notifier.report_unsaved_attempt(error, &self.locale);
    }

    pub(crate) fn save_progress(&mut self) {
        let had_failed = self.lesson_list.save_error().is_some();
        self.lesson_list.merge_and_save();
        if let Some(error) = self.lesson_list.save_error().filter(|_| !had_failed) {
            self.notifier.report_unsaved_progress(error, &self.locale);
        }
        self.report_recovery(had_failed);
    }

    fn report_recovery(&mut self, had_failed: bool) {
        let has_failed = self.save_error().is_some();
        self.is_dirty |= had_failed != has_failed;
        if had_failed && !has_failed {
            self.notifier.show(self.locale.text("progress-saved"), Meaning::Good);
        }
    }

    pub(crate) fn save_progress_again(&mut self) {
        if self.lesson_list.save_error().is_some() {
            self.save_progress();
        }
    }

    pub fn save_error(&self) -> Option<&str> {
        let of_session = self.attempts.save_error().or(demonstration::save_error(self));
        of_session.or(self.lesson_list.save_error())
    }

    pub(crate) fn choose_language(&mut self, language: Language) {
        self.locale = self.locale.in_language(language);
        self.lesson_list.choose_language(language);
        self.save_progress();
    }

    /// Starts the API server and shows the path of its kubeconfig.
    pub fn serve(&mut self) {
        match self.host.start_api_server() {
            Ok(path) => {
                let values = [("path", path.display().to_string().into())];
                self.notifier.show(self.locale.with("said-serving", &values), Meaning::Good);
            }
            Err(error) => self.notifier.show(error, Meaning::Bad),
        }
    }

    /// Takes the offer to start over instead of waiting for a long replay, if there is one.
    pub fn start_over_instead_of_loading(&mut self) {
        let Some(scenario) = self.loading.as_ref().and_then(Loading::fresh_start).cloned() else {
            return;
        };
        self.cancel_loading();
        self.begin(scenario);
        self.follow_session();
    }

    #[must_use]
    pub fn offers_fresh_start(&self) -> bool {
        self.loading.as_ref().and_then(Loading::fresh_start).is_some()
    }

    pub fn cancel_loading(&mut self) {
        if self.loading.take().is_some() {
            self.attempts.cancel_replay();
            demonstration::give_up(self);
        }
    }
}
