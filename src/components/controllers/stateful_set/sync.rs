//! The state of one sync of one StatefulSet: runs its tasks and reports them, then writes the
//! status.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_client::{Call, Ctx, EventType, Outcome, Plan, Reason, Recorder, Verdict};
use podlab_model::apps::StatefulSet;
use podlab_model::{Meta, Object};

use super::state::StatefulSetState;
use super::status;
use super::tasks::{CREATE, CREATE_CLAIM, DELETE, OWNER, Pass, Task, Tasks, UPDATE};
use crate::calls::status_update;
use crate::status_counts::omit_zero;

#[derive(Clone, Debug)]
pub(super) struct Sync {
    set: Arc<StatefulSet>,
    state: StatefulSetState,
    /// The first one is in progress. Its calls are taken from it as they are sent.
    tasks: VecDeque<Task>,
    /// The deletions of old revisions.
    prunings: Vec<Call>,
    /// How many Pods the rolling update has deleted.
    replaced: i32,
    /// The sync must be repeated, even if no call has failed.
    fails: bool,
    status_written: bool,
}

impl Sync {
    pub(super) fn new(
        set: &Arc<StatefulSet>,
        state: StatefulSetState,
        tasks: Tasks,
        prunings: Vec<Call>,
    ) -> Self {
        Self {
            set: Arc::clone(set),
            state,
            tasks: tasks.all.into(),
            prunings,
            replaced: 0,
            fails: tasks.awaits_claim,
            status_written: false,
        }
    }

    pub(super) fn uid(&self) -> &str {
        self.set.metadata.uid()
    }

    /// The next calls; a plan without any at the end.
    pub(super) fn next(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Plan {
        while !self.tasks.is_empty() {
            let plan = self.next_of_task(recorder, ctx);
            if !plan.stages.is_empty() {
                return plan;
            }
            self.tasks.pop_front();
        }

        // The history is trimmed and the status is written even if a task has failed.
        if !self.prunings.is_empty() {
            return Plan::none().stage(std::mem::take(&mut self.prunings));
        }
        if !std::mem::replace(&mut self.status_written, true) {
            let mut wanted = status::status(&self.set, &self.state);
            wanted.current_replicas = wanted
                .current_replicas
                .and_then(|current| omit_zero((current - self.replaced).max(0)));
            if self.set.status.as_ref() != Some(&wanted) {
                // The conditions of others last only until the controller writes the status.
                wanted.conditions = None;
                let set = StatefulSet { status: Some(wanted), ..(*self.set).clone() };
                return Plan::call(status_update(set, ctx));
            }
        }
        Plan { requeue_after: self.state.next_check(), failed: self.fails, ..Plan::none() }
    }

    fn next_of_task(&mut self, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Plan {
        let Some(task) = self.tasks.front_mut() else { return Plan::none() };
        if !task.new_claims.is_empty() {
            return Plan::none().stage(std::mem::take(&mut task.new_claims));
        }

        if !task.claim_errors.is_empty() {
            let error = match &task.claim_errors[..] {
                [only] => only.clone(),
                all => format!("[{}]", all.join(", ")),
            };
            if let Some(verb) = task.verb {
                let pod = task.pod.clone();
                self.report_failure(verb, &pod, &error, recorder, ctx);
            }
            self.fail();
            return Plan::none();
        }

        let calls = std::mem::take(&mut task.calls);
        for claim in std::mem::take(&mut task.foreign_claims) {
            // The misspelling is upstream's.
            let text = format!(
                "PersistentVolumeClaim {claim} has a conflicting OwnerReference that acts as a \
                 manging controller, the retention policy is ignored for this claim"
            );
            recorder.event(ctx, &self.object(), EventType::Warning, "ConflictingController", text);
        }
        calls.into_iter().fold(Plan::none(), |plan, call| plan.stage(vec![call]))
    }

    /// The task in progress has failed, so no further batch begins.
    fn fail(&mut self) {
        self.fails = true;
        let batch = self.tasks.front().map(|task| task.batch);
        self.tasks.retain(|task| Some(task.batch) == batch);
    }

    pub(super) fn on_outcome(
        &mut self,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let verdict = match call.tag {
            CREATE_CLAIM => self.on_new_claim(&call.request.name, outcome, recorder, ctx),
            OWNER => self.on_owners(&call.request.name, outcome, recorder, ctx),
            CREATE | UPDATE | DELETE => self.on_pod(call, outcome, recorder, ctx),
            _ => Verdict::from_outcome(outcome, Verdict::Continue),
        };
        if verdict != Verdict::Continue {
            self.fail();
        }
        verdict
    }

    fn on_new_claim(
        &mut self,
        claim: &str,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let object = self.object();
        let set = object.name();
        let Some(Task { pod, claim_errors, .. }) = self.tasks.front_mut() else {
            return Verdict::Continue;
        };

        match outcome {
            Ok(_) => {
                let text = format!("Create Claim {claim} Pod {pod} in StatefulSet {set} success");
                recorder.event(ctx, &object, EventType::Normal, "SuccessfulCreate", text);
                Verdict::Continue
            }
            // The cache was out of date.
            Err(status) if status.is(Reason::AlreadyExists) => Verdict::Continue,
            Err(status) => {
                let text = format!(
                    "Create Claim {claim} for Pod {pod} in StatefulSet {set} failed error: {status}"
                );
                recorder.event(ctx, &object, EventType::Warning, "FailedCreate", text);
                claim_errors.push(format!("failed to create PVC {claim}: {status}"));
                Verdict::Retry
            }
        }
    }

    fn on_owners(
        &self,
        claim: &str,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let Err(status) = outcome else { return Verdict::Continue };
        if !status.is(Reason::Conflict)
            && let Some(task) = self.tasks.front().filter(|task| task.batch.pass == Pass::Replicas)
        {
            let error =
                format!("could not update claim {claim} for delete policy ownerRefs: {status}");
            self.report_failure("Update", &task.pod, &error, recorder, ctx);
        }
        Verdict::Retry
    }

    fn on_pod(
        &mut self,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let verb = match call.tag {
            CREATE => "Create",
            UPDATE => "Update",
            _ => "Delete",
        };
        let pod = &call.request.name;

        match outcome {
            Ok(_) => {
                let pass = self.tasks.front().map(|task| task.batch.pass);
                self.replaced += i32::from(pass == Some(Pass::RollingUpdate));

                let set = self.set.metadata.name();
                let text = format!("{verb} Pod {pod} in StatefulSet {set} successful");
                let reason = format!("Successful{verb}");
                recorder.event(ctx, &self.object(), EventType::Normal, &reason, text);
                Verdict::Continue
            }
            Err(status) if call.tag == DELETE && status.is(Reason::NotFound) => Verdict::Continue,
            // The cache was out of date, or a foreign Pod has the name.
            Err(status) if status.is(Reason::Conflict) || status.is(Reason::AlreadyExists) => {
                Verdict::Retry
            }
            Err(status) => {
                self.report_failure(verb, pod, &status.to_string(), recorder, ctx);
                Verdict::Retry
            }
        }
    }

    fn report_failure(
        &self,
        verb: &str,
        pod: &str,
        error: &str,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        let set = self.set.metadata.name();
        let text = format!("{verb} Pod {pod} in StatefulSet {set} failed error: {error}");
        recorder.event(ctx, &self.object(), EventType::Warning, &format!("Failed{verb}"), text);
    }

    fn object(&self) -> Object {
        Object::from(Arc::clone(&self.set))
    }
}
