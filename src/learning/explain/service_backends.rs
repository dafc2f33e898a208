//! Which Pods a Service selects, on which ports they listen, and why requests do not arrive.

use std::collections::BTreeMap;

use podlab_cluster::Cluster;
use podlab_machine::kernel::Sandbox;
use podlab_model::core::{Service, ServicePort};
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta, Object, ObjectKey, Pod, Resource};

use crate::inspect::sandboxes_of;

/// A Service and the Pods that it selects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceBackends {
    /// Empty when it has no selector.
    pub selector: Vec<(String, String)>,
    /// Such as `http 80 -> 8080`.
    pub ports: Vec<String>,
    /// The selected Pods.
    pub pods: Vec<Backend>,
    /// Without a selected Pod: one that has the key of the selector with another value, and that
    /// label.
    pub nearest: Option<(ObjectKey, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backend {
    pub pod: ObjectKey,
    pub node: String,
    pub ip: String,
    /// Whether it is in the endpoints of the Service.
    pub is_ready: bool,
    /// The state of the target port, for each port of the Service.
    pub ports: Vec<PortState>,
}

/// The state of a target port in a Pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PortState {
    Listening(u16),
    /// No process listens on it; these other ports are open.
    NotListening(u16, Vec<u16>),
    /// A process listens on it, but only on 127.0.0.1.
    LoopbackOnly(u16),
    UnknownPortName(String),
}

impl Backend {
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        self.is_ready && self.ports.iter().all(|port| matches!(port, PortState::Listening(_)))
    }
}

impl ServiceBackends {
    /// Whether requests to the Service can arrive. A Service without a selector counts as healthy.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        self.selector.is_empty()
            || self.pods.iter().any(|one| one.is_ready) && self.pods.iter().all(Backend::is_healthy)
    }
}

/// Finds the backends of a Service; `pods` are all Pods of the cluster.
#[must_use]
pub fn service_backends(cluster: &Cluster, service: &Service, pods: &[Object]) -> ServiceBackends {
    let spec = service.spec.clone().unwrap_or_default();
    let selector: BTreeMap<String, String> = spec.selector.unwrap_or_default();
    let ports = spec.ports.unwrap_or_default();
    let namespace = service.metadata.namespace();

    let mut pods_in_namespace =
        pods.iter().filter_map(Pod::of).filter(|pod| pod.metadata.namespace() == namespace);
    let selected = pods_in_namespace.clone().filter(|pod| is_selected(pod, &selector));
    let backends: Vec<Backend> = selected.map(|pod| backend(cluster, pod, &ports)).collect();
    let nearest = if backends.is_empty() {
        pods_in_namespace.find_map(|pod| near_miss(pod, &selector))
    } else {
        None
    };

    ServiceBackends {
        selector: selector.into_iter().collect(),
        ports: ports.iter().map(port_text).collect(),
        pods: backends,
        nearest,
    }
}

/// An empty selector selects nothing, and a Pod that has ended is never an endpoint.
fn is_selected(pod: &Pod, selector: &BTreeMap<String, String>) -> bool {
    !selector.is_empty()
        && !pod.is_terminal()
        && selector.iter().all(|(key, value)| pod.metadata.label(key) == Some(value))
}

/// A label of the Pod that has a key of the selector with another value.
fn near_miss(pod: &Pod, selector: &BTreeMap<String, String>) -> Option<(ObjectKey, String)> {
    let other = selector.iter().find_map(|(key, value)| {
        let own = pod.metadata.label(key).filter(|own| own != value)?;
        Some(format!("{key}={own}"))
    })?;
    Some((key_of(pod), other))
}

fn key_of(pod: &Pod) -> ObjectKey {
    ObjectKey::new(Kind::Pod, pod.metadata.namespace(), pod.metadata.name())
}

fn port_text(port: &ServicePort) -> String {
    let name = port.name.as_ref().map_or_else(String::new, |name| format!("{name} "));
    let target = match &port.target_port {
        Some(IntOrString::Int(number)) => number.to_string(),
        Some(IntOrString::String(name)) => name.clone(),
        None => port.port.to_string(),
    };
    let node_port =
        port.node_port.map_or_else(String::new, |number| format!(" (node port {number})"));
    format!("{name}{} -> {target}{node_port}", port.port)
}

fn backend(cluster: &Cluster, pod: &Pod, ports: &[ServicePort]) -> Backend {
    let key = key_of(pod);
    let node = cluster.node(pod.node_name());
    let sandbox = node.and_then(|node| sandboxes_of(&node.machine, &key).find(|one| one.is_ready));

    Backend {
        pod: key.clone(),
        node: pod.node_name().to_owned(),
        ip: pod.ip().to_owned(),
        is_ready: pod.is_ready() && !pod.metadata.is_terminating(),
        ports: ports.iter().map(|port| port_state(pod, port, sandbox)).collect(),
    }
}

fn port_state(pod: &Pod, port: &ServicePort, sandbox: Option<&Sandbox>) -> PortState {
    // A named target port is looked up in each Pod; without one, it is the port itself.
    let number = match &port.target_port {
        Some(IntOrString::String(name)) => {
            let mut declared =
                pod.spec.containers.iter().flat_map(|container| container.ports.iter().flatten());
            match declared.find(|port| port.name.as_ref() == Some(name)) {
                Some(port) => port.container_port,
                None => return PortState::UnknownPortName(name.clone()),
            }
        }
        Some(IntOrString::Int(number)) => *number,
        None => port.port,
    };
    let number = u16::try_from(number).unwrap_or(0);

    let Some(sandbox) = sandbox else { return PortState::NotListening(number, Vec::new()) };
    if sandbox.listens_externally(number) {
        return PortState::Listening(number);
    }
    if sandbox.listeners.contains_key(&number) {
        return PortState::LoopbackOnly(number);
    }
    PortState::NotListening(number, sandbox.listeners.keys().copied().collect())
}
