//! PodNodeSelector: adds the node selector in an annotation of a namespace to its new Pods.
//!
//! Source: `plugin/pkg/admission/podnodeselector/admission.go`. **Not modelled:** its configuration
//! file.

use podlab_model::core::Namespace;
use podlab_model::{Kind, Meta, Pod};

use super::{AdmissionCtx, lookup};
use crate::status::{Reason, Status};

const ANNOTATION: &str = "scheduler.alpha.kubernetes.io/node-selector";

pub(super) fn admit(pod: &mut Pod, ctx: &AdmissionCtx<'_>) -> Result<(), Box<Status>> {
    let name = &ctx.request.namespace;
    let Some(namespace) = lookup::<Namespace>(ctx.store, "", name) else {
        return Err(Box::new(Status::internal(&format!("namespace {name} does not exist"))));
    };
    let Some(selector) = namespace.metadata.annotation(ANNOTATION).filter(|text| !text.is_empty())
    else {
        return Ok(());
    };

    for term in selector.split(',') {
        let parts: Vec<&str> = term.split('=').collect();
        let [key, value] = parts[..] else {
            let message = format!("invalid selector: [{}]", parts.join(" "));
            return Err(Box::new(Status::new(500, Reason::Unknown, message)));
        };

        let own = pod.spec_mut().node_selector.get_or_insert_default();
        let value = value.trim();
        if own.entry(key.trim().to_owned()).or_insert_with(|| value.to_owned()) != value {
            let detail = "pod node label selector conflicts with its namespace node label selector";
            return Err(Box::new(Status::forbidden(Kind::Pod, pod.metadata.name(), detail)));
        }
    }
    Ok(())
}
