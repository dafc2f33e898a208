//! Validation of the spec of a Job or of a CronJob's template, apart from the selector. Source:
//! `validateJobSpec`.

use podlab_model::batch::JobSpec;
use podlab_model::core::PodTemplateSpec;

use super::text_rules::validate_domain_prefixed_path;
use super::{pod_failure_policy, pod_template, success_policy};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `maxParallelismForIndexedJob`.
const INDEXED_PARALLELISM_MAX: i32 = 100_000;
/// The status lists the failed indexes, so their number is limited: more strictly in a Job with
/// very many completions. Source: `maxFailedIndexesForIndexedJob`, `completionsSoftLimit`.
const FAILED_INDEXES_MAX: i32 = 100_000;
const MANY_COMPLETIONS: i32 = 100_000;
const MAX_WITH_MANY_COMPLETIONS: i32 = 10_000;
const MANAGED_BY_LENGTH_MAX: usize = 63;

pub(super) fn validate(spec: &JobSpec, field: &str, errors: &mut Errors) {
    let field = Path::new(field);
    errors.non_negative(field.child("parallelism"), spec.parallelism);
    errors.non_negative(field.child("completions"), spec.completions);
    errors.non_negative(field.child("activeDeadlineSeconds"), spec.active_deadline_seconds);
    errors.non_negative(field.child("backoffLimit"), spec.backoff_limit);
    errors.non_negative(field.child("ttlSecondsAfterFinished"), spec.ttl_seconds_after_finished);
    errors.non_negative(field.child("backoffLimitPerIndex"), spec.backoff_limit_per_index);
    errors.non_negative(field.child("maxFailedIndexes"), spec.max_failed_indexes);

    if spec.max_failed_indexes.is_some() && spec.backoff_limit_per_index.is_none() {
        errors.required(field.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
    }
    if let Some(name) = &spec.managed_by {
        validate_domain_prefixed_path(name, field.child("managedBy"), errors);
        if name.len() > MANAGED_BY_LENGTH_MAX {
            errors.too_long(field.child("managedBy"), MANAGED_BY_LENGTH_MAX);
        }
    }

    errors.one_of(
        field.child("completionMode"),
        spec.completion_mode.as_deref(),
        &["NonIndexed", "Indexed"],
    );
    if spec.completion_mode.as_deref() == Some("Indexed") {
        validate_indexed(spec, field, errors);
    } else if spec.completion_mode.as_ref().is_none_or(|mode| mode == "NonIndexed") {
        let only = "requires indexed completion mode";
        for (name, number) in [
            ("backoffLimitPerIndex", spec.backoff_limit_per_index),
            ("maxFailedIndexes", spec.max_failed_indexes),
        ] {
            if let Some(number) = number {
                errors.invalid(field.child(name), number, only);
            }
        }
    }

    pod_failure_policy::validate(spec, field.child("podFailurePolicy"), errors);
    success_policy::validate(spec, field.child("successPolicy"), errors);

    // A failure policy needs the final state of a Pod, so it is not replaced earlier.
    let policies: &[&str] = if spec.pod_failure_policy.is_some() {
        &["Failed"]
    } else {
        &["Failed", "TerminatingOrFailed"]
    };
    errors.one_of(
        field.child("podReplacementPolicy"),
        spec.pod_replacement_policy.as_deref(),
        policies,
    );

    let template = field.child("template").to_string();
    pod_template::validate_template(&spec.template, &template, errors);
    validate_restart_policy(&spec.template, spec.pod_failure_policy.is_some(), &template, errors);
}

fn validate_indexed(spec: &JobSpec, field: Path<'_>, errors: &mut Errors) {
    if spec.completions.is_none() {
        errors.required(field.child("completions"), "when completion mode is Indexed");
    }

    if let Some(parallelism) =
        spec.parallelism.filter(|parallelism| *parallelism > INDEXED_PARALLELISM_MAX)
    {
        let detail = format!(
            "must be less than or equal to {INDEXED_PARALLELISM_MAX} when completion mode is \
             Indexed"
        );
        errors.invalid(field.child("parallelism"), parallelism, detail);
    }
    if let (Some(failed), Some(all)) = (spec.max_failed_indexes, spec.completions)
        && failed > all
    {
        errors.invalid(
            field.child("maxFailedIndexes"),
            failed,
            "must be less than or equal to completions",
        );
    }
    if let Some(failed) = spec.max_failed_indexes.filter(|failed| *failed > FAILED_INDEXES_MAX) {
        let detail = format!("must be less than or equal to {FAILED_INDEXES_MAX}");
        errors.invalid(field.child("maxFailedIndexes"), failed, detail);
    }

    if spec.completions > Some(MANY_COMPLETIONS) && spec.backoff_limit_per_index.is_some() {
        validate_many_completions(spec, field, errors);
    }
}

fn validate_many_completions(spec: &JobSpec, field: Path<'_>, errors: &mut Errors) {
    if spec.max_failed_indexes.is_none() {
        let detail = format!("must be specified when completions is above {MANY_COMPLETIONS}");
        errors.required(field.child("maxFailedIndexes"), &detail);
    }

    let numbers =
        [("parallelism", spec.parallelism), ("maxFailedIndexes", spec.max_failed_indexes)];
    for (name, number) in numbers {
        if let Some(number) = number.filter(|number| *number > MAX_WITH_MANY_COMPLETIONS) {
            let detail = format!(
                "must be less than or equal to {MAX_WITH_MANY_COMPLETIONS} when completions are \
                 above {MANY_COMPLETIONS} and used with backoff limit per index"
            );
            errors.invalid(field.child(name), number, detail);
        }
    }
}

/// The Pods of a Job must be able to terminate.
fn validate_restart_policy(
    template: &PodTemplateSpec,
    has_policy: bool,
    field: &str,
    errors: &mut Errors,
) {
    let policy =
        template.spec.as_ref().and_then(|spec| spec.restart_policy.as_deref()).unwrap_or_default();
    match policy {
        // `Always` is the default of every template, so it is reported as a missing value.
        "" | "Always" => {
            let detail = "valid values: \"OnFailure\", \"Never\"";
            errors.required(format_args!("{field}.spec.restartPolicy"), detail);
        }
        // A container that restarts in place never fails its Pod, so the policy would not see it.
        "OnFailure" if has_policy => {
            let detail = "only \"Never\" is supported when podFailurePolicy is specified";
            errors.invalid(format_args!("{field}.spec.restartPolicy"), policy, detail);
        }
        policy => {
            errors.one_of(
                format_args!("{field}.spec.restartPolicy"),
                Some(policy),
                &["OnFailure", "Never"],
            );
        }
    }
}
