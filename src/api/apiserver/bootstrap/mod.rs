//! The bootstrap objects of a new cluster: namespaces, priority classes, the Service `kubernetes`
//! with its endpoints, roles and bindings. The cluster creates them through the ordinary pipeline.
//!
//! Source:
//! `pkg/controlplane/controller/{systemnamespaces,kubernetesservice}`,
//! `pkg/registry/scheduling/rest/storage_scheduling.go`.

mod policy;

use std::net::IpAddr;

use podlab_model::core::{
    EndpointAddress, EndpointPort, EndpointSubset, Endpoints, Namespace, Service, ServicePort,
    ServiceSpec,
};
use podlab_model::discovery::{self, EndpointConditions, EndpointSlice};
use podlab_model::metav1::{IntOrString, ObjectMeta};
use podlab_model::scheduling::PriorityClass;
use podlab_model::{Object, well_known};

use super::registry;

/// The system namespaces, in creation order.
const NAMESPACES: [&str; 4] = ["kube-system", "kube-public", "kube-node-lease", "default"];
/// The first address of the service range.
const API_ADDRESS: &str = "10.96.0.1";
const API_PORT: i32 = 443;
/// Where kube-apiserver listens. Source: `--secure-port`.
const SECURE_PORT: i32 = 6443;

/// The objects in dependency order; `servers` are the kube-apiserver addresses.
#[must_use]
pub fn bootstrap_objects(servers: &[IpAddr]) -> Vec<Object> {
    let mut objects = Vec::new();
    for name in NAMESPACES {
        objects.push(Namespace { metadata: named(name), ..Namespace::default() }.into());
    }
    for (name, value, description) in registry::SYSTEM_CLASSES {
        objects.push(Object::from(PriorityClass {
            metadata: named(name),
            value: Some(value),
            description: Some(description.into()),
            ..PriorityClass::default()
        }));
    }

    objects.push(api_service().into());
    if !servers.is_empty() {
        objects.push(api_endpoints(servers).into());
        objects.push(api_slice(servers).into());
    }

    objects.extend(policy::objects().iter().cloned());
    objects
}

fn named(name: &str) -> ObjectMeta {
    ObjectMeta { name: Some(name.into()), ..ObjectMeta::default() }
}

/// The name of the Service, of its Endpoints and of its slice.
const API_SERVICE_NAME: &str = "kubernetes";

fn api_meta(labels: &[(&str, &str)]) -> ObjectMeta {
    let mut meta = ObjectMeta { namespace: Some("default".into()), ..named(API_SERVICE_NAME) };
    for (key, value) in labels {
        meta.labels.get_or_insert_default().insert((*key).into(), (*value).into());
    }
    meta
}

/// **Not modelled:** removing a server that is down, which upstream does when its 15 s lease
/// expires.
fn api_endpoints(servers: &[IpAddr]) -> Endpoints {
    let addresses = servers
        .iter()
        .map(|ip| EndpointAddress { ip: ip.to_string(), ..EndpointAddress::default() });
    let port = EndpointPort {
        name: Some("https".into()),
        port: SECURE_PORT,
        protocol: Some("TCP".into()),
        ..EndpointPort::default()
    };
    let subset = EndpointSubset {
        addresses: Some(addresses.collect()),
        ports: Some(vec![port]),
        ..EndpointSubset::default()
    };

    // The API server writes its own slice, so the mirroring controller must not make one.
    let metadata = api_meta(&[(well_known::SKIP_MIRROR_LABEL, "true")]);
    Endpoints { metadata, subsets: Some(vec![subset]) }
}

fn api_slice(servers: &[IpAddr]) -> EndpointSlice {
    let endpoints = servers.iter().map(|ip| discovery::Endpoint {
        addresses: vec![ip.to_string()],
        conditions: Some(EndpointConditions { ready: Some(true), ..EndpointConditions::default() }),
        ..discovery::Endpoint::default()
    });
    let port = discovery::EndpointPort {
        name: Some("https".into()),
        port: Some(SECURE_PORT),
        protocol: Some("TCP".into()),
        ..discovery::EndpointPort::default()
    };

    EndpointSlice {
        metadata: api_meta(&[(well_known::SERVICE_NAME_LABEL, API_SERVICE_NAME)]),
        address_type: "IPv4".into(),
        endpoints: Some(endpoints.collect()),
        ports: Some(vec![port]),
    }
}

fn api_service() -> Service {
    let labels = [("component", "apiserver"), ("provider", "kubernetes")];
    let port = ServicePort {
        name: Some("https".into()),
        port: API_PORT,
        protocol: Some("TCP".into()),
        target_port: Some(IntOrString::Int(SECURE_PORT)),
        ..ServicePort::default()
    };
    let spec = ServiceSpec {
        type_: Some("ClusterIP".into()),
        cluster_ip: Some(API_ADDRESS.into()),
        session_affinity: Some("None".into()),
        ports: Some(vec![port]),
        ..ServiceSpec::default()
    };

    Service { metadata: api_meta(&labels), spec: Some(spec), status: None }
}
