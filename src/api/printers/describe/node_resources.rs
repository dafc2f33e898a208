//! The `Non-terminated Pods` and `Allocated resources` sections of `kubectl describe node`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::core::{Container, NodeStatus, PodSpec, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::resources::is_sidecar;
use podlab_model::{Meta, Pod, Quantity};

use super::writer::DescribeWriter;
use crate::date::since;

type ResourceList = SortedMap<String, Quantity>;
/// Selects the requests or the limits.
type ResourceGetter = fn(&ResourceRequirements) -> Option<&BTreeMap<String, WireQuantity>>;

const REQUESTS: ResourceGetter = |resources| resources.requests.as_ref();
const LIMITS: ResourceGetter = |resources| resources.limits.as_ref();

pub(super) fn describe(text: &mut DescribeWriter, status: &NodeStatus, pods: &[&Arc<Pod>]) {
    // A node that reports nothing as allocatable is measured against its capacity.
    let allocatable =
        status.allocatable.as_ref().filter(|all| !all.is_empty()).or(status.capacity.as_ref());
    let allocatable = parse_resources(allocatable);

    text.field(0, "Non-terminated Pods", format_args!("({} in total)", pods.len()));
    text.line(
        1,
        "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge",
    );
    text.line(
        1,
        "---------\t----\t\t------------\t----------\t---------------\t-------------\t---",
    );

    let mut requested = ResourceList::new();
    let mut limited = ResourceList::new();
    for pod in pods {
        let requests = pod_resources(&pod.spec, REQUESTS);
        let limits = pod_resources(&pod.spec, LIMITS);
        let cells = ["cpu", "memory"].map(|resource| {
            format!(
                "{}\t{}",
                format_with_percent(&requests, &allocatable, resource),
                format_with_percent(&limits, &allocatable, resource)
            )
        });

        let age = since(pod.metadata.expanded().creation_timestamp.as_ref(), text.now);
        let namespace = pod.metadata.namespace();
        let name = pod.metadata.name();
        text.line(1, format_args!("{namespace}\t{name}\t\t{}\t{age}", cells.join("\t")));
        add(&mut requested, &requests);
        add(&mut limited, &limits);
    }

    text.line(0, "Allocated resources:");
    text.line(1, "(Total limits may be over 100 percent, i.e., overcommitted.)");
    text.line(1, "Resource\tRequests\tLimits");
    text.line(1, "--------\t--------\t------");

    let huge = allocatable
        .keys()
        .map(String::as_str)
        .filter(|resource| resource.starts_with("hugepages-"));
    for resource in ["cpu", "memory", "ephemeral-storage"].into_iter().chain(huge) {
        let requests = format_with_percent(&requested, &allocatable, resource);
        let limits = format_with_percent(&limited, &allocatable, resource);
        text.line(1, format_args!("{resource}\t{requests}\t{limits}"));
    }

    // Extended resources are shown without a percentage.
    for resource in allocatable.keys().filter(|resource| resource.contains('/')) {
        let requests = amount_of(&requested, resource);
        let limits = amount_of(&limited, resource);
        text.line(1, format_args!("{resource}\t{requests}\t{limits}"));
    }
}

/// `250m (12%)`. The percentage is rounded down.
fn format_with_percent(
    amounts: &ResourceList,
    allocatable: &ResourceList,
    resource: &str,
) -> String {
    let amount = amount_of(amounts, resource);
    let allocatable = amount_of(allocatable, resource);

    // CPU is divided in thousandths, as a whole core is too coarse.
    let units = if resource == "cpu" { Quantity::milli_value } else { Quantity::value };
    let percent = i128::from(units(amount)) * 100 / i128::from(units(allocatable)).max(1);
    format!("{amount} ({percent}%)")
}

fn amount_of(amounts: &ResourceList, resource: &str) -> Quantity {
    amounts.get(resource).copied().unwrap_or_default()
}

/// The sum over containers and sidecars, or the largest init container if that is more. Pod-level
/// resources override the result (`PodRequests` and `PodLimits` of component-helpers).
fn pod_resources(spec: &PodSpec, getter: ResourceGetter) -> ResourceList {
    let mut total = ResourceList::new();
    for container in &spec.containers {
        add(&mut total, &container_resources(container, getter));
    }

    // Init containers run one at a time, each beside the sidecars that were started before it.
    let mut sidecars = ResourceList::new();
    let mut largest = ResourceList::new();
    for container in spec.init_containers.iter().flatten() {
        let mut amounts = container_resources(container, getter);
        if is_sidecar(container) {
            add(&mut total, &amounts);
            add(&mut sidecars, &amounts);
            amounts.clone_from(&sidecars);
        } else {
            add(&mut amounts, &sidecars);
        }
        merge_max(&mut largest, amounts);
    }
    merge_max(&mut total, largest);

    total.extend(parse_resources(spec.resources.as_ref().and_then(getter)));
    if !total.is_empty() {
        add(&mut total, &parse_resources(spec.overhead.as_ref()));
    }
    total
}

fn container_resources(container: &Container, getter: ResourceGetter) -> ResourceList {
    parse_resources(container.resources.as_ref().and_then(getter))
}

fn parse_resources(amounts: Option<&BTreeMap<String, WireQuantity>>) -> ResourceList {
    let amounts = amounts.into_iter().flatten();
    amounts
        .filter_map(|(name, amount)| Some((name.clone(), Quantity::try_from(amount).ok()?)))
        .collect()
}

fn add(total: &mut ResourceList, more: &ResourceList) {
    for (resource, amount) in more {
        *total.entry(resource.clone()).or_default() += *amount;
    }
}

fn merge_max(total: &mut ResourceList, other: ResourceList) {
    for (resource, amount) in other {
        let current = total.entry(resource).or_insert(amount);
        *current = (*current).max(amount);
    }
}
