//! Deployments. Source: `pkg/registry/apps/deployment/strategy.go`, `pkg/apis/apps/v1/defaults.go`.

use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_model::apps::{
    Deployment, DeploymentStatus, DeploymentStrategy, RollingUpdateDeployment,
};
use podlab_model::metav1::IntOrString;

use super::int_or_percent::{is_zero, validate_at_most_100_percent, validate_int_or_percent};
use super::{Strategy, internal_form, pod_template};
use crate::field_errors::Errors;

impl Strategy for Deployment {
    const HAS_GENERATION: bool = true;
    has_status!(starts_as DeploymentStatus::default());

    fn set_defaults(&mut self) {
        let spec = self.spec_mut();
        spec.replicas.get_or_insert(1);
        spec.revision_history_limit.get_or_insert(10);
        spec.progress_deadline_seconds.get_or_insert(600);

        let strategy = spec.strategy.get_or_insert_default();
        if strategy.type_.get_or_insert_with(|| "RollingUpdate".into()) == "RollingUpdate" {
            let rolling = strategy.rolling_update.get_or_insert_default();
            rolling.max_unavailable.get_or_insert_with(|| IntOrString::String("25%".into()));
            rolling.max_surge.get_or_insert_with(|| IntOrString::String("25%".into()));
        }

        pod_template::set_defaults(&mut spec.template);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        errors.non_negative("spec.replicas", spec.replicas);
        pod_template::validate(Kind::Deployment, &spec.selector, &spec.template, errors);
        if let Some(strategy) = &spec.strategy {
            validate_strategy(strategy, errors);
        }

        errors.non_negative("spec.minReadySeconds", spec.min_ready_seconds);
        errors.non_negative("spec.revisionHistoryLimit", spec.revision_history_limit);
        errors.non_negative("spec.progressDeadlineSeconds", spec.progress_deadline_seconds);

        if let Some(deadline) = spec.progress_deadline_seconds
            && deadline <= spec.min_ready_seconds.unwrap_or(0)
        {
            errors.invalid(
                "spec.progressDeadlineSeconds",
                deadline,
                "must be greater than minReadySeconds",
            );
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if let (Some(new), Some(old)) = (&self.spec, &old.spec) {
            pod_template::validate_selector_update(&new.selector, &old.selector, errors);
        }
    }

    fn spec_differs(&self, old: &Self) -> bool {
        // Annotations count too, because the controller copies them to the ReplicaSet.
        self.spec != old.spec || self.metadata.annotations != old.metadata.annotations
    }
}

fn validate_strategy(strategy: &DeploymentStrategy, errors: &mut Errors) {
    match strategy.type_.as_deref().unwrap_or_default() {
        "Recreate" => {
            if strategy.rolling_update.is_some() {
                let detail = "may not be specified when strategy `type` is 'Recreate'";
                errors.forbidden("spec.strategy.rollingUpdate", detail);
            }
        }
        "RollingUpdate" => match &strategy.rolling_update {
            Some(rolling) => validate_rolling(rolling, errors),
            None => errors.required(
                "spec.strategy.rollingUpdate",
                "this should be defaulted and never be nil",
            ),
        },
        _ => {
            let rendered = internal_form::to_json("DeploymentStrategy", strategy);
            let types = ["Recreate", "RollingUpdate"];
            errors.unsupported_preformatted("spec.strategy", &rendered, &types);
        }
    }
}

fn validate_rolling(rolling: &RollingUpdateDeployment, errors: &mut Errors) {
    let zero = IntOrString::Int(0);
    let unavailable = rolling.max_unavailable.as_ref().unwrap_or(&zero);
    let surge = rolling.max_surge.as_ref().unwrap_or(&zero);
    let field = "spec.strategy.rollingUpdate.maxUnavailable";

    validate_int_or_percent(unavailable, field, errors);
    validate_int_or_percent(surge, "spec.strategy.rollingUpdate.maxSurge", errors);
    // With both at zero, a rollout could never take a step.
    if is_zero(unavailable) && is_zero(surge) {
        errors.invalid(field, serde_json::json!(unavailable), "may not be 0 when `maxSurge` is 0");
    }

    validate_at_most_100_percent(unavailable, field, errors);
}
