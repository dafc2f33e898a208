//! The garbage collector: deletes objects without owners, and implements foreground deletion and
//! orphaning.
//!
//! Models `pkg/controller/garbagecollector`. Objects of CustomResourceDefinitions take part as soon
//! as their definition is served.
//!
//! Reading order: [`graph`], [`action`], then this file.

pub mod action;
pub mod graph;

use std::sync::LazyLock;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, DeleteOptions, Delta, Enqueue, EventType, Outcome,
    PatchType, Plan, Propagation, Reason, Recorder, Request, Verb, Verdict,
};
use podlab_engine::SortedMap;
use podlab_model::metav1::{ObjectMeta, OwnerReference};
use podlab_model::{Kind, Meta, Object, ObjectKey};
use serde_json::json;

use crate::calls::{live_get, tagged_call};
use action::{Action, OwnerState, choose_action};
use graph::{FOREGROUND, Graph, ORPHAN, cached, is_deleting_dependents, is_orphaning};

/// What a call is for. The calls for owners are numbered from [`OWNER`].
const ITEM: u64 = 1;
const ACT: u64 = 2;
const OWNER: u64 = 16;

/// All kinds that can own objects or be owned.
static OWNABLE: LazyLock<Vec<Kind>> =
    LazyLock::new(|| Kind::all().filter(|kind| *kind != Kind::Event).collect());

#[derive(Clone, Debug, Default)]
pub(crate) struct GarbageCollector {
    graph: Graph,
    syncs: SortedMap<ObjectKey, Sync>,
}

/// The state of one sync of one object.
#[derive(Clone, Debug)]
struct Sync {
    uid: String,
    phase: Phase,
    /// The object as read from the API server.
    item: Option<Object>,
    /// By the index of the owner reference.
    owners: SortedMap<u64, OwnerState>,
    /// Whether dependents block the deletion.
    blocked: bool,
    has_dependents: bool,
    /// Whether a dependent is waiting for its own dependents, too.
    in_cycle: bool,
    /// Dependents from which the owner reference must be removed.
    orphans: Vec<Object>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// The object itself is read.
    Item,
    /// Its owners are read.
    Owners,
    /// The last write is under way.
    Acting,
    /// Its dependents are being orphaned; the finalizer is removed next.
    Finalizer,
}

impl Controller for GarbageCollector {
    fn name(&self) -> &'static str {
        "garbage-collector-controller"
    }

    fn account(&self) -> &'static str {
        "generic-garbage-collector"
    }

    /// All kinds but Events. Source: `ignoredResources`.
    fn watches(&self) -> &'static [Kind] {
        &OWNABLE
    }

    fn watches_custom(&self) -> bool {
        true
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        self.graph.observe_definition(delta);
        match (&delta.old, &delta.new) {
            (Some(old), Some(new)) if old.has_same_uid(new) => {
                self.on_update(old, new, caches, enqueue);
            }
            // A new UID under the same name is a removal and an addition.
            (old, new) => {
                if let Some(old) = old {
                    self.on_removal(old, caches, enqueue);
                }
                if let Some(new) = new {
                    self.graph.add(new);
                    if !self.graph.is_settled(new, caches) {
                        enqueue.add(new.key());
                    }
                    self.on_transition(None, new, enqueue);
                }
            }
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(object) = cached(key, caches) else { return Plan::none() };
        let meta = object.meta();
        // An object that is being deleted needs the collector only for these two finalizers.
        let waits = is_deleting_dependents(meta) || is_orphaning(meta);
        if !waits && (meta.is_terminating() || self.graph.is_settled(object, caches)) {
            return Plan::none();
        }

        self.report_unreachable_owners(object, recorder, ctx);

        let uid = meta.uid();
        let dependents =
            || self.graph.unsorted_dependents(uid).filter_map(|key| cached(key, caches));
        let mut orphans = Vec::new();
        if is_orphaning(meta) {
            orphans
                .extend(self.graph.dependents(uid).filter_map(|key| cached(key, caches)).cloned());
        }
        let sync = Sync {
            uid: uid.to_owned(),
            phase: Phase::Item,
            item: None,
            owners: SortedMap::new(),
            blocked: self.graph.blockers(uid, caches).next().is_some(),
            has_dependents: dependents().next().is_some(),
            in_cycle: dependents().any(|dependent| is_deleting_dependents(dependent.common())),
            orphans,
        };

        // The graph is built from caches, which lag. Before anything is deleted, the object and its
        // owners are read from the API server.
        self.syncs.insert(key.clone(), sync);
        tagged_call(live_get(key, ctx), ITEM)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        let sync = self.syncs.get_mut(key).expect("calls are made by a sync");
        match (call.tag, outcome) {
            (ITEM, Ok(response)) => {
                // Another object that has taken the name is left alone.
                sync.item = response.object().filter(|item| item.uid() == sync.uid).cloned()
            }
            (ACT, Ok(_)) => {}
            (OWNER.., Ok(response)) => {
                let index = call.tag - OWNER;
                let owner = match (sync.owner(index), response.object()) {
                    (Some(reference), Some(found)) => classify(reference, found),
                    _ => OwnerState::Dangling,
                };
                sync.owners.insert(index, owner);
            }
            (OWNER.., Err(status)) if status.is(Reason::NotFound) => {
                let index = call.tag - OWNER;
                if let Some(owner) = sync.owner(index)
                    && let Some(place) = self.graph.owner_key(owner, &key.namespace)
                {
                    self.graph.add_absent_at(&owner.uid, place);
                }
                sync.owners.insert(index, OwnerState::Dangling);
            }
            (_, Err(status)) if status.is(Reason::NotFound) => {}
            // This includes a conflict: the object was changed or replaced since it was read.
            _ => return Verdict::Retry,
        }
        Verdict::Continue
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let graph = &self.graph;
        let plan = match self.syncs.get_mut(key).filter(|_| verdict == Verdict::Continue) {
            Some(sync) => sync.next(graph, ctx),
            None => Plan::none(),
        };

        if plan.stages.is_empty() {
            self.syncs.remove(key);
        }
        plan
    }

    fn workers(&self) -> usize {
        // Source: `--concurrent-gc-syncs`.
        20
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl GarbageCollector {
    fn on_update(&mut self, old: &Object, new: &Object, caches: &Caches, enqueue: &mut Enqueue) {
        if old.owners() != new.owners() {
            self.graph.change_owners(old, new);
            // A reference whose UID stays is not looked at again.
            let is_new =
                |owner: &&OwnerReference| old.owners().iter().all(|it| it.uid != owner.uid);
            let mut added = new.owners().iter().filter(is_new);
            if added.any(|owner| !self.graph.is_solid(owner, new.namespace(), caches)) {
                enqueue.add(new.key());
            }
            // A former owner may have waited for this dependent.
            for owner in old.owners() {
                self.enqueue_waiting(owner, caches, enqueue);
            }
        }
        self.on_transition(Some(old), new, enqueue);
    }

    /// Its dependents may have lost their last owner, and its owners their last blocker.
    fn on_removal(&mut self, object: &Object, caches: &Caches, enqueue: &mut Enqueue) {
        let meta = object.meta();
        for dependent in self.graph.dependents(meta.uid()) {
            enqueue.add(dependent.clone());
        }
        self.graph.remove(object);
        for owner in meta.owners() {
            self.enqueue_waiting(owner, caches, enqueue);
        }
    }

    /// Enqueues an owner that is being deleted in the foreground when one of its dependents
    /// changes.
    fn enqueue_waiting(&self, owner: &OwnerReference, caches: &Caches, enqueue: &mut Enqueue) {
        let Some(key) = self.graph.find(&owner.uid) else { return };
        if cached(key, caches).is_some_and(|owner| is_deleting_dependents(owner.meta())) {
            enqueue.add(key.clone());
        }
    }

    /// Enqueues an object, and if necessary its dependents, when its foreground deletion or
    /// orphaning begins.
    fn on_transition(&self, old: Option<&Object>, new: &Object, enqueue: &mut Enqueue) {
        if begins(is_deleting_dependents, old, new) {
            for dependent in self.graph.dependents(new.uid()) {
                enqueue.add(dependent.clone());
            }
            enqueue.add(new.key());
        } else if begins(is_orphaning, old, new) {
            enqueue.add(new.key());
        }
    }

    /// Reports owners in another namespace, which are invalid.
    fn report_unreachable_owners(
        &self,
        object: &Object,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) {
        for owner in object.owners() {
            let Some(found) = self.graph.find(&owner.uid) else { continue };
            if found.namespace.is_empty() || *found.namespace == *object.namespace() {
                continue;
            }

            let namespace = object.namespace();
            let version = &owner.api_version;
            let text = format!(
                "ownerRef [{version}/{}, namespace: {namespace}, name: {}, uid: {}] does not exist \
                 in namespace \"{namespace}\"",
                owner.kind, owner.name, owner.uid
            );
            recorder.event(ctx, object, EventType::Warning, "OwnerRefInvalidNamespace", text);
        }
    }
}

impl Sync {
    fn owner(&self, index: u64) -> Option<&OwnerReference> {
        self.item.as_ref()?.owners().get(usize::try_from(index).ok()?)
    }

    /// The next calls; an empty plan at the end.
    fn next(&mut self, graph: &Graph, ctx: &mut Ctx<'_>) -> Plan {
        let Some(item) = self.item.clone() else { return Plan::none() };
        match self.phase {
            Phase::Item if is_orphaning(item.meta()) => {
                // The finalizer goes last: without it the owner would disappear, and dependents
                // that still name it would be collected.
                self.phase = Phase::Finalizer;
                let uid = [self.uid.clone()];
                let calls: Vec<_> = self
                    .orphans
                    .iter()
                    .map(|orphan| action_call(remove_owners(orphan, &uid, ctx)))
                    .collect();
                if calls.is_empty() { self.next(graph, ctx) } else { Plan::none().stage(calls) }
            }
            Phase::Item if is_deleting_dependents(item.meta()) => {
                // The removal of each dependent enqueues this object again.
                if self.blocked {
                    return Plan::none();
                }
                self.phase = Phase::Acting;
                single_call(without_finalizer(&item, FOREGROUND, ctx))
            }
            Phase::Item => {
                self.phase = Phase::Owners;
                self.read_owners(&item, graph, ctx)
            }
            Phase::Owners => {
                self.phase = Phase::Acting;
                self.act(&item, ctx)
            }
            Phase::Finalizer => {
                self.phase = Phase::Acting;
                single_call(without_finalizer(&item, ORPHAN, ctx))
            }
            Phase::Acting => Plan::none(),
        }
    }

    /// Reads the owners that are not known to be absent. Source: `classifyReferences`.
    fn read_owners(&mut self, item: &Object, graph: &Graph, ctx: &mut Ctx<'_>) -> Plan {
        let mut calls = Vec::new();
        for (index, owner) in (0..).zip(item.owners()) {
            if graph.is_dangling(owner, item.namespace()) {
                self.owners.insert(index, OwnerState::Dangling);
                continue;
            }

            // The kind may be served later.
            let Some(key) = graph.owner_key(owner, item.namespace()) else { return Plan::failed() };
            // An object without a namespace that names a namespaced owner is never collected.
            if key.kind.is_namespaced() && key.namespace.is_empty() {
                return Plan::none();
            }
            calls.push(Call { request: live_get(&key, ctx), tag: OWNER + index });
        }

        // If no owner has to be read, the next phase follows at once.
        if calls.is_empty() { self.next(graph, ctx) } else { Plan::none().stage(calls) }
    }

    fn act(&self, item: &Object, ctx: &mut Ctx<'_>) -> Plan {
        let owners: Vec<OwnerState> = self.owners.values().copied().collect();
        let action = choose_action(item.meta(), &owners, self.has_dependents, self.in_cycle);
        if action != Action::Keep && ctx.trace.is_recording() {
            ctx.record("collect", item.key().path(), describe(&action));
        }

        match action {
            Action::Keep => Plan::none(),
            Action::RemoveOwners(uids) => single_call(remove_owners(item, &uids, ctx)),
            Action::UnblockAndDelete => single_call(unblock(item, ctx))
                .stage(vec![action_call(delete(item, Propagation::Foreground, ctx))]),
            Action::Delete(propagation) => single_call(delete(item, propagation, ctx)),
        }
    }
}

/// Whether a state is new with this change.
fn begins(is_in_state: fn(&ObjectMeta) -> bool, old: Option<&Object>, new: &Object) -> bool {
    is_in_state(new.common()) && !old.is_some_and(|old| is_in_state(old.common()))
}

fn describe(action: &Action) -> &'static str {
    match action {
        Action::Keep => "its owners are there",
        Action::RemoveOwners(_) => {
            "one of its owners is gone, another is not: the reference is dropped"
        }
        Action::UnblockAndDelete | Action::Delete(_) => "no owner is left: it goes too",
    }
}

fn classify(reference: &OwnerReference, found: &Object) -> OwnerState {
    // An object with the same name and another UID is not the owner.
    if found.uid() != reference.uid {
        OwnerState::Dangling
    } else if is_deleting_dependents(found.meta()) {
        OwnerState::WaitingForDependents
    } else {
        OwnerState::Solid
    }
}

fn action_call(request: Request) -> Call {
    Call { request, tag: ACT }
}

fn single_call(request: Request) -> Plan {
    tagged_call(request, ACT)
}

fn patch(
    object: &Object,
    patch_type: PatchType,
    body: serde_json::Value,
    ctx: &Ctx<'_>,
) -> Request {
    let request = ctx.request(Verb::Patch, object.kind(), object.namespace()).named(object.name());
    request.body(Body::Patch(patch_type, body))
}

fn remove_owners(object: &Object, uids: &[String], ctx: &Ctx<'_>) -> Request {
    if matches!(object.kind(), Kind::Custom(_)) {
        // Custom objects do not support strategic merge patches.
        let left: Vec<_> =
            object.owners().iter().filter(|owner| !uids.contains(&owner.uid)).collect();
        let meta = object.meta();
        let body = json!({
            "metadata": {"ownerReferences": left, "resourceVersion": meta.resource_version},
        });
        return patch(object, PatchType::Merge, body, ctx);
    }

    let references: Vec<_> =
        uids.iter().map(|uid| json!({"$patch": "delete", "uid": uid})).collect();
    let body = json!({"metadata": {"ownerReferences": references, "uid": object.uid()}});
    patch(object, PatchType::Strategic, body, ctx)
}

/// Lets the owners go without waiting for this object, which breaks a cycle of foreground
/// deletions.
fn unblock(object: &Object, ctx: &Ctx<'_>) -> Request {
    let mut owners = object.owners().to_vec();
    for owner in owners.iter_mut().filter(|owner| owner.block_owner_deletion.is_some()) {
        owner.block_owner_deletion = Some(false);
    }

    let meta = object.meta();
    let body =
        json!({"metadata": {"ownerReferences": owners, "resourceVersion": meta.resource_version}});
    patch(object, PatchType::Merge, body, ctx)
}

fn without_finalizer(object: &Object, finalizer: &str, ctx: &Ctx<'_>) -> Request {
    let meta = object.meta();
    let left: Vec<_> = meta.finalizers.iter().flatten().filter(|one| *one != finalizer).collect();
    // A merge patch replaces the whole list, so it is valid only for this resource version.
    let body = json!({"metadata": {"finalizers": left, "resourceVersion": meta.resource_version}});
    patch(object, PatchType::Merge, body, ctx)
}

fn delete(object: &Object, propagation: Propagation, ctx: &Ctx<'_>) -> Request {
    let uid = Some(object.uid().into());
    let options = DeleteOptions { propagation: Some(propagation), uid, ..DeleteOptions::default() };
    let request = ctx.request(Verb::Delete, object.kind(), object.namespace()).named(object.name());
    request.body(Body::Delete(options))
}
