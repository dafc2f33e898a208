//! Admission policies in CEL. Source: `pkg/apis/admissionregistration/{v1/defaults.go,validation}`.

use podlab_engine::{SimTime, SortedSet};
use podlab_model::admissionregistration::{
    AuditAnnotation, MatchResources, MutatingAdmissionPolicy, Mutation, ParamKind,
    ValidatingAdmissionPolicy, Validation, Variable,
};
use podlab_model::cel::type_check::Declarations;
use podlab_model::{Meta, cel, names};

use super::Strategy;
use super::admission_match::{validate_conditions, validate_expression, validate_resources};
use crate::field_errors::Errors;
use crate::field_path::Path;

const AUDIT_ANNOTATIONS_MAX: usize = 20;
const VALUE_EXPRESSION_BYTES_MAX: usize = 5 * 1024;

pub(super) fn default_match(resources: &mut MatchResources) {
    resources.match_policy.get_or_insert_with(|| "Equivalent".into());
    // An empty selector matches everything.
    resources.namespace_selector.get_or_insert_default();
    resources.object_selector.get_or_insert_default();
    let included = resources.resource_rules.iter_mut().flatten();
    let excluded = resources.exclude_resource_rules.iter_mut().flatten();
    for rule in included.chain(excluded) {
        rule.scope.get_or_insert_with(|| "*".into());
    }
}

impl Strategy for ValidatingAdmissionPolicy {
    has_generation!();
    has_status!();

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.failure_policy.get_or_insert_with(|| "Fail".into());
        if let Some(constraints) = &mut spec.match_constraints {
            default_match(constraints);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        errors.one_of("spec.failurePolicy", spec.failure_policy.as_deref(), &["Fail", "Ignore"]);
        validate_param_kind(spec.param_kind.as_ref(), errors);
        validate_constraints(spec.match_constraints.as_ref(), errors);

        // `params` exists only in a policy that has a `paramKind`.
        let has_params = spec.param_kind.is_some();
        let field = Path::new("spec.matchConditions");
        validate_conditions(spec.match_conditions.as_deref(), has_params, field, errors);

        // A variable may refer to earlier ones.
        let mut declared = Declarations { has_params, ..Declarations::default() };
        let list = Path::new("spec.variables");
        for (index, variable) in spec.variables.iter().flatten().enumerate() {
            let field = list.index(index);
            let actual = validate_variable(variable, field, errors).and_then(|source| {
                validate_expression(source, None, &declared, field.child("expression"), errors)
            });
            // A variable that does not compile is declared as `dyn`, so that its uses add no
            // further errors.
            declared.variables.insert(&variable.name, actual.unwrap_or_else(|| "dyn".into()));
        }

        let validations = spec.validations.as_deref().unwrap_or_default();
        let annotations = spec.audit_annotations.as_deref().unwrap_or_default();
        if validations.is_empty() && annotations.is_empty() {
            let detail = "validations or auditAnnotations must contain at least one item";
            errors.required("spec.validations", detail);
            errors.required("spec.auditAnnotations", detail);
        }

        let list = Path::new("spec.validations");
        for (index, validation) in validations.iter().enumerate() {
            validate_validation(validation, &declared, list.index(index), errors);
        }
        validate_audit_annotations(annotations, self.metadata.name(), &declared, errors);
    }
}

impl Strategy for MutatingAdmissionPolicy {
    has_generation!();

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.failure_policy.get_or_insert_with(|| "Fail".into());
        if let Some(constraints) = &mut spec.match_constraints {
            default_match(constraints);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        errors.one_of("spec.failurePolicy", spec.failure_policy.as_deref(), &["Fail", "Ignore"]);
        validate_param_kind(spec.param_kind.as_ref(), errors);

        let constraints = spec.match_constraints.as_ref();
        validate_constraints(constraints, errors);
        validate_mutating_operations(constraints, "spec.matchConstraints", errors);

        let has_params = spec.param_kind.is_some();
        let field = Path::new("spec.matchConditions");
        validate_conditions(spec.match_conditions.as_deref(), has_params, field, errors);

        let list = Path::new("spec.variables");
        for (index, variable) in spec.variables.iter().flatten().enumerate() {
            let field = list.index(index);
            if let Some(source) = validate_variable(variable, field, errors) {
                validate_syntax(source, field.child("expression"), errors);
            }
        }

        let list = Path::new("spec.mutations");
        if spec.mutations.as_ref().is_none_or(Vec::is_empty) {
            errors.required(list, "mutations must contain at least one item");
        }
        for (index, mutation) in spec.mutations.iter().flatten().enumerate() {
            validate_mutation(mutation, list.index(index), errors);
        }

        // Unlike that of a webhook, it has no default.
        match spec.reinvocation_policy.as_deref() {
            None => errors.required("spec.reinvocationPolicy", ""),
            policy => errors.one_of("spec.reinvocationPolicy", policy, &["IfNeeded", "Never"]),
        }
    }
}

fn validate_param_kind(params: Option<&ParamKind>, errors: &mut Errors) {
    let Some(params) = params else { return };
    let field = "spec.paramKind.apiVersion";
    let api_version = params.api_version.as_deref().unwrap_or_default();
    let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));

    if api_version.is_empty() {
        errors.required(field, "");
    } else if version.contains('/') {
        let detail = format!("unexpected GroupVersion string: {api_version}");
        errors.invalid(field, api_version, detail);
    } else {
        if !group.is_empty() {
            errors.joined_invalid(field, group, "", &names::dns1123_subdomain(group));
        }
        if version.is_empty() {
            errors.invalid(field, api_version, "version must be specified");
        } else {
            errors.joined_invalid(field, version, "", &names::dns1035_label(version));
        }
    }

    match params.kind.as_deref() {
        None => errors.required("spec.paramKind.kind", ""),
        Some(kind) => {
            let prefix = "may have mixed case, but should otherwise match: ";
            let messages = names::dns1035_label(&kind.to_lowercase());
            errors.joined_invalid("spec.paramKind.kind", kind, prefix, &messages);
        }
    }
}

fn validate_constraints(constraints: Option<&MatchResources>, errors: &mut Errors) {
    let field = Path::new("spec.matchConstraints");
    let Some(constraints) = constraints else { return errors.required(field, "") };

    validate_resources(constraints, field, errors);
    if constraints.resource_rules.as_ref().is_none_or(Vec::is_empty) {
        errors.required(field.child("resourceRules"), "");
    }
}

/// A deletion has no object to mutate.
pub(super) fn validate_mutating_operations(
    resources: Option<&MatchResources>,
    field: &str,
    errors: &mut Errors,
) {
    let field = format!("{field}.resourceRules.operations");
    let rules = resources.iter().flat_map(|resources| resources.resource_rules.iter().flatten());
    for operation in rules.flat_map(|rule| rule.operations.iter().flatten()) {
        errors.one_of(&field, Some(operation), &["*", "CONNECT", "CREATE", "UPDATE"]);
    }
}

/// Returns the expression, if there is one to compile.
fn validate_variable<'v>(
    variable: &'v Variable,
    field: Path<'_>,
    errors: &mut Errors,
) -> Option<&'v str> {
    let name = variable.name.as_str();
    if name.trim().is_empty() {
        errors.required(field.child("name"), "name is not specified");
    } else if !cel::is_identifier(name) {
        errors.invalid(field.child("name"), name, "must be a valid CEL identifier");
    }

    if variable.expression.trim().is_empty() {
        errors.required(field.child("expression"), "expression is not specified");
        return None;
    }
    Some(&variable.expression)
}

fn validate_validation(
    validation: &Validation,
    declared: &Declarations<'_>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let at = field.child("expression");
    if validation.expression.trim().is_empty() {
        errors.required(at, "expression is not specified");
    } else {
        validate_expression(&validation.expression, Some("bool"), declared, at, errors);
    }

    let at = field.child("messageExpression");
    match validation.message_expression.as_deref() {
        Some(source) if source.trim().is_empty() => {
            errors.invalid(at, source, "must be non-empty if specified");
        }
        Some(source) => drop(validate_expression(source, Some("string"), declared, at, errors)),
        None => {}
    }

    if let Some(message) = &validation.message
        && let Some(fault) = message_fault(message)
    {
        errors.invalid(field.child("message"), message.as_str(), fault);
    }

    let reasons = ["Forbidden", "Invalid", "RequestEntityTooLarge"];
    errors.one_of(field.child("reason"), validation.reason.as_deref(), &reasons);
}

/// What is wrong with the message of a rule in CEL, in a policy or in a schema.
pub(super) fn message_fault(message: &str) -> Option<&'static str> {
    match message.trim() {
        "" => Some("must be non-empty if specified"),
        text if text.contains(['\n', '\r']) => Some("must not contain line breaks"),
        _ => None,
    }
}

fn validate_audit_annotations(
    annotations: &[AuditAnnotation],
    policy: &str,
    declared: &Declarations<'_>,
    errors: &mut Errors,
) {
    let list = Path::new("spec.auditAnnotations");
    if annotations.len() > AUDIT_ANNOTATIONS_MAX {
        let detail = format!("must not have more than {AUDIT_ANNOTATIONS_MAX} auditAnnotations");
        errors.invalid_without_value(list, &detail);
    }

    let mut keys = SortedSet::new();
    for (index, annotation) in annotations.iter().enumerate() {
        let field = list.index(index);
        // In the audit log, the name of the policy is the prefix of the key.
        let key = format!("{policy}/{}", annotation.key);
        errors.all_invalid(field.child("key"), &key, names::label_key(&key));

        let at = field.child("valueExpression");
        match annotation.value_expression.trim() {
            "" => errors.required(at, "valueExpression is not specified"),
            source if source.len() > VALUE_EXPRESSION_BYTES_MAX => {
                let limit = VALUE_EXPRESSION_BYTES_MAX;
                errors.required(at, &format!("must not exceed {limit} bytes in length"));
            }
            source => drop(validate_expression(source, None, declared, at, errors)),
        }

        if !keys.insert(key) {
            errors.duplicate(field.child("key"), annotation.key.as_str());
        }
    }
}

fn validate_mutation(mutation: &Mutation, field: Path<'_>, errors: &mut Errors) {
    let apply = mutation.apply_configuration.as_ref().map(|patch| &patch.expression);
    let apply = ("applyConfiguration", apply);
    let json = ("jsonPatch", mutation.json_patch.as_ref().map(|patch| &patch.expression));

    // The patch type says which of the two fields must hold the expression.
    let patch_type = mutation.patch_type.as_str();
    let ((name, patch), (other_name, other_patch)) = match patch_type {
        "ApplyConfiguration" => (apply, json),
        "JSONPatch" => (json, apply),
        "" => return errors.required(field.child("patchType"), ""),
        other => {
            let types = ["ApplyConfiguration", "JSONPatch"];
            return errors.unsupported(field.child("patchType"), other, &types);
        }
    };

    let at = field.child(name);
    match patch.map(|expression| expression.as_deref().unwrap_or_default().trim()) {
        None => errors.required(at, &format!("must be specified when patchType is {patch_type}")),
        Some("") => errors.required(at.child("expression"), ""),
        Some(source) => validate_syntax(source, at.child("expression"), errors),
    }

    if other_patch.is_some() {
        let detail = format!("must not be specified when patchType is {patch_type}");
        errors.invalid(field.child(other_name), format!("{{{other_name}}}"), detail);
    }
}

/// The type checker does not know `Object` and `JSONPatch`, so mutations are only parsed.
fn validate_syntax(source: &str, field: Path<'_>, errors: &mut Errors) {
    if let Err(error) = cel::check(source) {
        errors.invalid(field, source, error);
    }
}
