//! The scenarios to choose from, with the progress of the learner.

use std::sync::Arc;

use podlab_model::suggest;
use podlab_scenario::learning_path::LearningPath;
use podlab_scenario::{Language, LoadError, Scenario, Size, catalog};
use podlab_session::attempt::Summary;
use podlab_session::{Lesson, Progress, ProgressStore};

/// The scenarios to choose from, and the progress of the learner.
pub struct LessonList {
    /// In the order of tracks and numbers.
    pub scenarios: Vec<Arc<Scenario>>,
    pub progress: Progress,
    /// The order of the lessons on the home screen; `None` is by track.
    pub path: Option<&'static LearningPath>,
    /// The latest kept attempt of each lesson, the most recent last.
    attempts: Vec<(String, Summary)>,
    /// How many of the scenarios, from the first on, are the user's own.
    own: usize,
    /// In which the scenarios are played.
    pub size: Size,
    store: Option<Box<dyn ProgressStore>>,
    /// Whether the learner has chosen a language that the store does not have yet.
    is_language_unsaved: bool,
    save_error: Option<String>,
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
            store,
            is_language_unsaved: false,
            save_error: None,
        })
    }

    /// The scenarios that come with podlab.
    ///
    /// # Errors
    /// When the store cannot be read.
    pub fn built_in(store: Option<Box<dyn ProgressStore>>) -> Result<Self, String> {
        Self::open(catalog::all().expect("a test loads the built-in scenarios"), store)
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

    pub(crate) fn remove_own(&mut self, name: &str) {
        if let Some(index) = self.scenarios[..self.own].iter().position(|own| own.name() == name) {
            self.scenarios.remove(index);
            self.own -= 1;
        }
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

    /// The lesson that was played last, if it is not finished.
    #[must_use]
    pub fn last_unfinished(&self) -> Option<&str> {
        let (name, summary) = self.attempts.iter().rfind(|(name, _)| name != "sandbox")?;
        (!summary.finished).then_some(name)
    }

    /// The name of the first exam or on-call night that is not finished.
    pub fn next_draw(&self, name_of: impl Fn(u64) -> String) -> String {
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

    pub(crate) fn choose_language(&mut self, language: Language) {
        self.progress.language = Some(language.tag().to_owned());
        self.is_language_unsaved = true;
    }

    /// The scenario without a lesson.
    ///
    /// # Errors
    /// When it does not load, which a test rules out.
    pub fn sandbox() -> Result<Arc<Scenario>, LoadError> {
        catalog::sandbox()
    }

    /// The lesson, exam or night of that name, or the sandbox.
    ///
    /// # Errors
    /// A message with the nearest name.
    pub fn find(&self, name: &str) -> Result<Arc<Scenario>, String> {
        if name == "sandbox" {
            return Self::sandbox().map_err(|error| error.to_string());
        }

        self.get(name).cloned().or_else(|| catalog::find(name).ok()?).ok_or_else(|| {
            let close =
                suggest::closest(name, self.scenarios.iter().map(|scenario| scenario.name()));
            let hint = close.map(|close| format!("; did you mean {close}?")).unwrap_or_default();
            format!("there is no scenario \"{name}\"{hint}")
        })
    }

    /// The tracks, in the order of their first scenarios.
    #[must_use]
    pub fn tracks(&self) -> Vec<Track<'_>> {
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
        self.progress.scenarios.get(name).is_some_and(|record| record.is_solved)
    }

    pub(crate) fn is_begun(&self, name: &str) -> bool {
        let record = self.progress.scenarios.get(name);
        self.unfinished(name).is_some() || record.is_some_and(|record| record.steps_done > 0)
    }

    /// The next unsolved lesson in the order of home, and after the last one the first. `None` if
    /// all are solved, or if `name` is none of them.
    pub(crate) fn next_after(&self, name: &str) -> Option<&Arc<Scenario>> {
        let mut order: Vec<&Arc<Scenario>> = Vec::new();
        for section in self.path.iter().flat_map(|path| &path.sections) {
            order.extend(self.scenarios.iter().filter(|lesson| section.contains(lesson)));
        }
        if order.iter().all(|lesson| lesson.name() != name) {
            let indexes = self.tracks().into_iter().flat_map(|track| track.scenarios);
            order = indexes.map(|index| &self.scenarios[index]).collect();
        }

        let place = order.iter().position(|lesson| lesson.name() == name)?;
        order.rotate_left(place);
        order.into_iter().find(|lesson| lesson.name() != name && !self.is_solved(lesson.name()))
    }

    /// Records which scenario was opened last; returns whether that has changed.
    pub fn open_at(&mut self, name: &str) -> bool {
        let is_listed = self.scenarios.iter().any(|scenario| scenario.name() == name);
        let has_changed = is_listed && self.progress.last.as_deref() != Some(name);
        if has_changed {
            self.progress.last = Some(name.to_owned());
        }
        has_changed
    }

    /// Records the progress of a lesson; returns whether that has changed.
    pub fn record(&mut self, lesson: &Lesson) -> bool {
        let before = self.progress.clone();
        let seconds = lesson.solved_at().map_or(0, |at| at.since(lesson.arrived_at()).as_secs());
        let name = lesson.scenario().name();
        self.progress.record(
            name,
            lesson.current(),
            lesson.is_solved(),
            lesson.hints_taken(),
            seconds,
        );
        self.progress.record_result(lesson);

        self.progress != before
    }

    /// Writes the progress to its store, if there is one.
    pub fn save(&self) -> Result<(), String> {
        self.store.as_ref().map_or(Ok(()), |store| store.save(&self.progress))
    }

    /// Merges what another podlab process has saved in the meantime, and saves.
    pub(crate) fn merge_and_save(&mut self) {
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
        self.save_error = saved.err();
    }

    /// Why the store lacks some of the progress, if it does.
    #[must_use]
    pub fn save_error(&self) -> Option<&str> {
        self.save_error.as_deref()
    }
}
