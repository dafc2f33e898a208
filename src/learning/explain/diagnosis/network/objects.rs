//! What several examiners of the network look up, and how they join their verdicts.

use std::sync::Arc;

use podlab_cluster::Cluster;
use podlab_machine::kernel::Sandbox;
use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::core::{Service, ServicePort};
use podlab_model::metav1::IntOrString;
use podlab_model::selector::Labels;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Selector, custom_kind, well_known};

use crate::diagnosis::lookup::{in_namespace, read};
use crate::inspect::sandboxes_of;

/// Labels that Kubernetes adds, and that change with the Pod, its rollout or its node.
const GENERATED_LABELS: [&str; 9] = [
    well_known::POD_TEMPLATE_HASH_LABEL,
    well_known::STATEFUL_SET_POD_NAME_LABEL,
    well_known::JOB_CONTROLLER_UID_LABEL,
    well_known::LEGACY_JOB_CONTROLLER_UID_LABEL,
    "controller-revision-hash",
    "pod-template-generation",
    "apps.kubernetes.io/pod-index",
    "topology.kubernetes.io/zone",
    "topology.kubernetes.io/region",
];

pub(super) fn sandbox_key(sandbox: &Sandbox) -> ObjectKey {
    ObjectKey::new(Kind::Pod, &*sandbox.config.namespace, &*sandbox.config.name)
}

pub(super) fn service_key(service: &Service) -> ObjectKey {
    ObjectKey::new(Kind::Service, service.metadata.namespace(), service.metadata.name())
}

/// The sandbox of a Pod, if it has its network.
pub(super) fn sandbox_of<'c>(
    cluster: &'c Cluster,
    pod: &Pod,
    key: &'c ObjectKey,
) -> Option<&'c Sandbox> {
    sandboxes_of(&cluster.node(pod.node_name())?.machine, key).find(|sandbox| sandbox.is_ready)
}

/// The Pods that a selector matches, without those that have ended.
pub(super) fn pods_matching(
    cluster: &Cluster,
    namespace: &str,
    selector: &Selector,
) -> Vec<Arc<Pod>> {
    let mut pods = in_namespace::<Pod>(cluster, namespace);
    pods.retain(|pod| !pod.is_terminal() && selector.matches(pod.metadata.label_map()));
    pods
}

/// `None` for a Service whose endpoints are somebody else's business.
pub(super) fn selector_of(service: &Service) -> Option<&Labels> {
    service.spec.as_ref()?.selector.as_ref().filter(|labels| !labels.is_empty())
}

pub(super) fn selected_pods(cluster: &Cluster, service: &Service) -> Vec<Arc<Pod>> {
    let Some(labels) = selector_of(service) else { return Vec::new() };
    pods_matching(cluster, service.metadata.namespace(), &Selector::from_labels(labels))
}

/// Whether a selected Pod belongs among the ready endpoints.
/// Source: `k8s.io/endpointslice`, `podToEndpoint`.
pub(super) fn gets_requests(service: &Service, pod: &Pod) -> bool {
    let takes_any = service.spec.as_ref().and_then(|spec| spec.publish_not_ready_addresses);
    let is_ready = pod.is_ready() && !pod.metadata.is_terminating();
    !pod.ip().is_empty() && (is_ready || takes_any == Some(true))
}

pub(super) fn ports_of(service: &Service) -> &[ServicePort] {
    service.spec.as_ref().and_then(|spec| spec.ports.as_deref()).unwrap_or_default()
}

pub(super) fn protocol_of(port: &ServicePort) -> &str {
    port.protocol.as_deref().unwrap_or("TCP")
}

pub(super) fn is_headless(service: &Service) -> bool {
    service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()) == Some("None")
}

/// `80`, `http=80` or `dns=53/UDP`.
pub(super) fn port_text(port: &ServicePort) -> String {
    let name = port.name.as_ref().map(|name| format!("{name}=")).unwrap_or_default();
    match protocol_of(port) {
        "TCP" => format!("{name}{}", port.port),
        protocol => format!("{name}{}/{protocol}", port.port),
    }
}

/// The ports that a Pod's containers declare, sidecars included.
pub(super) fn declared_ports(
    pod: &Pod,
) -> impl Iterator<Item = &podlab_model::core::ContainerPort> {
    let containers = pod.spec.containers.iter().chain(pod.spec.init_containers.iter().flatten());
    containers.flat_map(|container| container.ports.iter().flatten())
}

/// The number of a Service's target port in a Pod; `None` if the Pod has no port of that name.
pub(super) fn target_in(pod: &Pod, port: &ServicePort) -> Option<u16> {
    let number = match &port.target_port {
        None => port.port,
        Some(IntOrString::Int(number)) => *number,
        Some(IntOrString::String(name)) => {
            let found = declared_ports(pod).find(|own| own.name.as_ref() == Some(name));
            found?.container_port
        }
    };
    u16::try_from(number).ok()
}

/// The labels that somebody gave a Pod.
pub(super) fn own_labels(pod: &Pod) -> Labels {
    let mut labels = pod.metadata.label_map().clone();
    labels.retain(|key, _| !GENERATED_LABELS.contains(&key.as_str()));
    labels
}

/// The kind of a CustomResourceDefinition, such as `gateways.gateway.networking.k8s.io`.
pub(super) fn custom_kind(cluster: &Cluster, definition: &str) -> Option<Kind> {
    let definition = read::<CustomResourceDefinition>(cluster, "", definition)?;
    custom_kind::kinds_of(&definition).first().copied()
}

/// ` -n shop`, or nothing in `default`.
pub(super) fn namespace_flag(namespace: &str) -> String {
    if namespace == "default" { String::new() } else { format!(" -n {namespace}") }
}
