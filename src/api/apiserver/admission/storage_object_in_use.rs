//! StorageObjectInUseProtection: adds finalizers that keep claims and volumes from being removed
//! while in use.
//!
//! Source: `plugin/pkg/admission/storage/storageobjectinuseprotection/admission.go`.

use podlab_model::Meta;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::metav1::ObjectMeta;

pub(super) fn admit_claim(claim: &mut PersistentVolumeClaim) {
    add_finalizer(&mut claim.metadata, "kubernetes.io/pvc-protection");
}

pub(super) fn admit_volume(volume: &mut PersistentVolume) {
    add_finalizer(&mut volume.metadata, "kubernetes.io/pv-protection");
}

fn add_finalizer(meta: &mut ObjectMeta, finalizer: &str) {
    if !meta.has_finalizer(finalizer) {
        meta.finalizers.get_or_insert_default().push(finalizer.into());
    }
}
