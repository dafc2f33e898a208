//! Takes the snapshot that a VolumeSnapshotContent asks for, and deletes it with the object if its
//! policy says so.
//!
//! Models `pkg/sidecar-controller` of `kubernetes-csi/external-snapshotter`.

use serde_json::{Value, json};

use podlab_client::Plan;
use podlab_model::{CustomObject, Meta, time};

use super::Scope;
use crate::driver::not_found;
use crate::requests::{add_finalizer, patch_status, remove_finalizer};
use crate::snapshot::{self, BEING_DELETED, CONTENT, text};

const FINALIZER: &str = "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection";

pub(super) fn reconcile(scope: &mut Scope<'_, '_>) -> Option<Plan> {
    let content = snapshot::get(CONTENT, "", &scope.key.name, scope.caches);
    let content =
        content.filter(|content| text(content, ".spec.driver") == Some(scope.driver.name()))?;
    let metadata = &content.metadata;
    let request = match (metadata.has_finalizer(FINALIZER), metadata.is_terminating()) {
        (false, false) => add_finalizer(scope.key, metadata, FINALIZER, scope.ctx),
        (true, false) if content.get_path(".status").is_none() => {
            let status = take(content, scope).unwrap_or_else(|error| {
                let message = format!("Failed to check and update snapshot content: {error}");
                json!({"readyToUse": false, "error": {"message": message, "time": time::time(scope.ctx.now)}})
            });
            patch_status(scope.key, &status, scope.ctx)
        }
        (true, true) if !is_needed(content) => {
            if let Some(handle) =
                text(content, ".status.snapshotHandle").filter(|_| snapshot::deletes(content))
            {
                scope.disks.snapshots.remove(handle);
            }
            remove_finalizer(scope.key, metadata, FINALIZER, scope.ctx)
        }
        _ => return None,
    };
    Some(Plan::call(request))
}

/// A content that is bound stays for as long as its VolumeSnapshot. Source: `shouldDelete`.
fn is_needed(content: &CustomObject) -> bool {
    text(content, ".spec.volumeSnapshotRef.uid").is_some()
        && content.metadata.annotation(BEING_DELETED).is_none()
}

/// Copies the disk, or finds an existing snapshot. Returns the status of the content.
fn take(content: &CustomObject, scope: &mut Scope<'_, '_>) -> Result<Value, String> {
    let mut handle = text(content, ".spec.source.snapshotHandle").unwrap_or_default().to_owned();
    if let Some(volume) = text(content, ".spec.source.volumeHandle") {
        let disk = scope.disks.disk(&scope.driver.disk(volume)).cloned();
        let disk = disk.ok_or_else(|| {
            format!("failed to take snapshot of the volume {volume}: {:?}", not_found(volume))
        })?;
        handle = scope.driver.snapshot_handle(&scope.key.name.replace("snapcontent-", "snapshot-"));
        scope.disks.snapshots.entry(handle.clone()).or_insert(disk);
    }

    let size = scope.disks.snapshots.get(&handle).ok_or_else(|| not_found(&handle))?.capacity;
    let nanoseconds = time::timestamp(scope.ctx.now).as_second().saturating_mul(1_000_000_000);
    Ok(
        json!({"readyToUse": true, "snapshotHandle": handle, "restoreSize": size, "creationTime": nanoseconds}),
    )
}
