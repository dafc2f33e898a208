//! Rules for text fields that recur in several kinds.

use podlab_model::names;

use super::metadata::NameRule;
use crate::field_errors::Errors;
use crate::field_path::Path;

pub(super) fn require(value: &str, field: Path<'_>, errors: &mut Errors) {
    if value.is_empty() {
        errors.required(field, "");
    }
}

/// Validates a name unless it is absent or empty.
pub(super) fn optional_name(
    name: Option<&str>,
    rule: NameRule,
    field: Path<'_>,
    errors: &mut Errors,
) {
    if let Some(name) = name.filter(|name| !name.is_empty()) {
        errors.all_invalid(field, name, rule(name));
    }
}

/// Forbids each child of `field` that is paired with `true`.
pub(super) fn forbid_given(
    children: &[(&str, bool)],
    detail: &str,
    field: Path<'_>,
    errors: &mut Errors,
) {
    for (name, _) in children.iter().filter(|(_, is_given)| *is_given) {
        errors.forbidden(field.child(name), detail);
    }
}

/// Lower-case letters and digits, with dashes and underscores only between them.
pub(super) fn is_lowercase_word(text: &str) -> bool {
    let is_plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    text.starts_with(is_plain)
        && text.ends_with(is_plain)
        && text.chars().all(|letter| is_plain(letter) || matches!(letter, '-' | '_'))
}

/// Source: `IsDomainPrefixedPath`.
pub(super) fn validate_domain_prefixed_path(text: &str, field: Path<'_>, errors: &mut Errors) {
    if text.is_empty() {
        return errors.required(field, "");
    }
    let (domain, path) = text.split_once('/').unwrap_or_default();
    if domain.is_empty() || path.is_empty() {
        let detail = "must be a domain-prefixed path (such as \"acme.io/foo\")";
        return errors.invalid(field, text, detail);
    }

    errors.all_invalid(field, domain, names::dns1123_subdomain(domain));
    if !path.chars().all(|one| one.is_ascii_alphanumeric() || "/-._~%!$&'()*+,;=:".contains(one)) {
        let detail =
            r"Invalid path (regex used for validation is '[A-Za-z0-9/\-._~%!$&'()*+,;=:]+')";
        errors.invalid(field, path, detail);
    }
}
