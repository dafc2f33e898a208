//! The state of one sync of one Deployment: the remaining steps, and the newest state of each
//! object.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_client::{
    Caches, Ctx, EventType, Outcome, Plan, Reason, Recorder, Request, Response, Status, Verb,
    Verdict,
};
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::core::PodTemplateSpec;
use podlab_model::{Kind, Meta, Object, Resource};

use super::replica_sets::{View, replicas};
use super::step::{Decision, Finish, Step};
use super::{annotations, hash, revision, status};
use crate::calls::status_update;
use crate::rejection::is_namespace_terminating;

#[derive(Clone, Debug)]
pub(super) struct Sync {
    view: View,
    steps: VecDeque<Step>,
    /// Which status to write after the steps; `None` once it is computed.
    finish: Option<Finish>,
    /// `None` for a write of the Deployment: holding on to the object would make the server copy
    /// it.
    running: Option<RunningStep>,
    /// A step failed, and the next sync must try again.
    fails: bool,
    /// The cached ReplicaSet that already has the name of the new one.
    same_name: Option<Arc<ReplicaSet>>,
}

#[derive(Clone, Debug)]
struct RunningStep {
    step: Step,
    /// The size of its ReplicaSet before, for the Event.
    replicas_before: i32,
}

impl Sync {
    pub(super) fn new(view: View, decision: Decision) -> Self {
        let steps = decision.steps.into();
        let finish = Some(decision.finish);
        Self { view, steps, finish, running: None, fails: false, same_name: None }
    }

    pub(super) fn uid(&self) -> &str {
        self.view.deployment.metadata.uid()
    }

    /// Looks for a ReplicaSet with the name of the one that is to be created.
    pub(super) fn find_same_name(&mut self, caches: &Caches) {
        let same_name = self.steps.iter().find_map(|step| match step {
            Step::Create(rs) => {
                caches.get::<ReplicaSet>(rs.metadata.namespace(), rs.metadata.name())
            }
            _ => None,
        });
        self.same_name = same_name.cloned();
    }

    /// The next call; an empty plan at the end.
    pub(super) fn next(&mut self, ctx: &mut Ctx<'_>) -> Plan {
        loop {
            while let Some(step) = self.steps.pop_front() {
                if let Some(request) = self.request(&step, ctx) {
                    return Plan::call(request);
                }
            }

            if self.fails {
                return Plan::failed();
            }

            // The status comes last, as it counts the ReplicaSets that the steps have written.
            let Some(finish) = self.finish.take() else { return Plan::none() };
            let wanted = match finish {
                Finish::Rollout => status::of_rollout(&self.view),
                Finish::Counts => status::counted(&self.view),
            };
            if status::same(self.view.deployment.status.as_ref(), &wanted) {
                // Nothing else triggers a sync when the progress deadline of a stuck rollout
                // passes.
                let next_check =
                    status::next_check(&self.view, &wanted).filter(|_| finish == Finish::Rollout);
                return Plan { requeue_after: next_check, ..Plan::none() };
            }
            self.steps.push_back(Step::write(&self.view.deployment, wanted));
        }
    }

    /// The call of a step; `None` when it would change nothing.
    fn request(&mut self, step: &Step, ctx: &mut Ctx<'_>) -> Option<Request> {
        let mut before = 0;
        let request = match step {
            Step::Update(rs) => ctx.request_with(Verb::Update, Arc::clone(rs)),
            Step::Create(rs) => ctx.request_with(Verb::Create, (**rs).clone()),
            Step::Write(deployment) => self.write(deployment, ctx),
            Step::Delete(rs) => ctx.deletion(Kind::ReplicaSet, &rs.metadata),
            Step::Scale { uid, to } => {
                // An earlier step may have written this ReplicaSet, so it is taken from the view.
                let rs = self.view.all().find(|rs| rs.metadata.uid() == uid)?;
                before = replicas(rs);
                let scaled = resized(&self.view.deployment, rs, *to)?;
                if ctx.trace.is_recording() {
                    let why = format!("{} from {before} to {to}", rs.metadata.name());
                    ctx.record("scale", self.deployment().key().path(), why);
                }
                ctx.request_with(Verb::Update, scaled)
            }
        };

        self.running = match step {
            Step::Write(_) => None,
            _ => Some(RunningStep { step: step.clone(), replicas_before: before }),
        };
        Some(request)
    }

    /// Writes the Deployment on top of the newest resource version that this sync has seen.
    fn write(&self, deployment: &Arc<Deployment>, ctx: &Ctx<'_>) -> Request {
        let mut deployment = Arc::clone(deployment);
        let newest = &self.view.deployment.metadata.resource_version;
        if deployment.metadata.resource_version != *newest {
            Arc::make_mut(&mut deployment).metadata.resource_version.clone_from(newest);
        }
        status_update(deployment, ctx)
    }

    /// Handles the outcome of the step in progress.
    pub(super) fn on_outcome(
        &mut self,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let Some(RunningStep { step, replicas_before }) = self.running.take() else {
            let Ok(response) = outcome else { return Verdict::Retry };
            if let Some(written) = response.object().and_then(Deployment::of) {
                self.view.deployment = Arc::clone(written);
            }
            return Verdict::Continue;
        };

        match outcome {
            Ok(response) => {
                self.on_success(&step, replicas_before, response, recorder, ctx);
                Verdict::Continue
            }
            Err(status) => self.on_failure(&step, status, recorder, ctx),
        }
    }

    fn on_success(
        &mut self,
        step: &Step,
        before: i32,
        response: &Response,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        if matches!(step, Step::Delete(_)) {
            return;
        }
        let Some(rs) = response.object().and_then(ReplicaSet::of) else { return };

        if matches!(step, Step::Create(_)) {
            self.view.new = Some(Arc::clone(rs));

            // The revision and the condition are written before any further step.
            if let Some(deployment) = revision::after_creation(&self.view, rs) {
                self.steps.push_front(Step::Write(Arc::new(deployment)));
            }
        } else {
            self.view.replace(rs);
        }

        let after = replicas(rs);
        let is_scaling = matches!(step, Step::Create(_) | Step::Scale { .. }) && after != before;
        if is_scaling {
            let direction = if after > before { "up" } else { "down" };
            let text = format!(
                "Scaled {direction} replica set {} from {before} to {after}",
                rs.metadata.name()
            );
            recorder.event(ctx, &self.deployment(), EventType::Normal, "ScalingReplicaSet", text);
        }
    }

    fn on_failure(
        &mut self,
        step: &Step,
        status: &Status,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        match step {
            Step::Create(rs) => self.on_not_created(rs, status, recorder, ctx),
            Step::Delete(_) if status.is(Reason::NotFound) => Verdict::Continue,
            _ => Verdict::Retry,
        }
    }

    /// Where it returns `Continue`, the failure is first written to the Deployment. The sync fails
    /// after that.
    fn on_not_created(
        &mut self,
        rs: &ReplicaSet,
        status: &Status,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        // The remaining steps assume that the new ReplicaSet exists.
        self.steps.clear();
        self.fails = true;

        if status.is(Reason::AlreadyExists) {
            // If the cache does not know the ReplicaSet, the watch will deliver it. If it has
            // another owner or template, two templates have the same hash.
            let Some(same_name) = &self.same_name else { return Verdict::Retry };
            if self.is_own(same_name, rs) {
                return Verdict::Retry;
            }
            let deployment = revision::after_collision(&self.view.deployment);
            self.steps.push_back(Step::Write(Arc::new(deployment)));
            return Verdict::Continue;
        }

        if is_namespace_terminating(status) {
            return Verdict::Retry;
        }

        let text = format!("Failed to create new replica set \"{}\": {status}", rs.metadata.name());
        if let Some(deployment) = revision::after_failure(&self.view, &text) {
            self.steps.push_back(Step::Write(Arc::new(deployment)));
        }
        recorder.event(ctx, &self.deployment(), EventType::Warning, "ReplicaSetCreateError", text);
        Verdict::Continue
    }

    /// Whether `same_name` is the ReplicaSet that an earlier sync has created for this template.
    fn is_own(&self, same_name: &ReplicaSet, rs: &ReplicaSet) -> bool {
        same_name.metadata.controller().is_some_and(|owner| owner.uid == self.uid())
            && hash::same_template(&template(same_name), &template(rs))
    }

    fn deployment(&self) -> Object {
        Arc::clone(&self.view.deployment).into()
    }
}

/// The ReplicaSet with another size and the matching annotations; `None` when nothing changes.
fn resized(deployment: &Deployment, rs: &ReplicaSet, to: i32) -> Option<ReplicaSet> {
    let mut scaled = rs.clone();
    let annotated = annotations::set_sizes(deployment, &mut scaled);
    if !annotated && replicas(rs) == to {
        return None;
    }
    scaled.spec_mut().replicas = Some(to);
    Some(scaled)
}

fn template(rs: &ReplicaSet) -> PodTemplateSpec {
    rs.spec.as_ref().and_then(|spec| spec.template.clone()).unwrap_or_default()
}
