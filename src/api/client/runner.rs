//! Runs one controller: fills its work queue, reconciles its keys, and executes its plans.

use std::any::Any;
use std::collections::VecDeque;
use std::sync::Arc;

use podlab_apiserver::{Body, CallId, Outcome, Reason, Request, Status, User};
use podlab_engine::{CauseId, SimDuration, SimTime, SortedMap};
use podlab_model::{Kind, ObjectKey};

use super::caches::Caches;
use super::component::{Ctx, Timer};
use super::controller::{Call, Controller, Enqueue, Plan, Verdict};
use super::informer::Delta;
use super::recorder::Recorder;
use super::workqueue::WorkQueue;

/// The groups of ServiceAccounts of kube-system.
const ACCOUNT_GROUPS: [&str; 3] =
    ["system:serviceaccounts", "system:serviceaccounts:kube-system", User::AUTHENTICATED];

/// A controller with its work queue and the plans in progress.
#[derive(Clone)]
pub struct Runner {
    number: u64,
    controller: Box<dyn Controller>,
    queue: WorkQueue,
    /// Reused between calls to save allocations: a dozen controllers see each change of a Pod.
    collected: Enqueue,
    recorder: Recorder,
    running: SortedMap<ObjectKey, Running>,
    /// The calls that wait for their answers, each with the key of its plan.
    calls: SortedMap<CallId, Box<(ObjectKey, Call)>>,
    /// When the next timer for delayed keys runs out.
    wake_at: Option<SimTime>,
    /// The key that was reconciled last, and when.
    last: Option<(ObjectKey, SimTime)>,
    /// The user for its calls, if it is not that of the process.
    account: Option<Arc<User>>,
    /// For the keys whose last plan has failed. Only explanations read it.
    rejections: SortedMap<ObjectKey, Arc<Rejection>>,
}

/// A call that has failed, and for which the controller tries its key again.
#[derive(Clone, Debug)]
pub struct Rejection {
    /// Without its body, unless the controller reads bodies.
    pub request: Request,
    pub status: Box<Status>,
    pub at: SimTime,
}

/// A plan in progress.
#[derive(Clone, Debug)]
struct Running {
    stages: VecDeque<Vec<Call>>,
    requeue_after: Option<SimDuration>,
    cause: CauseId,
    /// The calls of the current stage that have no answer yet.
    outstanding: usize,
    /// The verdict of the stages since the last call of `next_plan`.
    verdict: Verdict,
    /// The worst verdict of the whole plan.
    worst: Verdict,
    /// Whether a call has been noted as a [`Rejection`]. Later failures tend to follow from it.
    is_rejected: bool,
}

/// A conflict only says that the cache was a moment behind, and a controller that goes on after an
/// object was there or gone has expected that.
fn is_rejection(status: &Status, has_failed_plan: bool) -> bool {
    match status.reason {
        Reason::Conflict => false,
        Reason::NotFound | Reason::AlreadyExists => has_failed_plan,
        _ => true,
    }
}

impl Runner {
    /// A runner for `controller`; `number` identifies it in the process.
    #[must_use]
    pub fn new(number: u64, controller: Box<dyn Controller>) -> Self {
        let recorder = Recorder::new(controller.event_source());
        let queue = controller
            .backoff()
            .map(|(initial, most)| WorkQueue::with_backoff(initial, most))
            .unwrap_or_default();
        Self {
            number,
            controller,
            queue,
            collected: Enqueue::new(SimTime::ZERO, CauseId::NONE),
            recorder,
            running: SortedMap::new(),
            calls: SortedMap::new(),
            wake_at: None,
            last: None,
            account: None,
            rejections: SortedMap::new(),
        }
    }

    /// Makes calls as the controller's own ServiceAccount.
    #[must_use]
    pub fn with_account(mut self) -> Self {
        let user = match self.controller.account() {
            // A controller without an account of its own has all permissions.
            "" => User::new("system:apiserver", &[User::MASTERS]),
            account => {
                User::new(&format!("system:serviceaccount:kube-system:{account}"), &ACCOUNT_GROUPS)
            }
        };
        self.account = Some(Arc::new(user));
        self
    }

    #[must_use]
    pub fn controller(&self) -> &dyn Controller {
        &*self.controller
    }

    /// `None` if the controller is of another type.
    pub fn controller_mut<C: Controller>(&mut self) -> Option<&mut C> {
        (&mut *self.controller as &mut dyn Any).downcast_mut()
    }

    /// The keys that have failed since their last success, and how often.
    pub fn failing(&self) -> impl Iterator<Item = (&ObjectKey, u32)> {
        self.queue.failing()
    }

    /// The call by which the last plan for a key has failed.
    #[must_use]
    pub fn rejection(&self, key: &ObjectKey) -> Option<&Rejection> {
        self.rejections.get(key).map(|rejection| &**rejection)
    }

    /// Starts the periodic check, once the process is the leader.
    pub fn start(&mut self, ctx: &mut Ctx<'_>) {
        if let Some(period) = self.controller.period() {
            ctx.cause = CauseId::NONE;
            ctx.timer(period, self.tick_timer());
        }
    }

    /// Shows a change to the controller, if it watches that kind.
    pub fn on_delta(&mut self, delta: &Delta, caches: &Caches, now: SimTime) {
        let kind = delta.object().kind();
        let is_custom = matches!(kind, Kind::Custom(_)) && self.controller.watches_custom();
        if is_custom || self.controller.watches().contains(&kind) {
            self.on_watched_delta(delta, caches, now);
        }
    }

    /// Like `on_delta`, for a kind that the controller is known to watch. Returns whether a key was
    /// added.
    #[inline]
    pub fn on_watched_delta(&mut self, delta: &Delta, caches: &Caches, now: SimTime) -> bool {
        self.collected.now = now;
        self.collected.cause = delta.cause;
        self.controller.on_change(delta, caches, &mut self.collected);
        let has_keys = !self.collected.keys.is_empty();
        if has_keys {
            self.enqueue_collected();
        }
        has_keys
    }

    /// Whether this timer is for this controller.
    #[must_use]
    pub fn expects_timer(&self, timer: Timer) -> bool {
        timer.purpose == Timer::QUEUE && timer.number >> 1 == self.number
    }

    /// Runs the periodic check. The timer for delayed keys only wakes the process, and `work` then
    /// releases them.
    pub fn on_timer(&mut self, timer: Timer, caches: &Caches, ctx: &mut Ctx<'_>) {
        if timer != self.tick_timer() {
            // Only a timer that is due clears `wake_at`; otherwise each late timer would set
            // another one.
            self.wake_at.take_if(|at| *at <= ctx.now);
            return;
        }

        self.collected.now = ctx.now;
        self.collected.cause = CauseId::NONE;
        self.controller.on_tick(caches, &mut self.collected, ctx);
        self.enqueue_collected();
        self.start(ctx);
    }

    /// Whether this is the answer to one of its calls.
    #[must_use]
    pub fn expects(&self, id: CallId) -> bool {
        self.calls.contains_key(&id)
    }

    /// Hands an answer to the controller. The last one of a stage starts the next stage.
    pub fn on_outcome(&mut self, id: CallId, outcome: &Outcome, ctx: &mut Ctx<'_>) {
        let (key, call) =
            *self.calls.remove(&id).expect("the answer is to a call of this controller");
        let running = self.running.get_mut(&key).expect("a plan with open calls is running");

        ctx.cause = running.cause;
        let verdict = self.controller.on_outcome(&key, &call, outcome, &mut self.recorder, ctx);
        // The first call of a stage that fails decides.
        if verdict != Verdict::Continue && running.verdict == Verdict::Continue {
            running.verdict = verdict;
        }

        if let Err(status) = outcome
            && !running.is_rejected
            && is_rejection(status, verdict != Verdict::Continue)
        {
            running.is_rejected = true;
            let user = Arc::clone(self.account.as_ref().unwrap_or(&call.request.user));
            let request = Request { user, ..call.request };
            let rejection = Rejection { request, status: status.clone(), at: ctx.now };
            self.rejections.insert(key.clone(), Arc::new(rejection));
        }

        running.outstanding -= 1;
        if running.outstanding == 0 {
            self.advance(&key, ctx);
        }
    }

    /// Whether any key is ready or delayed.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.queue.has_waiting()
    }

    /// Reconciles keys while there are idle workers. Called after everything that may have added
    /// keys.
    pub fn work(&mut self, caches: &Caches, ctx: &mut Ctx<'_>) {
        self.queue.release(ctx.now);
        while self.running.len() < self.controller.workers() {
            let Some((key, cause)) = self.queue.pop() else { break };
            ctx.cause = cause;
            self.last = Some((key.clone(), ctx.now));
            let plan = self.controller.reconcile(&key, caches, &mut self.recorder, ctx);
            // `reconcile` may have recorded a cause for its calls.
            self.begin(key, ctx.cause, plan, ctx);
        }

        self.set_timer(ctx);
    }

    fn tick_timer(&self) -> Timer {
        // The lowest bit tells the periodic timer from the one for delayed keys.
        Timer::new(Timer::QUEUE, self.number << 1 | 1)
    }

    fn enqueue_collected(&mut self) {
        let enqueue = &mut self.collected;
        for (key, delay) in enqueue.keys.drain(..) {
            if delay == SimDuration::ZERO {
                self.queue.add(key, enqueue.cause);
            } else {
                self.queue.add_after(key, enqueue.cause, delay, enqueue.now);
            }
        }
    }

    fn begin(&mut self, key: ObjectKey, cause: CauseId, plan: Plan, ctx: &mut Ctx<'_>) {
        let verdict = if plan.failed { Verdict::Retry } else { Verdict::Continue };
        let stages = plan.stages.into();
        let requeue_after = plan.requeue_after;
        let running = Running {
            stages,
            requeue_after,
            cause,
            outstanding: 0,
            verdict,
            worst: verdict,
            is_rejected: false,
        };
        self.running.insert(key.clone(), running);
        self.advance(&key, ctx);
    }

    /// Sends the next stage, asks the controller for more when there is none, or ends the plan.
    fn advance(&mut self, key: &ObjectKey, ctx: &mut Ctx<'_>) {
        while let Some(running) = self.running.get_mut(key) {
            ctx.cause = running.cause;
            // After a failure the remaining stages are skipped.
            if running.verdict == Verdict::Continue
                && let Some(stage) = running.stages.pop_front()
            {
                running.outstanding = stage.len();
                self.send(key, stage, ctx);
                return;
            }

            // The controller is asked after a failure too, so that it can write a status and drop
            // the state of its sync.
            if running.worst == Verdict::Continue {
                running.worst = running.verdict;
            }
            let further = self.controller.next_plan(key, running.worst, &mut self.recorder, ctx);
            if further.failed && running.worst == Verdict::Continue {
                running.worst = Verdict::Retry;
            }

            running.cause = ctx.cause;
            running.requeue_after = further.requeue_after.or(running.requeue_after);
            running.verdict = Verdict::Continue;
            running.stages = further.stages.into();

            if running.stages.is_empty()
                && let Some(ended) = self.running.remove(key)
            {
                self.finish(key, &ended, ctx);
            }
        }
    }

    fn send(&mut self, key: &ObjectKey, stage: Vec<Call>, ctx: &mut Ctx<'_>) {
        let reads_bodies = self.controller.reads_bodies();
        for mut call in stage {
            let mut request = call.request.clone();
            if !reads_bodies {
                // The request is then the only owner of the object, and the server need not copy
                // it.
                call.request.body = Body::None;
            }
            if let Some(account) = &self.account {
                request.user = Arc::clone(account);
            }

            let id = ctx.send(request);
            self.calls.insert(id, Box::new((key.clone(), call)));
        }
    }

    /// Ends a plan. A failure is retried with a back-off, and any other end resets the back-off.
    fn finish(&mut self, key: &ObjectKey, ended: &Running, ctx: &mut Ctx<'_>) {
        if ended.worst == Verdict::Retry {
            self.queue.add_rate_limited(key.clone(), ended.cause, ctx.now);
        } else {
            self.queue.forget(key);
            self.rejections.remove(key);
            if let Some(delay) = ended.requeue_after {
                self.queue.add_after(key.clone(), ended.cause, delay, ctx.now);
            }
        }

        // If the key was added again meanwhile, it becomes ready only now: no key has two workers.
        self.queue.done(key);
    }

    fn set_timer(&mut self, ctx: &mut Ctx<'_>) {
        let Some(at) = self.queue.next_release() else { return };
        // A timer cannot be cancelled, so set one only if none that is pending comes in time.
        if self.wake_at.is_none_or(|earlier| at < earlier || earlier <= ctx.now) {
            self.wake_at = Some(at);
            ctx.cause = CauseId::NONE;
            ctx.timer(at.since(ctx.now), Timer::new(Timer::QUEUE, self.number << 1));
        }
    }
}
