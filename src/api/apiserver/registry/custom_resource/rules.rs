//! The rules of a schema in CEL: `x-kubernetes-validations`.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go`. Not modelled: the
//! budget that all rules of an object share.

use podlab_model::apiextensions::{JSONSchemaProps, JSONSchemaPropsOrBool, ValidationRule};
use podlab_model::cel::{self, EvalError, Scope};
use podlab_model::custom_schema::{child_path, items};
use serde_json::Value;

use super::field::{Field, MapKeys};
use crate::field_errors::Errors;
use crate::registry::rule_cost::{self, EVALUATION_COST_MAX};

/// The cost of a rule is worked out only for a value with a list of so many items.
const LONG_LIST: usize = 32;

/// Whether a schema has rules, at any depth.
pub(super) fn has_rules(schema: &JSONSchemaProps) -> bool {
    let has_own = schema.x_kubernetes_validations.as_ref().is_some_and(|rules| !rules.is_empty());
    let additional = match &schema.additional_properties {
        Some(JSONSchemaPropsOrBool::Schema(inner)) => Some(&**inner),
        _ => None,
    };

    let properties = schema.properties.iter().flatten().map(|(_, inner)| inner);
    has_own || properties.chain(items(schema)).chain(additional).any(has_rules)
}

/// Evaluates the rules of a field and of all fields in it. A null has none.
pub(super) fn check(field: &Field<'_>, errors: &mut Errors) {
    if field.value.is_null() {
        return;
    }

    for rule in field.schema.x_kubernetes_validations.iter().flatten() {
        evaluate_rule(rule, field, errors);
    }
    for child in field.children(MapKeys::Bracketed) {
        check(&child, errors);
    }
}

fn evaluate_rule(rule: &ValidationRule, field: &Field<'_>, errors: &mut Errors) {
    let Some(scope) = scope_of(rule, field) else { return };

    let type_ = field.schema.type_.as_deref().unwrap_or("object");
    if has_long_list(field.value)
        && rule_cost::at_least(&rule.rule, field.value) > EVALUATION_COST_MAX
    {
        let detail = format!(
            "'operation cancelled: actual cost limit exceeded': no further validation rules will \
             be run due to call cost exceeds limit for rule: {}",
            rule_name(rule)
        );
        return errors.invalid(field.error_path(), type_, detail);
    }

    match cel::evaluate_bool(&rule.rule, &scope) {
        Ok(true) => {}
        Ok(false) if field.is_unchanged && !is_transition_rule(rule) => {
            errors.tolerate(failure(rule, field, &scope))
        }
        Ok(false) => errors.append(failure(rule, field, &scope)),
        Err(error) => {
            errors.invalid(field.error_path(), type_, evaluation_error_message(&error, rule))
        }
    }
}

fn is_transition_rule(rule: &ValidationRule) -> bool {
    rule.rule.contains("oldSelf")
}

/// The variables of a rule; `None` if it needs an old value and there is none.
fn scope_of(rule: &ValidationRule, field: &Field<'_>) -> Option<Scope> {
    let schema = field.schema;
    let old = field.old.filter(|old| !old.is_null());
    let is_optional = rule.optional_old_self == Some(true);
    if old.is_none() && !is_optional && is_transition_rule(rule) {
        return None;
    }

    let scope = Scope::default().with_schema("self", field.value, schema);
    Some(match (old, is_optional) {
        (Some(old), true) => scope.with_optional("oldSelf", old, schema),
        (Some(old), false) => scope.with_schema("oldSelf", old, schema),
        (None, true) => scope.with_empty_optional("oldSelf"),
        (None, false) => scope,
    })
}

/// The error for a rule that does not hold.
fn failure(rule: &ValidationRule, field: &Field<'_>, scope: &Scope) -> Errors {
    let value = field.value;
    let detail = failure_message(rule, scope);
    let at = match rule.field_path.as_deref() {
        Some(inner) => child_path(&field.path, inner.trim_start_matches('.')),
        None => field.error_path().to_owned(),
    };

    let mut errors = Errors::default();
    match rule.reason.as_deref() {
        Some("FieldValueForbidden") => errors.forbidden(at, &detail),
        Some("FieldValueRequired") => errors.required(at, &detail),
        Some("FieldValueDuplicate") => errors.duplicate(at, value.clone()),
        _ if value.is_object() || value.is_array() => errors.invalid_without_value(at, &detail),
        _ => errors.invalid(at, value.clone(), detail),
    }
    errors
}

/// The result of `messageExpression`, else `message`, else the rule itself.
fn failure_message(rule: &ValidationRule, scope: &Scope) -> String {
    let computed =
        rule.message_expression.as_deref().and_then(|source| cel::evaluate(source, scope).ok());
    let text = computed.as_ref().and_then(Value::as_str).map(str::trim).unwrap_or_default();
    if !text.is_empty() && !text.contains('\n') {
        return text.to_owned();
    }

    match rule.message.as_deref().map(str::trim).filter(|message| !message.is_empty()) {
        Some(message) => message.to_owned(),
        None => format!("failed rule: {}", rule.rule.trim()),
    }
}

fn has_long_list(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.len() >= LONG_LIST || items.iter().any(has_long_list),
        Value::Object(fields) => fields.values().any(has_long_list),
        _ => false,
    }
}

fn rule_name(rule: &ValidationRule) -> &str {
    rule.message.as_deref().filter(|message| !message.is_empty()).unwrap_or(&rule.rule).trim()
}

fn evaluation_error_message(error: &EvalError, rule: &ValidationRule) -> String {
    let rule_name = rule_name(rule);
    match error {
        EvalError::Compile(reason) => format!("rule compile error: {reason}"),
        EvalError::Runtime(reason) if reason.starts_with("no such overload") => {
            let detail =
                "call arguments did not match a supported operator, function or macro signature";
            format!("'{reason}': {detail} for rule: {rule_name}")
        }
        EvalError::Runtime(reason) => format!("{reason} evaluating rule: {rule_name}"),
    }
}
