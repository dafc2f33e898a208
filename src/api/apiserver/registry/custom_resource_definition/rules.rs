//! Validation of the rules in the schema of a CustomResourceDefinition:
//! `x-kubernetes-validations`.
//!
//! Source: `ValidateCustomResourceDefinitionOpenAPISchema` in
//! `apiextensions-apiserver/pkg/apis/apiextensions/validation`. **Not modelled:** type errors other
//! than fields that do not exist.

use podlab_engine::Sort;
use podlab_model::apiextensions::{JSONSchemaProps, ValidationRule};
use podlab_model::cel::field_check::undefined_properties;
use podlab_model::{cel, json_text};
use serde_json::json;

use super::json_path::{self, Notation};
use super::schema::{children, for_each_schema, type_of};
use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::admission_policy::message_fault;
use crate::registry::rule_cost::{self, limit};

const REASONS: [&str; 4] =
    ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"];
/// For one rule, over all the values that it may run on. Source: `StaticEstimatedCostLimit`.
const RULE_COST_MAX: u64 = 10_000_000;
/// For all rules of a schema. Source: `StaticEstimatedCRDCostLimit`.
const SCHEMA_COST_MAX: u64 = 100_000_000;
/// So many of the most expensive rules are named when a schema costs too much.
const CULPRITS_MAX: usize = 4;

/// `is_sound` says that the schema has no other fault; only then are its rules compiled.
pub(super) fn validate(root: &JSONSchemaProps, is_sound: bool, field: &str, errors: &mut Errors) {
    let before = errors.count();
    for_each_schema(root, field, &mut |schema, field| {
        for (index, rule) in schema.x_kubernetes_validations.iter().flatten().enumerate() {
            let list = format!("{field}.x-kubernetes-validations");
            validate_texts(rule, schema, Path::new(&list).index(index), errors);
        }
    });
    if !is_sound || errors.count() > before {
        return;
    }

    let mut compiler = Compiler { root, costs: Vec::new(), errors };
    compiler.walk(root, Place { field, count: Some(1), unmatched_list: None });
    compiler.validate_total(field);
}

/// Where in the schema of an object a rule stands.
#[derive(Clone, Copy)]
struct Place<'a> {
    field: &'a str,
    /// How many values an object can have here. `None` below a list or a map without a limit.
    count: Option<u64>,
    /// The outermost list around it whose items cannot be matched with their old values.
    unmatched_list: Option<&'a str>,
}

struct Cost {
    field: String,
    amount: u64,
}

struct Compiler<'a> {
    root: &'a JSONSchemaProps,
    costs: Vec<Cost>,
    errors: &'a mut Errors,
}

impl Compiler<'_> {
    fn walk(&mut self, schema: &JSONSchemaProps, place: Place<'_>) {
        let is_list = type_of(schema) == "array";
        let each = match schema.additional_properties {
            _ if is_list => limit(schema.max_items),
            Some(_) => limit(schema.max_properties),
            None => Some(1),
        };
        let count = place.count.zip(each).map(|(count, each)| count.saturating_mul(each));
        let has_no_keys = is_list && schema.x_kubernetes_list_type.as_deref() != Some("map");
        let unmatched_list = place.unmatched_list.or(has_no_keys.then_some(place.field));

        for (step, inner) in children(schema) {
            let field = &format!("{}.{step}", place.field);
            self.walk(inner, Place { field, count, unmatched_list });
        }

        for (index, rule) in schema.x_kubernetes_validations.iter().flatten().enumerate() {
            let list = format!("{}.x-kubernetes-validations", place.field);
            let list = Path::new(&list);
            let field = list.index(index);
            if compiles(rule, schema, std::ptr::eq(schema, self.root), field, self.errors) {
                self.estimate(rule, schema, place, field);
                validate_old_self(rule, place, field, self.errors);
            }
        }
    }

    fn estimate(
        &mut self,
        rule: &ValidationRule,
        schema: &JSONSchemaProps,
        place: Place<'_>,
        field: Path<'_>,
    ) {
        let count = place.count.unwrap_or_else(|| rule_cost::values_per_request(schema));
        let expressions = [
            ("rule", Some(&rule.rule), count),
            // Upstream counts a message once.
            ("messageExpression", rule.message_expression.as_ref(), 1),
        ];

        for (name, source, count) in expressions {
            let Some(source) = source else { continue };
            let amount = rule_cost::at_most(source, schema).saturating_mul(count);
            let field = field.child(name).to_string();
            if amount > RULE_COST_MAX {
                let what = format!("estimated {name} cost");
                self.errors.forbidden(&field, &over_budget(&what, amount, RULE_COST_MAX));
            }
            self.costs.push(Cost { field, amount });
        }
    }

    fn validate_total(mut self, field: &str) {
        let total = self.costs.iter().map(|cost| cost.amount).fold(0, u64::saturating_add);
        if total <= SCHEMA_COST_MAX {
            return;
        }

        self.costs.retain(|cost| cost.amount >= SCHEMA_COST_MAX / 100);
        self.costs.stable_sort_by_key(|cost| std::cmp::Reverse(cost.amount));
        for cost in self.costs.iter().take(CULPRITS_MAX) {
            let detail = "contributed to estimated rule cost total exceeding cost limit for entire \
                OpenAPIv3 schema";
            self.errors.forbidden(&cost.field, detail);
        }

        let what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema";
        self.errors.forbidden(field, &over_budget(what, total, SCHEMA_COST_MAX));
    }
}

fn over_budget(what: &str, cost: u64, budget: u64) -> String {
    // The float is only for the message.
    let factor = match cost as f64 / budget as f64 {
        factor if factor > 100.0 => "more than 100".to_owned(),
        factor if factor < 1.5 => format!("{factor:.6}"),
        factor => format!("{factor:.1}"),
    };
    format!(
        "{what} exceeds budget by factor of {factor}x (try simplifying the rule, or adding \
         maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)"
    )
}

fn validate_old_self(
    rule: &ValidationRule,
    place: Place<'_>,
    field: Path<'_>,
    errors: &mut Errors,
) {
    match (rule.rule.contains("oldSelf"), place.unmatched_list, rule.optional_old_self) {
        (true, Some(list), _) => {
            let detail = format!(
                "oldSelf cannot be used on the uncorrelatable portion of the schema within {list}"
            );
            errors.invalid(field.child("rule"), rule.rule.as_str(), detail);
        }
        (false, _, Some(is_optional)) => {
            let detail = "may not be set if oldSelf is not used in rule";
            errors.invalid(field.child("optionalOldSelf"), is_optional, detail);
        }
        _ => {}
    }
}

fn validate_texts(
    rule: &ValidationRule,
    schema: &JSONSchemaProps,
    field: Path<'_>,
    errors: &mut Errors,
) {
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

    let Some(path) = rule.field_path.as_deref() else { return };
    if let Some(fault) = message_fault(path) {
        errors.invalid(field.child("fieldPath"), path, fault);
    }
    if json_path::resolve(path, Notation::DotsAndBrackets, schema).is_err() {
        errors.invalid(field.child("fieldPath"), path, "must be a valid path");
    }
}

fn compiles(
    rule: &ValidationRule,
    schema: &JSONSchemaProps,
    is_root: bool,
    field: Path<'_>,
    errors: &mut Errors,
) -> bool {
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
        errors.invalid_preformatted(field.child(name), &internal_json(rule), detail);
        return false;
    }
    true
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
