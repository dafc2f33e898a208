//! The APIService availability controller: maintains the `Available` condition of aggregated APIs.
//!
//! Models `kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go`. **Not
//! modelled:** the discovery request with which upstream probes the backend, and the APIServices of
//! groups that kube-apiserver serves itself.

use std::sync::Arc;

use podlab_client::{Component, Ctx, Incoming, Informer, Subresource, Timer, Verb};
use podlab_engine::{SimDuration, SortedMap};
use podlab_model::apiregistration::{APIService, APIServiceCondition, ServiceReference};
use podlab_model::core::Service;
use podlab_model::discovery::EndpointSlice;
use podlab_model::{Kind, Meta, Object, Resource, time, well_known};

const RESYNC_TIMER: u16 = 1;
/// Source: the upstream controller's resync.
const RESYNC_PERIOD: SimDuration = SimDuration::from_secs(30);
/// The port of the Service when the APIService names none.
const DEFAULT_PORT: i32 = 443;

#[derive(Clone, Debug)]
pub struct ApiServices {
    services: Informer,
    /// Services and slices of the namespaces to which APIServices point.
    namespace_informers: SortedMap<Arc<str>, Backends>,
    next_number: u16,
    is_resync_scheduled: bool,
}

#[derive(Clone, Debug)]
struct Backends {
    services: Informer,
    slices: Informer,
}

struct Availability {
    is_available: bool,
    reason: &'static str,
    message: String,
}

impl Availability {
    fn unavailable(reason: &'static str, message: String) -> Self {
        Self { is_available: false, reason, message }
    }

    fn is_stated_by(&self, condition: &APIServiceCondition) -> bool {
        condition.status == self.status()
            && condition.reason.as_deref() == Some(self.reason)
            && condition.message.as_deref() == Some(&self.message)
    }

    fn status(&self) -> &'static str {
        if self.is_available { "True" } else { "False" }
    }
}

impl Default for ApiServices {
    fn default() -> Self {
        Self {
            services: Informer::new(0, Kind::APIService),
            namespace_informers: SortedMap::new(),
            next_number: 1,
            is_resync_scheduled: false,
        }
    }
}

impl ApiServices {
    /// Watches every referenced namespace and rechecks all APIServices.
    fn sync(&mut self, ctx: &mut Ctx<'_>) {
        let all: Vec<Arc<APIService>> =
            self.services.store().iter().filter_map(APIService::of).cloned().collect();
        for service in &all {
            let Some(namespace) =
                service_reference(service).and_then(|target| target.namespace.as_deref())
            else {
                continue;
            };
            if !self.namespace_informers.contains_key(namespace) {
                self.watch(namespace, ctx);
            }
        }

        for service in all {
            if let Some(availability) = self.check_availability(&service) {
                update_condition(&service, &availability, ctx);
            }
        }

        if !self.is_resync_scheduled && !self.namespace_informers.is_empty() {
            self.is_resync_scheduled = true;
            ctx.timer(RESYNC_PERIOD, Timer::new(RESYNC_TIMER, 0));
        }
    }

    fn informers_mut(&mut self) -> impl Iterator<Item = &mut Informer> {
        let namespace_informers = self
            .namespace_informers
            .values_mut()
            .flat_map(|Backends { services, slices }| [services, slices]);
        std::iter::once(&mut self.services).chain(namespace_informers)
    }

    fn watch(&mut self, namespace: &str, ctx: &mut Ctx<'_>) {
        let number = self.next_number;
        self.next_number += 2;
        let mut services = Informer::new(number, Kind::Service).in_namespace(namespace);
        let mut slices = Informer::new(number + 1, Kind::EndpointSlice).in_namespace(namespace);
        services.start(ctx);
        slices.start(ctx);
        self.namespace_informers.insert(namespace.into(), Backends { services, slices });
    }

    /// `None` until the namespace's informers have synced.
    fn check_availability(&self, service: &APIService) -> Option<Availability> {
        let Some(target) = service_reference(service) else {
            let message = "Local APIServices are always available".to_owned();
            return Some(Availability { is_available: true, reason: "Local", message });
        };

        let namespace = target.namespace.as_deref()?;
        let name = target.name.as_deref()?;
        let Backends { services, slices } = self.namespace_informers.get(namespace)?;
        if !services.has_synced() || !slices.has_synced() {
            return None;
        }

        let service_text = format!("service/{name} in \"{namespace}\"");
        let Some(found) = services.store().get(namespace, name).and_then(Service::of) else {
            return Some(Availability::unavailable(
                "ServiceNotFound",
                format!("{service_text} is not present"),
            ));
        };

        let wanted = target.port.unwrap_or(DEFAULT_PORT);
        let ports = found.spec.as_ref().and_then(|spec| spec.ports.as_deref()).unwrap_or_default();
        let Some(port) = ports.iter().find(|port| port.port == wanted) else {
            return Some(Availability::unavailable(
                "ServicePortError",
                format!("{service_text} is not listening on port {wanted}"),
            ));
        };

        let slices = slices.store().iter().filter_map(EndpointSlice::of);
        let slices: Vec<_> = slices
            .filter(|slice| slice.metadata.label(well_known::SERVICE_NAME_LABEL) == Some(name))
            .collect();
        if slices.is_empty() {
            return Some(Availability::unavailable(
                "EndpointsNotFound",
                format!("cannot find endpointslices for {service_text}"),
            ));
        }

        // Slices have the target port, so they are matched by the port's name.
        let port_name = port.name.as_deref().unwrap_or_default();
        if !slices.iter().any(|slice| serves(slice, port_name)) {
            let message = format!(
                "endpoints for {service_text} have no addresses with port name {port_name:?}"
            );
            return Some(Availability::unavailable("MissingEndpoints", message));
        }

        Some(Availability {
            is_available: true,
            reason: "Passed",
            message: "all checks passed".to_owned(),
        })
    }
}

/// Whether a slice has a ready endpoint for the port of this name.
fn serves(slice: &EndpointSlice, port_name: &str) -> bool {
    let has_port = slice
        .ports
        .iter()
        .flatten()
        .any(|port| port.name.as_deref().unwrap_or_default() == port_name);
    has_port
        && slice.endpoints.iter().flatten().any(|endpoint| {
            endpoint.conditions.as_ref().is_none_or(|conditions| conditions.ready != Some(false))
        })
}

fn service_reference(service: &APIService) -> Option<&ServiceReference> {
    service.spec.as_ref()?.service.as_ref()
}

/// Writes the condition if it has changed.
fn update_condition(service: &Arc<APIService>, availability: &Availability, ctx: &mut Ctx<'_>) {
    let value = availability.status();
    let mut changed = (**service).clone();
    let conditions = changed.status.get_or_insert_default().conditions.get_or_insert_default();
    let before = conditions.iter().find(|condition| condition.type_ == "Available").cloned();
    if before.as_ref().is_some_and(|before| availability.is_stated_by(before)) {
        return;
    }

    // The transition time changes with the status, not with the reason or the message.
    let since = before
        .filter(|before| before.status == value)
        .and_then(|before| before.last_transition_time);
    conditions.retain(|condition| condition.type_ != "Available");
    conditions.push(APIServiceCondition {
        type_: "Available".into(),
        status: value.into(),
        reason: Some(availability.reason.into()),
        message: Some(availability.message.clone()),
        last_transition_time: since.or_else(|| Some(time::time(ctx.now))),
    });

    let request =
        ctx.request_with(Verb::Update, Object::from(Arc::new(changed))).part(Subresource::Status);
    ctx.send(request);
}

impl Component for ApiServices {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.services.start(ctx);
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        if let Incoming::Timer(Timer { purpose: RESYNC_TIMER, .. }) = incoming {
            ctx.timer(RESYNC_PERIOD, Timer::new(RESYNC_TIMER, 0));
            return self.sync(ctx);
        }
        // Anything else is the response to a status update; a rejected update is retried at the
        // next sync.
        let expecting = self.informers_mut().position(|informer| informer.expects(&incoming));
        let Some(expecting) = expecting else { return };
        if let Some(informer) = self.informers_mut().nth(expecting) {
            informer.handle(incoming, ctx);
        }
        self.sync(ctx);
    }
}
