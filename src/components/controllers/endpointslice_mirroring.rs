//! The EndpointSlice mirroring controller: copies Endpoints that users have written for a Service
//! without a selector to slices.
//!
//! Models `pkg/controller/endpointslicemirroring`.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_client::{
    Body, Caches, Call, Controller, Ctx, Delta, Enqueue, EventType, Outcome, Plan, Reason,
    Recorder, Verb, Verdict,
};
use podlab_engine::{SimDuration, Sort, SortedMap};
use podlab_model::core::{EndpointAddress, Endpoints, Service};
use podlab_model::discovery::{Endpoint, EndpointConditions, EndpointPort, EndpointSlice};
use podlab_model::meta::controller_reference;
use podlab_model::metav1::{ObjectMeta, OwnerReference};
use podlab_model::{Kind, Meta, Object, ObjectKey, Resource, well_known};

use super::endpoints::subsets;
use super::endpointslice::slices::{MANAGED_BY, PortKey, SERVICE_NAME, port_key, sort_ports};
use super::endpointslice::tracker::Tracker;
use super::endpointslice::trigger;
use super::rejection::is_namespace_terminating;
use crate::calls::deletion_by_uid;
use crate::retry_limit::RetryLimit;

/// The name of this controller in the label [`MANAGED_BY`].
const MANAGER: &str = "endpointslicemirroring-controller.k8s.io";
/// The annotation of Endpoints that were used as a leader election lock. Source:
/// `resourcelock.LeaderElectionRecordAnnotationKey`.
const LEADER: &str = "control-plane.alpha.kubernetes.io/leader";
/// `--mirroring-max-endpoints-per-subset`.
const MAX_PER_SUBSET: usize = 1000;
/// The first and the longest back-off. Source: `defaultSyncBackOff`, `maxSyncBackOff`.
const BACKOFF: (SimDuration, SimDuration) =
    (SimDuration::from_secs(1), SimDuration::from_secs(100));

/// Address family and ports.
type SliceKey = (&'static str, PortKey);

struct SliceContent {
    ports: Vec<EndpointPort>,
    members: Vec<Endpoint>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct EndpointSliceMirroringController {
    tracker: Tracker,
    retry_limit: RetryLimit,
}

impl Controller for EndpointSliceMirroringController {
    fn name(&self) -> &'static str {
        "endpointslice-mirroring-controller"
    }

    fn account(&self) -> &'static str {
        "endpointslicemirroring-controller"
    }

    fn event_source(&self) -> &'static str {
        "endpoint-slice-mirroring-controller"
    }

    fn reads_bodies(&self) -> bool {
        true
    }

    fn watches(&self) -> &'static [Kind] {
        &[Kind::Service, Kind::Endpoints, Kind::EndpointSlice]
    }

    fn on_change(&mut self, delta: &Delta, _: &Caches, enqueue: &mut Enqueue) {
        let object = delta.object();
        match object.kind() {
            Kind::EndpointSlice => self.on_slice(delta, enqueue),
            // Endpoints that have just stopped being mirrored still need a sync, to delete their
            // slices.
            Kind::Endpoints
                if !is_mirrored(object.meta())
                    && delta.old.as_ref().is_none_or(|old| !is_mirrored(old.meta())) => {}
            _ => enqueue.add(ObjectKey::new(Kind::Endpoints, object.namespace(), object.name())),
        }
    }

    fn reconcile(
        &mut self,
        key: &ObjectKey,
        caches: &Caches,
        recorder: &mut Recorder,
        ctx: &mut Ctx<'_>,
    ) -> Plan {
        let existing: Vec<_> = caches
            .slices_of(&key.namespace, &key.name)
            .filter(|slice| slice.metadata.label(MANAGED_BY) == Some(MANAGER))
            .cloned()
            .collect();

        // What is not mirrored must have no mirrored slices.
        let Some(endpoints) = endpoints_to_mirror(key, caches) else {
            self.tracker.forget(key);
            return delete_all(Plan::none(), existing.iter(), ctx);
        };

        // A cache that lacks the last writes would make this sync create the same slices again.
        if self.tracker.is_stale(key, &existing) {
            return Plan::failed();
        }
        let wanted = wanted(endpoints, recorder, ctx);
        plan(endpoints, &existing, wanted, ctx)
    }

    fn on_outcome(
        &mut self,
        key: &ObjectKey,
        call: &Call,
        outcome: &Outcome,
        _: &mut Recorder,
        _: &mut Ctx<'_>,
    ) -> Verdict {
        // The tracker learns of each write, so that its watch event is not taken for somebody
        // else's.
        match (outcome, &call.request.body) {
            (Ok(_), Body::Delete(options)) => {
                self.tracker.record_deletion(key, options.uid.as_deref().unwrap_or_default());
                Verdict::Continue
            }
            (Ok(response), _) => {
                if let Some(slice) = response.object().and_then(EndpointSlice::of) {
                    self.tracker.record_write(key, slice);
                }
                Verdict::Continue
            }
            (Err(status), Body::Delete(_)) if status.is(Reason::NotFound) => Verdict::Continue,
            (Err(status), _) if is_namespace_terminating(status) => Verdict::Continue,
            _ => self.retry_limit.limit(key, Verdict::Retry),
        }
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

    fn backoff(&self) -> Option<(SimDuration, SimDuration)> {
        Some(BACKOFF)
    }

    fn clone_box(&self) -> Box<dyn Controller> {
        Box::new(self.clone())
    }
}

impl EndpointSliceMirroringController {
    /// Syncs the Endpoints when somebody else has changed a mirrored slice.
    fn on_slice(&mut self, delta: &Delta, enqueue: &mut Enqueue) {
        if let Some(key) = self.tracker.observe(delta, MANAGER, Kind::Endpoints) {
            enqueue.add(key);
        }
    }
}

/// `None` if the Service or its Endpoints are missing, or are not to be mirrored.
fn endpoints_to_mirror<'c>(key: &ObjectKey, caches: &'c Caches) -> Option<&'c Arc<Endpoints>> {
    // A Service with a selector gets its slices from the EndpointSlice controller.
    let service = caches.get::<Service>(&key.namespace, &key.name)?;
    if service.spec.as_ref().is_some_and(|spec| spec.selector.is_some()) {
        return None;
    }

    let endpoints = caches.get::<Endpoints>(&key.namespace, &key.name)?;
    is_mirrored(&endpoints.metadata).then_some(endpoints)
}

fn is_mirrored(meta: &ObjectMeta) -> bool {
    meta.label(well_known::SKIP_MIRROR_LABEL) != Some("true") && meta.annotation(LEADER).is_none()
}

/// The contents of the slices that mirror `endpoints`. Addresses that are left out get an Event.
fn wanted(
    endpoints: &Arc<Endpoints>,
    recorder: &mut Recorder,
    ctx: &mut Ctx<'_>,
) -> SortedMap<SliceKey, SliceContent> {
    let mut wanted: SortedMap<SliceKey, SliceContent> = SortedMap::new();
    let mut invalid = 0;
    let mut skipped = 0;
    for subset in subsets::repack(endpoints.subsets.as_deref().unwrap_or_default()) {
        let mut ports: Vec<_> = subset.ports.iter().flatten().map(port).collect();
        sort_ports(&mut ports);

        // Ready addresses come first, so the limit cuts those that are not ready.
        let ready = subset.addresses.iter().flatten().map(|address| (address, true));
        let unready = subset.not_ready_addresses.iter().flatten().map(|address| (address, false));
        let mut remaining = MAX_PER_SUBSET;
        for (address, ready) in ready.chain(unready) {
            match (remaining, address.ip.parse::<IpAddr>()) {
                (0, _) => skipped += 1,
                (_, Err(_)) => invalid += 1,
                (_, Ok(ip)) => {
                    remaining -= 1;
                    // A slice holds addresses of one family only.
                    let family = if ip.is_ipv4() { "IPv4" } else { "IPv6" };
                    let entry = wanted.entry((family, port_key(&ports))).or_insert_with(|| {
                        SliceContent { ports: ports.clone(), members: Vec::new() }
                    });
                    entry.members.push(endpoint(address, ip, ready));
                }
            }
        }
    }

    let object = Object::from(Arc::clone(endpoints));
    if invalid > 0 {
        let text =
            format!("Skipped {invalid} invalid IP addresses when mirroring to EndpointSlices");
        recorder.event(ctx, &object, EventType::Warning, "InvalidIPAddress", text);
    }
    if skipped > 0 {
        let skipped = skipped + invalid;
        let text = format!(
            "A max of {MAX_PER_SUBSET} addresses can be mirrored to EndpointSlices per Endpoints \
             subset. {skipped} addresses were skipped"
        );
        recorder.event(ctx, &object, EventType::Warning, "TooManyAddressesToMirror", text);
    }
    wanted
}

fn port(port: &podlab_model::core::EndpointPort) -> EndpointPort {
    EndpointPort {
        name: Some(port.name.clone().unwrap_or_default()),
        port: Some(port.port),
        protocol: Some(port.protocol.clone().unwrap_or_else(|| "TCP".into())),
        app_protocol: port.app_protocol.clone(),
    }
}

fn endpoint(address: &EndpointAddress, ip: IpAddr, ready: bool) -> Endpoint {
    Endpoint {
        addresses: vec![ip.to_string()],
        conditions: Some(EndpointConditions {
            ready: Some(ready),
            ..EndpointConditions::default()
        }),
        target_ref: address.target_ref.clone(),
        node_name: address.node_name.clone(),
        hostname: address.hostname.clone().filter(|name| !name.is_empty()),
        ..Endpoint::default()
    }
}

/// One slice for each address family and list of ports. Existing slices are reused, and the rest is
/// deleted.
fn plan(
    endpoints: &Endpoints,
    existing: &[Arc<EndpointSlice>],
    wanted: SortedMap<SliceKey, SliceContent>,
    ctx: &Ctx<'_>,
) -> Plan {
    let mut spare: Vec<&Arc<EndpointSlice>> = existing.iter().collect();
    let mut create = Vec::new();
    let mut update = Vec::new();
    for ((family, key), SliceContent { ports, members }) in wanted {
        let fitting = spare.iter().position(|slice| {
            slice.address_type == family
                && port_key(slice.ports.as_deref().unwrap_or_default()) == key
        });
        let found = fitting.map(|index| spare.remove(index));
        let slice = slice(endpoints, family, ports, members);
        match found {
            Some(found) if is_equal(found, &slice) => {}
            Some(found) => {
                let mut slice = renamed(slice, found);
                slice.metadata.generate_name = None;
                update.push(slice);
            }
            None => create.push(slice),
        }
    }

    let mut plan = Plan::none();
    for slice in create {
        // The address type of a slice is immutable, so only one of the same type can be reused.
        match spare.iter().position(|old| old.address_type == slice.address_type) {
            Some(index) => update.push(renamed(slice, spare.remove(index))),
            // The garbage collector would delete a new slice with its owner.
            None if endpoints.metadata.is_terminating() => {}
            None => plan = plan.then(ctx.request_with(Verb::Create, slice)),
        }
    }

    for slice in update {
        plan = plan.then(ctx.request_with(Verb::Update, slice));
    }
    delete_all(plan, spare.into_iter(), ctx)
}

fn slice(
    endpoints: &Endpoints,
    family: &str,
    ports: Vec<EndpointPort>,
    members: Vec<Endpoint>,
) -> EndpointSlice {
    let mut labels = endpoints.metadata.labels.clone().unwrap_or_default();
    labels.insert(SERVICE_NAME.into(), endpoints.metadata.name().to_owned());
    labels.insert(MANAGED_BY.into(), MANAGER.into());
    let mut annotations = endpoints.metadata.annotations.clone().unwrap_or_default();

    // These two describe writes of the Endpoints, not of the slice.
    annotations.remove(trigger::ANNOTATION);
    annotations.remove(well_known::LAST_APPLIED_ANNOTATION);

    EndpointSlice {
        metadata: ObjectMeta {
            generate_name: Some(format!("{}-", endpoints.metadata.name())),
            namespace: endpoints.metadata.namespace.clone(),
            labels: Some(labels),
            annotations: Some(annotations).filter(|annotations| !annotations.is_empty()),
            owner_references: Some(vec![controller_reference(
                Kind::Endpoints,
                &endpoints.metadata,
            )]),
            ..ObjectMeta::default()
        },
        address_type: family.to_owned(),
        ports: Some(ports).filter(|ports| !ports.is_empty()),
        endpoints: Some(members),
    }
}

/// Whether a write would change nothing. The order of the endpoints does not count.
fn is_equal(old: &EndpointSlice, new: &EndpointSlice) -> bool {
    let is_predecessor = |owner: &OwnerReference| {
        let mut wanted = new.metadata.owners().iter();
        wanted.any(|it| it.kind == owner.kind && it.name == owner.name && it.uid != owner.uid)
    };
    old.metadata.labels == new.metadata.labels
        && old.metadata.annotations.iter().flatten().eq(new.metadata.annotations.iter().flatten())
        && !old.metadata.owners().iter().any(is_predecessor)
        && sorted_endpoints(old) == sorted_endpoints(new)
}

fn sorted_endpoints(slice: &EndpointSlice) -> Vec<&Endpoint> {
    let mut endpoints: Vec<_> = slice.endpoints.iter().flatten().collect();
    endpoints.stable_sort_by(|one, two| one.addresses.cmp(&two.addresses));
    endpoints
}

/// The new content with the name of an old slice.
fn renamed(mut slice: EndpointSlice, old: &EndpointSlice) -> EndpointSlice {
    slice.metadata.name = old.metadata.name.clone();
    slice
}

fn delete_all<'s>(
    mut plan: Plan,
    slices: impl Iterator<Item = &'s Arc<EndpointSlice>>,
    ctx: &Ctx<'_>,
) -> Plan {
    for slice in slices {
        plan = plan.then(deletion_by_uid(Kind::EndpointSlice, &slice.metadata, ctx));
    }
    plan
}
