//! `fsGroup`: gives the Pod's group ownership of a volume, with read and, unless it is read-only,
//! write access.
//!
//! Models `pkg/volume/volume_linux.go`, `SetVolumeOwnership`.

use podlab_machine::fs::{Directory, Node};
use podlab_machine::{Machine, VolumeHandle, VolumeRequest};

/// Mode bits to add. Directories also get execute and setgid, so that new files inherit the group.
const READ_WRITE: u16 = 0o660;
const READ_ONLY: u16 = 0o440;
const DIRECTORY_BITS: u16 = 0o2110;

pub(super) fn group_of(request: &VolumeRequest<'_>) -> Option<u32> {
    let context = request.pod.spec.security_context.as_ref()?;
    u32::try_from(context.fs_group?).ok()
}

/// Applies the Pod's `fsGroup`, if any, recursively.
pub fn apply(request: &VolumeRequest<'_>, directory: &mut Directory, is_read_only: bool) {
    let Some(group) = group_of(request) else { return };
    let file_bits = if is_read_only { READ_ONLY } else { READ_WRITE };
    directory.update_meta_recursively(&mut |meta, is_directory| {
        meta.group = group;
        meta.mode |= file_bits | if is_directory { DIRECTORY_BITS } else { 0 };
    });
}

/// Like `apply`, for a volume that is already on the machine.
pub(crate) fn apply_to_volume(
    request: &VolumeRequest<'_>,
    handle: &VolumeHandle,
    machine: &mut Machine,
) {
    if let Some(volume) = machine.volume(handle).filter(|_| group_of(request).is_some()) {
        let mut contents = volume.directory.clone();
        apply(request, &mut contents, false);
        machine.update_volume(handle, contents);
    }
}

/// Like `apply_to_volume`, but `fsGroupChangePolicy: OnRootMismatch` skips a disk whose root
/// directory is already right.
pub(crate) fn apply_to_disk(
    request: &VolumeRequest<'_>,
    handle: &VolumeHandle,
    machine: &mut Machine,
) {
    if machine.volume(handle).is_some_and(|volume| needs_change(request, &volume.directory)) {
        apply_to_volume(request, handle, machine);
    }
}

/// Like `apply_to_disk`, for the directory of a `local` volume.
pub(super) fn apply_to_host_path(
    request: &VolumeRequest<'_>,
    parts: &[String],
    machine: &mut Machine,
) {
    if group_of(request).is_some()
        && let Some(Node::Directory(directory)) = machine.host_files_mut().get_mut(parts)
        && needs_change(request, directory)
    {
        apply(request, directory, false);
    }
}

fn needs_change(request: &VolumeRequest<'_>, root: &Directory) -> bool {
    let context = request.pod.spec.security_context.as_ref();
    let policy = context.and_then(|context| context.fs_group_change_policy.as_deref());

    let bits = READ_WRITE | DIRECTORY_BITS;
    let root_matches = Some(root.meta.group) == group_of(request) && root.meta.mode & bits == bits;
    policy != Some("OnRootMismatch") || !root_matches
}
