//! Validation of label selectors.
//!
//! Source: `apimachinery/pkg/apis/meta/v1/validation/validation.go`, `ValidateLabelSelector`.

use podlab_model::metav1::LabelSelector;
use podlab_model::names;
use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;

pub(super) fn validate(selector: Option<&LabelSelector>, field: Path<'_>, errors: &mut Errors) {
    let Some(selector) = selector else { return };
    if let Some(labels) = &selector.match_labels {
        super::metadata::validate_labels(field.child("matchLabels"), labels, errors);
    }

    let list = field.child("matchExpressions");
    for (index, expression) in selector.match_expressions.iter().flatten().enumerate() {
        let field = list.index(index);
        let values = expression.values.as_deref().unwrap_or_default();
        match expression.operator.as_str() {
            "In" | "NotIn" if values.is_empty() => {
                errors.required(
                    field.child("values"),
                    "must be specified when `operator` is 'In' or 'NotIn'",
                );
            }
            "Exists" | "DoesNotExist" if !values.is_empty() => {
                let detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
                errors.forbidden(field.child("values"), detail);
            }
            "In" | "NotIn" | "Exists" | "DoesNotExist" => {}
            other => {
                errors.invalid(field.child("operator"), other, "not a valid selector operator")
            }
        }

        errors.all_invalid(field.child("key"), &expression.key, names::label_key(&expression.key));
        for (index, value) in values.iter().enumerate() {
            errors.all_invalid(
                field.child("values").index(index),
                value,
                names::label_value(value),
            );
        }
    }
}

/// The selector as an error shows it: with the fields in Go's order, and without empty ones.
pub(super) fn to_json(selector: &LabelSelector) -> String {
    let labels = selector.match_labels.as_ref().filter(|labels| !labels.is_empty());
    let fields = [
        labels.map(|labels| format!("\"matchLabels\":{}", json!(labels))),
        selector
            .match_expressions
            .as_ref()
            .map(|all| format!("\"matchExpressions\":{}", json!(all))),
    ];
    format!("{{{}}}", fields.into_iter().flatten().collect::<Vec<_>>().join(","))
}

/// A selector that may not change.
pub(super) fn validate_unchanged(
    new: Option<&LabelSelector>,
    old: Option<&LabelSelector>,
    field: &str,
    errors: &mut Errors,
) {
    if new != old {
        let rendered = new.map_or_else(|| "null".to_owned(), to_json);
        errors.invalid_preformatted(field, &rendered, "field is immutable");
    }
}
