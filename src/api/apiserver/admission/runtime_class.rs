//! RuntimeClass: copies the class's overhead, node selector and tolerations into the Pod.
//!
//! Source: `plugin/pkg/admission/runtimeclass/admission.go`.

use podlab_model::node_api::RuntimeClass;
use podlab_model::{Kind, Pod};

use super::{AdmissionCtx, display_name, lookup};
use crate::status::Status;

const OVERHEAD_MISMATCH: &str =
    "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const UNEXPECTED_OVERHEAD: &str =
    "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead";

pub(super) fn admit(pod: &mut Pod, ctx: &AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let Some(class) = pod.spec.runtime_class_name.clone().filter(|class| !class.is_empty()) else {
        return Ok(());
    };

    let name = display_name(pod.metadata.expanded()).to_owned();
    let forbidden = |reason: &str| Box::new(Status::forbidden(Kind::Pod, &name, reason));
    let Some(class) = lookup::<RuntimeClass>(ctx.store, "", &class) else {
        ctx.note_missing(Kind::RuntimeClass, "", &class);
        return Err(forbidden(&format!("pod rejected: RuntimeClass \"{class}\" not found")));
    };

    // A Pod may repeat the overhead of its class, but not have another.
    let spec = pod.spec_mut();
    let fixed = class.overhead.as_ref().and_then(|overhead| overhead.pod_fixed.clone());
    spec.overhead = match (spec.overhead.take(), fixed) {
        (Some(_), None) => return Err(forbidden(UNEXPECTED_OVERHEAD)),
        (Some(given), Some(fixed)) if given != fixed => return Err(forbidden(OVERHEAD_MISMATCH)),
        (_, fixed) => fixed,
    };

    let Some(scheduling) = &class.scheduling else { return Ok(()) };
    for (key, wanted) in scheduling.node_selector.iter().flatten() {
        let selector = spec.node_selector.get_or_insert_default();
        if let Some(given) = selector.get(key).filter(|given| *given != wanted) {
            return Err(forbidden(&format!(
                "conflict: runtimeClass.scheduling.nodeSelector[{key}] = {wanted}; \
                 pod.spec.nodeSelector[{key}] = {given}"
            )));
        }
        selector.insert(key.clone(), wanted.clone());
    }

    for toleration in scheduling.tolerations.iter().flatten() {
        let all = spec.tolerations.get_or_insert_default();
        if !all.contains(toleration) {
            all.push(toleration.clone());
        }
    }
    Ok(())
}

/// A new Pod without a class may have no overhead.
pub(super) fn validate(pod: &Pod) -> Result<(), Box<Status>> {
    if pod.spec.overhead.is_none() || pod.spec.runtime_class_name.is_some() {
        return Ok(());
    }

    let name = display_name(pod.metadata.expanded());
    Err(Box::new(Status::forbidden(Kind::Pod, name, UNEXPECTED_OVERHEAD)))
}
