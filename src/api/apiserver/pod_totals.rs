//! The requests and limits of a whole Pod as quantities. The sums are those of
//! [`podlab_model::resources`], which counts in integers; this puts their units back.

use std::collections::BTreeMap;

use podlab_engine::SortedSet;
use podlab_model::Quantity;
use podlab_model::core::{PodSpec, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::resources::{Resources, pod_limits, pod_requests};

type ResourceList = BTreeMap<String, WireQuantity>;

/// Quantities by resource name.
pub(crate) type Totals = BTreeMap<String, Quantity>;

pub(crate) fn requests(spec: &PodSpec) -> Totals {
    let lists = requirements(spec).filter_map(|all| all.requests.as_ref());
    with_units(&pod_requests(spec), &lists.chain(&spec.overhead).collect::<Vec<_>>())
}

/// The overhead raises the limits that are set, but does not limit what is unlimited.
pub(crate) fn limits(spec: &PodSpec) -> Totals {
    let lists = requirements(spec).filter_map(|all| all.limits.as_ref());
    with_units(&pod_limits(spec), &lists.collect::<Vec<_>>())
}

/// Whether `spec.resources` may name a resource. Source: `IsSupportedPodLevelResource`.
pub(crate) fn is_pod_level(resource: &str) -> bool {
    matches!(resource, "cpu" | "memory") || resource.starts_with("hugepages-")
}

/// The requirements of the Pod itself, then of its containers, then of its init containers.
fn requirements(spec: &PodSpec) -> impl Iterator<Item = &ResourceRequirements> {
    let containers = spec.containers.iter().chain(spec.init_containers.iter().flatten());
    spec.resources.iter().chain(containers.filter_map(|container| container.resources.as_ref()))
}

/// The sum of each resource that one of `lists` names.
fn with_units(sums: &Resources, lists: &[&ResourceList]) -> Totals {
    let names: SortedSet<&String> = lists.iter().flat_map(|list| list.keys()).collect();
    let mut totals = Totals::new();
    for name in names {
        totals.insert(name.clone(), total(name, sums.amount(name), lists));
    }
    totals
}

fn total(name: &str, sum: i64, lists: &[&ResourceList]) -> Quantity {
    let is_milli = name == "cpu";
    let mut parts = lists.iter().filter_map(|list| Quantity::try_from(list.get(name)?).ok());

    // A quantity that makes up the whole sum stays as it was written.
    let amount = |part: &Quantity| if is_milli { part.milli_value() } else { part.value() };
    if let Some(whole) = parts.clone().find(|part| amount(part) == sum) {
        return whole;
    }

    // As in Go, a sum is binary (`Mi`) or decimal (`M`) like its first part that is not zero.
    let total = if is_milli { Quantity::from_milli(sum) } else { Quantity::from_value(sum) };
    parts.find(|part| !part.is_zero()).map_or(total, |first| total.with_format(first.format()))
}
