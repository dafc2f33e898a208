//! Validation of a Job's `podFailurePolicy`. Source: `pkg/apis/batch/validation/validation.go`,
//! `validatePodFailurePolicy`.

use podlab_engine::SortedSet;
use podlab_model::batch::{JobSpec, PodFailurePolicyOnExitCodesRequirement, PodFailurePolicyRule};
use podlab_model::names;
use serde_json::json;

use crate::field_errors::Errors;
use crate::field_path::Path;

const ACTIONS: [&str; 4] = ["Count", "FailIndex", "FailJob", "Ignore"];
/// Source: `maxPodFailurePolicyRules`, `maxPodFailurePolicyOnExitCodesValues`,
/// `maxPodFailurePolicyOnPodConditionsPatterns`.
const RULES_MAX: usize = 20;
const VALUES_MAX: usize = 255;
const CONDITIONS_MAX: usize = 20;

pub(super) fn validate(spec: &JobSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(policy) = &spec.pod_failure_policy else { return };
    let rules = field.child("rules");
    errors.exceeds(rules, policy.rules.len(), RULES_MAX);
    for (index, rule) in policy.rules.iter().enumerate() {
        validate_rule(rule, spec, rules.index(index), errors);
    }
}

fn validate_rule(
    rule: &PodFailurePolicyRule,
    spec: &JobSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    let action = field.child("action");
    match rule.action.as_str() {
        "" => errors
            .required(action, "valid values: [\"Count\" \"FailIndex\" \"FailJob\" \"Ignore\"]"),
        "FailIndex" if spec.backoff_limit_per_index.is_none() => {
            errors.invalid(action, "FailIndex", "requires the backoffLimitPerIndex to be set");
        }
        other => errors.one_of(action, Some(other), &ACTIONS),
    }

    if let Some(codes) = &rule.on_exit_codes {
        validate_exit_codes(codes, spec, field.child("onExitCodes"), errors);
    }

    let conditions = rule.on_pod_conditions.as_deref().unwrap_or_default();
    let list = field.child("onPodConditions");
    errors.exceeds(list, conditions.len(), CONDITIONS_MAX);
    for (index, condition) in conditions.iter().enumerate() {
        let field = list.index(index);
        errors.all_invalid(
            field.child("type"),
            &condition.type_,
            names::label_key(&condition.type_),
        );
        errors.one_of(
            field.child("status"),
            condition.status.as_deref(),
            &["False", "True", "Unknown"],
        );
    }

    match (&rule.on_exit_codes, conditions.is_empty()) {
        (Some(_), false) => {
            errors.invalid_without_value(
                field,
                "specifying both OnExitCodes and OnPodConditions is not supported",
            );
        }
        (None, true) => errors.invalid_without_value(
            field,
            "specifying one of OnExitCodes and OnPodConditions is required",
        ),
        _ => {}
    }
}

fn validate_exit_codes(
    codes: &PodFailurePolicyOnExitCodesRequirement,
    spec: &JobSpec,
    field: Path<'_>,
    errors: &mut Errors,
) {
    match codes.operator.as_str() {
        "" => errors.required(field.child("operator"), r#"valid values: ["In" "NotIn"]"#),
        operator => errors.one_of(field.child("operator"), Some(operator), &["In", "NotIn"]),
    }

    let pod = spec.template.spec.as_ref();
    let mut containers = pod
        .into_iter()
        .flat_map(|pod| pod.containers.iter().chain(pod.init_containers.iter().flatten()));
    if let Some(name) = &codes.container_name
        && !containers.any(|one| one.name == *name)
    {
        let detail = "must be one of the container or initContainer names in the pod template";
        errors.invalid(field.child("containerName"), name.as_str(), detail);
    }

    let list = field.child("values");
    if codes.values.is_empty() {
        errors.invalid(list, json!(null), "at least one value is required");
    }
    errors.exceeds(list, codes.values.len(), VALUES_MAX);

    let mut seen = SortedSet::new();
    for (index, value) in codes.values.iter().enumerate() {
        if codes.operator == "In" && *value == 0 {
            errors.invalid(list.index(index), 0, "must not be 0 for the In operator");
        }
        if !seen.insert(value) {
            errors.duplicate(list.index(index), *value);
        }
    }
    if !codes.values.is_sorted() {
        errors.invalid(list, json!(codes.values), "must be ordered");
    }
}
