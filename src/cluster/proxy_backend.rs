//! The Pod that answers at the `proxy` subresource of a Pod or a Service.
//!
//! Source: `pkg/registry/core/{pod,service}`, `ResourceLocation`.

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::endpoints::path::ResourcePath;
use podlab_apiserver::{Credentials, Reason, Status};
use podlab_model::core::{ContainerPort, Service, ServicePort};
use podlab_model::metav1::IntOrString;
use podlab_model::resources::is_sidecar;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Selector};

use crate::nodes::kubelet_port::KUBELET_PORT;
use crate::state::Cluster;

/// The Pod and port that a request goes to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backend {
    pub namespace: String,
    pub pod: String,
    address: String,
    pub port: u16,
}

impl Backend {
    /// The server's error if it cannot connect.
    #[must_use]
    pub fn refused(&self) -> Box<Status> {
        let Self { address, port, .. } = self;
        let why = format!("dial tcp {address}:{port}: connect: connection refused");
        unavailable(&format!("error trying to reach service: {why}"))
    }
}

/// # Errors
/// 401 and 403.
pub fn authorize(
    cluster: &Cluster,
    credentials: &Credentials,
    method: &str,
    target: &ResourcePath,
) -> Result<(), Box<Status>> {
    // As upstream, roles name the whole `scheme:name:port`.
    let verb = verb_for_method(method);
    let attributes =
        Attributes::resource(&credentials.user, verb, "", &target.resource, &target.name)
            .in_namespace(&target.namespace);
    let attributes = Attributes { subresource: "proxy", ..attributes };
    cluster.authorize(credentials, &attributes).unwrap_or(Ok(()))
}

fn verb_for_method(method: &str) -> &'static str {
    match method {
        "POST" => "create",
        "PUT" => "update",
        "PATCH" => "patch",
        "DELETE" => "delete",
        _ => "get",
    }
}

/// `[scheme:]name[:port]`.
#[must_use]
pub(crate) fn split_name_and_port(name: &str) -> (&str, &str) {
    match name.split(':').collect::<Vec<_>>()[..] {
        [_, name, port] => (name, port),
        [name, port] => (name, port),
        _ => (name, ""),
    }
}

/// The node that `[scheme:]name[:port]` names in a path of `nodes/proxy`.
///
/// # Errors
/// 501 for another port than the kubelet's.
pub fn node_of_kubelet(target: &str) -> Result<&str, Box<Status>> {
    let (name, port) = split_name_and_port(target);
    if port.is_empty() || port.parse() == Ok(KUBELET_PORT) {
        return Ok(name);
    }

    let message = format!("podlab: the proxy to port {port} of a node is not modelled");
    Err(Box::new(Status::new(501, Reason::Unknown, message)))
}

/// # Errors
/// 404 if the object does not exist; 503 if it has no Pod to answer.
pub fn resolve(cluster: &Cluster, target: &ResourcePath) -> Result<Backend, Box<Status>> {
    let (name, port) = split_name_and_port(&target.name);
    let kind = if target.resource == "pods" { Kind::Pod } else { Kind::Service };
    let object = cluster.object(&ObjectKey::new(kind, target.namespace.as_str(), name));
    let object = object.ok_or_else(|| Box::new(Status::not_found(kind, name)))?;

    if let Some(pod) = object.get::<Pod>() {
        return backend_of_pod(pod, port);
    }
    match object.get::<Service>() {
        Some(service) => backend_of_service(cluster, service, port),
        None => Err(Box::new(Status::not_found(kind, name))),
    }
}

/// Without a port, the first one that the Pod declares, or else 80.
fn backend_of_pod(pod: &Pod, port: &str) -> Result<Backend, Box<Status>> {
    let number = if port.is_empty() {
        let first = container_ports(pod).next();
        first.and_then(|port| u16::try_from(port.container_port).ok()).unwrap_or(80)
    } else {
        port.parse().map_err(|_| Box::new(Status::bad_request(format!("invalid port {port:?}"))))?
    };
    pod_backend(pod, number).ok_or_else(|| unavailable("address not allowed"))
}

/// The first ready Pod of the Service. `port` is the name or number of one of its ports.
fn backend_of_service(
    cluster: &Cluster,
    service: &Service,
    port: &str,
) -> Result<Backend, Box<Status>> {
    let name = service.metadata.name();
    let spec = service.spec.as_ref();
    let ports: Vec<&ServicePort> =
        spec.and_then(|spec| spec.ports.as_ref()).into_iter().flatten().collect();

    let chosen = match (&ports[..], port) {
        ([only], "") => Some(*only),
        _ => ports.iter().copied().find(|candidate| {
            candidate.name.as_deref() == Some(port) || candidate.port.to_string() == port
        }),
    };
    let chosen = chosen.ok_or_else(|| {
        unavailable(&format!("no service port {port:?} found for service {name:?}"))
    })?;

    let selector = spec.and_then(|spec| spec.selector.as_ref()).map(Selector::from_labels);
    let pods = cluster.all::<Pod>();
    let mut ready_pods = pods.iter().filter(|pod| {
        pod.metadata.namespace() == service.metadata.namespace()
            && pod.is_ready()
            && selector.as_ref().is_some_and(|selector| selector.matches(pod.metadata.label_map()))
    });
    let found = ready_pods.find_map(|pod| pod_backend(pod, resolve_target_port(chosen, pod)?));
    found.ok_or_else(|| unavailable(&format!("no endpoints available for service {name:?}")))
}

fn container_ports(pod: &Pod) -> impl Iterator<Item = &ContainerPort> {
    let sidecars = pod.spec.init_containers.iter().flatten().filter(|one| is_sidecar(one));
    pod.spec
        .containers
        .iter()
        .chain(sidecars)
        .flat_map(|container| container.ports.iter().flatten())
}

/// `None` until the Pod has an address.
fn pod_backend(pod: &Pod, port: u16) -> Option<Backend> {
    let address = pod.status.expanded().pod_ip.clone()?;
    Some(Backend {
        namespace: pod.metadata.namespace().to_owned(),
        pod: pod.metadata.name().to_owned(),
        address,
        port,
    })
}

/// Resolves a Service port's `targetPort` on `pod`.
fn resolve_target_port(port: &ServicePort, pod: &Pod) -> Option<u16> {
    let number = match &port.target_port {
        Some(IntOrString::String(name)) => {
            container_ports(pod).find(|port| port.name.as_ref() == Some(name))?.container_port
        }
        Some(IntOrString::Int(number)) => *number,
        None => port.port,
    };
    u16::try_from(number).ok()
}

/// Source: `errors.NewServiceUnavailable`.
fn unavailable(why: &str) -> Box<Status> {
    Box::new(Status::new(503, Reason::ServiceUnavailable, why))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_may_have_a_scheme_and_a_port() {
        assert_eq!(split_name_and_port("web"), ("web", ""));
        assert_eq!(split_name_and_port("web:80"), ("web", "80"));
        assert_eq!(split_name_and_port("http:web:"), ("web", ""));
        assert_eq!(split_name_and_port("http:web:http"), ("web", "http"));
    }
}
