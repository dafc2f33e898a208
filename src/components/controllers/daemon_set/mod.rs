//! The DaemonSet controller: runs one Pod on every matching node.
//!
//! Models `pkg/controller/daemon/daemon_controller.go`. The default scheduler binds the Pods: each
//! is made for one node by a node affinity on its name.
//!
//! Reading order: [`node`] (which nodes are meant), [`pods`] (what a Pod of the set is), [`state`]
//! (what is done next), [`backoff`], [`status`], then this file.

pub mod backoff;
pub mod node;
mod node_groups;
pub mod pods;
mod revisions;
mod rollout_status;
pub mod state;
pub mod status;

use std::sync::Arc;

use podlab_client::{
    Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Recorder, Verdict,
};
use podlab_engine::{SimDuration, SortedMap, SortedSet};
use podlab_model::apps::{DaemonSet, DaemonSetStatus};
use podlab_model::core::Node;
use podlab_model::metav1::LabelSelector;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource, Selector};

use super::controller_history::{History, OrphanedDependents, REVISION_LABEL, claim_dependents};
use super::controller_ref::{
    ADOPT, CHECK, ClaimedObjects, RELEASE, claim_objects, claim_verdict, controller_of,
    enqueue_adopters, enqueue_former_controller,
};
use super::expectations::Expectations;
use super::pod_control::PodControl;
use super::replicaset::status::availability_delay;
use crate::calls::status_update;
use crate::keys::key_of;
use backoff::FailedPodsBackoff;
use state::DaemonSetState;

pub(crate) use rollout_status::rollout_status;

// The tags of calls.
const REVISION: u64 = 1;
const CREATE: u64 = 2;
const DELETE: u64 = 3;
const PRUNE: u64 = 4;

#[derive(Clone, Debug, Default)]
pub(crate) struct DaemonSetController {
    orphans: OrphanedDependents,
    expectations: Expectations,
    syncs: SortedMap<ObjectKey, Sync>,
    /// What the last sync found, so that the next one reads only the nodes that have changed.
    states: SortedMap<ObjectKey, DaemonSetState>,
    failed_pods: FailedPodsBackoff,
}

/// The state of one sync of one DaemonSet.
#[derive(Clone, Debug)]
struct Sync {
    set: Arc<DaemonSet>,
    /// `None` once it is written.
    status: Option<DaemonSetStatus>,
    pods: PodControl,
    /// The deletions that follow the creations, until the first one is answered.
    deletions: Vec<Call>,
    /// When the back-off of a failed Pod ends, or a Pod becomes available.
    retry_after: Option<SimDuration>,
}

impl Controller for DaemonSetController {
    fn name(&self) -> &'static str {
        "daemonset-controller"
    }

    fn account(&self) -> &'static str {
        "daemon-set-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::DaemonSet, Kind::Pod, Kind::Node, Kind::ControllerRevision]
    }

    fn workers(&self) -> usize {
        // Source: `--concurrent-daemonset-syncs`.
        2
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        match object.kind() {
            Kind::DaemonSet => {
                if delta.is_removal() {
                    self.expectations.forget(&object.key());
                    self.states.remove(&object.key());
                }
                enqueue.add(object.key());
            }
            Kind::Node => self.on_node(delta, caches, enqueue),
            Kind::ControllerRevision if revisions::is_new_copy(delta, caches) => {}
            _ => self.on_dependent(delta, caches, enqueue),
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(set) = caches.get::<DaemonSet>(&key.namespace, &key.name) else {
            return Plan::none();
        };
        let Some(spec) = set.spec.as_ref().filter(|_| !set.metadata.is_terminating()) else {
            return Plan::none();
        };

        let object = Object::from(Arc::clone(set));
        if spec.selector == LabelSelector::default() {
            let text = "This daemon set is selecting all pods. A non-empty selector is required.";
            recorder.event(ctx, &object, EventType::Warning, "SelectingAll", text);
            return Plan::none();
        }
        let Ok(selector) = Selector::from_typed(Some(&spec.selector)) else { return Plan::none() };

        // Every template is kept as a ControllerRevision. Its hash labels the Pods, which is how
        // old Pods are told from new ones.
        let (history, revisions) =
            History::of(&set.metadata, &selector, &self.orphans.revisions, caches);
        let collisions = set.status.as_ref().and_then(|status| status.collision_count);
        let template_revision =
            history.template_revision(Kind::DaemonSet, &set.metadata, &spec.template, collisions);
        let current = history.named(template_revision.name());
        let hash = current.map(|revision| revisions::hash(revision)).unwrap_or_default();

        // The state of the last sync is reused unless a Pod has to be adopted or released.
        let orphans = || self.orphans.pods.in_namespace::<Pod>(&key.namespace, caches);
        let known = self
            .states
            .remove(key)
            .filter(|_| !orphans().any(|pod| selector.matches(pod.metadata.label_map())));
        let known = known.and_then(|state| state.refreshed(set, hash, &selector, caches, ctx.now));
        let daemons = match known {
            Some(_) => ClaimedObjects::default(),
            None => claim_objects(
                &set.metadata,
                &selector,
                caches.controlled_by(set.metadata.uid()),
                orphans(),
            ),
        };

        let mut plan = claim_dependents(Kind::DaemonSet, &set.metadata, &revisions, &daemons, ctx);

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

        if let Some(current) = current {
            let pods = caches.controlled_by::<Pod>(set.metadata.uid());
            let repairs = revisions::repairs(current, &revisions.claimed, pods, ctx);
            if !repairs.is_empty() {
                return repairs.into_iter().fold(plan, Plan::then);
            }
        }

        let state = known
            .unwrap_or_else(|| DaemonSetState::new(set, hash, &daemons.claimed, caches, ctx.now));
        let pods = PodControl::of(object);
        let status = Some(status::status(set, &state));
        let mut sync = Sync {
            set: Arc::clone(set),
            status,
            pods,
            deletions: Vec::new(),
            retry_after: state.next_check(),
        };

        // Until the cache shows the Pods that the last sync created and deleted, acting on it would
        // do the same again.
        if self.expectations.satisfied(key, ctx.now) {
            plan = sync.manage(
                &state,
                plan,
                &mut self.expectations,
                &mut self.failed_pods,
                recorder,
                ctx,
            );
            let pods = caches.controlled_by::<Pod>(set.metadata.uid());
            plan = plan.stage(prune(&history, &state.hash, pods, spec.revision_history_limit, ctx));
        } else if let Some(status) = &mut sync.status {
            // The present spec has not been acted on.
            status.observed_generation =
                set.status.as_ref().and_then(|old| old.observed_generation);
        }

        // An adoption or release may still fail, so a state that assumes it is not kept.
        if daemons.adopt.is_empty() && daemons.release.is_empty() {
            self.states.insert(key.clone(), state);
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
        // A sync that ends with a collision or a new revision keeps no state.
        let Some(sync) = self.syncs.get_mut(key) else {
            return if outcome.is_ok() { Verdict::Continue } else { Verdict::Retry };
        };
        match call.tag {
            CHECK | ADOPT | RELEASE => {
                let verdict = claim_verdict(sync.set.metadata.uid(), call, outcome);
                sync.status.take_if(|_| verdict != Verdict::Continue);
                verdict
            }
            CREATE => sync.pods.on_created(outcome, &mut self.expectations, recorder, ctx),
            DELETE => {
                sync.deletions.clear();
                let name = &call.request.name;
                sync.pods.on_deleted(name, outcome, &mut self.expectations, recorder, ctx)
            }
            _ => Verdict::from_outcome(outcome, Verdict::Continue),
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

        // A refused creation does not hold up the deletions, which may make room in a quota.
        if sync.pods.failure().is_some() && !sync.deletions.is_empty() {
            return Plan::none().stage(std::mem::take(&mut sync.deletions));
        }

        sync.pods.forget_skipped(&mut self.expectations);

        // The status is written even if creating or deleting a Pod has failed.
        if let Some(wanted) = sync.status.take()
            && sync.set.status.as_ref() != Some(&wanted)
        {
            let mut set = (*sync.set).clone();
            set.status = Some(wanted);
            return Plan::call(status_update(set, ctx));
        }

        let requeue_after = sync.retry_after;
        self.syncs.remove(key);
        Plan { requeue_after, ..Plan::none() }
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl DaemonSetController {
    fn on_node(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        for state in self.states.values_mut() {
            state.observe_node(object.name());
        }

        let Some(node) = Node::of(object) else { return };
        if !node::is_relevant(delta) {
            return;
        }
        for set in caches.all::<DaemonSet>().filter(|set| node::affects(set, node, caches)) {
            enqueue.add(key_of(Kind::DaemonSet, &set.metadata));
        }
    }

    /// A Pod or ControllerRevision has changed.
    fn on_dependent(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        self.orphans.observe(delta);
        enqueue_former_controller::<DaemonSet>(delta, caches, enqueue);

        for pod in delta.old.iter().chain(&delta.new).filter_map(Pod::of) {
            for state in self.states.values_mut() {
                state.observe_pod(pod);
            }
        }
        if !delta.is_removal() {
            enqueue_adopters::<DaemonSet>(
                object,
                |set| Some(&set.spec.as_ref()?.selector),
                caches,
                enqueue,
            );
        }

        let Some(set) = controller_of::<DaemonSet>(object, caches) else { return };
        let key = key_of(Kind::DaemonSet, &set.metadata);

        if object.kind() == Kind::Pod {
            if delta.old.is_none() {
                self.expectations.creation_observed(&key);
            }

            // A graceful deletion can take long, so it counts from the deletion timestamp on.
            let was_terminating = delta.old.as_ref().is_some_and(|old| old.is_terminating());
            if delta.is_removal() || (object.is_terminating() && !was_terminating) {
                self.expectations.deletion_observed(&key, object.uid());
            }

            let min_ready = set.spec.as_ref().and_then(|spec| spec.min_ready_seconds).unwrap_or(0);
            if min_ready > 0 && Pod::of(object).is_some_and(|pod| pod.is_ready()) {
                enqueue.add_after(key.clone(), availability_delay(min_ready));
            }
        }

        enqueue.add(key);
    }
}

impl Sync {
    /// Adds the creations and deletions of Pods to `plan`.
    fn manage(
        &mut self,
        state: &DaemonSetState,
        plan: Plan,
        expectations: &mut Expectations,
        failed_pods: &mut FailedPodsBackoff,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let mut steps = state.placement();
        let owner = self.pods.owner().clone();

        // A kubelet that rejects the Pod fails it at once. Without a back-off the two would loop.
        for (pod, node) in std::mem::take(&mut steps.failed) {
            let status = self.set.status.as_ref();
            let generation = status.and_then(|status| status.observed_generation).unwrap_or(0);
            let backoff_key = (self.set.metadata.uid().to_owned(), generation, node.clone());
            if let Some(wait) = failed_pods.wait(backoff_key, ctx.now) {
                self.retry_after = Some(self.retry_after.map_or(wait, |earlier| earlier.min(wait)));
                continue;
            }

            let name = key_of(Kind::Pod, &pod.metadata).namespaced_name();
            let text =
                format!("Found failed daemon pod {name} on node {node}, will try to kill it");
            recorder.event(ctx, &owner, EventType::Warning, "FailedDaemonPod", text);
            steps.delete.push(pod);
        }

        for (pod, node) in std::mem::take(&mut steps.succeeded) {
            let name = key_of(Kind::Pod, &pod.metadata).namespaced_name();
            let text =
                format!("Found succeeded daemon pod {name} on node {node}, will try to delete it");
            recorder.event(ctx, &owner, EventType::Normal, "SucceededDaemonPod", text);
            steps.delete.push(pod);
        }

        state.continue_rollout(&mut steps);
        let pods = steps.create.iter().map(|node| pods::pod(&self.set, node, &state.hash));
        let creations = self.pods.create(pods, CREATE, expectations, ctx);
        self.deletions = self.pods.delete(&steps.delete, DELETE, expectations, ctx);
        plan.slow_start(creations).stage(self.deletions.clone())
    }
}

/// The deletions of the old revisions beyond `limit`. Unlike those of a StatefulSet, they count
/// against it while Pods use them, even Pods that have ended.
fn prune<'p>(
    history: &History,
    current: &str,
    pods: impl Iterator<Item = &'p Arc<Pod>>,
    limit: Option<i32>,
    ctx: &Ctx<'_>,
) -> Vec<Call> {
    let hash = |name: &str| history.named(name).map(|revision| revisions::hash(revision));
    let is_current = |name: &str| hash(name) == Some(current);
    if limit.is_some_and(|limit| history.count(|name| !is_current(name)) <= limit) {
        return Vec::new();
    }

    let live: SortedSet<_> = pods.map(|pod| pod.metadata.label(REVISION_LABEL)).collect();
    let is_live = |name: &str| is_current(name) || live.contains(&hash(name));
    let used = history.count(|name| !is_current(name) && is_live(name));
    history.prune(limit.map(|limit| limit.saturating_sub(used).max(0)), is_live, PRUNE, ctx)
}
