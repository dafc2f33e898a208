//! The ReplicaSet controller: creates and deletes Pods until there are as many as `spec.replicas`.
//!
//! Models `pkg/controller/replicaset/replica_set.go`.
//!
//! Reading order: [`flavor`] (ReplicaSets and ReplicationControllers), [`ranking`] (which Pods are
//! deleted first), [`status`], [`pod_counts`], then this file.

pub mod flavor;
pub mod pod_counts;
pub mod ranking;
pub mod status;

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Recorder, Verdict,
};
use podlab_engine::{SimTime, SortedMap};
use podlab_model::apps::ReplicaSet;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource, Selector};

use super::controller_ref::{
    ADOPT, CHECK, ClaimedObjects, Orphans, RELEASE, claim_objects, claim_plan, claim_verdict,
    controller_uid,
};
use super::expectations::Expectations;
use super::pod_control::PodControl;
use super::pod_template::PodTemplate;
use crate::calls::status_update;
use flavor::Flavor;
use pod_counts::{PodCounters, PodCounts};
use ranking::{DeletionCriterion, Ranking};
use status::Counts;

/// The most Pods that one sync creates or deletes. Source: `replica_set.go`, `BurstReplicas`.
const BURST: usize = 500;

/// What a call is for. The write of the status has the tag 0.
const CREATE: u64 = 1;
const DELETE: u64 = 2;

#[derive(Clone, Debug, Default)]
pub(crate) struct ReplicaSetController {
    flavor: Flavor,
    expectations: Expectations,
    orphans: Orphans,
    pod_counters: PodCounters,
    syncs: SortedMap<ObjectKey, Sync>,
}

/// The state of one sync of one ReplicaSet.
#[derive(Clone, Debug)]
struct Sync {
    flavor: Flavor,
    rs: Arc<ReplicaSet>,
    counts: Counts,
    pods: PodControl,
    needs_status: bool,
}

impl Controller for ReplicaSetController {
    fn name(&self) -> &'static str {
        self.flavor.controller()
    }

    fn watches(&self) -> &'static [Kind] {
        self.flavor.watches()
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        if delta.object().kind() == Kind::Pod {
            self.orphans.observe(delta);
            self.pod_counters.observe(delta);
            self.on_pod(delta, caches, enqueue);
            return;
        }

        if delta.is_removal() {
            self.expectations.forget(&delta.object().key());
            self.pod_counters.forget(delta.object().uid());
        }
        enqueue.add(delta.object().key());
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(rs) = self.flavor.get(caches, &key.namespace, &key.name) else {
            self.expectations.forget(key);
            return Plan::none();
        };
        let Some((pod_counts, selector)) = self.pod_counters.count(&rs, caches) else {
            return Plan::none();
        };

        // Most syncs need only the counts. The Pods themselves are read when one must be picked.
        let mut counts = pod_counts.counts;
        let mut claim = ClaimedObjects::default();
        if self.needs_pods(&rs, &selector, &pod_counts, caches) {
            let active =
                caches.controlled_by::<Pod>(rs.metadata.uid()).filter(|pod| pod.is_active());
            let orphans = self
                .orphans
                .in_namespace::<Pod>(&key.namespace, caches)
                .filter(|pod| pod.is_active());
            claim = claim_objects(&rs.metadata, &selector, active, orphans);
            counts = Counts::of(&rs, &claim.claimed, counts.terminating, ctx.now);
        }

        let check = claim.owner_check(self.flavor.kind(), &rs.metadata, ctx);
        let patches = claim.patches(self.flavor.kind(), &rs.metadata, ctx);
        let mut plan = claim_plan(check, patches);

        let pods = PodControl::of(self.flavor.object(&rs));
        let mut sync = Sync { flavor: self.flavor, rs, counts, pods, needs_status: true };

        // While expectations are open, the cache lacks Pods that this controller has created or
        // deleted. Only the status is updated then.
        if self.expectations.satisfied(key, ctx.now) && !sync.rs.metadata.is_terminating() {
            plan =
                manage(&mut self.expectations, &mut sync, key, &claim.claimed, plan, caches, ctx);
        }
        self.syncs.insert(key.clone(), sync);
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
        let sync = self.syncs.get_mut(key).expect("calls are made by a sync");
        match call.tag {
            CREATE => sync.pods.on_created(outcome, &mut self.expectations, recorder, ctx),
            DELETE => sync.pods.on_deleted(
                &call.request.name,
                outcome,
                &mut self.expectations,
                recorder,
                ctx,
            ),
            CHECK | ADOPT | RELEASE => {
                let verdict = claim_verdict(sync.rs.metadata.uid(), call, outcome);
                sync.needs_status &= verdict == Verdict::Continue;
                verdict
            }
            _ => Verdict::from_outcome(outcome, Verdict::Drop),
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
        // Calls that were skipped after a failure will never show in the watch.
        sync.pods.forget_skipped(&mut self.expectations);

        // The status is written even after a failure, which it reports as a condition.
        if std::mem::take(&mut sync.needs_status) {
            let wanted = status::status(&sync.rs, &sync.counts, sync.pods.failure(), ctx.now);
            let wanted = sync.flavor.supported_status(wanted);
            if !status::same(sync.rs.status.as_ref(), &wanted) {
                let object = sync.flavor.with_status(&sync.rs, wanted);
                return Plan::call(status_update(object, ctx));
            }
        }

        let next_check = sync.counts.next_check;
        self.syncs.remove(key);
        Plan { requeue_after: next_check, ..Plan::none() }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl ReplicaSetController {
    #[must_use]
    pub(crate) fn of(flavor: Flavor) -> Self {
        Self { flavor, ..Self::default() }
    }

    /// Whether the counts are not enough, because Pods must be adopted, released, chosen for
    /// deletion, or become available later.
    fn needs_pods(
        &self,
        rs: &ReplicaSet,
        selector: &Selector,
        pod_counts: &PodCounts,
        caches: &Caches,
    ) -> bool {
        let spec = rs.spec.as_ref();
        let mut orphans = self.orphans.in_namespace::<Pod>(rs.metadata.namespace(), caches);
        pod_counts.mismatched > 0
            || pod_counts.counts.active > spec.and_then(|spec| spec.replicas).unwrap_or(1)
            || spec.and_then(|spec| spec.min_ready_seconds).unwrap_or(0) > 0
            || orphans.any(|pod| selector.matches(pod.metadata.label_map()))
    }

    fn on_pod(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let old = delta.old.as_ref().and_then(Pod::of);
        let new = delta.new.as_ref().and_then(Pod::of);
        let flavor = self.flavor;
        match (old, new) {
            (None, None) => {}
            (Some(pod), None) => self.on_pod_gone(pod, caches, enqueue),
            // A terminating Pod counts as gone, so its replacement does not wait for the grace
            // period.
            (_, Some(pod)) if pod.metadata.is_terminating() => {
                self.on_pod_gone(pod, caches, enqueue)
            }
            // A new Pod fulfils an expectation of its owner, or may be adopted if it has none.
            (None, Some(pod)) => match owner_key(flavor, pod, caches) {
                Some(key) => {
                    self.expectations.creation_observed(&key);
                    enqueue.add(key);
                }
                None => enqueue_matching(flavor, pod, caches, enqueue),
            },
            (Some(old), Some(pod)) => {
                // If the owner has changed, the former one needs a sync too.
                let controller = controller_uid(&pod.metadata);
                let moved = controller_uid(&old.metadata) != controller;
                if moved && let Some(key) = owner_key(flavor, old, caches) {
                    enqueue.add(key);
                }
                match owner(flavor, pod, caches) {
                    Some(rs) => enqueue_owner(flavor, old, pod, &rs, enqueue),
                    // An orphan is offered again only if it has just become one, or has new labels.
                    None if controller.is_none()
                        && (moved || !old.metadata.has_same_labels(&pod.metadata)) =>
                    {
                        enqueue_matching(flavor, pod, caches, enqueue);
                    }
                    None => {}
                }
            }
        }
    }

    fn on_pod_gone(&mut self, pod: &Pod, caches: &Caches, enqueue: &mut Enqueue) {
        if let Some(key) = owner_key(self.flavor, pod, caches) {
            self.expectations.deletion_observed(&key, pod.metadata.uid());
            enqueue.add(key);
        }
    }
}

fn key_of(flavor: Flavor, rs: &ReplicaSet) -> ObjectKey {
    ObjectKey::new(flavor.kind(), rs.metadata.namespace(), rs.metadata.name())
}

/// The ReplicaSet that controls a Pod, if the cached one has the same UID.
fn owner(flavor: Flavor, pod: &Pod, caches: &Caches) -> Option<Arc<ReplicaSet>> {
    let owner = pod.metadata.controller().filter(|owner| owner.kind == flavor.kind().name())?;
    let rs = flavor.get(caches, pod.metadata.namespace(), &owner.name)?;
    (rs.metadata.uid() == owner.uid).then_some(rs)
}

fn owner_key(flavor: Flavor, pod: &Pod, caches: &Caches) -> Option<ObjectKey> {
    owner(flavor, pod, caches).map(|rs| key_of(flavor, &rs))
}

fn enqueue_owner(flavor: Flavor, old: &Pod, pod: &Pod, rs: &ReplicaSet, enqueue: &mut Enqueue) {
    let key = key_of(flavor, rs);
    let min_ready = rs.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
    // No event marks the moment at which a ready Pod becomes available, so a sync is timed for it.
    if min_ready > 0 && !old.is_ready() && pod.is_ready() {
        enqueue.add_after(key.clone(), status::availability_delay(min_ready));
    }
    enqueue.add(key);
}

/// Enqueues every ReplicaSet that may adopt an orphan.
fn enqueue_matching(flavor: Flavor, pod: &Pod, caches: &Caches, enqueue: &mut Enqueue) {
    if pod.metadata.controller().is_some() || pod.metadata.label_map().is_empty() {
        return;
    }
    for rs in flavor.list(caches, pod.metadata.namespace()) {
        let selector = Selector::from_typed(rs.spec.as_ref().map(|spec| &spec.selector))
            .unwrap_or(Selector::nothing());
        if !selector.is_empty() && selector.matches(pod.metadata.label_map()) {
            enqueue.add(key_of(flavor, &rs));
        }
    }
}

/// Plans to create missing Pods or to delete surplus ones.
fn manage(
    expectations: &mut Expectations,
    sync: &mut Sync,
    key: &ObjectKey,
    active: &[Arc<Pod>],
    plan: Plan,
    caches: &Caches,
    ctx: &mut Ctx<'_>,
) -> Plan {
    let rs = Arc::clone(&sync.rs);
    let spec = rs.spec.as_ref();
    let wanted = usize::try_from(spec.and_then(|spec| spec.replicas).unwrap_or(1)).unwrap_or(0);
    let present = usize::try_from(sync.counts.active).unwrap_or(0);

    if let Some(missing) = wanted.checked_sub(present).filter(|missing| *missing > 0) {
        let Some(template) = spec.and_then(|spec| spec.template.as_ref()) else { return plan };
        let count = missing.min(BURST);
        if ctx.trace.is_recording() {
            let why = format!("{present} of {wanted} Pods: creating {count}");
            ctx.record("replicate", key.path(), why);
        }

        let template = PodTemplate::new(template, sync.flavor.kind(), &rs.metadata);
        let pods = (0..count).map(|_| template.pod());
        // Batches of 1, 2, 4 and so on: if a quota rejects the Pods, one request fails and not
        // hundreds.
        return plan.slow_start(sync.pods.create(pods, CREATE, expectations, ctx));
    }

    let count = present.saturating_sub(wanted).min(BURST);
    if count == 0 {
        return plan;
    }

    let ranking = Ranking::new(active, &related(sync.flavor, &rs, caches), count, ctx.now);
    if ctx.trace.is_recording() {
        let victims = ranking.describe();
        let why = format!("{present} Pods, {wanted} wanted: deleting {victims}");
        ctx.record("replicate", key.path(), why);
    }
    plan.stage(sync.pods.delete(&ranking.victims(), DELETE, expectations, ctx))
}

/// The Pods of a ReplicaSet in the order in which they would be deleted, each with the criterion
/// that puts it before the next one.
#[must_use]
pub fn deletion_order(
    rs: &ReplicaSet,
    caches: &Caches,
    now: SimTime,
) -> Vec<(Arc<Pod>, Option<DeletionCriterion>)> {
    let pods: Vec<_> = caches
        .controlled_by::<Pod>(rs.metadata.uid())
        .filter(|pod| pod.is_active())
        .cloned()
        .collect();
    ranking::order(&pods, &related(Flavor::default(), rs, caches), now)
}

/// The Pods that any ReplicaSet with the same owner selects. That includes those of another
/// Deployment with the same template. Source: `getIndirectlyRelatedPods`.
fn related(flavor: Flavor, rs: &ReplicaSet, caches: &Caches) -> Vec<Arc<Pod>> {
    let Some(owner) = controller_uid(&rs.metadata) else { return Vec::new() };
    let all = flavor.list(caches, rs.metadata.namespace());
    let selectors: Vec<Selector> = all
        .iter()
        .filter(|sibling| controller_uid(&sibling.metadata) == Some(owner))
        .filter_map(|sibling| Selector::from_typed(Some(&sibling.spec.as_ref()?.selector)).ok())
        .collect();

    // The templates stand for their Pods, which saves reading every Pod of the namespace.
    let mut pods = Vec::new();
    for other in &all {
        let template = other.spec.as_ref().and_then(|spec| spec.template.as_ref());
        if let Some(metadata) = template.and_then(|template| template.metadata.as_ref())
            && selectors.iter().any(|selector| selector.matches(metadata.label_map()))
        {
            pods.extend(caches.controlled_by::<Pod>(other.metadata.uid()).cloned());
        }
    }
    pods
}
