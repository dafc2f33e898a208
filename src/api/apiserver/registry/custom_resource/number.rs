//! Validation of a number against its schema: the range of its format, `multipleOf` and bounds.
//!
//! Source: `numberValidator` in `kube-openapi/pkg/validation/validate`.

use podlab_model::apiextensions::JSONSchemaProps;

use super::field::Field;
use super::{NIL_PATH, format};
use crate::field_errors::Errors;

/// The greatest integer that a float holds exactly.
const INTEGER_MAX: f64 = 9_007_199_254_740_991.0;
/// The relative error up to which a float counts as an integer. Source: `swag/conv`.
const EPSILON: f64 = 1e-9;

pub(super) fn check(field: &Field<'_>, number: f64, errors: &mut Errors) {
    let Field { schema, path, value, .. } = field;
    check_range(field, number, "Checked", errors);

    if let Some(factor) = schema.multiple_of {
        let factor = compared_with(field, factor, "MultipleOf", errors);
        if factor <= 0.0 {
            let detail =
                format!("factor MultipleOf declared for {path} must be positive: {factor}");
            errors.invalid(path, factor as i64, detail);
        } else if !is_multiple(field, number, factor) {
            let detail = format!("{path} in body should be a multiple of {factor}");
            errors.invalid(path, (*value).clone(), detail);
        }
    }

    if let Some(min) = schema.minimum {
        let min = compared_with(field, min, "Minimum boundary", errors);
        let excludes = schema.exclusive_minimum == Some(true);
        if number < min || excludes && number <= min {
            report_bound(field, "greater", min, excludes, errors);
        }
    }

    if let Some(max) = schema.maximum {
        let max = compared_with(field, max, "Maximum boundary", errors);
        let excludes = schema.exclusive_maximum == Some(true);
        if number > max || excludes && number >= max {
            report_bound(field, "less", max, excludes, errors);
        }
    }
}

/// Whether a float stands for an integer. Source: `swag.IsFloat64AJSONInteger`.
pub(super) fn is_integer(number: f64) -> bool {
    let rounded = number.round();
    number.abs() <= INTEGER_MAX && (number - rounded).abs() <= EPSILON * rounded.abs()
}

fn is_multiple(field: &Field<'_>, number: f64, factor: f64) -> bool {
    match field.value.as_i64() {
        Some(integer) if factor.fract() == 0.0 => integer % factor as i64 == 0,
        _ => is_integer(number / factor),
    }
}

/// A number of the schema, as the value is compared with it. For an integer value Kubernetes drops
/// the fraction, so that 1 is no `multipleOf` 0.1.
fn compared_with(field: &Field<'_>, limit: f64, name: &str, errors: &mut Errors) -> f64 {
    let is_in_range = check_range(field, limit, name, errors);
    if is_in_range && field.value.is_i64() { limit.trunc() } else { limit }
}

fn report_bound(field: &Field<'_>, side: &str, bound: f64, excludes: bool, errors: &mut Errors) {
    let path = &field.path;
    let or_equal = if excludes { "" } else { "or equal to " };
    let detail = format!("{path} in body should be {side} than {or_equal}{bound}");
    errors.invalid(path, field.value.clone(), detail);
}

/// Returns whether the type and format of the field can hold `number`.
fn check_range(field: &Field<'_>, number: f64, name: &str, errors: &mut Errors) -> bool {
    if is_in_range(field.schema, number) {
        return true;
    }

    let type_ = field.schema.type_.as_deref().unwrap_or_default();
    let format = match format::recognized(field.schema) {
        Some(format) => format!("with format {format}"),
        None => "(default format)".to_owned(),
    };
    let detail = format!("{name} value must be of type {type_} {format} in {}", field.path);
    errors.invalid(NIL_PATH, "", detail);
    false
}

fn is_in_range(schema: &JSONSchemaProps, number: f64) -> bool {
    let is_whole = number.fract() == 0.0;
    match (schema.type_.as_deref(), schema.format.as_deref()) {
        (Some("integer"), Some("int32")) => is_whole && i32::try_from(number as i64).is_ok(),
        (Some("integer"), _) => is_whole && number.abs() <= i64::MAX as f64,
        (Some("number"), Some("float")) => (number as f32).is_finite(),
        _ => true,
    }
}
