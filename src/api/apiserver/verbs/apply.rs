//! The server-side apply handler: merges the configuration, then stores the result as a create or
//! an update.
//!
//! Source: `apiserver/pkg/endpoints/handlers/patch.go`, `applyPatcher`.

use podlab_model::Object;
use serde_json::Value;

use super::{CurrentEntry, Step, WriteCtx, create, object_of, update};
use crate::managed_fields::{self, ApplyRequest, Ownership};
use crate::request::FieldValidation;
use crate::status::{Reason, Status};
use crate::{decode, registry};

pub(super) fn attempt(
    ctx: &mut WriteCtx<'_>,
    current: &CurrentEntry,
    configuration: &Value,
) -> Result<Step, Box<Status>> {
    let request = &ctx.inbound.request;
    let old = object_of(current);
    let managers = match (&old, current) {
        (Some(old), Some(entry)) => entry.value.ownership().managers(old),
        _ => managed_fields::Managers::default(),
    };

    let apply_request = ApplyRequest {
        configuration,
        manager: request.options.field_manager.as_deref().unwrap_or_default(),
        force: request.options.force,
        kind: request.kind,
        subresource: crate::authorization::subresource_name(request.subresource),
        now: ctx.now,
    };
    let (value, managers) = managed_fields::apply(old.as_ref(), managers, apply_request)?;
    check_duplicates(ctx)?;

    let ownership = Ownership::from_managers(&managers);
    let object = decode_merged(ctx, value)?;

    // Unlike other patches, an apply creates an object that does not exist.
    match (current.as_deref(), &old) {
        (Some(entry), Some(old)) => update::from_apply(ctx, entry, old, object, ownership),
        _ => {
            reject_uid(ctx, configuration)?;
            create::from_apply(object, ownership, ctx)
        }
    }
}

fn decode_merged(ctx: &WriteCtx<'_>, value: Value) -> Result<Object, Box<Status>> {
    let (mut object, _) = decode::patched(ctx.inbound.request.kind, value).map_err(|error| {
        let message = format!("failed to convert new typed object: {error}");
        Box::new(Status::new(500, Reason::Unknown, message))
    })?;

    object.meta_mut().managed_fields = None;
    // Pruned fields revert to their defaults.
    registry::apply_defaults(&mut object);
    Ok(object)
}

/// Applies `fieldValidation` to duplicate fields; unknown fields are always rejected.
fn check_duplicates(ctx: &mut WriteCtx<'_>) -> Result<(), Box<Status>> {
    let options = &ctx.inbound.request.options;
    let errors = decode::strict_errors(&[], options);
    if errors.is_empty() {
        return Ok(());
    }

    let detail = errors.join(", ");
    match options.field_validation {
        FieldValidation::Strict => Err(Box::new(Status::bad_request(format!(
            "error strict decoding YAML: error converting YAML to JSON: {detail}"
        )))),
        FieldValidation::Warn => {
            ctx.warnings.extend(errors.into_iter().map(Into::into));
            Ok(())
        }
        FieldValidation::Ignore => Ok(()),
    }
}

/// A configuration with a UID cannot create an object.
fn reject_uid(ctx: &WriteCtx<'_>, configuration: &Value) -> Result<(), Box<Status>> {
    let request = &ctx.inbound.request;
    match configuration["metadata"]["uid"].as_str().filter(|uid| !uid.is_empty()) {
        None => Ok(()),
        Some(uid) => {
            let detail = format!(
                "uid mismatch: the provided object specified uid {uid}, and no existing object was \
                 found"
            );
            Err(Box::new(Status::conflict(request.kind, &request.name, &detail)))
        }
    }
}
