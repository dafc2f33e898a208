//! The CEL regex functions `matches`, `find` and `findAll`. Source: `regex.go`, and cel-go's own
//! `matches`.

use ::cel::common::types::{CelBool, CelInt, CelString};
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};
use regex::Regex;

use crate::cel::value::{self, List};

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn matches: (CelString, CelString) -> Result<CelBool>)?;
    add_member_overload!(env, fn matches: (CelString, CelString) -> Result<CelBool>)?;
    add_member_overload!(env, fn find: (CelString, CelString) -> Result<CelString>)?;
    add_member_overload!(env, fn find_all: (CelString, CelString) -> Result<List>)?;
    add_member_overload!(env, fn find_some: (CelString, CelString, CelInt) -> Result<List>, name = "findAll")
}

fn compile(pattern: &CelString<'_>) -> Result<Regex, ExecutionError> {
    Regex::new(pattern.inner()).map_err(|error| {
        ExecutionError::function_error("matches", format!("error parsing regexp: {error}"))
    })
}

fn matches(text: &CelString<'_>, pattern: &CelString<'_>) -> Result<CelBool, ExecutionError> {
    Ok(CelBool::from(compile(pattern)?.is_match(text.inner())))
}

fn find(
    text: &CelString<'_>,
    pattern: &CelString<'_>,
) -> Result<CelString<'static>, ExecutionError> {
    let found = compile(pattern)?.find(text.inner()).map_or("", |found| found.as_str()).to_owned();
    Ok(CelString::from(found))
}

fn find_all(text: &CelString<'_>, pattern: &CelString<'_>) -> Result<List, ExecutionError> {
    find_some(text, pattern, &CelInt::from(-1))
}

/// Returns at most `limit` matches, or all if it is negative.
fn find_some(
    text: &CelString<'_>,
    pattern: &CelString<'_>,
    limit: &CelInt,
) -> Result<List, ExecutionError> {
    let limit = usize::try_from(*limit.inner()).unwrap_or(usize::MAX);
    let expression = compile(pattern)?;
    Ok(List::new(
        expression.find_iter(text.inner()).take(limit).map(|found| value::text(found.as_str())),
    ))
}
