//! Configurations of admission webhooks. Source:
//! `pkg/apis/admissionregistration/{v1/defaults.go,validation}`.

use serde_json::json;

use crate::field_errors::Errors;
use podlab_model::admissionregistration::{
    MutatingWebhookConfiguration, RuleWithOperations, ValidatingWebhookConfiguration,
    WebhookClientConfig,
};

use super::Strategy;

/// Source: `SetDefaults_ValidatingWebhook`, in seconds.
const DEFAULT_TIMEOUT_SECONDS: i32 = 10;
pub(super) const DEFAULT_SERVICE_PORT: i32 = 443;

/// Implements [`Strategy`] for a validating or mutating webhook configuration.
macro_rules! webhooks {
    ($type:ty, |$webhook:ident| $more:block) => {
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
                for (index, webhook) in self.webhooks.iter().flatten().enumerate() {
                    let field = format!("webhooks[{index}]");
                    validate_name(&webhook.name, &field, errors);
                    validate_rules(webhook.rules.as_deref(), &field, errors);

                    let policy = webhook.failure_policy.as_deref();
                    errors.one_of(format!("{field}.failurePolicy"), policy, &["Fail", "Ignore"]);
                    let policy = webhook.match_policy.as_deref();
                    errors.one_of(format!("{field}.matchPolicy"), policy, &["Equivalent", "Exact"]);

                    validate_side_effects(&webhook.side_effects, &field, errors);
                    validate_call(&webhook.client_config, webhook.timeout_seconds, &field, errors);

                    for (index, one) in webhook.match_conditions.iter().flatten().enumerate() {
                        let at = format_args!("{field}.matchConditions[{index}].expression");
                        super::admission_policy::validate_expression(&one.expression, at, errors);
                    }

                    validate_versions(&webhook.admission_review_versions, &field, errors);
                }
            }

            fn spec_differs(&self, old: &Self) -> bool {
                self.webhooks != old.webhooks
            }
        }
    };
}

webhooks!(ValidatingWebhookConfiguration, |webhook| {});
webhooks!(MutatingWebhookConfiguration, |webhook| {
    webhook.reinvocation_policy.get_or_insert_with(|| "Never".into());
});

fn default_parts(client: &mut WebhookClientConfig, rules: Option<&mut [RuleWithOperations]>) {
    if let Some(service) = &mut client.service {
        service.port.get_or_insert(DEFAULT_SERVICE_PORT);
    }
    for rule in rules.into_iter().flatten() {
        rule.scope.get_or_insert_with(|| "*".into());
    }
}

fn validate_name(name: &str, field: &str, errors: &mut Errors) {
    let field = format!("{field}.name");
    if name.split('.').count() < 3 {
        let detail = "should be a domain with at least three segments separated by dots";
        errors.invalid(&field, name, detail);
    }
    errors.all_invalid(field, name, podlab_model::names::dns1123_subdomain(name));
}

fn validate_side_effects(side_effects: &str, field: &str, errors: &mut Errors) {
    let field = format!("{field}.sideEffects");
    if side_effects.is_empty() {
        errors.required(field, "must specify one of None, NoneOnDryRun");
    } else {
        errors.one_of(field, Some(side_effects), &["None", "NoneOnDryRun"]);
    }
}

fn validate_call(
    client: &WebhookClientConfig,
    timeout_seconds: Option<i32>,
    field: &str,
    errors: &mut Errors,
) {
    if let Some(seconds) = timeout_seconds.filter(|seconds| !(1..=30).contains(seconds)) {
        let detail = "the timeout value must be between 1 and 30 seconds";
        errors.invalid(format_args!("{field}.timeoutSeconds"), seconds, detail);
    }
    if client.url.is_some() == client.service.is_some() {
        let detail = "exactly one of url or service is required";
        errors.required(format_args!("{field}.clientConfig"), detail);
    }
}

/// Source: `validateAdmissionReviewVersions`.
fn validate_versions(versions: &[String], field: &str, errors: &mut Errors) {
    let field = format!("{field}.admissionReviewVersions");
    if versions.is_empty() {
        errors.required(field, "must specify one of v1, v1beta1");
    } else if !versions.iter().any(|version| matches!(version.as_str(), "v1" | "v1beta1")) {
        errors.invalid(field, json!(versions), "must include at least one of v1, v1beta1");
    }
}

/// Source: `validateRuleWithOperations`.
fn validate_rules(rules: Option<&[RuleWithOperations]>, field: &str, errors: &mut Errors) {
    for (index, rule) in rules.unwrap_or_default().iter().enumerate() {
        // The wildcard must stand alone, except in `resources`, where `*` and `*/status` differ.
        let parts = [
            ("operations", "operations", &rule.operations),
            ("apiGroups", "API groups", &rule.api_groups),
            ("apiVersions", "API versions", &rule.api_versions),
            ("resources", "", &rule.resources),
        ];

        for (name, description, list) in parts {
            let field = format!("{field}.rules[{index}].{name}");
            let list = list.as_deref().unwrap_or_default();
            if list.is_empty() {
                errors.required(field, "");
            } else if !description.is_empty() && list.len() > 1 && list.iter().any(|one| one == "*")
            {
                let detail = format!("if '*' is present, must not specify other {description}");
                errors.invalid(field, json!(list), detail);
            }
        }
    }
}
