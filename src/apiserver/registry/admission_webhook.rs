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
                    let faults = podlab_model::names::dns1123_subdomain(&webhook.name);
                    if webhook.name.split('.').count() < 3 {
                        let detail =
                            "should be a domain with at least three segments separated by dots";
                        errors.invalid(format_args!("{field}.name"), webhook.name.as_str(), detail);
                    }
                    errors.all_invalid(format_args!("{field}.name"), &webhook.name, faults);

                    validate_rules(webhook.rules.as_deref(), &field, errors);
                    let policies = ["Fail", "Ignore"];
                    let policy = webhook.failure_policy.as_deref();
                    errors.one_of(format_args!("{field}.failurePolicy"), policy, &policies);

                    let policies = ["Equivalent", "Exact"];
                    errors.one_of(
                        format_args!("{field}.matchPolicy"),
                        webhook.match_policy.as_deref(),
                        &policies,
                    );

                    if webhook.side_effects.is_empty() {
                        let detail = "must specify one of None, NoneOnDryRun";
                        errors.required(format_args!("{field}.sideEffects"), detail);
                    } else {
                        let effects = ["None", "NoneOnDryRun"];
                        errors.one_of(
                            format_args!("{field}.sideEffects"),
                            Some(&webhook.side_effects),
                            &effects,
                        );
                    }

                    if let Some(seconds) =
                        webhook.timeout_seconds.filter(|seconds| !(1..=30).contains(seconds))
                    {
                        let detail = "the timeout value must be between 1 and 30 seconds";
                        errors.invalid(format_args!("{field}.timeoutSeconds"), seconds, detail);
                    }

                    if webhook.client_config.url.is_some()
                        == webhook.client_config.service.is_some()
                    {
                        let detail = "exactly one of url or service is required";
                        errors.required(format_args!("{field}.clientConfig"), detail);
                    }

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
