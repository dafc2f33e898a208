//! Gateway listener validation, with the conditions and messages of Traefik v3.7.
//! Source: `pkg/provider/kubernetes/gateway/kubernetes.go`, `loadGatewayListeners`.

use serde_json::{Value, json};

use podlab_client::Informer;
use podlab_engine::SimTime;
use podlab_machine::cri::Certificate;
use podlab_model::core::Namespace;
use podlab_model::gateway::{GROUP, Listener, Reference, ReferenceGrantSpec};
use podlab_model::{Meta, Resource, Selector};

use super::ingresses::{CertificateError, certificate_in};

pub(super) const NO_ERROR_MESSAGE: &str = "No error found";

/// A status condition without its timestamp and generation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Condition {
    pub(super) type_: &'static str,
    pub(super) status: bool,
    pub(super) reason: &'static str,
    pub(super) message: String,
}

impl Condition {
    pub(super) fn new(
        type_: &'static str,
        status: bool,
        reason: &'static str,
        message: impl Into<String>,
    ) -> Self {
        Self { type_, status, reason, message: message.into() }
    }

    pub(super) fn unresolved(reason: &'static str, message: impl Into<String>) -> Self {
        Self::new("ResolvedRefs", false, reason, message)
    }

    /// The entry for `status.conditions`.
    pub(super) fn to_value(&self, generation: i64, now: SimTime) -> Value {
        json!({
            "type": self.type_, "status": if self.status { "True" } else { "False" }, "reason": self.reason,
            "message": self.message, "observedGeneration": generation, "lastTransitionTime": podlab_model::time::time(now),
        })
    }
}

/// A listener with its validation result.
#[derive(Clone, Debug)]
pub(super) struct CheckedListener {
    pub(super) listener: Listener,
    /// Empty if the listener is valid.
    pub(super) errors: Vec<Condition>,
    /// The namespaces whose routes may attach; `None` for all.
    pub(super) namespaces: Option<Vec<String>>,
    /// The route kinds that may attach.
    pub(super) kinds: Vec<&'static str>,
    pub(super) certificates: Vec<Certificate>,
    pub(super) attached_routes: u32,
}

/// The cluster state needed to validate listeners and routes.
pub(super) struct GatewayContext<'a> {
    /// The ports that the proxy has open.
    pub(super) ports: &'a [u16],
    pub(super) namespaces: &'a Informer,
    pub(super) secrets: &'a Informer,
    /// Grants, each with its namespace.
    pub(super) grants: &'a [(String, ReferenceGrantSpec)],
}

impl GatewayContext<'_> {
    /// Whether an object may refer to one in another namespace.
    pub(super) fn permits(&self, kind: &str, from: &str, to: (&str, &str, &str)) -> bool {
        let (kind_to, namespace, name) = to;
        // The grant lives in the namespace that is referred to, so only its owner can allow the
        // reference.
        from == namespace
            || self.grants.iter().any(|(owner, grant)| {
                owner == namespace
                    && grant.from.iter().any(|source| is_source(source, kind, from))
                    && grant.to.iter().any(|target| is_target(target, kind_to, name))
            })
    }

    /// Validates the listeners of a Gateway in `namespace`.
    pub(super) fn check(&self, listeners: Vec<Listener>, namespace: &str) -> Vec<CheckedListener> {
        let mut checked: Vec<CheckedListener> = Vec::with_capacity(listeners.len());
        for listener in listeners {
            let has_conflict = checked.iter().any(|earlier| {
                earlier.errors.is_empty() && conflicts(&earlier.listener, &listener)
            });
            checked.push(self.check_one(listener, namespace, has_conflict));
        }
        checked
    }

    fn check_one(
        &self,
        listener: Listener,
        namespace: &str,
        has_conflict: bool,
    ) -> CheckedListener {
        let allowed = &listener.allowed_routes;
        // By default only routes of the Gateway's own namespace may attach.
        let from = allowed.namespaces.from.as_deref().unwrap_or("Same");
        let namespaces = match from {
            "All" => None,
            "Selector" => Some(self.selected_namespaces(allowed.namespaces.selector.as_ref())),
            _ => Some(vec![namespace.to_owned()]),
        };

        let supported: &[&'static str] = match listener.protocol.as_str() {
            "HTTP" | "HTTPS" => &["HTTPRoute", "GRPCRoute"],
            "TLS" => &["TLSRoute"],
            "TCP" => &["TCPRoute"],
            _ => &[],
        };
        let mut kinds = supported.to_vec();
        if !allowed.kinds.is_empty() {
            kinds.retain(|kind| {
                allowed.kinds.iter().any(|named| named.kind.as_deref() == Some(*kind))
            });
        }

        let (errors, certificates) =
            match self.validate(&listener, namespace, supported, has_conflict) {
                Ok(certificates) => (Vec::new(), certificates),
                Err(errors) => (errors, Vec::new()),
            };
        CheckedListener { listener, errors, namespaces, kinds, certificates, attached_routes: 0 }
    }

    fn selected_namespaces(
        &self,
        selector: Option<&podlab_model::metav1::LabelSelector>,
    ) -> Vec<String> {
        let Ok(selector) = Selector::from_typed(selector) else { return Vec::new() };
        let all = self.namespaces.store().iter().filter_map(Namespace::of);
        all.filter(|one| selector.matches(one.metadata.label_map()))
            .map(|one| one.metadata.name().to_owned())
            .collect()
    }

    /// Returns the listener's certificates, or the conditions that make it invalid.
    fn validate(
        &self,
        listener: &Listener,
        namespace: &str,
        supported: &[&str],
        has_conflict: bool,
    ) -> Result<Vec<Certificate>, Vec<Condition>> {
        let port = listener.port;
        let protocol = &listener.protocol;

        if supported.is_empty() {
            return rejected(
                "UnsupportedProtocol",
                format!("Unsupported listener protocol {protocol:?}"),
            );
        }

        // Traefik opens no port for a Gateway; a listener must match one that it was started with.
        if !self.ports.contains(&port) {
            let detail =
                format!("no matching entryPoint for port {port} and protocol {protocol:?}");
            return rejected(
                "PortUnavailable",
                format!("Cannot find entryPoint for Gateway: {detail}"),
            );
        }

        let unknown = listener
            .allowed_routes
            .kinds
            .iter()
            .filter(|one| !supported.contains(&one.kind.as_deref().unwrap_or_default()));
        let unknown: Vec<Condition> = unknown
            .map(|one| {
                let group = one.group.as_deref().unwrap_or(GROUP);
                let kind = one.kind.as_deref().unwrap_or_default();
                let message = format!(
                    "Listener protocol {protocol:?} does not support RouteGroupKind {group}/{kind}"
                );
                Condition::unresolved("InvalidRouteKinds", message)
            })
            .collect();
        if !unknown.is_empty() {
            return Err(unknown);
        }

        if has_conflict {
            let message = "A listener with the same protocol, port and hostname already exists";
            return Err(vec![Condition::new("Conflicted", true, "HostnameConflict", message)]);
        }

        if protocol != "HTTPS" {
            return Ok(Vec::new());
        }
        let Some(tls) = &listener.tls else {
            let name = &listener.name;
            let message = format!(
                "No TLS configuration for Gateway Listener {name}:{port} and protocol {protocol:?}"
            );
            return rejected("InvalidTLSConfiguration", message);
        };
        if tls.certificate_refs.is_empty() {
            let message = "One TLS CertificateRef is required in Terminate mode";
            return Err(vec![Condition::unresolved("InvalidCertificateRef", message)]);
        }

        // One unusable certificate invalidates the listener, and each gets a condition.
        let found =
            tls.certificate_refs.iter().map(|reference| self.certificate(reference, namespace));
        let (found, invalid): (Vec<_>, Vec<_>) = found.partition(Result::is_ok);
        if invalid.is_empty() {
            return Ok(found.into_iter().flatten().collect());
        }
        let mut errors: Vec<Condition> = invalid.into_iter().filter_map(Result::err).collect();
        errors.push(Condition::new("Programmed", false, "Invalid", "Invalid CertificateRefs"));
        Err(errors)
    }

    fn certificate(
        &self,
        reference: &Reference,
        own_namespace: &str,
    ) -> Result<Certificate, Condition> {
        let namespace = reference.namespace.as_deref().unwrap_or(own_namespace);
        let name = &reference.name;

        if !self.permits("Gateway", own_namespace, ("Secret", namespace, name)) {
            let message = format!(
                "Cannot reference CertificateRef {namespace}/{name}: missing ReferenceGrant"
            );
            return Err(Condition::unresolved("RefNotPermitted", message));
        }

        certificate_in(self.secrets, namespace, name).map_err(|detail| {
            let detail = match detail {
                CertificateError::NoSecret => format!("getting secret: secret {name:?} not found"),
                CertificateError::NoEntry => format!(
                    "getting certificate blocks: secret {namespace}/{name} is missing the following TLS data entries: tls.crt, tls.key"
                ),
                CertificateError::Unreadable => {
                    "validating certificate: tls: failed to find any PEM data in certificate input".to_owned()
                }
            };
            Condition::unresolved("InvalidCertificateRef", format!("Cannot load CertificateRef {namespace}/{name}: {detail}"))
        })
    }
}

impl CheckedListener {
    /// The entry for the Gateway's `status.listeners`.
    pub(super) fn to_value(&self, generation: i64, now: SimTime) -> Value {
        let healthy = ["Accepted", "ResolvedRefs", "Programmed"]
            .map(|type_| Condition::new(type_, true, type_, NO_ERROR_MESSAGE));
        let conditions: &[Condition] = if self.errors.is_empty() { &healthy } else { &self.errors };
        json!({
            "name": self.listener.name, "attachedRoutes": self.attached_routes,
            "supportedKinds": self.kinds.iter().map(|kind| json!({"group": GROUP, "kind": kind})).collect::<Vec<_>>(),
            "conditions": conditions.iter().map(|one| one.to_value(generation, now)).collect::<Vec<_>>(),
        })
    }

    /// Whether an HTTPRoute in this namespace may attach.
    pub(super) fn allows_routes_from(&self, namespace: &str) -> bool {
        self.kinds.contains(&"HTTPRoute")
            && self.namespaces.as_ref().is_none_or(|all| all.iter().any(|one| one == namespace))
    }
}

fn is_source(source: &Reference, kind: &str, namespace: &str) -> bool {
    source.group.as_deref() == Some(GROUP)
        && source.kind.as_deref() == Some(kind)
        && source.namespace.as_deref() == Some(namespace)
}

/// A target without a name stands for all objects of its kind.
fn is_target(target: &Reference, kind: &str, name: &str) -> bool {
    target.kind.as_deref() == Some(kind) && (target.name.is_empty() || target.name == name)
}

fn conflicts(one: &Listener, other: &Listener) -> bool {
    one.port == other.port && one.protocol == other.protocol && one.hostname == other.hostname
}

fn rejected(reason: &'static str, message: String) -> Result<Vec<Certificate>, Vec<Condition>> {
    Err(vec![Condition::new("Accepted", false, reason, message)])
}
