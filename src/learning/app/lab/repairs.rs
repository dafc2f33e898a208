//! Repairs what the learner has broken before the next failure, so that each meets a sound cluster.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Follower, Trouble, is_troubled};
use podlab_scenario::failure::{self, Plan, PlanError, Script};
use podlab_session::Session;

use super::pane::{LabBlock, Pane};
use super::words;
use crate::context::Context;
use crate::symbols::Meaning;

/// What is still unwell after this long stays so, and the next account names it.
const RECOVERY_TIME_MAX: SimDuration = SimDuration::from_secs(180);

/// A failure that has been chosen, but has no plan until the cluster is repaired.
pub struct NextFailure {
    pub name: String,
    /// `None` for the likeliest target.
    pub target: Option<String>,
}

#[derive(Default)]
pub(super) struct Repairs {
    /// Oldest first.
    plans: Vec<Arc<Plan>>,
    stage: Stage,
}

#[derive(Default)]
enum Stage {
    #[default]
    Idle,
    /// With the number of plans whose repair has not been started.
    Repairing {
        next: NextFailure,
        left: usize,
        until: SimTime,
    },
    /// The next failure has become the trouble after the one with this number.
    Done {
        after: u64,
    },
    Impossible {
        after: u64,
        error: PlanError,
    },
}

/// What the lab has to do now.
pub(super) enum Step {
    Wait,
    Run(Script),
    Break(Box<Plan>),
    GiveUp,
}

/// Whether a new failure would meet an earlier one. In a lesson, that may be what the story wants.
pub(super) fn are_due(follower: &Follower, session: &Session) -> bool {
    let is_open = follower.trouble().is_some_and(|it| it.is_learners && !it.watch.has_ended());
    session.lesson().is_sandbox() && (is_open || !follower.broken().is_empty())
}

impl Repairs {
    pub(super) fn before(next: NextFailure, follower: &Follower, now: SimTime) -> Self {
        let plans = follower.broken().to_vec();
        let stage = Stage::Repairing { next, left: plans.len(), until: now + RECOVERY_TIME_MAX };
        Self { plans, stage }
    }

    pub(super) fn is_under_way(&self) -> bool {
        matches!(self.stage, Stage::Repairing { .. })
    }

    /// The last failure is repaired first, since its repair brings back what was there before it.
    pub(super) fn step(&mut self, follower: &Follower, session: &Session) -> Step {
        let Stage::Repairing { next, left, until } = &mut self.stage else { return Step::GiveUp };
        let (cluster, now) = (session.cluster(), session.present());
        if now < *until && (follower.is_undoing() || *left == 0 && is_troubled(cluster)) {
            return Step::Wait;
        }
        if let Some(index) = left.checked_sub(1) {
            (*left, *until) = (index, now + RECOVERY_TIME_MAX);
            return Step::Run(follower.to_undo(&self.plans[index], &[]));
        }

        let after = follower.trouble().map_or(0, |trouble| trouble.number);
        let plan = failure::find(session.scenario(), &next.name)
            .and_then(|failure| Plan::new(failure, cluster, next.target.as_deref()));
        let (stage, step) = match plan {
            Ok(plan) => (Stage::Done { after }, Step::Break(Box::new(plan))),
            Err(error) => (Stage::Impossible { after, error }, Step::GiveUp),
        };
        self.stage = stage;
        step
    }

    /// What takes the place of the account until the next failure has begun.
    pub(super) fn pane(&self, context: &Context<'_>, trouble: Option<&Trouble>) -> Option<Pane> {
        let block = match &self.stage {
            Stage::Repairing { .. } => LabBlock::say(context.text("lab-repairing"), Meaning::Busy),
            Stage::Impossible { after, error } if trouble.is_none_or(|it| it.number == *after) => {
                let text = context.sentence("lab-refused", &[("error", &error.to_string())]);
                LabBlock::say(text, Meaning::Bad)
            }
            _ => return None,
        };
        Some(Pane {
            title: context.text("lab-what-happened"),
            blocks: vec![block],
            ..Pane::default()
        })
    }

    /// Names what was repaired, above the account of the failure for which that was done.
    pub(super) fn remark(
        &self,
        context: &Context<'_>,
        trouble: Option<&Trouble>,
    ) -> Option<LabBlock> {
        let Stage::Done { after } = self.stage else { return None };
        let is_next = trouble.is_some_and(|it| it.number == after + 1);
        let titles = titles(context, &self.plans).filter(|_| is_next)?;
        Some(LabBlock::Remark {
            text: context.sentence("lab-repaired-first", &[("titles", &titles)]),
        })
    }
}

/// `None` if there are none.
pub(super) fn titles(context: &Context<'_>, plans: &[Arc<Plan>]) -> Option<String> {
    let titles = plans.iter().map(|plan| words::title(context.locale, &plan.failure));
    (!plans.is_empty()).then(|| Vec::from_iter(titles).join("; "))
}
