//! Values such as `maxUnavailable`, which are a number of Pods or a percentage of them.

use podlab_model::metav1::IntOrString;
use podlab_model::names;
use serde_json::json;

use crate::field_errors::Errors;

pub(super) fn validate_at_most_100_percent(value: &IntOrString, field: &str, errors: &mut Errors) {
    if matches!(value, IntOrString::String(_))
        && int_or_percent_value(value).is_some_and(|percent| percent > 100)
    {
        errors.invalid(field, json!(value), "must not be greater than 100%");
    }
}

/// Rejects a negative number or a malformed percentage.
pub(super) fn validate_int_or_percent(value: &IntOrString, field: &str, errors: &mut Errors) {
    match value {
        IntOrString::String(text) if !names::percent(text).is_empty() => {
            for message in names::percent(text) {
                errors.invalid(field, text.as_str(), message);
            }
        }
        IntOrString::Int(number) if *number < 0 => {
            errors.invalid(field, *number, "must be greater than or equal to 0");
        }
        _ => {}
    }
}

fn int_or_percent_value(value: &IntOrString) -> Option<i32> {
    match value {
        IntOrString::Int(number) => Some(*number),
        IntOrString::String(text) => text.strip_suffix('%')?.parse().ok(),
    }
}

/// A malformed text counts as zero too. Source: `getIntOrPercentValue`.
pub(super) fn is_zero(value: &IntOrString) -> bool {
    match value {
        IntOrString::Int(number) => *number == 0,
        IntOrString::String(text) if names::percent(text).is_empty() => {
            text.trim_start_matches('0') == "%"
        }
        IntOrString::String(text) => text.parse::<i64>().unwrap_or(0) == 0,
    }
}
