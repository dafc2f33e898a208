//! Configurations of admission webhooks. Source:
//! `pkg/apis/admissionregistration/{v1/defaults.go,validation}`.

use std::fmt::Display;

use podlab_engine::SortedSet;
use podlab_model::admissionregistration::{
    MutatingWebhookConfiguration, RuleWithOperations, ServiceReference,
    ValidatingWebhookConfiguration, WebhookClientConfig,
};
use podlab_model::names;
use serde_json::json;

use super::admission_match::{MATCH_POLICIES, validate_conditions, validate_rule};
use super::{Strategy, label_selector};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// Source: `SetDefaults_ValidatingWebhook`, in seconds.
const DEFAULT_TIMEOUT_SECONDS: i32 = 10;
pub(super) const DEFAULT_SERVICE_PORT: i32 = 443;

/// Implements [`Strategy`] for a validating or mutating webhook configuration.
/// `$more` sets further defaults, and `$reinvocation` is the policy that only the latter has.
macro_rules! webhooks {
    ($type:ty, |$webhook:ident| $more:block, $reinvocation:expr) => {
        impl Strategy for $type {
            const HAS_GENERATION: bool = true;

            fn set_defaults(&mut self) {
                for $webhook in self.webhooks.iter_mut().flatten() {
                    $webhook.failure_policy.get_or_insert_with(|| "Fail".into());
                    $webhook.match_policy.get_or_insert_with(|| "Equivalent".into());
                    $webhook.namespace_selector.get_or_insert_default();
                    $webhook.object_selector.get_or_insert_default();
                    $webhook.timeout_seconds.get_or_insert(DEFAULT_TIMEOUT_SECONDS);
                    default_parts(&mut $webhook.client_config, $webhook.rules.as_deref_mut());
                    $more
                }
            }

            fn validate(&self, errors: &mut Errors) {
                let list = Path::new("webhooks");
                let mut seen = SortedSet::new();
                for (index, $webhook) in self.webhooks.iter().flatten().enumerate() {
                    let field = list.index(index);
                    let name = $webhook.name.as_str();
                    validate_name(name, field.child("name"), errors);
                    for (index, rule) in $webhook.rules.iter().flatten().enumerate() {
                        validate_rule(rule, field.child("rules").index(index), errors);
                    }

                    let policy = $webhook.failure_policy.as_deref();
                    errors.one_of(field.child("failurePolicy"), policy, &["Fail", "Ignore"]);
                    let policy = $webhook.match_policy.as_deref();
                    errors.one_of(field.child("matchPolicy"), policy, &MATCH_POLICIES);
                    validate_side_effects(&$webhook.side_effects, field, errors);
                    validate_timeout($webhook.timeout_seconds, field, errors);

                    let selector = $webhook.namespace_selector.as_ref();
                    label_selector::validate(selector, field.child("namespaceSelector"), errors);
                    let selector = $webhook.object_selector.as_ref();
                    label_selector::validate(selector, field.child("objectSelector"), errors);

                    let policies = ["IfNeeded", "Never"];
                    errors.one_of(field.child("reinvocationPolicy"), $reinvocation, &policies);
                    validate_client(&$webhook.client_config, field.child("clientConfig"), errors);
                    let conditions = $webhook.match_conditions.as_deref();
                    validate_conditions(conditions, false, field.child("matchConditions"), errors);
                    validate_versions(&$webhook.admission_review_versions, field, errors);

                    if !name.is_empty() && !seen.insert(name) {
                        errors.duplicate(field.child("name"), name);
                    }
                }
            }

            fn spec_differs(&self, old: &Self) -> bool {
                self.webhooks != old.webhooks
            }
        }
    };
}

webhooks!(ValidatingWebhookConfiguration, |webhook| {}, None);
webhooks!(
    MutatingWebhookConfiguration,
    |webhook| {
        webhook.reinvocation_policy.get_or_insert_with(|| "Never".into());
    },
    webhook.reinvocation_policy.as_deref()
);

fn default_parts(client: &mut WebhookClientConfig, rules: Option<&mut [RuleWithOperations]>) {
    if let Some(service) = &mut client.service {
        service.port.get_or_insert(DEFAULT_SERVICE_PORT);
    }
    for rule in rules.into_iter().flatten() {
        rule.scope.get_or_insert_with(|| "*".into());
    }
}

/// Source: `IsFullyQualifiedName`.
fn validate_name(name: &str, field: Path<'_>, errors: &mut Errors) {
    let messages = names::dns1123_subdomain(name);
    if name.is_empty() {
        errors.required(field, "");
    } else if !messages.is_empty() {
        errors.joined_invalid(field, name, "", &messages);
    } else if name.split('.').count() < 3 {
        let detail = "should be a domain with at least three segments separated by dots";
        errors.invalid(field, name, detail);
    }
}

fn validate_side_effects(side_effects: &str, webhook: Path<'_>, errors: &mut Errors) {
    let field = webhook.child("sideEffects");
    if side_effects.is_empty() {
        errors.required(field, "must specify one of None, NoneOnDryRun");
    } else {
        errors.one_of(field, Some(side_effects), &["None", "NoneOnDryRun"]);
    }
}

fn validate_timeout(seconds: Option<i32>, webhook: Path<'_>, errors: &mut Errors) {
    if let Some(seconds) = seconds.filter(|seconds| !(1..=30).contains(seconds)) {
        let detail = "the timeout value must be between 1 and 30 seconds";
        errors.invalid(webhook.child("timeoutSeconds"), seconds, detail);
    }
}

pub(super) fn validate_client(client: &WebhookClientConfig, field: Path<'_>, errors: &mut Errors) {
    match (&client.url, &client.service) {
        (Some(url), None) => validate_url(url, field.child("url"), errors),
        (None, Some(service)) => validate_service(service, field.child("service"), errors),
        _ => errors.required(field, "exactly one of url or service is required"),
    }
}

/// Source: `ValidateWebhookURL` in `apiserver/pkg/util/webhook`.
fn validate_url(url: &str, field: Path<'_>, errors: &mut Errors) {
    const FORM: &str = "desired format: https://host[/path]";
    let (rest, fragment) = url.split_once('#').unwrap_or((url, ""));
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    let (scheme, rest) = rest.split_once("://").unwrap_or_default();
    let (authority, _) = rest.split_once('/').unwrap_or((rest, ""));
    let (user, host) = authority.rsplit_once('@').unwrap_or(("", authority));

    if !scheme.eq_ignore_ascii_case("https") {
        errors.invalid(field, scheme, format!("'https' is the only allowed URL scheme; {FORM}"));
    }
    if host.is_empty() {
        errors.invalid(field, host, format!("host must be specified; {FORM}"));
    }

    let extras = [
        (user, "user information is"),
        (fragment, "fragments are"),
        (query, "query parameters are"),
    ];
    for (part, what) in extras.into_iter().filter(|(part, _)| !part.is_empty()) {
        errors.invalid(field, part, format!("{what} not permitted in the URL"));
    }
}

/// Source: `ValidateWebhookService`. Its callers swap two arguments, so a missing namespace is
/// reported as a missing name, and the other way round.
fn validate_service(service: &ServiceReference, field: Path<'_>, errors: &mut Errors) {
    if service.namespace.is_empty() {
        errors.required(field.child("name"), "");
    }
    if service.name.is_empty() {
        errors.required(field.child("namespace"), "");
    }

    validate_port(service.port, field.child("port"), errors);

    let field = field.child("path");
    let path = service.path.as_deref().unwrap_or_default();
    if matches!(path, "" | "/") {
        return;
    }
    if !path.starts_with('/') {
        errors.invalid(field, path, "must start with a '/'");
    }

    let segments = path.get(1..).unwrap_or(path);
    for (index, segment) in segments.trim_suffix('/').split('/').enumerate() {
        if segment.is_empty() {
            errors.invalid(field, path, format!("segment[{index}] may not be empty"));
            continue;
        }
        for message in names::dns1123_subdomain(segment) {
            errors.invalid(field, path, format!("segment[{index}]: {message}"));
        }
    }
}

pub(super) fn validate_port(port: Option<i32>, field: impl Display, errors: &mut Errors) {
    let port = port.unwrap_or(DEFAULT_SERVICE_PORT);
    for message in names::port_number(port.into()) {
        errors.invalid(&field, port, format!("port is not valid: {message}"));
    }
}

/// Source: `validateAdmissionReviewVersions`.
fn validate_versions(versions: &[String], webhook: Path<'_>, errors: &mut Errors) {
    let field = webhook.child("admissionReviewVersions");
    if versions.is_empty() {
        return errors.required(field, "must specify one of v1, v1beta1");
    }
    validate_review_versions(versions, field, errors);
}

/// The versions of AdmissionReview or ConversionReview that a webhook understands.
pub(super) fn validate_review_versions(versions: &[String], field: Path<'_>, errors: &mut Errors) {
    for (index, version) in versions.iter().enumerate() {
        if versions[..index].contains(version) {
            errors.invalid(field.index(index), version.as_str(), "duplicate version");
        } else {
            errors.all_invalid(field.index(index), version, names::dns1035_label(version));
        }
    }

    if !versions.iter().any(|version| matches!(version.as_str(), "v1" | "v1beta1")) {
        errors.invalid(field, json!(versions), "must include at least one of v1, v1beta1");
    }
}
