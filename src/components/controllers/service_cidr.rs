//! The ServiceCIDR controller: marks a range of cluster IPs as ready, and keeps it while an address
//! depends on it.
//!
//! Models `pkg/controller/servicecidrs`. **Simplified:** the range `kubernetes` is ready when the
//! API server makes it, and gets no finalizer.

use std::net::IpAddr;

use ipnet::IpNet;
use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Reason,
    Recorder, Subresource, Verb, Verdict,
};
use podlab_engine::SimDuration;
use podlab_model::metav1::Condition;
use podlab_model::networking::{IPAddress, ServiceCIDR};
use podlab_model::{Kind, Meta, ObjectKey, time};

use crate::calls::status_update;
use crate::retry_limit::RetryLimit;

const DEFAULT_RANGE: &str = "kubernetes";
const FINALIZER: &str = "networking.k8s.io/service-cidr-finalizer";
/// The label of the addresses that the API server has given to Services, and its value.
const MANAGED_BY: &str = "ipaddress.kubernetes.io/managed-by";
const ALLOCATOR: &str = "ipallocator.k8s.io";
/// Lets every API server learn of a deletion before the range goes. Source: `deletionGracePeriod`.
const GRACE_PERIOD: SimDuration = SimDuration::from_secs(10);

const READY: Readiness =
    Readiness { status: "True", reason: "", message: "Kubernetes Service CIDR is ready" };
const IN_USE: Readiness = Readiness {
    status: "False",
    reason: "Terminating",
    message: "There are still IPAddresses referencing the ServiceCIDR, please remove them or \
              create a new ServiceCIDR",
};

#[derive(Clone, Debug, Default)]
pub(crate) struct ServiceCidrController {
    retry_limit: RetryLimit,
}

/// The content of the condition `Ready`.
#[derive(Clone, Copy)]
struct Readiness {
    status: &'static str,
    reason: &'static str,
    message: &'static str,
}

impl Controller for ServiceCidrController {
    fn name(&self) -> &'static str {
        "service-cidr-controller"
    }

    fn account(&self) -> &'static str {
        "service-cidrs-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::ServiceCIDR, Kind::IPAddress]
    }

    /// There are few ranges, and any change may set one of them free.
    fn on_change(&mut self, _: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let names = caches.all::<ServiceCIDR>().map(|range| range.metadata.name());
        for name in names.filter(|name| *name != DEFAULT_RANGE) {
            enqueue.add(ObjectKey::new(Kind::ServiceCIDR, "", name));
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(range) = caches.get::<ServiceCIDR>("", &key.name) else { return Plan::none() };
        let mut range = (**range).clone();
        let is_protected = range.metadata.has_finalizer(FINALIZER);

        let Some(deleted_at) = &range.metadata.deletion_timestamp else {
            if is_protected {
                return report(range, READY, ctx);
            }
            range.metadata.finalizers.get_or_insert_default().push(FINALIZER.to_owned());
            return Plan::call(ctx.request_with(Verb::Update, range));
        };

        let waited = time::age(deleted_at, ctx.now);
        if is_needed(&range, caches) {
            report(range, IN_USE, ctx)
        } else if waited < GRACE_PERIOD {
            Plan::after(GRACE_PERIOD.saturating_sub(waited))
        } else if is_protected {
            range.metadata.finalizers.get_or_insert_default().retain(|one| one != FINALIZER);
            Plan::call(ctx.request_with(Verb::Update, range))
        } else {
            Plan::none()
        }
    }

    fn reads_bodies(&self) -> bool {
        true
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        // Upstream applies the status, which knows no conflicts.
        if outcome.as_ref().is_err_and(|status| !status.is(Reason::Conflict))
            && call.request.subresource == Subresource::Status
            && let Body::Object(range) = &call.request.body
            && !range.is_terminating()
        {
            let text = "The ServiceCIDR Status can not be set to Ready=True";
            recorder.event(ctx, range, EventType::Warning, "KubernetesServiceCIDRError", text);
        }
        self.retry_limit.limit(key, Verdict::from_outcome(outcome, Verdict::Continue))
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Plan {
        self.retry_limit.count(key, verdict);
        Plan::none()
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// Whether an address is in this range and in no other. Source: `canDeleteCIDR`.
fn is_needed(range: &ServiceCIDR, caches: &Caches) -> bool {
    let has_other_range = |address| {
        let mut all = caches.all::<ServiceCIDR>();
        all.any(|other| other.metadata.name() != range.metadata.name() && contains(other, address))
    };

    let allocated =
        caches.all::<IPAddress>().filter(|one| one.metadata.label(MANAGED_BY) == Some(ALLOCATOR));
    let mut addresses = allocated.filter_map(|one| one.metadata.name().parse().ok());
    addresses.any(|address| contains(range, address) && !has_other_range(address))
}

/// The first address of a network is not for Services, nor is the last one in IPv4.
fn contains(range: &ServiceCIDR, address: IpAddr) -> bool {
    let is_usable_in = |network: IpNet| {
        let is_broadcast = address.is_ipv4() && address == network.broadcast();
        network.contains(&address) && address != network.network() && !is_broadcast
    };
    let mut cidrs = range.spec.iter().flat_map(|spec| spec.cidrs.iter().flatten());
    cidrs.any(|cidr| cidr.parse::<IpNet>().is_ok_and(is_usable_in))
}

/// Writes the condition `Ready`, unless it says that already.
fn report(mut range: ServiceCIDR, readiness: Readiness, ctx: &Ctx<'_>) -> Plan {
    let conditions = range.status.get_or_insert_default().conditions.get_or_insert_default();
    let is_reported = conditions.iter().any(|condition| {
        condition.type_ == "Ready"
            && condition.status == readiness.status
            && condition.reason == readiness.reason
            && condition.message == readiness.message
    });
    if is_reported {
        return Plan::none();
    }

    conditions.retain(|condition| condition.type_ != "Ready");
    conditions.push(Condition {
        type_: "Ready".into(),
        status: readiness.status.into(),
        reason: readiness.reason.into(),
        message: readiness.message.into(),
        last_transition_time: time::time(ctx.now),
        observed_generation: None,
    });
    Plan::call(status_update(range, ctx))
}
