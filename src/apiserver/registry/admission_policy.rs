//! Admission policies in CEL and their bindings. Source:
//! `pkg/apis/admissionregistration/{v1/defaults.go,validation}`.

use crate::field_errors::Errors;
use podlab_engine::SimTime;
use podlab_model::admissionregistration::{
    MatchResources, MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding, Mutation,
    ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
};
use podlab_model::cel;
use podlab_model::cel::type_check::{self, Declarations};

use super::Strategy;

fn default_match(resources: &mut MatchResources) {
    resources.match_policy.get_or_insert_with(|| "Equivalent".into());
    resources.namespace_selector.get_or_insert_default();
    resources.object_selector.get_or_insert_default();
    let included = resources.resource_rules.iter_mut().flatten();
    let excluded = resources.exclude_resource_rules.iter_mut().flatten();
    for rule in included.chain(excluded) {
        rule.scope.get_or_insert_with(|| "*".into());
    }
}

/// Rejects a CEL expression that does not parse.
pub(super) fn validate_expression(
    source: &str,
    field: std::fmt::Arguments<'_>,
    errors: &mut Errors,
) {
    if let Err(error) = cel::check(source) {
        errors.invalid(field, source, error);
    }
}

/// Rejects an expression that does not compile or whose type is not `expected` (if set). Returns
/// its type.
fn validate_expression_type(
    source: &str,
    expected: Option<&str>,
    declared: &Declarations<'_>,
    field: std::fmt::Arguments<'_>,
    errors: &mut Errors,
) -> Option<String> {
    let actual = match type_check::infer_type(source, declared) {
        Ok(actual) => actual,
        Err(error) => {
            errors.invalid(field, source, format_args!("compilation failed: {error}"));
            return None;
        }
    };

    if let Some(expected) = expected
        && expected != actual
    {
        errors.invalid(field, source, format_args!("must evaluate to {expected} but got {actual}"));
    }
    Some(actual)
}

fn has_rules(resources: Option<&MatchResources>) -> bool {
    resources.is_some_and(|all| all.resource_rules.as_ref().is_some_and(|rules| !rules.is_empty()))
}

impl Strategy for ValidatingAdmissionPolicy {
    has_generation!();
    has_status!();

    fn set_defaults(&mut self) {
        let Some(spec) = &mut self.spec else { return };
        spec.failure_policy.get_or_insert_with(|| "Fail".into());
        if let Some(constraints) = &mut spec.match_constraints {
            default_match(constraints);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        errors.one_of("spec.failurePolicy", spec.failure_policy.as_deref(), &["Fail", "Ignore"]);
        match &spec.match_constraints {
            None => errors.required("spec.matchConstraints", ""),
            Some(_) if !has_rules(spec.match_constraints.as_ref()) => {
                errors.required("spec.matchConstraints.resourceRules", "");
            }
            Some(_) => {}
        }

        let mut declared =
            Declarations { has_params: spec.param_kind.is_some(), ..Declarations::default() };
        for (index, one) in spec.match_conditions.iter().flatten().enumerate() {
            let field = format!("spec.matchConditions[{index}]");
            validate_expression_type(
                &one.expression,
                Some("bool"),
                &declared,
                format_args!("{field}.expression"),
                errors,
            );
            if one.name.is_empty() {
                errors.required(format_args!("{field}.name"), "");
            }
        }

        // A variable may refer to earlier ones.
        for (index, one) in spec.variables.iter().flatten().enumerate() {
            let field = format_args!("spec.variables[{index}].expression");
            let actual = validate_expression_type(&one.expression, None, &declared, field, errors);
            declared.variables.insert(one.name.as_str(), actual.unwrap_or_else(|| "dyn".into()));
        }

        let validations = spec.validations.as_deref().unwrap_or_default();
        if validations.is_empty() && spec.audit_annotations.as_ref().is_none_or(Vec::is_empty) {
            let detail = "validations or auditAnnotations must contain at least one item";
            errors.required("spec.validations", detail);
            errors.required("spec.auditAnnotations", detail);
        }

        for (index, one) in validations.iter().enumerate() {
            let field = format!("spec.validations[{index}]");
            if one.expression.trim().is_empty() {
                errors.required(format_args!("{field}.expression"), "expression is not specified");
                continue;
            }
            validate_expression_type(
                &one.expression,
                Some("bool"),
                &declared,
                format_args!("{field}.expression"),
                errors,
            );
            if let Some(source) = &one.message_expression {
                validate_expression_type(
                    source,
                    Some("string"),
                    &declared,
                    format_args!("{field}.messageExpression"),
                    errors,
                );
            }
        }

        for (index, one) in spec.audit_annotations.iter().flatten().enumerate() {
            let field = format_args!("spec.auditAnnotations[{index}].valueExpression");
            validate_expression_type(&one.value_expression, None, &declared, field, errors);
        }
    }
}

impl Strategy for MutatingAdmissionPolicy {
    has_generation!();

    fn set_defaults(&mut self) {
        let Some(spec) = &mut self.spec else { return };
        spec.failure_policy.get_or_insert_with(|| "Fail".into());
        spec.reinvocation_policy.get_or_insert_with(|| "Never".into());
        if let Some(constraints) = &mut spec.match_constraints {
            default_match(constraints);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = self.spec.clone().unwrap_or_default();
        errors.one_of("spec.failurePolicy", spec.failure_policy.as_deref(), &["Fail", "Ignore"]);
        if spec.match_constraints.is_none() {
            errors.required("spec.matchConstraints", "");
        }
        if spec.mutations.as_ref().is_none_or(Vec::is_empty) {
            errors.required("spec.mutations", "mutations must contain at least one item");
        }

        let policies = &["Never", "IfNeeded"];
        errors.one_of("spec.reinvocationPolicy", spec.reinvocation_policy.as_deref(), policies);

        for (index, one) in spec.mutations.iter().flatten().enumerate() {
            validate_mutation(one, &format!("spec.mutations[{index}]"), errors);
        }

        for (index, one) in spec.variables.iter().flatten().enumerate() {
            validate_expression(
                &one.expression,
                format_args!("spec.variables[{index}].expression"),
                errors,
            );
        }
        for (index, one) in spec.match_conditions.iter().flatten().enumerate() {
            validate_expression(
                &one.expression,
                format_args!("spec.matchConditions[{index}].expression"),
                errors,
            );
        }
    }
}

fn validate_mutation(mutation: &Mutation, field: &str, errors: &mut Errors) {
    // The patch type says which of the two fields must hold the expression.
    let patch_type = mutation.patch_type.as_str();
    let (name, patch) = match patch_type {
        "ApplyConfiguration" => (
            "applyConfiguration",
            mutation.apply_configuration.as_ref().map(|patch| &patch.expression),
        ),
        "JSONPatch" => ("jsonPatch", mutation.json_patch.as_ref().map(|patch| &patch.expression)),
        other => {
            let types = ["ApplyConfiguration", "JSONPatch"];
            return errors.unsupported(format_args!("{field}.patchType"), other, &types);
        }
    };

    let field = format!("{field}.{name}");
    let Some(expression) = patch else {
        return errors
            .required(field, &format!("must be specified when patchType is {patch_type}"));
    };

    match expression.as_deref().unwrap_or_default().trim() {
        "" => errors.required(format_args!("{field}.expression"), "expression is not specified"),
        source => validate_expression(source, format_args!("{field}.expression"), errors),
    }
}

impl Strategy for ValidatingAdmissionPolicyBinding {
    has_generation!();

    fn set_defaults(&mut self) {
        if let Some(resources) = &mut self.spec.match_resources {
            default_match(resources);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let spec = &self.spec;
        if spec.policy_name.is_empty() {
            errors.required("spec.policyName", "");
        }

        let actions = &spec.validation_actions;
        if actions.is_empty() {
            errors.required("spec.validationActions", "at least one validation action is required");
        }
        for (index, action) in actions.iter().enumerate() {
            errors.one_of(
                format_args!("spec.validationActions[{index}]"),
                Some(action),
                &["Audit", "Deny", "Warn"],
            );
        }

        if ["Deny", "Warn"].iter().all(|action| actions.iter().any(|one| one == action)) {
            let detail = "must not contain both Deny and Warn (repeating the same validation \
                failure information in the API response and headers serves no purpose)";
            errors.invalid("spec.validationActions", serde_json::json!(actions), detail);
        }
    }
}

impl Strategy for MutatingAdmissionPolicyBinding {
    has_generation!();

    fn set_defaults(&mut self) {
        if let Some(resources) = self.spec.as_mut().and_then(|spec| spec.match_resources.as_mut()) {
            default_match(resources);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let policy = self.spec.as_ref().and_then(|spec| spec.policy_name.as_deref());
        if policy.is_none_or(str::is_empty) {
            errors.required("spec.policyName", "");
        }
    }
}
