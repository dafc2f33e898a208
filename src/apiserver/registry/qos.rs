//! The quality of service class of a Pod. Source: `pkg/apis/core/helper/qos/qos.go`.

use podlab_model::Quantity;
use podlab_model::core::{Container, PodSpec};

const QOS_RESOURCES: [&str; 2] = ["cpu", "memory"];

/// `Guaranteed`, `Burstable` or `BestEffort`.
pub(super) fn class_of(spec: &PodSpec) -> &'static str {
    let all = || spec.containers.iter().chain(spec.init_containers.iter().flatten());
    if all().all(is_best_effort) {
        return "BestEffort";
    }
    if all().all(is_guaranteed) { "Guaranteed" } else { "Burstable" }
}

fn request_and_limit(
    container: &Container,
    resource: &str,
) -> (Option<Quantity>, Option<Quantity>) {
    let Some(resources) = &container.resources else { return (None, None) };
    let amount =
        |map: &Option<std::collections::BTreeMap<String, podlab_model::metav1::WireQuantity>>| {
            let quantity = Quantity::parse(&map.as_ref()?.get(resource)?.0).ok()?;
            (!quantity.is_zero()).then_some(quantity)
        };
    (amount(&resources.requests), amount(&resources.limits))
}

fn is_best_effort(container: &Container) -> bool {
    QOS_RESOURCES.iter().all(|resource| request_and_limit(container, resource) == (None, None))
}

fn is_guaranteed(container: &Container) -> bool {
    QOS_RESOURCES.iter().all(|resource| match request_and_limit(container, resource) {
        (Some(request), Some(limit)) => request == limit,
        (None, Some(_)) => true,
        _ => false,
    })
}
