//! PodDisruptionBudgets. Source: `pkg/apis/policy/validation/validation.go`,
//! `pkg/registry/policy/poddisruptionbudget`.

use podlab_engine::SimTime;
use podlab_model::names;
use podlab_model::policy::{PodDisruptionBudget, PodDisruptionBudgetStatus};

use super::int_or_percent::{validate_at_most_100_percent, validate_int_or_percent};
use super::{Strategy, internal_form, label_selector};
use crate::field_errors::Errors;
use crate::field_path::Path;

impl Strategy for PodDisruptionBudget {
    has_generation!();
    has_status!(starts_as PodDisruptionBudgetStatus::default());

    // Upstream has no rule for it beyond that of every object.
    fn validate_name(name: &str) -> Vec<String> {
        names::path_segment_name(name)
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        if spec.min_available.is_some() && spec.max_unavailable.is_some() {
            let rendered = internal_form::to_json("PodDisruptionBudgetSpec", spec);
            errors.invalid_preformatted(
                "spec",
                &rendered,
                "minAvailable and maxUnavailable cannot be both set",
            );
        }

        for (name, value) in
            [("minAvailable", &spec.min_available), ("maxUnavailable", &spec.max_unavailable)]
        {
            let Some(value) = value else { continue };
            let field = format!("spec.{name}");
            validate_int_or_percent(value, &field, errors);
            validate_at_most_100_percent(value, &field, errors);
        }

        label_selector::validate(spec.selector.as_ref(), Path::new("spec.selector"), errors);
        let policies = ["AlwaysAllow", "IfHealthyBudget"];
        errors.one_of(
            "spec.unhealthyPodEvictionPolicy",
            spec.unhealthy_pod_eviction_policy.as_deref(),
            &policies,
        );
    }
}
