//! A Pod that requests more than any node has free, and what has taken the rest.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::{Kind, Meta, ObjectKey, Pod, Quantity};
use podlab_scheduler::PodInfo;
use podlab_scheduler::node_info::NodeInfo;
use podlab_scheduler::plugins::node_resources_fit::shortages;
use serde_json::json;

use super::obstacle::Case;
use super::site::field_of;
use crate::diagnosis::field::Field;
use crate::diagnosis::lookup::{kubectl, owner_of, pod_key};
use crate::diagnosis::message::findings;
use crate::diagnosis::remedy::Loss;
use crate::diagnosis::remedy::Remedy;
use crate::diagnosis::verdict::Verdict;

findings! {
    enum ShortageFinding {
        "pod-requests-too-much" => TooMuch {
            resource: String,
            wanted: String,
            free: String,
            node: Arc<str>,
        },
        "pod-larger-than-nodes" => TooLarge { resource: String, wanted: String, largest: String },
        "pod-resource-not-offered" => NotOffered { resource: String },
        "pod-slots-used-up" => NoSlot { node: Arc<str>, slots: i64 },
        "room-taken-by" => TakenBy {
            owner: ObjectKey,
            pods: usize,
            resource: String,
            amount: String,
        },
        "room-taken-by-priority" => Outranked {
            owner: ObjectKey,
            pods: usize,
            priority: i32,
            own: i32,
        },
        "request-less" => RequestLess { resource: String, amount: String },
        "scale-down-neighbour" => ScaleDown { owner: ObjectKey, replicas: u64 },
        "scale-to-the-nodes" => FewerReplicas { owner: ObjectKey, replicas: u64 },
        "add-a-node" => AddNode {},
        "requests-add-up" => AddUp { containers: Vec<String>, resource: String },
        "use-a-larger-node" => LargerNode { resource: String, wanted: String, is_shared: bool },
    }
}

/// The Pods of one controller on the nodes in question.
struct Tenant<'a> {
    sample: &'a PodInfo,
    pods: usize,
    amount: i64,
}

/// `nodes` are those that only their free resources keep from taking the Pod.
pub(super) fn examine(case: &Case<'_>, nodes: &[&NodeInfo]) -> Option<Verdict> {
    let easiest = nodes.iter().min_by_key(|node| shortages(case.info, node).count())?;
    let resource = shortages(case.info, easiest).next()?.resource;
    let tenant = largest_tenant(case, nodes, resource);
    if resource == "pods" {
        let finding = ShortageFinding::NoSlot {
            node: Arc::clone(&easiest.name),
            slots: easiest.allocatable.pods,
        };
        return Some(crowded(case, Verdict::unwell(finding), tenant, resource));
    }

    let amount = case.info.demand.requests.amount(resource);
    let wanted = text(resource, amount);
    let field = request_field(case, resource);
    let largest = nodes.iter().map(|node| node.allocatable.amount(resource)).max()?;
    if largest == 0 {
        return Some(
            Verdict::unwell(ShortageFinding::NotOffered { resource: resource.to_owned() })
                .at_field(field),
        );
    }

    let short = nodes.iter().filter(|node| node.free(resource) < amount);
    let best = short.rev().max_by_key(|node| node.free(resource))?;
    let mut verdict = Verdict::unwell(if amount > largest {
        ShortageFinding::TooLarge {
            resource: resource.to_owned(),
            wanted,
            largest: text(resource, largest),
        }
    } else {
        let free = text(resource, best.free(resource).max(0));
        ShortageFinding::TooMuch {
            resource: resource.to_owned(),
            wanted,
            free,
            node: Arc::clone(&best.name),
        }
    });

    let tenant = tenant.filter(|_| amount <= largest);
    if tenant.as_ref().is_some_and(|it| it.sample.priority() > case.pod.priority()) {
        return Some(crowded(case, verdict, tenant, resource));
    }
    if let Some(tenant) = tenant {
        let owner = workload_of(case, &tenant.sample.pod);
        let amount = text(resource, tenant.amount);
        verdict = verdict.note(ShortageFinding::TakenBy {
            owner,
            pods: tenant.pods,
            resource: resource.to_owned(),
            amount,
        });
    }

    let containers = requesting_containers(case.pod, resource);
    let (is_shared, name) = (containers.len() > 1, || resource.to_owned());
    let advice = if amount > largest {
        verdict = verdict
            .note_if(is_shared.then(|| ShortageFinding::AddUp { containers, resource: name() }));
        ShortageFinding::LargerNode { resource: name(), wanted: text(resource, amount), is_shared }
    } else {
        ShortageFinding::AddNode {}
    };

    let remedy = request_less(case, nodes, resource, &field);
    Some(verdict.at_field(field).remedy(remedy.unwrap_or(Remedy::advice(advice))))
}

fn requesting_containers(pod: &Pod, resource: &str) -> Vec<String> {
    let requesting = pod.spec.containers.iter().filter(|container| {
        let requests = container.resources.as_ref().and_then(|own| own.requests.as_ref());
        requests.is_some_and(|requests| requests.contains_key(resource))
    });
    requesting.map(|container| container.name.clone()).collect()
}

/// For a Pod whose own requests are not the reason.
fn crowded(
    case: &Case<'_>,
    verdict: Verdict,
    tenant: Option<Tenant<'_>>,
    resource: &str,
) -> Verdict {
    let add_node = Remedy::advice(ShortageFinding::AddNode {});
    let Some(tenant) = tenant else {
        let replicas = Field::new(&workload_of(case, case.pod), "/spec/replicas");
        let is_set = replicas.value(case.cluster).is_some();
        return if is_set { verdict.at_field(replicas) } else { verdict }.remedy(add_node);
    };

    let owner = workload_of(case, &tenant.sample.pod);
    let pods = tenant.pods;
    let priority = tenant.sample.priority();
    let finding = if priority > case.pod.priority() {
        ShortageFinding::Outranked {
            owner: owner.clone(),
            pods,
            priority,
            own: case.pod.priority(),
        }
    } else {
        let amount = text(resource, tenant.amount);
        ShortageFinding::TakenBy {
            owner: owner.clone(),
            pods,
            resource: resource.to_owned(),
            amount,
        }
    };
    let verdict = verdict.then(owner.clone(), finding);

    let field = Field::new(&owner, "/spec/replicas");
    if field.value(case.cluster).is_none() {
        return verdict.at_field(request_field_of(&tenant.sample.pod, resource)).remedy(add_node);
    }

    // As many of its Pods have to go as make room for all that wait.
    let each = (tenant.amount / pods as i64).max(1).unsigned_abs();
    let own = taken_by(case.info, resource).unsigned_abs();
    let replicas = (pods as u64).saturating_sub(own.div_ceil(each) * waiting_siblings(case) as u64);
    let command = format!("{} --replicas={replicas}", kubectl("scale", &owner));
    let scale = Remedy::commands(ShortageFinding::ScaleDown { owner, replicas }, command)
        .losing(Loss::Replicas {});
    verdict.at_field(field).remedy(scale).remedy(add_node)
}

/// Scales the Pod's own workload to the Pods that have found a node.
pub(super) fn fewer_replicas(case: &Case<'_>) -> Option<Remedy> {
    let owner = workload_of(case, case.pod);
    let wanted = Field::new(&owner, "/spec/replicas").value(case.cluster)?.as_u64()?;
    let placed = case.snapshot.nodes().flat_map(|node| &node.pods);
    let replicas = placed.filter(|other| family(&other.pod) == family(case.pod)).count() as u64;
    if replicas == 0 || replicas >= wanted {
        return None;
    }

    let command = format!("{} --replicas={replicas}", kubectl("scale", &owner));
    Some(
        Remedy::commands(ShortageFinding::FewerReplicas { owner, replicas }, command)
            .losing(Loss::Replicas {}),
    )
}

fn taken_by(pod: &PodInfo, resource: &str) -> i64 {
    if resource == "pods" { 1 } else { pod.demand.requests.amount(resource) }
}

/// The UID of a Pod's controller, or else its own.
fn family(pod: &Pod) -> &str {
    pod.metadata.controller().map_or(pod.metadata.uid(), |owner| &owner.uid)
}

/// The other controller whose Pods request most of a resource, unless the Pod's own requests more.
fn largest_tenant<'a>(
    case: &Case<'_>,
    nodes: &[&'a NodeInfo],
    resource: &str,
) -> Option<Tenant<'a>> {
    let mut tenants: SortedMap<&str, Tenant<'a>> = SortedMap::new();
    for pod in nodes.iter().flat_map(|node| &node.pods) {
        let tenant =
            tenants.entry(family(&pod.pod)).or_insert(Tenant { sample: pod, pods: 0, amount: 0 });
        tenant.pods += 1;
        tenant.amount = tenant.amount.saturating_add(taken_by(pod, resource));
    }

    let largest = tenants.into_values().max_by_key(|tenant| tenant.amount)?;
    let is_own = workload_of(case, &largest.sample.pod) == workload_of(case, case.pod);
    (!is_own && largest.amount > 0).then_some(largest)
}

/// The outermost controller of a Pod, or else the Pod.
fn workload_of(case: &Case<'_>, pod: &Pod) -> ObjectKey {
    let key = pod_key(pod);
    let owner = owner_of(case.cluster, &key).filter(|owner| owner.kind != Kind::Node);
    owner.map_or(key, |owner| owner_of(case.cluster, &owner).unwrap_or(owner))
}

/// The Pods of the same controller that have no node, the Pod itself included.
fn waiting_siblings(case: &Case<'_>) -> usize {
    let waiting = case.scheduler.queue().iter();
    waiting.filter(|queued| family(&queued.info.pod) == family(case.pod)).count().max(1)
}

/// The request of the container that asks for most.
fn request_field_of(pod: &Pod, resource: &str) -> Field {
    let inits = pod.spec.init_containers.iter().flatten().enumerate();
    let inits = inits.map(|(index, it)| (format!("/spec/initContainers/{index}"), it));
    let apps = pod.spec.containers.iter().enumerate();
    let apps = apps.map(|(index, it)| (format!("/spec/containers/{index}"), it));

    let requests = inits.chain(apps).filter_map(|(place, container)| {
        let request = container.resources.as_ref()?.requests.as_ref()?.get(resource)?;
        Some((Quantity::parse(&request.0).ok()?.milli_value(), place))
    });
    let place = requests.max().map_or("/spec".to_owned(), |(_, place)| place);
    field_of(pod, &format!("{place}/resources/requests")).child(resource)
}

/// A request that nobody has written is a copy of the limit.
fn request_field(case: &Case<'_>, resource: &str) -> Field {
    let request = request_field_of(case.pod, resource);
    let limit = field_of(case.pod, &request.pointer.replace("/requests/", "/limits/"));
    let is_copy = request.source(case.cluster) == request && limit.source(case.cluster) != limit;
    if is_copy && limit.value(case.cluster) == request.value(case.cluster) {
        limit
    } else {
        request
    }
}

/// A request with which the Pod and those that wait with it find room.
fn request_less(
    case: &Case<'_>,
    nodes: &[&NodeInfo],
    resource: &str,
    field: &Field,
) -> Option<Remedy> {
    let step = match resource {
        "cpu" => 50,
        "memory" | "ephemeral-storage" => 32 << 20,
        _ => return None,
    };
    let own = Quantity::parse(field.value(case.cluster)?.as_str()?).ok()?;
    let own = if resource == "cpu" { own.milli_value() } else { own.value() };
    let total = case.info.demand.requests.amount(resource);

    // Bisects for the highest number of steps; more steps never give more places.
    let needed = waiting_siblings(case) as i64;
    let places = |steps: i64| -> i64 {
        let each = total - own + steps * step;
        nodes
            .iter()
            .map(|node| node.free(resource).max(0) / each.max(1))
            .fold(0, i64::saturating_add)
    };
    let mut enough = 0;
    let mut too_many = own / step + 1;
    while too_many - enough > 1 {
        let middle = enough + (too_many - enough) / 2;
        if places(middle) >= needed { enough = middle } else { too_many = middle }
    }

    (enough > 0).then(|| {
        let amount = text(resource, enough * step);
        let value = json!(amount);
        let advice = ShortageFinding::RequestLess { resource: resource.to_owned(), amount };
        Remedy::set(advice, case.cluster, field, value)
    })
}

/// As in a manifest; memory in whole mebibytes.
fn text(resource: &str, amount: i64) -> String {
    const MEBIBYTE: i64 = 1 << 20;
    match resource {
        "cpu" => Quantity::from_milli(amount).to_string(),
        "memory" | "ephemeral-storage" if amount > MEBIBYTE => {
            Quantity::from_bytes(amount / MEBIBYTE * MEBIBYTE).to_string()
        }
        _ => amount.to_string(),
    }
}
