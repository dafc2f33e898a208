//! The status message of an evicted Pod.
//!
//! Models `evictionMessage` in `pkg/kubelet/eviction/helpers.go`, trailing spaces included.

use podlab_machine::Machine;
use podlab_model::{Meta, Quantity};

use super::threshold::{Amount, Observation, Resource, Threshold};
use crate::container::config::request_of;
use crate::pod::worker::PodWorker;

#[must_use]
pub(crate) fn eviction_message(
    victim: &PodWorker,
    resource: Resource,
    met: &[(Threshold, Observation)],
    machine: &Machine,
) -> String {
    let name = resource.as_str();
    let mut message = format!("The node was low on resource: {name}. ");
    if let Some((threshold, seen)) =
        met.iter().find(|(threshold, _)| threshold.signal.resource() == resource)
    {
        let is_counted = matches!(resource, Resource::Inodes | Resource::Pids);
        let wanted = threshold.amount.of(seen.capacity);
        // Percentages become quantities with binary suffixes, whatever they measure.
        let is_share = matches!(threshold.amount, Amount::Share(_));
        let wanted = quantity(wanted, is_counted && !is_share);
        let left = quantity(seen.available, is_counted);
        message += &format!("Threshold quantity: {wanted}, available: {left}. ");
    }

    // Containers cannot request these, so none is named.
    if matches!(resource, Resource::Inodes | Resource::Pids) {
        return message;
    }

    if resource == Resource::Memory
        && let Some(request) = request_of(victim.pod.spec.resources.as_ref(), name)
        && let Some(sandbox) = victim.sandbox
    {
        let pod = victim.pod.metadata.name();
        let used = quantity(machine.sandbox_usage(sandbox.id).memory_bytes, false);
        message += &format!(
            "Pod {pod} was using {used}, request is {request}, has larger consumption of {name}. "
        );
    }

    for slot in &victim.slots {
        let spec = slot.spec(&victim.pod);
        let usage = slot.current.map(|id| machine.container_usage(id)).unwrap_or_default();
        let used = if resource == Resource::Memory { usage.memory_bytes } else { usage.disk_bytes };
        let request = request_of(spec.resources.as_ref(), name).unwrap_or_default();
        let used = quantity(used, false);
        if used > request {
            let which = &spec.name;
            message += &format!(
                "Container {which} was using {used}, request is {request}, has larger consumption of {name}. "
            );
        }
    }

    message
}

/// Bytes are written with binary suffixes, and counts as plain numbers.
fn quantity(amount: u64, is_counted: bool) -> Quantity {
    let amount = i64::try_from(amount).unwrap_or(i64::MAX);
    if is_counted { Quantity::from_value(amount) } else { Quantity::from_bytes(amount) }
}
