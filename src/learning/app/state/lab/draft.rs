//! The file of the open experiment, while the learner edits it. It lies in the simulated home folder, so
//! any editor there can change it, and the attempt keeps it.

use std::sync::Arc;

use podlab_cluster::workstation::HOME;
use podlab_lab::Programme;
use podlab_scenario::experiment::{is_stepless, text_to_edit};
use podlab_scenario::lint::{Severity, lint};
use podlab_scenario::{Scenario, load};
use podlab_session::{Input, Session};

use crate::locale::Locale;

pub const FILE: &str = "experiment.yaml";

#[derive(Default)]
pub struct Draft {
    /// The text with which the editor was opened, until that is closed.
    pub opened_with: Option<String>,
    pub mistake: Option<Mistake>,
    /// The latest earlier run that has come to its end.
    pub last_run: Option<Arc<Programme>>,
}

pub struct Mistake {
    /// From 1.
    pub line: Option<usize>,
    pub message: String,
    pub hint: Option<String>,
    /// Whether it is in the file on the user's disk. Then the message names that file and the line.
    pub is_on_disk: bool,
}

/// `None` until the learner has opened the editor.
pub(crate) fn written(session: &Session) -> Option<String> {
    let bytes = session.cluster().workstation().read_file(&format!("{HOME}/{FILE}"))?;
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

/// What the learner has written, or else what is being played.
#[must_use]
pub fn text(session: &Session) -> String {
    written(session).unwrap_or_else(|| text_to_edit(session.scenario()))
}

/// Whether the session plays the text as it is now.
#[must_use]
pub fn is_played(session: &Session) -> bool {
    written(session)
        .is_none_or(|text| load(FILE, &text).is_ok_and(|own| own.text == session.scenario().text))
}

/// That of a file which the learner has left in an attempt, and which could not be played.
#[must_use]
pub(crate) fn earlier_mistake(session: &Session, locale: &Locale) -> Option<Mistake> {
    if !is_stepless(session.scenario()) {
        return None;
    }
    read(&written(session)?, locale).err()
}

pub fn write(session: &mut Session, text: String) {
    session.submit(Input::WriteFile { name: FILE.to_owned(), bytes: text.into_bytes() });
}

/// A new session that plays the file.
///
/// # Errors
/// The first mistake in it.
pub fn open(old: &Session, locale: &Locale) -> Result<Session, Mistake> {
    let scenario = match written(old) {
        Some(text) => {
            let mut edited = read(&text, locale)?;
            edited.ignored_files.clone_from(&old.scenario().ignored_files);
            Arc::new(edited)
        }
        None => Arc::clone(old.scenario()),
    };
    let mut new = Session::open(scenario, old.cluster().seed().0).map_err(|error| {
        // The refusal of an object has its place only in its text.
        let message = error.to_string();
        let line =
            message.split_once(FILE).and_then(|(_, rest)| rest.split(':').nth(1)?.parse().ok());
        Mistake::new(line, message, None)
    })?;
    new.pace_mut().set_speed(old.pace().speed());
    Ok(new)
}

fn read(text: &str, locale: &Locale) -> Result<Scenario, Mistake> {
    let scenario =
        load(FILE, text).map_err(|it| Mistake::new(Some(it.line), it.message, it.hint))?;
    if !is_stepless(&scenario) {
        return Err(Mistake::new(None, locale.text("draft-is-lesson"), None));
    }
    if let Some(it) = lint(&scenario).into_iter().find(|it| it.severity == Severity::Error) {
        return Err(Mistake::new(Some(it.line), it.message, it.hint));
    }
    Ok(scenario)
}

impl Mistake {
    fn new(line: Option<usize>, message: String, hint: Option<String>) -> Self {
        Self { line, message, hint, is_on_disk: false }
    }

    /// `error` is what `podlab run` would print for the file.
    #[must_use]
    pub fn on_disk(error: &str) -> Self {
        let mut lines = error.lines().map(|line| line.trim().to_owned());
        Self { is_on_disk: true, ..Self::new(None, lines.next().unwrap_or_default(), lines.next()) }
    }
}
