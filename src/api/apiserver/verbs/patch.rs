//! The `patch` verb: patches the object's JSON, then stores the result as an update.
//!
//! Source: `apiserver/pkg/endpoints/handlers/patch.go`.

use std::sync::Arc;

use podlab_etcd::KeyValue;
use podlab_model::core::Node;
use podlab_model::decode::DecodeError;
use podlab_model::patch::{self, PatchError, Schema};
use podlab_model::{Kind, Object, json_error, ordered_json, zero_value};
use podlab_printers::manifest;
use serde_json::{Map, Value};

use super::{CurrentEntry, Step, WriteCtx, apply, object_of, update};
use crate::field_errors::Errors;
use crate::request::{Body, FieldValidation, Options, PatchType, Subresource};
use crate::status::{Details, Reason, Status};
use crate::stored::Stored;
use crate::write_options::MANAGER_LENGTH_MAX;
use crate::{decode, go_json, registry};

/// Source: `maxJSONPatchOperations`.
const OPERATIONS_MAX: usize = 10_000;

/// Patches an object or its status.
pub(crate) fn attempt(ctx: &mut WriteCtx<'_>, current: &CurrentEntry) -> Result<Step, Box<Status>> {
    let request = &ctx.inbound.request;
    let Body::Patch(type_, patch) = &request.body else { return update::attempt(ctx, current) };
    check_options(*type_, &request.options)?;

    if *type_ == PatchType::Apply {
        return apply::attempt(ctx, current, patch);
    }
    if let (PatchType::Strategic, Kind::Custom(_)) = (*type_, request.kind) {
        return Err(strategic_merge_unsupported());
    }

    // Unlike an apply, these patches never create an object.
    let (Some(entry), Some(old)) = (current.as_deref(), object_of(current)) else {
        return Err(ctx.not_found());
    };
    let base = if touches_managed_fields(patch) {
        entry.value.ownership().with_managed_fields(old.clone())
    } else {
        old.clone()
    };

    let reduced = reduced_node(&base, patch).filter(|_| request.subresource == Subresource::None);
    let value = apply_patch(*type_, reduced.as_ref().unwrap_or(&base), patch)?;
    let (mut object, unknown) = decode::patched(request.kind, value)
        .map_err(|error| decode_error(*type_, patch, &error, entry, &old))?;
    // Put back what the reduced Node left out.
    if let (Some(_), Object::Node(new), Object::Node(old)) = (&reduced, &mut object, &old) {
        let new = Arc::make_mut(new);
        new.status.clone_from(&old.status);
        if !may_touch_labels(patch) {
            new.metadata.labels.clone_from(&old.metadata.labels);
        }
    }

    let errors = decode::strict_errors(&unknown, &request.options);
    match request.options.field_validation {
        FieldValidation::Strict if !errors.is_empty() => {
            let reason = format!("strict decoding error: {}", errors.join(", "));
            return Err(match type_ {
                PatchType::Strategic => invalid_patch(patch, &reason),
                _ => invalid(&patched_json(*type_, patch, entry, &old), &reason),
            });
        }
        FieldValidation::Warn => ctx.warnings.extend(errors.into_iter().map(Arc::from)),
        _ => {}
    }

    // From here on the result is treated like the body of an update.
    update::check_names(&mut object, ctx)?;
    registry::apply_defaults(&mut object);
    update::replace(ctx, entry, &old, object)
}

/// Most of a Node is its status and labels, which need not pass through JSON for a patch that
/// leaves them alone.
fn reduced_node(object: &Object, patch: &Value) -> Option<Object> {
    let node = object.get::<Node>()?;
    // A JSON patch is a list, and always gets the whole Node.
    let leaves_status = patch.as_object()?.keys().all(|key| key == "metadata" || key == "spec");
    let mut metadata = leaves_status.then(|| node.metadata.clone())?;
    metadata.labels.take_if(|_| !may_touch_labels(patch));
    Some(Node { metadata, spec: node.spec.clone(), status: None }.into())
}

fn may_touch_labels(patch: &Value) -> bool {
    let Some(metadata) = patch.get("metadata") else { return false };
    let Some(fields) = metadata.as_object() else { return true };
    // Any other key may be `labels`, or a directive that affects them.
    fields.keys().any(|key| key != "annotations" && key != "resourceVersion")
}

fn apply_patch(type_: PatchType, old: &Object, patch: &Value) -> Result<Value, Box<Status>> {
    let before = old.to_value();
    // The messages are those of Go's JSON decoder, which the real server passes on.
    if type_ != PatchType::Json && !patch.is_object() {
        let prefix = if type_ == PatchType::Merge { "error decoding patch: " } else { "" };
        let why = json_error::value_mismatch(patch, "map[string]interface {}");
        return Err(Box::new(Status::bad_request(format!("{prefix}{why}"))));
    }
    if type_ == PatchType::Json {
        check_operations(patch)?;
    }

    match type_ {
        PatchType::Json => patch::apply_json(&before, patch)
            .or_else(|_| apply_to_go_form(old.kind(), &before, patch)),
        PatchType::Merge | PatchType::Apply => Ok(patch::apply_merge(&before, patch)),
        PatchType::Strategic => {
            patch::apply_strategic(&before, patch, Schema::for_kind(old.kind().name()))
                .map_err(|error| strategic_merge_error(&error))
        }
    }
}

/// Applies a JSON patch that needs what only Go's JSON has, such as an empty `status` or
/// `resources`.
fn apply_to_go_form(kind: Kind, before: &Value, patch: &Value) -> Result<Value, Box<Status>> {
    let mut complete = before.clone();
    zero_value::add_empty_structs(kind, &mut complete);
    manifest::complete(kind, &mut complete);

    let mut after = patch::apply_json(&complete, patch).map_err(|_| unprocessable())?;
    remove_untouched(&mut after, before, &complete);
    Ok(after)
}

/// Removes what `complete` has added to `before` and the patch has left alone. It would otherwise
/// count as a change.
fn remove_untouched(after: &mut Value, before: &Value, complete: &Value) {
    match after {
        Value::Object(fields) => fields.retain(|name, value| {
            let Some(completed) = complete.get(name) else { return true };
            if before.get(name).is_none() && value == completed {
                return false;
            }
            remove_untouched(value, &before[name], completed);
            true
        }),
        Value::Array(items) => {
            for (index, item) in items.iter_mut().enumerate() {
                remove_untouched(item, &before[index], &complete[index]);
            }
        }
        _ => {}
    }
}

/// A JSON patch must be an array of at most `OPERATIONS_MAX` operations.
fn check_operations(patch: &Value) -> Result<(), Box<Status>> {
    let Value::Array(operations) = patch else {
        let why = json_error::value_mismatch(patch, "[]handlers.jsonPatchOp");
        return Err(Box::new(Status::bad_request(format!("error decoding patch: {why}"))));
    };

    if operations.len() > OPERATIONS_MAX {
        let message = format!(
            "Request entity too large: The allowed maximum operations in a JSON patch is \
             {OPERATIONS_MAX}, got {}",
            operations.len()
        );
        return Err(Box::new(Status::new(413, Reason::RequestEntityTooLarge, message)));
    }
    Ok(())
}

/// Source: `interpretStrategicMergePatchError`.
fn strategic_merge_error(error: &PatchError) -> Box<Status> {
    match error {
        PatchError::NotAnObject
        | PatchError::PrimitiveList
        | PatchError::RetainKeys
        | PatchError::SetElementOrder => Box::new(Status::bad_request(error.to_string())),
        PatchError::ListOfLists => unprocessable(),
        _ => Box::new(Status::new(500, Reason::Unknown, error.to_string())),
    }
}

/// 422 for a JSON patch that cannot be applied. Source: `errors.NewGenericServerResponse`.
pub(super) fn unprocessable() -> Box<Status> {
    let message = "the server rejected our request due to an error in our request";
    let mut status = Status::new(422, Reason::Invalid, message);
    status.details = Some(Box::new(Details::default()));
    Box::new(status)
}

/// The error for a patch whose result is no valid object. For a strategic patch it quotes the
/// patch, otherwise the patched object.
fn decode_error(
    type_: PatchType,
    patch: &Value,
    error: &DecodeError,
    entry: &KeyValue<Stored>,
    old: &Object,
) -> Box<Status> {
    if type_ == PatchType::Strategic {
        if let Some(detail) = go_json::base64_error(error) {
            return invalid_patch(patch, &format!("error decoding from json: {detail}"));
        }
        return invalid_patch(patch, &go_json::conversion_error(error));
    }
    invalid(&patched_json(type_, patch, entry, old), &go_json::unmarshal_error(old.kind(), error))
}

/// The whole patched object, as error messages quote it.
fn patched_json(type_: PatchType, patch: &Value, entry: &KeyValue<Stored>, old: &Object) -> String {
    let mut before = entry.value.ownership().with_managed_fields(old.clone()).to_value();
    manifest::complete(old.kind(), &mut before);
    if type_ != PatchType::Json {
        return ordered_json::encode_patched(&patch::apply_merge(&before, patch), patch);
    }

    let after = patch::apply_json(&before, patch).unwrap_or(before);
    // `encode_patched` takes a merge patch, so one is built that leads to every map that an
    // operation changes.
    let mut touched = Value::Object(Map::new());
    for path in
        patch.as_array().into_iter().flatten().filter_map(|operation| operation["path"].as_str())
    {
        let Some((parent, _)) = path.rsplit_once('/') else { continue };
        let place = parent.split('/').skip(1).fold(&mut touched, |place, step| &mut place[step]);
        if place.is_null() {
            *place = Value::Object(Map::new());
        }
    }

    ordered_json::encode_patched(&after, &touched)
}

fn invalid_patch(patch: &Value, reason: &str) -> Box<Status> {
    invalid(&patch::go_print(patch), reason)
}

fn invalid(value: &str, reason: &str) -> Box<Status> {
    let mut errors = Errors::default();
    errors.invalid("patch", value, reason);
    Box::new(errors.into_invalid("", ""))
}

/// Whether a patch may touch `metadata.managedFields`, which are computed only on demand.
fn touches_managed_fields(patch: &Value) -> bool {
    let Value::Array(operations) = patch else {
        return patch["metadata"].get("managedFields").is_some();
    };

    let pointers = operations.iter().flat_map(|operation| [&operation["path"], &operation["from"]]);
    pointers
        .filter_map(Value::as_str)
        .any(|path| path.starts_with("/metadata/managedFields") || matches!(path, "" | "/metadata"))
}

/// Source: `ValidatePatchOptions`.
pub(super) fn check_options(type_: PatchType, options: &Options) -> Result<(), Box<Status>> {
    let mut errors = Errors::default();
    let manager = options.field_manager.as_deref().unwrap_or_default();
    if type_ == PatchType::Apply && manager.is_empty() {
        errors.required("fieldManager", "is required for apply patch");
    }
    if type_ != PatchType::Apply && options.force {
        errors.forbidden("force", "may not be specified for non-apply patch");
    }
    if manager.len() > MANAGER_LENGTH_MAX {
        errors.too_long("fieldManager", MANAGER_LENGTH_MAX);
    }

    errors.into_result("PatchOptions.meta.k8s.io")
}

/// Custom objects have no merge keys. Source: `negotiation.NewUnsupportedMediaTypeError`.
fn strategic_merge_unsupported() -> Box<Status> {
    let message = "the body of the request was in an unknown format - accepted media types \
        include: application/json-patch+json, application/merge-patch+json, \
        application/apply-patch+yaml";
    Box::new(Status::new(415, Reason::UnsupportedMediaType, message))
}
