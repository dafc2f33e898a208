//! The IPAddress of a cluster IP, and the ServiceCIDR `kubernetes` of the range.
//!
//! Source: `pkg/registry/core/service/ipallocator`,
//! `pkg/controlplane/controller/defaultservicecidr`. **Simplified:** both are written in the
//! transaction of a Service, the range with that of the Service `kubernetes`.

use podlab_engine::{Seed, SimTime, Stream};
use podlab_model::core::Service;
use podlab_model::metav1::{Condition, ObjectMeta};
use podlab_model::networking::{
    IPAddress, IPAddressSpec, ParentReference, ServiceCIDR, ServiceCIDRSpec, ServiceCIDRStatus,
};
use podlab_model::{Meta, Object, time};

use super::allocation::{NETWORK, PREFIX_LENGTH};
use super::registry;

const DEFAULT_RANGE: &str = "kubernetes";
const LABELS: [(&str, &str); 2] = [
    ("ipaddress.kubernetes.io/ip-family", "IPv4"),
    ("ipaddress.kubernetes.io/managed-by", "ipallocator.k8s.io"),
];

/// The objects that record that `service` has been given `address`.
pub(super) fn objects(service: &Service, address: &str, now: SimTime) -> Vec<Object> {
    let namespace = service.metadata.namespace();
    let name = service.metadata.name();

    // Derived, so that a repeated attempt gives the same UIDs.
    let mut random = Seed(service.metadata.revision()).stream(service.metadata.uid());
    let mut metadata = new_metadata(address, now, &mut random);
    for (key, value) in LABELS {
        metadata.labels.get_or_insert_default().insert(key.into(), value.into());
    }

    let parent_ref = ParentReference {
        group: None,
        resource: "services".into(),
        namespace: Some(namespace.into()),
        name: name.into(),
    };
    let mut objects = vec![IPAddress { metadata, spec: IPAddressSpec { parent_ref } }.into()];

    if (namespace, name) == ("default", "kubernetes") {
        let metadata = new_metadata(DEFAULT_RANGE, now, &mut random);
        objects.push(default_range(metadata, now).into());
    }
    objects
}

fn new_metadata(name: &str, now: SimTime, random: &mut Stream) -> ObjectMeta {
    let mut metadata = ObjectMeta { name: Some(name.into()), ..ObjectMeta::default() };
    registry::fill_for_create(&mut metadata, now, random);
    metadata
}

fn default_range(metadata: ObjectMeta, now: SimTime) -> ServiceCIDR {
    let ready = Condition {
        type_: "Ready".into(),
        status: "True".into(),
        reason: String::new(),
        message: "Kubernetes default Service CIDR is ready".into(),
        last_transition_time: time::time(now),
        observed_generation: None,
    };
    ServiceCIDR {
        metadata,
        spec: Some(ServiceCIDRSpec { cidrs: Some(vec![format!("{NETWORK}/{PREFIX_LENGTH}")]) }),
        status: Some(ServiceCIDRStatus { conditions: Some(vec![ready]) }),
    }
}
