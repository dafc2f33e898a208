//! The `scale` subresource of workloads and custom resources.
//!
//! Source: `pkg/registry/apps/deployment/storage/storage.go`, `ScaleREST`.

use std::sync::Arc;

use podlab_etcd::KeyValue;
use podlab_model::metav1::LabelSelector;
use podlab_model::{CustomObject, Meta, Object, Selector, patch};
use serde_json::{Map, Value, json};

use super::update::{self, Change};
use super::{CurrentEntry, Reply, Step, WriteCtx, object_of};
use crate::admission;
use crate::managed_fields::Submitted;
use crate::managed_fields::{self, ApplyRequest, Ownership};
use crate::request::{Body, PatchType, Payload, Scale, Subresource, Verb};
use crate::status::Status;
use crate::stored::Stored;

/// Sets the number of replicas. Fails with 404 if the object does not exist or cannot be scaled.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let (Some(entry), Some(old)) = (current.as_deref(), object_of(current)) else {
        return Err(ctx.not_found());
    };
    if let Body::Patch(type_, _) = &ctx.inbound.request.body {
        super::patch::check_options(*type_, &ctx.inbound.request.options)?;
    }

    let mut applied = None;
    let mut desired = match &ctx.inbound.request.body {
        Body::Scale(replicas) => *replicas,
        Body::Patch(PatchType::Apply, configuration) => {
            let (replicas, ownership) = apply(ctx, entry, &old, configuration)?;
            applied = Some(ownership);
            replicas
        }
        Body::Patch(type_, patch) => {
            let scale = from_object(&old).ok_or_else(|| ctx.not_found())?;
            let patched_scale = apply_patch(*type_, &scale, patch)?;
            // A `resourceVersion` in the patch is a precondition.
            let revision =
                patched_scale["metadata"]["resourceVersion"].as_str().unwrap_or_default();
            if !revision.is_empty() && revision != scale.revision.to_string() {
                return Err(Box::new(Status::modified(&old.key())));
            }
            replicas_in(&patched_scale)?
        }
        _ => return Err(Box::new(Status::bad_request("the request has no scale in its body"))),
    };

    let scales = |replicas| {
        let scale = from_object(&old);
        let new = scale.clone().map(|scale| Scale { spec_replicas: replicas, ..scale });
        (scale_json(new), scale_json(scale))
    };
    let changed =
        admission::mutate_subresource(&|| scales(desired), Some(&old), &mut ctx.admission_ctx())?;
    if let Some(changed) = changed {
        desired = replicas_in(&changed)?;
    }

    if desired < 0 {
        let mut errors = crate::field_errors::Errors::default();
        errors.invalid("spec.replicas", desired, "must be greater than or equal to 0");
        return Err(Box::new(errors.into_invalid("Scale.autoscaling", old.name())));
    }

    let mut object = old.clone();
    set_replicas(&mut object, desired).ok_or_else(|| ctx.not_found())?;

    admission::validate_subresource(|| scales(desired), Some(&old), &mut ctx.admission_ctx())?;

    // This path skips the strategy, which would otherwise raise the generation.
    if object != old
        && let Some(generation) = object.meta().generation
    {
        object.meta_mut().generation = Some(generation + 1);
    }

    let ownership = match applied {
        Some(ownership) => ownership,
        None => ctx.ownership_after_update(entry, &old, Submitted::Subresource, &object),
    };
    let step = update::store(ctx, entry, &old, object, Change::new("scale", ownership))?;

    // The client gets a Scale back, whether or not anything is written.
    match step {
        Step::Respond(Payload::Object(object)) => {
            let scale = from_object(&object).ok_or_else(|| ctx.not_found())?;
            Ok(Payload::Scale(scale).into())
        }
        step => Ok(step.with_reply(Reply::Scale)),
    }
}

/// The Scale as webhooks and policies see it.
fn scale_json(scale: Option<Scale>) -> Value {
    scale.map_or(Value::Null, |scale| scale.to_value())
}

/// `None` for kinds that cannot be scaled.
fn set_replicas(object: &mut Object, desired: i32) -> Option<()> {
    match object {
        Object::Deployment(deployment) => {
            Arc::make_mut(deployment).spec_mut().replicas = Some(desired);
        }
        Object::ReplicaSet(set) => Arc::make_mut(set).spec_mut().replicas = Some(desired),
        Object::StatefulSet(set) => {
            Arc::make_mut(set).spec.get_or_insert_default().replicas = Some(desired)
        }
        Object::ReplicationController(controller) => {
            Arc::make_mut(controller).spec.get_or_insert_default().replicas = Some(desired);
        }
        Object::Custom(custom) => set_custom_replicas(Arc::make_mut(custom), desired)?,
        _ => return None,
    }
    Some(())
}

/// A Scale has no lists, so a strategic merge patch equals a merge patch.
fn apply_patch(type_: PatchType, scale: &Scale, patch: &Value) -> Result<Value, Box<Status>> {
    match type_ {
        PatchType::Json => {
            patch::apply_json(&scale.to_value(), patch).map_err(|_| super::patch::unprocessable())
        }
        _ => Ok(patch::apply_merge(&scale.to_value(), patch)),
    }
}

fn replicas_in(scale: &Value) -> Result<i32, Box<Status>> {
    match &scale["spec"]["replicas"] {
        // Go omits zero replicas, so a Scale without them means zero.
        Value::Null => Ok(0),
        number => as_i32(number).ok_or_else(|| {
            let message = format!(
                "Scale in version \"v1\" cannot be handled as a Scale: spec.replicas: {number}"
            );
            Box::new(Status::bad_request(message))
        }),
    }
}

/// Server-side apply of a Scale: applies its replicas to the workload, where they may conflict with
/// other managers.
///
/// Source: `managedfields/scalehandler.go`.
fn apply(
    ctx: &WriteCtx<'_>,
    entry: &KeyValue<Stored>,
    old: &Object,
    configuration: &Value,
) -> Result<(i32, Ownership), Box<Status>> {
    let sent_version = configuration["apiVersion"].as_str().unwrap_or_default();
    let sent_kind = configuration["kind"].as_str().unwrap_or_default();
    if sent_version != "autoscaling/v1" || sent_kind != "Scale" {
        let message = format!("invalid object type: {sent_version}, Kind={sent_kind}");
        return Err(Box::new(Status::bad_request(message)));
    }

    let request = &ctx.inbound.request;
    let kind = old.kind();
    let path = match old {
        Object::Custom(custom) => {
            custom.kind.definition().scale.as_ref().map(|scale| scale.spec_replicas_path.clone())
        }
        _ => Some(".spec.replicas".to_owned()),
    };
    let path = path.ok_or_else(|| ctx.not_found())?;

    // The Scale becomes a configuration of the workload that sets nothing but the replicas.
    let requested = &configuration["spec"]["replicas"];
    let mut parent = json!({"apiVersion": kind.api_version(), "kind": kind.name(), "metadata": {"name": old.name()}});
    if !requested.is_null() {
        let steps = path.split('.').filter(|step| !step.is_empty());
        *steps.fold(&mut parent, |place, step| &mut place[step]) =
            replicas_in(configuration)?.into();
    }

    let apply_request = ApplyRequest {
        configuration: &parent,
        manager: request.options.field_manager.as_deref().unwrap_or_default(),
        force: request.options.force,
        kind,
        subresource: "scale",
        now: ctx.now,
    };
    let managers = entry.value.ownership().managers(old);
    let (value, managers) =
        managed_fields::apply(Some(old), managers, apply_request).map_err(|mut status| {
            // Report conflicts in terms of the Scale, not the workload.
            let workload_version = format!("using {}", kind.api_version());
            let scale_version = "using autoscaling/v1";
            status.message = status
                .message
                .replace(&workload_version, scale_version)
                .replace(&path, ".spec.replicas");
            for cause in status.details.iter_mut().flat_map(|details| &mut details.causes) {
                cause.message = cause.message.replace(&workload_version, scale_version);
                cause.field = cause.field.replace(&path, ".spec.replicas");
            }
            status
        })?;

    // If the apply has given the field up, it is pruned and returns to its default of 1.
    let replicas =
        path.split('.').filter(|step| !step.is_empty()).fold(&value, |place, step| &place[step]);
    let replicas = as_i32(replicas).unwrap_or(1);
    Ok((replicas, Ownership::from_managers(&managers)))
}

/// Whether a request writes the `scale` subresource.
pub(crate) fn is_write(verb: Verb, subresource: Subresource) -> bool {
    subresource == Subresource::Scale && verb != Verb::Get
}

/// `None` for kinds that cannot be scaled.
#[must_use]
pub(crate) fn from_object(object: &Object) -> Option<Scale> {
    let (spec_replicas, status_replicas, selector) = match object {
        Object::Deployment(deployment) => {
            let spec = deployment.spec.as_ref()?;
            let status = deployment.status.as_ref().and_then(|status| status.replicas);
            (spec.replicas.unwrap_or(1), status.unwrap_or(0), selector_string(&spec.selector))
        }
        Object::ReplicaSet(set) => {
            let spec = set.spec.as_ref()?;
            let status = set.status.as_ref().map_or(0, |status| status.replicas);
            (spec.replicas.unwrap_or(1), status, selector_string(&spec.selector))
        }
        Object::StatefulSet(set) => {
            let spec = set.spec.as_ref()?;
            let status = set.status.as_ref().map_or(0, |status| status.replicas);
            (spec.replicas.unwrap_or(1), status, selector_string(&spec.selector))
        }
        Object::ReplicationController(controller) => {
            let spec = controller.spec.as_ref()?;
            let status = controller.status.as_ref().map_or(0, |status| status.replicas);
            let selector =
                Selector::from_labels(&spec.selector.clone().unwrap_or_default()).to_string();
            (spec.replicas.unwrap_or(1), status, selector.into())
        }
        Object::Custom(custom) => {
            let paths = custom.kind.definition().scale.as_ref()?;
            let selector = paths
                .label_selector_path
                .as_deref()
                .and_then(|path| custom.get_path(path)?.as_str());
            let spec = custom.get_path(&paths.spec_replicas_path).and_then(as_i32);
            let status = custom.get_path(&paths.status_replicas_path).and_then(as_i32);
            (spec.unwrap_or(0), status.unwrap_or(0), selector.unwrap_or_default().into())
        }
        _ => return None,
    };

    let meta = object.meta();
    Some(Scale {
        key: object.key(),
        spec_replicas,
        status_replicas,
        selector,
        revision: meta.revision(),
        uid: meta.uid().into(),
        created: meta.creation_timestamp.clone(),
    })
}

/// Writes the replica count at the definition's `specReplicasPath`.
fn set_custom_replicas(object: &mut CustomObject, replicas: i32) -> Option<()> {
    let path = &object.kind.definition().scale.as_ref()?.spec_replicas_path;
    let mut parts: Vec<&str> = path.split('.').filter(|part| !part.is_empty()).collect();
    let last = parts.pop()?;
    let mut fields = &mut object.fields;
    for part in parts {
        fields = fields.entry(part).or_insert_with(|| Value::Object(Map::new())).as_object_mut()?;
    }
    fields.insert(last.to_owned(), replicas.into());
    Some(())
}

fn as_i32(value: &Value) -> Option<i32> {
    i32::try_from(value.as_i64()?).ok()
}

fn selector_string(selector: &LabelSelector) -> Arc<str> {
    Selector::from_typed(Some(selector))
        .map(|selector| selector.to_string())
        .unwrap_or_default()
        .into()
}
