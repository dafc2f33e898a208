//! The app's attempts: keeps the open one, goes on with a kept one, shows somebody else's.

use std::sync::Arc;

use ratatui::buffer::Buffer;

use podlab_engine::SimDuration;
use podlab_scenario::{Scenario, catalog};
use podlab_session::Session;
use podlab_session::attempt::{
    Attempt, AttemptStore, Ending, Position, Recovery, Replay, Summary, complete_lines,
};

use super::autosave::Autosave;
use crate::app::App;
use crate::screen_context::minutes_and_seconds;
use crate::theme::Meaning;
use crate::widget::text;

/// An app that is cut off has not saved up to 0.4 s. They are replayed too, so that if they are
/// what ended it, the store sees that.
const UNSAVED_TIME: SimDuration = SimDuration::from_millis(500);

/// Where a session comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Opening {
    New,
    /// The learner's latest attempt at its lesson.
    Continued,
    /// Somebody's attempt, shown at this instant or at its end. It is not kept and is no progress.
    Viewed(Option<SimDuration>),
}

#[derive(Default)]
pub(crate) struct Attempts {
    store: Option<Box<dyn AttemptStore>>,
    /// Of the open session, if it is kept.
    autosave: Option<Autosave>,
    pub(crate) is_viewing: bool,
    /// While it is there, ticks advance it and the app takes no keys but `esc`.
    pub(crate) loading: Option<(Replay, Opening)>,
    /// The text id of the message at the end of the loading, if it is not the usual one.
    greeting: Option<&'static str>,
}

/// The learner's latest attempt at a lesson.
struct KeptAttempt {
    attempt: Attempt,
    text: String,
}

impl App {
    pub fn keep_attempts_in(&mut self, store: Box<dyn AttemptStore>) {
        for lesson in store.lessons().into_iter().rev() {
            // A damaged attempt gets its message when the lesson is opened.
            let summary = store
                .latest(&lesson)
                .ok()
                .flatten()
                .and_then(|text| Summary::of(complete_lines(&text)));
            self.lesson_list.set_attempt(&lesson, summary);
        }

        self.attempts.store = Some(store);
        self.stack[0] = self.home_screen();
    }

    /// Goes on with the learner's unfinished attempt at the scenario, or else begins one.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn play(&mut self, scenario: Arc<Scenario>) -> Result<(), String> {
        // An author who has edited a file wants to see the change. An update of podlab must not
        // cost a learner anything.
        let is_built_in = catalog::FILES.iter().any(|(_, text)| **text == *scenario.text);
        let fits = |kept: &Attempt| {
            kept.header.seed == self.start.seed
                && (is_built_in || kept.scenario.text == scenario.text)
        };

        let resumed = match self.unfinished_attempt(scenario.name()) {
            Ok(Some(kept)) if fits(&kept.attempt) => {
                self.go_on_with(scenario.name(), kept).map(|()| true)
            }
            other => other.map(|_| false),
        };

        if resumed != Ok(true) {
            self.open(scenario).map_err(|error| error.to_string())?;
        }
        if let Err(error) = resumed {
            self.notify(
                self.locale.with("attempt-unreadable", &[("error", error.into())]),
                Meaning::Warning,
            );
        }
        Ok(())
    }

    /// Goes on with an attempt whose scenario need not be in the list.
    ///
    /// # Errors
    /// A message for the user.
    pub fn resume(&mut self, lesson: &str) -> Result<(), String> {
        match self.unfinished_attempt(lesson)? {
            Some(kept) => self.go_on_with(lesson, kept),
            None => self.play(self.lesson_list.find(lesson)?),
        }
    }

    fn go_on_with(&mut self, lesson: &str, kept: KeptAttempt) -> Result<(), String> {
        let store = self.attempts.store.as_mut().expect("the attempt comes from it");
        let KeptAttempt { mut attempt, text } = kept;

        let greeting = match store.begin_replay(lesson, &text) {
            Ending::Closed => None,
            Ending::StillOpen => Some("attempt-copied"),
            Ending::CutOff => {
                attempt.run_on(UNSAVED_TIME);
                None
            }
            // The attempt's own copy of the scenario does not even start. The lesson may have been
            // mended since.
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
        self.begin_loading(replay, Opening::Continued, greeting);
        Ok(())
    }

    fn unfinished_attempt(&self, lesson: &str) -> Result<Option<KeptAttempt>, String> {
        let Some(store) = &self.attempts.store else { return Ok(None) };
        let Some(text) = store.latest(lesson)? else { return Ok(None) };
        let lines = complete_lines(&text);
        if Summary::of(lines).is_some_and(|summary| summary.finished) {
            return Ok(None);
        }
        Ok(Some(KeptAttempt { attempt: Attempt::parse(lesson, lines)?, text }))
    }

    /// Replays an attempt during the next ticks, and then shows it.
    ///
    /// # Errors
    /// When the scenario's cluster cannot be built.
    pub fn load(&mut self, attempt: Attempt, opening: Opening) -> Result<(), String> {
        self.begin_loading(attempt.replay().map_err(|error| error.to_string())?, opening, None);
        Ok(())
    }

    fn begin_loading(&mut self, replay: Replay, opening: Opening, greeting: Option<&'static str>) {
        self.attempts.loading = Some((replay, opening));
        self.attempts.greeting = greeting;
        self.is_dirty = true;
        self.advance_loading();
    }

    pub(crate) fn cancel_loading(&mut self) {
        self.attempts.loading = None;
        if let Some(store) = &mut self.attempts.store {
            store.cancel_replay();
        }
    }

    #[must_use]
    pub fn loading_percent(&self) -> Option<u64> {
        self.attempts.loading.as_ref().map(|(replay, _)| replay.percent())
    }

    pub fn finish_loading(&mut self) {
        while self.attempts.loading.is_some() {
            self.advance_loading();
        }
    }

    pub(crate) fn advance_loading(&mut self) {
        let before = self.loading_percent();
        let finished = self.attempts.loading.take_if(|(replay, _)| !replay.advance());
        self.is_dirty |= before != self.loading_percent();
        let Some((replay, opening)) = finished else { return };

        let diverged = replay.diverged_after();
        let mut session = replay.finish();
        session.cancel_all_requests();
        session.pace_mut().set_speed(self.start.speed);
        if let Opening::Viewed(at) = opening {
            session.pace_mut().pause();
            session.look_at(at.map_or(session.present(), |at| session.arrived_at() + at));
        }

        let (id, time, meaning) = match (diverged, opening) {
            _ if let Some(id) = self.attempts.greeting.take() => {
                (id, session.elapsed(), Meaning::Warning)
            }
            (Some(at), _) => ("attempt-diverged", at, Meaning::Warning),
            (None, Opening::Viewed(_)) => ("attempt-viewed", session.elapsed(), Meaning::Accent),
            (None, _) => ("attempt-continued", session.elapsed(), Meaning::Accent),
        };

        // The file that was recorded by another version stays as it is, for grading.
        self.attach_as(
            session,
            if diverged.is_some() && opening == Opening::Continued {
                Opening::New
            } else {
                opening
            },
        );
        if opening != Opening::New {
            self.notify(
                self.locale.with(id, &[("time", minutes_and_seconds(time).into())]),
                meaning,
            );
        }

        self.settle();
    }

    pub(crate) fn draw_loading(&self, percent: u64, buffer: &mut Buffer) {
        let line = self.locale.with("attempt-loading", &[("percent", percent.into())]);
        let column = self.area.width.saturating_sub(text::width(&line) as u16) / 2;
        text::put_at(
            buffer,
            self.area,
            (column, self.area.height / 2),
            &line,
            self.theme.style(Meaning::Accent),
        );
    }

    pub(crate) fn begin_attempt(&mut self, session: &mut Session, opening: Opening) {
        self.close_attempt();
        let Attempts { store, autosave, is_viewing, .. } = &mut self.attempts;
        *is_viewing = matches!(opening, Opening::Viewed(_));
        if let Some(store) = store.as_mut().filter(|_| !*is_viewing) {
            store.begin(session.scenario().name(), opening == Opening::Continued);
            session.set_witness(store.witness());
            *autosave = Some(Autosave::default());
        }
    }

    pub(crate) fn save_attempt(&mut self, wall_micros: u64) {
        let Attempts { store: Some(store), autosave: Some(autosave), .. } = &mut self.attempts
        else {
            return;
        };
        if let Some(error) = self
            .active
            .as_ref()
            .and_then(|active| autosave.save(&active.session, &mut **store, wall_micros))
        {
            self.notify(
                self.locale.with("attempt-not-saved", &[("error", error.into())]),
                Meaning::Bad,
            );
        }
    }

    /// Writes the attempt for the last time, without its outdated lines, and progress that could
    /// not be saved so far.
    pub fn close_attempt(&mut self) {
        if self.lesson_list.save_error().is_some() {
            self.save_progress();
        }
        let (Some(autosave), Some(active)) = (&mut self.attempts.autosave, &self.active) else {
            return;
        };

        let session = &active.session;
        let lesson = active.session.present_lesson();
        let summary =
            Summary { at: session.elapsed(), step: lesson.shown(), finished: lesson.is_finished() };
        self.lesson_list.set_attempt(session.scenario().name(), Some(summary));
        // A new `Autosave` writes the whole attempt anew.
        *autosave = Autosave::default();
        self.save_attempt(0);

        self.attempts.autosave = None;
        if let Some(store) = &mut self.attempts.store {
            store.end();
        }
    }

    pub(crate) fn has_attempt_failed_to_save(&self) -> bool {
        self.attempts.autosave.as_ref().is_some_and(|autosave| autosave.has_failed)
    }

    pub(crate) fn is_attempt_kept(&self) -> bool {
        self.attempts.autosave.as_ref().is_some_and(|autosave| !autosave.has_failed)
    }

    /// Whether the open session is somebody else's.
    #[must_use]
    pub fn is_viewing(&self) -> bool {
        self.attempts.is_viewing && self.active.is_some()
    }
}
