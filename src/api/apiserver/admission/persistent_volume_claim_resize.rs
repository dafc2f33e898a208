//! PersistentVolumeClaimResize: a bound claim may grow if its class allows that.
//!
//! Source: `plugin/pkg/admission/storage/persistentvolume/resize/admission.go`.

use podlab_model::core::PersistentVolumeClaim;
use podlab_model::storage::StorageClass;
use podlab_model::{Kind, Meta, Quantity};

use super::{AdmissionCtx, lookup};
use crate::status::Status;

pub(super) fn validate(
    claim: &PersistentVolumeClaim,
    old: &PersistentVolumeClaim,
    ctx: &AdmissionCtx<'_>,
) -> Result<(), Box<Status>> {
    if requested_storage(claim) <= requested_storage(old) {
        return Ok(());
    }

    match obstacle_to_expansion(old, ctx) {
        Some(reason) => Err(Box::new(Status::forbidden(
            Kind::PersistentVolumeClaim,
            claim.metadata.name(),
            reason,
        ))),
        None => Ok(()),
    }
}

fn obstacle_to_expansion(
    old: &PersistentVolumeClaim,
    ctx: &AdmissionCtx<'_>,
) -> Option<&'static str> {
    if old.status.as_ref().and_then(|status| status.phase.as_deref()) != Some("Bound") {
        return Some("Only bound persistent volume claims can be expanded");
    }

    let class =
        old.spec.as_ref().and_then(|spec| spec.storage_class_name.as_deref()).unwrap_or_default();
    match lookup::<StorageClass>(ctx.store, "", class) {
        Some(class) if class.allow_volume_expansion == Some(true) => None,
        _ => Some(
            "only dynamically provisioned pvc can be resized and the storageclass that provisions \
             the pvc must support resize",
        ),
    }
}

fn requested_storage(claim: &PersistentVolumeClaim) -> Option<Quantity> {
    let requests = claim.spec.as_ref()?.resources.as_ref()?.requests.as_ref()?;
    Quantity::parse(&requests.get("storage")?.0).ok()
}
