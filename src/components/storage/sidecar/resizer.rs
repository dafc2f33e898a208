//! Grows the disk of a claim that asks for more: marks the claim, enlarges the volume, then reports
//! the new capacity. The file system of a cloud disk is left to the kubelet that mounts it.
//!
//! Models `kubernetes-csi/external-resizer`.

use std::collections::BTreeMap;
use std::sync::Arc;

use podlab_client::{Ctx, EventType, Plan, Recorder, Subresource, Verb};
use podlab_engine::SimTime;
use podlab_model::claim::pending_size;
use podlab_model::core::{
    PersistentVolume, PersistentVolumeClaim, PersistentVolumeClaimCondition,
    PersistentVolumeClaimStatus,
};
use podlab_model::{Meta, time};

use super::Scope;
use crate::disks::{Disks, bytes};
use crate::driver::Driver;
use crate::volume_spec::VolumeSpec;

/// The conditions of a claim.
const RESIZING: &str = "Resizing";
const FILE_SYSTEM_PENDING: &str = "FileSystemResizePending";

/// The next writes; `None` unless the claim is to grow on a disk of this driver.
pub(super) fn resize(scope: &mut Scope<'_, '_>) -> Option<Plan> {
    let claim = scope.caches.get::<PersistentVolumeClaim>(&scope.key.namespace, &scope.key.name)?;
    let size = scope.driver.round_up(pending_size(claim)?);
    let volume =
        scope.caches.get::<PersistentVolume>("", claim.spec.as_ref()?.volume_name.as_ref()?)?;
    let spec =
        Some(VolumeSpec::persistent(volume)).filter(|spec| spec.driver() == Some(scope.driver))?;

    let mut changed = PersistentVolumeClaim::clone(claim);
    let status = changed.status.get_or_insert_default();
    let allocated = status.allocated_resources.as_ref().and_then(|all| all.get("storage"));
    let mut plan = Plan::none();
    // Each sync takes one stage and records it in the claim, from which the next one goes on.
    if allocated.is_none_or(|allocated| bytes(allocated) < bytes(&size)) {
        let text = format!("External resizer is resizing volume {}", volume.metadata.name());
        scope.recorder.event(
            scope.ctx,
            &Arc::clone(claim).into(),
            EventType::Normal,
            RESIZING,
            text,
        );
        status.allocated_resources = Some(BTreeMap::from([("storage".to_owned(), size)]));
        set_stage(status, RESIZING, scope.ctx.now);
    } else if waits_for_node(claim) {
        return None;
    } else {
        let mut grown = PersistentVolume::clone(volume);
        grown.spec.get_or_insert_default().capacity.clone_from(&status.allocated_resources);
        plan = plan.then(scope.ctx.request_with(Verb::Update, grown));
        match scope.driver {
            Driver::BuiltIn => grow_file_system(status, &spec, scope.disks)?,
            Driver::GcePd | Driver::AwsEbs => set_stage(status, FILE_SYSTEM_PENDING, scope.ctx.now),
        }
    }

    Some(plan.then(scope.ctx.request_with(Verb::Update, changed).part(Subresource::Status)))
}

/// `NodeExpandVolume`. Returns the claim with its new status, or `None` if it does not wait for a
/// node.
pub(crate) fn finish_on_node(
    claim: &PersistentVolumeClaim,
    volume: &VolumeSpec,
    disks: &mut Disks,
) -> Option<PersistentVolumeClaim> {
    let mut changed = waits_for_node(claim).then(|| claim.clone())?;
    grow_file_system(changed.status.as_mut()?, volume, disks)?;
    Some(changed)
}

fn grow_file_system(
    status: &mut PersistentVolumeClaimStatus,
    volume: &VolumeSpec,
    disks: &mut Disks,
) -> Option<()> {
    disks.grow(&volume.disk()?, bytes(status.allocated_resources.as_ref()?.get("storage")?));
    status.capacity.clone_from(&status.allocated_resources);
    clear_stage(status);
    Some(())
}

fn waits_for_node(claim: &PersistentVolumeClaim) -> bool {
    claim
        .status
        .iter()
        .flat_map(|status| status.conditions.iter().flatten())
        .any(|one| one.type_ == FILE_SYSTEM_PENDING)
}

fn clear_stage(status: &mut PersistentVolumeClaimStatus) {
    let mut conditions = status.conditions.take().unwrap_or_default();
    conditions
        .retain(|condition| ![RESIZING, FILE_SYSTEM_PENDING].contains(&condition.type_.as_str()));
    status.conditions = Some(conditions).filter(|all| !all.is_empty());
    status.allocated_resource_statuses = None;
}

fn set_stage(status: &mut PersistentVolumeClaimStatus, condition: &str, now: SimTime) {
    clear_stage(status);
    let (stage, message) = match condition {
        RESIZING => ("ControllerResizeInProgress", None),
        _ => (
            "NodeResizePending",
            Some(
                "Waiting for user to (re-)start a pod to finish file system resize of volume on node.",
            ),
        ),
    };

    status.allocated_resource_statuses = Some([("storage".into(), stage.into())].into());
    status.conditions.get_or_insert_default().push(PersistentVolumeClaimCondition {
        type_: condition.into(),
        status: "True".into(),
        message: message.map(str::to_owned),
        last_transition_time: Some(time::time(now)),
        ..PersistentVolumeClaimCondition::default()
    });
}

pub(super) fn on_written(
    claim: &Arc<PersistentVolumeClaim>,
    recorder: &mut Recorder,
    ctx: &mut Ctx<'_>,
) {
    let (reason, text) = match pending_size(claim) {
        None => ("VolumeResizeSuccessful", "Resize volume succeeded"),
        Some(_) if waits_for_node(claim) => {
            ("FileSystemResizeRequired", "Require file system resize of volume on node")
        }
        Some(_) => return,
    };
    recorder.event(ctx, &Arc::clone(claim).into(), EventType::Normal, reason, text);
}
