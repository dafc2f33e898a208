//! MutatingAdmissionPolicy: CEL mutations evaluated in the API server, as an apply configuration or
//! a JSON patch.
//!
//! Source:
//! `apiserver/pkg/admission/plugin/policy/{generic/policy_dispatcher.go,mutating/{dispatcher.go,patch}}`.

use podlab_model::admissionregistration::{
    MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding, MutatingAdmissionPolicySpec, Mutation,
};
use podlab_model::cel::{self, CelAuthorizer, Constructed, Scope};
use podlab_model::fields::{MergeSchema, merge};
use podlab_model::{Kind, Meta, patch};
use serde_json::Value;
use thiserror::Error;

use super::{params, policy_scope, with_authorization, with_variables};
use crate::admission::attributes::{Attributes, Form};
use crate::admission::{AdmissionCtx, lookup_all, matching, versions};
use crate::decode;
use crate::status::{FieldCause, Reason, Status};

/// Selects the policies to run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::admission) enum Round {
    /// All matching policies.
    First,
    /// Only those with `reinvocationPolicy: IfNeeded`.
    Reinvocation,
}

struct PolicyError {
    message: String,
    reason: Reason,
}

/// Why a mutation could not be applied.
#[derive(Debug, Error)]
enum MutationError {
    #[error("{0}")]
    Evaluation(String),
    #[error("type mismatch: {0}")]
    TypeMismatch(String),
    #[error("JSON Patch: {0}")]
    JsonPatch(String),
    #[error("error applying patch: failed to convert patch object to typed object: {0}")]
    Conversion(String),
    #[error("error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: {}", .0.join(", "))]
    Atomic(Vec<String>),
    #[error("{0}")]
    Undecodable(String),
}

/// Runs the matching bound policies in order; returns whether the object changed.
///
/// # Errors
/// If a policy that fails closed has an error.
pub(in crate::admission) fn mutate(
    attrs: &mut Attributes<'_>,
    round: Round,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<bool, Box<Status>> {
    let policies = lookup_all::<MutatingAdmissionPolicy>(ctx.store, "");
    if policies.is_empty() || !ctx.has(crate::admission::Plugin::MutatingAdmissionPolicy) {
        return Ok(false);
    }

    let bindings = lookup_all::<MutatingAdmissionPolicyBinding>(ctx.store, "");
    let store = ctx.store;
    let before = attrs.object.clone();
    let mut errors = Vec::new();
    for policy in &policies {
        let spec = policy.spec.clone().unwrap_or_default();
        if round == Round::Reinvocation && spec.reinvocation_policy.as_deref() != Some("IfNeeded") {
            continue;
        }

        let constraints = spec.match_constraints.as_ref();
        let Some(version) =
            constraints.and_then(|wanted| matching::match_resources(wanted, attrs, store))
        else {
            continue;
        };

        let name = policy.metadata.name();
        for binding in &bindings {
            let binding_spec = binding.spec.clone().unwrap_or_default();
            let wanted = binding_spec.match_resources.as_ref();
            if binding_spec.policy_name.as_deref() != Some(name)
                || wanted
                    .is_some_and(|wanted| matching::match_resources(wanted, attrs, store).is_none())
            {
                continue;
            }

            // An authorization check makes the policy run again, so each run starts from a copy.
            let seen = versions::convert(attrs, version, ctx)?.into_owned();
            let (changed, found) = with_authorization(ctx, |authorizer| {
                let mut copy = seen.clone();
                let errors = invoke(&spec, binding, &mut copy, ctx, authorizer);
                (copy.object, errors)
            });
            if changed != seen.object {
                versions::take_changes(attrs, &seen, changed, ctx)?;
            }

            if spec.failure_policy.as_deref() == Some("Ignore") {
                continue;
            }
            let binding_name = binding.metadata.name();
            for error in found {
                let message = format!(
                    "policy '{name}' with binding '{binding_name}' denied request: {}",
                    error.message
                );
                errors.push(PolicyError { message, ..error });
            }
        }
    }

    if errors.is_empty() { Ok(attrs.object != before) } else { Err(denial_status(errors, attrs)) }
}

/// Applies one policy under one binding, once for each parameter object.
fn invoke(
    spec: &MutatingAdmissionPolicySpec,
    binding: &MutatingAdmissionPolicyBinding,
    attrs: &mut Attributes<'_>,
    ctx: &AdmissionCtx<'_>,
    authorizer: &CelAuthorizer,
) -> Vec<PolicyError> {
    let reference = binding.spec.as_ref().and_then(|spec| spec.param_ref.as_ref());
    let params = match params::collect(spec.param_kind.as_ref(), reference, attrs, ctx.store) {
        Ok(params) => params,
        Err(detail) => {
            let message = format!("failed to configure binding: {detail}");
            return vec![PolicyError { message, reason: Reason::Forbidden }];
        }
    };

    let mut errors = Vec::new();
    for param in params {
        let scope = policy_scope(attrs, &param, ctx, authorizer);
        let conditions = spec.match_conditions.as_deref().unwrap_or_default();
        match matching::matches_conditions(conditions, &scope) {
            Ok(true) => {}
            Ok(false) => continue,
            Err(message) => {
                errors.push(PolicyError { message, reason: Reason::Invalid });
                continue;
            }
        }

        for mutation in spec.mutations.iter().flatten() {
            // Each mutation sees the result of the one before.
            let scope = policy_scope(attrs, &param, ctx, authorizer);
            let (scope, _) = with_variables(spec.variables.as_deref().unwrap_or_default(), scope);
            if let Err(error) = apply_mutation(mutation, attrs, &scope) {
                errors.push(PolicyError { message: error.to_string(), reason: Reason::Invalid });
            }
        }
    }
    errors
}

fn apply_mutation(
    mutation: &Mutation,
    attrs: &mut Attributes<'_>,
    scope: &Scope,
) -> Result<(), MutationError> {
    let changed = if mutation.patch_type == "JSONPatch" {
        let source = mutation.json_patch.as_ref().and_then(|patch| patch.expression.as_deref());
        match apply_json_patch(&attrs.object, &construct(source, scope)?)? {
            Some(changed) => changed,
            None => return Ok(()),
        }
    } else {
        let source =
            mutation.apply_configuration.as_ref().and_then(|one| one.expression.as_deref());
        let configuration =
            construct(source, scope)?.object("Object").map_err(MutationError::TypeMismatch)?;
        apply_configuration(attrs, configuration)?
    };

    attrs.set_object(changed).map_err(|error| MutationError::Undecodable(error.to_string()))
}

fn construct(source: Option<&str>, scope: &Scope) -> Result<Constructed, MutationError> {
    cel::construct(source.unwrap_or_default(), scope).map_err(MutationError::Evaluation)
}

/// `None` if a `test` operation fails. Source: `(*jsonPatcher).Patch`.
fn apply_json_patch(
    current: &Value,
    operations: &Constructed,
) -> Result<Option<Value>, MutationError> {
    let operations = operations.json_patch().map_err(MutationError::TypeMismatch)?;
    match patch::apply_json(current, &operations) {
        Ok(value) => Ok(Some(value)),
        // A patch whose `test` fails is skipped silently.
        Err(detail) if detail.to_string().ends_with("test failed") => Ok(None),
        Err(detail) => Err(MutationError::JsonPatch(detail.to_string())),
    }
}

/// Source: `ApplyStructuredMergeDiff`.
fn apply_configuration(
    attrs: &Attributes<'_>,
    mut configuration: Value,
) -> Result<Value, MutationError> {
    let current = &attrs.object;
    configuration["apiVersion"] = current["apiVersion"].clone();
    configuration["kind"] = current["kind"].clone();

    let shape = match attrs.form {
        Form::Typed(kind) => declared_shape(kind, &configuration)?,
        Form::Converted => declared_shape(attrs.request.kind, &configuration)?,
        Form::OwnBody => {
            let text = |field: &str| current[field].as_str().unwrap_or_default();
            let version = text("apiVersion");
            let kind = text("kind");

            // Upstream looks for the type in the OpenAPI document of its own group, which has it
            // only if the resource is in that group too.
            if version != attrs.request.kind.api_version() {
                let detail = format!("no corresponding type for {version}, Kind={kind}");
                return Err(MutationError::Conversion(detail));
            }
            MergeSchema::for_gvk(version, kind)
        }
    };

    let mut atomic = Vec::new();
    find_atomic(&configuration, shape, "", &mut atomic);
    if !atomic.is_empty() {
        return Err(MutationError::Atomic(atomic));
    }

    Ok(merge(current, &configuration, shape))
}

/// Fails if the configuration has a field that the kind does not have.
fn declared_shape(
    kind: Kind,
    configuration: &Value,
) -> Result<MergeSchema<'static>, MutationError> {
    let (_, unknown) = decode::patched(kind, configuration.clone())
        .map_err(|error| MutationError::Conversion(error.to_string()))?;

    match unknown.first() {
        Some(path) => {
            Err(MutationError::Conversion(format!(".{path}: field not declared in schema")))
        }
        None => Ok(MergeSchema::for_kind(kind)),
    }
}

/// Collects the paths of atomic maps and lists, which may not be mutated. Source: `findAtomics`.
fn find_atomic(value: &Value, shape: MergeSchema<'_>, path: &str, found: &mut Vec<String>) {
    match value {
        Value::Object(fields) => {
            if shape.is_atomic_map() {
                found.push(path.to_owned());
            }
            for (name, value) in fields.iter().filter(|(name, _)| shape.declares(name)) {
                find_atomic(value, shape.field(name), &format!("{path}.{name}"), found);
            }
        }
        Value::Array(items) => {
            if !shape.is_associative() {
                found.push(path.to_owned());
            }
            for (index, item) in items.iter().enumerate() {
                find_atomic(item, shape.elements(), &format!("{path}[{index}]"), found);
            }
        }
        _ => {}
    }
}

/// The first error supplies the message; all are listed as causes. Source:
/// `(*policyDispatcher).Dispatch`.
fn denial_status(errors: Vec<PolicyError>, attrs: &Attributes<'_>) -> Box<Status> {
    let mut status = Status::forbidden(attrs.request.kind, attrs.display_name(), "");
    if let Some(first) = errors.first() {
        status.message.clone_from(&first.message);
        status.reason = first.reason;
    }
    if let Some(details) = &mut status.details {
        details
            .causes
            .extend(errors.into_iter().map(|error| FieldCause::with_message(error.message)));
    }
    Box::new(status)
}
