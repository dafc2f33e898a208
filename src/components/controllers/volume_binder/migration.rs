//! The annotation that hands a claim or volume of an in-tree provisioner to its CSI driver.
//!
//! Source: `updateMigrationAnnotations` in `pkg/controller/volume/persistentvolume`.

use podlab_model::core::{PersistentVolume, PersistentVolumeClaim};
use podlab_model::metav1::ObjectMeta;
use podlab_model::{Meta, Object, csi_migration, well_known};

use super::step::{PROVISIONER, Pair};

pub(super) const MIGRATED_TO: &str = "pv.kubernetes.io/migrated-to";

/// The claim of a sync, or else its volume, with the right annotation; `None` if it has that.
pub(super) fn corrected(pair: &Pair) -> Option<Object> {
    if let Some(claim) = &pair.claim {
        let provisioner =
            PROVISIONER.iter().rev().find_map(|key| claim.metadata.annotation(key))?;
        let metadata = annotated(&claim.metadata, provisioner)?;
        return Some(PersistentVolumeClaim { metadata, ..(**claim).clone() }.into());
    }

    let volume = pair.volume.as_ref()?;
    let provisioner = volume.metadata.annotation(well_known::PROVISIONED_BY_ANNOTATION)?;
    let metadata = annotated(&volume.metadata, provisioner)?;
    Some(PersistentVolume { metadata, ..(**volume).clone() }.into())
}

fn annotated(meta: &ObjectMeta, provisioner: &str) -> Option<ObjectMeta> {
    let driver = Some(csi_migration::driver_of(provisioner)).filter(|name| *name != provisioner);
    if meta.annotation(MIGRATED_TO) == driver {
        return None;
    }

    let mut meta = meta.clone();
    let annotations = meta.annotations.get_or_insert_default();
    match driver {
        Some(driver) => annotations.insert(MIGRATED_TO.to_owned(), driver.to_owned()),
        None => annotations.remove(MIGRATED_TO),
    };
    Some(meta)
}
