//! A common representation of mutating and validating webhooks.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_model::Meta;
use podlab_model::admissionregistration::{
    MatchCondition, MutatingWebhook, MutatingWebhookConfiguration, RuleWithOperations,
    ValidatingWebhook, ValidatingWebhookConfiguration, WebhookClientConfig,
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

macro_rules! hooks {
    ($function:ident, $configuration:ty, $type:ty, |$webhook:ident| $is_reinvocable:expr) => {
        /// The webhooks of a configuration, in its order.
        pub(super) fn $function(configuration: &$configuration) -> Vec<Hook> {
            let name: Arc<str> = configuration.metadata.name().into();
            let hook = |$webhook: &$type| {
                let is_reinvocable = $is_reinvocable;
                Hook {
                    name: HookName {
                        configuration: Arc::clone(&name),
                        webhook: $webhook.name.as_str().into(),
                    },
                    client: $webhook.client_config.clone(),
                    rules: $webhook.rules.clone().unwrap_or_default(),
                    match_policy: $webhook.match_policy.clone(),
                    namespace_selector: $webhook.namespace_selector.clone(),
                    object_selector: $webhook.object_selector.clone(),
                    conditions: $webhook.match_conditions.clone().unwrap_or_default(),
                    ignores_failures: $webhook.failure_policy.as_deref() == Some("Ignore"),
                    timeout: SimDuration::from_secs(
                        $webhook
                            .timeout_seconds
                            .and_then(|it| u64::try_from(it).ok())
                            .unwrap_or(TIMEOUT_SECONDS),
                    ),
                    is_reinvocable,
                }
            };
            configuration.webhooks.iter().flatten().map(hook).collect()
        }
    };
}

hooks!(mutating_hooks, MutatingWebhookConfiguration, MutatingWebhook, |webhook| webhook
    .reinvocation_policy
    .as_deref()
    == Some("IfNeeded"));
hooks!(validating_hooks, ValidatingWebhookConfiguration, ValidatingWebhook, |_webhook| false);
