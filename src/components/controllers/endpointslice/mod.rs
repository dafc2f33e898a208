//! The EndpointSlice controller: writes the Pods behind a Service, and their readiness, to slices.
//!
//! Models `pkg/controller/endpointslice` and `staging/src/k8s.io/endpointslice`. **Not modelled:**
//! IPv6 and the hints of `service.kubernetes.io/topology-mode`.
//!
//! Reading order: [`endpoint`], [`wanted`], [`slices`], [`tracker`], [`trigger`], then this file.

pub mod endpoint;
pub mod slices;
pub mod tracker;
pub mod trigger;
pub mod wanted;

use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Reason,
    Recorder, Request, Status, Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime, SortedMap, SortedSet};
use podlab_model::core::{Node, Service};
use podlab_model::discovery::EndpointSlice;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource, Selector};

use super::rejection::is_namespace_terminating;
use super::selected_pods::{PodChange, SelectedPods};
use crate::calls::deletion_by_uid;
use crate::keys::key_of;
use crate::retry_limit::RetryLimit;
use slices::{Changes, MANAGED_BY, MANAGER};
use tracker::Tracker;
use wanted::Wanted;

/// The delay of a sync that a changed slice causes. Source: `endpointslice_controller.go`,
/// `endpointSliceChangeMinSyncDelay`.
const SLICE_DELAY: SimDuration = SimDuration::from_secs(1);
/// The first and the longest back-off. Source: `defaultSyncBackOff`, `maxSyncBackOff`.
const BACKOFF: (SimDuration, SimDuration) =
    (SimDuration::from_secs(1), SimDuration::from_secs(1000));

#[derive(Clone, Debug, Default)]
pub(crate) struct EndpointSliceController {
    tracker: Tracker,
    selected: SelectedPods<ServiceState>,
    /// Counts the changes of nodes that can change endpoints.
    node_changes: u64,
    syncs: SortedMap<ObjectKey, Sync>,
    retry_limit: RetryLimit,
}

/// A sync in progress.
#[derive(Clone, Debug)]
struct Sync {
    service: Arc<Service>,
    /// With any of these, the sync is reported and repeated.
    errors: Vec<String>,
}

/// What the last sync of a Service computed, and from what.
#[derive(Clone, Debug, Default)]
struct ServiceState {
    service: Option<Arc<Service>>,
    node_changes: u64,
    wanted: Wanted,
    /// The errors about Pods that are left out because their node is not in the cache, by UID.
    without_node: SortedMap<String, String>,
}

impl Controller for EndpointSliceController {
    fn name(&self) -> &'static str {
        "endpointslice-controller"
    }

    fn event_source(&self) -> &'static str {
        "endpoint-slice-controller"
    }

    fn reads_bodies(&self) -> bool {
        true
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Service, Kind::Pod, Kind::EndpointSlice, Kind::Node]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        self.selected.observe(delta);
        match delta.object().kind() {
            Kind::Service => enqueue.add(delta.object().key()),
            Kind::Pod => on_pod(delta, caches, enqueue),
            Kind::EndpointSlice => self.on_slice(delta, enqueue),
            Kind::Node => {
                // Of a node only its existence and its zone show in endpoints.
                let [old, new] = [&delta.old, &delta.new]
                    .map(|side| side.as_ref().map(|node| node.meta().label(endpoint::ZONE)));
                self.node_changes += u64::from(old != new);
            }
            _ => {}
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        _: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let Some(service) = caches.get::<Service>(&key.namespace, &key.name) else {
            // The garbage collector deletes the slices.
            self.tracker.forget(key);
            self.selected.forget(key);
            return Plan::none();
        };
        let Some(selector) = selector(service) else { return Plan::none() };

        let existing: Vec<_> = caches
            .slices_of(&key.namespace, &key.name)
            .filter(|slice| slice.metadata.label(MANAGED_BY) == Some(MANAGER))
            .filter(|slice| !slice.metadata.is_terminating())
            .cloned()
            .collect();

        // A cache that lacks the last writes would make this sync create the same slices again.
        if self.tracker.is_stale(key, &existing) {
            return Plan::failed();
        }

        let (selection, changed) =
            self.selected.sync(key, &Selector::from_labels(selector), caches);
        let pods = &selection.pods;
        let state = &mut selection.derived;
        let trigger = trigger::earliest(state.service.as_deref(), service, &changed);

        // While the Service and the nodes stay the same, only the Pods that have changed are read.
        let node_changes = self.node_changes;
        if state.node_changes == node_changes
            && state.service.as_ref().is_some_and(|seen| Arc::ptr_eq(seen, service))
        {
            state.update(service, &changed, caches);
        } else {
            *state = ServiceState {
                service: Some(Arc::clone(service)),
                node_changes,
                ..ServiceState::default()
            };
            for pod in pods.values() {
                state.add(service, pod, caches);
            }
        }

        let errors = state.without_node.values().cloned().collect();
        self.syncs.insert(key.clone(), Sync { service: Arc::clone(service), errors });
        let changes = slices::changes(service, &existing, &mut state.wanted);
        if changes != Changes::default() && ctx.trace.is_recording() {
            ctx.record("publish", key.path(), format!("{} Pods match the selector", pods.len()));
        }
        plan(changes, trigger, ctx)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        match outcome {
            // The tracker learns of each write, so that its watch event is not taken for somebody
            // else's.
            Ok(response) => {
                let written = response.object().and_then(EndpointSlice::of);
                match (call.request.verb, written, &call.request.body) {
                    (Verb::Delete, _, Body::Delete(options)) => {
                        self.tracker
                            .record_deletion(key, options.uid.as_deref().unwrap_or_default());
                    }
                    (_, Some(slice), _) => self.tracker.record_write(key, slice),
                    _ => {}
                }
                Verdict::Continue
            }
            Err(status) if call.request.verb == Verb::Delete && status.is(Reason::NotFound) => {
                Verdict::Continue
            }
            Err(status) if is_namespace_terminating(status) => Verdict::Continue,
            Err(status) => {
                if let Some(sync) = self.syncs.get_mut(key) {
                    sync.errors.push(failure_text(key, &call.request, status));
                }
                self.retry_limit.limit(key, Verdict::Retry)
            }
        }
    }

    fn next_plan(
        &mut self,
        key: &ObjectKey,
        verdict: Verdict,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let failed = self.syncs.remove(key).filter(|sync| !sync.errors.is_empty());
        let Some(Sync { service, errors }) = failed else {
            self.retry_limit.count(key, verdict);
            return Plan::none();
        };

        let errors = match &errors[..] {
            [only] => only.clone(),
            all => format!("[{}]", all.join(", ")),
        };
        let name = key.namespaced_name();
        let text = format!("Error updating Endpoint Slices for Service {name}: {errors}");
        let reason = "FailedToUpdateEndpointSlices";
        recorder.event(ctx, &Object::from(service), EventType::Warning, reason, text);
        self.retry_limit.fail(key)
    }

    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some(BACKOFF)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl EndpointSliceController {
    /// Syncs the Service when somebody else has changed a slice.
    fn on_slice(&mut self, delta: &Delta, enqueue: &mut Enqueue) {
        if let Some(key) = self.tracker.observe(delta, MANAGER, Kind::Service) {
            enqueue.add_after(key, SLICE_DELAY);
        }
    }
}

impl ServiceState {
    fn update(&mut self, service: &Service, changes: &[PodChange], caches: &Caches) {
        for change in changes.iter().filter(|change| endpoint::is_affected(change)) {
            if let Some(old) = &change.old {
                self.wanted.remove(old.metadata.uid());
                self.without_node.remove(old.metadata.uid());
            }
            if let Some(new) = &change.new {
                self.add(service, new, caches);
            }
        }
    }

    fn add(&mut self, service: &Service, pod: &Pod, caches: &Caches) {
        if !endpoint::is_eligible(pod) {
            return;
        }

        // The zone of an endpoint comes from its node. A node that is missing from the cache is
        // either new or deleted, and the Pod is left out until that is clear.
        let node = caches.get::<Node>("", pod.node_name()).map(|node| &**node);
        if node.is_none() && !pod.node_name().is_empty() && !endpoint::publishes_not_ready(service)
        {
            let error = format!(
                "skipping Pod {} for Service {}/{}: Node {} Not Found",
                pod.metadata.name(),
                service.metadata.namespace(),
                service.metadata.name(),
                pod.node_name()
            );
            self.without_node.insert(pod.metadata.uid().to_owned(), error);
        } else {
            self.wanted
                .insert(endpoint::ports(service, pod), endpoint::endpoint(pod, node, service));
        }
    }
}

fn failure_text(service: &ObjectKey, request: &Request, status: &Status) -> String {
    let service = service.namespaced_name();
    let action = match request.verb {
        Verb::Create => "create".to_owned(),
        verb => format!("{} {}", verb.as_str(), request.name),
    };
    format!("failed to {action} EndpointSlice for Service {service}: {status}")
}

/// `None` for Services without slices: those without a selector and those of type ExternalName.
pub(super) fn selector(service: &Service) -> Option<&Labels> {
    let spec =
        service.spec.as_ref().filter(|spec| spec.type_.as_deref() != Some("ExternalName"))?;
    spec.selector.as_ref()
}

/// Enqueues the Services whose selector matches the Pod before or after the change.
pub(super) fn on_pod(delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
    let mut services = caches.list::<Service>(delta.object().namespace());
    if !services.any(|service| selector(service).is_some()) {
        return;
    }

    let old = delta.old.as_ref().and_then(Pod::of);
    let new = delta.new.as_ref().and_then(Pod::of);
    // Most updates of a Pod change nothing that an endpoint shows.
    if let (Some(old), Some(new)) = (old, new)
        && !endpoint::differs(old, new)
        && old.metadata.has_same_labels(&new.metadata)
    {
        return;
    }

    let selecting = old.into_iter().chain(new).flat_map(|pod| caches.services_of(pod));
    let keys: SortedSet<ObjectKey> = selecting
        .filter(|service| selector(service).is_some())
        .map(|service| key_of(Kind::Service, &service.metadata))
        .collect();
    for key in keys {
        enqueue.add(key);
    }
}

fn plan(changes: Changes, trigger: Option<SimTime>, ctx: &Ctx<'_>) -> Plan {
    let mut plan = Plan::none();
    for slice in changes.create {
        plan = plan.then(ctx.request_with(Verb::Create, stamped(slice, trigger)));
    }
    for slice in changes.update {
        plan = plan.then(ctx.request_with(Verb::Update, stamped(slice, trigger)));
    }

    // Deletions come last, so that an endpoint that moves is never in no slice.
    for slice in changes.delete {
        plan = plan.then(deletion_by_uid(Kind::EndpointSlice, &slice.metadata, ctx));
    }
    plan
}

/// The slice with the time of the change that causes its write.
fn stamped(mut slice: EndpointSlice, trigger: Option<SimTime>) -> EndpointSlice {
    let mut annotations = slice.metadata.annotations.take().unwrap_or_default();
    trigger::annotate(&mut annotations, trigger);
    slice.metadata.annotations = Some(annotations).filter(|annotations| !annotations.is_empty());
    slice
}
