//! The kube-scheduler process: watches, leader election, timers, and one scheduling cycle after
//! another.

use std::sync::Arc;

use podlab_client::{
    Caches, CallId, Component, Ctx, Election, Incoming, Informer, LeaderElector, Recorder, Timer,
};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::{Kind, Meta};

use super::binding::Bindings;
use super::cache::Cache;
use super::configuration::{Configuration, ConfigurationError};
use super::cycle::{Algorithm, Placement, Unplaced};
use super::decision::{Decision, Decisions};
use super::demand::Demands;
use super::evictions::Evictions;
use super::framework::{Profile, Profiles};
use super::pod_info::PodInfo;
use super::queue::{Backoff, QueuedPod, SchedulingQueue, UNSCHEDULABLE_FLUSH_PERIOD};
use super::snapshot::Snapshot;

/// The Lease for leader election. Source: `pkg/scheduler/apis/config/v1/defaults.go`.
const LEASE: &str = "kube-scheduler";
/// Pods that have ended are ignored. Source: `pkg/scheduler/scheduler.go`, `NewInformerFactory`.
const LIVE_PODS: &str = "status.phase!=Succeeded,status.phase!=Failed";

/// What is watched in addition to Pods. Source: `pkg/scheduler/eventhandlers.go` and the informers
/// of the plugins.
const WATCHED: [Kind; 11] = [
    Kind::Node,
    Kind::Namespace,
    Kind::PersistentVolume,
    Kind::PersistentVolumeClaim,
    Kind::StorageClass,
    Kind::CSINode,
    Kind::PodDisruptionBudget,
    Kind::Service,
    Kind::ReplicationController,
    Kind::ReplicaSet,
    Kind::StatefulSet,
];

/// The scheduling cycle has ended.
const TIMER_CYCLE: u16 = 1;
/// A Pod may leave the back-off queue.
const TIMER_BACKOFF: u16 = 2;
/// Pods may have been unschedulable for too long.
const TIMER_UNSCHEDULABLE: u16 = 3;
/// The volumes of a Pod were not bound in time.
pub(super) const TIMER_BINDING: u16 = 4;
/// Node metrics are due.
pub(super) const TIMER_METRICS: u16 = 5;

/// The scheduler process.
#[derive(Clone)]
pub struct Scheduler {
    pub(super) algorithm: Algorithm,
    pub(super) cache: Cache,
    pub(super) queue: SchedulingQueue,
    /// By the name of the profile.
    recorders: SortedMap<Arc<str>, Recorder>,
    pub(super) demands: Demands,
    pub(super) bindings: Bindings,
    pub(super) evictions: Evictions,
    pub(super) decisions: Decisions,
    informers: Caches,
    have_informers_synced: bool,
    elector: Option<LeaderElector>,
    is_busy: bool,
    backoff_at: Option<SimTime>,
    is_unschedulable_timer_set: bool,
    /// The request for node metrics that is in progress.
    pub(super) metrics_call: Option<CallId>,
}

impl Default for Scheduler {
    fn default() -> Self {
        Self::new(Profile::default_scheduler())
    }
}

impl Scheduler {
    #[must_use]
    pub fn new(profiles: impl Into<Profiles>) -> Self {
        let profiles = profiles.into();
        let pods = Informer::new(Kind::Pod.number(), Kind::Pod).with_fields(LIVE_PODS);
        let names = profiles.iter().map(|profile| Arc::clone(&profile.scheduler_name));

        Self {
            recorders: names.map(|name| (Arc::clone(&name), Recorder::new(name))).collect(),
            demands: Demands::default(),
            decisions: Decisions::new(&profiles),
            algorithm: Algorithm::new(profiles),
            cache: Cache::default(),
            queue: SchedulingQueue::default(),
            bindings: Bindings::default(),
            evictions: Evictions::default(),
            informers: Caches::of(WATCHED).with(pods),
            have_informers_synced: false,
            elector: None,
            is_busy: false,
            backoff_at: None,
            is_unschedulable_timer_set: false,
            metrics_call: None,
        }
    }

    /// A scheduler with this configuration.
    ///
    /// # Errors
    /// If the configuration is invalid.
    pub fn configured(configuration: &Configuration) -> Result<Self, ConfigurationError> {
        let backoff = Backoff {
            initial: SimDuration::from_secs(configuration.pod_initial_backoff_seconds),
            max: SimDuration::from_secs(configuration.pod_max_backoff_seconds),
        };
        Ok(Self { queue: SchedulingQueue::new(backoff), ..Self::new(configuration.profiles()?) })
    }

    /// Whether this instance is the leader.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.elector.as_ref().is_some_and(LeaderElector::leads)
    }

    /// The recent attempts to schedule a Pod.
    #[must_use]
    pub fn decision(&self, namespace: &str, name: &str) -> Option<&Decision> {
        self.decisions.get(namespace, name)
    }

    #[must_use]
    pub fn decisions(&self) -> &Decisions {
        &self.decisions
    }

    #[must_use]
    pub fn queue(&self) -> &SchedulingQueue {
        &self.queue
    }

    /// The cluster as this instance knows it.
    #[must_use]
    pub fn snapshot(&self) -> &Snapshot {
        &self.cache.snapshot
    }

    #[must_use]
    pub fn profiles(&self) -> &Profiles {
        &self.algorithm.profiles
    }

    /// The event recorder of the Pod's profile.
    pub(super) fn recorder_of(&mut self, pod: &PodInfo) -> &mut Recorder {
        let name = &self.algorithm.profile_of(pod).scheduler_name;
        self.recorders.entry(Arc::clone(name)).or_insert_with(|| Recorder::new(Arc::clone(name)))
    }

    /// Takes the first Pod of the queue and schedules it.
    pub(crate) fn schedule_one(&mut self, ctx: &mut Ctx<'_>) {
        let Some(queued) = self.queue.pop() else { return };
        ctx.cause = queued.cause;
        let pod = Arc::clone(&queued.info);

        if pod.pod.metadata.is_terminating() {
            let note = format!("skip schedule deleting pod: {}", pod.full_name());
            self.record_failure(&pod, &note, ctx);
            return;
        }
        // An update can put a Pod back into the queue while its binding is still under way.
        if self.cache.is_assumed(&pod.uid) {
            return;
        }

        self.cache.snapshot.refresh();
        match self.algorithm.schedule_pod(&pod, &self.cache.snapshot, ctx.random) {
            Ok(placement) => self.assume_and_bind(queued, placement, ctx),
            Err(Unplaced::NoNodes) => self.on_no_nodes(queued, ctx),
            Err(Unplaced::Unfit(error, state)) => {
                self.on_unschedulable(queued, *error, &state, ctx)
            }
        }
    }

    /// Counts the Pod on its node, and begins to bind it.
    fn assume_and_bind(&mut self, queued: QueuedPod, mut placement: Placement, ctx: &mut Ctx<'_>) {
        let pod = Arc::clone(&queued.info);
        let node = Arc::clone(&placement.node);
        if placement.scores.is_empty() {
            self.algorithm.reuse_buffers(&mut placement);
        }

        let profile = self.algorithm.profile_of(&pod);
        let attempt = self.decisions.placed(
            ctx.now,
            queued.attempts,
            placement,
            &profile,
            &self.cache.snapshot,
        );
        self.decisions.record(pod.namespace(), pod.name(), attempt);

        // The next cycle does not wait for the binding, so it must already see these resources as
        // taken.
        self.cache.snapshot.withdraw(&pod.uid);
        self.cache.assume(pod, &node);
        self.begin_binding(queued, node, ctx);
    }

    fn on_election(&mut self, election: Election, ctx: &mut Ctx<'_>) {
        // Another instance may be scheduling already, so the process ends and is restarted.
        if election == Election::Lost {
            ctx.exit("leaderelection lost");
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer.purpose {
            TIMER_CYCLE => {
                self.is_busy = false;
                if self.leads() {
                    self.schedule_one(ctx);
                }
            }
            TIMER_BACKOFF => {
                // A later timer replaces only one that is still running.
                self.backoff_at.take_if(|at| *at <= ctx.now);
                self.queue.flush_backoff(&self.algorithm.profiles, ctx.now);
            }
            TIMER_UNSCHEDULABLE => {
                self.is_unschedulable_timer_set = false;
                self.queue.flush_unschedulable(&self.algorithm.profiles, ctx.now);
            }
            TIMER_BINDING => self.on_binding_deadline(timer.number, ctx),
            TIMER_METRICS => self.request_node_metrics(ctx),
            _ => {}
        }
    }

    /// Starts the timers that are necessary and not running.
    fn set_timers(&mut self, ctx: &mut Ctx<'_>) {
        ctx.cause = podlab_engine::CauseId::NONE;
        self.have_informers_synced = self.have_informers_synced || self.informers.have_synced();

        // One cycle at a time, and none before the caches are complete: a node would look emptier
        // than it is.
        if !self.is_busy && self.leads() && self.have_informers_synced && self.queue.is_ready() {
            self.is_busy = true;
            let duration = self.algorithm.duration(&self.cache.snapshot);
            let duration = ctx.tuning().scheduling_cycle.instead_of(duration);
            ctx.timer(duration, Timer::new(TIMER_CYCLE, 0));
        }

        if let Some(at) = self.queue.next_flush()
            && self.backoff_at.is_none_or(|earlier| at < earlier)
        {
            self.backoff_at = Some(at);
            ctx.timer(at.since(ctx.now), Timer::new(TIMER_BACKOFF, 0));
        }

        if !self.is_unschedulable_timer_set && self.queue.has_unschedulable() {
            self.is_unschedulable_timer_set = true;

            // The flush keeps a fixed period, although its timer only runs while Pods wait.
            let into_period = SimDuration::from_micros(
                ctx.now.as_micros() % UNSCHEDULABLE_FLUSH_PERIOD.as_micros(),
            );
            ctx.timer(
                UNSCHEDULABLE_FLUSH_PERIOD.saturating_sub(into_period),
                Timer::new(TIMER_UNSCHEDULABLE, 0),
            );
        }
    }

    fn dispatch(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        if let Some(elector) = self.elector.as_mut().filter(|elector| elector.expects(&incoming)) {
            let election = elector.handle(incoming, ctx);
            self.on_election(election, ctx);
            return;
        }

        // Most messages are timers and answers to bindings; they skip the search for an informer.
        let informer = match &incoming {
            Incoming::Timer(timer) if timer.purpose != Timer::INFORMER => None,
            Incoming::Response { ticket: call, .. } if self.bindings.is_sent(*call) => None,
            _ => self.informers.informer_for(&incoming),
        };
        if let Some(informer) = informer {
            let kind = informer.kind();
            for delta in informer.handle(incoming, ctx) {
                self.on_delta(kind, delta, ctx);
            }
            return;
        }

        match incoming {
            Incoming::Timer(timer) => self.on_timer(timer, ctx),
            Incoming::Response { ticket: call, outcome } => {
                let is_handled = self.on_node_metrics(call, &outcome)
                    || self.on_binding_outcome(call, &outcome, ctx);
                if !is_handled {
                    self.on_eviction_outcome(call, &outcome, ctx);
                }
            }
            _ => {}
        }
    }
}

impl Component for Scheduler {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        let identity = format!("{}_{}", ctx.identity.host, ctx.random.uuid());
        let mut elector =
            LeaderElector::new(LEASE, identity, &self.algorithm.profiles.first().scheduler_name);
        elector.start(ctx);
        self.elector = Some(elector);
        // An instance that does not lead watches too, so its cache is warm when it takes over.
        for informer in self.informers.informers_mut() {
            informer.start(ctx);
        }
        self.start_node_metrics(ctx);
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        self.dispatch(incoming, ctx);
        self.set_timers(ctx);
    }
}

#[cfg(test)]
mod harness;
#[cfg(test)]
mod tests;
