//! Validation of `dnsConfig` and `hostAliases`. Source: `validatePodDNSConfig`,
//! `ValidateHostAliases`.

use podlab_model::core::PodSpec;
use podlab_model::names;

use crate::field_errors::Errors;
use crate::field_path::Path;
use crate::registry::text_rules::is_lowercase_word;

/// Limits of the libc resolver. Source: `MaxDNSNameservers`, `MaxDNSSearchPaths`,
/// `MaxDNSSearchListChars`.
const NAMESERVERS_MAX: usize = 3;
const SEARCHES_MAX: usize = 32;
const SEARCHES_LENGTH_MAX: usize = 2048;

pub(super) fn validate_config(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    let is_none = spec.dns_policy.as_deref() == Some("None");
    let Some(config) = &spec.dns_config else {
        if is_none {
            errors.required(field, "must provide `dnsConfig` when `dnsPolicy` is None");
        }
        return;
    };

    let servers = config.nameservers.as_deref().unwrap_or_default();
    let list = field.child("nameservers");
    if is_none && servers.is_empty() {
        return errors
            .required(list, "must provide at least one DNS nameserver when `dnsPolicy` is None");
    }
    if servers.len() > NAMESERVERS_MAX {
        errors.invalid(
            list,
            servers,
            format!("must not have more than {NAMESERVERS_MAX} nameservers"),
        );
    }
    for (index, server) in servers.iter().enumerate() {
        errors.all_invalid(list.index(index), server, names::ip(server));
    }

    let searches = config.searches.as_deref().unwrap_or_default();
    let list = field.child("searches");
    if searches.len() > SEARCHES_MAX {
        errors.invalid(
            list,
            searches,
            format!("must not have more than {SEARCHES_MAX} search paths"),
        );
    }
    if searches.join(" ").len() > SEARCHES_LENGTH_MAX {
        let detail = format!(
            "must not have more than {SEARCHES_LENGTH_MAX} characters (including spaces) in the \
             search list"
        );
        errors.invalid(list, searches, detail);
    }

    for (index, search) in searches.iter().enumerate().filter(|(_, search)| *search != ".") {
        let search = search.trim_suffix('.');
        errors.all_invalid(list.index(index), search, search_domain(search));
    }

    let list = field.child("options");
    for (index, option) in config.options.iter().flatten().enumerate() {
        if option.name.as_ref().is_none_or(String::is_empty) {
            errors.required(list.index(index), "must not be empty");
        }
    }
}

/// Like a subdomain, but a label may have underscores except at its end, and one before its start.
/// Source: `IsDNS1123SubdomainWithUnderscore`.
fn search_domain(name: &str) -> Vec<String> {
    const LABEL: &str = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";

    let mut messages = Vec::new();
    if name.len() > names::SUBDOMAIN_LENGTH_MAX {
        messages.push(format!("must be no more than {} characters", names::SUBDOMAIN_LENGTH_MAX));
    }

    let mut labels = name.split('.').map(|label| label.trim_prefix('_'));
    if !labels.all(is_lowercase_word) {
        messages.push(format!(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, \
             '_', '-' or '.', and must start and end with an alphanumeric character (e.g. \
             'example.com', regex used for validation is '{LABEL}(\\.{LABEL})*')"
        ));
    }
    messages
}

pub(super) fn validate_host_aliases(spec: &PodSpec, field: Path<'_>, errors: &mut Errors) {
    for (index, alias) in spec.host_aliases.iter().flatten().enumerate() {
        let field = field.index(index);
        errors.all_invalid(field.child("ip"), &alias.ip, names::ip(&alias.ip));
        let list = field.child("hostnames");
        for (index, name) in alias.hostnames.iter().flatten().enumerate() {
            errors.all_invalid(list.index(index), name, names::dns1123_subdomain(name));
        }
    }
}
