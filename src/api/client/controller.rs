//! The trait of controllers, and the plans of API calls that they make.
//!
//! A reconciliation returns a plan instead of making calls, because a call takes simulated time.
//! The [`Runner`](super::Runner) executes the plan and passes the outcome of each call to the
//! controller.

use std::any::Any;

use podlab_apiserver::{Outcome, Reason, Request};
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_model::{Kind, ObjectKey};

use super::caches::Caches;
use super::component::Ctx;
use super::informer::Delta;
use super::recorder::Recorder;

/// One control loop of the controller manager.
pub trait Controller: Any + Send + Sync {
    /// As `--controllers` names it: `replicaset-controller`. Also the source of its events, unless
    /// it says otherwise.
    fn name(&self) -> &'static str;

    /// The ServiceAccount in kube-system that it acts as, as with
    /// `--use-service-account-credentials`. Empty for controllers that upstream runs inside
    /// kube-apiserver, which use its loopback client.
    /// Source: the names that `cmd/kube-controller-manager/app` gives its client builders.
    fn account(&self) -> &'static str {
        self.name()
    }

    fn watches(&self) -> &'static [Kind];

    /// Whether it also watches the objects of every CustomResourceDefinition.
    fn watches_custom(&self) -> bool {
        false
    }

    fn event_source(&self) -> &'static str {
        self.name()
    }

    /// Adds the keys that must be reconciled after a change of a watched object.
    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue);

    /// Compares one object with what it should be, and plans the API calls of the next step.
    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan;

    /// Called with the outcome of each call of a plan. By default the plan goes on after success
    /// and `NotFound`; after any other error the key is tried again later.
    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        let _ = (key, call, recorder, ctx);
        Verdict::from_outcome(outcome, Verdict::Continue)
    }

    /// Whether [`on_outcome`](Self::on_outcome) reads the request body. If not, the runner drops
    /// the body once it is sent.
    fn reads_bodies(&self) -> bool {
        false
    }

    /// Called when all stages are done, or when the rest was skipped after a failure. Returns what
    /// remains to be done, and is called again after that, until the plan is empty. `verdict` is
    /// the worst one so far.
    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let _ = (key, verdict, recorder, ctx);
        Plan::none()
    }

    /// How many keys are reconciled at the same time. Source: `--concurrent-…-syncs`.
    fn workers(&self) -> usize {
        5
    }

    /// The first and the longest back-off of a failing key; `None` for the defaults of the
    /// [`WorkQueue`](super::WorkQueue).
    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        None
    }

    /// How often [`on_tick`](Self::on_tick) is called, for controllers that check all objects
    /// periodically.
    fn period(&self) -> Option<SimDuration> {
        None
    }

    fn on_tick(&mut self, caches: &Caches, enqueue: &mut Enqueue, ctx: &mut Ctx<'_>) {
        let _ = (caches, enqueue, ctx);
    }

    fn clone_box(&self) -> Box<dyn Controller>;
}

impl Clone for Box<dyn Controller> {
    fn clone(&self) -> Self {
        self.clone_box()
    }
}

/// Collects the keys that a change makes necessary to reconcile.
#[derive(Clone, Debug)]
pub struct Enqueue {
    pub now: SimTime,
    pub cause: CauseId,
    pub(super) keys: Vec<(ObjectKey, SimDuration)>,
}

impl Enqueue {
    pub(super) fn new(now: SimTime, cause: CauseId) -> Self {
        Self { now, cause, keys: Vec::new() }
    }

    pub fn add(&mut self, key: ObjectKey) {
        self.keys.push((key, SimDuration::ZERO));
    }

    pub fn add_after(&mut self, key: ObjectKey, delay: SimDuration) {
        self.keys.push((key, delay));
    }
}

/// The API calls of one reconciliation: stages one after another, the calls of one stage at the
/// same time.
#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// The next stage begins when every call of the one before has ended with
    /// [`Verdict::Continue`].
    pub stages: Vec<Vec<Call>>,
    /// Reconcile the key again after this time, unless the plan fails.
    pub requeue_after: Option<SimDuration>,
    /// The key failed without an API call: try again after its back-off.
    pub failed: bool,
}

impl Plan {
    #[must_use]
    pub fn none() -> Self {
        Self::default()
    }

    /// No calls; reconcile again after `delay`.
    #[must_use]
    pub fn after(delay: SimDuration) -> Self {
        Self { requeue_after: Some(delay), ..Self::default() }
    }

    /// No calls; try again after the back-off of the key.
    #[must_use]
    pub fn failed() -> Self {
        Self { failed: true, ..Self::default() }
    }

    #[must_use]
    pub fn call(request: Request) -> Self {
        Self::default().then(request)
    }

    /// Adds a stage with one call.
    #[must_use]
    pub fn then(mut self, request: Request) -> Self {
        self.stages.push(vec![Call { request, tag: 0 }]);
        self
    }

    /// Adds a stage with these calls, if there are any.
    #[must_use]
    pub fn stage(mut self, calls: Vec<Call>) -> Self {
        if !calls.is_empty() {
            self.stages.push(calls);
        }
        self
    }

    /// Adds stages of 1, 2, 4, 8 … calls, so that a failure shows before many calls are made.
    /// Source: `pkg/controller/replicaset/replica_set.go`, `slowStartBatch`.
    #[must_use]
    pub fn slow_start(mut self, calls: Vec<Call>) -> Self {
        let mut calls = calls.into_iter();
        for size in (0..32).map(|power| 1_usize << power) {
            let batch: Vec<_> = calls.by_ref().take(size).collect();
            if batch.is_empty() {
                break;
            }
            self.stages.push(batch);
        }
        self
    }
}

#[derive(Clone, Debug)]
pub struct Call {
    pub request: Request,
    /// Tells the controller in `on_outcome` what the call was for.
    pub tag: u64,
}

/// What the outcome of a call means for the rest of the plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Continue,
    /// Skip the rest, and try the key again after its back-off.
    Retry,
    /// Skip the rest. The key comes back with the next change.
    Drop,
}

impl Verdict {
    /// `Retry` after every error but `NotFound`, for which it is `not_found`.
    #[must_use]
    pub fn from_outcome(outcome: &Outcome, not_found: Self) -> Self {
        match outcome {
            Ok(_) => Self::Continue,
            Err(status) if status.is(Reason::NotFound) => not_found,
            Err(_) => Self::Retry,
        }
    }
}
