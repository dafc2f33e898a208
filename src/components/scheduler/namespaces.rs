//! The labels of namespaces, for affinity terms with a namespace selector.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::core::Namespace;
use podlab_model::selector::Labels;
use podlab_model::{Meta, Object};

static NONE: Labels = Labels::new();

#[derive(Clone, Debug, Default)]
pub struct Namespaces {
    labels: SortedMap<Arc<str>, Labels>,
    /// Increases with every change.
    pub epoch: u64,
}

impl Namespaces {
    /// Empty if the namespace is not known.
    #[must_use]
    pub fn labels(&self, namespace: &str) -> &Labels {
        self.labels.get(namespace).unwrap_or(&NONE)
    }

    pub fn set(&mut self, object: &Object) {
        let Some(namespace) = object.get::<Namespace>() else { return };
        let labels = namespace.metadata.label_map();
        if self.labels.get(object.name()) != Some(labels) {
            self.labels.insert(object.name().into(), labels.clone());
            self.epoch += 1;
        }
    }

    pub(crate) fn remove(&mut self, name: &str) {
        self.labels.remove(name);
        self.epoch += 1;
    }
}
