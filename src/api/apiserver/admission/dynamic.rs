//! Dynamic admission: the policies and webhooks that are configured by objects of the API.
//! Policies run before webhooks.

use podlab_etcd::Store;
use podlab_model::{Kind, Object};
use serde_json::{Value, json};

use super::attributes::Attributes;
use super::policy::mutating::Round;
use super::{AdmissionCtx, policy, versions, webhook};
use crate::request::Request;
use crate::status::Status;
use crate::stored::Stored;
use crate::{decode, storage_key};

const MUTATING_KINDS: [Kind; 2] =
    [Kind::MutatingAdmissionPolicy, Kind::MutatingWebhookConfiguration];
const VALIDATING_KINDS: [Kind; 2] =
    [Kind::ValidatingAdmissionPolicy, Kind::ValidatingWebhookConfiguration];

/// Runs the built-in mutating plug-ins again, after a policy or a webhook has changed the object.
pub(super) type BuiltIn<'a, T> =
    &'a dyn Fn(&mut T, &mut AdmissionCtx<'_>) -> Result<(), Box<Status>>;

pub(crate) fn has_webhooks_or_policies(store: &Store<Stored>) -> bool {
    is_any_stored(MUTATING_KINDS, store) || is_any_stored(VALIDATING_KINDS, store)
}

fn is_any_stored(kinds: [Kind; 2], store: &Store<Stored>) -> bool {
    kinds.iter().any(|kind| store.iter(&storage_key::range(*kind, "")).next().is_some())
}

/// Whether a change to this etcd key can affect [`has_webhooks_or_policies`].
pub(crate) fn is_webhook_or_policy_key(key: &str) -> bool {
    let mut kinds = MUTATING_KINDS.iter().chain(&VALIDATING_KINDS);
    kinds.any(|kind| key.starts_with(storage_key::prefix(*kind)))
}

/// Whether a policy or webhook has a rule for a request to a subresource.
pub(crate) fn has_rule_for(request: &Request, store: &Store<Stored>) -> bool {
    let attrs = Attributes::for_subresource(request, json!({}), Value::Null);
    policy::has_rule_for(&attrs, store) || webhook::has_rule_for(&attrs, store)
}

fn may_mutate(ctx: &AdmissionCtx<'_>) -> bool {
    ctx.has_dynamic_admission() && is_any_stored(MUTATING_KINDS, ctx.store)
}

/// Mutates an object that is created, or (with `old`) updated.
pub(super) fn mutate_object(
    object: &mut Object,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
    built_in: BuiltIn<'_, Object>,
) -> Result<(), Box<Status>> {
    if !may_mutate(ctx) {
        return Ok(());
    }

    let mut attrs = Attributes::new(ctx.request, Some(object), old);
    let before = attrs.object.clone();
    mutate(&mut attrs, old, ctx, &|attrs, ctx| {
        let mut object = object_in(attrs)?;
        built_in(&mut object, ctx)?;
        attrs.object = object.to_value();
        Ok(())
    })?;

    if attrs.object != before {
        *object = object_in(&attrs)?;
    }
    Ok(())
}

fn object_in(attrs: &Attributes<'_>) -> Result<Object, Box<Status>> {
    let kind = attrs.request.kind;
    let decoded = decode::patched(kind, attrs.object.clone());
    decoded.map(|(object, _)| object).map_err(|error| versions::undecodable(kind, &error))
}

/// Mutates the body of a binding, an eviction, a scale or a token request; `None` if it stays as
/// it is.
pub(crate) fn mutate_subresource(
    new_and_old: &dyn Fn() -> (Value, Value),
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<Option<Value>, Box<Status>> {
    if !may_mutate(ctx) {
        return Ok(None);
    }

    let (sent, before) = new_and_old();
    let mut attrs = Attributes::for_subresource(ctx.request, sent.clone(), before);
    mutate(&mut attrs, old, ctx, &|_, _| Ok(()))?;
    Ok(Some(attrs.object).filter(|changed| *changed != sent))
}

/// After a change by a policy, the built-in plug-ins and the policies that ask for it run again.
fn mutate<'r>(
    attrs: &mut Attributes<'r>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
    built_in: BuiltIn<'_, Attributes<'r>>,
) -> Result<(), Box<Status>> {
    if policy::mutating::mutate(attrs, Round::First, ctx)? {
        built_in(attrs, ctx)?;
        policy::mutating::mutate(attrs, Round::Reinvocation, ctx)?;
    }
    webhook::mutate(attrs, old, ctx, built_in)
}

pub(super) fn validate(
    attrs: &Attributes<'_>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    policy::validate(attrs, ctx)?;
    webhook::validate(attrs, old, ctx)
}
