//! PodResizeValidator: rejects a resize whose requests exceed the node's allocatable resources.
//!
//! Source: `plugin/pkg/admission/podresize/admission.go`.

use podlab_model::Object;
use podlab_model::core::Node;
use podlab_model::resources::{Resources, pod_requests};

use super::{AdmissionCtx, lookup};
use crate::status::Status;

pub(super) fn validate(
    object: &Object,
    old: &Object,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let Object::Pod(pod) = object else { return Ok(()) };
    let node = pod.node_name();
    // The generation changes only with the spec.
    if node.is_empty() || object.meta().generation == old.meta().generation {
        return Ok(());
    }

    let forbidden =
        |reason: String| Err(Box::new(Status::forbidden(object.kind(), object.name(), &reason)));
    let Some(node_object) = lookup::<Node>(ctx.store, "", node) else {
        return forbidden(format!("node {node:?} not found"));
    };

    let allocatable =
        Resources::of(node_object.status.as_ref().and_then(|status| status.allocatable.as_ref()));
    let requested = pod_requests(&pod.spec);
    let mut details = Vec::new();
    for name in ["cpu", "memory"] {
        let requested = requested.amount(name);
        let allocatable = allocatable.amount(name);
        if requested > allocatable {
            details.push(format!("{name}, requested: {requested}, allocatable: {allocatable}"));
        }
    }
    if details.is_empty() {
        return Ok(());
    }

    forbidden(format!("node didn't have enough allocatable resources: {}", details.join("; ")))
}
