//! Validation of a Job's `successPolicy`. Source: `pkg/apis/batch/validation/validation.go`,
//! `validateSuccessPolicy`.

use podlab_model::batch::{JobSpec, SuccessPolicyRule};

use super::internal_form;
use crate::field_errors::Errors;
use crate::field_path::Path;

const RULES_MAX: usize = 20;
const INDEXES_LENGTH_MAX: usize = 64 * 1024;

/// What is wrong with a list of indexes such as `1,3-5`.
#[derive(Debug, thiserror::Error)]
enum IndexError<'a> {
    #[error(
        "the fragment {0:?} violates the requirement that an index interval can have at most two \
         parts separated by '-'"
    )]
    TooManyParts(&'a str),
    #[error("cannot convert string to integer for index: {0:?}")]
    NoNumber(&'a str),
    #[error("too large index: {0:?}")]
    TooLarge(&'a str),
    #[error("non-increasing order, previous: {previous}, current: {current}")]
    NotIncreasing { previous: i64, current: i64 },
}

pub(super) fn validate(spec: &JobSpec, field: Path<'_>, errors: &mut Errors) {
    let Some(policy) = &spec.success_policy else { return };
    if spec.completion_mode.as_deref() != Some("Indexed") {
        let rendered = internal_form::to_json("SuccessPolicy", policy);
        return errors.invalid_preformatted(field, &rendered, "requires indexed completion mode");
    }

    let list = field.child("rules");
    if policy.rules.is_empty() {
        let detail = "at least one rules must be specified when the successPolicy is specified";
        errors.required(list, detail);
    }
    errors.exceeds(list, policy.rules.len(), RULES_MAX);

    // Their absence has been reported already.
    let Some(completions) = spec.completions else { return };
    for (index, rule) in policy.rules.iter().enumerate() {
        validate_rule(rule, completions.into(), list.index(index), errors);
    }
}

fn validate_rule(rule: &SuccessPolicyRule, completions: i64, field: Path<'_>, errors: &mut Errors) {
    if rule.succeeded_count.is_none() && rule.succeeded_indexes.is_none() {
        let detail = "at least one of succeededCount or succeededIndexes must be specified";
        errors.required(field, detail);
    }

    let listed = rule.succeeded_indexes.as_deref().map(|text| {
        let field = field.child("succeededIndexes");
        if text.len() > INDEXES_LENGTH_MAX {
            errors.too_long(field, INDEXES_LENGTH_MAX);
        }
        count_indexes(text, completions).unwrap_or_else(|error| {
            errors.invalid(field, text, format_args!("error parsing succeededIndexes: {error}"));
            0
        })
    });

    let Some(count) = rule.succeeded_count.map(i64::from) else { return };
    let field = field.child("succeededCount");
    errors.non_negative(field, Some(count));
    for (max, what) in [
        (Some(completions), "specified completions"),
        (listed, "indexes in the specified succeededIndexes field"),
    ] {
        if let Some(max) = max.filter(|max| count > *max) {
            let detail = format!("must be less than or equal to {max} (the number of {what})");
            errors.invalid(field, count, detail);
        }
    }
}

/// Source: `validateIndexesFormat`.
fn count_indexes(text: &str, completions: i64) -> Result<i64, IndexError<'_>> {
    if text.is_empty() {
        return Ok(0);
    }

    let mut count = 0;
    let mut previous = -1;
    for interval in text.split(',') {
        let (first, last) = parse_interval(interval, completions)?;
        if first <= previous {
            return Err(IndexError::NotIncreasing { previous, current: first });
        }
        count += last - first + 1;
        previous = last;
    }
    Ok(count)
}

/// The first and last index of `3` or `3-5`.
fn parse_interval(text: &str, completions: i64) -> Result<(i64, i64), IndexError<'_>> {
    let Some((first, last)) = text.split_once('-') else {
        return parse_index(text, completions).map(|only| (only, only));
    };
    if last.contains('-') {
        return Err(IndexError::TooManyParts(text));
    }

    let first = parse_index(first, completions)?;
    let last = parse_index(last, completions)?;
    if first >= last {
        return Err(IndexError::NotIncreasing { previous: first, current: last });
    }
    Ok((first, last))
}

fn parse_index(text: &str, completions: i64) -> Result<i64, IndexError<'_>> {
    match text.parse() {
        Ok(index) if index < completions => Ok(index),
        Ok(_) => Err(IndexError::TooLarge(text)),
        Err(_) => Err(IndexError::NoNumber(text)),
    }
}
