//! DefaultStorageClass: a claim that names no class gets the default one, if there is any.
//!
//! Source:
//! `plugin/pkg/admission/storage/storageclass/setdefault/admission.go`,
//! `component-helpers/storage/volume`.

use podlab_model::core::PersistentVolumeClaim;
use podlab_model::metav1::ObjectMeta;
use podlab_model::storage::StorageClass;
use podlab_model::{Meta, well_known};

use super::{AdmissionCtx, lookup_all};

const IS_DEFAULT_ANNOTATIONS: [&str; 2] = [
    well_known::DEFAULT_STORAGE_CLASS_ANNOTATION,
    well_known::BETA_DEFAULT_STORAGE_CLASS_ANNOTATION,
];

pub(super) fn admit(claim: &mut PersistentVolumeClaim, ctx: &AdmissionCtx<'_>) {
    let spec = claim.spec.get_or_insert_default();
    // An empty name is a choice too: it asks for a volume without a class.
    if spec.storage_class_name.is_some() {
        return;
    }

    let classes = lookup_all::<StorageClass>(ctx.store, "");
    spec.storage_class_name =
        newest_default(classes.iter().map(|class| &class.metadata), &IS_DEFAULT_ANNOTATIONS);
}

/// The name of the newest default class; ties within one second go to the first by name.
pub(super) fn newest_default<'a>(
    classes: impl Iterator<Item = &'a ObjectMeta>,
    annotations: &[&str],
) -> Option<String> {
    let defaults =
        classes.filter(|class| annotations.iter().any(|key| class.annotation(key) == Some("true")));
    let newest = defaults.min_by(|one, other| {
        let age = other.created_at().cmp(&one.created_at());
        age.then_with(|| one.name().cmp(other.name()))
    });
    newest.map(|class| class.name().to_owned())
}
