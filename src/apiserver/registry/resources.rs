//! Requests and limits of containers.

use std::collections::BTreeMap;

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::pod_totals;
use podlab_model::Quantity;
use podlab_model::core::{Container, PodSpec, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::names;

const HUGE_PAGES: &str = "hugepages-";
/// Standard resource names that containers may not use. Source: `standardResources`.
const NON_CONTAINER_RESOURCES: [&str; 10] = [
    "configmaps",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "requests.storage",
    "resourcequotas",
    "secrets",
    "services",
    "services.loadbalancers",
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
    let containers = PodSpec { resources: None, overhead: None, ..spec.clone() };
    let sums = pod_totals::requests(&containers).into_iter();
    let sums = sums.filter(|(resource, _)| !resource.starts_with(HUGE_PAGES));

    let defaults = sums.map(|(resource, sum)| (resource, sum.into())).chain(limits);
    let resources = spec.resources.get_or_insert_default();
    for (resource, amount) in defaults.filter(|(resource, _)| pod_totals::is_pod_level(resource)) {
        resources.requests.get_or_insert_default().entry(resource).or_insert(amount);
    }
}

/// Source: `validateResourceRequirements`.
pub(super) fn validate(
    resources: Option<&ResourceRequirements>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let Some(resources) = resources else { return };
    let limits = resources.limits.as_ref();
    let requests = resources.requests.as_ref();
    let limits_field = field.child("limits");
    let requests_field = field.child("requests");

    for (resource, amount) in limits.into_iter().flatten() {
        validate_amount(resource, amount, limits_field.key(resource), errors);
    }

    for (resource, amount) in requests.into_iter().flatten() {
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
fn is_native(name: &str) -> bool {
    !name.contains('/') || name.contains("kubernetes.io/")
}

/// Source: `validateContainerResourceName`, `ValidateResourceQuantityValue`.
fn validate_amount(resource: &str, amount: &WireQuantity, field: Path<'_>, errors: &mut Errors) {
    let is_standard = matches!(resource, "cpu" | "memory" | "ephemeral-storage")
        || resource.starts_with(HUGE_PAGES);
    if !is_standard {
        let messages = names::label_key(resource);
        let is_valid_name = messages.is_empty();
        errors.all_invalid(field, resource, messages);
        if is_valid_name && !resource.contains('/') {
            if !NON_CONTAINER_RESOURCES.contains(&resource) {
                errors.invalid(
                    field,
                    resource,
                    "must be a standard resource type or fully qualified",
                );
            }
            errors.invalid(field, resource, "must be a standard resource for containers");
        }
    }

    let Ok(quantity) = Quantity::parse(&amount.0) else { return };
    if quantity.sign() < 0 {
        errors.invalid(field, amount.0.as_str(), "must be greater than or equal to 0");
    }
    // An extended resource counts whole devices.
    if !is_native(resource) && quantity.milli_value() % 1000 != 0 {
        errors.invalid(field, amount.0.as_str(), "must be an integer");
    }
}
