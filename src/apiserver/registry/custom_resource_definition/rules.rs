//! Validation of the rules in the schema of a CustomResourceDefinition:
//! `x-kubernetes-validations`.
//!
//! Source: `ValidateCustomResourceDefinitionOpenAPISchema` in
//! `apiextensions-apiserver/pkg/apis/apiextensions/validation`. **Not modelled:** the estimate of
//! a rule's cost, and type errors other than fields that do not exist.

use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::admission_policy::message_fault;
use podlab_model::apiextensions::{JSONSchemaProps, ValidationRule};
use podlab_model::cel::field_check::undefined_properties;
use podlab_model::{cel, json_text};

use super::validation::for_each_subschema;

const REASONS: [&str; 4] =
    ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"];

/// `is_sound` says that the schema has no other fault; only then are its rules compiled.
pub(super) fn validate(root: &JSONSchemaProps, is_sound: bool, field: &str, errors: &mut Errors) {
    let before = errors.count();
    for_each_rule(root, field, &mut |rule, _, field| validate_texts(rule, field, errors));

    if is_sound && errors.count() == before {
        for_each_rule(root, field, &mut |rule, schema, field| {
            compile(rule, schema, std::ptr::eq(schema, root), field, errors);
        });
    }
}

fn for_each_rule(
    schema: &JSONSchemaProps,
    field: &str,
    visit: &mut dyn FnMut(&ValidationRule, &JSONSchemaProps, Path<'_>),
) {
    for_each_subschema(schema, field, &mut |inner, field| for_each_rule(inner, field, visit));
    for (index, rule) in schema.x_kubernetes_validations.iter().flatten().enumerate() {
        visit(rule, schema, Path::new(field).child("x-kubernetes-validations").index(index));
    }
}

fn validate_texts(rule: &ValidationRule, field: Path<'_>, errors: &mut Errors) {
    let source = rule.rule.trim();
    if source.is_empty() {
        errors.required(field.child("rule"), "rule is not specified");
    } else if let Some(message) = &rule.message {
        if let Some(fault) = message_fault(message) {
            errors.invalid(field.child("message"), message.as_str(), fault);
        }
    } else if source.contains(['\n', '\r']) {
        let detail = "message must be specified if rule contains line breaks";
        errors.required(field.child("message"), detail);
    }

    if rule.message_expression.as_ref().is_some_and(|source| source.trim().is_empty()) {
        let detail = "messageExpression must be non-empty if specified";
        errors.required(field.child("messageExpression"), detail);
    }
    errors.one_of(field.child("reason"), rule.reason.as_deref(), &REASONS);
}

fn compile(
    rule: &ValidationRule,
    schema: &JSONSchemaProps,
    is_root: bool,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let expressions = [
        ("rule", "", Some(&rule.rule)),
        ("messageExpression", "messageExpression ", rule.message_expression.as_ref()),
    ];
    for (name, prefix, source) in expressions {
        let Some(source) = source else { continue };
        let undefined = undefined_properties(source, schema, is_root);
        let detail = match cel::check(source) {
            Err(error) => error,
            Ok(()) if undefined.is_empty() => continue,
            Ok(()) => format!("compilation failed: {}", undefined.join("\n")),
        };

        let detail = format!("{prefix}{detail}");
        return errors.invalid_preformatted(field.child(name), &internal_json(rule), detail);
    }
}

/// The rule as Go writes the internal type.
fn internal_json(rule: &ValidationRule) -> String {
    let fields = [
        ("Rule", json!(rule.rule)),
        ("Message", json!(rule.message.as_deref().unwrap_or_default())),
        ("MessageExpression", json!(rule.message_expression.as_deref().unwrap_or_default())),
        ("Reason", json!(rule.reason)),
        ("FieldPath", json!(rule.field_path.as_deref().unwrap_or_default())),
        ("OptionalOldSelf", json!(rule.optional_old_self)),
    ];
    let fields = fields.map(|(name, value)| format!("\"{name}\":{}", json_text::compact(&value)));
    format!("{{{}}}", fields.join(","))
}
