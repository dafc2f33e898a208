//! The namespace controller: deletes the contents of a terminating namespace, Pods first, and then
//! removes its finalizer.
//!
//! Models `pkg/controller/namespace/deletion/namespaced_resources_deleter.go`.

pub mod conditions;

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, DeleteOptions, Delta, Enqueue, Outcome, Payload, Plan,
    Propagation, Reason, Recorder, Subresource, Verb, Verdict,
};
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::apiregistration::APIService;
use podlab_model::core::Namespace;
use podlab_model::custom_kind::{is_established, kinds_of};
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, time};

use crate::calls::{status_update, tagged_call};
use conditions::{RemainingContent, with_conditions};

/// The delay after the deletion request, so that the API servers' caches know of it. Source:
/// `namespace_controller.go`, `namespaceDeletionGracePeriod`.
const GRACE: SimDuration = SimDuration::from_secs(5);
/// The estimate for objects that wait for a finalizer. Source: `finalizerEstimateSeconds`.
const FINALIZER_ESTIMATE: u64 = 15;
/// The finalizer in `spec.finalizers` that this controller removes.
const FINALIZER: &str = "kubernetes";

// The tags of calls.
const DELETE: u64 = 0x100;
const LIST: u64 = 0x200;
const STATUS: u64 = 0x300;
const FINALIZE: u64 = 0x400;

#[derive(Clone, Debug, Default)]
pub(crate) struct NamespaceController {
    syncs: SortedMap<ObjectKey, Sync>,
}

#[derive(Clone, Debug)]
struct Sync {
    namespace: Arc<Namespace>,
    phase: Phase,
    remaining: RemainingContent,
    /// The namespaced custom kinds.
    custom: Vec<Kind>,
    /// The longest grace period of a Pod in the namespace, in seconds.
    grace: u64,
    /// The kinds whose deletion has failed. What is left of them is not counted.
    refused: Vec<Kind>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    /// Deletes the Pods.
    Pods,
    /// Deletes everything else.
    Content,
    /// Writes the conditions.
    Status,
    /// Removes the finalizer.
    Finalize,
}

impl Controller for NamespaceController {
    fn name(&self) -> &'static str {
        "namespace-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Namespace, Kind::Pod, Kind::CustomResourceDefinition, Kind::APIService]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        if object.kind() == Kind::Namespace && !delta.is_removal() && object.is_terminating() {
            enqueue.add_after(object.key(), GRACE);
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(namespace) = caches.get::<Namespace>("", &key.name) else { return Plan::none() };
        if !namespace.metadata.is_terminating() || is_finalized(namespace) {
            return Plan::none();
        }

        if ctx.trace.is_recording() {
            ctx.record("empty", key.path(), "the namespace is being deleted");
        }

        // The longest grace period tells how soon it is worth looking again.
        let running = caches.list::<Pod>(&key.name).filter(|pod| !pod.is_terminal());
        let grace = running.map(|pod| grace_seconds(pod)).max().unwrap_or(0);
        let deleted_at = namespace
            .metadata
            .deletion_timestamp
            .as_ref()
            .map_or(ctx.now, |at| time::sim_time(at.0));
        // Pods whose grace period is over are reported as an error.
        let grace =
            if ctx.now.since(deleted_at) >= SimDuration::from_secs(grace) { 0 } else { grace };

        let remaining =
            RemainingContent { unserved: unserved(caches), ..RemainingContent::default() };
        let namespace = Arc::clone(namespace);

        let definitions = caches
            .all::<CustomResourceDefinition>()
            .filter(|definition| is_established(definition));
        let custom = definitions.filter_map(|definition| kinds_of(definition).into_iter().next());
        let custom = custom.filter(|kind| kind.is_namespaced()).collect();

        let refused = Vec::new();
        let sync = Sync { namespace, phase: Phase::Pods, remaining, custom, grace, refused };
        self.syncs.insert(key.clone(), sync);
        delete_all(&[Kind::Pod], &key.name, ctx)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        let Some(sync) = self.syncs.get_mut(key) else { return Verdict::Drop };
        match (call.tag, outcome) {
            (LIST, _) if sync.refused.contains(&call.request.kind) => Verdict::Continue,
            // The kind is no longer served.
            (DELETE | LIST, Err(status)) if status.is(Reason::NotFound) => Verdict::Continue,
            (DELETE | LIST, Err(status)) => {
                sync.refused.push(call.request.kind);
                sync.remaining.errors.push(status.to_string());
                Verdict::Continue
            }
            (LIST, Ok(response)) => {
                if let Payload::List(list) = &response.payload {
                    sync.count(call.request.kind, &list.items);
                }
                Verdict::Continue
            }
            (STATUS, Ok(response)) => {
                if let Some(written) = response.object().and_then(|it| it.get::<Namespace>()) {
                    sync.namespace = Arc::clone(written);
                }
                Verdict::Continue
            }
            (_, Ok(_)) => Verdict::Continue,
            (_, Err(status)) if status.is(Reason::NotFound) => Verdict::Drop,
            (_, Err(_)) => Verdict::Retry,
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(sync) = self.syncs.get_mut(key).filter(|_| verdict == Verdict::Continue) else {
            self.syncs.remove(key);
            return Plan::none();
        };
        match sync.phase {
            // The rest waits until the Pods are gone, so that none runs without its
            // NetworkPolicies.
            Phase::Pods if sync.remaining.objects.is_empty() => {
                sync.phase = Phase::Content;
                let built_in =
                    Kind::all().filter(|kind| kind.is_namespaced() && *kind != Kind::Pod);
                let kinds: Vec<Kind> = built_in.chain(std::mem::take(&mut sync.custom)).collect();
                delete_all(&kinds, &key.name, ctx)
            }
            Phase::Pods | Phase::Content => {
                sync.phase = Phase::Status;
                match sync.status_call(ctx) {
                    Some(call) => Plan::none().stage(vec![call]),
                    None => self.finalize(key, ctx),
                }
            }
            Phase::Status => self.finalize(key, ctx),
            Phase::Finalize => self.end(key),
        }
    }

    fn workers(&self) -> usize {
        // Source: `--concurrent-namespace-syncs`.
        10
    }

    /// A failing namespace is tried again at least once a minute. Source:
    /// `namespace_controller.go`, `nsControllerRateLimiter`.
    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some((SimDuration::from_millis(5), SimDuration::from_secs(60)))
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl NamespaceController {
    /// Removes the finalizer if nothing is left. Without its last one, the API server removes the
    /// namespace.
    fn finalize(&mut self, key: &ObjectKey, ctx: &Ctx<'_>) -> Plan {
        let Some(sync) = self.syncs.get_mut(key).filter(|sync| sync.is_done()) else {
            return self.end(key);
        };

        sync.phase = Phase::Finalize;
        let mut namespace = Namespace::clone(&sync.namespace);
        if let Some(spec) = &mut namespace.spec {
            spec.finalizers.get_or_insert_default().retain(|finalizer| finalizer != FINALIZER);
            spec.finalizers.take_if(|finalizers| finalizers.is_empty());
        }
        let request = ctx.request_with(Verb::Update, namespace).part(Subresource::Finalize);
        tagged_call(request, FINALIZE)
    }

    /// Ends the sync, and decides when the next one is useful.
    fn end(&mut self, key: &ObjectKey) -> Plan {
        let remaining = self.syncs.remove(key).map(|sync| sync.remaining).unwrap_or_default();
        if !remaining.errors.is_empty() || !remaining.unserved.is_empty() {
            Plan::failed()
        } else if remaining.estimate > 0 {
            Plan::after(SimDuration::from_secs(remaining.estimate / 2 + 1))
        } else {
            Plan::none()
        }
    }
}

impl Sync {
    /// Adds the objects that are left after a deletion.
    fn count(&mut self, kind: Kind, items: &[Object]) {
        if items.is_empty() {
            return;
        }

        self.remaining.objects.insert(kind, items.len());
        let held = items.iter().flat_map(|item| item.meta().finalizers.iter().flatten());
        let mut finalizers = 0;
        for finalizer in held {
            finalizers += 1;
            *self.remaining.finalizers.entry(finalizer.clone()).or_default() += 1;
        }

        // An object may stay for its grace period or for a finalizer. Any other one that is left is
        // an error.
        let estimate = if kind == Kind::Pod { self.grace } else { 0 };
        if estimate > 0 {
            self.remaining.estimate = self.remaining.estimate.max(estimate);
        } else if finalizers > 0 {
            self.remaining.estimate = self.remaining.estimate.max(FINALIZER_ESTIMATE);
        } else {
            let info = kind.info();
            let name = self.namespace.metadata.name();

            self.remaining.errors.push(format!(
                "unexpected items still remain in namespace: {name} for gvr: {}/{}, \
                 Resource={}",
                info.group, info.version, info.plural
            ));
        }
    }

    fn is_done(&self) -> bool {
        self.remaining.is_empty() && self.remaining.unserved.is_empty()
    }

    /// Writes the conditions, unless they are right or the namespace is about to go.
    fn status_call(&self, ctx: &Ctx<'_>) -> Option<Call> {
        if self.is_done() && !has_other_finalizers(&self.namespace) {
            return None;
        }

        // While Pods are left, the conditions only report errors.
        let waits_for_pods = self.remaining.objects.contains_key(&Kind::Pod);
        let errors = self.remaining.errors.clone();
        let unserved = self.remaining.unserved.clone();
        let errors = RemainingContent { errors, unserved, ..RemainingContent::default() };
        let updated = with_conditions(
            &self.namespace,
            if waits_for_pods { &errors } else { &self.remaining },
            ctx.now,
        );
        Some(Call { request: status_update(updated?, ctx), tag: STATUS })
    }
}

/// Deletes all objects of these kinds, then lists what is left.
fn delete_all(kinds: &[Kind], namespace: &str, ctx: &Ctx<'_>) -> Plan {
    let options =
        DeleteOptions { propagation: Some(Propagation::Background), ..DeleteOptions::default() };

    let mut deletions = Vec::new();
    let mut lists = Vec::new();
    for kind in kinds {
        let request = ctx.request(Verb::DeleteCollection, *kind, namespace);
        deletions.push(Call { request: request.body(Body::Delete(options.clone())), tag: DELETE });
        lists.push(Call { request: ctx.request(Verb::List, *kind, namespace), tag: LIST });
    }
    Plan::none().stage(deletions).stage(lists)
}

/// Groups of aggregated API servers that are not available, so that their objects in the namespace
/// are unknown.
/// Source: `discovery.ErrGroupDiscoveryFailed`, which does not stop the deletion but keeps the
/// namespace.
fn unserved(caches: &Caches) -> Vec<String> {
    let unavailable =
        caches.all::<APIService>().filter(|service| is_remote(service) && !is_available(service));
    let mut names: Vec<String> = unavailable
        .filter_map(|service| {
            let spec = service.spec.as_ref()?;
            Some(format!("{}/{}", spec.group.as_deref()?, spec.version.as_deref()?))
        })
        .collect();
    names.stable_sort();
    names
}

fn is_remote(service: &APIService) -> bool {
    service.spec.as_ref().is_some_and(|spec| spec.service.is_some())
}

fn is_available(service: &APIService) -> bool {
    let mut conditions =
        service.status.iter().flat_map(|status| status.conditions.iter().flatten());
    conditions.any(|condition| condition.type_ == "Available" && condition.status == "True")
}

fn is_finalized(namespace: &Namespace) -> bool {
    namespace.spec.as_ref().is_none_or(|spec| spec.finalizers.as_ref().is_none_or(Vec::is_empty))
}

fn has_other_finalizers(namespace: &Namespace) -> bool {
    let of_spec = namespace.spec.iter().flat_map(|spec| spec.finalizers.iter().flatten());
    let mut all = of_spec.chain(namespace.metadata.finalizers.iter().flatten());
    all.any(|finalizer| finalizer != FINALIZER)
}

fn grace_seconds(pod: &Pod) -> u64 {
    let grace = pod.spec.termination_grace_period_seconds;
    grace.and_then(|seconds| u64::try_from(seconds).ok()).unwrap_or(0)
}
