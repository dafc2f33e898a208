//! Traefik as a controller of the Gateway API: one proxy for all Gateways of its class, on the
//! ports that it was started with.
//!
//! Models <https://github.com/traefik/traefik> v3.7, `pkg/provider/kubernetes/gateway`: conditions
//! and messages, 404 without a route, 500 for a backend that cannot be used, 503 for one without
//! endpoints, 502 and 504. **Not modelled.** Everything but HTTPRoutes, `supportedFeatures`,
//! regular expressions in hosts, mirroring, and its own kinds.

use std::sync::Arc;

use serde_json::{Value, json};

use podlab_client::{Component, Ctx, Incoming, Informer, Subresource, Verb};
use podlab_engine::{SimTime, Sort};
use podlab_machine::cri::Certificate;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::gateway::{
    BackendRef, GROUP, GatewayClassSpec, GatewaySpec, HttpRouteSpec, Reference, spec,
};
use podlab_model::{CustomObject, Kind, Meta, Object, Resource, custom_kind};

use super::backends::{Backends, Missing, Port};
use super::hosts;
use super::listeners::{CheckedListener, Condition, GatewayContext, NO_ERROR_MESSAGE};
use super::routes::{CheckedRoute, Router};

/// The `controllerName` of its GatewayClasses.
const CONTROLLER: &str = "traefik.io/gateway-controller";
/// The watched resources, in the order of `gateway_informers`.
const KINDS: [&str; 4] = ["gatewayclasses", "gateways", "httproutes", "referencegrants"];

/// An index into `KINDS`.
#[derive(Clone, Copy)]
enum GatewayKind {
    GatewayClass,
    Gateway,
    HttpRoute,
    ReferenceGrant,
}

/// The controller, and its proxy.
#[derive(Clone, Debug)]
pub struct Traefik {
    /// [`CONTROLLER`], unless it stands in for another controller.
    name: String,
    definitions: Informer,
    pub(super) backends: Backends,
    secrets: Informer,
    namespaces: Informer,
    /// One informer per entry of `KINDS`; empty until all the CRDs are established.
    gateway_informers: Vec<Informer>,
    pub(super) ports: Vec<u16>,
    /// The Service whose addresses go into each Gateway's status.
    publish_service: Option<(String, String)>,
    pub(super) has_access_log: bool,
    pub(super) routers: Arc<Vec<Router>>,
    pub(super) certificates: Arc<Vec<Arc<Certificate>>>,
    pub(super) default_certificate: Arc<Certificate>,
}

struct ManagedGateway {
    object: Arc<CustomObject>,
    listeners: Vec<CheckedListener>,
}

impl Traefik {
    #[must_use]
    pub fn new<'a>(arguments: impl Iterator<Item = &'a str>) -> Self {
        let subject = "CN=TRAEFIK DEFAULT CERT".to_owned();
        let mut traefik = Self {
            name: CONTROLLER.to_owned(),
            definitions: Informer::new(0, Kind::CustomResourceDefinition),
            backends: Backends::new(1, 2),
            secrets: Informer::new(3, Kind::Secret),
            namespaces: Informer::new(4, Kind::Namespace),
            gateway_informers: Vec::new(),
            ports: Vec::new(),
            publish_service: None,
            has_access_log: false,
            routers: Arc::default(),
            certificates: Arc::default(),
            default_certificate: Arc::new(Certificate {
                issuer: subject.clone(),
                subject,
                names: Vec::new(),
                valid: (0, i64::MAX),
            }),
        };

        let mut publish_service = (String::new(), String::new());
        for argument in arguments {
            let (name, value) = argument.split_once('=').unwrap_or((argument, ""));
            let name = name.to_ascii_lowercase();
            if name == "--gateway-ctlr-name" {
                value.clone_into(&mut traefik.name);
            }
            if name.starts_with("--entrypoints.") && name.ends_with(".address") {
                let port: Option<u16> = value
                    .trim_end_matches("/tcp")
                    .rsplit(':')
                    .next()
                    .and_then(|port| port.parse().ok());
                traefik.ports.extend(port);
            }
            match name.strip_prefix("--providers.kubernetesgateway.statusaddress.service.") {
                Some("namespace") => value.clone_into(&mut publish_service.0),
                Some("name") => value.clone_into(&mut publish_service.1),
                _ => traefik.has_access_log |= name == "--accesslog" && value != "false",
            }
        }

        traefik.publish_service = Some(publish_service).filter(|(_, name)| !name.is_empty());
        traefik
    }

    fn informers_mut(&mut self) -> impl Iterator<Item = &mut Informer> {
        let Backends { services, slices } = &mut self.backends;
        [&mut self.definitions, services, slices, &mut self.secrets, &mut self.namespaces]
            .into_iter()
            .chain(&mut self.gateway_informers)
    }

    /// Starts the Gateway API informers once their CRDs are established.
    fn watch_kinds_if_defined(&mut self, ctx: &mut Ctx<'_>) {
        if !self.gateway_informers.is_empty() {
            return;
        }

        // All kinds or none: the informers are looked up by position.
        let found: Option<Vec<Kind>> =
            KINDS.iter().map(|plural| self.established_kind(plural)).collect();
        let informers =
            found.into_iter().flatten().zip(5..).map(|(kind, number)| Informer::new(number, kind));
        self.gateway_informers = informers.collect();
        for informer in &mut self.gateway_informers {
            informer.start(ctx);
        }
    }

    fn established_kind(&self, plural: &str) -> Option<Kind> {
        let object = self.definitions.store().get("", &format!("{plural}.{GROUP}"))?;
        let definition = CustomResourceDefinition::of(object)?;
        custom_kind::is_established(definition)
            .then(|| custom_kind::kinds_of(definition).first().copied())?
    }

    /// The objects of a kind, oldest first, which is how the Gateway API settles conflicts.
    fn list(&self, kind: GatewayKind) -> Vec<Arc<CustomObject>> {
        let mut all: Vec<_> = self.gateway_informers[kind as usize]
            .store()
            .iter()
            .filter_map(CustomObject::of)
            .cloned()
            .collect();
        all.stable_sort_by_key(|one| {
            (
                one.metadata.created_at(),
                one.metadata.namespace().to_owned(),
                one.metadata.name().to_owned(),
            )
        });
        all
    }

    /// Rebuilds the whole configuration, as Traefik does on every change, and updates each object's
    /// status.
    fn reconcile(&mut self, ctx: &mut Ctx<'_>) {
        if self.gateway_informers.is_empty()
            || !self.informers_mut().all(|informer| informer.has_synced())
        {
            return;
        }

        let classes: Vec<_> = self
            .list(GatewayKind::GatewayClass)
            .into_iter()
            .filter(|it| is_class_of(it, &self.name))
            .collect();
        for class in &classes {
            let condition =
                Condition::new("Accepted", true, "Handled", "Handled by Traefik controller");
            let conditions =
                [condition.to_value(class.metadata.generation.unwrap_or_default(), ctx.now)];
            update_status(class, json!({"conditions": conditions}), ctx);
        }

        let grants: Vec<_> = self
            .list(GatewayKind::ReferenceGrant)
            .iter()
            .map(|one| (one.metadata.namespace().to_owned(), spec(&Object::from(Arc::clone(one)))))
            .collect();
        let context = GatewayContext {
            ports: &self.ports,
            namespaces: &self.namespaces,
            secrets: &self.secrets,
            grants: &grants,
        };

        let mut gateways = Vec::new();
        for object in self.list(GatewayKind::Gateway) {
            let gateway_spec: GatewaySpec = spec(&Object::from(Arc::clone(&object)));
            if classes.iter().any(|class| class.metadata.name() == gateway_spec.gateway_class_name)
            {
                let listeners = context.check(gateway_spec.listeners, object.metadata.namespace());
                gateways.push(ManagedGateway { object, listeners });
            }
        }

        let mut routers = Vec::new();
        for route in self.list(GatewayKind::HttpRoute) {
            self.load_route(&route, &mut gateways, &context, &mut routers, ctx);
        }

        let addresses = self
            .publish_service
            .as_ref()
            .map(|(namespace, name)| self.backends.published_addresses(namespace, name));
        let certificates = gateways
            .iter()
            .flat_map(|one| &one.listeners)
            .flat_map(|one| one.certificates.iter().cloned().map(Arc::new));
        self.certificates = Arc::new(certificates.collect());
        self.routers = Arc::new(routers);

        // The Gateways come last, as their status counts the routes that have attached.
        for gateway in &gateways {
            update_status(
                &gateway.object,
                gateway.status(addresses.as_deref().unwrap_or_default(), ctx.now),
                ctx,
            );
        }
    }

    /// Attaches a route to the listeners that it references and updates its status.
    fn load_route(
        &self,
        route: &Arc<CustomObject>,
        gateways: &mut [ManagedGateway],
        context: &GatewayContext<'_>,
        routers: &mut Vec<Router>,
        ctx: &mut Ctx<'_>,
    ) {
        let route_spec: HttpRouteSpec = spec(&Object::from(Arc::clone(route)));
        let namespace = route.metadata.namespace();
        let generation = route.metadata.generation.unwrap_or_default();
        let mut resolved_refs = Condition::new("ResolvedRefs", true, "ResolvedRefs", "");
        let name = format!("{namespace}/{}", route.metadata.name()).into();
        let mut checked = CheckedRoute { name, hostnames: route_spec.hostnames, rules: Vec::new() };

        // A broken backend does not reject the route: only its share of the requests fails.
        for rule in route_spec.rules {
            let errors: Vec<Option<Condition>> = rule
                .backend_refs
                .iter()
                .map(|one| self.backend_error(one, namespace, context))
                .collect();
            resolved_refs = errors.iter().flatten().last().cloned().unwrap_or(resolved_refs);
            let broken = errors.iter().map(Option::is_some).collect();
            checked.rules.push((Arc::new(rule), Arc::new(broken)));
        }

        let mut parents = Vec::new();
        for (index, parent) in route_spec.parent_refs.iter().enumerate() {
            let Some(gateway) =
                gateways.iter_mut().find(|one| one.is_referenced_by(parent, namespace))
            else {
                continue;
            };
            let accepted = gateway.attach_route(parent, &checked, namespace, routers);
            let parent_ref = route
                .get_path("spec.parentRefs")
                .and_then(|all| all.get(index))
                .cloned()
                .unwrap_or_default();
            let conditions =
                [&accepted, &resolved_refs].map(|one| one.to_value(generation, ctx.now));
            parents.push(json!({"parentRef": parent_ref, "controllerName": self.name, "conditions": conditions}));
        }

        // Preserve the entries of other controllers.
        let others =
            route.get_path("status.parents").and_then(Value::as_array).cloned().unwrap_or_default();
        parents.extend(others.into_iter().filter(|one| one["controllerName"] != *self.name));
        if !parents.is_empty() || route.get_path("status.parents").is_some() {
            update_status(route, json!({"parents": parents}), ctx);
        }
    }

    fn backend_error(
        &self,
        backend: &BackendRef,
        route_namespace: &str,
        context: &GatewayContext<'_>,
    ) -> Option<Condition> {
        let Reference { group, kind, namespace, name, port, .. } = &backend.to;
        let kind = kind.as_deref().unwrap_or("Service");
        let namespace = namespace.as_deref().unwrap_or(route_namespace);
        let group = group.as_deref().filter(|group| !group.is_empty()).unwrap_or("core");

        // The grant is checked first, so the status does not tell what exists in another namespace.
        let (reason, detail) =
            if !context.permits("HTTPRoute", route_namespace, (kind, namespace, name)) {
                ("RefNotPermitted", "missing ReferenceGrant".to_owned())
            } else if group != "core" || kind != "Service" {
                ("InvalidKind", format!("unsupported HTTPBackendRef {group}/{kind}/{name}"))
            } else {
                let port = port.unwrap_or_default();
                let detail = match self
                    .backends
                    .endpoints(namespace, name, Port::Number(port.into()))
                    .err()?
                {
                    Missing::Service => format!("getting service: service {name:?} not found"),
                    Missing::Port => format!("service port {port} not found"),
                };
                ("BackendNotFound", detail)
            };

        let message =
            format!("Cannot load HTTPBackendRef {group}/{kind}/{namespace}/{name}: {detail}");
        Some(Condition::unresolved(reason, message))
    }
}

impl ManagedGateway {
    fn is_referenced_by(&self, parent: &Reference, namespace: &str) -> bool {
        parent.group.as_deref().is_none_or(|group| group == GROUP)
            && parent.kind.as_deref().is_none_or(|kind| kind == "Gateway")
            && parent.name == self.object.metadata.name()
            && parent.namespace.as_deref().unwrap_or(namespace) == self.object.metadata.namespace()
    }

    /// Attaches a route to the listeners that `parent` selects; returns the `Accepted` condition.
    fn attach_route(
        &mut self,
        parent: &Reference,
        route: &CheckedRoute,
        namespace: &str,
        routers: &mut Vec<Router>,
    ) -> Condition {
        let mut accepted = Condition::new("Accepted", false, "NoMatchingParent", "");
        for one in self
            .listeners
            .iter_mut()
            .filter(|one| selects_listener(&one.listener.name, one.listener.port, parent))
        {
            let shared = hosts::intersection(one.listener.hostname.as_deref(), &route.hostnames);
            let reason = match &shared {
                _ if !one.allows_routes_from(namespace) => "NotAllowedByListeners",
                None => "NoMatchingListenerHostname",
                Some(_) => "Accepted",
            };

            let is_valid = one.errors.is_empty();
            // One listener that accepts the route is enough.
            if !accepted.status {
                accepted = Condition::new("Accepted", reason == "Accepted" && is_valid, reason, "");
            }

            // A route counts as attached even to an invalid listener, but is not served there.
            let Some(shared) = shared.filter(|_| reason == "Accepted") else { continue };
            one.attached_routes += 1;
            if is_valid {
                routers.extend(route.routers(&one.listener, &shared));
            }
        }
        accepted
    }

    fn status(&self, addresses: &[String], now: SimTime) -> Value {
        let generation = self.object.metadata.generation.unwrap_or_default();
        let invalid = self.listeners.iter().filter(|listener| !listener.errors.is_empty()).count();
        let mut errors = self.listeners.iter().flat_map(|listener| &listener.errors);

        let resolved_refs = if errors.any(|error| error.type_ == "ResolvedRefs" && !error.status) {
            Condition::unresolved(
                "ListenersNotResolved",
                "At least one Listener has unresolved references",
            )
        } else {
            Condition::new("ResolvedRefs", true, "ResolvedRefs", NO_ERROR_MESSAGE)
        };

        // One valid listener is enough for the Gateway to be accepted.
        let conditions = if invalid == self.listeners.len() {
            [
                resolved_refs,
                Condition::new(
                    "Accepted",
                    false,
                    "ListenersNotValid",
                    "At least one Listener must be valid",
                ),
                Condition::new("Programmed", false, "Invalid", "No Listener is valid"),
            ]
        } else {
            let any_invalid = invalid > 0;
            let suffix = if any_invalid { ", but some Listeners are not valid" } else { "" };
            let reason = if any_invalid { "ListenersNotValid" } else { "Accepted" };
            [
                resolved_refs,
                Condition::new(
                    "Accepted",
                    true,
                    reason,
                    format!("Gateway successfully scheduled{suffix}"),
                ),
                Condition::new(
                    "Programmed",
                    true,
                    "Programmed",
                    format!("Gateway successfully programmed{suffix}"),
                ),
            ]
        };

        json!({
            "addresses": addresses.iter().map(|ip| json!({"type": "IPAddress", "value": ip})).collect::<Vec<_>>(),
            "conditions": conditions.iter().map(|one| one.to_value(generation, now)).collect::<Vec<_>>(),
            "listeners": self.listeners.iter().map(|one| one.to_value(generation, now)).collect::<Vec<_>>(),
        })
    }
}

fn is_class_of(class: &Arc<CustomObject>, controller: &str) -> bool {
    spec::<GatewayClassSpec>(&Object::from(Arc::clone(class))).controller_name == controller
}

/// Whether the parent reference's section name and port, where given, match the listener.
fn selects_listener(name: &str, port: u16, parent: &Reference) -> bool {
    parent.section_name.as_deref().is_none_or(|wanted| wanted == name)
        && parent.port.is_none_or(|wanted| wanted == port)
}

/// Writes a status, unless only its timestamps would change.
fn update_status(object: &Arc<CustomObject>, status: Value, ctx: &mut Ctx<'_>) {
    let known = object.fields.get("status").cloned().unwrap_or_default();
    if without_timestamps(known) == without_timestamps(status.clone()) {
        return;
    }

    let mut changed = (**object).clone();
    changed.fields.insert("status".into(), status);
    let request =
        ctx.request_with(Verb::Update, Object::from(Arc::new(changed))).part(Subresource::Status);
    ctx.send(request);
}

fn without_timestamps(mut value: Value) -> Value {
    match &mut value {
        Value::Object(fields) => {
            fields.remove("lastTransitionTime");
            for value in fields.values_mut() {
                *value = without_timestamps(value.take());
            }
        }
        Value::Array(all) => {
            for value in all {
                *value = without_timestamps(value.take());
            }
        }
        _ => {}
    }
    value
}

impl Component for Traefik {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        for informer in self.informers_mut() {
            informer.start(ctx);
        }
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        let Some(informer) = self.informers_mut().find(|informer| informer.expects(&incoming))
        else {
            return;
        };
        informer.handle(incoming, ctx);
        self.watch_kinds_if_defined(ctx);
        self.reconcile(ctx);
    }
}
