//! The clock of a narrated scenario: it pauses before each step, and runs faster during long waits.
//!
//! Neither changes the simulation, so the results equal those of `podlab run`.

use podlab_engine::{SimDuration, SimTime, SortedSet};
use podlab_lab::Programme;
use podlab_scenario::narration;
use podlab_session::Session;

/// A typed command takes simulated time. This much is left for commands before the step begins.
const LEAD: SimDuration = SimDuration::from_secs(1);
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
    /// The latest pause. The clock continues from there when the user resumes it.
    paused_at: Option<SimTime>,
    /// Whether the clock has paused at the end of the timeline, and the results are still to come.
    is_before_ending: bool,
}

/// An entry that has `say`. The entries without one that follow it belong to it.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    /// From 1.
    pub number: usize,
    /// The index of its item in the timeline.
    pub item: usize,
    pub pause_at: SimTime,
    pub at: SimTime,
}

/// In the order of their times. An entry that repeats is a step only the first time.
#[must_use]
pub fn steps(timeline: &Programme) -> Vec<Step> {
    let (mut steps, mut seen) = (Vec::new(), SortedSet::new());
    let mut previous = timeline.started_at;
    for (index, item) in timeline.items.iter().enumerate() {
        let at = timeline.started_at + item.cue.at;
        if seen.insert(item.cue.entry) && narration::has_text(&timeline.scenario, item.cue.entry) {
            let pause_at = at.saturating_sub(LEAD.min(at.since(previous) / 2));
            steps.push(Step { number: steps.len() + 1, item: index, pause_at, at });
        }
        previous = at;
    }
    steps
}

impl Step {
    /// Whether the step is announced at this instant, but has not begun.
    #[must_use]
    pub fn is_due(self, now: SimTime) -> bool {
        now == self.pause_at || (self.pause_at..self.at).contains(&now)
    }
}

impl Playback {
    /// The next instant, from the present on, at which the clock has to pause.
    pub(super) fn next_pause(&self, timeline: &Programme, present: SimTime) -> Option<SimTime> {
        if self.audience == Audience::Script {
            return None;
        }
        let steps = steps(timeline);
        let has_ending =
            timeline.is_over() && !steps.is_empty() && self.audience == Audience::Viewer;
        let end = timeline.ends_at().filter(|_| has_ending);

        let is_played = |step: &&Step| timeline.ends_at().is_none_or(|end| step.at <= end);
        let mut pauses = steps.iter().filter(is_played).map(|step| step.pause_at).chain(end);
        pauses.find(|at| *at > present || *at == present && self.paused_at != Some(present))
    }

    pub(super) fn pause(&mut self, session: &mut Session, is_at_end: bool) {
        session.pace_mut().pause();
        (self.paused_at, self.is_before_ending) = (Some(session.present()), is_at_end);
    }

    /// Whether the last step's result is still shown, and the user has yet to ask for the results.
    #[must_use]
    pub fn is_before_ending(&self, session: &Session) -> bool {
        self.is_before_ending
            && session.pace().is_paused()
            && self.paused_at == Some(session.present())
    }

    pub fn reach_ending(&mut self) {
        self.is_before_ending = false;
    }

    /// How many times faster than normal the present wait can be played. `None` if it is short,
    /// or the user has chosen a speed.
    pub(super) fn wait_speed(&self, timeline: &Programme, session: &Session) -> Option<u64> {
        if self.audience != Audience::Viewer
            || timeline.is_over()
            || session.is_in_the_past()
            || session.pace().is_paused()
            || session.pace().speed() != NORMAL_SPEED
            || !narration::is_narrated(&timeline.scenario)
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
