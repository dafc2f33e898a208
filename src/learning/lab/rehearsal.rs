//! Runs a failure in a copy of a cluster, with or without a protection.

use std::sync::Arc;

use podlab_cluster::workstation::word_calls;
use podlab_cluster::{Cluster, Input, stand_ins};
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::assumptions::markers;
use podlab_scenario::failure::{Need, Plan, Progress, Protection, Script, Starter};
use podlab_scenario::words::{Word, answer_fault};

use crate::account::{Account, CALM, COMMAND_TIME_MAX, Ending, Outcome, PATIENCE};
use crate::recorder::{Action, is_rolled_out};
use crate::recording::{Fact, Recording, Secrets, shortened};
use crate::watch::Watch;

/// podlab's own limit, for large clusters.
pub(crate) const STEPS_MAX: u64 = 20_000_000;
/// For so long the script of a preparation waits for its rollout.
const ROLLOUT_TIMEOUT: SimDuration = SimDuration::from_secs(5 * 60);
const PREPARATION_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// A copy serves again when it has lost nothing for this long. A request takes 2 s to time out.
const SERVING_TIME: SimDuration = SimDuration::from_secs(3);
/// A protection may be the reason why it never does.
const SERVING_WAIT_MAX: SimDuration = SimDuration::from_secs(3 * 60);
/// When a failure strikes the copies of one cluster. They divide the 10 s between two heartbeats,
/// and fall differently between probes and requests.
pub(crate) const INSTANTS: [SimDuration; 3] =
    [SimDuration::ZERO, SimDuration::from_millis(3_370), SimDuration::from_millis(6_740)];

/// One failure in one copy. The cluster that it was made from is never changed.
#[derive(Clone)]
pub struct Rehearsal {
    copy: Cluster,
    plan: Arc<Plan>,
    phase: Phase,
    strikes_when_prepared: bool,
    /// A protection that is still to be applied, after the failure.
    cure: Option<Protection>,
    /// When the failure's own repair is still to be started, counted from its beginning.
    repair_after: Option<SimDuration>,
    /// The scripts that have to succeed.
    scripts: Vec<u64>,
    /// A failure that lasts is watched at least this long, so that its cost can be compared.
    span: SimDuration,
    /// One that recovers is watched at least this long, and until all has been well for `calm`.
    least: SimDuration,
    calm: SimDuration,
    started_at: SimTime,
    observed_next: SimTime,
    last_step: u64,
}

#[derive(Clone)]
enum Phase {
    /// A protection is being rolled out. With the indices of the loads that were served before.
    Preparing(Vec<usize>),
    Prepared,
    /// The failure begins at the next observation, with this script.
    Delaying(fn(&Plan) -> Script),
    Watching(Watch),
}

/// Why a failure or a protection could not be tried.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LabError {
    /// With the error of a command or of the scenario.
    #[error("{0}")]
    Refused(String),
    #[error("it needs {0}")]
    Lacks(#[from] Need),
    #[error("{0} was broken before this failure, so no change to it can be rolled out")]
    BrokenBefore(Arc<str>),
    #[error("the change to {0} is not rolled out after five minutes")]
    NotRolledOut(Arc<str>),
    #[error("its preparation has not ended after {COMMAND_TIME_MAX}")]
    NeverBegins,
    #[error("the cluster is too large; podlab stops after {STEPS_MAX} steps of the simulation")]
    TooMuchWork,
}

impl Rehearsal {
    /// The failure with nothing changed.
    #[must_use]
    pub fn new(cluster: &Cluster, plan: &Arc<Plan>) -> Self {
        let mut rehearsal = Self::in_copy(cluster, plan);
        if plan.failure.prepare.is_empty() {
            rehearsal.strike(Script::to_strike(plan));
        } else {
            rehearsal.strikes_when_prepared = true;
            rehearsal.prepare(Script::to_protect(plan, &plan.failure.prepare));
        }
        rehearsal
    }

    /// The same, that much later.
    pub(crate) fn after(delay: SimDuration, cluster: &Cluster, plan: &Arc<Plan>) -> Self {
        if delay == SimDuration::ZERO {
            return Self::new(cluster, plan);
        }
        let (phase, observed_next) = (Phase::Delaying(Script::to_break), cluster.now() + delay);
        Self { phase, observed_next, ..Self::in_copy(cluster, plan) }
    }

    /// Watches for two minutes however soon it recovers, since harm may come late.
    #[must_use]
    pub fn patient(self) -> Self {
        Self { least: PATIENCE, ..self }
    }

    /// With a span, the failure is repaired that long after it has begun.
    pub(crate) fn repaired_after(self, repair_after: Option<SimDuration>) -> Self {
        Self { repair_after, ..self }
    }

    /// It runs until it serves again after the script, and can then be [struck](Self::striking). It waits
    /// for late harm as long as that took to come in `baseline`.
    pub(crate) fn preparing(
        cluster: &Cluster,
        plan: &Arc<Plan>,
        script: Option<Script>,
        baseline: &Outcome,
    ) -> Self {
        let calm = baseline.lull.min(PATIENCE) + CALM;
        let mut rehearsal = Self { span: baseline.watched, calm, ..Self::in_copy(cluster, plan) };
        if let Some(script) = script {
            rehearsal.prepare(script);
        }
        rehearsal
    }

    fn prepare(&mut self, script: Script) {
        let served = (0..self.copy.loads().len()).filter(|it| is_served(&self.copy, *it));
        self.phase = Phase::Preparing(served.collect());
        self.start(script);
    }

    pub(crate) fn is_prepared(&self) -> bool {
        matches!(self.phase, Phase::Prepared)
    }

    /// A copy in which the failure begins after a delay.
    pub(crate) fn striking(&self, delay: SimDuration, cure: Option<&Protection>) -> Self {
        Self {
            phase: Phase::Delaying(Script::to_strike),
            cure: cure.cloned(),
            observed_next: self.copy.now() + delay,
            ..self.clone()
        }
    }

    fn in_copy(cluster: &Cluster, plan: &Arc<Plan>) -> Self {
        let mut copy = cluster.clone();
        copy.restore_workstation_programs();
        Self {
            copy,
            plan: Arc::clone(plan),
            phase: Phase::Prepared,
            strikes_when_prepared: false,
            cure: None,
            repair_after: None,
            scripts: Vec::new(),
            span: SimDuration::ZERO,
            least: SimDuration::ZERO,
            calm: CALM,
            started_at: cluster.now(),
            observed_next: cluster.now(),
            last_step: cluster.steps() + STEPS_MAX,
        }
    }

    fn start(&mut self, script: Script) -> u64 {
        let number = Script::next_number(&self.copy, Starter::Learner);
        self.copy.submit(script.into_input(&self.copy, Starter::Learner));
        self.scripts.push(number);
        number
    }

    fn strike(&mut self, script: Script) {
        let number = Script::next_number(&self.copy, Starter::Learner);
        let mut watch = Watch::of_script(&self.copy, Arc::clone(&self.plan), number);
        watch.calm = self.calm;
        self.phase = Phase::Watching(watch);
        self.start(script);
    }

    fn repair(&mut self, script: Script, fact: Fact) {
        let number = self.start(script);
        if let Phase::Watching(watch) = &mut self.phase {
            watch.note_repair(Action { at: self.copy.now(), fact }, number);
        }
    }

    /// Starts the failure's own repair. The account then goes on.
    pub fn undo(&mut self) {
        self.repair(Script::to_cure(&self.plan, &self.plan.failure.undo), Fact::Undone {});
    }

    /// The copy, as far as it has run.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.copy
    }

    /// `None` until the failure has begun.
    #[must_use]
    pub fn recording(&self) -> Option<&Recording> {
        let Phase::Watching(watch) = &self.phase else { return None };
        watch.recording()
    }

    /// Runs until the account has ended.
    ///
    /// # Errors
    /// When the failure or the protection cannot be applied.
    pub fn finish(&mut self) -> Result<Account, LabError> {
        Ok(self.advance(u64::MAX)?.expect("without a limit of steps it runs to its end"))
    }

    /// Handles about this many steps of the simulation, so that a screen can draw in between. Returns the account
    /// once it has ended.
    pub(crate) fn advance(&mut self, steps: u64) -> Result<Option<Account>, LabError> {
        for _ in 0..steps {
            if self.is_prepared() {
                break;
            } else if self.copy.steps() >= self.last_step {
                return Err(LabError::TooMuchWork);
            } else if self.copy.next_at().is_some_and(|next| next <= self.observed_next) {
                self.copy.step();
                self.answer_words();
            } else if let Some(account) = self.observe()? {
                return Ok(Some(account));
            }
        }
        Ok(None)
    }

    /// A copy has no lesson that would carry out the word `fault`.
    fn answer_words(&mut self) {
        if self.scripts.is_empty() {
            return;
        }

        let calls = word_calls(&self.copy).filter(|call| !call.is_waiting());
        let own = calls.filter(|call| call.script.is_some_and(|it| self.scripts.contains(&it)));
        let inputs: Vec<Input> = own
            .flat_map(|call| match call.word {
                Word::Fault => answer_fault(call, None, &self.copy),
                word => {
                    vec![call.reply(1, format!("podlab: a failure cannot use `{}`\n", word.name()))]
                }
            })
            .collect();
        for input in inputs {
            self.copy.submit(input);
            self.copy.run_until(self.copy.now());
        }
    }

    /// Runs to the next observation, and starts a cure or a repair that is due. Returns the account
    /// if nothing more is to come.
    fn observe(&mut self) -> Result<Option<Account>, LabError> {
        self.copy.run_until(self.observed_next);
        let now = self.copy.now();
        self.check_scripts()?;

        let account = match &mut self.phase {
            Phase::Delaying(script) => {
                let script = *script;
                self.plan = Arc::new(self.plan.again(&self.copy)?);
                self.strike(script(&self.plan));
                None
            }
            Phase::Preparing(loads) => {
                let serves = loads.iter().all(|it| is_served(&self.copy, *it));
                if self.scripts.is_empty()
                    && (serves || now.since(self.started_at) >= SERVING_WAIT_MAX)
                {
                    self.end_preparation();
                } else {
                    self.observed_next = now + PREPARATION_INTERVAL;
                }
                None
            }
            Phase::Prepared => None,
            Phase::Watching(watch) => {
                watch.observe(&self.copy);
                self.observed_next = now + watch.interval();
                watch.account()
            }
        };
        let Some(account) = account else {
            let is_in_time = now.since(self.started_at) < COMMAND_TIME_MAX;
            return if is_in_time { Ok(None) } else { Err(LabError::NeverBegins) };
        };

        let watched = now.since(account.began_at);
        let is_over = match account.ending() {
            Some(Ending::Recovered { .. }) => watched >= self.least,
            _ if self.repair_after.is_some() => false,
            ending => ending.is_some() && watched >= self.span && self.cure.is_none(),
        };
        if is_over {
            return Ok(Some(account.clone()));
        }

        if let Some(cure) = self.cure.take_if(|it| it.after.is_some_and(|after| watched >= after.0))
        {
            self.repair(Script::to_cure(&self.plan, &cure.run), Fact::Undone {});
        }
        if self.repair_after.take_if(|after| watched >= *after).is_some() {
            let undo = &self.plan.failure.undo;
            let command = shortened(&self.plan.commands(undo).join("; "));
            self.repair(Script::to_cure(&self.plan, undo), Fact::Repaired { command });
        }
        Ok(None)
    }

    /// The rollout may have cost a database its marker.
    fn end_preparation(&mut self) {
        if stand_ins::assumed(&self.copy).is_some() {
            markers::store(&mut self.copy);
        }
        self.phase = Phase::Prepared;
        if self.strikes_when_prepared {
            self.observed_next = self.copy.now();
            self.strike(Script::to_strike(&self.plan));
        }
    }

    /// The workload for whose rollout a preparation has waited in vain.
    fn stuck_workload(&self) -> Option<Arc<str>> {
        let has_waited = matches!(self.phase, Phase::Preparing(_))
            && self.copy.now().since(self.started_at) >= ROLLOUT_TIMEOUT;
        let key = self.plan.site.workload_key().filter(|_| has_waited)?;
        self.copy.object(&key).filter(|it| !is_rolled_out(it)).map(|_| key.name)
    }

    /// Forgets the scripts that have ended.
    fn check_scripts(&mut self) -> Result<(), LabError> {
        for script in std::mem::take(&mut self.scripts) {
            match Progress::of(&self.copy, script) {
                Progress::Preparing | Progress::Running => self.scripts.push(script),
                Progress::Done | Progress::CheckFailed(_) => {}
                Progress::Refused(_) if let Some(name) = self.stuck_workload() => {
                    return Err(LabError::NotRolledOut(name));
                }
                Progress::Refused(error) => {
                    return Err(LabError::Refused(Secrets::of(&self.copy).hide(&error)));
                }
            }
        }
        Ok(())
    }
}

fn is_served(cluster: &Cluster, load: usize) -> bool {
    cluster.loads()[load].last_failure().is_none_or(|(at, _)| at + SERVING_TIME <= cluster.now())
}
