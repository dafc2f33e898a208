//! Keeps an account in step with a session, whoever has broken something and however.
//!
//! It reads the journal and the trace, so a failure from the list, the word `fault`, a timeline and
//! a typed `kubectl drain` all get an account in the same way.
//!
//! Beside that account it keeps the `repairs` that are still due, and the `runs` so far, which are
//! told apart by the `setup` of the application. A rewind takes all of them back.

mod repairs;
mod runs;
mod setup;

use std::sync::Arc;

use podlab_cluster::kubectl::SCRIPTED_INVOCATIONS;
use podlab_cluster::{Cluster, Input};
use podlab_engine::journal::Entry;
use podlab_engine::{SimDuration, SimTime};
use podlab_model::Kind;
use podlab_scenario::failure::{self, Plan, Purpose, Repeat, Script, Target};
use podlab_session::Session;
use podlab_session::session::Branch;

use crate::account::{Account, Ending, HarmKind};
use crate::comparison::Comparison;
use crate::recorder::{Action, actions};
use crate::recording::Fact;
use crate::watch::Watch;
pub use repairs::Repairs;
pub use runs::{RunRow, RunTable, Runs};
pub use setup::Difference;

/// The cluster is copied this often, since any command may turn out to have begun a failure.
const COPY_INTERVAL: SimDuration = SimDuration::from_secs(1);
/// In a cluster with more Pods or nodes that would be felt, so only the lab's failures are followed.
const SMALL_MAX: usize = 300;
/// An edit has done harm if visitors still lose requests after this long. Its rollout alone is no failure.
const EDIT_TIME_MAX: SimDuration = SimDuration::from_secs(20);
const MARKS_MAX: usize = 64;

/// The lab's view of one session.
#[derive(Clone, Default)]
pub struct Follower {
    state: State,
    /// The runs of the session before this one, if this has taken its place.
    inherited: Runs,
    /// Earlier states, oldest first, for a rewind.
    marks: Vec<Mark>,
    branch: Branch,
    /// The cluster at the last observation.
    recent: Option<Arc<Cluster>>,
    entries_seen: usize,
    observed_at: SimTime,
    /// How many have begun.
    troubles: u64,
}

/// What a rewind takes back.
#[derive(Clone, Default)]
struct State {
    trouble: Option<Trouble>,
    /// A command that was typed after a run. The result of that run stays unless this does harm.
    aside: Option<Trouble>,
    runs: Runs,
    /// What the learner has changed since the last run.
    edits: Vec<Difference>,
    repairs: Repairs,
}

#[derive(Clone)]
struct Mark {
    at: SimTime,
    /// The length of the journal and its last entry, by which another branch is told apart.
    entries: usize,
    last_entry: Option<Entry<Input>>,
    state: State,
}

/// The latest failure of a session.
#[derive(Clone)]
pub struct Trouble {
    /// Counts the troubles of a session from 1.
    pub number: u64,
    /// Whether the learner has caused it by its name.
    pub is_learners: bool,
    pub watch: Watch,
    /// It begins when the account has ended for the first time.
    pub comparison: Option<Comparison>,
    before: Arc<Cluster>,
}

impl Follower {
    #[must_use]
    pub fn trouble(&self) -> Option<&Trouble> {
        self.state.trouble.as_ref()
    }

    /// That of the failure that was [expected](Self::expect_failure) at this instant, as long as no
    /// other has taken its place.
    #[must_use]
    pub fn watch_since(&self, at: SimTime) -> Option<&Watch> {
        let mut troubles = self.state.aside.iter().chain(self.trouble());
        troubles.find(|it| it.before.now() == at).map(|it| &it.watch)
    }

    #[must_use]
    pub fn runs(&self) -> &Runs {
        &self.state.runs
    }

    /// What repeats the last run in the present cluster.
    #[must_use]
    pub fn to_repeat(&self, cluster: &Cluster) -> Option<Repeat> {
        let plan = self.runs().last_plan()?;
        self.runs().to_repeat(cluster, !self.repairs().is_broken(plan))
    }

    /// For a session that goes on with the runs of another.
    #[must_use]
    pub fn after(runs: Runs) -> Self {
        let state = State { runs: runs.clone(), ..State::default() };
        Self { state, inherited: runs, ..Self::default() }
    }

    /// What the learner has changed since the last run, once that has recovered.
    #[must_use]
    pub fn edits(&self) -> &[Difference] {
        &self.state.edits
    }

    #[must_use]
    pub fn repairs(&self) -> &Repairs {
        &self.state.repairs
    }

    /// The script that repairs a failure in the present cluster.
    #[must_use]
    pub fn to_repair(&self, plan: &Plan, cluster: &Cluster) -> Script {
        Script::to_undo(plan, self.repair_commands(plan, cluster))
    }

    /// The commands of that script. They keep what the learner has changed since the failure.
    #[must_use]
    pub fn repair_commands(&self, plan: &Plan, cluster: &Cluster) -> Vec<String> {
        match &self.repairs().undone_by(&Purpose::to_undo(plan))[..] {
            [only] => self.state.runs.repair(only, cluster),
            all => all.iter().rev().flat_map(|it| it.commands(&it.failure.undo)).collect(),
        }
    }

    /// The script that repairs a failure on every object that has it, the latest first.
    #[must_use]
    pub fn to_repair_all(&self, failure: &str, cluster: &Cluster) -> Script {
        let plans = self.repairs().broken().iter().rev().filter(|it| it.failure.name == failure);
        let mut commands = Vec::from_iter(plans.flat_map(|it| self.repair_commands(it, cluster)));
        commands.dedup();
        Script::new(Purpose::UndoAll { failure: failure.to_owned() }, commands)
    }

    /// While an account is open: how much time may pass until the next call of [`Self::follow`].
    #[must_use]
    pub fn interval(&self) -> Option<SimDuration> {
        let watch = &self.state.aside.as_ref().or(self.trouble())?.watch;
        (!watch.has_ended()).then(|| watch.interval())
    }

    /// To be called whenever the session has changed.
    pub fn follow(&mut self, session: &Session) {
        if session.is_in_the_past() || session.scenario().has_hosts() {
            return;
        }
        if self.branch != Branch::of(session) {
            self.change_branch(session);
        }

        let cluster = session.cluster();
        let has_script = self.read_journal(session);
        let interval = self.interval().unwrap_or(COPY_INTERVAL);
        let is_due = cluster.now().since(self.observed_at) >= interval;
        let is_stepping = session.pace().is_paused() && cluster.now() > self.observed_at;
        if !has_script && !is_due && !is_stepping {
            return;
        }

        let length = self.account().map(Account::length);
        self.notice_action(session);
        self.observe(session);
        self.review_repairs(cluster);
        self.look(cluster);
        if has_script || self.account().map(Account::length) != length {
            self.mark(session);
        }
    }

    /// Finds the failures that are not repaired in a session that nobody has followed, such as that of
    /// a seat after a reload. They get no account.
    pub fn recall_broken(&mut self, session: &Session) {
        if self.repairs().broken().is_empty() && self.trouble().is_none_or(|it| !it.is_learners) {
            self.state.repairs.recall(session);
        }
    }

    /// Handles about this many steps of the simulation of the comparison.
    pub fn compare(&mut self, steps: u64) {
        if let Some(Trouble { comparison: Some(comparison), .. }) = &mut self.state.trouble {
            comparison.advance(steps);
        }
    }

    /// The comparison of the latest failure, for a face that runs it in the background.
    pub fn comparison_mut(&mut self) -> Option<&mut Comparison> {
        self.state.trouble.as_mut()?.comparison.as_mut()
    }

    #[must_use]
    pub fn account(&self) -> Option<&Account> {
        self.trouble()?.watch.account()
    }

    /// Keeps a copy of the cluster, in case the next command begins a failure.
    fn look(&mut self, cluster: &Cluster) {
        let is_small =
            cluster.nodes().len() <= SMALL_MAX && cluster.count_of(Kind::Pod) <= SMALL_MAX;
        self.recent = is_small.then(|| Arc::new(cluster.clone()));
        self.observed_at = cluster.now();
    }

    fn mark(&mut self, session: &Session) {
        if self.marks.len() == MARKS_MAX {
            self.marks.remove(0);
        }
        let last_entry = session.journal().entries().last().cloned();
        self.marks.push(Mark {
            at: self.observed_at,
            entries: self.entries_seen,
            last_entry,
            state: self.state.clone(),
        });
    }

    /// Goes back to the last state that the session's new history has too.
    fn change_branch(&mut self, session: &Session) {
        let entries = session.journal().entries();
        self.marks.retain(|mark| {
            let has_same_past =
                entries.get(..mark.entries).is_some_and(|it| it.last() == mark.last_entry.as_ref());
            let has_no_more = entries.get(mark.entries).is_none_or(|next| next.at >= mark.at);
            mark.at <= session.present() && has_same_past && has_no_more
        });

        let first = || State { runs: self.inherited.clone(), ..State::default() };
        self.state = self.marks.last().map_or_else(first, |mark| mark.state.clone());
        self.branch = Branch::of(session);
        self.entries_seen = entries.len();
        self.observe(session);
        self.look(session.cluster());
    }

    /// Returns whether a script of the lab has been started.
    fn read_journal(&mut self, session: &Session) -> bool {
        let entries = session.journal().entries();
        let seen = std::mem::replace(&mut self.entries_seen, entries.len());

        let mut has_script = false;
        for entry in entries.iter().skip(seen) {
            let Input::Script(script) = &entry.input else { continue };
            match Purpose::of(&entry.input) {
                Some(Purpose::Break { failure, site, repeat }) => self.note_break(
                    session,
                    &failure,
                    site.as_deref(),
                    repeat.as_ref(),
                    script.number,
                ),
                Some(Purpose::Command) => continue,
                Some(repair) => self.note_repair(&repair, entry.at, script.number),
                None => continue,
            }
            has_script = true;
        }
        has_script
    }

    /// To be called just before the script of a failure is submitted. The comparison then starts
    /// from that very instant, also in a large cluster.
    pub fn expect_failure(&mut self, session: &Session) {
        self.follow(session);
        self.recent = Some(Arc::new(session.cluster().clone()));
    }

    fn note_break(
        &mut self,
        session: &Session,
        name: &str,
        site: Option<&str>,
        repeat: Option<&Repeat>,
        script: u64,
    ) {
        let Some(before) = self.recent.clone() else { return };
        // A Pod that is younger than the copy has no plan there. Its commands are followed then.
        let plan = failure::find(session.scenario(), name)
            .and_then(|it| Plan::repeating(it, &before, site, repeat));
        let Ok(plan) = plan.map(Arc::new) else { return };

        self.state.repairs.add(&plan, script);
        let is_learners = script < SCRIPTED_INVOCATIONS;
        if is_learners {
            self.state.runs.begin(&plan, &before);
        }
        self.state.aside = None;
        self.state.trouble = Some(self.begin(
            Watch::of_script(session.scenario(), &before, plan, script),
            before,
            is_learners,
        ));
    }

    fn note_repair(&mut self, purpose: &Purpose, at: SimTime, script: u64) {
        self.state.repairs.begin(purpose, script);

        // The rollout of a protection is no part of a failure that is over.
        let is_over = self.account().is_some_and(|it| it.outcome.recovered_after.is_some());
        if let Some(trouble) =
            self.state.trouble.as_mut().filter(|_| *purpose != Purpose::Protect || !is_over)
        {
            self.state.aside = None;
            trouble.watch.note_repair(Action { at, fact: Fact::Undone {} }, script);
        }
    }

    /// An undo that has failed is offered again, and one that has become needless no longer.
    fn review_repairs(&mut self, cluster: &Cluster) {
        let State { trouble, repairs, .. } = &mut self.state;
        repairs.review(cluster);

        // The learner has cured a Pod or a Service in another way. A machine may be dead although
        // the application is well.
        if let Some(Trouble { watch, comparison: Some(first), .. }) = trouble
            && let Some((plan, account)) = watch.plan.as_ref().zip(watch.account())
            && first.baseline.recovered_after.is_none()
            && account.outcome.recovered_after.is_some()
            && matches!(plan.failure.target, Target::Workload | Target::Service)
        {
            repairs.forget(plan);
        }
    }

    /// A command or a fault begins a new account, unless it may be the cure for the present one.
    fn notice_action(&mut self, session: &Session) {
        let latest = self.state.aside.as_ref().or(self.trouble());
        let is_free = !self.repairs().is_running()
            && latest.is_none_or(|Trouble { watch, .. }| {
                let is_over = |it: &Account| matches!(it.ending(), Some(Ending::Recovered { .. }));
                let is_idle = |it: &Account| {
                    watch.plan.is_none() && it.length() == 1 && it.outcome.watched > COPY_INTERVAL
                };
                watch.refusal().is_some()
                    || watch.account().is_some_and(|it| is_over(it) || is_idle(it))
            });

        if let Some(before) = self.recent.clone().filter(|_| is_free)
            && let Some(action) = actions(session.cluster(), before.trace().len()).next()
        {
            let new = Some(self.begin(
                Watch::of_action(session.scenario(), &before, &action),
                before,
                false,
            ));
            let has_result =
                self.trouble().is_some_and(|it| it.is_learners && it.watch.refusal().is_none());
            if has_result {
                self.state.aside = new;
            } else {
                self.state.trouble = new;
            }
        }
    }

    fn begin(&mut self, watch: Watch, before: Arc<Cluster>, is_learners: bool) -> Trouble {
        self.troubles += 1;
        Trouble { number: self.troubles, is_learners, watch, comparison: None, before }
    }

    fn observe(&mut self, session: &Session) {
        if self.state.aside.is_some() {
            return self.observe_aside(session.cluster());
        }
        let Some(Trouble { watch, comparison, before, .. }) = &mut self.state.trouble else {
            return;
        };
        watch.observe(session.cluster());
        self.state.runs.note(watch, self.recent.as_deref(), session.cluster());
        self.state.edits.clear();

        if let (None, true, Some(plan), Some(account)) =
            (&comparison, watch.has_ended(), &watch.plan, watch.account())
        {
            let scenario = Arc::clone(session.scenario());
            *comparison =
                Some(Comparison::new(scenario, before, Arc::clone(plan), account.outcome.clone()));
        }
    }

    /// A command takes the place of the last run if it disturbs something without being an edit, or
    /// if its harm lasts.
    fn observe_aside(&mut self, cluster: &Cluster) {
        let Some(Trouble { watch, before, .. }) = &mut self.state.aside else { return };
        watch.observe(cluster);
        self.state.edits = self.state.runs.edits(cluster);

        let is_harmful = watch.account().is_some_and(|account| {
            let outcome = &account.outcome;
            outcome.has(&HarmKind::Lasts)
                || outcome.requests_lost.still_grows && outcome.watched >= EDIT_TIME_MAX
                || account.is_disturbance && self.state.runs.edits(before) == self.state.edits
        });
        if is_harmful {
            self.state.trouble = self.state.aside.take();
        }
    }
}
