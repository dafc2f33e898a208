//! The `pods/binding` subresource, through which the scheduler assigns a Pod to a node.
//!
//! Source: `pkg/registry/core/pod/storage/storage.go`, `BindingREST`.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_model::core::{PodCondition, PodStatus};
use podlab_model::decode::DecodeError;
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Kind, Meta, Object, Pod, Resource, patch, time};
use serde_json::{Value, json};

use super::cause_detail::CauseDetail;
use super::eviction::subresource_metadata;
use super::update::{self, Change};
use super::{CurrentEntry, Reply, Step, WriteCtx, object_of};
use crate::request::{Body, Payload};
use crate::status::{Reason, Status};
use crate::{admission, go_json};

/// What a Binding asks for.
struct Binding {
    node: Arc<str>,
    /// The whole object; `None` if it names only the node, as the scheduler's do.
    manifest: Option<Box<Manifest>>,
}

struct Manifest {
    value: Value,
    metadata: ObjectMeta,
}

impl Binding {
    fn from_body(body: &Body) -> Result<Self, Box<Status>> {
        match body {
            Body::Binding(node) => Ok(Self { node: Arc::clone(node), manifest: None }),
            Body::Manifest(value) => Self::from_value(value.clone()),
            _ => Err(Box::new(Status::bad_request("the request has no binding in its body"))),
        }
    }

    fn from_value(value: Value) -> Result<Self, Box<Status>> {
        let metadata = podlab_model::from_value(value["metadata"].clone()).map_err(|error| {
            // The metadata of a Pod has the same Go types.
            let error = DecodeError { path: format!("metadata.{}", error.path), ..error };
            let reason = go_json::unmarshal_error(Kind::Pod, &error);
            let message =
                format!("Binding in version \"v1\" cannot be handled as a Binding: {reason}");
            Status::bad_request(message)
        })?;

        let node = value["target"]["name"].as_str().unwrap_or_default().into();
        Ok(Self { node, manifest: Some(Box::new(Manifest { value, metadata })) })
    }

    /// As webhooks and policies see it.
    fn to_value(&self, pod: &Pod) -> Value {
        let usual = json!({
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": subresource_metadata(pod),
            "target": {"kind": "Node", "name": self.node},
        });
        match &self.manifest {
            Some(manifest) => patch::apply_merge(&usual, &manifest.value),
            None => usual,
        }
    }

    fn metadata(&self) -> Option<&ObjectMeta> {
        self.manifest.as_ref().map(|manifest| &manifest.metadata)
    }
}

/// Sets the node and the condition PodScheduled, and adds the Binding's labels and annotations.
///
/// # Errors
/// 409 if the Pod is already bound, has scheduling gates, is terminating, or is not the one that
/// the Binding means.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let mut binding = Binding::from_body(&ctx.inbound.request.body)?;
    let (Some(entry), Some(old)) = (current.as_deref(), object_of(current)) else {
        return Err(ctx.not_found());
    };
    let Some(pod) = Pod::of(&old) else { return Err(ctx.not_found()) };

    let sent = || (binding.to_value(pod), Value::Null);
    if let Some(changed) =
        admission::mutate_subresource(&sent, Some(&old), &mut ctx.admission_ctx())?
    {
        binding = Binding::from_value(changed)?;
    }

    let node = &binding.node;
    if node.is_empty() {
        let mut errors = crate::field_errors::Errors::default();
        errors.required("target.name", "");
        return Err(Box::new(errors.into_invalid("Binding", pod.metadata.name())));
    }
    if let Some(reason) = binding.metadata().and_then(|wanted| mismatch(wanted, &old, &entry.key)) {
        return Err(Box::new(Status::conflict(Kind::Pod, pod.metadata.name(), &reason)));
    }
    if let Some(reason) = obstacle(pod) {
        return Err(conflict(pod.metadata.name(), &reason));
    }

    admission::validate_subresource(
        || (binding.to_value(pod), Value::Null),
        Some(&old),
        &mut ctx.admission_ctx(),
    )?;

    let mut bound = Pod::clone(pod);
    bound.set_node_name(Arc::clone(node));
    if let Some(metadata) = binding.metadata() {
        add_labels_and_annotations(metadata, &mut bound);
    }
    admission::copy_topology_labels(&mut bound, &ctx.admission_ctx());
    let now = ctx.now;
    bound.status =
        ctx.interner.scheduled_status(&pod.status, now, |status| set_scheduled(status, now));

    let detail = CauseDetail::Bound { node: Arc::clone(node) };
    ctx.record_cause(detail.clone().into(), &old, Some(entry), &String::new);
    let bound = bound.into();
    let ownership = ctx.ownership_after_untracked_update(entry, &old, &bound);
    let step = update::store(ctx, entry, &old, bound, Change::new(detail, ownership))?;
    Ok(step.with_reply(Reply::Fixed(Box::new(created_status()))))
}

/// The UID and the resourceVersion of a Binding are preconditions on the Pod. Source:
/// `Preconditions.Check` in `apiserver/pkg/storage/interfaces.go`.
fn mismatch(binding: &ObjectMeta, pod: &Object, key: &str) -> Option<String> {
    let conditions = [
        ("UID", &binding.uid, pod.uid().to_owned()),
        ("ResourceVersion", &binding.resource_version, pod.revision().to_string()),
    ];

    conditions.into_iter().find_map(|(field, wanted, found)| {
        let wanted = wanted.as_ref().filter(|wanted| !wanted.is_empty() && **wanted != found)?;
        Some(format!(
            "StorageError: invalid object, Code: 4, Key: {key}, ResourceVersion: 0, \
             AdditionalErrorMsg: Precondition failed: {field} in precondition: {wanted}, {field} \
             in object meta: {found}"
        ))
    })
}

/// Why a Pod cannot be bound. A Pod never changes its node, so the first binding wins.
fn obstacle(pod: &Pod) -> Option<String> {
    let name = pod.metadata.name();
    if pod.metadata.is_terminating() {
        Some(format!("pod {name} is being deleted, cannot be assigned to a host"))
    } else if !pod.node_name().is_empty() {
        Some(format!("pod {name} is already assigned to node \"{}\"", pod.node_name()))
    } else if pod.spec.scheduling_gates.as_ref().is_some_and(|gates| !gates.is_empty()) {
        Some(format!("pod {name} has non-empty .spec.schedulingGates"))
    } else {
        None
    }
}

fn conflict(name: &str, reason: &str) -> Box<Status> {
    let resource = Kind::Pod.plural();
    let message =
        format!("Operation cannot be fulfilled on {resource}/binding \"{name}\": {reason}");
    Box::new(Status { message, ..Status::conflict(Kind::Pod, name, "") })
}

fn add_labels_and_annotations(binding: &ObjectMeta, pod: &mut Pod) {
    if let Some(labels) = &binding.labels {
        pod.metadata.make_mut().labels.get_or_insert_default().extend(labels.clone());
    }
    if let Some(annotations) = &binding.annotations {
        pod.metadata.make_mut().annotations.get_or_insert_default().extend(annotations.clone());
    }
}

/// The response to a successful binding or eviction: `Success`, 201.
pub(super) fn created_status() -> Payload {
    Payload::Status(Status::new(201, Reason::Unknown, ""))
}

fn set_scheduled(status: &mut PodStatus, now: SimTime) {
    // `ClearingNominatedNodeNameAfterBinding`, on since v1.35.
    status.nominated_node_name = None;
    let condition = PodCondition {
        type_: "PodScheduled".into(),
        status: "True".into(),
        last_transition_time: Some(time::time(now)),
        ..PodCondition::default()
    };

    set_condition(status, condition);
}

/// Replaces the condition of the same type, or adds it.
pub(super) fn set_condition(status: &mut PodStatus, condition: PodCondition) {
    let conditions = status.conditions.get_or_insert_with(|| Vec::with_capacity(1));
    match conditions.iter_mut().find(|one| one.type_ == condition.type_) {
        Some(existing) => *existing = condition,
        None => conditions.push(condition),
    }
}
