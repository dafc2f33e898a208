//! The heartbeat of a node: renews its Lease in `kube-node-lease`.
//!
//! Models `staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go`.

use std::sync::Arc;

use podlab_client::{Outcome, Payload, Reason, Timer, Verb};
use podlab_engine::{CauseId, SimDuration};
use podlab_model::coordination::{Lease, LeaseSpec};
use podlab_model::metav1::OwnerReference;
use podlab_model::{Kind, Meta, time};

use crate::shared::{Call, Scope, purpose};

const NAMESPACE: &str = "kube-node-lease";
/// How long to wait after a lease could not be created. Upstream it doubles up to 7 s.
const CREATE_RETRY: SimDuration = SimDuration::from_secs(1);
/// The shortest and longest wait after a failed renewal. Source: `backoffEnsureLease`.
const BACK_OFF_FIRST: SimDuration = SimDuration::from_millis(200);
const BACK_OFF_LONGEST: SimDuration = SimDuration::from_secs(7);
/// The number of the timer that ends such a wait.
pub(crate) const RETRY: u64 = 1;

/// Renews the Lease of the node, with at most one request under way.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeLease {
    latest: Option<Arc<Lease>>,
    /// Also while the next attempt waits for its back-off.
    is_request_pending: bool,
    /// The last wait, while renewals fail.
    back_off: Option<SimDuration>,
}

impl NodeLease {
    /// Begins to renew at a random moment.
    pub(crate) fn start(&mut self, scope: &mut Scope<'_, '_>) {
        let first = scope.ctx.random.between(SimDuration::ZERO, CREATE_RETRY);
        scope.ctx.timer(first, Timer::new(purpose::LEASE, 0));
    }

    fn period(scope: &mut Scope<'_, '_>) -> SimDuration {
        // A quarter of the duration, with up to 4 % more. Source: `renewIntervalFraction`,
        // `wait.JitterUntil(…, 0.04)`.
        let period = scope.shared.config.limits.lease / 4;
        scope.ctx.random.jitter(period, 4)
    }

    pub(crate) fn on_timer(&mut self, scope: &mut Scope<'_, '_>) {
        scope.ctx.cause = CauseId::NONE;
        let wait = Self::period(scope);
        scope.ctx.timer(wait, Timer::new(purpose::LEASE, 0));
        if !self.is_request_pending {
            self.renew(scope);
        }
    }

    pub(crate) fn renew(&mut self, scope: &mut Scope<'_, '_>) {
        // An update needs the resourceVersion, so the Lease is read first.
        if self.latest.is_none() {
            let request =
                scope.ctx.request(Verb::Get, Kind::Lease, NAMESPACE).named(scope.node_name());
            self.send(request, scope);
            return;
        }

        let lease = self.renewed_lease(scope);
        let request = scope.ctx.request_with(Verb::Update, lease);
        self.send(request, scope);
    }

    fn send(&mut self, request: podlab_client::Request, scope: &mut Scope<'_, '_>) {
        let call_id = scope.ctx.send(request);
        scope.shared.calls.insert(call_id, Call::Lease);
        self.is_request_pending = true;
    }

    fn renewed_lease(&self, scope: &Scope<'_, '_>) -> Lease {
        let mut lease = self.latest.as_deref().cloned().unwrap_or_default();
        let node = scope.node_name();
        lease.metadata.name.get_or_insert_with(|| node.to_string());
        lease.metadata.namespace.get_or_insert_with(|| NAMESPACE.to_owned());

        // The Node owns its Lease, so that the garbage collector deletes it with the Node.
        let is_owner = |uid: &str| matches!(lease.metadata.owners(), [owner] if owner.uid == uid);
        if let Some(object) = scope.node().filter(|object| !is_owner(object.metadata.uid())) {
            let owner = OwnerReference {
                api_version: "v1".to_owned(),
                kind: "Node".to_owned(),
                name: node.to_string(),
                uid: object.metadata.uid().to_owned(),
                ..OwnerReference::default()
            };
            lease.metadata.owner_references = Some(vec![owner]);
        }

        let spec = lease.spec.get_or_insert_with(LeaseSpec::default);
        if self.latest.is_none() {
            spec.holder_identity = Some(node.to_string());
        }
        spec.lease_duration_seconds =
            i32::try_from(scope.shared.config.limits.lease.as_secs()).ok();
        spec.renew_time = Some(time::micro_time(scope.ctx.now));
        lease
    }

    pub(crate) fn on_outcome(&mut self, outcome: &Outcome, scope: &mut Scope<'_, '_>) {
        self.is_request_pending = false;
        let back_off = self.back_off.take();
        match outcome {
            Ok(response) => {
                let Payload::Object(object) = &response.payload else { return };
                let had = self.latest.is_some();
                self.latest = object.get::<Lease>().map(Arc::clone);
                // A lease that was only read is renewed at once.
                let is_fresh =
                    self.latest.as_ref().is_some_and(|lease| is_just_renewed(lease, scope));
                if !had && !is_fresh {
                    self.renew(scope);
                }
            }
            Err(status) if status.is(Reason::NotFound) && self.latest.is_none() => {
                // The namespace may not exist yet. The next period tries again.
                let lease = self.renewed_lease(scope);
                if is_lease_missing(status.details.as_ref().map(|details| details.kind.as_str())) {
                    let request = scope.ctx.request_with(Verb::Create, lease);
                    self.send(request, scope);
                }
            }
            Err(status) if status.is(Reason::Conflict) && scope.node().is_some() => {
                self.latest = None;
                self.renew(scope);
            }
            Err(status) if status.is(Reason::Conflict) || status.is(Reason::NotFound) => {
                // The next period reads the Lease again.
                self.latest = None
            }
            // The Lease has been deleted. It is not made again for a Node that is gone too.
            Err(status)
                if status.is(Reason::BadRequest)
                    && self.latest.is_some()
                    && scope.node().is_some() =>
            {
                self.latest = None;
                self.renew(scope);
            }
            Err(_) if self.latest.is_some() => {
                let wait = back_off.map_or(BACK_OFF_FIRST, |last| (last * 2).min(BACK_OFF_LONGEST));
                self.back_off = Some(wait);
                self.is_request_pending = true;
                scope.ctx.timer(wait, Timer::new(purpose::LEASE, RETRY));
            }
            // A kubelet that has never had its Lease tries once in each period.
            Err(_) => {}
        }
    }
}

/// `leases.… not found` is the answer to the get request, `namespaces … not found` the answer to
/// the create request.
fn is_lease_missing(kind: Option<&str>) -> bool {
    kind.is_none_or(|kind| kind == Kind::Lease.plural())
}

fn is_just_renewed(lease: &Lease, scope: &Scope<'_, '_>) -> bool {
    let renewed = lease.spec.as_ref().and_then(|spec| spec.renew_time.as_ref());
    renewed.is_some_and(|at| scope.ctx.now.since(time::sim_time(at.0)) < CREATE_RETRY)
}
