//! nfs: an export that any number of nodes may mount. The server is always available and has no access control.

use crate::disks::Disks;
use podlab_machine::{Machine, MountSource, MountedVolume, VolumeCleanup, VolumeHandle, VolumeRequest};

use super::empty_dir;

/// Mounts an export.
pub fn set_up(
    request: &VolumeRequest<'_>,
    server: &str,
    path: &str,
    read_only: bool,
    disks: &mut Disks,
    machine: &mut Machine,
) -> MountedVolume {
    let handle = VolumeHandle::new(&format!("nfs/{server}:{path}"));
    let user = empty_dir::handle(request).0;
    disks.connect(&handle, &user, None, machine);
    let source = MountSource::Volume(handle.clone());
    MountedVolume { source, read_only, is_live: false, device: None, cleanup: VolumeCleanup::Disk(handle, user) }
}
