//! The clusters that a teacher has presented: one for each class and lesson. They are stored like
//! attempts, but in a store of their own.

use podlab_session::Session;
use podlab_session::attempt::{Attempt, AttemptStore, complete_lines};

use crate::state::active_session::ActiveSession;
use crate::state::attempts::Opening;
use crate::state::autosave::Autosave;
use crate::state::loading::Loading;

/// A lesson and the lab. Earlier ones are replayed from the store.
const PARKED_MAX: usize = 2;

#[derive(Default)]
pub struct Demonstrations {
    pub store: Option<Box<dyn AttemptStore>>,
    open: Option<Open>,
    /// The latest first.
    parked: Vec<Parked>,
}

struct Open {
    key: String,
    /// `None` after the last write.
    autosave: Option<Autosave>,
}

/// It goes on without a replay, and with what no attempt holds, such as a fork.
struct Parked {
    key: String,
    active: Box<ActiveSession>,
    /// What the store had when it was left. Another window may have gone on since.
    stored: Option<String>,
}

pub enum Kept {
    Parked(Box<ActiveSession>),
    Stored(Box<Loading>),
}

fn key(class_code: &str, lesson: &str) -> String {
    format!("{class_code}-{lesson}")
}

impl Demonstrations {
    /// The names of the lessons that have one in this class, the latest first.
    pub(crate) fn lessons(&self, class_code: &str) -> Vec<String> {
        let open = self.open.iter().map(|it| it.key.clone());
        let parked = self.parked.iter().map(|it| it.key.clone());
        let stored = self.store.iter().flat_map(|store| store.lessons());

        let prefix = key(class_code, "");
        let mut lessons = Vec::new();
        for key in open.chain(parked).chain(stored) {
            let lesson = key.strip_prefix(&prefix).map(str::to_owned);
            lessons.extend(lesson.filter(|lesson| !lessons.contains(lesson)));
        }
        lessons
    }

    /// Whether the app's session is one.
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    /// # Errors
    /// When the stored one cannot be read, or its cluster cannot be built.
    pub fn take(&mut self, class_code: &str, lesson: &str) -> Result<Option<Kept>, String> {
        let key = key(class_code, lesson);
        let stored = self.stored(&key)?;
        let parked = self.parked.extract_if(.., |it| it.key == key).next();
        if let Some(parked) = parked.filter(|it| stored.is_none() || it.stored == stored) {
            return Ok(Some(Kept::Parked(parked.active)));
        }

        let Some(text) = stored else { return Ok(None) };
        let attempt = Attempt::parse(&key, complete_lines(&text))?;
        let replay = attempt.replay().map_err(|error| error.to_string())?;
        Ok(Some(Kept::Stored(Box::new(Loading::new(replay, Opening::Continued, None)))))
    }

    fn stored(&self, key: &str) -> Result<Option<String>, String> {
        self.store.as_ref().map_or(Ok(None), |store| store.latest(key))
    }

    /// Keeps this session from now on. The one before must be parked.
    pub fn begin(&mut self, class_code: &str, session: &Session, opening: Opening) {
        let key = key(class_code, session.scenario().name());
        self.parked.retain(|it| it.key != key);
        if let Some(store) = &mut self.store {
            store.begin(&key, opening == Opening::Continued);
        }
        self.open = Some(Open { key, autosave: Some(Autosave::default()) });
    }

    /// Returns the error if writing has begun to fail.
    pub fn save(&mut self, session: &Session, wall_micros: u64) -> Option<String> {
        let store = self.store.as_mut()?;
        self.open.as_mut()?.autosave.as_mut()?.save(session, &mut **store, wall_micros)
    }

    /// Why the store lacks some of the open one, if it does.
    pub fn save_error(&self) -> Option<&str> {
        self.open.as_ref()?.autosave.as_ref()?.error.as_deref()
    }

    /// Writes the open one for the last time; returns the error if that fails.
    pub fn close(&mut self, session: &Session) -> Option<String> {
        let store = self.store.as_mut()?;
        let error = self.open.as_mut()?.autosave.take()?.close(session, &mut **store).err();
        store.end();
        error
    }

    /// Takes the session that the app has closed, and keeps it if it is a demonstration.
    pub fn park(&mut self, active: ActiveSession) {
        let Some(Open { key, .. }) = self.open.take() else { return };
        // If the store cannot be read, `take` says so.
        let stored = self.stored(&key).ok().flatten();
        self.parked.insert(0, Parked { key, active: Box::new(active), stored });
        self.parked.truncate(PARKED_MAX);
    }
}
