//! Namespaces. Source: `pkg/registry/core/namespace/strategy.go`, `pkg/apis/core/v1/defaults.go`.

use podlab_engine::SimTime;
use podlab_model::core::{Namespace, NamespaceStatus};
use podlab_model::{Meta, names};

use super::{Strategy, metadata};
use crate::field_errors::Errors;
use crate::field_path::Path;

/// The label by which selectors find a namespace by its name.
const NAME_LABEL: &str = "kubernetes.io/metadata.name";
/// Blocks the removal of a namespace until its contents are deleted.
const FINALIZER: &str = "kubernetes";

impl Strategy for Namespace {
    fn validate_name(name: &str) -> Vec<String> {
        names::dns1123_label(name)
    }

    fn set_defaults(&mut self) {
        if !self.metadata.name().is_empty() {
            let name = self.metadata.name().to_owned();
            self.metadata.labels.get_or_insert_default().insert(NAME_LABEL.into(), name);
        }
    }

    fn prepare_for_create(&mut self, _now: SimTime) {
        // A generated name is not known yet when defaults are set.
        let name = self.metadata.name().to_owned();
        self.metadata.labels.get_or_insert_default().insert(NAME_LABEL.into(), name);

        self.status =
            Some(NamespaceStatus { phase: Some("Active".into()), ..NamespaceStatus::default() });

        let finalizers = self.spec.get_or_insert_default().finalizers.get_or_insert_default();
        if !finalizers.iter().any(|one| one == FINALIZER) {
            finalizers.push(FINALIZER.into());
        }
    }

    fn prepare_for_update(&mut self, old: &Self) {
        // The finalizers in the spec change only through the `finalize` subresource.
        self.spec.clone_from(&old.spec);
        self.status.clone_from(&old.status);
    }

    fn take_status(&mut self, from: &Self) {
        self.status.clone_from(&from.status);
    }

    fn validate(&self, errors: &mut Errors) {
        let field = Path::new("spec.finalizers");
        for name in self.spec.iter().flat_map(|spec| spec.finalizers.iter().flatten()) {
            errors.all_invalid(field, name, names::label_key(name));
            metadata::validate_finalizer_domain(name, field, errors);
        }
    }
}
