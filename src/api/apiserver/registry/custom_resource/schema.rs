//! Validation of custom resources against the OpenAPI schema of their CRD.
//!
//! Source: `apiextensions-apiserver/pkg/apiserver/validation`; the order of the checks and their
//! texts are those of `kube-openapi/pkg/validation`.

use podlab_model::apiextensions::{JSONSchemaProps, JSONSchemaPropsOrBool};
use podlab_model::custom_schema::child_path;
use serde_json::{Map, Value};

use super::field::{Field, MapKeys};
use super::{NIL_PATH, format, number};
use crate::field_errors::Errors;

pub(super) fn check(field: &Field<'_>, errors: &mut Errors) {
    if field.is_unchanged {
        return;
    }

    check_type(field, errors);
    if !field.value.is_null() {
        check_composition(field, errors);
    }

    match field.value {
        Value::String(text) => check_string(field, text, errors),
        Value::Number(value) => number::check(field, value.as_f64().unwrap_or(0.0), errors),
        Value::Array(elements) => check_list(field, elements.len(), errors),
        _ => {}
    }

    check_enum(field, errors);
    if let Value::Object(fields) = field.value {
        check_object(field, fields, errors);
    }
}

fn check_type(field: &Field<'_>, errors: &mut Errors) {
    let Field { value, schema, path, .. } = field;
    let expected = match schema.type_.as_deref() {
        _ if schema.x_kubernetes_int_or_string == Some(true) => "integer,string",
        Some(type_) if !type_.is_empty() => type_,
        _ => return,
    };

    let actual = type_of(value);
    let fits = expected.split(',').any(|expected| match (expected, value) {
        (_, Value::Null) => schema.nullable == Some(true),
        ("number", Value::Number(_)) => true,
        ("integer", Value::Number(value)) => {
            value.is_i64() || value.as_f64().is_some_and(number::is_integer)
        }
        _ => expected == actual,
    });
    if fits {
        return;
    }

    // Where the schema has a format, most errors speak of formats in place of types.
    let (expected, actual) = match (format::recognized(schema), value) {
        (Some(format), Value::Number(value)) if value.is_i64() => (format, "int64"),
        (Some(format), Value::Number(_)) => (format, "float64"),
        (Some(format), Value::Bool(_) | Value::Object(_)) => (format, ""),
        _ => (expected, actual),
    };
    errors.wrong_type(
        path,
        actual,
        format!("{path} in body must be of type {expected}: {actual:?}"),
    );
}

fn type_of(value: &Value) -> &'static str {
    match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(number) if number.is_i64() => "integer",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "array",
        Value::Object(_) => "object",
    }
}

fn check_enum(field: &Field<'_>, errors: &mut Errors) {
    let Some(allowed) = &field.schema.enum_ else { return };
    if allowed.iter().any(|one| one.0 == *field.value) {
        return;
    }

    let allowed: Vec<String> = allowed.iter().map(|member| plain_text(&member.0)).collect();
    let allowed: Vec<&str> = allowed.iter().map(String::as_str).collect();
    errors.unsupported_value(&field.path, field.value, &allowed);
}

/// A string without its quotes, anything else as JSON.
fn plain_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn check_string(field: &Field<'_>, text: &str, errors: &mut Errors) {
    let Field { schema, path, .. } = field;

    // Lengths count characters, not bytes. Of these three errors only the first is reported.
    let length = i64::try_from(text.chars().count()).unwrap_or(i64::MAX);
    if let Some(max) = schema.max_length.filter(|max| length > *max) {
        errors.too_long(path, usize::try_from(max).unwrap_or(0));
    } else if let Some(min) = schema.min_length.filter(|min| length < *min) {
        errors.invalid(path, text, format!("{path} in body should be at least {min} chars long"));
    } else if let Some(pattern) = &schema.pattern
        // An invalid pattern is rejected when the CRD is stored.
        && regex::Regex::new(pattern).is_ok_and(|regex| !regex.is_match(text))
    {
        errors.invalid(path, text, format!("{path} in body should match '{pattern}'"));
    }

    if let Some(format) = format::recognized(schema).filter(|name| !format::matches(text, name)) {
        errors.wrong_type(path, text, format!("{path} in body must be of type {format}: {text:?}"));
    }
}

fn check_list(field: &Field<'_>, length: usize, errors: &mut Errors) {
    let Field { schema, path, .. } = field;
    for element in field.children(MapKeys::Dotted) {
        check(&element, errors);
    }

    let count = length as i64;
    if let Some(min) = schema.min_items.filter(|min| count < *min) {
        errors.invalid(path, count, format!("{path} in body should have at least {min} items"));
    }
    if let Some(max) = schema.max_items.filter(|max| count > *max) {
        errors.too_many(path, count, max);
    }
}

fn check_object(field: &Field<'_>, fields: &Map<String, Value>, errors: &mut Errors) {
    let Field { schema, path, .. } = field;

    let count = fields.len() as i64;
    if let Some(min) = schema.min_properties.filter(|min| count < *min) {
        let detail = format!("{path} in body should have at least {min} properties");
        errors.invalid(path, count, detail);
    }
    if let Some(max) = schema.max_properties.filter(|max| count > *max) {
        errors.too_many(path, count, max);
    }

    if schema.additional_properties == Some(JSONSchemaPropsOrBool::Bool(false)) {
        let is_declared =
            |name| schema.properties.as_ref().is_some_and(|all| all.contains_key(name));
        for name in fields.keys().filter(|name| !is_declared(*name)) {
            let detail = format!("{path}.{name} in body is a forbidden property");
            errors.invalid(path, name.as_str(), detail);
        }
    }

    for child in field.children(MapKeys::Dotted) {
        check(&child, errors);
    }
    for name in schema.required.iter().flatten().filter(|name| !fields.contains_key(*name)) {
        errors.required(child_path(path, name), "");
    }
}

/// `anyOf`, `oneOf`, `allOf` and `not`. If no alternative matches, the errors of the first are
/// reported too.
fn check_composition(field: &Field<'_>, errors: &mut Errors) {
    let Field { schema, path, .. } = field;

    // `check_type` has already covered int-or-string.
    let is_int_or_string = schema.x_kubernetes_int_or_string == Some(true);
    let any = errors_by_schema(field, schema.any_of.as_deref());
    if !is_int_or_string && !any.is_empty() && count_passed(&any) == 0 {
        errors.invalid(NIL_PATH, "", format!("{path:?} must validate at least one schema (anyOf)"));
        errors.append(any[0].clone());
    }

    let one = errors_by_schema(field, schema.one_of.as_deref());
    let rule = format_args!("{path:?} must validate one and only one schema (oneOf)");
    match count_passed(&one) {
        0 if !one.is_empty() => {
            errors.invalid(NIL_PATH, "", format!("{rule}. Found none valid"));
            errors.append(one[0].clone());
        }
        0 | 1 => {}
        count => errors.invalid(NIL_PATH, "", format!("{rule}. Found {count} valid alternatives")),
    }

    let all = errors_by_schema(field, schema.all_of.as_deref());
    let passed = count_passed(&all);
    if passed < all.len() {
        for found in all {
            errors.append(found);
        }
        let none = if passed == 0 { ". None validated" } else { "" };
        errors.invalid(
            NIL_PATH,
            "",
            format!("{path:?} must validate all the schemas (allOf){none}"),
        );
    }

    if count_passed(&errors_by_schema(field, schema.not.as_deref().map(std::slice::from_ref))) > 0 {
        errors.invalid(NIL_PATH, "", format!("{path:?} must not validate the schema (not)"));
    }
}

/// Tries each of several schemas on a value.
fn errors_by_schema(field: &Field<'_>, schemas: Option<&[JSONSchemaProps]>) -> Vec<Errors> {
    let mut results = Vec::new();
    for schema in schemas.unwrap_or_default() {
        // Without the old value, an unchanged field cannot make an alternative pass.
        let alternative = Field { schema, old: None, ..field.clone() };
        let mut errors = Errors::default();
        check(&alternative, &mut errors);
        results.push(errors);
    }
    results
}

fn count_passed(results: &[Errors]) -> usize {
    results.iter().filter(|errors| errors.is_empty()).count()
}
