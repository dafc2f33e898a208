//! Mutating and validating admission webhooks.
//!
//! Pipeline stages cannot block. When a write attempt reaches a webhook that has not been called
//! yet, it queues the call in `Calls::queued` and aborts. The server makes the calls and then
//! retries the write, which finds the results in `Calls`. The retry draws the same random values,
//! so it produces the same AdmissionReview.
//!
//! Source: `apiserver/pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go`.

pub(crate) mod calls;
mod hook;
pub(crate) mod response;
mod target;

use std::borrow::Cow;
use std::sync::Arc;

use podlab_engine::Sort;
use podlab_etcd::Store;
use podlab_model::admissionregistration::{
    MutatingWebhookConfiguration, ValidatingWebhookConfiguration,
};
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::Value;

use super::attributes::Attributes;
use super::dynamic::BuiltIn;
use super::{AdmissionCtx, lookup_all, matching, versions};
use crate::preview::WebhookName;
use crate::status::Status;
use crate::stored::Stored;
use calls::CallKey;
use hook::Hook;
use response::Admitted;

/// Runs the mutating webhooks in order. If one changes the object, calls `reinvoke_built_in` and
/// then reinvokes the webhooks with `reinvocationPolicy: IfNeeded`.
///
/// # Errors
/// A webhook's rejection, or a placeholder while a call is queued.
pub(super) fn mutate<'r>(
    attrs: &mut Attributes<'r>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
    reinvoke_built_in: BuiltIn<'_, Attributes<'r>>,
) -> Result<(), Box<Status>> {
    let hooks = mutating_hooks(ctx);

    // A reinvocable webhook runs again only if the object changed after it was called.
    let mut reinvocable = Vec::new();
    let mut to_reinvoke = Vec::new();
    let mut is_changed = false;
    for (index, hook) in hooks.iter().enumerate() {
        let Some(has_changed) = call_mutating_hook(attrs, old, hook, 0, ctx)? else { continue };
        if has_changed {
            is_changed = true;
            to_reinvoke = reinvocable.clone();
        }
        if hook.is_reinvocable {
            reinvocable.push(index);
        }
    }

    if !is_changed {
        return Ok(());
    }

    // The built-in plug-ins see what the webhooks have added, such as a sidecar without a token.
    let before = attrs.object.clone();
    reinvoke_built_in(attrs, ctx)?;
    if attrs.object != before {
        to_reinvoke = reinvocable;
    }

    for index in to_reinvoke {
        call_mutating_hook(attrs, old, &hooks[index], 1, ctx)?;
    }
    Ok(())
}

/// Returns whether the webhook changed the object; `None` if it does not match the request.
fn call_mutating_hook(
    attrs: &mut Attributes<'_>,
    old: Option<&Object>,
    hook: &Hook,
    round: u8,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<Option<bool>, Box<Status>> {
    let Some(seen) = hook.select(attrs, ctx)? else { return Ok(None) };
    let patch = match ask_mutating_hook(&seen, old, hook, round, ctx)? {
        Answer::NotCalled => return Ok(None),
        Answer::Allowed => return Ok(Some(false)),
        Answer::Patched(patch) => patch,
    };

    let changed = response::apply_patch(hook, &seen.object, &patch)?;
    if changed == seen.object {
        return Ok(Some(false));
    }

    let seen = seen.into_owned();
    versions::take_changes(attrs, &seen, changed, ctx)?;
    Ok(Some(true))
}

/// Calls the mutating webhooks for a deletion or a connection, which they may deny but not change.
pub(super) fn consult_mutating(
    attributes: &Attributes<'_>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    for hook in &mutating_hooks(ctx) {
        let Some(attributes) = hook.select(attributes, ctx)? else { continue };
        let Answer::Patched(patch) = ask_mutating_hook(&attributes, old, hook, 0, ctx)? else {
            continue;
        };
        let patched = response::apply_patch(hook, &attributes.object, &patch);
        if !patched.is_ok_and(|patched| patched == attributes.object) {
            let name = &hook.name.webhook;
            return Err(Box::new(Status::internal(&format!(
                "admission webhook \"{name}\" attempted to modify the object, which is not \
                 supported for this operation"
            ))));
        }
    }
    Ok(())
}

/// The outcome of a mutating webhook that does not deny the request.
enum Answer {
    /// A preview calls no webhook.
    NotCalled,
    Allowed,
    /// With a base64-encoded JSON patch.
    Patched(Value),
}

fn ask_mutating_hook(
    attributes: &Attributes<'_>,
    old: Option<&Object>,
    hook: &Hook,
    round: u8,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<Answer, Box<Status>> {
    if hook.is_only_previewed(Kind::MutatingWebhookConfiguration, ctx) {
        return Ok(Answer::NotCalled);
    }

    let key = CallKey::new(hook, true, round, old);
    let Some(result) = ctx.calls.result_for(&key).cloned() else {
        return Err(ctx.calls.enqueue(key, hook, attributes, ctx.store, ctx.random));
    };

    let Admitted { patch, warnings } = response::interpret(hook, result)?;
    ctx.warnings.extend(warnings);
    Ok(patch.map_or(Answer::Allowed, Answer::Patched))
}

/// Calls the validating webhooks in parallel.
///
/// # Errors
/// The first rejection to arrive, or a placeholder while a call is queued.
pub(super) fn validate(
    attributes: &Attributes<'_>,
    old: Option<&Object>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    let mut completed = Vec::new();
    let mut pending = None;
    let hooks = validating_hooks(ctx);
    for hook in &hooks {
        let Some(attributes) = hook.select(attributes, ctx)? else { continue };
        if hook.is_only_previewed(Kind::ValidatingWebhookConfiguration, ctx) {
            continue;
        }
        let key = CallKey::new(hook, false, 0, old);
        if ctx.calls.result_for(&key).is_none() {
            pending = Some(ctx.calls.enqueue(key, hook, &attributes, ctx.store, ctx.random));
        } else {
            completed.push((ctx.calls.arrival_order(&key), key, hook));
        }
    }

    if let Some(placeholder) = pending {
        return Err(placeholder);
    }

    // Of several rejections, the client gets the one that arrived first.
    completed.stable_sort_by_key(|(order, ..)| *order);
    let mut rejection = None;
    for (_, key, hook) in completed {
        let Some(result) = ctx.calls.result_for(&key).cloned() else { continue };
        match response::interpret(hook, result) {
            Ok(verdict) => ctx.warnings.extend(verdict.warnings),
            Err(status) => rejection = rejection.or(Some(status)),
        }
    }
    rejection.map_or(Ok(()), Err)
}

pub(super) fn has_rule_for(attributes: &Attributes<'_>, store: &Store<Stored>) -> bool {
    let mutating = lookup_all::<MutatingWebhookConfiguration>(store, "");
    let validating = lookup_all::<ValidatingWebhookConfiguration>(store, "");

    let mutating = mutating.iter().flat_map(|one| hook::mutating_hooks(one));
    let validating = validating.iter().flat_map(|one| hook::validating_hooks(one));
    mutating.chain(validating).any(|hook| {
        matching::match_rules(&hook.rules, hook.match_policy.as_deref(), attributes).is_some()
    })
}

fn mutating_hooks(ctx: &AdmissionCtx<'_>) -> Vec<Hook> {
    if !ctx.has(super::Plugin::MutatingAdmissionWebhook) {
        return Vec::new();
    }
    let all = lookup_all::<MutatingWebhookConfiguration>(ctx.store, "");
    all.iter().flat_map(|one| hook::mutating_hooks(one)).collect()
}

fn validating_hooks(ctx: &AdmissionCtx<'_>) -> Vec<Hook> {
    if !ctx.has(super::Plugin::ValidatingAdmissionWebhook) {
        return Vec::new();
    }
    let all = lookup_all::<ValidatingWebhookConfiguration>(ctx.store, "");
    all.iter().flat_map(|one| hook::validating_hooks(one)).collect()
}

impl Hook {
    /// A preview notes the webhook in place of calling it.
    fn is_only_previewed(&self, kind: Kind, ctx: &AdmissionCtx<'_>) -> bool {
        let Some(preview) = ctx.preview else { return false };
        let configuration = ObjectKey::new(kind, "", Arc::clone(&self.name.configuration));
        let name = Arc::clone(&self.name.webhook);
        preview.borrow_mut().webhooks.push(WebhookName { configuration, name });
        true
    }

    /// The request in the version that the webhook wants; `None` if it does not want the request.
    /// Fails if a match condition cannot be evaluated and the webhook fails closed.
    fn select<'s, 'r>(
        &self,
        attrs: &'s Attributes<'r>,
        ctx: &mut AdmissionCtx<'_>,
    ) -> Result<Option<Cow<'s, Attributes<'r>>>, Box<Status>> {
        let store = ctx.store;
        let Some(version) = matching::match_rules(&self.rules, self.match_policy.as_deref(), attrs)
        else {
            return Ok(None);
        };
        if attrs.is_exempt()
            || !matching::matches_namespace_selector(self.namespace_selector.as_ref(), attrs, store)
            || !matching::matches_object_selector(self.object_selector.as_ref(), attrs)
        {
            return Ok(None);
        }

        let attrs = versions::convert(attrs, version, ctx)?;
        if self.conditions.is_empty() {
            return Ok(Some(attrs));
        }
        match matching::matches_conditions(&self.conditions, &matching::cel_scope(&attrs)) {
            Ok(holds) => Ok(holds.then_some(attrs)),
            Err(_) if self.ignores_failures => Ok(None),
            Err(reason) => {
                Err(Box::new(Status::forbidden(attrs.request.kind, attrs.display_name(), &reason)))
            }
        }
    }
}

/// Identifies a webhook: its own name is unique only within its configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HookName {
    configuration: Arc<str>,
    webhook: Arc<str>,
}
