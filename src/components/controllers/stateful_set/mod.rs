//! The StatefulSet controller: runs Pods with ordinals, each with a stable name and its own claims.
//!
//! Models `pkg/controller/statefulset`.
//!
//! Reading order: [`identity`] (what a Pod of the set is), [`state`] (what is done next),
//! [`retention`], [`status`], `tasks`, `sync`, then this file.

pub mod identity;
pub mod retention;
mod rollout_status;
pub mod state;
pub mod status;
mod sync;
mod tasks;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, Outcome, Plan, Recorder, Verdict,
};
use podlab_engine::SortedMap;
use podlab_model::apps::StatefulSet;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Resource, Selector};

use super::controller_history::{History, OrphanedDependents, claim_dependents};
use super::controller_ref::{
    ADOPT, CHECK, RELEASE, claim_objects, claim_verdict, controller_of, enqueue_adopters,
    enqueue_former_controller,
};
use super::replicaset::status::availability_delay;
use crate::calls::status_update;
use crate::keys::key_of;
use state::StatefulSetState;
use sync::Sync;
use tasks::{Planner, Tasks};

pub(crate) use rollout_status::rollout_status;

// The tags of calls, beside those of `tasks`.
const REVISION: u64 = 1;
const PRUNE: u64 = 5;

#[derive(Clone, Debug, Default)]
pub(crate) struct StatefulSetController {
    orphans: OrphanedDependents,
    syncs: SortedMap<ObjectKey, Sync>,
}

impl Controller for StatefulSetController {
    fn name(&self) -> &'static str {
        "statefulset-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::StatefulSet, Kind::Pod, Kind::ControllerRevision, Kind::PersistentVolumeClaim]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        match object.kind() {
            Kind::StatefulSet => enqueue.add(object.key()),
            // Claims are watched only to have them in the cache.
            Kind::PersistentVolumeClaim => {}
            _ => self.on_dependent(delta, caches, enqueue),
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(set) = caches.get::<StatefulSet>(&key.namespace, &key.name) else {
            return Plan::none();
        };
        let Some(spec) = &set.spec else { return Plan::none() };
        let Ok(selector) = Selector::from_typed(Some(&spec.selector)) else { return Plan::none() };

        let (history, revisions) =
            History::of(&set.metadata, &selector, &self.orphans.revisions, caches);

        // A Pod whose name is not `SET-ORDINAL` has no place in the set, whatever its labels.
        let owned = caches.controlled_by::<Pod>(set.metadata.uid());
        let orphans = self.orphans.pods.in_namespace::<Pod>(&key.namespace, caches);
        let orphans = orphans.filter(|pod| identity::ordinal(set, pod).is_some());
        let mut pods = claim_objects(&set.metadata, &selector, owned, orphans);
        if !set.metadata.is_terminating() {
            let strangers = pods.claimed.iter().filter(|pod| identity::ordinal(set, pod).is_none());
            pods.release.extend(strangers.cloned());
        }
        let plan = claim_dependents(Kind::StatefulSet, &set.metadata, &revisions, &pods, ctx);

        let collisions = set.status.as_ref().and_then(|status| status.collision_count);
        let template_revision =
            history.template_revision(Kind::StatefulSet, &set.metadata, &spec.template, collisions);

        // The collision count is a part of the hash, so the next sync finds another name.
        if template_revision.collides(caches) {
            let mut set = (**set).clone();
            set.status.get_or_insert_default().collision_count =
                Some(collisions.unwrap_or(0).saturating_add(1));
            return plan.then(status_update(set, ctx));
        }

        if let Some(request) = template_revision.request(ctx) {
            // The watch event of the new revision triggers the next sync.
            return plan.stage(vec![Call { request, tag: REVISION }]);
        }

        let state = StatefulSetState::new(
            set,
            &history,
            template_revision.name(),
            pods.claimed.into_iter(),
            ctx.now,
        );

        // No expectations are needed: names are fixed, so a second creation fails with
        // AlreadyExists.
        let tasks = if set.metadata.is_terminating() {
            Tasks::default()
        } else {
            Planner { set, state: &state, caches }.tasks(ctx)
        };

        // A revision that is still in use is kept, whatever the history limit.
        let is_live = |name: &str| state.uses(name);
        let prunings = history.prune(spec.revision_history_limit, is_live, PRUNE, ctx);

        // The plan holds only adoptions and releases. `next_plan` adds the rest.
        self.syncs.insert(key.clone(), Sync::new(set, state, tasks, prunings));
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
        // A sync that ends with a collision or a new revision keeps no state.
        let Some(sync) = self.syncs.get_mut(key) else {
            return if outcome.is_ok() { Verdict::Continue } else { Verdict::Retry };
        };
        if !matches!(call.tag, CHECK | ADOPT | RELEASE) {
            return sync.on_outcome(call, outcome, recorder, ctx);
        }

        let verdict = claim_verdict(sync.uid(), call, outcome);
        if verdict != Verdict::Continue {
            self.syncs.remove(key);
        }
        verdict
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        _: Verdict,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key) else { return Plan::none() };
        let plan = sync.next(recorder, ctx);
        if plan.stages.is_empty() {
            self.syncs.remove(key);
        }
        plan
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl StatefulSetController {
    /// A Pod or ControllerRevision has changed.
    fn on_dependent(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        self.orphans.observe(delta);
        // Upstream watches no revisions, so one that was deleted returns only with the next sync.
        if object.kind() == Kind::ControllerRevision && delta.is_removal() {
            return;
        }

        enqueue_former_controller::<StatefulSet>(delta, caches, enqueue);
        if !delta.is_removal() {
            enqueue_adopters::<StatefulSet>(
                object,
                |set| Some(&set.spec.as_ref()?.selector),
                caches,
                enqueue,
            );
        }

        let Some(set) = controller_of::<StatefulSet>(object, caches) else { return };
        let key = key_of(Kind::StatefulSet, &set.metadata);

        // No event marks the moment at which a ready Pod becomes available, so a sync is timed for
        // it.
        let min_ready = set.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
        if min_ready > 0 && Pod::of(object).is_some_and(|pod| pod.is_ready()) {
            enqueue.add_after(key.clone(), availability_delay(min_ready));
        }
        enqueue.add(key);
    }
}
