//! Follows the script of a failure, and begins the account at the instant at which it strikes.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_engine::{SimDuration, SimTime};
use podlab_scenario::failure::{Plan, Progress};

use crate::account::{Account, Action, actions};
use crate::fact::Fact;

/// A command that leaves no cause in the trace, such as one over ssh, is not waited for any longer.
const STRIKE_TIME_MAX: SimDuration = SimDuration::from_secs(2);

#[derive(Clone)]
pub struct Watch {
    /// `None` for a command that somebody has typed.
    pub plan: Option<Arc<Plan>>,
    /// The scripts of the lab that still run.
    scripts: Vec<u64>,
    stage: Stage,
}

#[derive(Clone)]
enum Stage {
    /// With the last cluster in which the failure had not begun.
    Preparing(Box<Cluster>),
    Refused(String),
    Begun(Box<Account>),
}

impl Watch {
    pub(crate) fn of_script(before: &Cluster, plan: Arc<Plan>, script: u64) -> Self {
        Self {
            plan: Some(plan),
            scripts: vec![script],
            stage: Stage::Preparing(Box::new(before.clone())),
        }
    }

    pub(crate) fn of_action(before: &Cluster, at: SimTime) -> Self {
        let stage = Stage::Begun(Box::new(Account::begin(before, at, None)));
        Self { plan: None, scripts: Vec::new(), stage }
    }

    /// Notes a script that repairs the failure.
    pub(crate) fn note_repair(&mut self, at: SimTime, script: u64) {
        if let Stage::Begun(account) = &mut self.stage {
            self.scripts.push(script);
            account.note_action(Action { at, fact: Fact::Undone {} });
        }
    }

    pub(crate) fn observe(&mut self, cluster: &Cluster) {
        if let Stage::Preparing(before) = &mut self.stage {
            let strike = actions(cluster, before.trace().len()).next().map(|action| action.at);
            let is_late = cluster.now().since(before.now()) >= STRIKE_TIME_MAX;
            match Progress::of(cluster, self.scripts[0]) {
                Progress::Preparing => **before = cluster.clone(),
                Progress::Refused(error) => self.stage = Stage::Refused(error),
                Progress::Running if strike.is_none() && !is_late => {}
                _ => {
                    let at = strike.unwrap_or(before.now());
                    self.stage =
                        Stage::Begun(Box::new(Account::begin(before, at, self.plan.as_deref())));
                }
            }
        }

        let Stage::Begun(account) = &mut self.stage else { return };
        account.observe(cluster, !self.scripts.is_empty());
        self.scripts.retain(|script| {
            match Progress::of(cluster, *script) {
                Progress::Preparing | Progress::Running => return true,
                Progress::Done => {}
                Progress::CheckFailed(error) => account.note_error(cluster.now(), &error, true),
                Progress::Refused(error) => account.note_error(cluster.now(), &error, false),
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

    /// The error of a command, if the failure could not be caused.
    #[must_use]
    pub fn refusal(&self) -> Option<&str> {
        let Stage::Refused(error) = &self.stage else { return None };
        Some(error)
    }

    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.refusal().is_some() || self.account().is_some_and(|it| it.ending().is_some())
    }

    /// How much time may pass until the next observation. Most happens at the beginning.
    pub(crate) fn interval(&self, now: SimTime) -> SimDuration {
        let is_early = self.account().is_none_or(|it| now.since(it.began_at()).as_secs() < 10);
        SimDuration::from_millis(if is_early { 250 } else { 1_000 })
    }
}
