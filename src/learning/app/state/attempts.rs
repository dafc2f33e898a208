//! The learner's stored attempts: writes the open one, and finds those that can be continued.

use podlab_engine::SimDuration;
use podlab_scenario::draw::card::CardDraw;
use podlab_scenario::experiment::{is_experiment, is_stepless};
use podlab_scenario::{Language, Scenario};
use podlab_session::Session;
use podlab_session::attempt::{
    Attempt, AttemptStore, Ending, Position, Recovery, Summary, complete_lines, last_work,
};

use super::attempt_key::{self, CourseKeys, is_users_experiment, lesson_of};
use super::autosave::Autosave;
use super::lab::draft;
use super::lesson_list::LessonList;
use super::loading::Loading;

/// A killed app loses up to 0.4 s of simulated time. That time is replayed too, so that the store
/// notices if something in it killed the app.
const UNSAVED_TIME: SimDuration = SimDuration::from_millis(500);

/// Where a session comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    New,
    /// The learner's latest attempt at its lesson.
    Continued,
    /// Somebody's attempt, shown at this instant or at its end. It is not stored and does not count
    /// as progress.
    Viewed(Option<SimDuration>),
}

/// Returns the name of a file with unfinished work at a lesson, of any course and any folder.
pub type FindFile = dyn Fn(&str) -> Option<String>;

#[derive(Default)]
pub struct Attempts {
    store: Option<Box<dyn AttemptStore>>,
    course: CourseKeys,
    /// In a class: what tells the participant's present attempt from all others. It keeps these
    /// attempts apart from those that were played alone.
    pub class_attempt: Option<String>,
    /// The key of the attempt that was replayed last.
    replayed: String,
    /// Where attempts are files.
    pub find_file: Option<Box<FindFile>>,
    /// Writes the open session, if that is stored.
    autosave: Option<Autosave>,
    /// Whether the open session is somebody else's.
    pub is_viewing: bool,
}

/// The learner's latest attempt at a lesson.
struct StoredAttempt {
    key: String,
    attempt: Attempt,
    text: String,
}

struct Found {
    key: String,
    text: String,
}

/// Whether an attempt can be continued.
pub enum Continuation {
    Replaying(Box<Loading>),
    /// There is no unfinished attempt, or only one without work that has another text or seed.
    Nothing,
    /// The unfinished attempt has this seed, and the learner has asked for another.
    OtherSeed(u64),
    /// There is only one of another course or folder. It is in this file, where attempts are files.
    PassedOver(Option<String>),
    /// There is only one at another version of the experiment, which was edited in the app.
    EditedVersion,
}

impl Attempts {
    /// Uses this store from now on, and adds its attempts to the lesson list.
    pub fn keep_in(&mut self, store: Box<dyn AttemptStore>, lesson_list: &mut LessonList) {
        self.store = Some(store);
        self.list_in(lesson_list);
    }

    /// The lessons of this course have attempts of their own from now on.
    pub fn set_course(&mut self, course: CourseKeys, lesson_list: &mut LessonList) {
        self.course = course;
        self.list_in(lesson_list);
    }

    fn list_in(&self, lesson_list: &mut LessonList) {
        let keys = self.keys();
        for lesson in keys.iter().rev().map(|key| lesson_of(key)) {
            // A damaged attempt gets its message when the lesson is opened.
            let found = self.find(&keys, lesson, lesson_list.get(lesson).map(|it| &**it));
            let summary = found.ok().flatten().and_then(|it| Summary::of(complete_lines(&it.text)));
            lesson_list.set_attempt(lesson, summary);
        }
    }

    fn keys(&self) -> Vec<String> {
        self.store.as_ref().map_or_else(Vec::new, |store| store.lessons())
    }

    /// Returns `None` if its attempts are stored under its name.
    fn key(&self, scenario: &Scenario) -> Option<String> {
        if let Some(identity) = &self.class_attempt {
            return Some(attempt_key::tagged(scenario.name(), identity));
        }
        if is_users_experiment(scenario) {
            return Some(attempt_key::of_text(scenario));
        }
        self.course.key(scenario.name())
    }

    /// The latest attempt at a lesson. Without its scenario, one of any course will do.
    fn find(
        &self,
        keys: &[String],
        lesson: &str,
        scenario: Option<&Scenario>,
    ) -> Result<Option<Found>, String> {
        let Some(store) = &self.store else { return Ok(None) };
        let own = scenario.map_or_else(|| self.course.key(lesson), |scenario| self.key(scenario));
        let own = own.unwrap_or_else(|| lesson.to_owned());
        if let Some(text) = store.latest(&own)? {
            return Ok(Some(Found { key: own, text }));
        }

        for key in keys.iter().filter(|key| lesson_of(key) == lesson) {
            let Some(text) = store.latest(key)? else { continue };
            // The same text is the same lesson, wherever it has moved. An attempt that notes no
            // course, as none did up to podlab 0.5, may be of an earlier text.
            let fits = |scenario: &Scenario| {
                Attempt::parse(key, text.lines().next().unwrap_or_default()).is_ok_and(|stored| {
                    let [then, now] = [&*stored.scenario, scenario]
                        .map(|it| it.spec().title.get(Language::English));
                    stored.scenario.text == scenario.text
                        || key == lesson && then == now && !is_experiment(scenario)
                })
            };
            if scenario.is_none_or(fits) {
                return Ok(Some(Found { key: key.clone(), text }));
            }
        }
        Ok(None)
    }

    /// Finds the latest attempt in which another version of this experiment was edited in the app.
    fn edited_version(&self, scenario: &Scenario) -> Result<Option<StoredAttempt>, String> {
        let (Some(store), Some(own)) = (&self.store, self.key(scenario)) else { return Ok(None) };
        for key in self.keys() {
            if key != own && lesson_of(&key) == scenario.name()
            && let Some(text) = store.latest(&key)?
            // Most attempts have no edits, and need not be parsed.
            && text.contains(draft::FILE)
            {
                let attempt = Attempt::parse(&key, complete_lines(&text))?;
                if attempt.writes_file(draft::FILE) {
                    return Ok(Some(StoredAttempt { key, attempt, text }));
                }
            }
        }
        Ok(None)
    }

    /// Begins to replay the attempt that [`Continuation::EditedVersion`] has offered.
    pub fn restore_edits(&mut self, scenario: &Scenario) -> Result<Option<Loading>, String> {
        self.edited_version(scenario)?.map(|stored| self.replay(stored)).transpose()
    }

    fn passed_over(&self, scenario: &Scenario) -> Continuation {
        let (keys, lesson) = (self.keys(), scenario.name());
        if !matches!(self.find(&keys, lesson, Some(scenario)), Ok(None)) {
            return Continuation::Nothing;
        }

        let other = match &self.find_file {
            Some(find_file) => find_file(lesson).map(Some),
            None => keys.iter().any(|key| lesson_of(key) == lesson).then_some(None),
        };
        other.map_or(Continuation::Nothing, Continuation::PassedOver)
    }

    /// Begins to replay the unfinished attempt at a scenario. An attempt has its own copy of the
    /// text, so neither an update of podlab nor an edit of the file costs the learner any work.
    pub fn continue_at(&mut self, scenario: &Scenario, seed: u64) -> Result<Continuation, String> {
        let Some(stored) = self.unfinished(scenario.name(), Some(scenario))? else {
            if !is_users_experiment(scenario) {
                return Ok(self.passed_over(scenario));
            }
            return Ok(match self.edited_version(scenario)? {
                Some(_) => Continuation::EditedVersion,
                None => Continuation::Nothing,
            });
        };

        let stored_seed = stored.attempt.header.seed;
        let is_same = stored_seed == seed && stored.attempt.scenario.text == scenario.text;
        Ok(if !is_same && last_work(&stored.text).is_none() {
            Continuation::Nothing
        } else if stored_seed != seed {
            Continuation::OtherSeed(stored_seed)
        } else {
            Continuation::Replaying(Box::new(self.replay(stored)?))
        })
    }

    /// Begins to replay the unfinished attempt at a lesson, with the attempt's own scenario and
    /// seed.
    pub fn continue_latest(
        &mut self,
        lesson: &str,
        listed: Option<&Scenario>,
    ) -> Result<Option<Loading>, String> {
        self.unfinished(lesson, listed)?.map(|stored| self.replay(stored)).transpose()
    }

    fn unfinished(
        &self,
        lesson: &str,
        scenario: Option<&Scenario>,
    ) -> Result<Option<StoredAttempt>, String> {
        let Some(Found { key, text }) = self.find(&self.keys(), lesson, scenario)? else {
            return Ok(None);
        };

        let lines = complete_lines(&text);
        if Summary::of(lines).is_some_and(|summary| summary.finished) {
            return Ok(None);
        }

        // Up to 0.7, an experiment was stored under its name even if that was also a lesson's.
        let attempt = Attempt::parse(lesson, lines)?;
        if scenario.is_some_and(|wanted| is_stepless(wanted) != is_stepless(&attempt.scenario)) {
            return Ok(None);
        }
        Ok(Some(StoredAttempt { key, attempt, text }))
    }

    fn replay(&mut self, stored: StoredAttempt) -> Result<Loading, String> {
        let store = self.store.as_mut().expect("the attempt comes from it");
        let StoredAttempt { key, mut attempt, text } = stored;
        self.replayed = key;

        let warning = match store.begin_replay(&self.replayed, &text) {
            Ending::Closed => None,
            Ending::StillOpen => Some("attempt-copied"),
            Ending::CutOff => {
                attempt.run_on(UNSAVED_TIME);
                None
            }
            // The attempt's own copy of the scenario does not even start. The lesson may have been
            // fixed since.
            Ending::Crashed(crash) if crash.position == Position::default() => {
                store.cancel_replay();
                return Err("podlab has crashed at its very beginning".to_owned());
            }
            Ending::Crashed(crash) => match attempt.go_back_before(crash) {
                Recovery::BeforeInput => Some("attempt-before-input"),
                Recovery::BeforeCrash => Some("attempt-before-crash"),
            },
        };

        let mut replay = attempt
            .replay()
            .inspect_err(|_| store.cancel_replay())
            .map_err(|error| error.to_string())?;
        replay.set_witness(store.witness());
        Ok(Loading::new(replay, Opening::Continued, warning))
    }

    pub fn cancel_replay(&mut self) {
        if let Some(store) = &mut self.store {
            store.cancel_replay();
        }
    }

    /// Stores this session from now on, unless it is only viewed. The one before must be closed.
    /// `opened` is the scenario that the user chose, before any edit in the app.
    pub fn begin(&mut self, session: &mut Session, opening: Opening, opened: &Scenario) {
        self.is_viewing = matches!(opening, Opening::Viewed(_));

        let key = self.key(opened);

        // A card takes a minute or two, and is drawn anew each time. Own manifests may hold Secrets.
        if !self.is_viewing
            && opened.own_manifests().is_none()
            && CardDraw::of(session.scenario()).is_none()
            && let Some(store) = &mut self.store
        {
            let (lesson, is_continued) = (opened.name(), opening == Opening::Continued);
            // Outside its course, an attempt still belongs to it.
            let stays = is_continued && lesson_of(&self.replayed) == lesson;
            let other = if stays { &self.replayed } else { lesson };
            store.begin(key.as_deref().unwrap_or(other), is_continued);
            session.set_witness(store.witness());
            self.autosave = Some(Autosave::default());
        }
    }

    /// Makes the next save write the whole attempt, because the lesson's texts have changed.
    pub fn rewrite(&mut self) {
        if let Some(autosave) = &mut self.autosave {
            *autosave = Autosave::default();
        }
    }

    /// Returns the error if writing has begun to fail.
    pub fn save(&mut self, session: &Session, wall_micros: u64) -> Option<String> {
        let store = self.store.as_mut()?;
        self.autosave.as_mut()?.save(session, &mut **store, wall_micros)
    }

    /// Writes the open attempt for the last time; returns the error if that fails.
    pub fn close(&mut self, session: &Session, lesson_list: &mut LessonList) -> Option<String> {
        let autosave = self.autosave.take()?;
        let store = self.store.as_mut()?;

        let lesson = session.present_lesson();
        let summary =
            Summary { at: session.elapsed(), step: lesson.shown(), finished: lesson.is_finished() };
        let name = session.scenario().name();
        if lesson_list
            .get(name)
            .is_none_or(|listed| is_stepless(listed) == is_stepless(session.scenario()))
        {
            lesson_list.set_attempt(name, Some(summary));
        }

        let error = autosave.close(session, &mut **store).err();
        store.end();
        error
    }

    /// Why the store lacks some of the open session, if it does.
    pub fn save_error(&self) -> Option<&str> {
        self.autosave.as_ref()?.error.as_deref()
    }

    /// Whether the open session is stored, and the last write has succeeded.
    pub fn is_saved(&self) -> bool {
        self.autosave.as_ref().is_some_and(|autosave| autosave.error.is_none())
    }

    /// Whether an attempt remains when the next one at its lesson begins. A browser has room for one.
    pub fn keeps_earlier(&self) -> bool {
        self.find_file.is_some()
    }
}
