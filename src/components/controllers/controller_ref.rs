//! Owner references of controllers: which objects an owner has, which orphans it adopts, and which
//! objects it releases.
//!
//! Models `pkg/controller/controller_ref_manager.go`.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_client::{
    Body, Caches, Call, Ctx, Delta, Enqueue, Outcome, PatchType, Plan, Reason, Request, Verb,
    Verdict,
};
use podlab_engine::{SortedMap, SortedSet};
use podlab_model::meta::controller_reference;
use podlab_model::metav1::{LabelSelector, ObjectMeta};
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource, Selector};

/// The tag of the call that reads the owner. A controller numbers its own calls below this.
pub(crate) const CHECK: u64 = 0x100;
/// The tags of the patches that adopt and release.
pub(crate) const ADOPT: u64 = 0x101;
pub(crate) const RELEASE: u64 = 0x102;

#[must_use]
pub(crate) fn controller_uid(meta: &impl Meta) -> Option<&str> {
    meta.controller().map(|owner| owner.uid.as_str())
}

/// The cached object that controls `dependent`, if it is an `R`. One that has only the name of the
/// owner, and another UID, is not it.
pub(crate) fn controller_of<'c, R: Resource>(
    dependent: &impl Meta,
    caches: &'c Caches,
) -> Option<&'c Arc<R>> {
    let reference = dependent.controller().filter(|owner| owner.kind == R::KIND.name())?;
    let owner = caches.get::<R>(dependent.namespace(), &reference.name)?;
    (owner.meta().uid() == reference.uid).then_some(owner)
}

/// Enqueues the `R` that controlled an object until this change, as it may have to replace it.
pub(crate) fn enqueue_former_controller<R: Resource>(
    delta: &Delta,
    caches: &Caches,
    enqueue: &mut Enqueue,
) {
    if let (Some(old), Some(new)) = (&delta.old, &delta.new)
        && controller_uid(old) != controller_uid(new)
        && let Some(owner) = controller_of::<R>(old, caches)
    {
        enqueue.add(ObjectKey::new(R::KIND, old.namespace(), owner.meta().name()));
    }
}

/// Objects of one kind without a controller, by namespace.
#[derive(Clone, Debug, Default)]
pub struct Orphans(SortedMap<Arc<str>, SortedSet<Arc<str>>>);

impl Orphans {
    pub fn observe(&mut self, delta: &Delta) {
        let object = delta.object();
        if !delta.is_removal() && object.controller().is_none() {
            self.0.entry(object.namespace().into()).or_default().insert(object.name().into());
        } else if let Some(names) = self.0.get_mut(object.namespace()) {
            names.remove(object.name());
        }
    }

    pub(crate) fn in_namespace<'a, R: Resource>(
        &'a self,
        namespace: &'a str,
        caches: &'a Caches,
    ) -> impl Iterator<Item = &'a Arc<R>> {
        let names = self.0.get(namespace).into_iter().flatten();
        names
            .filter_map(move |name| caches.get::<R>(namespace, name))
            // The cache may be ahead of the changes that were observed here.
            .filter(|one| one.common_meta().controller().is_none())
    }
}

/// The objects that belong to an owner, or should.
#[derive(Clone, Debug)]
pub struct ClaimedObjects<R> {
    pub claimed: Vec<Arc<R>>,
    /// Matching orphans: they are in `claimed`, too, and get an owner reference first.
    pub adopt: Vec<Arc<R>>,
    /// Owned objects that the selector no longer matches.
    pub release: Vec<Arc<R>>,
}

impl<R> Default for ClaimedObjects<R> {
    fn default() -> Self {
        Self { claimed: Vec::new(), adopt: Vec::new(), release: Vec::new() }
    }
}

/// Compares `owned`, the objects that name `owner` as their controller, and `orphans` with the
/// selector of the owner.
pub(crate) fn claim_objects<'a, R: Resource>(
    owner: &ObjectMeta,
    selector: &Selector,
    owned: impl Iterator<Item = &'a Arc<R>>,
    orphans: impl Iterator<Item = &'a Arc<R>>,
) -> ClaimedObjects<R> {
    let mut claim = ClaimedObjects::default();
    // An owner reference is valid only within the namespace of the dependent.
    for object in owned.filter(|object| object.common_meta().namespace() == owner.namespace()) {
        if selector.matches(object.common_meta().label_map()) {
            claim.claimed.push(Arc::clone(object));
        } else if !owner.is_terminating() {
            claim.release.push(Arc::clone(object));
        }
    }

    // An owner that is being deleted adopts nothing: the orphan would be deleted with it.
    if owner.is_terminating() {
        return claim;
    }
    for object in orphans {
        let meta = object.common_meta();
        if !meta.is_terminating() && selector.matches(meta.label_map()) {
            claim.claimed.push(Arc::clone(object));
            claim.adopt.push(Arc::clone(object));
        }
    }
    claim
}

impl<R: Resource> ClaimedObjects<R> {
    /// Before an adoption the owner is read from the API server, as the cached one may have been
    /// replaced.
    #[must_use]
    pub(crate) fn owner_check(
        &self,
        kind: Kind,
        owner: &ObjectMeta,
        ctx: &Ctx<'_>,
    ) -> Option<Request> {
        (!self.adopt.is_empty())
            .then(|| ctx.request(Verb::Get, kind, owner.namespace()).named(owner.name()))
    }

    /// The patches that adopt and release.
    #[must_use]
    pub(crate) fn patches(&self, kind: Kind, owner: &ObjectMeta, ctx: &Ctx<'_>) -> Vec<Request> {
        self.patches_with(None, kind, owner, ctx)
    }

    /// The same patches, which also add or remove a finalizer.
    #[must_use]
    pub(crate) fn patches_with(
        &self,
        finalizer: Option<&str>,
        kind: Kind,
        owner: &ObjectMeta,
        ctx: &Ctx<'_>,
    ) -> Vec<Request> {
        let mut patches = Vec::new();
        for object in &self.adopt {
            patches.push(adoption(R::KIND, object.meta(), kind, owner, finalizer, ctx));
        }
        for object in &self.release {
            patches.push(release(R::KIND, object.meta(), owner, finalizer, ctx));
        }
        patches
    }
}

/// The first stages of a sync: [`ClaimedObjects::owner_check`], then the patches. Their calls have
/// the tags [`CHECK`], [`ADOPT`] and [`RELEASE`].
pub(crate) fn claim_plan(check: Option<Request>, patches: Vec<Request>) -> Plan {
    let check = check.into_iter().map(|request| Call { request, tag: CHECK });
    let patches = patches
        .into_iter()
        .map(|request| Call { tag: if is_release(&request) { RELEASE } else { ADOPT }, request });
    Plan::none().stage(check.collect()).stage(patches.collect())
}

fn is_release(request: &Request) -> bool {
    let Body::Patch(_, patch) = &request.body else { return false };
    patch["metadata"]["ownerReferences"][0]["$patch"] == "delete"
}

/// The verdict for a call of [`claim_plan`]; `uid` is that of the owner. After a failure it is
/// unknown which objects the owner has, so the sync must not even write a status.
pub(crate) fn claim_verdict(uid: &str, call: &Call, outcome: &Outcome) -> Verdict {
    match call.tag {
        CHECK => owner_check_verdict(uid, outcome),
        RELEASE => patch_verdict(outcome),
        _ => Verdict::from_outcome(outcome, Verdict::Continue),
    }
}

/// The patch that makes `owner` the controller of `object`.
fn adoption(
    kind: Kind,
    object: &ObjectMeta,
    owner_kind: Kind,
    owner: &ObjectMeta,
    finalizer: Option<&str>,
    ctx: &Ctx<'_>,
) -> Request {
    let mut body = owners_patch(object, json!([controller_reference(owner_kind, owner)]));
    if let Some(finalizer) = finalizer {
        body["metadata"]["finalizers"] = json!([finalizer]);
    }
    strategic_patch(kind, object, body, ctx)
}

/// The patch that removes the reference to `owner`, and leaves all others.
fn release(
    kind: Kind,
    object: &ObjectMeta,
    owner: &ObjectMeta,
    finalizer: Option<&str>,
    ctx: &Ctx<'_>,
) -> Request {
    let mut body = owners_patch(object, json!([{"$patch": "delete", "uid": owner.uid()}]));
    if let Some(finalizer) = finalizer {
        body["metadata"]["$deleteFromPrimitiveList/finalizers"] = json!([finalizer]);
    }
    strategic_patch(kind, object, body, ctx)
}

fn owners_patch(object: &ObjectMeta, references: Value) -> Value {
    // With the UID the patch fails if the object was replaced by another one of the same name.
    json!({"metadata": {"ownerReferences": references, "uid": object.uid()}})
}

fn strategic_patch(kind: Kind, object: &ObjectMeta, body: Value, ctx: &Ctx<'_>) -> Request {
    let request = ctx.request(Verb::Patch, kind, object.namespace()).named(object.name());
    request.body(Body::Patch(PatchType::Strategic, body))
}

/// Enqueues the owners of one kind whose selector matches an orphan.
pub(crate) fn enqueue_adopters<O: Resource>(
    orphan: &Object,
    selector_of: impl Fn(&O) -> Option<&LabelSelector>,
    caches: &Caches,
    enqueue: &mut Enqueue,
) {
    let meta = orphan.common();
    if meta.controller().is_some() || meta.label_map().is_empty() {
        return;
    }

    for owner in caches.list::<O>(meta.namespace()) {
        let selector = Selector::from_typed(selector_of(owner)).unwrap_or(Selector::nothing());
        // An empty selector would match every orphan, so it adopts none.
        if !selector.is_empty() && selector.matches(meta.label_map()) {
            enqueue.add(ObjectKey::new(O::KIND, meta.namespace(), owner.meta().name()));
        }
    }
}

/// The verdict for a patch that releases an object. It is not repeated when the object was deleted
/// or replaced.
#[must_use]
pub(crate) fn patch_verdict(outcome: &Outcome) -> Verdict {
    match outcome {
        Err(status) if !status.is(Reason::NotFound) && !status.is(Reason::Invalid) => {
            Verdict::Retry
        }
        _ => Verdict::Continue,
    }
}

/// The verdict for the answer to [`ClaimedObjects::owner_check`]. An owner that was replaced or is
/// being deleted must not adopt.
#[must_use]
pub(crate) fn owner_check_verdict(uid: &str, outcome: &Outcome) -> Verdict {
    let Ok(response) = outcome else { return Verdict::Retry };
    match response.object() {
        Some(owner) if owner.uid() == uid && !owner.is_terminating() => Verdict::Continue,
        _ => Verdict::Retry,
    }
}
