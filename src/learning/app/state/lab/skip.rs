//! Skipping ahead in simulated time, a part in each frame.

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Item, Programme};
use podlab_scenario::LessonAction;
use podlab_scenario::timed_steps::Pacing;
use podlab_session::Session;

use super::repairs::{Repairs, Step};
use super::{Lab, Notice, Pauses, SIGNALS_PER_FRAME, awaits_user};

/// A skip goes on in steps of this length while no account asks for shorter ones.
const SKIP_STEP: SimDuration = SimDuration::from_secs(1);
/// Longer than any default timer of Kubernetes.
const EVENT_WAIT_MAX: SimDuration = SimDuration::from_secs(400);

#[derive(Clone, Copy)]
pub(super) enum Skip {
    /// Until the cluster is repaired, and the next failure has been started.
    Repairs,
    Preparation,
    /// Until the programme is longer than this.
    InProgramme(usize),
    WholeProgramme,
    /// Until the recording has more lines than this, or until this instant.
    ToEvent(usize, SimTime),
    /// Until the recording has more lines than this, or every action has its result.
    ToNews(usize),
    /// A moment is told whole once its second is over.
    Until(SimTime),
}

impl Lab {
    pub(super) fn skip_to_news(&mut self, session: &mut Session) {
        session.look_at_present();
        self.skip = Some(match self.programme().filter(|programme| !programme.is_over()) {
            Some(programme) => Skip::InProgramme(programme.length()),
            None => Skip::ToNews(self.event_count()),
        });
    }

    pub(super) fn skip_to_event(&mut self, session: &mut Session) {
        session.look_at_present();
        self.skip = Some(Skip::ToEvent(self.event_count(), session.present() + EVENT_WAIT_MAX));
    }

    /// Whether it skips ahead, through repairs or to the next news.
    #[must_use]
    pub fn is_skipping(&self) -> bool {
        self.skip.is_some()
    }

    /// Whether a changed file is on its way to its results.
    pub(crate) fn is_playing_through(&self) -> bool {
        matches!(self.skip, Some(Skip::WholeProgramme))
    }

    /// A fix and a changed file run through to their results.
    pub(super) fn pauses(&self) -> Pauses {
        match self.skip {
            Some(Skip::Repairs | Skip::Preparation | Skip::WholeProgramme) => Pauses::Ignored,
            _ => Pauses::Kept,
        }
    }

    /// Does the part of a skip that fits between two frames.
    pub fn work(&mut self, session: &mut Session) {
        let lesson = session.lesson();
        if self.is_playing_through() && lesson.is_timed() && lesson.pacing() != Pacing::Unattended {
            session.perform(LessonAction::PlayThrough);
        }

        let last_signal = session.cluster().steps() + SIGNALS_PER_FRAME;
        while session.cluster().steps() < last_signal {
            if matches!(self.skip, Some(Skip::Repairs)) {
                self.go_on_repairing(session);
            }
            self.skip = self.rest_of_skip(session);
            if self.skip.is_none() {
                return self.note_skipped_time(session);
            }

            let next = self.live.next_observation().map(|at| at.since(session.present()));
            let span = next.filter(|span| *span > SimDuration::ZERO).unwrap_or(SKIP_STEP);
            self.advance(session, span, self.pauses());
            // Whether an action is over may depend on a replay.
            self.review();
        }
    }

    fn rest_of_skip(&self, session: &Session) -> Option<Skip> {
        let (now, programme) = (session.present(), self.programme());
        let end_of_moment = Some(Skip::Until(now + SimDuration::from_secs(1)));
        match self.skip? {
            _ if session.is_in_the_past() => None,
            Skip::Preparation if !self.live.last_failure().is_some_and(Item::is_preparing) => None,
            Skip::Until(at) if now >= at => None,
            Skip::ToNews(_) if !self.awaits_result() => None,
            Skip::ToNews(known) if self.event_count() > known => end_of_moment,
            Skip::ToEvent(known, end) if self.event_count() > known || now >= end => None,
            Skip::InProgramme(_) | Skip::WholeProgramme
                if programme.is_none_or(Programme::is_over) =>
            {
                None
            }
            Skip::InProgramme(_) if awaits_user(session) => None,
            Skip::InProgramme(known) if programme.is_some_and(|it| it.length() > known) => {
                end_of_moment
            }
            skip => Some(skip),
        }
    }

    /// Whether a result or an entry of the timeline is still to come.
    #[must_use]
    pub fn can_skip(&self) -> bool {
        let has_entries = self.programme().is_some_and(|programme| !programme.is_over());
        !self.is_repairing() && (has_entries || self.awaits_result())
    }

    /// Whether an action has neither recovered nor turned out to last.
    #[must_use]
    pub fn awaits_result(&self) -> bool {
        self.live.actions().any(|item| !item.is_final() && !item.is_over())
    }

    fn note_skipped_time(&mut self, session: &Session) {
        let skipped = self.skipped_from.take().map(|from| session.present().since(from));
        if let Some(span) = skipped.filter(|span| *span >= SKIP_STEP) {
            self.notice.get_or_insert(Notice::Skipped(span));
        }
    }

    fn event_count(&self) -> usize {
        self.live.recording().map_or(0, |recording| recording.lines.len())
    }

    fn go_on_repairing(&mut self, session: &mut Session) {
        if session.is_in_the_past() {
            return self.repairs = Repairs::default();
        }

        match self.repairs.step(&self.live, session) {
            Ok(Step::Wait) => {}
            Ok(Step::Run(script)) => self.start(session, script),
            Ok(Step::Break(plan)) => self.cause(session, &plan),
            Ok(Step::Idle) => self.skip = None,
            Err(error) => (self.skip, self.notice) = (None, Some(Notice::Refused(error))),
        }
    }
}
