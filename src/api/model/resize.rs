//! The resources of a Pod during an in-place resize: the highest of the wanted, allocated and actual
//! ones. Wanted ones that are infeasible do not count.
//!
//! Models `determineContainerReqs` and `determineContainerLimits` of
//! `staging/src/k8s.io/component-helpers/resource/helpers.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::core::{Container, ContainerStatus, PodSpec, ResourceRequirements};
use crate::metav1::WireQuantity;
use crate::{Pod, Quantity};

type List = BTreeMap<String, WireQuantity>;

/// The spec with the resources that count during a resize. `None` if those of the spec count.
#[must_use]
pub fn resized(pod: &Pod) -> Option<Arc<PodSpec>> {
    if pod.status.has_resources_of(&pod.spec)
        || pod.spec.containers.iter().all(|container| has_settled(pod, container))
    {
        return None;
    }

    // Until the kubelet has shrunk a container, the old amount is still in use.
    let is_infeasible = pod.condition("PodResizePending").is_some_and(|condition| {
        condition.status == "True" && condition.reason.as_deref() == Some("Infeasible")
    });

    let mut spec = (*pod.spec).clone();
    for container in &mut spec.containers {
        let Some(status) = status_of(pod, &container.name) else { continue };
        let resources = container.resources.get_or_insert_default();
        let wanted = |list: Option<List>| list.filter(|_| !is_infeasible).unwrap_or_default();

        let lists = [requests(status.resources.as_ref()), status.allocated_resources.as_ref()];
        let counted = lists.into_iter().flatten().fold(wanted(resources.requests.take()), greatest);
        resources.requests = Some(counted);

        if let Some(actual) = limits(status.resources.as_ref()) {
            resources.limits = Some(greatest(wanted(resources.limits.take()), actual));
        }
    }
    Some(Arc::new(spec))
}

/// Whether the status of a container reports no other resources than its spec.
fn has_settled(pod: &Pod, container: &Container) -> bool {
    let Some(status) = status_of(pod, &container.name) else { return true };
    let wanted = requests(container.resources.as_ref());
    let reported = [status.allocated_resources.as_ref(), requests(status.resources.as_ref())];
    let limited = limits(status.resources.as_ref());
    reported.into_iter().all(|list| list.is_none() || list == wanted)
        && (limited.is_none() || limited == limits(container.resources.as_ref()))
}

fn limits(resources: Option<&ResourceRequirements>) -> Option<&List> {
    resources.and_then(|resources| resources.limits.as_ref())
}

fn requests(resources: Option<&ResourceRequirements>) -> Option<&List> {
    resources.and_then(|resources| resources.requests.as_ref())
}

fn status_of<'a>(pod: &'a Pod, container: &str) -> Option<&'a ContainerStatus> {
    pod.container_statuses().iter().find(|status| status.name == container)
}

fn greatest(mut most: List, other: &List) -> List {
    for (name, quantity) in other {
        let is_greater = most.get(name).is_none_or(|held| amount(held) < amount(quantity));
        if is_greater {
            most.insert(name.clone(), quantity.clone());
        }
    }
    most
}

fn amount(quantity: &WireQuantity) -> Option<Quantity> {
    Quantity::try_from(quantity).ok()
}
