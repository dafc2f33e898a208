//! Quota evaluators: the resource usage of an object. The quota controller uses them too.
//!
//! Source:
//! `pkg/quota/v1/evaluator/core/{pods,services,persistent_volume_claims}.go`,
//! `apiserver/pkg/quota/v1/generic`.

use std::collections::BTreeMap;

use podlab_model::core::{PersistentVolumeClaim, Service};
use podlab_model::resize::resized;
use podlab_model::{Kind, Object, Pod, Quantity};

use crate::pod_totals;
use crate::registry::ServiceSpecExt;

/// Quantities by quota resource name.
pub type Usage = BTreeMap<String, Quantity>;

/// Kinds counted under their bare plural (`pods`) as well as under `count/…`.
const LEGACY_COUNT_KINDS: [Kind; 7] = [
    Kind::Pod,
    Kind::Service,
    Kind::Secret,
    Kind::ConfigMap,
    Kind::PersistentVolumeClaim,
    Kind::ReplicationController,
    Kind::ResourceQuota,
];

/// What an object counts for, under every name by which a quota can limit it.
#[must_use]
pub fn usage_of(object: &Object) -> Usage {
    let mut usage = Usage::new();
    let kind = object.kind();
    usage.insert(format!("count/{}", kind.group_resource()), Quantity::from_value(1));

    if let Object::Pod(pod) = object {
        pod_usage(pod, &mut usage);
        return usage;
    }

    if LEGACY_COUNT_KINDS.contains(&kind) {
        usage.insert(kind.plural().into(), Quantity::from_value(1));
    }
    match object {
        Object::Service(service) => service_usage(service, &mut usage),
        Object::PersistentVolumeClaim(claim) => claim_usage(claim, &mut usage),
        _ => {}
    }
    usage
}

/// A terminal Pod counts only towards `count/pods`.
fn pod_usage(pod: &Pod, usage: &mut Usage) {
    if pod.is_terminal() {
        return;
    }
    usage.insert("pods".into(), Quantity::from_value(1));

    let resized = resized(pod);
    let spec = resized.as_ref().unwrap_or(&pod.spec);

    // A quota may name a built-in request with or without `requests.`, an extended one only with
    // it.
    for (resource, amount) in pod_totals::requests(spec) {
        if matches!(resource.as_str(), "cpu" | "memory" | "ephemeral-storage")
            || resource.starts_with("hugepages-")
        {
            usage.insert(resource.clone(), amount);
        }
        usage.insert(format!("requests.{resource}"), amount);
    }

    // Other resources cannot be overcommitted, so a quota knows only their requests.
    for (resource, amount) in pod_totals::limits(spec) {
        if matches!(resource.as_str(), "cpu" | "memory" | "ephemeral-storage") {
            usage.insert(format!("limits.{resource}"), amount);
        }
    }
}

fn service_usage(service: &Service, usage: &mut Usage) {
    let Some(spec) = &service.spec else { return };
    let balancers = i64::from(spec.kind() == "LoadBalancer");
    usage.insert("services.loadbalancers".into(), Quantity::from_value(balancers));

    // A load balancer that gets no node ports allocated may still name some.
    let ports = spec.ports.iter().flatten();
    let node_ports = ports
        .filter(|port| spec.needs_node_ports() || port.node_port.is_some_and(|number| number != 0))
        .count() as i64;
    usage.insert("services.nodeports".into(), Quantity::from_value(node_ports));
}

fn claim_usage(claim: &PersistentVolumeClaim, usage: &mut Usage) {
    let Some(spec) = &claim.spec else { return };
    let requests = spec.resources.as_ref().and_then(|resources| resources.requests.as_ref());
    let storage = requests.and_then(|all| Quantity::try_from(all.get("storage")?).ok());
    if let Some(storage) = storage {
        usage.insert("requests.storage".into(), storage);
    }

    // A quota can also limit each StorageClass by itself.
    if let Some(class) = spec.storage_class_name.as_deref().filter(|class| !class.is_empty()) {
        let prefix = format!("{class}.storageclass.storage.k8s.io");
        usage.insert(format!("{prefix}/persistentvolumeclaims"), Quantity::from_value(1));
        if let Some(storage) = storage {
            usage.insert(format!("{prefix}/requests.storage"), storage);
        }
    }
}
