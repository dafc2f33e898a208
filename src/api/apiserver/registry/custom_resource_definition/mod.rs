//! CustomResourceDefinitions. Source:
//! `apiextensions-apiserver/pkg/{registry/customresourcedefinition,apis/apiextensions}`.

mod json_path;
mod rules;
mod schema;
mod structure;
mod validation;

use podlab_engine::SimTime;
use podlab_model::apiextensions::{
    CustomResourceConversion, CustomResourceDefinition, CustomResourceDefinitionStatus,
};
use podlab_model::custom_kind::is_established;

use super::admission_webhook::DEFAULT_SERVICE_PORT;
use super::{Strategy, custom_resource};
use crate::field_errors::Errors;

impl Strategy for CustomResourceDefinition {
    has_generation!();

    fn set_defaults(&mut self) {
        let names = &mut self.spec.names;
        if names.singular.as_ref().is_none_or(String::is_empty) && !names.kind.is_empty() {
            names.singular = Some(names.kind.to_lowercase());
        }
        if names.list_kind.as_ref().is_none_or(String::is_empty) && !names.kind.is_empty() {
            names.list_kind = Some(format!("{}List", names.kind));
        }

        let conversion = self.spec.conversion.get_or_insert_with(|| CustomResourceConversion {
            strategy: "None".into(),
            webhook: None,
        });
        // An empty `webhook` counts as none.
        conversion.webhook.take_if(|webhook| *webhook == Default::default());

        if let Some(service) = conversion
            .webhook
            .as_mut()
            .and_then(|webhook| webhook.client_config.as_mut()?.service.as_mut())
        {
            service.port.get_or_insert(DEFAULT_SERVICE_PORT);
        }
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        let stored = self.spec.versions.iter().find(|version| version.storage);
        self.status = Some(CustomResourceDefinitionStatus {
            stored_versions: Some(stored.iter().map(|version| version.name.clone()).collect()),
            ..CustomResourceDefinitionStatus::default()
        });
    }

    fn prepare_for_update(&mut self, old: &Self) {
        self.status.clone_from(&old.status);
        if let Some(status) = &mut self.status {
            // Objects stay in etcd in the version they were written in, so this list only grows.
            let stored = status.stored_versions.get_or_insert_default();
            // Validation rejects more than one storage version.
            let version = self.spec.versions.iter().find(|version| version.storage);
            if let Some(version) = version.filter(|version| !stored.contains(&version.name)) {
                stored.push(version.name.clone());
            }
        }
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        validation::validate(self, errors);
    }

    fn validate_update(&self, old: &Self, errors: &mut Errors) {
        const IMMUTABLE: &str = "field is immutable";
        let is_served = is_established(old);
        let new = &self.spec;
        let old = &old.spec;

        if new.group != old.group {
            errors.invalid("spec.group", new.group.as_str(), IMMUTABLE);
        }
        if new.names.plural != old.names.plural {
            errors.invalid("spec.names.plural", new.names.plural.as_str(), IMMUTABLE);
        }
        if is_served && new.scope != old.scope {
            errors.invalid("spec.scope", new.scope.as_str(), IMMUTABLE);
        }
        if is_served && new.names.kind != old.names.kind {
            errors.invalid("spec.names.kind", new.names.kind.as_str(), IMMUTABLE);
        }
    }
}

/// The formats in the schemas of a definition that Kubernetes ignores.
pub(super) fn unrecognized_formats(definition: &CustomResourceDefinition) -> Vec<String> {
    let versions = definition.spec.versions.iter();
    let roots = versions.filter_map(|version| version.schema.as_ref()?.open_api_v3_schema.as_ref());

    let mut formats = Vec::new();
    for root in roots {
        schema::for_each_schema(root, "", &mut |schema, _| {
            if let Some(format) = &schema.format
                && custom_resource::format::recognized(schema).is_none()
                && !formats.contains(format)
            {
                formats.push(format.clone());
            }
        });
    }
    formats
}
