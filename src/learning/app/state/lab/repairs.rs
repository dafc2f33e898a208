//! Repairs what the learner has broken before the next failure, so that each meets a sound cluster.
//! A protection is rolled out then too, so that its own rollout is in no account.

use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_lab::{LabError, LiveRun, Standing, is_rolled_out, is_troubled};
use podlab_scenario::failure::{self, Failure, Plan, Protection, Repeat, Script};
use podlab_session::Session;

/// What is still unwell after this long stays so, and the next account names it.
const RECOVERY_TIME_MAX: SimDuration = SimDuration::from_secs(180);
/// So long a rollout may take to calm down. Whatever is unwell after that has another cause.
const CALM_TIME_MAX: SimDuration = SimDuration::from_secs(40);
/// Longer than the script of a protection waits for its rollout.
const PROTECTION_TIME_MAX: SimDuration = SimDuration::from_secs(600);

/// A failure that has been chosen, but has no plan until the cluster is repaired.
#[derive(Clone)]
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
    pub(crate) fn named(name: &str, target: Option<String>) -> Self {
        Self { name: name.to_owned(), target, repeat: None, protection: None }
    }

    /// The script of the protection, if that comes first, and else the plan.
    fn next_step(&mut self, session: &Session) -> Result<Step, String> {
        let failure =
            failure::find(session.scenario(), &self.name).map_err(|error| error.to_string())?;
        let plan_of = |failure: &Failure, repeat: Option<&Repeat>| {
            Plan::repeating(failure, session.cluster(), self.target.as_deref(), repeat)
                .map_err(|error| error.to_string())
        };

        if let Some((protection, repeat)) = self.protection.take().zip(self.repeat.as_mut()) {
            // Its commands may name a volume or a node that has changed with the repair.
            let protections = vec![Protection { needs: Vec::new(), ..*protection.clone() }];
            let plan = plan_of(&Failure { protections, ..failure.clone() }, Some(repeat))?;
            // The fix would wait for that rollout in vain.
            let workload = plan.site.workload_key().and_then(|key| session.cluster().object(&key));
            if let Some(stuck) = workload.filter(|workload| !is_rolled_out(workload)) {
                return Err(LabError::BrokenBefore(stuck.name().into()).to_string());
            }

            if failure.prepare.is_empty() {
                return Ok(Step::Run(Script::to_protect(&plan, &protection.run)));
            }
            repeat.changes.extend(plan.commands(&protection.run));
        }
        Ok(Step::Break(Box::new(plan_of(failure, self.repeat.as_ref())?)))
    }
}

#[derive(Default)]
pub(crate) struct Repairs {
    /// Oldest first. Each is taken out when its repair starts.
    plans: Vec<Arc<Plan>>,
    next: Option<NextFailure>,
    has_started_protection: bool,
    /// Nothing is waited for after this instant.
    until: SimTime,
}

/// What the lab has to do now.
pub(crate) enum Step {
    Wait,
    Run(Script),
    Break(Box<Plan>),
    Idle,
}

impl Repairs {
    pub(crate) fn before(next: NextFailure, live: &LiveRun, session: &Session) -> Self {
        // In a lesson, the story may want the other failures.
        let is_due =
            |plan: &&Arc<Plan>| session.lesson().is_sandbox() || plan.failure.name == next.name;
        let plans = Vec::from_iter(live.broken().filter(is_due).cloned());
        let is_recovering = !plans.is_empty()
            || live.last_repair().is_some_and(|repair| !repair.is_final())
            || live.last_failure().is_some_and(|failure| !failure.is_final());
        let until =
            session.present() + if is_recovering { RECOVERY_TIME_MAX } else { CALM_TIME_MAX };
        Self { plans, next: Some(next), has_started_protection: false, until }
    }

    pub(crate) fn is_under_way(&self) -> bool {
        self.next.is_some()
    }

    /// The last failure is repaired first, since its repair brings back what was there before it.
    ///
    /// # Errors
    /// Why the next failure cannot be injected.
    pub(crate) fn step(&mut self, live: &LiveRun, session: &Session) -> Result<Step, String> {
        let Some(next) = &mut self.next else { return Ok(Step::Idle) };
        let (cluster, now) = (session.cluster(), session.present());
        self.plans.retain(|plan| live.broken().any(|broken| Arc::ptr_eq(broken, plan)));

        let is_running =
            live.last_repair().is_some_and(|item| item.standing() == Standing::Running);
        if self.has_started_protection && !is_running {
            self.until = self.until.min(now + CALM_TIME_MAX);
        }
        if now < self.until && (is_running || self.plans.is_empty() && is_troubled(cluster)) {
            return Ok(Step::Wait);
        }
        // kubectl cannot repair anything until the masters are back.
        if let Some(place) = self
            .plans
            .iter()
            .rposition(|plan| live.repairable().iter().any(|it| Arc::ptr_eq(it, plan)))
        {
            self.until = now + RECOVERY_TIME_MAX;
            return Ok(Step::Run(live.to_repair(&self.plans.remove(place), cluster)));
        }
        if now < self.until && !self.plans.is_empty() {
            return Ok(Step::Wait);
        }

        let refusal = live.last_repair().and_then(|item| item.refusal.clone());
        let step = match refusal.filter(|_| self.has_started_protection) {
            Some(error) => Err(error),
            None => next.next_step(session),
        };
        if matches!(step, Ok(Step::Run(_))) {
            (self.has_started_protection, self.until) = (true, now + PROTECTION_TIME_MAX);
        } else {
            self.next = None;
        }
        step
    }
}
