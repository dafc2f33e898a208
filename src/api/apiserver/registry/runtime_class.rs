//! RuntimeClasses. Source: `pkg/apis/node/validation/validation.go`.

use podlab_engine::SortedSet;
use podlab_model::core::ResourceRequirements;
use podlab_model::names;
use podlab_model::node_api::RuntimeClass;

use super::{Strategy, internal_form, metadata, pod_spec, resources};
use crate::field_errors::Errors;
use crate::field_path::Path;

impl Strategy for RuntimeClass {
    fn validate(&self, errors: &mut Errors) {
        errors.required_name("handler", &self.handler, names::dns1123_label);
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
        let list = Path::new("scheduling.tolerations");
        pod_spec::validate_tolerations(tolerations, list, errors);

        let mut seen = SortedSet::new();
        for (index, one) in tolerations.iter().enumerate() {
            if !seen.insert([&one.key, &one.operator, &one.value, &one.effect]) {
                let shown = internal_form::to_json("Toleration", one);
                errors.duplicate_preformatted(list.index(index), &shown);
            }
        }
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        if self.handler != old.handler {
            errors.invalid("handler", self.handler.as_str(), "field is immutable");
        }
    }
}
