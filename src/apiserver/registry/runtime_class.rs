//! RuntimeClasses. Source: `pkg/apis/node/validation/validation.go`.

use crate::field_errors::Errors;
use crate::field_path::Path;
use podlab_model::core::ResourceRequirements;
use podlab_model::names;
use podlab_model::node_api::RuntimeClass;

use super::{Strategy, metadata, pod_spec, resources};

impl Strategy for RuntimeClass {
    fn validate(&self, errors: &mut Errors) {
        errors.all_invalid("handler", &self.handler, names::dns1123_label(&self.handler));
        if let Some(overhead) = &self.overhead {
            let limits = ResourceRequirements {
                limits: overhead.pod_fixed.clone(),
                ..ResourceRequirements::default()
            };
            resources::validate(Some(&limits), Path::new("overhead"), errors);
        }

        let Some(scheduling) = &self.scheduling else { return };
        if let Some(labels) = &scheduling.node_selector {
            metadata::validate_labels(Path::new("scheduling.nodeSelector"), labels, errors);
        }
        let tolerations = scheduling.tolerations.as_deref().unwrap_or_default();
        pod_spec::validate_tolerations(tolerations, Path::new("scheduling.tolerations"), errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.handler != old.handler {
            errors.invalid("handler", self.handler.as_str(), "field is immutable");
        }
    }
}
