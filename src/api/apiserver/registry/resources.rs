//! Requests and limits of containers, and of a Pod as a whole.

use std::collections::BTreeMap;

use podlab_model::Quantity;
use podlab_model::core::{Container, PodSpec, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::names;

use super::pod_spec;
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::pod_totals;

const HUGE_PAGES: &str = "hugepages-";
/// Standard resource names that containers may not use. Source: `standardResources`.
const NON_CONTAINER_RESOURCES: [&str; 17] = [
    "configmaps",
    "limits.cpu",
    "limits.ephemeral-storage",
    "limits.memory",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "requests.cpu",
    "requests.ephemeral-storage",
    "requests.memory",
    "requests.storage",
    "resourcequotas",
    "secrets",
    "services",
    "services.loadbalancers",
    "services.nodeports",
    "storage",
];

/// A missing request defaults to the limit. Applies to Pods, not to templates.
pub(super) fn default_requests(container: &mut Container) {
    let Some(resources) = &mut container.resources else { return };
    let Some(limits) = resources.limits.as_ref().filter(|limits| !limits.is_empty()) else {
        return;
    };
    let requests = resources.requests.get_or_insert_default();
    for (resource, limit) in limits {
        requests.entry(resource.clone()).or_insert_with(|| limit.clone());
    }
}

/// In a Pod with limits of its own, a missing request is that of its containers together, or else
/// the limit. The containers must have their defaults already. Source: `defaultPodRequests`.
pub(super) fn default_pod_requests(spec: &mut PodSpec) {
    let limits = spec.resources.as_ref().and_then(|resources| resources.limits.clone());
    let Some(limits) = limits.filter(|limits| !limits.is_empty()) else { return };

    // Huge pages cannot be overcommitted, so their request always comes from the limit.
    let sums = pod_totals::requests(&containers_alone(spec)).into_iter();
    let sums = sums.filter(|(resource, _)| !resource.starts_with(HUGE_PAGES));

    let defaults = sums.map(|(resource, sum)| (resource, sum.into())).chain(limits);
    let resources = spec.resources.get_or_insert_default();
    for (resource, amount) in defaults.filter(|(resource, _)| pod_totals::is_pod_level(resource)) {
        resources.requests.get_or_insert_default().entry(resource).or_insert(amount);
    }
}

/// The spec without what it says about the resources of the Pod as a whole.
fn containers_alone(spec: &PodSpec) -> PodSpec {
    PodSpec { resources: None, overhead: None, ..spec.clone() }
}

/// Validates the resources of a container.
pub(super) fn validate(
    resources: Option<&ResourceRequirements>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if let Some(resources) = resources {
        validate_requirements(resources, validate_container_name, field, errors);
    }
}

/// Validates `spec.resources`, whose path is `field`. Source: `validatePodResources`.
pub(super) fn validate_pod_level(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(resources) = &spec.resources else { return };
    if pod_spec::is_windows(spec) {
        return errors.forbidden(field, "may not be set for a windows pod");
    }

    if resources.claims.is_some() {
        errors.forbidden(field.child("claims"), "claims may not be set for Resources at pod-level");
    }
    validate_requirements(resources, validate_pod_level_name, field, errors);
    pod_spec::validate_claim_uses(Some(resources), spec, field, errors);
    validate_containers_fit(spec, resources, field, errors);
}

/// Source: `validatePodResourceConsistency`.
fn validate_containers_fit(
    spec: &PodSpec,
    pod: &ResourceRequirements,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let containers = containers_alone(spec);
    for (resource, sum) in pod_totals::requests(&containers) {
        if let Some(request) = amount_below(pod.requests.as_ref(), &resource, sum) {
            let detail =
                format!("must be greater than or equal to aggregate container requests of {sum}");
            errors.invalid(field.child("requests").key(&resource), request, detail);
        }
    }

    // Limits may add up to more than the Pod's, except those that cannot be overcommitted.
    for (resource, sum) in pod_totals::limits(&containers) {
        if resource.starts_with(HUGE_PAGES)
            && let Some(limit) = amount_below(pod.limits.as_ref(), &resource, sum)
        {
            let detail =
                format!("must be greater than or equal to aggregate container limits of {sum}");
            errors.invalid(field.child("limits").key(&resource), limit, detail);
        }
    }

    // Upstream reports a container's limit at a path below the Pod's resources.
    let list = field.child("containers");
    for (index, container) in spec.containers.iter().enumerate() {
        let limits = container.resources.as_ref().and_then(|resources| resources.limits.as_ref());
        for (resource, amount) in limits.into_iter().flatten() {
            if let Ok(own) = Quantity::parse(&amount.0)
                && let Some(limit) = amount_below(pod.limits.as_ref(), resource, own)
            {
                let detail = format!("must be less than or equal to pod limits of {limit}");
                errors.invalid(
                    list.index(index).key(resource).child("limits"),
                    amount.0.as_str(),
                    detail,
                );
            }
        }
    }
}

/// The amount of `resource` in `amounts`, if it is there and less than `needed`.
fn amount_below<'a>(
    amounts: Option<&'a BTreeMap<String, WireQuantity>>,
    resource: &str,
    needed: Quantity,
) -> Option<&'a str> {
    let amount = &amounts?.get(resource)?.0;
    (Quantity::parse(amount).ok()? < needed).then_some(amount)
}

/// Source: `validateResourceRequirements`.
fn validate_requirements(
    resources: &ResourceRequirements,
    validate_name: fn(&str, Path<'_>, &mut Errors),
    field: Path<'_>,
    errors: &mut Errors,
) {
    let limits = resources.limits.as_ref();
    let requests = resources.requests.as_ref();
    let limits_field = field.child("limits");
    let requests_field = field.child("requests");

    for (resource, amount) in limits.into_iter().flatten() {
        validate_name(resource, limits_field.key(resource), errors);
        validate_amount(resource, amount, limits_field.key(resource), errors);
    }

    for (resource, amount) in requests.into_iter().flatten() {
        validate_name(resource, requests_field.key(resource), errors);
        validate_amount(resource, amount, requests_field.key(resource), errors);

        // Huge pages and extended resources cannot be overcommitted: request must equal limit.
        let may_overcommit = is_native(resource) && !resource.starts_with(HUGE_PAGES);
        let Some(limit) = limits.and_then(|limits| limits.get(resource)) else {
            if !may_overcommit {
                errors.required(limits_field, "Limit must be set for non overcommitable resources");
            }
            continue;
        };

        let (Ok(requested), Ok(maximum)) = (Quantity::parse(&amount.0), Quantity::parse(&limit.0))
        else {
            continue;
        };
        if requested != maximum && !may_overcommit {
            let detail = format!("must be equal to {resource} limit of {}", limit.0);
            errors.invalid(requests_field, amount.0.as_str(), detail);
        } else if requested > maximum {
            let detail = format!("must be less than or equal to {resource} limit of {}", limit.0);
            errors.invalid(requests_field, amount.0.as_str(), detail);
        }
    }

    let names = limits.into_iter().chain(requests).flat_map(BTreeMap::keys);
    if names.clone().any(|name| name.starts_with(HUGE_PAGES))
        && !names.clone().any(|name| matches!(name.as_str(), "cpu" | "memory"))
    {
        errors.forbidden(field, "HugePages require cpu or memory");
    }
}

/// Source: `helper.IsNativeResource`.
pub(crate) fn is_native(name: &str) -> bool {
    !name.contains('/') || name.contains("kubernetes.io/")
}

/// Source: `validateContainerResourceName`.
pub(super) fn validate_container_name(resource: &str, field: Path<'_>, errors: &mut Errors) {
    if matches!(resource, "cpu" | "memory" | "ephemeral-storage") {
        return;
    }

    validate_name(resource, field, errors);
    if !resource.contains('/') {
        if !is_container_resource(resource) {
            errors.invalid(field, resource, "must be a standard resource for containers");
        }
    } else if !is_native(resource) && !is_extended(resource) {
        errors.invalid(field, resource, "doesn't follow extended resource name standard");
    }
}

/// A quota must be able to name it as `requests.NAME`. Source: `IsExtendedResourceName`.
fn is_extended(name: &str) -> bool {
    !is_native(name)
        && !name.starts_with("requests.")
        && names::label_key(&format!("requests.{name}")).is_empty()
}

/// Source: `validatePodResourceName`.
fn validate_pod_level_name(resource: &str, field: Path<'_>, errors: &mut Errors) {
    if !pod_totals::is_pod_level(resource) && validate_name(resource, field, errors) {
        errors.unsupported(field, resource, &["cpu", HUGE_PAGES, "memory"]);
    }
}

/// Returns whether this can be the name of a resource at all. Source: `validateResourceName`.
pub(super) fn validate_name(resource: &str, field: Path<'_>, errors: &mut Errors) -> bool {
    let messages = names::label_key(resource);
    if !messages.is_empty() {
        errors.all_invalid(field, resource, messages);
        return false;
    }

    let is_known = resource.contains('/')
        || is_container_resource(resource)
        || resource.starts_with("requests.hugepages-")
        || NON_CONTAINER_RESOURCES.contains(&resource);
    if !is_known {
        errors.invalid(field, resource, "must be a standard resource type or fully qualified");
    }
    is_known
}

fn is_container_resource(resource: &str) -> bool {
    matches!(resource, "cpu" | "memory" | "ephemeral-storage") || resource.starts_with(HUGE_PAGES)
}

/// Source: `ValidateResourceQuantityValue`.
fn validate_amount(resource: &str, amount: &WireQuantity, field: Path<'_>, errors: &mut Errors) {
    let Ok(quantity) = Quantity::parse(&amount.0) else { return };
    if quantity.sign() < 0 {
        errors.invalid(field, amount.0.as_str(), "must be greater than or equal to 0");
    }
    // An extended resource counts whole devices.
    if quantity.milli_value() % 1000 != 0 && is_extended(resource) {
        errors.invalid(field, amount.0.as_str(), "must be an integer");
    }

    if let Some(page) = resource.strip_prefix(HUGE_PAGES)
        && !is_whole_pages(quantity, page)
    {
        let detail = format!("{} is not positive integer multiple of {resource}", amount.0);
        errors.invalid(field, amount.0.as_str(), detail);
    }
}

/// Source: `IsHugePageResourceValueDivisible`.
fn is_whole_pages(amount: Quantity, page_size: &str) -> bool {
    Quantity::parse(page_size).is_ok_and(|page| {
        page.sign() > 0 && page.milli_value() % 1000 == 0 && amount.value() % page.value() == 0
    })
}
