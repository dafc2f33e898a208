//! An attempt that is being replayed, a slice with each tick, so that the app can show its
//! progress.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::Coverage;
use podlab_scenario::{Scenario, Size};
use podlab_session::Session;
use podlab_session::attempt::{Replay, scenario_hash};

use super::attempts::Opening;
use super::lab::{Lab, coverage, draft};
use crate::locale::{Locale, minutes_and_seconds};
use crate::symbols::Meaning;

/// An action that is over needs no more replays, but that shows only when it is measured.
const MEASURING_INTERVAL: SimDuration = SimDuration::from_secs(10);

/// The lab takes about a second to replay this much.
const LONG_ATTEMPT: SimDuration = SimDuration::from_secs(600);

pub struct Loading {
    replay: Replay,
    lab: Lab,
    measured_at: SimTime,
    opening: Opening,
    /// The text id of a warning that takes the place of the usual message at the end.
    warning: Option<&'static str>,
    /// The lesson as it is today. The attempt has its own copy, which may be older.
    pub current: Option<Arc<Scenario>>,
}

pub struct Loaded {
    pub session: Session,
    pub lab: Lab,
    pub opening: Opening,
    /// The scenario that the user chose, if an attempt at it is continued.
    pub opened: Option<Arc<Scenario>>,
    /// Tells the user where the session stands.
    pub message: Option<(String, Meaning)>,
}

impl Loading {
    pub fn new(replay: Replay, opening: Opening, warning: Option<&'static str>) -> Self {
        Self {
            replay,
            lab: Lab::default(),
            measured_at: SimTime::ZERO,
            opening,
            warning,
            current: None,
        }
    }

    pub fn lesson_name(&self) -> &str {
        self.replay.session().scenario().name()
    }

    pub fn percent(&self) -> u64 {
        self.replay.percent()
    }

    /// The lesson to start over with, if that is worth offering instead of the wait.
    #[must_use]
    pub fn fresh_start(&self) -> Option<&Arc<Scenario>> {
        let session = self.replay.session();
        let is_long = self.replay.rest().1.since(session.arrived_at()) >= LONG_ATTEMPT;
        self.current.as_ref().filter(|_| {
            is_long && self.opening == Opening::Continued && session.lesson().is_sandbox()
        })
    }

    /// Replays a slice; returns whether there is more.
    pub fn advance(&mut self) -> bool {
        if self.opening == Opening::New || coverage(self.replay.session()) == Coverage::Actions {
            return self.replay.advance();
        }

        // Whoever has left a sandbox broken needs its history and its repairs again, and
        // whoever opens a link has come for its result.
        self.replay.advance_watched(&mut |replay| {
            let (session, (inputs, end)) = (replay.session(), replay.rest());
            self.lab.live.expect_quiet(inputs, end);
            self.lab.follow(session);
            if session.present().since(self.measured_at) >= MEASURING_INTERVAL {
                self.measured_at = session.present();
                self.lab.finish_measuring(session);
            }
            Some(self.lab.live.next_observation()?.since(session.present()))
        })
    }

    /// `speed` is in thousandths of real time.
    pub fn finish(self, speed: u64, locale: &Locale) -> Loaded {
        let Self { replay, mut lab, mut opening, warning, current, .. } = self;
        let diverged = replay.diverged_after();
        let unverified = replay.unverified_result();

        let mut session = replay.finish();
        session.cancel_all_requests();
        session.pace_mut().set_speed(speed);
        if let Opening::Viewed(at) = opening {
            session.pace_mut().pause();
            session.look_at(at.map_or(session.present(), |at| session.arrived_at() + at));
        }

        let opened = current.filter(|_| opening == Opening::Continued);
        let newer = opened.as_ref().filter(|current| !is_same_lesson(session.scenario(), current));
        let (id, time, mut meaning) = match (warning, diverged, opening) {
            (Some(id), _, _) => (id, session.elapsed(), Meaning::Warning),
            (None, Some(at), _) => ("attempt-diverged", at, Meaning::Warning),
            (None, None, Opening::Viewed(_)) => {
                ("attempt-viewed", session.elapsed(), Meaning::Accent)
            }
            _ if newer.is_some() => ("attempt-continued-older", session.elapsed(), Meaning::Accent),
            _ => ("attempt-continued", session.elapsed(), Meaning::Accent),
        };
        let sentence = |id, time| locale.with(id, &[("time", minutes_and_seconds(time).into())]);
        let mut sentences = vec![sentence(id, time)];
        if warning.is_none() && diverged.is_some() && opening == Opening::Continued {
            sentences.insert(0, sentence("attempt-continued-older", session.elapsed()));
        }

        if let Some(recorded) = &unverified {
            let points_max = session.present_lesson().score().points_max;
            let values = [("points", recorded.points.into()), ("max", points_max.into())];
            sentences.push(locale.with("attempt-recorded", &values));
            meaning = Meaning::Warning;
        }

        if newer.is_some() && warning.is_none() {
            let may_be_edited = podlab_scenario::experiment::is_experiment(session.scenario());
            sentences.push(locale.text(if may_be_edited {
                "draft-differs"
            } else {
                "attempt-older-text"
            }));
        }
        let message = (opening != Opening::New).then(|| (sentences.join(" "), meaning));

        // The file that was recorded by another version stays as it is, for grading.
        if (diverged.is_some() || unverified.is_some()) && opening == Opening::Continued {
            opening = Opening::New;
        }

        lab.draft.mistake = draft::earlier_mistake(&session, locale);
        Loaded { session, lab, opening, opened, message }
    }
}

/// Whether two scenarios have the same text, apart from line ends and the size of the cluster.
pub(super) fn is_same_lesson(one: &Arc<Scenario>, other: &Arc<Scenario>) -> bool {
    let small = |scenario: &Arc<Scenario>| {
        scenario.in_size(Size::Small).ok().map(|small| scenario_hash(&small.text))
    };
    one.text == other.text || small(one).is_some_and(|one| Some(one) == small(other))
}
