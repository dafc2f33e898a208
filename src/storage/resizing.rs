//! Grows the disk of a claim that asks for more: marks the claim, enlarges the volume, then reports the new capacity.
//!
//! Models `kubernetes-csi/external-resizer` for a driver that needs no expansion on the node.

use std::collections::BTreeMap;

use podlab_client::{Caches, Ctx, EventType, Plan, Recorder, Subresource, Verb};
use podlab_model::claim::pending_size;
use podlab_model::core::{PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimCondition};
use podlab_model::{Meta, Object, ObjectKey, time};

use super::driver;

const RESIZING: &str = "Resizing";

/// The next writes; `None` unless the claim is to grow on a disk of this driver.
pub(super) fn resize(key: &ObjectKey, caches: &Caches, recorder: &mut Recorder, ctx: &mut Ctx<'_>) -> Option<Plan> {
    let claim = caches.get::<PersistentVolumeClaim>(&key.namespace, &key.name)?;
    let size = Some(BTreeMap::from([("storage".to_owned(), pending_size(claim)?.clone())]));
    let volume = caches.get::<PersistentVolume>("", claim.spec.as_ref()?.volume_name.as_ref()?)?;
    if volume.spec.as_ref()?.csi.as_ref()?.driver != driver::NAME {
        return None;
    }
    let mut changed = PersistentVolumeClaim::clone(claim);
    let status = changed.status.get_or_insert_default();
    let mut conditions = status.conditions.take().unwrap_or_default();
    conditions.retain(|condition| condition.type_ != RESIZING);
    let mut plan = Plan::none();
    if status.allocated_resources == size {
        let mut grown = PersistentVolume::clone(volume);
        grown.spec.get_or_insert_default().capacity.clone_from(&size);
        plan = plan.then(ctx.request_with(Verb::Update, grown));
        (status.capacity, status.allocated_resource_statuses) = (size, None);
    } else {
        let text = format!("External resizer is resizing volume {}", volume.metadata.name());
        recorder.event(ctx, &claim.clone().into(), EventType::Normal, RESIZING, text);
        conditions.push(PersistentVolumeClaimCondition {
            type_: RESIZING.into(),
            status: "True".into(),
            last_transition_time: Some(time::time(ctx.now)),
            ..PersistentVolumeClaimCondition::default()
        });
        status.allocated_resources = size;
        status.allocated_resource_statuses = Some([("storage".into(), "ControllerResizeInProgress".into())].into());
    }
    status.conditions = Some(conditions).filter(|all| !all.is_empty());
    Some(plan.then(ctx.request_with(Verb::Update, changed).part(Subresource::Status)))
}

pub(super) fn on_written(object: &Object, recorder: &mut Recorder, ctx: &mut Ctx<'_>) {
    if object.get::<PersistentVolumeClaim>().is_some_and(|claim| pending_size(claim).is_none()) {
        recorder.event(ctx, object, EventType::Normal, "VolumeResizeSuccessful", "Resize volume succeeded");
    }
}
