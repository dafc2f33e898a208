//! Validation of custom resources against the OpenAPI schema of their CRD.
//!
//! Source:
//! `apiextensions-apiserver/pkg/apiserver/{validation,schema/listtype}`; the texts of
//! `kube-openapi/pkg/validation/errors`.

use serde_json::{Map, Value};

use crate::field_errors::Errors;
use podlab_model::apiextensions::JSONSchemaProps;
use podlab_model::custom_schema::{child_path, field, items};

use super::custom_format;

pub(super) fn check(value: &Value, schema: &JSONSchemaProps, errors: &mut Errors) {
    check_at(value, schema, "", errors);
    check_list_duplicates(value, schema, "", errors);
}

fn check_at(value: &Value, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    if value.is_null() && schema.nullable == Some(true) {
        return;
    }
    // The other checks make no sense for a value of another type.
    if !check_type(value, schema, path, errors) {
        return;
    }

    check_enum(value, schema, path, errors);
    match value {
        Value::String(text) => check_string(text, schema, path, errors),
        Value::Number(number) => {
            check_number(number.as_f64().unwrap_or(0.0), value, schema, path, errors)
        }
        Value::Array(elements) => check_list(elements, schema, path, errors),
        Value::Object(fields) => check_object(fields, schema, path, errors),
        Value::Null | Value::Bool(_) => {}
    }

    check_composition(value, schema, path, errors);
}

fn check_object(
    fields: &Map<String, Value>,
    schema: &JSONSchemaProps,
    path: &str,
    errors: &mut Errors,
) {
    for name in schema.required.iter().flatten().filter(|name| !fields.contains_key(*name)) {
        errors.required(child_path(path, name), "");
    }

    let count = fields.len() as i64;
    if let Some(max) = schema.max_properties.filter(|max| count > *max) {
        errors.too_many(path, count, max);
    }
    if let Some(min) = schema.min_properties.filter(|min| count < *min) {
        let detail = format!("{path} in body should have at least {min} properties");
        errors.invalid(path, count, detail);
    }

    for (name, value) in fields {
        if let Some(schema) = field(schema, name) {
            check_at(value, schema, &child_path(path, name), errors);
        }
    }
}

/// Returns whether the value has the schema's type.
fn check_type(value: &Value, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) -> bool {
    let expected = schema.type_.as_deref().unwrap_or_default();
    let actual = type_of(value);
    if schema.x_kubernetes_int_or_string == Some(true) {
        if matches!(actual, "integer" | "string") {
            return true;
        }
        errors.wrong_type(
            path,
            actual,
            format!("{path} in body must be of type integer,string: {actual:?}"),
        );
        return false;
    }

    let fits =
        expected.is_empty() || expected == actual || expected == "number" && actual == "integer";
    if !fits {
        errors.wrong_type(
            path,
            actual,
            format!("{path} in body must be of type {expected}: {actual:?}"),
        );
    }
    fits
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.as_f64().is_some_and(|number| number.fract() == 0.0) => {
            "integer"
        }
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

fn check_enum(value: &Value, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    let Some(allowed) = &schema.enum_ else { return };
    if allowed.iter().any(|one| one.0 == *value) {
        return;
    }

    let allowed: Vec<String> = allowed.iter().map(|member| plain_text(&member.0)).collect();
    let allowed: Vec<&str> = allowed.iter().map(String::as_str).collect();
    errors.unsupported(path, &plain_text(value), &allowed);
}

/// A string without its quotes, anything else as JSON.
fn plain_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn check_string(text: &str, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    let length = i64::try_from(text.chars().count()).unwrap_or(i64::MAX);
    if let Some(max) = schema.max_length.filter(|max| length > *max) {
        errors.too_long(path, usize::try_from(max).unwrap_or(0));
    }
    if let Some(min) = schema.min_length.filter(|min| length < *min) {
        errors.invalid(path, text, format!("{path} in body should be at least {min} chars long"));
    }

    if let Some(pattern) = &schema.pattern {
        // An invalid pattern is rejected when the CRD is stored.
        if regex::Regex::new(pattern).is_ok_and(|regex| !regex.is_match(text)) {
            errors.invalid(path, text, format!("{path} in body should match '{pattern}'"));
        }
    }

    if let Some(format) =
        schema.format.as_deref().filter(|format| !custom_format::matches_format(text, format))
    {
        errors.wrong_type(path, text, format!("{path} in body must be of type {format}: {text:?}"));
    }
}

fn check_number(
    number: f64,
    value: &Value,
    schema: &JSONSchemaProps,
    path: &str,
    errors: &mut Errors,
) {
    if let Some(max) = schema.maximum {
        let excludes = schema.exclusive_maximum == Some(true);
        if number > max || excludes && number >= max {
            let or_equal = if excludes { "" } else { "or equal to " };
            errors.invalid(
                path,
                value.clone(),
                format!("{path} in body should be less than {or_equal}{max}"),
            );
        }
    }

    if let Some(min) = schema.minimum {
        let excludes = schema.exclusive_minimum == Some(true);
        if number < min || excludes && number <= min {
            let or_equal = if excludes { "" } else { "or equal to " };
            errors.invalid(
                path,
                value.clone(),
                format!("{path} in body should be greater than {or_equal}{min}"),
            );
        }
    }

    if let Some(factor) =
        schema.multiple_of.filter(|factor| *factor > 0.0 && number % factor != 0.0)
    {
        errors.invalid(
            path,
            value.clone(),
            format!("{path} in body should be a multiple of {factor}"),
        );
    }
}

fn check_list(elements: &[Value], schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    let count = elements.len() as i64;
    if let Some(max) = schema.max_items.filter(|max| count > *max) {
        errors.too_many(path, count, max);
    }
    if let Some(min) = schema.min_items.filter(|min| count < *min) {
        errors.invalid(path, count, format!("{path} in body should have at least {min} items"));
    }

    if let Some(schema) = items(schema) {
        for (index, element) in elements.iter().enumerate() {
            check_at(element, schema, &format!("{path}[{index}]"), errors);
        }
    }
}

/// Rejects duplicates in lists of type `set` or `map`. Source: `schema/listtype/validation.go`.
fn check_list_duplicates(value: &Value, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    let elements = match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                if let Some(schema) = field(schema, name) {
                    check_list_duplicates(value, schema, &child_path(path, name), errors);
                }
            }
            return;
        }
        Value::Array(elements) => elements,
        _ => return,
    };

    let mut seen: Vec<Value> = Vec::new();
    for (index, element) in elements.iter().enumerate() {
        let Some(identity) = identity(element, schema) else { break };
        if seen.contains(&identity) {
            errors.duplicate(format_args!("{path}[{index}]"), identity);
        } else {
            seen.push(identity);
        }
    }

    let Some(schema) = items(schema) else { return };
    for (index, element) in elements.iter().enumerate() {
        check_list_duplicates(element, schema, &format!("{path}[{index}]"), errors);
    }
}

/// What must be unique among the elements of a list; `None` if they may repeat.
fn identity(element: &Value, list: &JSONSchemaProps) -> Option<Value> {
    let keys = list.x_kubernetes_list_map_keys.iter().flatten();
    match list.x_kubernetes_list_type.as_deref()? {
        "set" => Some(element.clone()),
        "map" => Some(keys.map(|key| (key.clone(), element[key].clone())).collect()),
        _ => None,
    }
}

fn errors_for(value: &Value, schema: &JSONSchemaProps, path: &str) -> Errors {
    let mut errors = Errors::default();
    check_at(value, schema, path, &mut errors);
    errors
}

/// `allOf`, `anyOf`, `oneOf` and `not`. If no alternative matches, the errors of the first are
/// reported too. The field path is `<nil>`, as in Go.
fn check_composition(value: &Value, schema: &JSONSchemaProps, path: &str, errors: &mut Errors) {
    const NIL_PATH: &str = "<nil>";
    let passes = |schema: &JSONSchemaProps| errors_for(value, schema, path).is_empty();

    for schema in schema.all_of.iter().flatten() {
        check_at(value, schema, path, errors);
    }

    // `check_type` has already covered int-or-string.
    let is_int_or_string = schema.x_kubernetes_int_or_string == Some(true);
    if !is_int_or_string
        && let Some(any) = &schema.any_of
        && !any.iter().any(passes)
    {
        errors.invalid(NIL_PATH, "", format!("{path:?} must validate at least one schema (anyOf)"));
        if let Some(first) = any.first() {
            errors.append(errors_for(value, first, path));
        }
    }

    if let Some(one) = &schema.one_of {
        let valid = one.iter().filter(|schema| passes(schema)).count();
        let found = match valid {
            1 => None,
            0 => Some("Found none valid".to_owned()),
            count => Some(format!("Found {count} valid alternatives")),
        };
        if let Some(found) = found {
            let detail = format!("{path:?} must validate one and only one schema (oneOf). {found}");
            errors.invalid(NIL_PATH, "", detail);
            if valid == 0
                && let Some(first) = one.first()
            {
                errors.append(errors_for(value, first, path));
            }
        }
    }

    if schema.not.as_ref().is_some_and(|schema| passes(schema)) {
        errors.invalid(NIL_PATH, "", format!("{path:?} must not validate the schema (not)"));
    }
}
