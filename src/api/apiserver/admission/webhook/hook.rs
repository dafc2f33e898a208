//! A common representation of mutating and validating webhooks.

use podlab_engine::SimDuration;
use podlab_model::Meta;
use podlab_model::admissionregistration::{
    MatchCondition, MutatingWebhookConfiguration, RuleWithOperations,
    ValidatingWebhookConfiguration, WebhookClientConfig,
};
use podlab_model::metav1::LabelSelector;

use super::HookName;

/// The default of `timeoutSeconds`.
const TIMEOUT_SECONDS: u64 = 10;

#[derive(Clone, Debug)]
pub(super) struct Hook {
    pub(super) name: HookName,
    pub(super) client: WebhookClientConfig,
    pub(super) rules: Vec<RuleWithOperations>,
    pub(super) match_policy: Option<String>,
    pub(super) namespace_selector: Option<LabelSelector>,
    pub(super) object_selector: Option<LabelSelector>,
    pub(super) conditions: Vec<MatchCondition>,
    /// `failurePolicy: Ignore`.
    pub(super) ignores_failures: bool,
    pub(super) timeout: SimDuration,
    /// `reinvocationPolicy: IfNeeded`.
    pub(super) is_reinvocable: bool,
}

/// Converts either type of webhook. They have the same fields, but for `reinvocationPolicy`.
macro_rules! hook {
    ($configuration:expr, $webhook:expr) => {
        Hook {
            name: HookName {
                configuration: $configuration.metadata.name().into(),
                webhook: $webhook.name.as_str().into(),
            },
            client: $webhook.client_config.clone(),
            rules: $webhook.rules.clone().unwrap_or_default(),
            match_policy: $webhook.match_policy.clone(),
            namespace_selector: $webhook.namespace_selector.clone(),
            object_selector: $webhook.object_selector.clone(),
            conditions: $webhook.match_conditions.clone().unwrap_or_default(),
            ignores_failures: $webhook.failure_policy.as_deref() == Some("Ignore"),
            timeout: timeout($webhook.timeout_seconds),
            is_reinvocable: false,
        }
    };
}

/// The webhooks of a configuration, in its order.
pub(super) fn mutating_hooks(configuration: &MutatingWebhookConfiguration) -> Vec<Hook> {
    let mut hooks = Vec::new();
    for webhook in configuration.webhooks.iter().flatten() {
        let is_reinvocable = webhook.reinvocation_policy.as_deref() == Some("IfNeeded");
        hooks.push(Hook { is_reinvocable, ..hook!(configuration, webhook) });
    }
    hooks
}

/// The webhooks of a configuration, in its order.
pub(super) fn validating_hooks(configuration: &ValidatingWebhookConfiguration) -> Vec<Hook> {
    configuration.webhooks.iter().flatten().map(|webhook| hook!(configuration, webhook)).collect()
}

fn timeout(seconds: Option<i32>) -> SimDuration {
    let seconds = seconds.and_then(|seconds| u64::try_from(seconds).ok());
    SimDuration::from_secs(seconds.unwrap_or(TIMEOUT_SECONDS))
}
