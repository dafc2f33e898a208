//! The one observer of the cluster that a user plays: its recording, and the history of what was done.
//!
//! It reads the session's own cluster, so nothing is simulated twice. Only time that has passed
//! unobserved, as after a rewind, is replayed from the journal.
//!
//! | module | its job |
//! |---|---|
//! | `observation` | one look at the cluster, which turns new `steps` into actions |
//! | `action` `footprint` | follows one action to its end, and knows whether a failure is still in effect |
//! | `review` | divides the recording among the actions, with replays if they overlap |
//! | `runs` `setup` | the runs of one failure side by side, and what was changed between them |

mod action;
mod footprint;
mod observation;
mod review;
mod runs;
mod setup;
pub(crate) mod steps;

use std::sync::Arc;

use podlab_cluster::{Cluster, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_model::{Kind, ObjectKey};
use podlab_scenario::failure::{Plan, Purpose, Repeat, Script};
use podlab_session::Session;
use podlab_session::past::Past;
use podlab_session::session::Branch;

use crate::experiment::{Item, Programme};
use crate::recording::Recording;
pub use action::{Retry, Standing};
use observation::Observer;
pub use review::Review;
pub use runs::{RunRow, RunTable, Runs};
pub use setup::{Difference, is_observed};
pub use steps::{Step, StepKind};

/// A cluster with more Pods or nodes is recorded only from the first action, and is never replayed.
const SMALL_MAX: usize = 300;
const SNAPSHOTS_MAX: usize = 32;
const WHOLE_SNAPSHOTS_MAX: usize = 2;
const SNAPSHOT_INTERVAL: SimDuration = SimDuration::from_secs(15);
/// After a rewind, so much is replayed at most in order to record it exactly.
const EXACT_REPLAY_MAX: SimDuration = SimDuration::from_secs(60);
/// An action that lies further back is looked at in a replay, and not in the present cluster.
const LATE_MAX: SimDuration = SimDuration::from_secs(1);
/// The shell has started a command this long after its key at the latest.
const KEY_DELAY: SimDuration = SimDuration::from_millis(100);
const INSTANT: SimDuration = SimDuration::from_micros(1);

/// What a session needs to have recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// A lesson: from the learner's first action.
    Actions,
    /// A sandbox: all the time.
    Everything,
    /// An experiment: from the start, at the same instants as `podlab run`.
    Timeline,
}

#[derive(Default)]
pub struct LiveRun {
    observer: Option<Observer>,
    /// Earlier states, oldest first. A rewind continues from the last one that is still true.
    snapshots: Vec<Observer>,
    branch: Branch,
    /// When a finished lesson became a sandbox. What was done before is not part of its history.
    explored_at: Option<SimTime>,
    /// The runs of the session before this one, if this has taken its place.
    inherited: Runs,
    /// Until recording starts: the journal's length and the typed commands at the last look.
    waited_at: Option<(usize, u64, SimTime)>,
    /// Kept for as long as the session moves on without stopping for observations.
    past: Option<Past>,
    /// The user does nothing before this instant.
    quiet_until: SimTime,
    reviews: review::Queue,
}

impl LiveRun {
    /// For a session that continues the runs of another.
    #[must_use]
    pub fn after(runs: Runs) -> Self {
        Self { inherited: runs, ..Self::default() }
    }

    /// `None` until recording has started.
    #[must_use]
    pub fn recording(&self) -> Option<&Recording> {
        Some(self.observer.as_ref()?.programme.recording())
    }

    /// The results of the scenario's timeline. They stop changing when it ends.
    #[must_use]
    pub fn timeline(&self) -> Option<&Programme> {
        self.observer.as_ref()?.timeline()
    }

    /// What the user has done, oldest first.
    pub fn actions(&self) -> impl DoubleEndedIterator<Item = &Item> + Clone {
        let all = self.observer.iter().flat_map(|observer| &observer.actions);
        all.filter(|action| action.is_listed).map(|action| &action.item)
    }

    /// The timeline's entries, including those still to come, and the user's actions, in order.
    #[must_use]
    pub fn history(&self) -> Vec<&Item> {
        let entries = self.timeline().into_iter().flat_map(|timeline| &timeline.items);
        let mut items = Vec::from_iter(entries.chain(self.actions()));
        items.stable_sort_by_key(|item| item.cue.at);
        items
    }

    /// When an item of the history began, or will begin.
    #[must_use]
    pub fn time_of(&self, item: &Item) -> SimTime {
        let zero = self.observer.as_ref().map(|observer| observer.programme.started_at);
        zero.unwrap_or_default() + item.cue.at
    }

    /// Whether the figures of unfinished actions are out of date, because replays are still running.
    #[must_use]
    pub fn is_behind(&self) -> bool {
        self.observer.as_ref().is_some_and(Observer::is_behind)
    }

    /// The latest failure that the user has injected.
    #[must_use]
    pub fn last_failure(&self) -> Option<&Item> {
        self.actions().rfind(|item| item.step().is_some_and(|step| step.failure().is_some()))
    }

    /// The user's failures that are still in effect, oldest first.
    pub fn broken(&self) -> impl DoubleEndedIterator<Item = &Arc<Plan>> + Clone {
        let all = self.observer.iter().flat_map(|observer| &observer.actions);
        all.filter_map(action::Action::broken)
    }

    /// Those of them whose repair can work now. One whose repair was refused comes first, since the
    /// last is offered.
    #[must_use]
    pub fn repairable(&self) -> Vec<&Arc<Plan>> {
        self.observer.as_ref().map_or_else(Vec::new, Observer::repairable)
    }

    /// Whether this failure has changed the object or the machine.
    #[must_use]
    pub fn has_changed(&self, plan: &Arc<Plan>, key: &ObjectKey) -> bool {
        let mut all = self.observer.iter().flat_map(|observer| &observer.actions);
        all.any(|action| {
            action.broken().is_some_and(|own| Arc::ptr_eq(own, plan))
                && action.footprint.includes(key)
        })
    }

    /// The script that repairs one failure, and keeps all that was changed since.
    #[must_use]
    pub fn to_repair(&self, plan: &Arc<Plan>, cluster: &Cluster) -> Script {
        Script::to_undo(plan, self.runs().repair(plan, cluster))
    }

    /// The latest script that repairs a failure or applies a fix.
    #[must_use]
    pub fn last_repair(&self) -> Option<&Item> {
        let mends = |step: &Step| step.is_repair() || step.purpose() == Some(&Purpose::Protect);
        self.actions().rfind(|item| item.step().is_some_and(mends))
    }

    #[must_use]
    pub fn runs(&self) -> &Runs {
        self.observer.as_ref().map_or(&self.inherited, |observer| &observer.runs)
    }

    /// What repeats the last run in the present cluster.
    #[must_use]
    pub fn to_repeat(&self, cluster: &Cluster) -> Option<Repeat> {
        let plan = self.runs().last_plan()?;
        self.runs().to_repeat(cluster, !self.broken().any(|broken| broken.is_like(plan)))
    }

    /// The session has to stop at this instant and call [`Self::follow`], or it will be replayed.
    #[must_use]
    pub fn next_observation(&self) -> Option<SimTime> {
        Some(self.observer.as_ref()?.programme.next_observation())
    }

    /// Call this just before a script or a fault is submitted. Replays and the tests of fixes then
    /// start from that very instant, also in a large cluster.
    pub fn expect_action(&mut self, session: &Session, coverage: Coverage) {
        self.follow(session, coverage);
        if session.scenario().has_hosts() {
            return;
        }
        let observer = self.observer.get_or_insert_with(|| {
            Observer::new(&View::of(session), false, self.inherited.clone())
        });
        observer.keep_copy(&View::of(session));
    }

    /// Whether the next [`Self::follow`] goes back, so that a review which is under way is of no use.
    #[must_use]
    pub fn is_rewound(&self, session: &Session) -> bool {
        self.branch != Branch::of(session)
    }

    /// For a replay, which knows the next input. Until then, nothing has to be kept ready for an action,
    /// and only [`Self::review`] brings the figures up to date.
    pub fn expect_quiet<'a>(
        &mut self,
        mut inputs: impl Iterator<Item = (SimTime, &'a Input)>,
        end: SimTime,
    ) {
        self.quiet_until = inputs.find(|(_, input)| may_act(input)).map_or(end, |(at, _)| at);
    }

    /// Call this whenever the session has changed.
    pub fn follow(&mut self, session: &Session, coverage: Coverage) {
        if session.is_in_the_past() || session.scenario().has_hosts() {
            return;
        }
        let is_rewound = self.is_rewound(session);
        if is_rewound {
            self.rewind(session);
        }
        if self.is_outdated(session, coverage) {
            let (branch, inherited) = (self.branch.clone(), std::mem::take(&mut self.inherited));
            let reviews = self.reviews.renewed();
            let explored_at = session.lesson().explored_at();
            *self = Self { branch, inherited, explored_at, reviews, ..Self::default() };
        }
        if self.observer.is_none() {
            self.observer = self.start(session, coverage);
            self.keep_snapshot();
        }

        let Some(observed_at) = self.recording().map(|recording| recording.until) else { return };
        let is_short = session.present().since(observed_at) <= EXACT_REPLAY_MAX;
        self.catch_up(session, is_rewound && is_short && is_small(session.cluster()));
        if self.next_observation().is_none_or(|next| next >= self.quiet_until) {
            self.review(session);
        }
    }

    /// Works the figures out again, if anything has been observed since.
    pub fn review(&mut self, session: &Session) {
        if session.is_in_the_past() {
            return;
        }
        if let Some(observer) = self.observer.as_mut().filter(|observer| observer.is_unreviewed) {
            self.reviews.start(observer, session.cluster());
        }
    }

    /// The review that waits for replays, if there is a new one. Hand it back to [`Self::adopt`].
    pub fn take_review(&mut self) -> Option<Review> {
        self.reviews.take()
    }

    /// Whether a review waits for replays, here or wherever it was taken.
    #[must_use]
    pub fn has_review(&self) -> bool {
        self.reviews.is_busy()
    }

    /// Takes in a finished review, unless the history has been rewound meanwhile.
    pub fn adopt(&mut self, review: Review) {
        if let Some(observer) = &mut self.observer {
            self.reviews.adopt(review, observer);
        }
    }

    /// Whether all has to be recorded again. An author may have saved the file.
    fn is_outdated(&self, session: &Session, coverage: Coverage) -> bool {
        let Some(observer) = &self.observer else {
            return self.explored_at != session.lesson().explored_at();
        };
        let is_same_file = Arc::ptr_eq(&observer.programme.scenario, session.scenario());
        self.explored_at != session.lesson().explored_at()
            || coverage == Coverage::Timeline && (observer.timeline().is_none() || !is_same_file)
    }

    /// `None` while there is nothing to record yet.
    fn start(&mut self, session: &Session, coverage: Coverage) -> Option<Observer> {
        let runs = self.inherited.clone();
        if coverage == Coverage::Timeline {
            return Some(Observer::new(
                &View::past(&Past::at_arrival(session), session),
                true,
                runs,
            ));
        }

        let is_small = is_small(session.cluster());
        let first = self.first_action(session, coverage, is_small);
        match first {
            Some(step) if is_small || step.kind != StepKind::Typed => {
                let at = step.at.saturating_sub(KEY_DELAY).max(session.arrived_at());
                let past = Past::at(session, at.max(self.explored_at.unwrap_or_default()));
                Some(Observer::new(&View::past(&past, session), false, runs))
            }
            None if !is_small || coverage == Coverage::Actions => None,
            _ => Some(Observer::new(&View::of(session), false, runs)),
        }
    }

    /// The first action that is worth recording. Of a resumed lesson, only the failures are.
    fn first_action(
        &mut self,
        session: &Session,
        coverage: Coverage,
        is_small: bool,
    ) -> Option<Step> {
        let (entries, typed) = (session.journal().entries(), steps::typed_count(session.cluster()));
        let last = self.waited_at.replace((entries.len(), typed, session.present()));
        let has_news = last.is_none_or(|(seen, typed_seen, _)| {
            typed != typed_seen || entries.iter().skip(seen).any(|entry| may_act(&entry.input))
        });
        if !has_news {
            return None;
        }

        let waited_until = last.map_or(session.present(), |(.., at)| at);
        let counts = |step: &Step| match coverage {
            _ if Some(step.at) < self.explored_at => false,
            Coverage::Actions => step.failure().is_some() || is_small && step.at >= waited_until,
            _ => true,
        };
        steps::with_called_failures(session).into_iter().find(counts)
    }

    /// With `is_exact`, time that has passed unobserved is replayed even without a timeline.
    fn catch_up(&mut self, session: &Session, is_exact: bool) {
        let present = session.present();
        loop {
            let Some(observer) = &self.observer else { return };
            let is_exact = is_exact || observer.is_playing_timeline();
            let due = observer.programme.next_observation();
            let unseen = &session.journal().entries()[observer.entries_seen..];

            // What was typed is still on the terminal later, but a script is planned for its instant.
            let is_missed = |entry: &&Entry<Input>| match entry.input {
                // `podlab run` does not stop at the faults that the timeline's own scripts cause.
                _ if observer.is_playing_timeline() && !steps::is_by_user(session, entry) => false,
                _ if is_exact => may_act(&entry.input) && entry.at < present,
                Input::Script(_) => present.since(entry.at) > LATE_MAX,
                _ => false,
            };
            let acted_at = unseen.iter().find(is_missed).map(|entry| entry.at);
            let missed = Some(due).filter(|due| is_exact && *due < present);
            let Some(at) = missed.into_iter().chain(acted_at).min() else {
                let is_stepping = session.pace().is_paused()
                    && !observer.is_playing_timeline()
                    && observer.programme.recording().until < present;
                if due <= present || is_stepping || observer.has_news(&View::of(session)) {
                    self.past = None;
                    self.observe(&View::of(session));
                }
                return;
            };

            let before = at.saturating_sub(INSTANT).max(observer.programme.recording().until);
            let kept = self.past.take().filter(|past| is_exact && past.cluster().now() <= before);
            let mut past = kept.unwrap_or_else(|| Past::at(session, before));
            if acted_at == Some(at) && before < at {
                past.advance(session, before);
                self.observe(&View::past(&past, session));
            }
            past.advance(session, at);
            self.observe(&View::past(&past, session));
            self.past = Some(past);
        }
    }

    fn observe(&mut self, view: &View<'_>) {
        let Some(observer) = &self.observer else { return };
        // An undo goes back to just before an action.
        let kept_at = self.snapshots.last().map(Observer::observed_at).unwrap_or_default();
        if observer.has_input(view) || observer.observed_at().since(kept_at) >= SNAPSHOT_INTERVAL {
            self.keep_snapshot();
        }
        // In a replay of the session's own past, its journal has the next input.
        let later = &view.session.journal().entries()[view.entries.len()..];
        let known = later.iter().find(|entry| may_act(&entry.input)).map(|entry| entry.at);
        let quiet_until = known.unwrap_or(self.quiet_until.max(view.session.present()));
        self.observer.iter_mut().for_each(|observer| observer.observe(view, quiet_until));
    }

    fn keep_snapshot(&mut self) {
        let Some(observer) = &self.observer else { return };
        let times = Vec::from_iter(self.snapshots.iter().map(Observer::observed_at));
        if times.last() == Some(&observer.observed_at()) {
            return;
        }
        // The first one stays, so that a long rewind still finds a beginning.
        if times.len() == SNAPSHOTS_MAX {
            let gap = |index: &usize| times[index + 1].since(times[index - 1]);
            self.snapshots.remove((1..SNAPSHOTS_MAX / 2).min_by_key(gap).unwrap_or(1));
        }
        self.snapshots.push(observer.clone());
        // An undo seldom goes back further, and a copy of the cluster takes megabytes.
        self.snapshots.iter_mut().rev().skip(WHOLE_SNAPSHOTS_MAX).for_each(Observer::drop_copies);
    }

    fn rewind(&mut self, session: &Session) {
        self.snapshots.extend(self.observer.take());
        self.snapshots.retain(|snapshot| snapshot.is_past_of(session));
        self.observer = self.snapshots.pop();
        self.keep_snapshot();

        self.observer.iter_mut().for_each(|observer| observer.is_unreviewed = true);
        (self.branch, self.past, self.waited_at) = (Branch::of(session), None, None);
        self.quiet_until = SimTime::ZERO;
        self.reviews = self.reviews.renewed();
    }
}

/// A session at the present, or at an instant of its past.
struct View<'a> {
    session: &'a Session,
    cluster: &'a Cluster,
    lesson: &'a podlab_scenario::Lesson,
    /// The journal up to that instant.
    entries: &'a [Entry<Input>],
}

impl<'a> View<'a> {
    fn of(session: &'a Session) -> Self {
        let entries = session.journal().entries();
        Self { session, cluster: session.cluster(), lesson: session.lesson(), entries }
    }

    fn past(past: &'a Past, session: &'a Session) -> Self {
        let entries = &session.journal().entries()[..past.journal_len()];
        Self { session, cluster: past.cluster(), lesson: past.lesson(), entries }
    }
}

/// Whether copies of this cluster can be simulated without slowing the app down.
#[must_use]
pub fn is_small(cluster: &Cluster) -> bool {
    cluster.nodes().len() <= SMALL_MAX && cluster.count_of(Kind::Pod) <= SMALL_MAX
}

fn may_act(input: &Input) -> bool {
    match input {
        Input::Keys { bytes, .. } => bytes.contains(&b'\r'),
        Input::Script(_) | Input::Fault(_) | Input::Kubectl { .. } | Input::AtTerminal { .. } => {
            true
        }
        _ => false,
    }
}
