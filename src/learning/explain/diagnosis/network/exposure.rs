//! How a Service is reached from outside: the address of a LoadBalancer, and traffic policies.

use podlab_cluster::Cluster;
use podlab_engine::SortedSet;
use podlab_model::core::Service;
use podlab_model::{Meta, ObjectKey};

use super::controller::METAL_LB;
use super::objects::{custom_kind, service_key};
use super::service::endpoints_of;
use crate::diagnosis::lookup::warnings;
use crate::diagnosis::message::findings;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Message, Remedy};

findings! {
    enum Finding {
        "load-balancer-nobody" => Nobody { service: ObjectKey },
        "load-balancer-pending" => Pending { service: ObjectKey },
        "load-balancer-use-node-port" => UseNodePort {},
        "load-balancer-class" => Class { service: ObjectKey, class: String },
        "load-balancer-no-class" => NoClass {},
        "load-balancer-no-pool" => NoPool { service: ObjectKey },
        "load-balancer-add-pool" => AddPool {},
        "load-balancer-taken" => Taken { service: ObjectKey, address: String, ranges: Vec<String> },
        "load-balancer-any-address" => AnyAddress {},
        "load-balancer-exhausted" => Exhausted { service: ObjectKey, ranges: Vec<String> },
        "traffic-policy-local-note" => LocalNote { field: &'static str, nodes: Vec<String> },
    }
}

/// Source: MetalLB's documentation, "Requesting specific IPs".
const ADDRESS_ANNOTATIONS: [&str; 2] =
    ["metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs"];

/// For a LoadBalancer Service whose address is still `<pending>`.
pub(super) fn missing_address(cluster: &Cluster, service: &Service) -> Option<Verdict> {
    let spec =
        service.spec.as_ref().filter(|spec| spec.type_.as_deref() == Some("LoadBalancer"))?;
    let status = service.status.as_ref().and_then(|status| status.load_balancer.as_ref());
    if status.and_then(|status| status.ingress.as_ref()).is_some_and(|all| !all.is_empty()) {
        return None;
    }

    let key = service_key(service);
    if let Some(class) = spec.load_balancer_class.clone() {
        let field = Field::new(&key, "/spec/loadBalancerClass");
        let verdict = Verdict::unwell(Finding::Class { service: key, class }).at_field(field);
        return Some(verdict.remedy(Remedy::advice(Finding::NoClass {})));
    }

    let pending = Finding::Pending { service: key.clone() };
    if METAL_LB.workload(cluster).is_none() {
        let field = Field::new(&key, "/spec/type");
        let remedy = Remedy::set(Finding::UseNodePort {}, cluster, &field, "NodePort".into());
        return Some(
            Verdict::unwell(Finding::Nobody { service: key }).at_field(field).remedy(remedy),
        );
    }
    if let Some(absent) = METAL_LB.absence(cluster) {
        return Some(Verdict::unwell(pending).followed_by(key, absent));
    }

    let ranges = pool_ranges(cluster);
    if ranges.is_empty() {
        let verdict = Verdict::unwell(Finding::NoPool { service: key });
        return Some(verdict.remedy(Remedy::advice(Finding::AddPool {})));
    }

    let events = warnings(cluster, &cluster.object(&key)?);
    if !events.iter().any(|event| event.reason.as_deref() == Some("AllocationFailed")) {
        return Some(Verdict::progressing(pending));
    }
    let Some((field, address)) = requested_address(service) else {
        let verdict = Verdict::unwell(Finding::Exhausted { service: key, ranges });
        return Some(verdict.remedy(Remedy::advice(Finding::AddPool {})));
    };
    let remedy = Remedy::remove(Finding::AnyAddress {}, cluster, &field);
    let finding = Finding::Taken { service: key, address, ranges };
    Some(Verdict::unwell(finding).at_field(field).remedy(remedy))
}

fn pool_ranges(cluster: &Cluster) -> Vec<String> {
    let kind = custom_kind(cluster, "ipaddresspools.metallb.io");
    let mut ranges = Vec::new();
    for pool in kind.map(|kind| cluster.objects(kind)).unwrap_or_default() {
        let spec = pool.to_value()["spec"].take();
        let own = spec["addresses"].as_array().filter(|_| spec["autoAssign"] != false);
        ranges.extend(own.into_iter().flatten().filter_map(|it| it.as_str()).map(str::to_owned));
    }
    ranges
}

fn requested_address(service: &Service) -> Option<(Field, String)> {
    let key = service_key(service);
    let annotated = ADDRESS_ANNOTATIONS.into_iter().find_map(|name| {
        let address = service.metadata.annotation(name)?.to_owned();
        Some((Field::new(&key, "/metadata/annotations").child(name), address))
    });
    let address = service.spec.as_ref()?.load_balancer_ip.clone();
    annotated.or_else(|| Some((Field::new(&key, "/spec/loadBalancerIP"), address?)))
}

/// Names the workers at which a traffic policy of `Local` drops requests.
pub(super) fn local_policy_note(cluster: &Cluster, service: &Service) -> Option<Message> {
    let spec = service.spec.as_ref()?;
    let policies = [
        ("internalTrafficPolicy", &spec.internal_traffic_policy),
        ("externalTrafficPolicy", &spec.external_traffic_policy),
    ];
    let (field, _) = policies.into_iter().find(|(_, policy)| policy.as_deref() == Some("Local"))?;

    let endpoints = endpoints_of(cluster, &service_key(service));
    let served: SortedSet<&str> =
        endpoints.iter().filter(|it| it.is_ready).map(|it| &*it.node).collect();
    let names = cluster.nodes().iter().map(|node| &*node.name);
    let nodes: Vec<String> =
        names.filter(|name| !served.contains(name)).map(str::to_owned).collect();
    (!nodes.is_empty()).then(|| Finding::LocalNote { field, nodes }.into())
}
