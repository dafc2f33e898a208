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
use podlab_model::{Kind, Meta, Object, Resource, time};

const RESYNC_TIMER: u16 = 1;
/// Source: the upstream controller's resync.
const RESYNC_PERIOD: SimDuration = SimDuration::from_secs(30);
/// The port of the Service when the APIService names none.
const DEFAULT_PORT: i32 = 443;

#[derive(Clone, Debug)]
pub struct ApiServices {
    services: Informer,
    /// Services and slices of the namespaces to which APIServices point.
    namespace_informers: SortedMap<Arc<str>, (Informer, Informer)>,
    next_number: u16,
    is_resync_scheduled: bool,
}

struct Availability {
    is_available: bool,
    reason: &'static str,
    message: String,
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
            let Some(namespace) = service_reference(service).and_then(|it| it.namespace.as_deref())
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
        let namespace_informers =
            self.namespace_informers.values_mut().flat_map(|(services, slices)| [services, slices]);
        std::iter::once(&mut self.services).chain(namespace_informers)
    }

    fn watch(&mut self, namespace: &str, ctx: &mut Ctx<'_>) {
        let number = self.next_number;
        self.next_number += 2;
        let mut services = Informer::new(number, Kind::Service).in_namespace(namespace);
        let mut slices = Informer::new(number + 1, Kind::EndpointSlice).in_namespace(namespace);
        services.start(ctx);
        slices.start(ctx);
        self.namespace_informers.insert(namespace.into(), (services, slices));
    }

    /// `None` until the namespace's informers have synced.
    fn check_availability(&self, service: &APIService) -> Option<Availability> {
        let unavailable =
            |reason, message| Some(Availability { is_available: false, reason, message });
        let Some(target) = service_reference(service) else {
            let message = "Local APIServices are always available".to_owned();
            return Some(Availability { is_available: true, reason: "Local", message });
        };

        let namespace = target.namespace.as_deref()?;
        let name = target.name.as_deref()?;
        let (services, slices) = self
            .namespace_informers
            .get(namespace)
            .filter(|(one, two)| one.has_synced() && two.has_synced())?;
        let service_text = format!("service/{name} in \"{namespace}\"");
        let Some(found) = services.store().get(namespace, name).and_then(Service::of) else {
            return unavailable("ServiceNotFound", format!("{service_text} is not present"));
        };

        let wanted = target.port.unwrap_or(DEFAULT_PORT);
        let ports = found.spec.as_ref().and_then(|spec| spec.ports.as_deref()).unwrap_or_default();
        let Some(port) = ports.iter().find(|port| port.port == wanted) else {
            return unavailable(
                "ServicePortError",
                format!("{service_text} is not listening on port {wanted}"),
            );
        };

        let of_service = |slice: &&Arc<EndpointSlice>| {
            slice
                .metadata
                .label_map()
                .get("kubernetes.io/service-name")
                .is_some_and(|label| label == name)
        };
        let slices: Vec<_> =
            slices.store().iter().filter_map(EndpointSlice::of).filter(of_service).collect();
        if slices.is_empty() {
            return unavailable(
                "EndpointsNotFound",
                format!("cannot find endpointslices for {service_text}"),
            );
        }

        // Slices have the target port, so they are matched by the port's name.
        let port_name = port.name.as_deref().unwrap_or_default();
        let serves = |slice: &&Arc<EndpointSlice>| {
            let named = slice
                .ports
                .iter()
                .flatten()
                .any(|port| port.name.as_deref().unwrap_or_default() == port_name);
            let ready = |one: &podlab_model::discovery::Endpoint| {
                one.conditions.as_ref().is_none_or(|conditions| conditions.ready != Some(false))
            };
            named && slice.endpoints.iter().flatten().any(ready)
        };
        if !slices.iter().any(serves) {
            let message = format!(
                "endpoints for {service_text} have no addresses with port name {port_name:?}"
            );
            return unavailable("MissingEndpoints", message);
        }

        Some(Availability {
            is_available: true,
            reason: "Passed",
            message: "all checks passed".to_owned(),
        })
    }
}

fn service_reference(service: &APIService) -> Option<&ServiceReference> {
    service.spec.as_ref()?.service.as_ref()
}

/// Writes the condition if it has changed.
fn update_condition(service: &Arc<APIService>, availability: &Availability, ctx: &mut Ctx<'_>) {
    let value = if availability.is_available { "True" } else { "False" };
    let mut changed = (**service).clone();
    let conditions = changed.status.get_or_insert_default().conditions.get_or_insert_default();
    let before = conditions.iter().find(|one| one.type_ == "Available").cloned();
    let same = |one: &APIServiceCondition| {
        one.status == value
            && one.reason.as_deref() == Some(availability.reason)
            && one.message.as_deref() == Some(&availability.message)
    };
    if before.as_ref().is_some_and(same) {
        return;
    }

    let since = before
        .filter(|before| before.status == value)
        .and_then(|before| before.last_transition_time);
    conditions.retain(|one| one.type_ != "Available");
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
