//! The scenarios to choose from, with the progress of the learner.

use std::sync::Arc;

use podlab_model::suggest;
use podlab_scenario::bundle::authored_text;
use podlab_scenario::course::Course;
use podlab_scenario::draw::card::{self, CardDraw};
use podlab_scenario::experiment::{is_experiment, is_stepless};
use podlab_scenario::incident::{self, IncidentName};
use podlab_scenario::learning_path::LearningPath;
use podlab_scenario::{Language, LoadError, Scenario, Size, catalog};
use podlab_session::attempt::Summary;
use podlab_session::progress::Record;
use podlab_session::{Lesson, Progress, ProgressStore};

use super::attempt_key::{self, is_users_experiment};
use super::loading::is_same_lesson;
use super::review::Review;

/// The scenarios to choose from, and the progress of the learner.
pub struct LessonList {
    /// The user's own, and then those of the course in its order.
    pub scenarios: Vec<Arc<Scenario>>,
    pub progress: Progress,
    /// The order of the lessons on the home screen; `None` is the course.
    pub path: Option<&'static LearningPath>,
    /// The latest kept attempt of each lesson, the most recent last.
    attempts: Vec<(String, Summary)>,
    /// How many of the scenarios, from the first on, are the user's own.
    own: usize,
    /// In which the scenarios are played.
    pub size: Size,
    pub(crate) review: Review,
    store: Option<Box<dyn ProgressStore>>,
    /// Whether the learner has chosen a language that the store does not have yet.
    is_language_unsaved: bool,
    save_error: Option<String>,
    /// Where the progress of the open scenario goes, if not under its name.
    progress_key: Option<String>,
}

/// The scenarios with the same label `track`.
pub struct Track<'s> {
    pub name: &'s str,
    /// Indexes into [`LessonList::scenarios`].
    pub scenarios: Vec<usize>,
}

impl LessonList {
    /// Without a store, progress is kept in memory only.
    ///
    /// # Errors
    /// When the store cannot be read.
    pub fn open(
        scenarios: Vec<Arc<Scenario>>,
        store: Option<Box<dyn ProgressStore>>,
    ) -> Result<Self, String> {
        let progress =
            store.as_ref().map_or_else(|| Ok(Progress::default()), |store| store.load())?;
        Ok(Self {
            scenarios,
            progress,
            path: None,
            attempts: Vec::new(),
            own: 0,
            size: Size::default(),
            review: Review::default(),
            store,
            is_language_unsaved: false,
            save_error: None,
            progress_key: None,
        })
    }

    /// The scenarios that come with podlab.
    ///
    /// # Errors
    /// When the store cannot be read.
    pub fn built_in(store: Option<Box<dyn ProgressStore>>) -> Result<Self, String> {
        Self::open(catalog::all().expect("a test loads the built-in scenarios"), store)
    }

    /// Keeps the progress in this store from now on. If the store cannot be read, that is a
    /// [`save_error`](Self::save_error) until it can.
    pub fn keep_in(&mut self, store: Box<dyn ProgressStore>) {
        match store.load() {
            Ok(stored) => self.progress = stored,
            Err(error) => self.save_error = Some(error),
        }
        self.store = Some(store);
    }

    /// Reads the history of the review. A failure is a [`save_error`](Self::save_error).
    pub fn load_review(&mut self) {
        if let Err(error) = self.review.merge_and_save() {
            self.save_error = Some(error);
        }
    }

    /// Whether there is a store, and it has all of the progress.
    #[must_use]
    pub fn is_saved(&self) -> bool {
        self.store.is_some() && self.save_error.is_none()
    }

    /// Adds one of the user's lessons. It takes the place of a built-in one of the same name.
    ///
    /// # Errors
    /// When another of the user's lessons has its name.
    pub fn add_own(&mut self, lesson: Arc<Scenario>) -> Result<(), String> {
        match self.scenarios[..self.own].iter().find(|other| other.name() == lesson.name()) {
            // The same file may be found twice.
            Some(other) if other.text == lesson.text => return Ok(()),
            Some(other) => {
                return Err(format!(
                    "{}: {} has the same metadata.name; change one",
                    lesson.source, other.source
                ));
            }
            None => self.scenarios.retain(|other| other.name() != lesson.name()),
        }

        self.scenarios.insert(self.own, lesson);
        self.own += 1;
        Ok(())
    }

    pub(crate) fn is_own(&self, name: &str) -> bool {
        self.scenarios[..self.own].iter().any(|own| own.name() == name)
    }

    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Arc<Scenario>> {
        self.scenarios.iter().find(|scenario| scenario.name() == name)
    }

    pub fn set_attempt(&mut self, lesson: &str, summary: Option<Summary>) {
        self.attempts.retain(|(name, _)| name != lesson);
        self.attempts.extend(summary.map(|summary| (lesson.to_owned(), summary)));
    }

    #[must_use]
    pub fn is_first_attempt(&self) -> bool {
        self.attempts.is_empty()
    }

    #[must_use]
    pub fn unfinished(&self, lesson: &str) -> Option<Summary> {
        self.attempts
            .iter()
            .find(|(name, summary)| name == lesson && !summary.finished)
            .map(|(_, summary)| *summary)
    }

    /// The lesson that was played last, if it is not finished. In an author's course, only its
    /// lessons and cards count.
    #[must_use]
    pub fn last_unfinished(&self) -> Option<&str> {
        let is_sandbox =
            |name: &str| ["sandbox", catalog::EMPTY_SANDBOX, catalog::LAB].contains(&name);
        // The attempt at an experiment stays open, since it has the learner's text.
        let is_watched = |name: &str| {
            let is_shipped = || catalog::experiment_names().any(|it| it == name);
            self.is_solved(name) && self.get(name).map_or_else(is_shipped, |it| is_stepless(it))
        };
        let is_offered = |name: &str| {
            !self.course().is_own()
                || self.get(name).is_some()
                || CardDraw::in_course(self.course(), name).is_some()
        };

        let (name, summary) =
            self.attempts.iter().rfind(|(name, _)| !is_sandbox(name) && is_offered(name))?;
        (!summary.finished && !is_watched(name)).then_some(name)
    }

    /// The name of the first exam or on-call night that is not finished.
    pub(crate) fn next_draw(&self, name_of: impl Fn(u64) -> String) -> String {
        (1..)
            .map(name_of)
            .find(|name| {
                !self.progress.scenarios.contains_key(name) || self.unfinished(name).is_some()
            })
            .expect("the range is unbounded")
    }

    /// The language that the learner chose last.
    #[must_use]
    pub fn language(&self) -> Option<Language> {
        self.progress.language.as_deref().map(Language::from_tag)
    }

    /// The scenario without a lesson.
    ///
    /// # Errors
    /// When it does not load, which a test rules out.
    pub fn sandbox() -> Result<Arc<Scenario>, LoadError> {
        catalog::sandbox()
    }

    /// The lesson, exam, night, incident or card of that name, or the sandbox. `review` is the next card.
    ///
    /// # Errors
    /// A message with the nearest name.
    pub fn find(&self, name: &str) -> Result<Arc<Scenario>, String> {
        if name == "sandbox" {
            return Self::sandbox().map_err(|error| error.to_string());
        }

        if let Some(asked) = IncidentName::parse(name).filter(|_| self.get(name).is_none()) {
            return incident::scenario(&asked).map_err(|error| format!("{name}: {error}"));
        }

        let next_card = self.next_card().filter(|_| name == "review");
        let card = CardDraw::in_course(self.course(), next_card.as_deref().unwrap_or(name));
        if let Some(card) = card.filter(|_| self.get(name).is_none()) {
            return card.load().map_err(|error| error.to_string());
        }

        let drawn = || catalog::find(name).ok()?;
        self.get(name).cloned().or_else(drawn).ok_or_else(|| {
            let close =
                suggest::closest(name, self.scenarios.iter().map(|scenario| scenario.name()));
            let hint = close.map(|close| format!("; did you mean {close}?")).unwrap_or_default();
            format!("there is no scenario \"{name}\"{hint}")
        })
    }

    /// The tracks, in the order of their first scenarios.
    #[must_use]
    pub(crate) fn tracks(&self) -> Vec<Track<'_>> {
        let mut tracks: Vec<Track<'_>> = Vec::new();
        for (index, scenario) in self.scenarios.iter().enumerate() {
            let name = if index < self.own {
                scenario.label("course").unwrap_or("own")
            } else {
                scenario.label("track").unwrap_or_default()
            };
            match tracks.iter_mut().find(|track| track.name == name) {
                Some(track) => track.scenarios.push(index),
                None => tracks.push(Track { name, scenarios: vec![index] }),
            }
        }
        tracks
    }

    #[must_use]
    pub fn is_solved(&self, name: &str) -> bool {
        self.record_of(name).is_some_and(|record| record.is_solved)
    }

    /// Returns the progress of the scenario that this name stands for in the list.
    pub(crate) fn record_of(&self, name: &str) -> Option<&Record> {
        let records = &self.progress.scenarios;
        let Some(file) = self.get(name).filter(|listed| is_experiment(listed)) else {
            return records.get(name);
        };

        let of_text = records.get(&attempt_key::of_text(file));
        let of_name = records.get(name).filter(|_| self.owns_name(file));
        of_text.into_iter().chain(of_name).max_by_key(|record| record.is_solved)
    }

    /// Whether progress under its name cannot be mistaken for that of another scenario.
    fn owns_name(&self, scenario: &Arc<Scenario>) -> bool {
        let listed = self.get(scenario.name());
        // The lesson of an attempt or a class may be an earlier text of the listed one.
        let is_file = authored_text(scenario).is_some() || is_experiment(scenario);
        if is_file && listed.is_some_and(|listed| !is_same_lesson(listed, scenario)) {
            return false;
        }
        !is_users_experiment(scenario)
            || listed.is_some() && catalog::text_of(scenario.name()).is_none()
    }

    pub(crate) fn is_begun(&self, name: &str) -> bool {
        let record = self.record_of(name);
        self.unfinished(name).is_some() || record.is_some_and(|record| record.steps_done > 0)
    }

    /// Records which scenario was opened last; returns whether that has changed.
    pub(crate) fn open_at(&mut self, name: &str) -> bool {
        let is_listed = self.scenarios.iter().any(|scenario| scenario.name() == name);
        let has_changed = is_listed && self.progress.last.as_deref() != Some(name);
        if has_changed {
            self.progress.last = Some(name.to_owned());
        }
        has_changed
    }

    /// Records the progress of a lesson; returns whether that has changed.
    pub fn record(&mut self, lesson: &Lesson) -> bool {
        let before = (self.progress.clone(), self.review.log.size());
        if self.progress_key.is_none() {
            self.review.record(lesson);
        }

        let seconds = lesson.solved_at().map_or(0, |at| at.since(lesson.arrived_at()).as_secs());
        let name = self.progress_key.as_deref().unwrap_or(lesson.scenario().name());
        match CardDraw::of(lesson.scenario()) {
            // A card leaves nothing but its entry in the history, unless it stands for a lesson.
            Some(draw) => {
                let is_passed = self.review.log.result_of(&draw) != Some(false)
                    && lesson.is_solved()
                    && lesson.hints_taken() == 0;
                if let Some(skipped) = draw.skips.filter(|it| is_passed && !self.is_solved(it)) {
                    self.progress.record(skipped, 0, true, 0, seconds);
                    self.open_at(skipped);
                }
            }
            None => {
                let hints = lesson.hints_taken();
                self.progress.record(name, lesson.current(), lesson.is_solved(), hints, seconds);
                self.progress.record_result_as(name, lesson);
            }
        }

        self.progress != before.0 || self.review.log.size() != before.1
    }

    /// Writes the progress to its store, if there is one.
    pub fn save(&self) -> Result<(), String> {
        self.store.as_ref().map_or(Ok(()), |store| store.save(&self.progress))
    }

    /// Why the store lacks some of the progress, if it does.
    #[must_use]
    pub fn save_error(&self) -> Option<&str> {
        self.save_error.as_deref()
    }

    /// The course that home shows.
    pub fn course(&self) -> &'static Course {
        self.review.course()
    }

    /// Shows an author's course with these lessons, in place of all others.
    pub fn open_course(&mut self, course: &'static Course, lessons: Vec<Arc<Scenario>>) {
        self.review.set_course(course);
        self.scenarios = lessons;
        self.own = 0;
        self.path = None;
    }

    /// Records progress for this scenario from now on. Returns whether that changed the progress.
    pub fn begin(&mut self, opened: &Arc<Scenario>) -> bool {
        self.progress_key = (!self.owns_name(opened)).then(|| attempt_key::of_text(opened));
        self.progress_key.is_none() && self.open_at(opened.name())
    }

    /// Records that the open experiment has been watched to its end.
    pub fn record_watched(&mut self, name: &str, seconds: u64) {
        self.progress.record(self.progress_key.as_deref().unwrap_or(name), 1, true, 0, seconds);
    }

    pub fn remove_own(&mut self, name: &str) {
        if let Some(index) = self.scenarios[..self.own].iter().position(|own| own.name() == name) {
            self.scenarios.remove(index);
            self.own -= 1;
        }
    }

    pub fn choose_language(&mut self, language: Language) {
        self.progress.language = Some(language.tag().to_owned());
        self.is_language_unsaved = true;
    }

    /// The name of the next card of today's review.
    pub fn next_card(&self) -> Option<String> {
        Some(card::review_name(self.review.standing().due.first()?.card, self.review.next_seed()))
    }

    /// Merges what another podlab process has saved in the meantime, and saves.
    pub fn merge_and_save(&mut self) {
        let Some(store) = &self.store else { return };
        let saved = store.load().and_then(|stored| {
            self.progress.merge(&stored);
            // The stored language is the newer one, unless the learner has just chosen another.
            if !self.is_language_unsaved && stored.language.is_some() {
                self.progress.language = stored.language;
            }
            store.save(&self.progress)
        });

        self.is_language_unsaved &= saved.is_err();
        self.save_error = saved.and_then(|()| self.review.merge_and_save()).err();
    }

    pub fn review(&self) -> &Review {
        &self.review
    }

    pub fn review_mut(&mut self) -> &mut Review {
        &mut self.review
    }

    /// Adds the lessons that were solved before there was a log of reviews to that log.
    pub fn migrate_review(&mut self) {
        self.review.migrate(&self.progress);
    }
}
