//! Records the user's cluster from the instant at which one failure strikes, and keeps its account
//! up to date. It runs nothing itself.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::Scenario;
use podlab_scenario::failure::{Plan, Progress};
use podlab_scenario::player::Player;

use crate::account::{Account, Act, Ending, Replay, accounts};
use crate::recorder::{Action, Findings, Recorder, actions};
use crate::recording::{Fact, Recording, Secrets, quotation};

/// A command that leaves no cause in the trace, such as one over ssh, is not waited for any longer.
const STRIKE_TIME_MAX: SimDuration = SimDuration::from_secs(2);
const PREPARATION_INTERVAL: SimDuration = SimDuration::from_millis(250);

/// A failure from its first command on. Until it has struck, it has no account.
#[derive(Clone)]
pub struct Watch {
    /// `None` for a command that somebody has typed.
    pub plan: Option<Arc<Plan>>,
    /// The cluster without this failure, if something else is wrong in it.
    replay: Option<Replay>,
    /// The scripts of the lab that still run.
    scripts: Vec<u64>,
    /// The failure's own script.
    cause: Option<u64>,
    /// Whether a command that should have caused the failure has failed after it had begun.
    has_failed_late: bool,
    stage: Stage,
}

#[derive(Clone)]
enum Stage {
    /// With the last cluster in which the failure had not begun.
    Preparing(Box<Cluster>),
    Refused(String),
    Begun(Box<Begun>),
}

#[derive(Clone)]
struct Begun {
    recorder: Recorder,
    findings: Findings,
    act: Act,
    account: Option<Account>,
}

impl Watch {
    /// `before` does not have the script yet.
    pub(crate) fn of_script(
        scenario: &Arc<Scenario>,
        before: &Cluster,
        plan: Arc<Plan>,
        script: u64,
    ) -> Self {
        Self {
            plan: Some(plan),
            replay: replay_of(scenario, before, &Recorder::new(before)),
            scripts: vec![script],
            cause: Some(script),
            has_failed_late: false,
            stage: Stage::Preparing(Box::new(before.clone())),
        }
    }

    /// For a command or a fault that has happened at `at`, and needs no script.
    pub(crate) fn of_action(scenario: &Arc<Scenario>, before: &Cluster, action: &Action) -> Self {
        let stage = Stage::begun(before, action.at, &|act, recorder| Act {
            done_at: Some(action.at),
            replay: replay_of(scenario, before, recorder),
            ..act.naming(action.words(), &recorder.recording)
        });
        Self {
            plan: None,
            replay: None,
            scripts: Vec::new(),
            cause: None,
            has_failed_late: false,
            stage,
        }
    }

    /// Notes a script that repairs the failure, and the sentence that tells of it.
    pub(crate) fn note_repair(&mut self, action: Action, script: u64) {
        if let Stage::Begun(begun) = &mut self.stage {
            self.scripts.push(script);
            begun.note(action);
        }
    }

    /// Takes in what has happened since the last call.
    pub(crate) fn observe(&mut self, cluster: &Cluster) {
        self.await_strike(cluster);
        let Stage::Begun(begun) = &mut self.stage else { return };

        // While a script of the lab runs, its commands are not told.
        if self.scripts.is_empty() {
            for action in begun.recorder.new_actions(cluster) {
                begun.note(action);
            }
        }
        begun.recorder.observe(cluster);

        let Begun { recorder, act, .. } = &mut **begun;
        self.scripts.retain(|script| {
            let is_cause = Some(*script) == self.cause;
            let end = follow_script(*script, is_cause, act, recorder, cluster);
            self.has_failed_late |= is_cause && matches!(end, Some(Err(_)));
            end.is_none()
        });
        act.awaits_repair = self.scripts.iter().any(|script| Some(*script) != self.cause);
        begun.settle(cluster);
    }

    fn await_strike(&mut self, cluster: &Cluster) {
        let (Stage::Preparing(before), Some(plan)) = (&mut self.stage, &self.plan) else { return };
        let strike = actions(cluster, before.trace().len()).next().map(|action| action.at);
        let is_late = cluster.now().since(before.now()) >= STRIKE_TIME_MAX;

        match Progress::of(cluster, self.scripts[0]) {
            Progress::Preparing => **before = cluster.clone(),
            Progress::Refused(error) => {
                self.stage = Stage::Refused(Secrets::of(cluster).hide(&error))
            }
            Progress::Running if strike.is_none() && !is_late => {}
            _ => {
                let at = strike.unwrap_or(before.now());
                self.stage = Stage::begun(before, at, &|act, _| {
                    Act { replay: self.replay.clone(), ..act }.with_plan(plan)
                });
            }
        }
    }

    /// `None` until the failure has begun.
    #[must_use]
    pub fn account(&self) -> Option<&Account> {
        let Stage::Begun(begun) = &self.stage else { return None };
        begun.account.as_ref()
    }

    /// `None` until the failure has begun.
    #[must_use]
    pub fn recording(&self) -> Option<&Recording> {
        let Stage::Begun(begun) = &self.stage else { return None };
        Some(&begun.recorder.recording)
    }

    /// Whether the commands of the failure have ended.
    pub(crate) fn has_struck(&self) -> bool {
        self.cause.is_none_or(|script| !self.scripts.contains(&script))
    }

    /// The error of a command, if the failure could not be caused.
    #[must_use]
    pub fn refusal(&self) -> Option<&str> {
        let Stage::Refused(error) = &self.stage else { return None };
        Some(error)
    }

    /// Whether a command that should have caused the failure has failed, before or after the account began.
    #[must_use]
    pub fn has_failed(&self) -> bool {
        self.refusal().is_some() || self.has_failed_late
    }

    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.refusal().is_some() || self.account().is_some_and(|it| it.ending().is_some())
    }

    /// How much time may pass until the next observation.
    pub(crate) fn interval(&self) -> SimDuration {
        let Stage::Begun(begun) = &self.stage else { return PREPARATION_INTERVAL };
        begun.recorder.interval(begun.act.last_at())
    }
}

impl Stage {
    fn begun(before: &Cluster, at: SimTime, aim: &dyn Fn(Act, &Recorder) -> Act) -> Self {
        let recorder = Recorder::new(before);
        let act = aim(Act::new(at, &recorder, before), &recorder);
        Self::Begun(Box::new(Begun { recorder, findings: Findings::default(), act, account: None }))
    }
}

impl Begun {
    /// Whatever somebody does after the failure may be its cure.
    fn note(&mut self, action: Action) {
        if action.at > self.act.at {
            self.act.repairs.push(action.at);
        }
        if let Some(account) = &mut self.account {
            account.ending = Err(Fact::WaitsForMore {});
        }
        self.recorder.note(action.at, action.fact);
    }

    fn settle(&mut self, cluster: &Cluster) {
        let acts = std::slice::from_ref(&self.act);
        let mut new =
            accounts(&self.recorder, acts, &mut self.findings, cluster, false).swap_remove(0);

        // A container that is restarted over and over is well now and then, which is no news.
        if let Some(old) = self.account.take()
            && matches!(old.ending(), Some(Ending::Lasts { .. }))
            && new.ending().is_none()
            && new.length() == old.length()
        {
            new.ending = old.ending;
        }
        self.account = Some(new);
    }
}

fn replay_of(scenario: &Arc<Scenario>, before: &Cluster, recorder: &Recorder) -> Option<Replay> {
    let fork = || Player::new(scenario, before.clone(), Vec::new());
    recorder.is_unsettled(before).then(|| Replay::new(fork(), recorder.clone()))
}

/// Notes how the script of a failure or of its repair has ended. Returns `None` while it runs, and
/// the error of a command that was refused.
pub(crate) fn follow_script(
    script: u64,
    is_cause: bool,
    act: &mut Act,
    recorder: &mut Recorder,
    cluster: &Cluster,
) -> Option<Result<(), String>> {
    let now = cluster.now();
    let end = match Progress::of(cluster, script) {
        Progress::Preparing | Progress::Running => return None,
        Progress::Done => Ok(()),
        Progress::CheckFailed(error) => {
            act.has_check_failed = true;
            act.note_error(now, Fact::ScriptFailed { error: quotation(&error) }, recorder);
            Ok(())
        }
        // The repair has cut it short.
        Progress::Refused(_) if is_cause && !act.repairs.is_empty() => Ok(()),
        Progress::Refused(error) => {
            act.note_error(now, Fact::ScriptFailed { error: quotation(&error) }, recorder);
            Err(recorder.recording.secrets.hide(&error))
        }
    };

    if is_cause {
        act.done_at = Some(now);
    }
    Some(end)
}
