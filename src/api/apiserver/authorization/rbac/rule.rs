//! Matches a PolicyRule against authorisation attributes.
//!
//! Source: `pkg/apis/rbac/v1/evaluation_helpers.go`.

use podlab_model::rbac::PolicyRule;

use crate::authorization::Attributes;

#[must_use]
pub fn allows(rule: &PolicyRule, attributes: &Attributes<'_>) -> bool {
    if !contains_or_wildcard(&rule.verbs, attributes.verb) {
        return false;
    }
    if !attributes.is_resource() {
        return or_empty(&rule.non_resource_urls)
            .iter()
            .any(|url| covers_url(url, attributes.path));
    }

    contains_or_wildcard(or_empty(&rule.api_groups), attributes.group)
        && or_empty(&rule.resources)
            .iter()
            .any(|one| covers_resource(one, attributes.resource, attributes.subresource))
        && names_match(or_empty(&rule.resource_names), attributes.name)
}

#[must_use]
pub fn or_empty(texts: &Option<Vec<String>>) -> &[String] {
    texts.as_deref().unwrap_or_default()
}

fn contains_or_wildcard(texts: &[String], wanted: &str) -> bool {
    texts.iter().any(|text| text == "*" || text == wanted)
}

fn names_match(names: &[String], name: &str) -> bool {
    names.is_empty() || names.iter().any(|one| one == name)
}

/// Whether `pods`, `pods/log`, `*/scale` or `*` covers a resource and subresource.
fn covers_resource(pattern: &str, resource: &str, subresource: &str) -> bool {
    if pattern == "*" {
        return true;
    }
    match pattern.split_once('/') {
        None => subresource.is_empty() && pattern == resource,
        Some((one, part)) => {
            !subresource.is_empty() && part == subresource && (one == "*" || one == resource)
        }
    }
}

/// Whether `/healthz`, `/api/*` or `*` covers a path.
#[must_use]
pub(crate) fn covers_url(pattern: &str, path: &str) -> bool {
    pattern == "*"
        || pattern == path
        || pattern.strip_suffix('*').is_some_and(|prefix| path.starts_with(prefix))
}
