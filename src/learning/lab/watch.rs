//! Follows the script of a failure, and begins the account at the instant at which it strikes.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::failure::{Plan, Progress};

use crate::account::{Account, Action, Secrets, actions, is_troubled};
use crate::twin::Twin;

/// A command that leaves no cause in the trace, such as one over ssh, is not waited for any longer.
const STRIKE_TIME_MAX: SimDuration = SimDuration::from_secs(2);

/// A failure from its first command on. Until it has struck, it has no account.
#[derive(Clone)]
pub struct Watch {
    /// `None` for a command that somebody has typed.
    pub plan: Option<Arc<Plan>>,
    /// The scripts of the lab that still run.
    scripts: Vec<u64>,
    /// The failure's own script.
    cause: Option<u64>,
    is_repaired: bool,
    /// The error of a command that should have caused the failure, after the account has begun.
    pub(crate) late_refusal: Option<String>,
    stage: Stage,
}

#[derive(Clone)]
enum Stage {
    Preparing(Box<Preparation>),
    Refused(String),
    Begun(Box<Account>),
}

#[derive(Clone)]
struct Preparation {
    /// The last cluster in which the failure had not begun.
    before: Cluster,
    twin: Option<Twin>,
    /// When it strikes, if that is known beforehand. Otherwise its first command tells.
    strikes_at: Option<SimTime>,
}

impl Watch {
    /// `before` does not have the script yet. A sound cluster stays sound, so it needs no control.
    pub(crate) fn of_script(before: &Cluster, plan: Arc<Plan>, script: u64) -> Self {
        let twin = is_troubled(before).then(|| Twin::new(before.clone(), None));
        Self::preparing(
            Preparation { before: before.clone(), twin, strikes_at: None },
            plan,
            script,
        )
    }

    /// For a script that a timeline starts now. `twin` is the same cluster, in which it does not.
    pub(crate) fn in_timeline(before: &Cluster, plan: Arc<Plan>, script: u64, twin: Twin) -> Self {
        let strikes_at = plan.failure.prepare.is_empty().then(|| before.now());
        Self::preparing(
            Preparation { before: before.clone(), twin: Some(twin), strikes_at },
            plan,
            script,
        )
    }

    fn preparing(preparation: Preparation, plan: Arc<Plan>, script: u64) -> Self {
        let stage = Stage::Preparing(Box::new(preparation));
        Self {
            plan: Some(plan),
            scripts: vec![script],
            cause: Some(script),
            is_repaired: false,
            late_refusal: None,
            stage,
        }
    }

    /// For a command or a fault that has happened at `at`, and needs no script.
    pub(crate) fn of_action(before: &Cluster, at: SimTime, twin: Option<Twin>) -> Self {
        let stage = Stage::Begun(Box::new(Account::begin(before, at, None, twin)));
        Self {
            plan: None,
            scripts: Vec::new(),
            cause: None,
            is_repaired: false,
            late_refusal: None,
            stage,
        }
    }

    /// Notes a script that repairs the failure, and the sentence that tells of it.
    pub(crate) fn note_repair(&mut self, action: Action, script: u64) {
        if let Stage::Begun(account) = &mut self.stage {
            self.scripts.push(script);
            self.is_repaired = true;
            account.note_action(action);
        }
    }

    pub(crate) fn twin_mut(&mut self) -> Option<&mut Twin> {
        match &mut self.stage {
            Stage::Preparing(preparation) => preparation.twin.as_mut(),
            Stage::Begun(account) => account.twin_mut(),
            Stage::Refused(_) => None,
        }
    }

    pub(crate) fn account_mut(&mut self) -> Option<&mut Account> {
        let Stage::Begun(account) = &mut self.stage else { return None };
        Some(account)
    }

    /// Takes in what has happened since the last call.
    pub(crate) fn observe(&mut self, cluster: &Cluster) {
        self.await_strike(cluster);
        self.follow_scripts(cluster);
    }

    fn await_strike(&mut self, cluster: &Cluster) {
        let Stage::Preparing(preparation) = &mut self.stage else { return };
        let Preparation { before, twin, strikes_at } = &mut **preparation;
        let strike = actions(cluster, before.trace().len()).next().map(|action| action.at);
        let is_late = cluster.now().since(before.now()) >= STRIKE_TIME_MAX;

        match Progress::of(cluster, self.scripts[0]) {
            Progress::Preparing => *before = cluster.clone(),
            Progress::Refused(error) => {
                self.stage = Stage::Refused(Secrets::of(cluster).hide(&error))
            }
            Progress::Running if strike.is_none() && !is_late => {}
            _ => {
                let at = strikes_at.or(strike).unwrap_or(before.now());
                let account = Account::begin(before, at, self.plan.as_deref(), twin.take());
                self.stage = Stage::Begun(Box::new(account));
            }
        }
    }

    fn follow_scripts(&mut self, cluster: &Cluster) {
        let Stage::Begun(account) = &mut self.stage else { return };
        account.observe(cluster, !self.scripts.is_empty());

        self.scripts.retain(|script| {
            match Progress::of(cluster, *script) {
                Progress::Preparing | Progress::Running => return true,
                Progress::Done => {}
                Progress::CheckFailed(error) => account.note_failed_check(cluster.now(), &error),
                // The repair has cut it short.
                Progress::Refused(_) if self.is_repaired && Some(*script) == self.cause => {}
                Progress::Refused(error) => {
                    account.note_error(cluster.now(), &error);
                    if Some(*script) == self.cause {
                        self.late_refusal = Some(account.secrets.hide(&error));
                    }
                }
            }
            false
        });
    }

    /// `None` until the failure has begun.
    #[must_use]
    pub fn account(&self) -> Option<&Account> {
        let Stage::Begun(account) = &self.stage else { return None };
        Some(account)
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
        self.refusal().is_some() || self.late_refusal.is_some()
    }

    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.refusal().is_some() || self.account().is_some_and(|it| it.ending().is_some())
    }

    /// How much time may pass until the next observation. Most happens just after somebody acts.
    pub(crate) fn interval(&self, now: SimTime) -> SimDuration {
        let is_early = self.account().is_none_or(|it| now.since(it.acted_at).as_secs() < 10);
        SimDuration::from_millis(if is_early { 250 } else { 1_000 })
    }
}
