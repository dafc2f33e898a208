//! The CEL semantic version library. Source: `semverlib.go`.

use ::cel::common::types::{CelBool, CelInt, CelString};
use ::cel::{DeclarationError, Env, ExecutionError, add_member_overload, add_overload};

#[derive(Clone, Debug, PartialEq)]
struct Version(::semver::Version);

opaque!(Version, "kubernetes.Semver");

pub(super) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    add_overload!(env, fn semver: (CelString) -> Result<Version>)?;
    add_overload!(env, fn semver_of: (CelString, CelBool) -> Result<Version>, name = "semver")?;
    add_overload!(env, fn is_semver: (CelString) -> CelBool)?;
    add_overload!(env, fn is_semver_of: (CelString, CelBool) -> CelBool, name = "isSemver")?;
    add_member_overload!(env, fn major: (Version) -> CelInt)?;
    add_member_overload!(env, fn minor: (Version) -> CelInt)?;
    add_member_overload!(env, fn patch: (Version) -> CelInt)?;
    add_member_overload!(env, fn is_greater_than: (Version, Version) -> CelBool)?;
    add_member_overload!(env, fn is_less_than: (Version, Version) -> CelBool)?;
    add_member_overload!(env, fn compare_to: (Version, Version) -> CelInt)
}

fn parse(text: &str, is_tolerant: bool) -> Result<Version, String> {
    let text = if is_tolerant { normalize(text)? } else { text.to_owned() };
    ::semver::Version::parse(&text).map(Version).map_err(|error| error.to_string())
}

/// `v01.2` as `1.2.0`: no `v`, no zeros in front, three numbers.
fn normalize(text: &str) -> Result<String, String> {
    let mut parts: Vec<String> =
        text.trim_prefix('v').splitn(3, '.').map(strip_leading_zeros).collect();
    if parts.len() < 3 && parts.last().is_some_and(|last| last.contains(['+', '-'])) {
        return Err("short version cannot contain PreRelease/Build meta data".to_owned());
    }
    parts.resize(3, "0".to_owned());
    Ok(parts.join("."))
}

fn strip_leading_zeros(part: &str) -> String {
    let rest = part.trim_start_matches('0');
    let is_number = rest.starts_with(|first: char| first.is_ascii_digit());
    if is_number || part.is_empty() { rest.to_owned() } else { format!("0{rest}") }
}

fn semver(text: &CelString<'_>) -> Result<Version, ExecutionError> {
    semver_of(text, &CelBool::from(false))
}

fn semver_of(text: &CelString<'_>, is_tolerant: &CelBool) -> Result<Version, ExecutionError> {
    parse(text.inner(), *is_tolerant.inner())
        .map_err(|why| ExecutionError::function_error("semver", why))
}

fn is_semver(text: &CelString<'_>) -> CelBool {
    CelBool::from(parse(text.inner(), false).is_ok())
}

fn is_semver_of(text: &CelString<'_>, is_tolerant: &CelBool) -> CelBool {
    CelBool::from(parse(text.inner(), *is_tolerant.inner()).is_ok())
}

fn number(part: u64) -> CelInt {
    CelInt::from(i64::try_from(part).unwrap_or(i64::MAX))
}

fn major(version: &Version) -> CelInt {
    number(version.0.major)
}

fn minor(version: &Version) -> CelInt {
    number(version.0.minor)
}

fn patch(version: &Version) -> CelInt {
    number(version.0.patch)
}

/// Ignores build metadata.
fn order(one: &Version, other: &Version) -> std::cmp::Ordering {
    one.0.cmp_precedence(&other.0)
}

fn is_greater_than(one: &Version, other: &Version) -> CelBool {
    CelBool::from(order(one, other).is_gt())
}

fn is_less_than(one: &Version, other: &Version) -> CelBool {
    CelBool::from(order(one, other).is_lt())
}

fn compare_to(one: &Version, other: &Version) -> CelInt {
    super::sign(order(one, other))
}
