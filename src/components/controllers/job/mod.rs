//! The Job controller: runs Pods until enough of them have succeeded.
//!
//! Models `pkg/controller/job/job_controller.go`. A finished Pod is counted in three steps, so that
//! a crash between two writes neither loses it nor counts it twice: its UID is added to
//! `status.uncountedTerminatedPods`, its finalizer is removed, and the UID is traded for a count.
//!
//! Reading order: [`pod_counts`], [`backoff`], [`conditions`] (how a Job ends), [`indexes`],
//! [`policies`], [`pods`], `removal`, `sync`, then this file.

pub mod backoff;
pub mod conditions;
pub mod indexes;
pub mod pod_counts;
pub mod pods;
pub mod policies;
mod removal;
mod rollout_status;
mod sync;

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, PatchType, Plan, Recorder, Verb,
    Verdict,
};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::batch::Job;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Selector};
use serde_json::json;

use super::controller_ref::{
    ADOPT, CHECK, Orphans, RELEASE, claim_objects, claim_plan, claim_verdict, controller_of,
    enqueue_adopters, enqueue_former_controller,
};
use super::expectations::Expectations;
use crate::keys::key_of;
use backoff::BackoffRecord;
use pod_counts::PodCounts;
use sync::{CREATE, DELETE, Obstacles, Sync, UNTRACK};

pub(crate) use rollout_status::rollout_status;

/// The finalizer that keeps a Pod until it has been counted. Source: `batch.JobTrackingFinalizer`.
pub(crate) const FINALIZER: &str = "batch.kubernetes.io/job-tracking";

/// The name of this controller in `spec.managedBy`. Source: `batch.JobControllerName`.
const MANAGER: &str = "kubernetes.io/job-controller";

#[derive(Clone, Debug, Default)]
pub(crate) struct JobController {
    expectations: Expectations,
    syncs: SortedMap<ObjectKey, Sync>,
    orphans: Orphans,
    backoffs: SortedMap<ObjectKey, BackoffRecord>,
}

impl Controller for JobController {
    fn name(&self) -> &'static str {
        "job-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Job, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object() {
            Object::Pod(pod) => self.on_pod(delta, pod, caches, enqueue),
            job => {
                if delta.is_removal() {
                    self.expectations.forget(&job.key());
                    self.backoffs.remove(&job.key());
                }

                // No sync of the Job will remove the finalizers of its Pods any more.
                let is_finished = matches!(job, Object::Job(job) if conditions::is_finished(job));
                if delta.is_removal() || is_finished {
                    for pod in caches.controlled_by::<Pod>(job.uid()).filter(|pod| is_tracked(pod))
                    {
                        enqueue.add(key_of(Kind::Pod, &pod.metadata));
                    }
                }
                enqueue.add(job.key());
            }
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        if key.kind == Kind::Pod {
            return sync_orphan_pod(key, caches, ctx);
        }

        let Some(job) = caches.get::<Job>(&key.namespace, &key.name) else { return Plan::none() };

        // A finished Job is never touched again.
        if conditions::is_finished(job) || is_managed_elsewhere(job) {
            self.backoffs.remove(key);
            return Plan::none();
        }

        let selector = job.spec.as_ref().and_then(|spec| spec.selector.as_ref());
        let Ok(selector) = Selector::from_typed(selector) else { return Plan::none() };
        let owned = caches.controlled_by::<Pod>(job.metadata.uid());
        let orphans = self.orphans.in_namespace::<Pod>(&key.namespace, caches);
        let pods = claim_objects(&job.metadata, &selector, owned, orphans);

        let check = pods.owner_check(Kind::Job, &job.metadata, ctx);
        let plan =
            claim_plan(check, pods.patches_with(Some(FINALIZER), Kind::Job, &job.metadata, ctx));

        // The cache does not show yet that an adopted Pod has got the finalizer.
        let mut claimed = pods.claimed;
        for pod in claimed.iter_mut().filter(|pod| pod.metadata.controller().is_none()) {
            pods::track(Arc::make_mut(pod));
        }

        let counts = PodCounts::of(job, &claimed, ctx.now);
        let obstacles = Obstacles {
            has_expectations: !self.expectations.satisfied(key, ctx.now),
            next_try: self.backoffs.entry(key.clone()).or_default().observe(&counts.tracked),
        };

        // The plan holds only adoptions and releases. `next_plan` adds the rest.
        self.syncs.insert(key.clone(), Sync::new(job, claimed, counts, obstacles));
        plan
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let Some(sync) = self.syncs.get_mut(key) else {
            return Verdict::from_outcome(outcome, Verdict::Continue);
        };
        match call.tag {
            CHECK | ADOPT | RELEASE => {
                let verdict = claim_verdict(sync.job().metadata.uid(), call, outcome);
                if verdict != Verdict::Continue {
                    sync.abandon();
                }
                verdict
            }
            CREATE => sync.pods.on_created(outcome, &mut self.expectations, recorder, ctx),
            DELETE => sync.pods.on_deleted(
                &call.request.name,
                outcome,
                &mut self.expectations,
                recorder,
                ctx,
            ),
            UNTRACK => sync.on_untracked(&call.request.name, outcome),
            _ => sync.on_written(outcome, recorder, ctx),
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key) else { return Plan::none() };
        sync.pods.forget_skipped(&mut self.expectations);
        if let Some(plan) = sync.next(&mut self.expectations, ctx) {
            return plan;
        }

        let requeue_after = sync.requeue_after;
        self.syncs.remove(key);
        Plan { requeue_after, ..Plan::none() }
    }

    /// Source: `DefaultJobApiBackOff`, `MaxJobApiBackOff`.
    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some((SimDuration::from_secs(1), SimDuration::from_secs(60)))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl JobController {
    /// A Pod without a controller loses the finalizer, and the Jobs whose selector matches it are
    /// enqueued.
    fn on_orphan(&self, object: &Object, pod: &Pod, caches: &Caches, enqueue: &mut Enqueue) {
        if is_tracked(pod) {
            enqueue.add(object.key());
        }
        enqueue_adopters::<Job>(
            object,
            |job| job.spec.as_ref()?.selector.as_ref(),
            caches,
            enqueue,
        );
    }

    fn on_pod(&mut self, delta: &Delta, pod: &Arc<Pod>, caches: &Caches, enqueue: &mut Enqueue) {
        self.orphans.observe(delta);
        enqueue_former_controller::<Job>(delta, caches, enqueue);
        if pod.metadata.controller().is_none() && !delta.is_removal() {
            self.on_orphan(delta.object(), pod, caches, enqueue);
        }

        if pod.metadata.controller().is_none_or(|owner| owner.kind != Kind::Job.name()) {
            return;
        }
        let job = controller_of::<Job>(&pod.metadata, caches);

        // No sync of the Job will remove the finalizer any more, and the Pod could never be
        // deleted.
        let is_over = job.is_none_or(|job| conditions::is_finished(job));
        if is_over && is_tracked(pod) && !delta.is_removal() {
            enqueue.add(key_of(Kind::Pod, &pod.metadata));
        }

        let Some(job) = job else { return };
        let key = key_of(Kind::Job, &job.metadata);
        if delta.old.is_none() {
            self.expectations.creation_observed(&key);
        }

        // A graceful deletion can take long, so it counts from the deletion timestamp on.
        let was_terminating = delta.old.as_ref().is_some_and(|old| old.is_terminating());
        let begins_terminating = pod.metadata.is_terminating() && !was_terminating;
        if delta.is_removal() || begins_terminating {
            self.expectations.deletion_observed(&key, pod.metadata.uid());
        }
        enqueue.add(key);
    }
}

/// Whether another controller manages the Job. Source: `managedByExternalController`.
fn is_managed_elsewhere(job: &Job) -> bool {
    let manager = job.spec.as_ref().and_then(|spec| spec.managed_by.as_deref());
    manager.is_some_and(|manager| manager != MANAGER)
}

/// Whether a Pod still has the finalizer.
#[must_use]
pub(crate) fn is_tracked(pod: &Pod) -> bool {
    pod.metadata.common().finalizers.iter().flatten().any(|one| one == FINALIZER)
}

/// Removes the finalizer.
fn untrack(pod: &Pod, ctx: &Ctx<'_>) -> Call {
    let body = json!({"metadata": {"$deleteFromPrimitiveList/finalizers": [FINALIZER]}});
    let request =
        ctx.request(Verb::Patch, Kind::Pod, pod.metadata.namespace()).named(pod.metadata.name());
    Call { request: request.body(Body::Patch(PatchType::Strategic, body)), tag: UNTRACK }
}

/// Removes the finalizer of a Pod whose Job is finished or deleted. Source: `syncOrphanPod`.
fn sync_orphan_pod(key: &ObjectKey, caches: &Caches, ctx: &Ctx<'_>) -> Plan {
    let Some(pod) = caches.get::<Pod>(&key.namespace, &key.name).filter(|pod| is_tracked(pod))
    else {
        return Plan::none();
    };

    let has_other_controller =
        pod.metadata.controller().is_some_and(|owner| owner.kind != Kind::Job.name());
    let job = controller_of::<Job>(&pod.metadata, caches);
    if has_other_controller
        || job.is_some_and(|job| !conditions::is_finished(job) || is_managed_elsewhere(job))
    {
        return Plan::none();
    }
    Plan::none().stage(vec![untrack(pod, ctx)])
}
