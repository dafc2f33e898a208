//! Repairs what the learner has broken before the next failure, so that each meets a sound cluster.
//! A protection is rolled out then too, so that its own rollout is in no account.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{Follower, Trouble, is_troubled};
use podlab_scenario::failure::{self, Failure, Plan, PlanError, Protection, Repeat, Script};
use podlab_session::Session;

use super::pane::{LabBlock, Pane};
use super::words;
use crate::context::Context;
use crate::symbols::Meaning;

/// What is still unwell after this long stays so, and the next account names it.
const RECOVERY_TIME_MAX: SimDuration = SimDuration::from_secs(180);
/// Longer than the script of a protection waits for its rollout.
const PROTECTION_TIME_MAX: SimDuration = SimDuration::from_secs(600);

/// A failure that has been chosen, but has no plan until the cluster is repaired.
pub struct NextFailure {
    pub name: String,
    /// `None` for the likeliest target.
    pub target: Option<String>,
    /// Only if it is run again.
    pub repeat: Option<Repeat>,
    /// What is put in place first.
    pub protection: Option<Box<Protection>>,
}

impl NextFailure {
    pub(super) fn named(name: &str, target: Option<String>) -> Self {
        Self { name: name.to_owned(), target, repeat: None, protection: None }
    }

    /// The script of the protection, if that comes first, and else the plan.
    fn next_step(&mut self, session: &Session) -> Result<Step, PlanError> {
        let failure = failure::find(session.scenario(), &self.name)?;
        let plan_of = |failure: &Failure, repeat: Option<&Repeat>| {
            Plan::repeating(failure, session.cluster(), self.target.as_deref(), repeat)
        };

        if let Some((protection, repeat)) = self.protection.take().zip(self.repeat.as_mut()) {
            // Its commands may name a volume or a node that has changed with the repair.
            let protections = vec![Protection { needs: Vec::new(), ..*protection.clone() }];
            let plan = plan_of(&Failure { protections, ..failure.clone() }, Some(repeat))?;
            if failure.prepare.is_empty() {
                return Ok(Step::Run(Script::to_protect(&plan, &protection.run)));
            }
            repeat.changes.extend(plan.commands(&protection.run));
        }
        Ok(Step::Break(Box::new(plan_of(failure, self.repeat.as_ref())?)))
    }
}

#[derive(Default)]
pub(super) struct Repairs {
    /// Oldest first.
    plans: Vec<Arc<Plan>>,
    is_repeat: bool,
    has_started_protection: bool,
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
        error: String,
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
    session.lesson().is_sandbox() && (is_open || !follower.repairs().broken().is_empty())
}

impl Repairs {
    pub(super) fn before(next: NextFailure, follower: &Follower, session: &Session) -> Self {
        // In a lesson, the story may want the other failures.
        let mut plans = follower.repairs().broken().to_vec();
        plans.retain(|it| session.lesson().is_sandbox() || it.failure.name == next.name);

        let is_repeat = next.repeat.is_some();
        let stage = Stage::Repairing {
            next,
            left: plans.len(),
            until: session.present() + RECOVERY_TIME_MAX,
        };
        Self { plans, is_repeat, has_started_protection: false, stage }
    }

    pub(super) fn is_under_way(&self) -> bool {
        matches!(self.stage, Stage::Repairing { .. })
    }

    /// The last failure is repaired first, since its repair brings back what was there before it.
    pub(super) fn step(&mut self, follower: &Follower, session: &Session) -> Step {
        let Stage::Repairing { next, left, until } = &mut self.stage else { return Step::GiveUp };
        let (cluster, now) = (session.cluster(), session.present());
        if now < *until && (follower.repairs().is_running() || *left == 0 && is_troubled(cluster)) {
            return Step::Wait;
        }
        if let Some(index) = left.checked_sub(1) {
            (*left, *until) = (index, now + RECOVERY_TIME_MAX);
            return Step::Run(follower.to_repair(&self.plans[index], cluster));
        }

        let after = follower.trouble().map_or(0, |trouble| trouble.number);
        let step = match follower.repairs().refusal().filter(|_| self.has_started_protection) {
            Some(error) => Err(error.to_owned()),
            None => next.next_step(session).map_err(|error| error.to_string()),
        };
        let (stage, step) = match step {
            Ok(step @ Step::Run(_)) => {
                (self.has_started_protection, *until) = (true, now + PROTECTION_TIME_MAX);
                return step;
            }
            Ok(step) => (Stage::Done { after }, step),
            Err(error) => (Stage::Impossible { after, error }, Step::GiveUp),
        };
        self.stage = stage;
        step
    }

    /// Why the next failure could not be caused.
    pub(super) fn refusal(&self) -> Option<&str> {
        let Stage::Impossible { error, .. } = &self.stage else { return None };
        Some(error)
    }

    /// What takes the place of the account until the next failure has begun.
    pub(super) fn pane(&self, context: &Context<'_>, trouble: Option<&Trouble>) -> Option<Pane> {
        let block = match &self.stage {
            Stage::Repairing { .. } if self.is_repeat => {
                LabBlock::say(context.text("lab-repeating"), Meaning::Busy)
            }
            Stage::Repairing { .. } => LabBlock::say(context.text("lab-repairing"), Meaning::Busy),
            Stage::Impossible { after, error } if trouble.is_none_or(|it| it.number == *after) => {
                let id = if self.has_started_protection {
                    "lab-protection-refused"
                } else {
                    "lab-refused"
                };
                let text = context.sentence(id, &[("error", error)]);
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
        let titles = titles(context, &self.plans).filter(|_| is_next && !self.is_repeat)?;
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
