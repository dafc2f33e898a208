//! ReplicationControllers. Source:
//! `pkg/registry/core/replicationcontroller/strategy.go`, `pkg/apis/core/v1/defaults.go`.

use podlab_engine::SimTime;
use podlab_model::Kind;
use podlab_model::core::{ReplicationController, ReplicationControllerStatus};
use podlab_model::selector::Labels;

use super::{Strategy, pod_template};
use crate::field_errors::Errors;

impl Strategy for ReplicationController {
    has_generation!();
    has_status!(starts_as ReplicationControllerStatus::default());

    fn set_defaults(&mut self) {
        let spec = self.spec.get_or_insert_default();
        spec.replicas.get_or_insert(1);
        let Some(template) = &mut spec.template else { return };
        pod_template::set_defaults(template);

        // The selector and the labels default to the template's labels.
        let Some(labels) = template.metadata.as_ref().and_then(|meta| meta.labels.clone()) else {
            return;
        };
        if spec.selector.as_ref().is_none_or(Labels::is_empty) {
            spec.selector = Some(labels.clone());
        }
        if self.metadata.labels.as_ref().is_none_or(Labels::is_empty) {
            self.metadata.labels = Some(labels);
        }
    }

    fn validate(&self, errors: &mut Errors) {
        let Some(spec) = &self.spec else { return };
        errors.non_negative("spec.minReadySeconds", spec.min_ready_seconds);
        let selector = spec.selector.clone().unwrap_or_default();
        if selector.is_empty() {
            errors.required("spec.selector", "");
        }
        errors.non_negative("spec.replicas", spec.replicas);

        let Some(template) = &spec.template else { return errors.required("spec.template", "") };
        let selects =
            |labels: &Labels| selector.iter().all(|(key, value)| labels.get(key) == Some(value));
        pod_template::require_selected(template, selects, errors);
        pod_template::validate_template(template, "spec.template", errors);
        pod_template::validate_long_running(template, Kind::ReplicationController, errors);
    }
}
