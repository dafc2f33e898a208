//! Converts a Pod to an endpoint of a Service, with the ports under which it is reached.
//!
//! Models `staging/src/k8s.io/endpointslice/utils.go`.

use podlab_model::core::{Node, ObjectReference, Service, ServicePort};
use podlab_model::discovery::{
    Endpoint, EndpointConditions, EndpointHints, EndpointPort, ForNode, ForZone,
};
use podlab_model::metav1::IntOrString;
use podlab_model::resources::is_sidecar;
use podlab_model::{Meta, Pod, well_known};

use crate::selected_pods::PodChange;

pub(super) const ZONE: &str = well_known::ZONE_LABEL;

/// Whether the Pod can be an endpoint: it has an address and has not terminated. A Pod that is
/// being deleted can be one.
#[must_use]
pub(crate) fn is_eligible(pod: &Pod) -> bool {
    !pod.is_terminal() && !pod.ip().is_empty()
}

#[must_use]
pub(crate) fn endpoint(pod: &Pod, node: Option<&Node>, service: &Service) -> Endpoint {
    let serving = pod.is_ready();
    let terminating = pod.metadata.is_terminating();
    let name = Some(pod.node_name()).filter(|name| !name.is_empty()).map(str::to_owned);
    let zone = node.and_then(|node| node.metadata.label(ZONE));
    let zone = zone.filter(|zone| !zone.is_empty()).map(str::to_owned);

    // A terminating Pod is never ready, but may still be serving. kube-proxy falls back to such
    // endpoints when a Service has no ready one.
    let is_ready = publishes_not_ready(service) || (serving && !terminating);

    Endpoint {
        addresses: vec![pod.ip().to_owned()],
        conditions: Some(EndpointConditions {
            ready: Some(is_ready),
            serving: Some(serving),
            terminating: Some(terminating),
        }),
        target_ref: Some(ObjectReference {
            kind: Some("Pod".to_owned()),
            namespace: pod.metadata.common().namespace.clone(),
            name: Some(pod.metadata.name().to_owned()),
            uid: Some(pod.metadata.uid().to_owned()),
            ..ObjectReference::default()
        }),
        hints: hints(service, name.as_deref(), zone.as_deref()).filter(|_| is_ready),
        node_name: name,
        zone,
        hostname: hostname(pod, service),
        ..Endpoint::default()
    }
}

/// The zones or nodes whose clients should use the endpoint, by `trafficDistribution`.
/// Source: `staging/src/k8s.io/endpointslice/trafficdist/trafficdist.go`.
fn hints(service: &Service, node: Option<&str>, zone: Option<&str>) -> Option<EndpointHints> {
    let preference = service.spec.as_ref()?.traffic_distribution.as_deref()?;
    let for_zones = zone.map(|zone| vec![ForZone { name: zone.to_owned() }]);
    match preference {
        "PreferSameZone" | "PreferClose" => for_zones
            .map(|zones| EndpointHints { for_zones: Some(zones), ..EndpointHints::default() }),
        "PreferSameNode" => {
            let for_nodes = node.map(|node| vec![ForNode { name: node.to_owned() }])?;
            Some(EndpointHints { for_zones, for_nodes: Some(for_nodes) })
        }
        _ => None,
    }
}

/// Whether all Pods count as ready.
#[must_use]
pub(crate) fn publishes_not_ready(service: &Service) -> bool {
    service.spec.as_ref().is_some_and(|spec| spec.publish_not_ready_addresses == Some(true))
}

/// The host name of a Pod whose subdomain is this Service.
fn hostname(pod: &Pod, service: &Service) -> Option<String> {
    let hostname = pod.spec.hostname.clone().filter(|name| !name.is_empty())?;
    (pod.spec.subdomain.as_deref() == Some(service.metadata.name())).then_some(hostname)
}

/// The ports of the Service for this Pod. A named target port can have another number in every Pod;
/// ports that the Pod does not have are left out.
#[must_use]
pub(crate) fn ports(service: &Service, pod: &Pod) -> Vec<EndpointPort> {
    let ports = service.spec.as_ref().and_then(|spec| spec.ports.as_deref()).unwrap_or_default();
    let mut found = Vec::new();
    for port in ports {
        let Some(number) = target(port, pod) else { continue };
        found.push(EndpointPort {
            name: Some(port.name.clone().unwrap_or_default()),
            protocol: Some(protocol(port.protocol.as_deref()).to_owned()),
            port: Some(number),
            app_protocol: port.app_protocol.clone(),
        });
    }
    found
}

/// Source: `pkg/api/v1/pod`, `FindPort`.
fn target(port: &ServicePort, pod: &Pod) -> Option<i32> {
    match &port.target_port {
        None => Some(port.port),
        Some(IntOrString::Int(number)) if *number > 0 => Some(*number),
        Some(IntOrString::Int(_)) => Some(port.port),
        Some(IntOrString::String(name)) => {
            // Sidecars keep running, so their ports count too.
            let sidecars =
                pod.spec.init_containers.iter().flatten().filter(|init| is_sidecar(init));
            let containers = pod.spec.containers.iter().chain(sidecars);
            let mut declared = containers.flat_map(|container| container.ports.iter().flatten());

            let wanted = protocol(port.protocol.as_deref());
            let found = declared.find(|declared| {
                declared.name.as_ref() == Some(name)
                    && protocol(declared.protocol.as_deref()) == wanted
            })?;
            Some(found.container_port)
        }
    }
}

fn protocol(name: Option<&str>) -> &str {
    name.unwrap_or("TCP")
}

/// Whether a change of the Pod can change its endpoint. Source: `endpointslice/util`,
/// `podEndpointsChanged`.
#[must_use]
pub(crate) fn differs(old: &Pod, new: &Pod) -> bool {
    old.metadata.is_terminating() != new.metadata.is_terminating()
        || old.ip() != new.ip()
        || old.status.pod_ips().ne(new.status.pod_ips())
        || old.is_ready() != new.is_ready()
        || old.is_terminal() != new.is_terminal()
        || old.node_name() != new.node_name()
        || old.spec.hostname != new.spec.hostname
        || old.spec.subdomain != new.spec.subdomain
}

/// Whether an endpoint appears, disappears or may change.
pub(crate) fn is_affected(change: &PodChange) -> bool {
    match [&change.old, &change.new].map(|side| side.as_deref().filter(|pod| is_eligible(pod))) {
        [None, None] => false,
        [Some(old), Some(new)] => !old.metadata.has_same_uid(&new.metadata) || differs(old, new),
        _ => true,
    }
}
