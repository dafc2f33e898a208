//! Field ownership on update: the manager that changes a field becomes its sole owner.
//!
//! Source: `structured-merge-diff/merge/update.go`,
//! `managedfields/internal/{managedfieldsupdater,stripmeta}.go`.

use serde_json::Value;

use podlab_model::fields::{Comparison, FieldSet, MergeSchema};
use podlab_model::metav1::Time;
use podlab_model::{Kind, Object};

use super::conflict::Conflict;
use super::manager::{Manager, Managers, Operation, OwnedFields};

/// Fields that nobody manages. Source: `stripmeta.go`.
const UNMANAGED: [&[&str]; 12] = [
    &["apiVersion"],
    &["kind"],
    &["metadata"],
    &["metadata", "name"],
    &["metadata", "namespace"],
    &["metadata", "creationTimestamp"],
    &["metadata", "selfLink"],
    &["metadata", "uid"],
    &["metadata", "clusterName"],
    &["metadata", "generation"],
    &["metadata", "managedFields"],
    &["metadata", "resourceVersion"],
];

/// The kind and subresource that a request writes to.
#[derive(Clone, Copy, Debug)]
pub(super) struct WriteTarget<'a> {
    pub(super) kind: Kind,
    pub(super) subresource: &'a str,
}

impl WriteTarget<'_> {
    pub(super) fn shape(self) -> MergeSchema<'static> {
        MergeSchema::for_kind(self.kind)
    }

    /// The identity of the manager `name` for writes to this target.
    pub(super) fn manager(self, name: &str, operation: Operation) -> Manager {
        let name = if name.is_empty() { "unknown" } else { name };
        let api_version =
            if operation == Operation::Apply { String::new() } else { self.kind.api_version() };
        Manager {
            name: name.to_owned(),
            operation,
            api_version,
            subresource: self.subresource.to_owned(),
        }
    }

    /// Fields that a write to this target cannot change. Source: `GetResetFields` of the
    /// strategies.
    pub(super) fn reset_fields(self) -> FieldSet {
        let has_status = self.kind.info().subresources.contains(&"status");
        match (self.subresource, self.kind) {
            ("", _) if has_status => FieldSet::from_paths(&[&["status"]]),
            ("status", Kind::Pod) => FieldSet::from_paths(&[
                &["spec"],
                &["metadata", "deletionTimestamp"],
                &["metadata", "ownerReferences"],
            ]),
            ("status", Kind::Deployment) => {
                FieldSet::from_paths(&[&["spec"], &["metadata", "labels"]])
            }
            ("status", _) => FieldSet::from_paths(&[&["spec"]]),
            _ => FieldSet::default(),
        }
    }
}

pub(super) fn strip_unmanaged(fields: &FieldSet) -> FieldSet {
    fields.difference(&FieldSet::from_paths(&UNMANAGED))
}

/// The object as Go serialises it, with zero values for unset fields, minus `managedFields` and the
/// deletion metadata.
pub(super) fn to_go_value(object: &Object, shape: MergeSchema<'_>) -> Value {
    let mut value = object.to_value();
    if let Some(meta) = value["metadata"].as_object_mut() {
        for field in ["managedFields", "deletionTimestamp", "deletionGracePeriodSeconds"] {
            meta.remove(field);
        }
    }
    shape.fill_zero_values(&mut value);
    value
}

/// An empty object as Go serialises it.
pub(super) fn zero_value(shape: MergeSchema<'_>) -> Value {
    let mut value = Value::Object(serde_json::Map::new());
    shape.fill_zero_values(&mut value);
    value
}

impl Managers {
    /// Adds the fields that changed from `old` to `new` to those of the manager `name`. A `time` of
    /// `None` keeps the time of its last write.
    pub(super) fn after_update(
        mut self,
        old: &Value,
        new: &Value,
        name: &str,
        target: WriteTarget<'_>,
        time: Option<Time>,
    ) -> Self {
        let compared =
            Comparison::between(old, new, target.shape()).excluding(&target.reset_fields());
        // Updates never conflict.
        let _no_conflicts = self.take_over(&compared, None, true, target.kind);

        let fields = strip_unmanaged(&compared.modified.union(&compared.added));
        if !fields.is_empty() {
            let owned = self.0.entry(target.manager(name, Operation::Update)).or_default();
            let time = time.or_else(|| owned.time.clone());
            *owned = OwnedFields {
                fields: owned.fields.union(&fields),
                api_version: target.kind.api_version(),
                time,
            };
        }

        self.cap_updaters();
        self
    }

    /// Removes the changed fields from all managers except `applier`. Without `force`, returns the
    /// conflicts instead if there are any.
    pub(super) fn take_over(
        &mut self,
        compared: &Comparison,
        applier: Option<&Manager>,
        force: bool,
        kind: Kind,
    ) -> Vec<Conflict> {
        self.drop_unknown_versions(kind);
        let changed = compared.modified.union(&compared.added);
        let mut conflicts = Vec::new();
        for (manager, owned) in self.0.iter().filter(|(manager, _)| Some(*manager) != applier) {
            let paths = owned.fields.intersection(&changed).paths();
            conflicts
                .extend(paths.into_iter().map(|path| Conflict { manager: manager.clone(), path }));
        }
        if !force && !conflicts.is_empty() {
            return conflicts;
        }

        for (_, owned) in self.0.iter_mut().filter(|(manager, _)| Some(*manager) != applier) {
            owned.fields = owned.fields.difference(&changed).difference(&compared.removed);
        }
        self.0.retain(|_, owned| !owned.fields.is_empty());
        Vec::new()
    }
}
