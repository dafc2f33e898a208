//! ValidatingAdmissionPolicy: CEL validations evaluated in the API server. See [`mutating`] for
//! MutatingAdmissionPolicy.
//!
//! Source: `apiserver/pkg/admission/plugin/policy/{generic,validating}`. Not modelled: costs.

pub(super) mod mutating;
mod params;

use podlab_etcd::Store;
use podlab_model::Meta;
use podlab_model::admissionregistration::{
    MutatingAdmissionPolicy, ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
    ValidatingAdmissionPolicySpec, Validation, Variable,
};
use podlab_model::cel::{self, CelAuthorizer, Scope};
use podlab_model::core::Namespace;
use podlab_model::{Kind, Object, ObjectKey};
use serde_json::{Value, json};

use super::attributes::Attributes;
use super::{AdmissionCtx, lookup, lookup_all, matching, versions};
use crate::authentication::service_account;
use crate::authorization::{self, Decision};
use crate::preview::Objection;
use crate::status::{FieldCause, Reason, Status};
use crate::stored::Stored;

/// The maximum size of a `messageExpression` result. Source:
/// `MaxEvaluatedMessageExpressionSizeBytes`.
const MESSAGE_MAX: usize = 5 * 1024;

/// A failed validation.
struct Denial {
    message: String,
    reason: Option<String>,
    /// The position of the validation in its policy.
    index: usize,
}

/// Evaluates all matching bound policies and fails with the first denial.
pub(super) fn validate(
    attrs: &Attributes<'_>,
    ctx: &mut AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if attrs.is_exempt() || !ctx.has(super::Plugin::ValidatingAdmissionPolicy) {
        return Ok(());
    }

    let policies = lookup_all::<ValidatingAdmissionPolicy>(ctx.store, "");
    if policies.is_empty() {
        return Ok(());
    }

    // A denial does not end the loop, because later bindings may still add warnings.
    let bindings = lookup_all::<ValidatingAdmissionPolicyBinding>(ctx.store, "");
    let store = ctx.store;
    let mut first_rejection = None;
    for policy in &policies {
        let spec = policy.spec.clone().unwrap_or_default();
        let version_of = |wanted| matching::match_resources(wanted, attrs, store);
        let Some(version) = spec.match_constraints.as_ref().and_then(version_of) else { continue };
        let attrs = &versions::convert(attrs, version, ctx)?;

        let name = policy.metadata.name();
        // A policy without a binding has no effect.
        for binding in bindings.iter().filter(|binding| binding.spec.policy_name == name) {
            let wanted = binding.spec.match_resources.as_ref();
            // A binding can only narrow what its policy matches.
            if wanted.is_some_and(|wanted| version_of(wanted).is_none()) {
                continue;
            }

            let denials = with_authorization(ctx, |authorizer| {
                evaluate_policy(&spec, binding, attrs, ctx, authorizer)
            });
            for denial in denials {
                let rejection = apply_validation_actions(name, binding, denial, attrs, ctx);
                first_rejection = first_rejection.or(rejection);
            }
        }
    }

    first_rejection.map_or(Ok(()), Err)
}

pub(super) fn has_rule_for(attrs: &Attributes<'_>, store: &Store<Stored>) -> bool {
    let mutating = lookup_all::<MutatingAdmissionPolicy>(store, "");
    let validating = lookup_all::<ValidatingAdmissionPolicy>(store, "");

    let mutating = mutating.iter().filter_map(|one| one.spec.as_ref()?.match_constraints.as_ref());
    let validating =
        validating.iter().filter_map(|one| one.spec.as_ref()?.match_constraints.as_ref());
    mutating
        .chain(validating)
        .any(|wanted| matching::match_resources(wanted, attrs, store).is_some())
}

/// Returns a rejection if the binding's actions include `Deny`.
fn apply_validation_actions(
    policy: &str,
    binding: &ValidatingAdmissionPolicyBinding,
    denial: Denial,
    attrs: &Attributes<'_>,
    ctx: &mut AdmissionCtx<'_>,
) -> Option<Box<Status>> {
    let binding_name = binding.metadata.name();
    let message = &denial.message;
    let mut rejection = None;
    for action in &binding.spec.validation_actions {
        match action.as_str() {
            "Deny" => {
                ctx.note_objection(&|| Objection::Policy {
                    policy: ObjectKey::new(Kind::ValidatingAdmissionPolicy, "", policy),
                    binding: ObjectKey::new(
                        Kind::ValidatingAdmissionPolicyBinding,
                        "",
                        binding_name,
                    ),
                    message: message.clone(),
                });
                let error = format!(
                    "ValidatingAdmissionPolicy '{policy}' with binding '{binding_name}' denied \
                     request: {message}"
                );
                rejection = Some(denial_status(attrs, error, denial.reason.as_deref()));
            }
            "Warn" => {
                let text = format!(
                    "Validation failed for ValidatingAdmissionPolicy '{policy}' with binding \
                     '{binding_name}': {message}"
                );
                ctx.warnings.push(text.into());
            }
            // `Audit`
            _ => ctx.annotate("validation.policy.admission.k8s.io/validation_failure", &|| {
                let failure = serde_json::json!({
                    "message": message,
                    "policy": policy,
                    "binding": binding_name,
                    "expressionIndex": denial.index,
                    "validationActions": binding.spec.validation_actions,
                });
                format!("[{failure}]")
            }),
        }
    }
    rejection
}

/// Source: `validating/dispatcher.go`, `reasonToCode`.
fn denial_status(attrs: &Attributes<'_>, error: String, reason: Option<&str>) -> Box<Status> {
    let mut status = Status::forbidden(attrs.request.kind, attrs.display_name(), &error);
    // The message says "forbidden", but the default reason is `Invalid`, with 422.
    status.reason = Reason::from_name(reason.unwrap_or("Invalid"));
    status.code = match status.reason {
        Reason::Forbidden => 403,
        Reason::Unauthorized => 401,
        Reason::RequestEntityTooLarge => 413,
        _ => 422,
    };

    if let Some(details) = &mut status.details {
        details.causes.push(FieldCause::with_message(error));
    }
    Box::new(status)
}

/// Evaluates a policy under one binding, once for each parameter object.
fn evaluate_policy(
    spec: &ValidatingAdmissionPolicySpec,
    binding: &ValidatingAdmissionPolicyBinding,
    attrs: &Attributes<'_>,
    ctx: &AdmissionCtx<'_>,
    authorizer: &CelAuthorizer,
) -> Vec<Denial> {
    // With `failurePolicy: Ignore`, an error lets the request through.
    let fails_closed = spec.failure_policy.as_deref() != Some("Ignore");

    let reference = binding.spec.param_ref.as_ref();
    let params = match params::collect(spec.param_kind.as_ref(), reference, attrs, ctx.store) {
        Ok(params) => params,
        Err(_) if !fails_closed => return Vec::new(),
        Err(error) => {
            let message = format!("failed to configure binding: {error}");
            return vec![Denial { message, reason: None, index: 0 }];
        }
    };

    let mut denials = Vec::new();
    for param in params {
        let scope = policy_scope(attrs, &param, ctx, authorizer);
        let conditions = spec.match_conditions.as_deref().unwrap_or_default();
        match matching::matches_conditions(conditions, &scope) {
            Ok(true) => {}
            Ok(false) => continue,
            Err(_) if !fails_closed => continue,
            Err(message) => {
                denials.push(Denial { message, reason: None, index: 0 });
                continue;
            }
        }

        let (scope, variable_errors) =
            with_variables(spec.variables.as_deref().unwrap_or_default(), scope);
        for (index, validation) in spec.validations.iter().flatten().enumerate() {
            denials.extend(evaluate_validation(
                validation,
                index,
                &scope,
                &variable_errors,
                fails_closed,
            ));
        }
    }
    denials
}

/// The CEL variables available to a policy.
fn policy_scope(
    attrs: &Attributes<'_>,
    param: &Value,
    ctx: &AdmissionCtx<'_>,
    authorizer: &CelAuthorizer,
) -> Scope {
    // `namespaceObject` is null for cluster-scoped objects, and a Namespace is one.
    let namespace = match attrs.request.kind {
        Kind::Namespace => None,
        _ => lookup::<Namespace>(ctx.store, "", &attrs.request.namespace),
    };
    let namespace =
        namespace.map_or(Value::Null, |namespace| Object::Namespace(namespace).to_value());

    let authz = authorization::Attributes::from_request(attrs.request, &attrs.request.user);
    let resource = json!({
        "group": authz.group, "resource": authz.resource, "subresource": authz.subresource,
        "namespace": authz.namespace, "name": attrs.name(),
    });

    let scope =
        matching::cel_scope(attrs).with("params", param).with("namespaceObject", &namespace);
    scope.with_authorizer(authorizer, resource)
}

/// Reruns `compute` until every `authorizer` check that its expressions make has been resolved.
fn with_authorization<T>(ctx: &AdmissionCtx<'_>, compute: impl Fn(&CelAuthorizer) -> T) -> T {
    let authorizer = CelAuthorizer::default();
    loop {
        let computed = compute(&authorizer);
        let Some(check) = authorizer.take_pending() else { return computed };

        // The check is for the requester, unless the expression names a ServiceAccount.
        let account = check
            .account
            .split_once(':')
            .map(|(namespace, name)| service_account::user(namespace, name));

        let attributes = authorization::Attributes {
            user: account.as_ref().unwrap_or(&ctx.request.user),
            verb: &check.verb,
            group: &check.group,
            resource: &check.resource,
            subresource: &check.subresource,
            namespace: &check.namespace,
            name: &check.name,
            fields: "",
            path: &check.path,
        };

        let (decision, reason) = ctx.authorizer.decide(&attributes, ctx.store);
        authorizer.record_decision(&check, decision == Decision::Allow, &reason);
    }
}

/// Adds `variables` to the scope; also returns the name and error of each one that failed.
fn with_variables(variables: &[Variable], scope: Scope) -> (Scope, Vec<(String, String)>) {
    let mut values = serde_json::Map::new();
    let mut variable_errors = Vec::new();
    for variable in variables {
        // A variable can use those that are declared before it.
        let partial_scope = scope.clone().with("variables", &Value::Object(values.clone()));
        match cel::evaluate(&variable.expression, &partial_scope) {
            Ok(value) => {
                values.insert(variable.name.clone(), value);
            }
            Err(error) => variable_errors.push((variable.name.clone(), error)),
        }
    }
    (scope.with("variables", &Value::Object(values)), variable_errors)
}

fn evaluate_validation(
    validation: &Validation,
    index: usize,
    scope: &Scope,
    variable_errors: &[(String, String)],
    fails_closed: bool,
) -> Option<Denial> {
    let expression = validation.expression.trim();
    match cel::evaluate_condition(&validation.expression, scope) {
        Ok(true) => None,
        Ok(false) => {
            // The message is the first usable one of `messageExpression`, `message` and a default.
            let given =
                validation.message.as_deref().map(str::trim).filter(|text| !text.is_empty());
            let message = computed_message(validation, scope)
                .or(given.map(str::to_owned))
                .unwrap_or_else(|| format!("failed expression: {expression}"));
            Some(Denial { message, reason: validation.reason.clone(), index })
        }
        Err(_) if !fails_closed => None,
        Err(error) => {
            // Upstream evaluates variables lazily, so the error is reported where the variable is
            // used.
            let failed_variable = variable_errors
                .iter()
                .find(|(name, _)| expression.contains(&format!("variables.{name}")));
            let message = match failed_variable {
                Some((name, cause)) => format!(
                    "expression '{expression}' resulted in error: composited variable \"{name}\" \
                     fails to evaluate: {cause}"
                ),
                None => error,
            };
            Some(Denial { message, reason: None, index })
        }
    }
}

/// The result of `messageExpression`, if that is one line of reasonable length.
fn computed_message(validation: &Validation, scope: &Scope) -> Option<String> {
    let value = cel::evaluate(validation.message_expression.as_deref()?, scope).ok()?;
    let text = value.as_str()?.trim();
    let is_usable = !text.is_empty() && text.len() <= MESSAGE_MAX && !text.contains('\n');
    is_usable.then(|| text.to_owned())
}
