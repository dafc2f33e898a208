//! A remedy as a change of the learner's manifest. A patch would be undone by the next `apply`.

use podlab_cluster::Cluster;
use podlab_kubectl::words::quoted;
use podlab_model::patch::{Schema, apply_json, apply_strategic, two_way};
use podlab_model::well_known::LAST_APPLIED_ANNOTATION;
use podlab_model::{Kind, Meta, ObjectKey};
use serde_json::{Value, json};

use super::field::Field;
use super::field_command::{is_immutable, json_patch_operation, with_deletion};
use super::lookup::kubectl;
use super::manifest::{Hunk, rewrite};
use super::origin::manifest_of;

/// What a remedy changes in an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Setting {
    /// `None` removes the field.
    Field { field: Field, value: Option<Value> },
    /// A strategic merge patch, for the sake of an object that may be one of its Pods.
    Patch { object: ObjectKey, affected: ObjectKey, patch: Value },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileEdit {
    /// From the home folder.
    pub file: String,
    pub hunks: Vec<Hunk>,
    /// What brings the changed file into the cluster, one command per line.
    pub commands: String,
    changed_text: String,
}

impl FileEdit {
    /// Strategic merge patches of an object, as one change of its manifest.
    #[must_use]
    pub fn of_patches(cluster: &Cluster, object: &ObjectKey, patches: &[Value]) -> Option<Self> {
        let (old, schema) =
            (cluster.object(object)?.to_value(), || Schema::for_kind(object.kind.name()));
        let new = patches
            .iter()
            .try_fold(old.clone(), |value, patch| apply_strategic(&value, patch, schema()))
            .ok()?;
        let patch = without_order(two_way(&old, &new, schema()).ok()?);
        Setting::Patch { object: object.clone(), affected: object.clone(), patch }.in_file(cluster)
    }

    /// Does what the learner would do in an editor, and then runs the commands.
    pub(super) fn script(&self) -> String {
        format!(
            "printf %s {} > {}\n{}",
            quoted(&self.changed_text),
            quoted(&self.file),
            self.commands
        )
    }
}

impl Setting {
    pub(super) fn patch(&self, cluster: &Cluster) -> Option<Value> {
        let (key, mut patch) = match self {
            Self::Patch { object, patch, .. } => (object.clone(), patch.clone()),
            Self::Field { field, value } => {
                let source = field.source(cluster).past_defaults(cluster);
                let old = cluster.object(&source.object)?.to_value();
                let operation = json_patch_operation(&old, &source.pointer, value.as_ref())?;
                let new = apply_json(&old, &json!([operation])).ok()?;
                let patch =
                    two_way(&old, &new, Schema::for_kind(source.object.kind.name())).ok()?;
                (source.object, without_order(patch))
            }
        };

        patch["kind"] = key.kind.name().into();
        patch["metadata"]["name"] = (*key.name).into();
        if !matches!(&*key.namespace, "" | "default") {
            patch["metadata"]["namespace"] = (*key.namespace).into();
        }
        Some(patch)
    }

    pub(super) fn in_file(&self, cluster: &Cluster) -> Option<FileEdit> {
        let (source, affected) = match self {
            Self::Field { field, .. } => {
                (field.source(cluster).past_defaults(cluster), &field.object)
            }
            Self::Patch { object, affected, .. } => (Field::new(object, "/spec"), affected),
        };
        let key = &source.object;
        let object = cluster.object(key).filter(|_| key.kind != Kind::Secret)?;
        let (file, document) = manifest_of(cluster, &object)?;

        let written = &document.value;
        let wanted = match self {
            Self::Field { value, .. } => {
                let operation = json_patch_operation(written, &source.pointer, value.as_ref())?;
                apply_json(written, &json!([operation]))
            }
            Self::Patch { patch, .. } => {
                apply_strategic(written, patch, Schema::for_kind(key.kind.name()))
            }
        };
        let hunks = rewrite(&file.text, &document, &wanted.ok()?)?;

        // With `~`, the command works in whichever folder the learner is.
        let mut apply = format!("kubectl apply -f ~/{}", quoted(&file.path));
        if written["metadata"]["namespace"].is_null() && !matches!(&*key.namespace, "" | "default")
        {
            apply += &format!(" -n {}", quoted(&key.namespace));
        }
        let commands = if is_immutable(&source, object.to_value()) {
            let wait = if key.kind == Kind::StatefulSet { " --cascade=foreground" } else { "" };
            format!("{}{wait}\n{apply}", kubectl("delete", key))
        } else {
            // Without this, `apply` would remove nothing.
            object.meta().annotation(LAST_APPLIED_ANNOTATION)?;
            with_deletion(apply, key, affected)
        };

        let changed_text = Hunk::apply_all(&hunks, &file.text);
        Some(FileEdit { file: file.path, hunks, commands, changed_text })
    }
}

/// Removes the directives that restate the order of a list, which a reader does not need.
fn without_order(patch: Value) -> Value {
    match patch {
        Value::Object(fields) => fields
            .into_iter()
            .filter(|(name, _)| !name.starts_with("$setElementOrder/"))
            .map(|(name, value)| (name, without_order(value)))
            .collect(),
        Value::Array(items) => items.into_iter().map(without_order).collect(),
        other => other,
    }
}
