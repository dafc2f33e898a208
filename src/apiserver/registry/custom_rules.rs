//! The rules of a schema in CEL: `x-kubernetes-validations`.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go`. Not modelled: the
//! budget that all rules of an object share. A rule with `optionalOldSelf` is evaluated only on
//! updates.

use podlab_engine::SortedMap;
use serde_json::Value;

use crate::field_errors::Errors;
use podlab_model::apiextensions::{JSONSchemaProps, JSONSchemaPropsOrBool, ValidationRule};
use podlab_model::cel::{self, EvalError, Scope};
use podlab_model::custom_schema::{child_path, field, items};

use super::rule_cost::{self, EVALUATION_COST_MAX};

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

/// Evaluates the rules that do not use `oldSelf`, recursively.
pub(super) fn check(value: &Value, schema: &JSONSchemaProps, errors: &mut Errors) {
    walk(value, None, schema, "", errors);
}

/// Evaluates the transition rules, which use `oldSelf`.
pub(super) fn check_transition(
    value: &Value,
    old: &Value,
    schema: &JSONSchemaProps,
    errors: &mut Errors,
) {
    walk(value, Some(old), schema, "", errors);
}

fn walk(
    value: &Value,
    old: Option<&Value>,
    schema: &JSONSchemaProps,
    path: &str,
    errors: &mut Errors,
) {
    for rule in schema.x_kubernetes_validations.iter().flatten() {
        // Transition rules run only with an old value; the other rules have run in an earlier pass.
        let is_transition_rule = rule.rule.contains("oldSelf");
        if is_transition_rule == old.is_some() {
            evaluate_rule(rule, value, old, schema, path, errors);
        }
    }

    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                let Some(schema) = field(schema, name) else { continue };
                let before = old.map(|old| old.get(name));
                // Transition rules do not apply to newly added fields.
                if before != Some(None) {
                    walk(value, before.flatten(), schema, &child_path(path, name), errors);
                }
            }
        }
        Value::Array(elements) if old.is_none() => {
            let Some(schema) = items(schema) else { return };
            for (index, element) in elements.iter().enumerate() {
                walk(element, None, schema, &format!("{path}[{index}]"), errors);
            }
        }
        // Only the keys of a map list tell which old element a new one continues.
        Value::Array(elements) => {
            let (Some(keys), Some(schema)) = (&schema.x_kubernetes_list_map_keys, items(schema))
            else {
                return;
            };
            let old_elements = old.and_then(Value::as_array).into_iter().flatten();
            let before: SortedMap<_, _> =
                old_elements.map(|element| (identity(element, keys), element)).collect();

            for (index, element) in elements.iter().enumerate() {
                if let Some(old) = before.get(&identity(element, keys)) {
                    walk(element, Some(old), schema, &format!("{path}[{index}]"), errors);
                }
            }
        }
        _ => {}
    }
}

/// The values of the keys of an element of a map list.
fn identity(element: &Value, keys: &[String]) -> Vec<String> {
    keys.iter().map(|key| element[key].to_string()).collect()
}

fn evaluate_rule(
    rule: &ValidationRule,
    value: &Value,
    old: Option<&Value>,
    schema: &JSONSchemaProps,
    path: &str,
    errors: &mut Errors,
) {
    let type_ = schema.type_.as_deref().unwrap_or("object");
    if has_long_list(value) && rule_cost::at_least(&rule.rule, value) > EVALUATION_COST_MAX {
        let detail = format!(
            "'operation cancelled: actual cost limit exceeded': no further validation rules will \
             be run due to call cost exceeds limit for rule: {}",
            rule_name(rule)
        );
        return errors.invalid(if path.is_empty() { "<nil>" } else { path }, type_, detail);
    }

    let mut scope = Scope::default().with_schema("self", value, schema);
    if let Some(old) = old {
        let is_optional = rule.optional_old_self == Some(true);
        scope = if is_optional {
            scope.with_optional("oldSelf", old, schema)
        } else {
            scope.with_schema("oldSelf", old, schema)
        };
    }

    match cel::evaluate_bool(&rule.rule, &scope) {
        Ok(true) => return,
        Ok(false) => {}
        Err(error) => {
            return errors.invalid(path.to_owned(), type_, evaluation_error_message(&error, rule));
        }
    }

    let detail = failure_message(rule, &scope);
    let at = match rule.field_path.as_deref() {
        Some(inner) => child_path(path, inner.trim_start_matches('.')),
        None if path.is_empty() => "<nil>".to_owned(),
        None => path.to_owned(),
    };

    match rule.reason.as_deref() {
        Some("FieldValueForbidden") => errors.forbidden(at, &detail),
        Some("FieldValueRequired") => errors.required(at, &detail),
        Some("FieldValueDuplicate") => errors.duplicate(at, value.clone()),
        _ if value.is_object() || value.is_array() => errors.invalid_without_value(at, &detail),
        _ => errors.invalid(at, value.clone(), detail),
    }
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
