//! Validation of what webhooks, policies and bindings have in common: the rules, selectors and
//! conditions that say which requests they see.
//!
//! Source: `pkg/apis/admissionregistration/validation/validation.go`.

use podlab_engine::SortedSet;
use podlab_model::admissionregistration::{
    MatchCondition, MatchResources, NamedRuleWithOperations, RuleWithOperations,
};
use podlab_model::cel::type_check::{self, Declarations};
use podlab_model::names;
use serde_json::json;

use super::label_selector;
use crate::field_errors::Errors;
use crate::field_path::Path;

const OPERATIONS: [&str; 5] = ["*", "CONNECT", "CREATE", "DELETE", "UPDATE"];
pub(super) const MATCH_POLICIES: [&str; 2] = ["Equivalent", "Exact"];
const CONDITIONS_MAX: usize = 64;

/// Source: `validateMatchResources`.
pub(super) fn validate_resources(resources: &MatchResources, field: Path<'_>, errors: &mut Errors) {
    errors.one_of(field.child("matchPolicy"), resources.match_policy.as_deref(), &MATCH_POLICIES);
    let selector = resources.namespace_selector.as_ref();
    label_selector::validate(selector, field.child("namespaceSelector"), errors);
    let selector = resources.object_selector.as_ref();
    label_selector::validate(selector, field.child("objectSelector"), errors);

    let lists = [
        ("resourceRules", &resources.resource_rules),
        ("excludeResourceRules", &resources.exclude_resource_rules),
    ];
    for (name, rules) in lists {
        for (index, rule) in rules.iter().flatten().enumerate() {
            validate_named_rule(rule, field.child(name).index(index), errors);
        }
    }
}

fn validate_named_rule(rule: &NamedRuleWithOperations, field: Path<'_>, errors: &mut Errors) {
    let list = field.child("resourceNames");
    let mut seen = SortedSet::new();
    for (index, name) in rule.resource_names.iter().flatten().enumerate() {
        errors.all_invalid(list.index(index), name, names::path_segment_name(name));
        if !seen.insert(name.as_str()) {
            errors.duplicate(list.index(index), name.as_str());
        }
    }

    let NamedRuleWithOperations { api_groups, api_versions, operations, resources, scope, .. } =
        rule.clone();
    let rule = RuleWithOperations { api_groups, api_versions, operations, resources, scope };
    validate_rule(&rule, field, errors);
}

/// Source: `validateRuleWithOperations`.
pub(super) fn validate_rule(rule: &RuleWithOperations, field: Path<'_>, errors: &mut Errors) {
    let list = field.child("operations");
    let operations = rule.operations.as_deref().unwrap_or_default();
    validate_wildcard_list(operations, "operations", list, errors);
    for (index, operation) in operations.iter().enumerate() {
        errors.one_of(list.index(index), Some(operation), &OPERATIONS);
    }

    let groups = rule.api_groups.as_deref().unwrap_or_default();
    validate_wildcard_list(groups, "API groups", field.child("apiGroups"), errors);

    let list = field.child("apiVersions");
    let versions = rule.api_versions.as_deref().unwrap_or_default();
    validate_wildcard_list(versions, "API versions", list, errors);
    for (index, _) in versions.iter().enumerate().filter(|(_, version)| version.is_empty()) {
        errors.required(list.index(index), "");
    }

    let resources = rule.resources.as_deref().unwrap_or_default();
    validate_resource_names(resources, field.child("resources"), errors);
    errors.one_of(field.child("scope"), rule.scope.as_deref(), &["*", "Cluster", "Namespaced"]);
}

fn validate_wildcard_list(list: &[String], what: &str, field: Path<'_>, errors: &mut Errors) {
    if list.is_empty() {
        errors.required(field, "");
    }
    errors.lone_wildcard(field, list, what);
}

/// Here `*` may have company, because it covers no subresource. Source: `validateResources`.
fn validate_resource_names(resources: &[String], field: Path<'_>, errors: &mut Errors) {
    if resources.is_empty() {
        errors.required(field, "");
    }

    for (index, name) in resources.iter().enumerate() {
        if name.is_empty() {
            errors.required(field.index(index), "");
        }

        let Some((resource, subresource)) = name.split_once('/') else { continue };
        for wider in [format!("{resource}/*"), format!("*/{subresource}")] {
            if resources[..index].contains(&wider) {
                let detail = format!("if '{wider}' is present, must not specify {name}");
                errors.invalid(field.index(index), name.as_str(), detail);
            }
        }
    }

    if resources.len() > 1 && resources.iter().any(|name| name == "*/*") {
        let detail = "if '*/*' is present, must not specify other resources";
        errors.invalid(field, json!(resources), detail);
    }

    // Upstream looks only at the last plain resource, so `[pods, "*"]` passes.
    let last_plain = resources.iter().rfind(|name| !name.is_empty() && !name.contains('/'));
    if resources.iter().any(|name| name == "*") && last_plain.is_some_and(|name| name != "*") {
        let detail = "if '*' is present, must not specify other resources without subresources";
        errors.invalid(field, json!(resources), detail);
    }
}

/// Conditions are evaluated before the variables of a policy, and may not use them.
pub(super) fn validate_conditions(
    conditions: Option<&[MatchCondition]>,
    has_params: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let conditions = conditions.unwrap_or_default();
    if conditions.len() > CONDITIONS_MAX {
        errors.too_many(field, conditions.len() as i64, CONDITIONS_MAX as i64);
    }

    let declared = Declarations { has_params, ..Declarations::default() };
    let mut seen = SortedSet::new();
    for (index, condition) in conditions.iter().enumerate() {
        let field = field.index(index);
        let at = field.child("expression");
        match condition.expression.trim() {
            "" => errors.required(at, ""),
            source => drop(validate_expression(source, Some("bool"), &declared, at, errors)),
        }

        let name = condition.name.as_str();
        if name.is_empty() {
            errors.required(field.child("name"), "");
            continue;
        }
        errors.all_invalid(field.child("name"), name, names::label_key(name));
        if !seen.insert(name) {
            errors.duplicate(field.child("name"), name);
        }
    }
}

/// Rejects an expression that does not compile or whose type is not `expected` (if set). Returns
/// its type.
pub(super) fn validate_expression(
    source: &str,
    expected: Option<&str>,
    declared: &Declarations<'_>,
    field: Path<'_>,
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
