//! An attempt that is being replayed, a slice with each tick, so that the app can show its
//! progress.

use podlab_session::Session;
use podlab_session::attempt::Replay;

use super::attempts::Opening;
use crate::locale::{Locale, minutes_and_seconds};
use crate::theme::Meaning;

pub(crate) struct Loading {
    replay: Replay,
    opening: Opening,
    /// The text id of a warning that takes the place of the usual message at the end.
    warning: Option<&'static str>,
}

pub(crate) struct Loaded {
    pub(crate) session: Session,
    pub(crate) opening: Opening,
    /// Tells the user where the session stands.
    pub(crate) message: Option<(String, Meaning)>,
}

impl Loading {
    pub(crate) fn new(replay: Replay, opening: Opening, warning: Option<&'static str>) -> Self {
        Self { replay, opening, warning }
    }

    pub(crate) fn percent(&self) -> u64 {
        self.replay.percent()
    }

    /// Replays a slice; returns whether there is more.
    pub(crate) fn advance(&mut self) -> bool {
        self.replay.advance()
    }

    /// `speed` is in thousandths of real time.
    pub(crate) fn finish(self, speed: u64, locale: &Locale) -> Loaded {
        let Self { replay, mut opening, warning } = self;
        let diverged = replay.diverged_after();

        let mut session = replay.finish();
        session.cancel_all_requests();
        session.pace_mut().set_speed(speed);
        if let Opening::Viewed(at) = opening {
            session.pace_mut().pause();
            session.look_at(at.map_or(session.present(), |at| session.arrived_at() + at));
        }

        let (id, time, meaning) = match (warning, diverged, opening) {
            (Some(id), _, _) => (id, session.elapsed(), Meaning::Warning),
            (None, Some(at), _) => ("attempt-diverged", at, Meaning::Warning),
            (None, None, Opening::Viewed(_)) => {
                ("attempt-viewed", session.elapsed(), Meaning::Accent)
            }
            (None, None, _) => ("attempt-continued", session.elapsed(), Meaning::Accent),
        };
        let text = locale.with(id, &[("time", minutes_and_seconds(time).into())]);
        let message = (opening != Opening::New).then_some((text, meaning));

        // The file that was recorded by another version stays as it is, for grading.
        if diverged.is_some() && opening == Opening::Continued {
            opening = Opening::New;
        }
        Loaded { session, opening, message }
    }
}
