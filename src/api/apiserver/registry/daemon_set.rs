//! DaemonSets. Source: `pkg/registry/apps/daemonset/strategy.go`,
//! `pkg/apis/apps/v1/{defaults.go,conversion.go}`.

use podlab_engine::SimTime;
use podlab_model::apps::{DaemonSet, DaemonSetStatus, RollingUpdateDaemonSet};
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta};
use serde_json::json;

use super::int_or_percent::{is_zero, validate_at_most_100_percent, validate_int_or_percent};
use super::{Strategy, internal_form, pod_template};
use crate::field_errors::Errors;

/// The annotation in which `apps/v1` stores the `spec.templateGeneration` of older versions.
const TEMPLATE_GENERATION: &str = "deprecated.daemonset.template.generation";

impl Strategy for DaemonSet {
    const VALIDATES_UPDATE_FIRST: bool = true;

    has_generation!();

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        let strategy = spec.update_strategy.get_or_insert_default();
        if strategy.type_.get_or_insert_with(|| "RollingUpdate".into()) == "RollingUpdate" {
            let rolling = strategy.rolling_update.get_or_insert_default();
            rolling.max_unavailable.get_or_insert(IntOrString::Int(1));
            rolling.max_surge.get_or_insert(IntOrString::Int(0));
        }

        spec.revision_history_limit.get_or_insert(10);
        pod_template::set_defaults(&mut spec.template);
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        self.status = Some(DaemonSetStatus::default());
        let annotations = self.metadata.annotations.get_or_insert_default();
        annotations.insert(TEMPLATE_GENERATION.into(), "1".into());
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);

        // The annotation counts changes of the template only; the generation counts all of the
        // spec.
        let template = self.spec.as_ref().map(|spec| &spec.template);
        let old_template = old.spec.as_ref().map(|spec| &spec.template);
        let before = old.metadata.annotation(TEMPLATE_GENERATION);
        let before: i64 = before.and_then(|text| text.parse().ok()).unwrap_or(0);
        let generation = before.wrapping_add(i64::from(template != old_template));

        let annotations = self.metadata.annotations.get_or_insert_default();
        annotations.insert(TEMPLATE_GENERATION.into(), generation.to_string());
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        pod_template::validate(Kind::DaemonSet, &spec.selector, &spec.template, errors);
        errors.non_negative("spec.minReadySeconds", spec.min_ready_seconds);

        if let Some(strategy) = &spec.update_strategy {
            let kind = strategy.type_.as_deref().unwrap_or_default();
            let rolling = strategy.rolling_update.as_ref();
            match (kind, rolling) {
                ("OnDelete", _) => {}
                ("RollingUpdate", None) => errors.required("spec.updateStrategy.rollingUpdate", ""),
                ("RollingUpdate", Some(rolling)) => {
                    validate_rolling(rolling, errors);
                }
                _ => {
                    let rendered = internal_form::to_json("DaemonSetUpdateStrategy", strategy);
                    errors.unsupported_preformatted(
                        "spec.updateStrategy",
                        &rendered,
                        &["RollingUpdate", "OnDelete"],
                    );
                }
            }
        }

        errors.non_negative("spec.revisionHistoryLimit", spec.revision_history_limit);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        let (Some(new), Some(old)) = (&self.spec, &old.spec) else { return };
        pod_template::validate_selector_update(&new.selector, &old.selector, errors);
    }
}

/// Source: `ValidateRollingUpdateDaemonSet`.
fn validate_rolling(rolling: &RollingUpdateDaemonSet, errors: &mut Errors) {
    let zero = IntOrString::Int(0);
    let unavailable = rolling.max_unavailable.as_ref().unwrap_or(&zero);
    let surge = rolling.max_surge.as_ref().unwrap_or(&zero);
    let unavailable_field = "spec.updateStrategy.rollingUpdate.maxUnavailable";
    let surge_field = "spec.updateStrategy.rollingUpdate.maxSurge";

    validate_int_or_percent(unavailable, unavailable_field, errors);
    validate_int_or_percent(surge, surge_field, errors);
    validate_at_most_100_percent(unavailable, unavailable_field, errors);
    validate_at_most_100_percent(surge, surge_field, errors);

    // Exactly one of the two must be zero: a node either surges or goes without its Pod.
    match (is_zero(unavailable), is_zero(surge)) {
        (true, true) => errors.required(unavailable_field, "cannot be 0 when maxSurge is 0"),
        (false, false) => {
            let detail = "may not be set when maxUnavailable is non-zero";
            errors.invalid(surge_field, json!(surge), detail);
        }
        _ => {}
    }
}
