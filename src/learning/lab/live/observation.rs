//! One look at the live cluster: it records what has changed, and turns new steps into actions.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime, Sort};
use podlab_scenario::failure::{self, Plan, Purpose};
use podlab_scenario::player::Player;
use podlab_session::Session;
use podlab_session::past::Past;

use super::action::{Action, Retry};
use super::footprint::{Change, Changes};
use super::runs::Runs;
use super::steps::{self, Step, StepKind};
use super::{INSTANT, View, is_small, may_act};
use crate::account::{Account, Replay};
use crate::experiment::{Played, Programme};
use crate::recorder::Recorder;
use crate::recording::Fact;

/// Figures that are older are not shown.
const REVIEW_AGE_MAX: SimDuration = SimDuration::from_secs(10);

/// All that a rewind takes back.
#[derive(Clone)]
pub(super) struct Observer {
    /// It has the recorder and the acts, and never ends.
    pub(super) programme: Programme,
    timeline: Timeline,
    /// Oldest first.
    pub(super) actions: Vec<Action>,
    pub(super) runs: Runs,
    /// The length of the journal at the last observation, and its last entry.
    pub(super) entries_seen: usize,
    last_entry: Option<Entry<Input>>,
    typed_seen: u64,
    /// When the latest typed command that is known began.
    typed_until: SimTime,
    changes: Changes,
    /// The cluster at the last observation, if it is small or an action is expected.
    copy: Option<Arc<Player>>,
    /// The state before the latest input that may have started an action.
    before_input: Option<Arc<Before>>,
    /// Whether the load balancer calls an API server. It waits for the health check of one that has started.
    is_api_served: bool,
    pub(super) is_unreviewed: bool,
    reviewed_at: SimTime,
}

#[derive(Clone)]
enum Timeline {
    Ignored,
    Playing,
    Ended(Arc<Programme>),
}

struct Before {
    player: Arc<Player>,
    /// `None` in a cluster that is too large for replays.
    recorder: Option<Recorder>,
}

impl Observer {
    pub(super) fn new(view: &View<'_>, has_timeline: bool, runs: Runs) -> Self {
        let View { session, cluster, lesson, entries } = *view;
        let mut programme = match has_timeline {
            true => Programme::of(lesson, cluster),
            false => Programme::without_timeline(lesson, cluster),
        };
        programme.scenario = Arc::clone(session.scenario());
        programme.has_user = true;
        let timeline = match has_timeline {
            false => Timeline::Ignored,
            true if programme.is_over() => Timeline::Ended(Arc::new(programme.clone())),
            true => Timeline::Playing,
        };

        Self {
            programme,
            timeline,
            actions: Vec::new(),
            runs,
            entries_seen: entries.len(),
            last_entry: entries.last().cloned(),
            typed_seen: 0,
            // A large cluster is recorded only once its first command has started.
            typed_until: cluster.now().saturating_sub(super::LATE_MAX),
            changes: Changes::from_now(cluster),
            copy: is_small(cluster).then(|| Arc::new(Player::continuing(lesson, cluster))),
            before_input: None,
            is_api_served: true,
            is_unreviewed: false,
            reviewed_at: cluster.now(),
        }
    }

    pub(super) fn timeline(&self) -> Option<&Programme> {
        match &self.timeline {
            Timeline::Ignored => None,
            Timeline::Playing => Some(&self.programme),
            Timeline::Ended(programme) => Some(programme),
        }
    }

    pub(super) fn is_playing_timeline(&self) -> bool {
        matches!(self.timeline, Timeline::Playing)
    }

    pub(super) fn observed_at(&self) -> SimTime {
        self.programme.recording().until
    }

    pub(super) fn is_behind(&self) -> bool {
        self.observed_at().since(self.reviewed_at) > REVIEW_AGE_MAX
    }

    pub(super) fn is_past_of(&self, session: &Session) -> bool {
        let (entries, at) = (session.journal().entries(), self.observed_at());
        let shared = entries.get(..self.entries_seen);
        let has_same_inputs =
            shared.is_some_and(|shared| shared.last() == self.last_entry.as_ref());
        let has_no_others = entries.get(self.entries_seen).is_none_or(|next| next.at >= at);
        let copied_at = self.copy.as_ref().map_or(at, |copy| copy.cluster().now());
        at.max(copied_at) <= session.present() && has_same_inputs && has_no_others
    }

    /// Whether the journal has a new input that may start an action.
    pub(super) fn has_input(&self, view: &View<'_>) -> bool {
        let unseen = view.entries.iter().skip(self.entries_seen);
        unseen
            .into_iter()
            .any(|entry| may_act(&entry.input) && steps::is_by_user(view.session, entry))
    }

    pub(super) fn has_news(&self, view: &View<'_>) -> bool {
        self.has_input(view) || steps::typed_count(view.cluster) != self.typed_seen
    }

    pub(super) fn keep_copy(&mut self, view: &View<'_>) {
        self.copy = Some(Arc::new(Player::continuing(view.lesson, view.cluster)));
    }

    pub(super) fn drop_copies(&mut self) {
        (self.copy, self.before_input) = (None, None);
    }

    pub(super) fn repairable(&self) -> Vec<&Arc<Plan>> {
        let recording = self.programme.recording();
        let mut actions = Vec::from_iter(
            self.actions.iter().filter(|it| it.can_repair(recording, self.is_api_served)),
        );
        actions.stable_sort_by_key(|action| !action.was_repair_refused());
        actions.into_iter().filter_map(Action::broken).collect()
    }

    /// No input that may act comes before `quiet_until`.
    pub(super) fn observe(&mut self, view: &View<'_>, quiet_until: SimTime) {
        let cluster = view.cluster;
        let played = Played::in_lesson(view.lesson, cluster);
        let has_input = self.has_input(view);
        if has_input {
            let recorder = is_small(cluster).then(|| self.programme.recorder.clone());
            let player = self.copy.clone().or_else(|| self.copy_from_past(view));
            self.before_input = player.map(|player| Arc::new(Before { player, recorder }));
        }
        for step in self.new_steps(view) {
            self.begin(step, view);
        }

        for action in self.programme.recorder.new_actions(cluster) {
            if matches!(action.fact, Fact::Command { .. }) {
                self.programme.recorder.note(action.at, action.fact);
            }
        }
        self.note_changes(cluster);
        let open = self.actions.iter_mut().filter(|action| !action.item.is_final());
        self.programme.record(&played, &mut Vec::from_iter(open.map(|action| &mut action.item)));
        self.follow_actions(cluster);
        self.end_timeline_if_due(cluster);
        self.is_api_served =
            (0..cluster.control_plane_nodes().len()).any(|index| cluster.is_in_rotation(index));

        self.entries_seen = view.entries.len();
        self.last_entry = view.entries.last().cloned();
        self.is_unreviewed = true;
        self.copy = None;
        // A command that is running may start a script, as `fault NAME` does.
        let is_acting = self.actions.last().is_some_and(|action| {
            action.item.is_preparing()
                || !action.item.is_final() && self.programme.acts[action.act].done_at.is_none()
        });
        if is_small(cluster)
            && (is_acting || has_input || self.programme.next_observation() >= quiet_until)
        {
            self.keep_copy(view);
        }
    }

    /// The cluster at the last observation, where no input was expected or an old snapshot has let it go.
    fn copy_from_past(&self, view: &View<'_>) -> Option<Arc<Player>> {
        let is_before_inputs = view.entries.get(self.entries_seen)?.at > self.observed_at();
        let past = (is_before_inputs && is_small(view.cluster))
            .then(|| Past::at(view.session, self.observed_at()))?;
        Some(Arc::new(Player::continuing(past.lesson(), past.cluster())))
    }

    fn new_steps(&mut self, view: &View<'_>) -> Vec<Step> {
        let unseen = view.entries.iter().skip(self.entries_seen);
        let by_user = unseen.filter(|entry| steps::is_by_user(view.session, entry));
        let mut steps = Vec::from_iter(by_user.filter_map(steps::of_entry));

        let count = steps::typed_count(view.cluster);
        if std::mem::replace(&mut self.typed_seen, count) != count {
            let typed = steps::typed_since(view.cluster, self.typed_until);
            self.typed_until =
                typed.iter().map(|step| step.at + INSTANT).fold(self.typed_until, SimTime::max);
            steps.extend(typed);
        }
        steps.stable_sort_by_key(|step| step.at);
        steps
    }

    fn begin(&mut self, step: Step, view: &View<'_>) {
        let plan = self.plan_of(&step, view);
        if plan.is_some() {
            self.drop_call_of_failure();
        }
        let repaired = self.begin_repairs(&step, view);

        // Without anything else going on, all that follows is the doing of this action.
        let is_overlapped = self.programme.acts.iter().any(|act| act.is_open());
        let needs_replay = repaired.is_empty()
            && (is_overlapped || self.programme.recorder.is_unsettled(view.cluster));
        let replay = self.before_input.as_ref().filter(|_| needs_replay).and_then(|before| {
            Some(Replay::in_background(Player::clone(&before.player), before.recorder.clone()?))
        });
        let is_unattributed = needs_replay && replay.is_none();

        let played = Played::in_lesson(view.lesson, view.cluster);
        let mut stage = self.programme.stage(&played);
        let mut action =
            Action::begin(step, plan.clone(), replay, repaired.last().copied(), &mut stage);
        if let Some(plan) = plan {
            // A typed `fault NAME` may follow another command before the next observation.
            let is_current =
                |before: &&Arc<Before>| before.player.cluster().now() + INSTANT >= action.at();
            let before = match self.before_input.as_ref().filter(is_current) {
                Some(before) => before.player.cluster().clone(),
                None => {
                    Past::at(view.session, action.at().saturating_sub(INSTANT)).cluster().clone()
                }
            };
            self.runs.begin(&plan, &Arc::new(before));
            self.note_retry(&mut action, &plan);
        }

        self.actions.push(action);
        if is_unattributed {
            let open = self.actions.iter_mut().filter(|action| !action.item.is_final());
            open.for_each(|action| action.item.is_unattributed = true);
        }
    }

    fn plan_of(&self, step: &Step, view: &View<'_>) -> Option<Arc<Plan>> {
        let Purpose::Break { failure, site, repeat } = step.purpose()? else { return None };
        let failure = failure::find(view.session.scenario(), failure).ok()?;

        // Once its script has run, the plan would take the broken state for the one to restore.
        let earlier = self.before_input.as_ref().filter(|_| step.at < view.cluster.now());
        let mut clusters =
            earlier.map(|before| before.player.cluster()).into_iter().chain([view.cluster]);
        let plan =
            |cluster| Plan::repeating(failure, cluster, site.as_deref(), repeat.as_ref()).ok();
        clusters.find_map(plan).map(Arc::new)
    }

    /// A typed `fault NAME` starts the script of that failure, and both are one action.
    fn drop_call_of_failure(&mut self) {
        let Some(last) = self.actions.last_mut() else { return };
        let is_call = last.item.step().is_some_and(|step| {
            step.kind == StepKind::Typed && step.commands[0].starts_with("fault ")
        });
        if is_call && !last.item.is_final() && last.footprint.is_empty() {
            last.discard(&mut self.programme.acts);
        }
    }

    /// Returns the indices of the actions that this step repairs.
    fn begin_repairs(&mut self, step: &Step, view: &View<'_>) -> Vec<usize> {
        let StepKind::Script { purpose, number } = &step.kind else { return Vec::new() };
        let is_meant = |index: &usize| {
            self.actions[*index].broken().is_some_and(|plan| match purpose {
                Purpose::UndoAll { failure } => plan.failure.name == *failure,
                _ => Purpose::to_undo(plan) == *purpose,
            })
        };
        let mut repaired = Vec::from_iter((0..self.actions.len()).filter(is_meant));
        if matches!(purpose, Purpose::Undo { .. }) {
            repaired.drain(..repaired.len().saturating_sub(1));
        }

        // The replays of later actions have the failure, so they need its repair too.
        let is_own = |entry: &&Entry<Input>| matches!(&entry.input, Input::Script(script) if script.number == *number);
        if let Some((first, entry)) = repaired.first().zip(view.entries.iter().rfind(is_own)) {
            let later = self.programme.acts.iter_mut().skip(self.actions[*first].act + 1);
            later
                .filter_map(|act| act.replay.as_mut())
                .for_each(|replay| replay.submit(entry.clone()));
        }

        let played = Played::in_lesson(view.lesson, view.cluster);
        for index in &repaired {
            self.actions[*index].begin_repair(step.at, *number, &mut self.programme.stage(&played));
        }
        repaired
    }

    /// A fix and the failure that tries it out are one row, unless the fix has cost requests itself.
    fn note_retry(&mut self, action: &mut Action, plan: &Plan) {
        if plan.repeat.is_none() {
            return;
        }
        let is_fix = |last: &&mut Action| {
            last.item.step().and_then(Step::purpose) == Some(&Purpose::Protect)
        };
        if let Some(fix) = self.actions.last_mut().filter(is_fix) {
            fix.is_listed =
                fix.item.account().is_some_and(|account| account.outcome.requests_lost.own > 0);
        }

        let is_same = |earlier: &&Action| {
            earlier.plan.as_ref().is_some_and(|own| own.failure.name == plan.failure.name)
        };
        let earlier_at = self.actions.iter().rfind(is_same).map(Action::at);
        action.item.retry = Some(Retry { earlier_at, changes: Vec::new() });
    }

    /// Gives each write and each fault to the running action that has made it.
    fn note_changes(&mut self, cluster: &Cluster) {
        if self.actions.iter().all(|action| action.item.is_final()) {
            return self.changes = Changes::from_now(cluster);
        }

        for change in self.changes.advance(cluster) {
            if let Change::Fault(fault) = &change {
                self.actions.iter_mut().for_each(|action| action.footprint.note_later(fault));
            }
            let acts = &self.programme.acts;
            let mut running =
                self.actions.iter_mut().filter(|action| acts[action.act].done_at.is_none());
            if let Some(action) = running.rfind(|action| action.may_have_made(&change)) {
                action.footprint.add(change, cluster);
            }
        }
    }

    fn follow_actions(&mut self, cluster: &Cluster) {
        // A later failure may have overwritten what an earlier one has set, and its repair brings that back.
        for index in (0..self.actions.len()).rev() {
            let (own, later) = self.actions[index..].split_at_mut(1);
            let Programme { acts, recorder, .. } = &mut self.programme;
            own[0].follow(cluster, &recorder.recording, later, acts);
        }

        let Some(plan) = self.runs.last_plan() else { return };
        let is_last =
            |action: &&mut Action| action.plan.as_ref().is_some_and(|own| Arc::ptr_eq(own, plan));
        let Some(action) = self.actions.iter_mut().rfind(is_last) else { return };
        if !action.item.is_preparing() && action.item.error().is_none() {
            let is_done = self.programme.acts[action.act].done_at.is_some();
            let earlier = self.copy.as_deref().map(Player::cluster);
            let changes = self.runs.note_strike(earlier, is_done.then_some(cluster));
            if let Some((retry, changes)) = action.item.retry.as_mut().zip(changes) {
                retry.changes = changes;
            }
        }
    }

    fn end_timeline_if_due(&mut self, cluster: &Cluster) {
        if !self.is_playing_timeline() {
            return;
        }
        let Some(end) = self.programme.due_end(cluster) else { return };

        let mut ended = self.programme.clone();
        ended.end(end, cluster);
        self.timeline = Timeline::Ended(Arc::new(ended));
        self.programme.leave_timeline(cluster.now());
    }

    /// `accounts` has one for each act that was open at the instant `at`.
    pub(super) fn adopt(&mut self, accounts: &[Option<Account>], at: SimTime) {
        self.reviewed_at = at;
        self.programme.take_accounts(accounts);

        let acts = &mut self.programme.acts;
        let is_overlapped = acts.iter().filter(|act| act.is_open()).count() > 1;
        for action in self.actions.iter_mut().filter(|action| !action.item.is_final()) {
            action.item.take_account(accounts);
            action.close_if_over(&mut acts[action.act], at, is_overlapped);
            if let Some((plan, account)) = action.plan.as_ref().zip(action.item.account()) {
                self.runs.note_account(plan, account);
            }
        }

        // What had ended before every open act began can no longer explain anything.
        let first_open =
            acts.iter().find(|act| act.is_open()).map_or(SimTime::MAX, |act| act.started_at);
        for act in acts.iter_mut().filter(|act| act.closed_at.is_some_and(|end| end < first_open)) {
            (act.only_looks, act.replay) = (true, None);
        }
    }
}
