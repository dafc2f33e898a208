//! Leader election with a Lease: one of several instances is the leader, the others wait.
//!
//! Models `staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go`.

use std::sync::Arc;

use podlab_apiserver::{CallId, Outcome, Payload, Reason, Verb};
use podlab_engine::{CauseId, SimDuration, SimTime};
use podlab_model::coordination::{Lease, LeaseSpec};
use podlab_model::{Kind, Object, Resource, time};

use super::component::{Ctx, Incoming, Timer};
use super::recorder::{EventType, Recorder};

/// Duration of a lease, how long the leader tries to renew it, and how often either tries. Source:
/// `component-base/config/v1alpha1/defaults.go`.
const LEASE_DURATION: SimDuration = SimDuration::from_secs(15);
const RENEW_DEADLINE: SimDuration = SimDuration::from_secs(10);
const RETRY_PERIOD: SimDuration = SimDuration::from_secs(2);
/// A candidate waits up to this many percent longer. Source: `leaderelection.go`, `JitterFactor`
/// 1.2.
const JITTER_PERCENT: u64 = 120;
const NAMESPACE: &str = "kube-system";

/// One instance that takes part in the election for a lease.
#[derive(Clone, Debug)]
pub struct LeaderElector {
    lease: &'static str,
    identity: Arc<str>,
    recorder: Recorder,
    leads: bool,
    pending: Option<PendingRequest>,
    /// The lease as last seen, and when this instance saw it change.
    observed: Option<(Arc<Lease>, SimTime)>,
    /// When this instance last wrote the lease successfully.
    renewed_at: SimTime,
}

/// The one request whose answer the election waits for.
#[derive(Clone, Copy, Debug)]
enum PendingRequest {
    Get(CallId),
    Write(CallId),
}

/// What an election message has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Election {
    Unchanged,
    /// This instance has become the leader.
    Won,
    /// This instance is no longer the leader: its process must end.
    Lost,
}

impl LeaderElector {
    /// A candidate for the lease `kube-system/<lease>`; `source` is the source of its Events.
    #[must_use]
    pub fn new(lease: &'static str, identity: impl Into<Arc<str>>, source: &str) -> Self {
        Self {
            lease,
            identity: identity.into(),
            recorder: Recorder::new(source),
            leads: false,
            pending: None,
            observed: None,
            renewed_at: SimTime::ZERO,
        }
    }

    #[must_use]
    pub fn leads(&self) -> bool {
        self.leads
    }

    /// Whether the lease named another holder when this instance last read it.
    #[must_use]
    pub fn has_seen_another_holder(&self) -> bool {
        let spec = self.observed.as_ref().and_then(|(lease, _)| lease.spec.as_ref());
        let holder = spec.and_then(|spec| spec.holder_identity.as_deref());
        holder.is_some_and(|holder| holder != &*self.identity)
    }

    /// `<host>_<uuid>`.
    #[must_use]
    pub fn identity(&self) -> &str {
        &self.identity
    }

    pub fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.request_lease(ctx);
    }

    /// Whether this message is for the election.
    #[must_use]
    pub fn expects(&self, incoming: &Incoming) -> bool {
        match (incoming, self.pending) {
            (
                Incoming::Response { ticket: call_id, .. },
                Some(PendingRequest::Get(own) | PendingRequest::Write(own)),
            ) => *call_id == own,
            (Incoming::Timer(timer), _) => timer.purpose == Timer::LEASE,
            _ => false,
        }
    }

    /// Handles a message that it [`expects`](Self::expects).
    pub fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) -> Election {
        // An election runs on its own clock, so it has no cause in the trace.
        ctx.cause = CauseId::NONE;
        match (incoming, self.pending.take()) {
            (Incoming::Response { outcome, .. }, Some(PendingRequest::Get(_))) => {
                self.on_get(outcome, ctx)
            }
            (Incoming::Response { outcome, .. }, Some(PendingRequest::Write(_))) => {
                self.on_write(outcome, ctx)
            }
            // The answer to an earlier request is ignored from here on.
            (Incoming::Timer(_), _) => self.on_timer(ctx),
            _ => Election::Unchanged,
        }
    }

    /// Begins a round: reads the lease, and sets the timer for the next round.
    fn request_lease(&mut self, ctx: &mut Ctx<'_>) {
        ctx.cause = CauseId::NONE;
        let request = ctx.request(Verb::Get, Kind::Lease, NAMESPACE).named(self.lease);
        self.pending = Some(PendingRequest::Get(ctx.send(request)));

        let again =
            if self.leads { RETRY_PERIOD } else { ctx.random.jitter(RETRY_PERIOD, JITTER_PERCENT) };
        ctx.timer(again, Timer::new(Timer::LEASE, 0));
    }

    fn on_timer(&mut self, ctx: &mut Ctx<'_>) -> Election {
        // The deadline is shorter than the lease, so a leader gives up before another can take
        // over.
        if self.leads && ctx.now.since(self.renewed_at) > RENEW_DEADLINE {
            self.leads = false;
            return Election::Lost;
        }

        self.request_lease(ctx);
        Election::Unchanged
    }

    fn on_get(&mut self, outcome: Outcome, ctx: &mut Ctx<'_>) -> Election {
        match outcome {
            Ok(response) => {
                if let Payload::Object(object) = &response.payload
                    && let Some(lease) = Lease::of(object)
                {
                    self.observe(lease, ctx.now);
                    self.try_acquire_or_renew(&Arc::clone(lease), ctx);
                }
            }
            // The first instance ever creates the lease. If two try, one gets `AlreadyExists`.
            Err(status) if status.is(Reason::NotFound) => {
                let mut lease = Lease::default();
                lease.metadata.name = Some(self.lease.to_owned());
                lease.metadata.namespace = Some(NAMESPACE.to_owned());
                lease.spec = Some(self.new_record(None, ctx.now));
                self.write(Verb::Create, lease.into(), ctx);
            }
            // The timer is set already, and tries again.
            Err(_) => {}
        }
        Election::Unchanged
    }

    /// Notes when the lease changed. Reading the same record again does not extend it.
    fn observe(&mut self, lease: &Arc<Lease>, now: SimTime) {
        if self.observed.as_ref().is_none_or(|(seen, _)| seen.spec != lease.spec) {
            self.observed = Some((Arc::clone(lease), now));
        }
    }

    /// Renews the lease if this instance holds it, or takes it if it is free or has expired. It
    /// expires by the clock of this instance, counted from when it last saw the lease change.
    fn try_acquire_or_renew(&mut self, lease: &Lease, ctx: &mut Ctx<'_>) {
        let spec = lease.spec.clone().unwrap_or_default();
        let holder = spec.holder_identity.as_deref().unwrap_or_default();
        let seen_at = self.observed.as_ref().map_or(ctx.now, |(_, at)| *at);
        let lasts = spec
            .lease_duration_seconds
            .map_or(LEASE_DURATION, |secs| SimDuration::from_secs(secs.max(0) as u64));
        if !holder.is_empty() && holder != &*self.identity && ctx.now < seen_at + lasts {
            return;
        }

        // The copy keeps its resource version, so of two candidates only one can win.
        let mut lease = lease.clone();
        lease.spec = Some(self.new_record(Some(&spec), ctx.now));
        self.write(Verb::Update, lease.into(), ctx);
    }

    /// The record that names this instance. A change of the holder counts as a transition.
    fn new_record(&self, before: Option<&LeaseSpec>, now: SimTime) -> LeaseSpec {
        let holds =
            before.is_some_and(|spec| spec.holder_identity.as_deref() == Some(&*self.identity));
        let transitions = before.and_then(|spec| spec.lease_transitions).unwrap_or(0);
        LeaseSpec {
            holder_identity: Some(self.identity.to_string()),
            lease_duration_seconds: Some(LEASE_DURATION.as_secs() as i32),
            acquire_time: before
                .filter(|_| holds)
                .map_or(Some(time::micro_time(now)), |spec| spec.acquire_time.clone()),
            renew_time: Some(time::micro_time(now)),
            lease_transitions: Some(if holds || before.is_none() {
                transitions
            } else {
                transitions.wrapping_add(1)
            }),
            ..LeaseSpec::default()
        }
    }

    fn write(&mut self, verb: Verb, lease: Object, ctx: &mut Ctx<'_>) {
        let request = ctx.request_with(verb, lease);
        self.pending = Some(PendingRequest::Write(ctx.send(request)));
    }

    fn on_write(&mut self, outcome: Outcome, ctx: &mut Ctx<'_>) -> Election {
        let Ok(response) = outcome else { return Election::Unchanged };
        self.renewed_at = ctx.now;

        // A renewal changes nothing else.
        if self.leads {
            return Election::Unchanged;
        }

        self.leads = true;
        if let Some(lease) = response.object() {
            let message = format!("{} became leader", self.identity);
            ctx.record("became leader", lease.key().path(), &*self.identity);
            self.recorder.event(ctx, lease, EventType::Normal, "LeaderElection", message);
        }
        Election::Won
    }
}
