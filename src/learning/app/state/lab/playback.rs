//! The clock of a narrated scenario: it pauses while a step waits, and runs faster during long waits.
//!
//! Neither changes the simulation, so the results equal those of `podlab run`.

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::Programme;

use podlab_session::Session;

/// A shorter wait is played at the normal speed.
const LONG_WAIT: SimDuration = SimDuration::from_secs(20);
/// So long after a change, and before the next entry, the clock runs at the normal speed.
const MARGIN: SimDuration = SimDuration::from_secs(3);
/// A timeline without a `duration` ends about this long after its last entry.
const LAST_WAIT: SimDuration = SimDuration::from_secs(120);
const NORMAL_SPEED: u64 = 1_000;

/// Who watches a scenario.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Audience {
    /// A script or a program, for which the clock never waits.
    #[default]
    Script,
    /// A person in the plain mode, which cannot mark a faster clock.
    Reader,
    Viewer,
}

#[derive(Default)]
pub struct Playback {
    pub audience: Audience,
    /// Whether the user has switched off the faster waits.
    pub keeps_speed: bool,
    /// When the clock has paused for the step that waits. The user may let it run meanwhile.
    waited_at: Option<SimTime>,
    /// When it has paused at the end of the timeline.
    ended_at: Option<SimTime>,
    /// Whether the results are still to come after that pause.
    is_before_ending: bool,
}

impl Playback {
    /// Pauses the clock when a step begins to wait, and resumes it when the user has gone on. Returns
    /// whether it has paused.
    pub(crate) fn follow_steps(&mut self, session: &mut Session) -> bool {
        let (is_waiting, present) = (session.present_lesson().is_waiting(), session.present());
        match self.waited_at {
            None if is_waiting => {
                self.waited_at = Some(present);
                session.pace_mut().pause();
                return true;
            }
            // After a rewind, the user decides when time goes on.
            Some(at) if present < at => self.waited_at = None,
            Some(_) if !is_waiting => {
                self.waited_at = None;
                session.pace_mut().resume();
            }
            _ => {}
        }
        false
    }

    /// Pauses the clock if the timeline has just ended, and returns whether it has.
    pub(crate) fn follow_end(&mut self, has_just_ended: bool, session: &mut Session) -> bool {
        let is_due = has_just_ended
            && self.audience == Audience::Viewer
            && session.lesson().is_timed()
            && self.ended_at != Some(session.present());
        if is_due {
            session.pace_mut().pause();
            (self.ended_at, self.is_before_ending) = (Some(session.present()), true);
        }
        is_due
    }

    /// Whether the last step's result is still shown, and the user has yet to ask for the results.
    #[must_use]
    pub fn is_before_ending(&self, session: &Session) -> bool {
        self.is_before_ending
            && session.pace().is_paused()
            && self.ended_at == Some(session.present())
    }

    pub fn reach_ending(&mut self) {
        self.is_before_ending = false;
    }

    /// How many times faster than normal the present wait can be played. `None` if it is short,
    /// or the user has chosen a speed.
    pub(crate) fn wait_speed(&self, timeline: &Programme, session: &Session) -> Option<u64> {
        if self.audience != Audience::Viewer
            || timeline.is_over()
            || session.is_in_the_past()
            || session.pace().is_paused()
            || session.pace().speed() != NORMAL_SPEED
            || !session.lesson().is_timed()
            || session.lesson().is_waiting()
            || session.lesson().awaited_goal().is_some()
        {
            return None;
        }

        let now = session.present();
        let times = timeline.items.iter().map(|item| timeline.started_at + item.cue.at);
        let last_entry = times.clone().rfind(|at| *at <= now).unwrap_or(timeline.started_at);
        let last_event = timeline.recording().lines.last().map(|line| line.at);
        let from = last_entry.max(last_event.unwrap_or_default());
        let next = times.filter(|at| *at > now).chain(timeline.ends_at()).min();
        let to = next.unwrap_or(from.max(now) + LAST_WAIT);

        let is_quiet = to.since(from) > LONG_WAIT && from + MARGIN <= now && now + MARGIN < to;
        is_quiet.then_some(match to.since(from).as_secs() {
            ..=40 => 5,
            41..=120 => 10,
            _ => 30,
        })
    }
}
