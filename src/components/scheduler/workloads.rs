//! Selectors of Services and controllers, to spread Pods that belong together and have no
//! constraints of their own.
//!
//! Models `pkg/scheduler/framework/plugins/helper/spread.go`, `DefaultSelector`.

use std::sync::Arc;

use podlab_engine::SortedMap;
use podlab_model::apps::{ReplicaSet, StatefulSet};
use podlab_model::core::{ReplicationController, Service};
use podlab_model::selector::{Labels, Operator, Requirement};
use podlab_model::{Kind, Meta, Object, Pod, Selector};

type Name = (Arc<str>, Arc<str>);

/// The selectors of Services and controllers.
#[derive(Clone, Debug, Default)]
pub struct Workloads {
    services: SortedMap<Name, Labels>,
    owners: SortedMap<(Kind, Name), Selector>,
    /// Increases with every change.
    pub epoch: u64,
}

impl Workloads {
    /// Other kinds are ignored.
    pub fn set(&mut self, object: &Object) {
        let name: Name = (object.namespace().into(), object.name().into());
        let is_new = match object {
            Object::Service(service) => {
                let selector = service_selector(service).cloned().unwrap_or_default();
                self.services.insert(name, selector.clone()).as_ref() != Some(&selector)
            }
            _ => match owner_selector(object) {
                Some(selector) => {
                    self.owners.insert((object.kind(), name), selector.clone()).as_ref()
                        != Some(&selector)
                }
                None => false,
            },
        };
        self.epoch += u64::from(is_new);
    }

    pub(crate) fn remove(&mut self, object: &Object) {
        let name: Name = (object.namespace().into(), object.name().into());
        match object.kind() {
            Kind::Service => {
                self.services.remove(&name);
            }
            kind => {
                self.owners.remove(&(kind, name));
            }
        }
        self.epoch += 1;
    }

    /// The selector for all Pods that belong together with this one, according to its Services and
    /// its controller. Empty if there are none.
    #[must_use]
    pub(crate) fn selector_of(&self, pod: &Pod) -> Selector {
        let namespace: Arc<str> = pod.metadata.namespace().into();
        let labels = pod.metadata.label_map();

        let mut merged = Labels::new();
        let from = (Arc::clone(&namespace), Arc::from(""));
        let services = self.services.range(from..).take_while(|((one, _), _)| *one == namespace);
        for (_, selector) in services {
            let matches = !selector.is_empty()
                && selector.iter().all(|(key, value)| labels.get(key) == Some(value));
            if matches {
                merged.extend(selector.iter().map(|(key, value)| (key.clone(), value.clone())));
            }
        }

        let mut requirements: Vec<Requirement> =
            merged.iter().filter_map(|(key, value)| equals(key, value)).collect();

        // The owner's selector narrows it further, so each ReplicaSet of a Deployment spreads on
        // its own.
        let owner = pod.metadata.controller().and_then(|owner| {
            let kind = match (&*owner.api_version, &*owner.kind) {
                ("v1", "ReplicationController") => Kind::ReplicationController,
                ("apps/v1", "ReplicaSet") => Kind::ReplicaSet,
                ("apps/v1", "StatefulSet") => Kind::StatefulSet,
                _ => return None,
            };
            self.owners.get(&(kind, (namespace, owner.name.as_str().into())))
        });

        requirements
            .extend(owner.into_iter().flat_map(|selector| selector.requirements().iter().cloned()));
        Selector::from_requirements(requirements)
    }
}

fn equals(key: &str, value: &str) -> Option<Requirement> {
    Requirement::new(key, Operator::Equals, vec![value.to_owned()]).ok()
}

fn service_selector(service: &Service) -> Option<&Labels> {
    service.spec.as_ref()?.selector.as_ref()
}

fn owner_selector(object: &Object) -> Option<Selector> {
    if let Some(owner) = object.get::<ReplicationController>() {
        return Some(Selector::from_labels(owner.spec.as_ref()?.selector.as_ref()?));
    }
    let typed = if let Some(owner) = object.get::<ReplicaSet>() {
        &owner.spec.as_ref()?.selector
    } else {
        &object.get::<StatefulSet>()?.spec.as_ref()?.selector
    };
    Selector::from_typed(Some(typed)).ok()
}
