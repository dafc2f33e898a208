//! Converts a request to the version that a webhook or policy asks for, and its changes back.
//!
//! Source: `VersionedAttributes` in `apiserver/pkg/admission/conversion.go`.

use std::borrow::Cow;

use podlab_model::apiextensions::CustomResourceDefinition;
use podlab_model::custom_kind::kinds_of;
use podlab_model::{DecodeError, Kind, conversion, patch};
use serde_json::Value;

use super::attributes::{Attributes, Form, GroupVersion};
use super::{AdmissionCtx, lookup};
use crate::conversion::{Converter, has_webhook};
use crate::status::Status;
use crate::{decode, go_json};

/// The request as a rule for `version` sees it.
///
/// # Errors
/// That of a conversion webhook, or a placeholder while its call is queued.
pub(super) fn convert<'s, 'r>(
    attrs: &'s Attributes<'r>,
    version: GroupVersion,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<Cow<'s, Attributes<'r>>, Box<Status>> {
    if version == attrs.version {
        return Ok(Cow::Borrowed(attrs));
    }

    let mut converted = Attributes { version, ..attrs.clone() };
    let Form::Typed(kind) = attrs.form else { return Ok(Cow::Owned(converted)) };

    let target = kind_behind_webhook(kind, version, ctx);
    converted.form = target.map_or(Form::Converted, Form::Typed);
    for object in [&mut converted.object, &mut converted.old] {
        match target {
            _ if object.is_null() => {}
            Some(target) => *object = by_webhook(object.take(), kind, target, ctx)?,
            None => conversion::to_served(kind, &version.api_version(), object),
        }
    }
    Ok(Cow::Owned(converted))
}

/// Takes into `attrs` what a webhook or policy has made of `seen`, which came from [`convert`].
///
/// # Errors
/// Those of [`convert`], and 500 if the result is no object of its kind.
pub(super) fn take_changes(
    attrs: &mut Attributes<'_>,
    seen: &Attributes<'_>,
    mut changed: Value,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let kind = attrs.request.kind;
    match seen.form {
        Form::Typed(other) if seen.version != attrs.version => {
            changed = by_webhook(changed, other, kind, ctx)?;
        }
        // Only the difference is taken over, because another version may lack some fields.
        Form::Converted => {
            let mut before = seen.object.clone();
            conversion::to_stored(kind, &mut before);
            conversion::to_stored(kind, &mut changed);
            changed = patch::apply_merge(&attrs.object, &patch::merge_two_way(&before, &changed));
        }
        Form::Typed(_) | Form::OwnBody => {}
    }

    attrs.set_object(changed).map_err(|error| undecodable(kind, &error))
}

pub(super) fn undecodable(kind: Kind, error: &DecodeError) -> Box<Status> {
    Box::new(Status::internal(&go_json::unmarshal_error(kind, error)))
}

/// `kind` in `version`, if its definition has a conversion webhook. A preview calls no webhook.
fn kind_behind_webhook(kind: Kind, version: GroupVersion, ctx: &AdmissionCtx<'_>) -> Option<Kind> {
    let Kind::Custom(custom) = kind else { return None };
    if !has_webhook(kind) || ctx.preview.is_some() {
        return None;
    }

    let definition = lookup::<CustomResourceDefinition>(ctx.store, "", &custom.definition_name())?;
    kinds_of(&definition).into_iter().find(|other| GroupVersion::of(*other) == version)
}

fn by_webhook(
    value: Value,
    from: Kind,
    to: Kind,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<Value, Box<Status>> {
    let (mut object, _) =
        decode::patched(from, value).map_err(|error| undecodable(from, &error))?;

    let mut converter = Converter { store: ctx.store, random: ctx.random, calls: ctx.calls };
    converter.convert(&mut object, to)?;
    Ok(object.to_value())
}
