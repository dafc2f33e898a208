//! ReplicaSets. Source: `pkg/registry/apps/replicaset/strategy.go`.

use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_model::apps::{ReplicaSet, ReplicaSetStatus};
use podlab_model::core::PodTemplateSpec;

use super::{Strategy, pod_template};
use crate::field_errors::Errors;

impl Strategy for ReplicaSet {
    has_generation!();
    has_status!(starts_as ReplicaSetStatus::default());

    fn set_defaults(&mut self) {
        let spec = self.spec_mut();
        spec.replicas.get_or_insert(1);
        if let Some(template) = &mut spec.template {
            pod_template::set_defaults(template);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        errors.non_negative("spec.replicas", spec.replicas);
        errors.non_negative("spec.minReadySeconds", spec.min_ready_seconds);

        let no_template = PodTemplateSpec::default();
        let template = spec.template.as_ref().unwrap_or(&no_template);
        pod_template::validate(Kind::ReplicaSet, &spec.selector, template, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if let (Some(new), Some(old)) = (&self.spec, &old.spec) {
            pod_template::validate_selector_update(&new.selector, &old.selector, errors);
        }
    }
}
