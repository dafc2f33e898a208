//! A failure that a timeline causes with `break`, and repairs with `for`.

use std::sync::Arc;

use podlab_cluster::{Cluster, Input};
use podlab_engine::{SimDuration, SimTime};

use super::catalogue::find;
use super::need::Need;
use super::plan::{Plan, PlanError};
use super::repeat::Repeat;
use super::script::{Progress, Script};
use super::survey::Survey;
use crate::assumptions::quota_manifest;
use crate::format::Amount;
use crate::scenario::Scenario;

/// What an entry of a timeline asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Break {
    pub failure: String,
    pub target: Option<String>,
    /// `None` if it is not to be repaired.
    pub lasts: Option<SimDuration>,
    pub count: Option<Amount>,
    pub delay: Option<SimDuration>,
    /// In a variant, it strikes as hard as it did in the file as it is.
    pub like: Option<Repeat>,
}

/// Such a failure, once its script has been started.
#[derive(Clone, Debug)]
pub struct TimedFailure {
    pub plan: Arc<Plan>,
    pub script: u64,
    pub repair: Repair,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    Never,
    /// This long after the failure, which is still being prepared.
    After(SimDuration),
    DueAt(SimTime),
    Started {
        at: SimTime,
        script: u64,
    },
}

impl TimedFailure {
    /// Returns it with the input that causes it. `entry` is its index in the timeline.
    pub(crate) fn begin(
        wanted: &Break,
        entry: usize,
        scenario: &Scenario,
        cluster: &Cluster,
    ) -> Result<(Self, Input), PlanError> {
        let failure = find(scenario, &wanted.failure)?;
        let plan = match Plan::of_break(failure, cluster, wanted) {
            Err(PlanError::Lacks(need @ Need::Quota))
                if let Some(target) = Survey::named(cluster, wanted.target.as_deref())?.focus() =>
            {
                let manifest = quota_manifest(cluster, &target.namespace);
                return Err(PlanError::LacksObject { need, manifest });
            }
            plan => Arc::new(plan?),
        };
        Ok(Self::of_plan(&plan, wanted.lasts, entry, cluster))
    }

    /// Like [`Self::begin`], for a failure that is already planned.
    pub(crate) fn of_plan(
        plan: &Arc<Plan>,
        lasts: Option<SimDuration>,
        entry: usize,
        cluster: &Cluster,
    ) -> (Self, Input) {
        let repair = match lasts {
            None => Repair::Never,
            Some(span) if plan.failure.prepare.is_empty() => Repair::DueAt(cluster.now() + span),
            Some(span) => Repair::After(span),
        };
        let script = Script::number_in_timeline(entry);
        let input = Script::to_break(plan).with_number(script);
        (Self { plan: Arc::clone(plan), script, repair }, input)
    }

    pub(crate) fn postpone_repair(&mut self, span: SimDuration) {
        if let Repair::DueAt(due) = &mut self.repair {
            *due += span;
        }
    }

    /// The input that repairs it, once that is due.
    pub(crate) fn repair_if_due(&mut self, cluster: &Cluster) -> Option<Input> {
        let now = cluster.now();
        match self.repair {
            Repair::After(span) => {
                self.repair = match Progress::of(cluster, self.script) {
                    Progress::Preparing => self.repair,
                    Progress::Refused(_) => Repair::Never,
                    _ => Repair::DueAt(now + span),
                };
                None
            }
            Repair::DueAt(due) if due <= now => {
                let script = self.script + 1;
                self.repair = Repair::Started { at: now, script };
                let commands = self.plan.commands(&self.plan.failure.undo);
                Some(Script::to_undo(&self.plan, commands).with_number(script))
            }
            _ => None,
        }
    }

    #[must_use]
    pub(crate) fn awaits_repair(&self) -> bool {
        matches!(self.repair, Repair::After(_) | Repair::DueAt(_))
    }
}
