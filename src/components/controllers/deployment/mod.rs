//! The Deployment controller: replaces the Pods of an old template by new ones, within `maxSurge`
//! and `maxUnavailable`.
//!
//! Models `pkg/controller/deployment`. **Not modelled:** the annotation
//! `deprecated.deployment.rollback.to` of the API that was removed with v1.16.
//!
//! A sync starts with a [`View`] of the Deployment and its ReplicaSets.
//! [`decide`](decision::decide) turns it into [`Step`](step::Step)s, which run one after another,
//! each on the result of the one before.
//!
//! Reading order: [`bounds`], [`hash`], [`replica_sets`], [`annotations`], [`conditions`],
//! [`step`], [`revision`], [`rolling`], [`recreate`], [`scaling`], [`status`], [`decision`],
//! [`mod@rollout_status`], then this file.

pub mod annotations;
pub mod bounds;
pub mod conditions;
pub mod decision;
pub mod hash;
mod parsed_spec;
pub mod recreate;
pub mod replica_sets;
pub mod revision;
pub mod rolling;
pub mod rollout_status;
pub mod scaling;
pub mod status;
pub mod step;
mod sync;

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Recorder, Verdict,
};
use podlab_engine::{FastMap, SortedMap};
use podlab_model::apps::{Deployment, ReplicaSet};
use podlab_model::metav1::LabelSelector;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource};

use super::controller_ref::{
    ADOPT, CHECK, Orphans, RELEASE, claim_objects, claim_plan, claim_verdict, controller_of,
    controller_uid, enqueue_adopters,
};
use crate::calls::status_update;
use crate::keys::key_of;
use crate::retry_limit::RetryLimit;
use parsed_spec::ParsedSpec;
use replica_sets::View;
use sync::Sync;

pub(crate) use rollout_status::rollout_status;

#[derive(Clone, Debug, Default)]
pub(crate) struct DeploymentController {
    /// The ReplicaSets that a Deployment may adopt.
    orphans: Orphans,
    /// Kept between syncs, so that an unchanged spec is not parsed again.
    specs: FastMap<ObjectKey, ParsedSpec>,
    syncs: SortedMap<ObjectKey, Sync>,
    /// For the creation of a ReplicaSet.
    retry_limit: RetryLimit,
}

impl Controller for DeploymentController {
    fn name(&self) -> &'static str {
        "deployment-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Deployment, Kind::ReplicaSet, Kind::Pod]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        match delta.object().kind() {
            Kind::Deployment => enqueue.add(delta.object().key()),
            Kind::ReplicaSet => {
                self.orphans.observe(delta);
                on_replica_set(delta, caches, enqueue);
            }
            _ if delta.is_removal() => on_pod_gone(delta, caches, enqueue),
            _ => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(deployment) = caches.get::<Deployment>(&key.namespace, &key.name) else {
            self.specs.swap_remove(key);
            return Plan::none();
        };
        let Some(spec) = &deployment.spec else { return Plan::none() };
        if spec.selector == LabelSelector::default() {
            return selects_all(deployment, recorder, ctx);
        }

        let parsed = self.specs.entry(key.clone()).or_insert_with(|| ParsedSpec::new(spec));
        parsed.update(spec);
        let Some(selector) = &parsed.selector else { return Plan::none() };

        // The Deployment owns ReplicaSets and never touches a Pod itself.
        let owned = caches.controlled_by::<ReplicaSet>(deployment.metadata.uid());
        let orphans = self.orphans.in_namespace::<ReplicaSet>(&key.namespace, caches);
        let claim = claim_objects(&deployment.metadata, selector, owned, orphans);
        let check = claim.owner_check(Kind::Deployment, &deployment.metadata, ctx);
        let patches = claim.patches(Kind::Deployment, &deployment.metadata, ctx);
        let plan = claim_plan(check, patches);

        let view =
            View::split_by(Arc::clone(deployment), claim.claimed, ctx.now, |rs| parsed.is_new(rs));
        let old_pods = has_old_pods(&view, caches);
        let decision = decision::decide(&view, old_pods);

        // The plan holds only adoptions and releases. `next_plan` adds the steps, one at a time.
        let mut sync = Sync::new(view, decision);
        sync.find_same_name(caches);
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
        let Some(sync) = self.syncs.get_mut(key) else { return Verdict::Continue };
        let verdict = match call.tag {
            CHECK | ADOPT | RELEASE => claim_verdict(sync.uid(), call, outcome),
            _ => sync.on_outcome(outcome, recorder, ctx),
        };
        self.retry_limit.limit(key, verdict)
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        // After a failure the remaining steps are dropped; the retry decides again from the cache.
        let sync = self.syncs.get_mut(key).filter(|_| verdict == Verdict::Continue);
        let plan = sync.map_or_else(Plan::none, |sync| sync.next(ctx));
        if plan.stages.is_empty() {
            self.syncs.remove(key);
            if plan.failed {
                return self.retry_limit.fail(key);
            }
            self.retry_limit.count(key, verdict);
        }
        plan
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

/// An empty selector matches every Pod of the namespace. It is reported, and nothing else is done.
fn selects_all(deployment: &Arc<Deployment>, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Plan {
    let text = "This deployment is selecting all pods. A non-empty selector is required.";
    let object = Object::from(Arc::clone(deployment));
    recorder.event(ctx, &object, EventType::Warning, "SelectingAll", text);

    // `observedGeneration` still advances, so that clients see that the spec was read.
    let generation = deployment.metadata.generation;
    if deployment.status.as_ref().and_then(|status| status.observed_generation) >= generation {
        return Plan::none();
    }
    let mut deployment = (**deployment).clone();
    deployment.status.get_or_insert_default().observed_generation = generation;
    Plan::call(status_update(deployment, ctx))
}

/// The Deployment that controls a ReplicaSet, if the cached one has the same UID.
fn owner<'a>(rs: &ReplicaSet, caches: &'a Caches) -> Option<&'a Arc<Deployment>> {
    controller_of(&rs.metadata, caches)
}

fn on_replica_set(delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
    let old = delta.old.as_ref().and_then(ReplicaSet::of);
    let new = delta.new.as_ref().and_then(ReplicaSet::of);

    // If the owner has changed, the former one needs a sync too.
    let moved =
        old.map(|rs| controller_uid(&rs.metadata)) != new.map(|rs| controller_uid(&rs.metadata));
    if moved && let Some(deployment) = old.and_then(|rs| owner(rs, caches)) {
        enqueue.add(key_of(Kind::Deployment, &deployment.metadata));
    }

    let Some(rs) = new else { return };
    if let Some(deployment) = owner(rs, caches) {
        enqueue.add(key_of(Kind::Deployment, &deployment.metadata));
    } else {
        // Every Deployment whose selector matches an orphan gets the chance to adopt it.
        let orphan = Object::from(Arc::clone(rs));
        enqueue_adopters::<Deployment>(
            &orphan,
            |deployment| Some(&deployment.spec.as_ref()?.selector),
            caches,
            enqueue,
        );
    }
}

/// A Recreate rollout continues when its last Pod is gone.
fn on_pod_gone(delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
    let Some(pod) = delta.old.as_ref().and_then(Pod::of) else { return };
    let Some(reference) =
        pod.metadata.controller().filter(|owner| owner.kind == Kind::ReplicaSet.name())
    else {
        return;
    };

    let rs = caches.get::<ReplicaSet>(pod.metadata.namespace(), &reference.name);
    let Some(deployment) = rs.and_then(|rs| owner(rs, caches)) else { return };
    if bounds::is_rolling(deployment) {
        return;
    }

    let mut sets = caches.controlled_by::<ReplicaSet>(deployment.metadata.uid());
    if sets.all(|rs| caches.controlled_by::<Pod>(rs.metadata.uid()).next().is_none()) {
        enqueue.add(key_of(Kind::Deployment, &deployment.metadata));
    }
}

/// Whether a Pod of an old ReplicaSet is still running; only checked for the strategy Recreate.
fn has_old_pods(view: &View, caches: &Caches) -> bool {
    if bounds::is_rolling(&view.deployment) {
        return false;
    }
    let mut pods = view.old.iter().flat_map(|rs| caches.controlled_by::<Pod>(rs.metadata.uid()));
    pods.any(|pod| !pod.is_terminal())
}

#[cfg(test)]
mod tests;
