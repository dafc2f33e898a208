//! The Endpoints controller: writes the older form of a Service's endpoints, one object with all of
//! them.
//!
//! Models `pkg/controller/endpoint/endpoints_controller.go`. **Not modelled:** IPv6.
//!
//! Reading order: [`subsets`], then this file.

mod rate_limit;
pub mod subsets;

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, DeleteOptions, Delta, Enqueue, EventType, Outcome, Plan,
    Recorder, Verb, Verdict,
};
use podlab_engine::{SimDuration, SimTime, SortedMap};
use podlab_model::core::{EndpointSubset, Endpoints, Service};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, ObjectKey, Selector, well_known};

use super::endpointslice::{endpoint, trigger};
use super::rejection::is_namespace_terminating;
use super::retry_limit::RetryLimit;
use super::selected_pods::{PodChange, SelectedPods};
use rate_limit::RateLimit;
use subsets::Addresses;

/// Source: `LabelManagedBy`, `ControllerName`.
const MANAGED_BY: &str = "endpoints.kubernetes.io/managed-by";
const MANAGER: &str = "endpoint-controller";
/// Source: `core.EndpointsOverCapacity`.
const OVER_CAPACITY: &str = "endpoints.kubernetes.io/over-capacity";
/// Marks the Endpoints that hold a lock of old leader elections. Source:
/// `resourcelock.LeaderElectionRecordAnnotationKey`.
const LEADER: &str = "control-plane.alpha.kubernetes.io/leader";
/// For how long the cache may lack Endpoints that were just created.
const CACHE_LAG_MAX: SimDuration = SimDuration::from_secs(1);

#[derive(Clone, Debug, Default)]
pub(crate) struct EndpointsController {
    selected: SelectedPods<ServiceState>,
    /// The resource versions that were replaced last. While the cache shows one of them, it is out
    /// of date.
    replaced: SortedMap<ObjectKey, u64>,
    /// The metadata of the writes in flight. If their bodies were kept, the API server would have
    /// to copy them.
    sent: SortedMap<ObjectKey, ObjectMeta>,
    rate_limits: SortedMap<ObjectKey, RateLimit>,
    retry_limit: RetryLimit,
    /// When the Endpoints were created that the cache does not show yet.
    created_at: SortedMap<ObjectKey, SimTime>,
    /// Whether any Service has been synced.
    has_begun: bool,
}

/// What the last sync of a Service computed, and from what.
#[derive(Clone, Debug, Default)]
struct ServiceState {
    service: Option<Arc<Service>>,
    addresses: Addresses,
    /// The object that was found to have exactly these addresses.
    verified: Option<Arc<Endpoints>>,
}

impl Controller for EndpointsController {
    fn name(&self) -> &'static str {
        "endpoints-controller"
    }

    fn account(&self) -> &'static str {
        "endpoint-controller"
    }

    fn event_source(&self) -> &'static str {
        "endpoint-controller"
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Service, Kind::Pod, Kind::Endpoints]
    }

    fn on_change(&mut self, delta: &Delta, caches: &Caches, enqueue: &mut Enqueue) {
        self.selected.observe(delta);
        let object = delta.object();
        match object.kind() {
            Kind::Service => enqueue.add(object.key()),
            Kind::Pod => super::endpointslice::on_pod(delta, caches, enqueue),
            Kind::Endpoints => {
                let key = ObjectKey::new(Kind::Service, object.namespace(), object.name());
                self.created_at.remove(&key);

                // The Service may have been deleted while no controller ran. Source:
                // `checkLeftoverEndpoints`.
                let is_left_over = !self.has_begun
                    && object.annotation(LEADER).is_none()
                    && caches.get::<Service>(&key.namespace, &key.name).is_none();

                // Deleted Endpoints are made again. Other changes of them wait for the Service's
                // next sync.
                if delta.is_removal() || is_left_over {
                    enqueue.add(key);
                }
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
        self.has_begun = true;
        let present = caches.get::<Endpoints>(&key.namespace, &key.name);
        let Some(service) = caches.get::<Service>(&key.namespace, &key.name) else {
            self.selected.forget(key);
            self.replaced.remove(key);
            self.rate_limits.remove(key);
            let is_just_created = self.created_at.remove(key).is_some();

            // Endpoints have no owner reference, so the garbage collector would not delete them.
            if present.is_none() && !is_just_created {
                return Plan::none();
            }
            let request = ctx.request(Verb::Delete, Kind::Endpoints, &key.namespace);
            let options = Body::Delete(DeleteOptions::default());
            return Plan::call(request.named(key.name.clone()).body(options));
        };

        // Without a selector the Endpoints belong to the user.
        let Some(selector) = super::endpointslice::selector(service) else { return Plan::none() };

        if let Some(delay) = self.rate_limits.get(key).and_then(|limit| limit.delay(ctx.now)) {
            return Plan::after(delay);
        }

        // The cache still has the object that the last write replaced: try again later.
        let replaced = self.replaced.get(key).copied();
        if present.is_some_and(|present| Some(present.metadata.revision()) == replaced) {
            return Plan::failed();
        }

        // Upstream would create them a second time here, and warn that they exist. There that is an
        // occasional race. Here it would happen whenever a Service is created together with its Pods.
        let is_recent = |at: &SimTime| ctx.now.since(*at) < CACHE_LAG_MAX;
        if present.is_none() && self.created_at.get(key).is_some_and(is_recent) {
            return Plan::failed();
        }

        let (selection, changed) =
            self.selected.sync(key, &Selector::from_labels(selector), caches);
        let state = &mut selection.derived;
        let trigger = trigger::earliest(state.service.as_deref(), service, &changed);

        // While the Service stays the same, only the Pods that have changed are read.
        if state.service.as_ref().is_some_and(|seen| Arc::ptr_eq(seen, service)) {
            state.update(service, &changed);
        } else {
            *state = ServiceState { service: Some(Arc::clone(service)), ..ServiceState::default() };
            for pod in selection.pods.values() {
                state.addresses.add_pod(service, pod);
            }
        }

        // Nothing has changed since these very Endpoints were last compared.
        if let (Some(present), Some(verified)) = (present, &state.verified)
            && Arc::ptr_eq(present, verified)
        {
            return Plan::none();
        }

        let (subsets, is_truncated) = state.addresses.truncated();
        if !is_truncated && present.is_some_and(|present| is_up_to_date(present, service, &subsets))
        {
            state.verified = present.cloned();
            return Plan::none();
        }

        let metadata =
            present.map_or_else(|| new_metadata(service), |present| present.metadata.clone());
        let mut endpoints =
            Endpoints { metadata, subsets: Some(subsets).filter(|subsets| !subsets.is_empty()) };
        endpoints.metadata.labels = Some(labels(service));

        let annotations = endpoints.metadata.annotations.get_or_insert_default();
        trigger::annotate(annotations, trigger);
        if is_truncated {
            annotations.insert(OVER_CAPACITY.into(), "truncated".into());
        } else {
            annotations.remove(OVER_CAPACITY);
        }

        self.rate_limits.entry(key.clone()).or_default().take(ctx.now);
        self.sent.insert(key.clone(), endpoints.metadata.clone());
        let verb = if present.is_some() { Verb::Update } else { Verb::Create };
        Plan::call(ctx.request_with(verb, endpoints))
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Verdict {
        if call.request.verb == Verb::Delete {
            return self.retry_limit.limit(key, Verdict::from_outcome(outcome, Verdict::Continue));
        }
        let mut sent = self.sent.remove(key).expect("every write is noted");

        let status = match outcome {
            Ok(response) => {
                // An update that changes nothing keeps its revision, and no watch event follows.
                let written = response.object().map_or(0, |object| object.revision());
                if call.request.verb == Verb::Update && written != sent.revision() {
                    self.replaced.insert(key.clone(), sent.revision());
                }
                if call.request.verb == Verb::Create {
                    self.created_at.insert(key.clone(), ctx.now);
                }
                return Verdict::Continue;
            }
            Err(status) if is_namespace_terminating(status) => return Verdict::Continue,
            Err(status) => status,
        };

        let (reason, action) = match call.request.verb {
            Verb::Create => ("FailedToCreateEndpoint", "create endpoint for service"),
            _ => ("FailedToUpdateEndpoint", "update endpoint"),
        };
        let text = format!("Failed to {action} {}: {status}", key.namespaced_name());
        // Upstream's new object has no namespace yet, so that the Event lands in `default`.
        if call.request.verb == Verb::Create {
            sent.namespace = None;
        }
        let subject = Endpoints { metadata: sent, subsets: None }.into();
        recorder.event(ctx, &subject, EventType::Warning, reason, text);
        self.retry_limit.limit(key, Verdict::Retry)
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

impl ServiceState {
    /// Applies the changes of Pods that affect their endpoints.
    fn update(&mut self, service: &Service, changes: &[PodChange]) {
        for change in changes.iter().filter(|change| endpoint::is_affected(change)) {
            self.verified = None;
            if let Some(old) = &change.old {
                self.addresses.remove_pod(old);
            }
            if let Some(new) = &change.new {
                self.addresses.add_pod(service, new);
            }
        }
    }
}

fn new_metadata(service: &Service) -> ObjectMeta {
    ObjectMeta {
        name: service.metadata.name.clone(),
        namespace: service.metadata.namespace.clone(),
        ..ObjectMeta::default()
    }
}

/// The labels of the Service and those of this controller.
fn labels(service: &Service) -> BTreeMap<String, String> {
    let mut labels = service.metadata.labels.clone().unwrap_or_default();
    let address =
        service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()).unwrap_or_default();

    labels.remove(well_known::HEADLESS_LABEL);
    if matches!(address, "" | "None") {
        labels.insert(well_known::HEADLESS_LABEL.into(), String::new());
    }
    labels.insert(MANAGED_BY.into(), MANAGER.into());
    labels
}

/// Whether nothing has to be written.
fn is_up_to_date(present: &Endpoints, service: &Service, wanted: &[EndpointSubset]) -> bool {
    // Without the two labels that this controller adds, they must be those of the Service.
    let mut copied_labels = present.metadata.label_map().clone();
    copied_labels.remove(well_known::HEADLESS_LABEL);
    copied_labels.remove(MANAGED_BY);

    // Somebody may have written the same addresses in another order.
    let written = present.subsets.as_deref().unwrap_or_default();
    let has_same_count = subsets::count(written) == subsets::count(wanted);
    (written == wanted || (has_same_count && subsets::repack(written) == wanted))
        && present.metadata.label(MANAGED_BY) == Some(MANAGER)
        && copied_labels == *service.metadata.label_map()
        && present.metadata.annotation(OVER_CAPACITY).is_none()
}
