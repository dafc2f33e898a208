//! The IPAddress of a cluster IP, and the ServiceCIDR `kubernetes` of the range.
//!
//! Source: `pkg/registry/core/service/ipallocator`,
//! `pkg/controlplane/controller/defaultservicecidr`. **Simplified:** both are written in the
//! transaction of a Service, the range with that of the Service `kubernetes`.

use std::net::Ipv4Addr;

use ipnet::Ipv4Net;
use podlab_engine::{Seed, SimTime, Stream};
use podlab_etcd::Store;
use podlab_model::core::Service;
use podlab_model::metav1::{Condition, ObjectMeta};
use podlab_model::networking::{
    IPAddress, IPAddressSpec, ParentReference, ServiceCIDR, ServiceCIDRSpec, ServiceCIDRStatus,
};
use podlab_model::{Kind, Meta, Object, time};

use super::allocation::{NETWORK, PREFIX_LENGTH};
use super::stored::Stored;
use super::{registry, storage_key};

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

/// Whether a ServiceCIDR that is not being deleted can give `address` out. Source:
/// `pkg/api/servicecidr`, `PrefixContainsIP`.
pub(super) fn is_in_added_range(address: Ipv4Addr, store: &Store<Stored>) -> bool {
    let keys = storage_key::range(Kind::ServiceCIDR, "");
    let mut ranges = store.iter(&keys).filter_map(|entry| Stored::read_as::<ServiceCIDR>(entry));

    ranges.any(|range| {
        let cidrs = range.spec.iter().flat_map(|spec| spec.cidrs.iter().flatten());
        let mut networks = cidrs.filter_map(|cidr| cidr.parse::<Ipv4Net>().ok());
        !range.metadata.is_terminating()
            && networks.any(|network| network.network() < address && address < network.broadcast())
    })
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
