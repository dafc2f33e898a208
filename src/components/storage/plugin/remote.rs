//! csi, iscsi and nfs: volumes whose data is outside the node.
//!
//! Models the mounters of `pkg/volume/{csi,iscsi,nfs}`. **Not modelled:** CHAP, multipath, and
//! access control of exports.

use podlab_machine::{
    Lookup, Machine, MountSource, MountedVolume, VolumeCleanup, VolumeError, VolumeObjects,
    VolumeRequest,
};
use podlab_model::core::NFSVolumeSource;
use podlab_model::storage::CSIDriver;
use podlab_model::{Kind, Meta};

use super::{empty_dir, fs_group};
use crate::attach_detach::listed_volumes;
use crate::disks::{DiskId, DiskType, Disks};
use crate::driver::{Driver, not_found};
use crate::volume_spec::VolumeSpec;

/// # Errors
/// If the disk is not attached yet or does not exist, or its driver does not run on the node.
pub(crate) fn set_up(
    request: &VolumeRequest<'_>,
    volume: &VolumeSpec,
    objects: &mut dyn VolumeObjects,
    disks: &mut Disks,
    machine: &mut Machine,
) -> Result<MountedVolume, VolumeError> {
    // The kubelet does not attach. It waits until the controller lists the disk in the node's
    // status.
    let device = volume.device().filter(|_| !skips_attach(volume, objects));
    let mut attached = request.node.into_iter().flat_map(listed_volumes);
    if device.as_ref().is_some_and(|device| attached.all(|one| one.name != *device)) {
        return Err(VolumeError::Wait);
    }

    let takes_group = fs_group::group_of(request).is_some() && takes_fs_group(volume, objects)?;

    let error = |(operation, text)| VolumeError::Operation(operation, volume.name.clone(), text);
    let disk =
        volume.disk().filter(|_| volume.driver().is_none_or(|driver| driver.runs_on(machine)));
    let disk = disk.ok_or_else(|| error(unregistered_driver(volume)))?;

    // The size in a PersistentVolume does not limit an export, and the kubelet does not manage its
    // ownership.
    let is_block_device = disk.type_ != DiskType::Nfs;
    disks.open(&disk, volume.capacity().filter(|_| is_block_device), None);
    let user = empty_dir::handle(request).0;
    let handle = disks
        .connect(&disk, &user, machine)
        .ok_or_else(|| error(missing_disk(request, volume, &disk, disks)))?;

    let claim = request.volume.persistent_volume_claim.as_ref();
    let read_only =
        volume.is_read_only() || claim.is_some_and(|claim| claim.read_only == Some(true));
    if is_block_device && !read_only && takes_group {
        fs_group::apply_to_disk(request, &handle, machine);
        disks.sync(machine);
    }

    let source = MountSource::Volume(handle.clone());
    let cleanup = VolumeCleanup::Disk(handle, user);
    Ok(MountedVolume { source, read_only, is_live: false, device: device.map(Into::into), cleanup })
}

/// The CSIDriver object of a volume whose driver should have one.
fn driver_object(volume: &VolumeSpec, objects: &mut dyn VolumeObjects) -> Option<Lookup> {
    let csi = volume.spec.csi.as_ref().filter(|_| volume.driver() != Some(Driver::BuiltIn))?;
    Some(objects.lookup(Kind::CSIDriver, "", &csi.driver))
}

fn skips_attach(volume: &VolumeSpec, objects: &mut dyn VolumeObjects) -> bool {
    let Some(Lookup::Found(object)) = driver_object(volume, objects) else { return false };
    object.get::<CSIDriver>().is_some_and(|driver| driver.spec.attach_required == Some(false))
}

/// Whether the driver's `fsGroupPolicy` lets the kubelet change the owners. Source:
/// `supportsFSGroup`.
fn takes_fs_group(
    volume: &VolumeSpec,
    objects: &mut dyn VolumeObjects,
) -> Result<bool, VolumeError> {
    let Some(csi) = &volume.spec.csi else { return Ok(true) };
    let policy = match driver_object(volume, objects) {
        Some(Lookup::Unknown) => return Err(VolumeError::Wait),
        Some(Lookup::Found(object)) => {
            object.get::<CSIDriver>().and_then(|driver| driver.spec.fs_group_policy.clone())
        }
        Some(Lookup::Missing) | None => None,
    };

    let mut modes = volume.spec.access_modes.iter().flatten();
    Ok(match policy.as_deref() {
        Some("None") => false,
        Some("File") => true,
        _ => {
            csi.fs_type.as_ref().is_some_and(|name| !name.is_empty())
                && modes.any(|mode| mode.starts_with("ReadWriteOnce"))
        }
    })
}

/// What to do about a driver that is not installed. Kubernetes itself says nothing until the attach
/// times out.
pub(crate) fn advice(volume: &VolumeSpec, objects: &mut dyn VolumeObjects) -> Option<String> {
    let needs = format!("needs the CSI driver {}", volume.spec.csi.as_ref()?.driver);
    let Some(driver) = volume.driver() else {
        return Some(format!("{needs}, which is not modelled"));
    };
    let addon = driver
        .addon()
        .filter(|_| matches!(driver_object(volume, objects), Some(Lookup::Missing)))?;
    Some(format!("{needs}, which is not installed; it comes with the add-on {addon}"))
}

/// The operation that fails, and its error.
type Failure = (&'static str, String);

fn unregistered_driver(volume: &VolumeSpec) -> Failure {
    let driver = &volume.spec.csi.as_ref().expect("only CSI volumes have a driver").driver;
    let text = format!(
        "kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name {driver} not found in the list of registered CSI drivers"
    );
    ("MountVolume.MountDevice", text)
}

fn missing_disk(
    request: &VolumeRequest<'_>,
    volume: &VolumeSpec,
    disk: &DiskId,
    disks: &Disks,
) -> Failure {
    match &volume.spec.nfs {
        Some(source) => ("MountVolume.SetUp", missing_export(request, &volume.name, source, disks)),
        None if disk.type_ == DiskType::Iscsi => {
            ("MountVolume.WaitForAttach", missing_lun(disk, disks))
        }
        None => ("MountVolume.MountDevice", not_found(&disk.name)),
    }
}

fn missing_export(
    request: &VolumeRequest<'_>,
    name: &str,
    source: &NFSVolumeSource,
    disks: &Disks,
) -> String {
    let NFSVolumeSource { server, path, .. } = source;
    let output = if disks.has_name_starting_with(&format!("{server}:/")) {
        format!("access denied by server while mounting {server}:{path}")
    } else {
        "Connection timed out".to_owned()
    };
    let target = format!(
        "/var/lib/kubelet/pods/{}/volumes/kubernetes.io~nfs/{name}",
        request.pod.metadata.uid()
    );
    format!(
        "mount failed: exit status 32\nMounting command: mount\nMounting arguments: -t nfs {server}:{path} {target}\nOutput: mount.nfs: {output}"
    )
}

fn missing_lun(disk: &DiskId, disks: &Disks) -> String {
    let portal = disk.name.split('/').next().unwrap_or_default();
    let host = portal.rsplit_once(':').map_or(portal, |(host, _)| host);
    let last = if disks.has_name_starting_with(&format!("{portal}/")) {
        "Could not attach disk: Timeout after 10s".to_owned()
    } else {
        format!(
            "iscsi: failed to sendtargets to portal {portal} output: iscsiadm: Connection to Discovery Address {host} failed"
        )
    };
    format!("failed to get any path for iscsi disk, last err seen:\n{last}")
}
