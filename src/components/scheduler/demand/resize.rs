//! The requests of a Pod during an in-place resize: the highest of the wanted, allocated and actual
//! ones. Wanted requests that are infeasible do not count.
//!
//! Models `determineContainerReqs` of `staging/src/k8s.io/component-helpers/resource/helpers.go`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_model::core::{Container, ContainerStatus, PodSpec, ResourceRequirements};
use podlab_model::metav1::WireQuantity;
use podlab_model::{Pod, Quantity};

type List = BTreeMap<String, WireQuantity>;

/// The spec with the requests that count during a resize. `None` if those of the spec count.
pub(super) fn resized(pod: &Pod) -> Option<Arc<PodSpec>> {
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
        let wanted = requests(container.resources.as_ref())
            .filter(|_| !is_infeasible)
            .cloned()
            .unwrap_or_default();
        let lists = [requests(status.resources.as_ref()), status.allocated_resources.as_ref()];
        let counted = lists.into_iter().flatten().fold(wanted, greatest);
        container.resources.get_or_insert_default().requests = Some(counted);
    }
    Some(Arc::new(spec))
}

/// Whether the status of a container reports no other requests than its spec.
fn has_settled(pod: &Pod, container: &Container) -> bool {
    let Some(status) = status_of(pod, &container.name) else { return true };
    let wanted = requests(container.resources.as_ref());
    let reported = [status.allocated_resources.as_ref(), requests(status.resources.as_ref())];
    reported.into_iter().all(|list| list.is_none() || list == wanted)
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

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use crate::fixture::pod;

    fn counted(wanted: &str, promised: &str, has: &str, conditions: Value) -> i64 {
        let status = json!([{"name": "app", "image": "", "imageID": "", "ready": true, "restartCount": 0,
            "allocatedResources": {"cpu": promised}, "resources": {"requests": {"cpu": has}}}]);
        let one = pod("p").requests(wanted, "0").on("n").status("containerStatuses", status);
        one.status("conditions", conditions).info().demand.requests.milli_cpu
    }

    #[test]
    fn a_resized_pod_counts_with_its_highest_request() {
        assert_eq!(counted("500m", "500m", "500m", json!([])), 500);
        assert_eq!(counted("900m", "500m", "500m", json!([])), 900, "more is wanted");
        assert_eq!(
            counted("200m", "200m", "500m", json!([])),
            500,
            "less is wanted but not yet done"
        );
        let infeasible =
            json!([{"type": "PodResizePending", "status": "True", "reason": "Infeasible"}]);
        assert_eq!(
            counted("900m", "500m", "500m", infeasible),
            500,
            "more is wanted and cannot be had"
        );
    }
}
