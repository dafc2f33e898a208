//! emptyDir: a directory that lives as long as its Pod, on disk or in memory.
//!
//! Models `pkg/volume/emptydir/empty_dir.go`. On disk, the size limit is enforced by eviction, not
//! by the file system.

use podlab_machine::{
    Machine, MountSource, MountedVolume, VolumeCleanup, VolumeError, VolumeHandle, VolumeOptions,
    VolumeRequest,
};
use podlab_model::core::EmptyDirVolumeSource;
use podlab_model::resources::{pod_memory_limit, pod_requests};
use podlab_model::{Meta, Quantity};

use super::fs_group;

/// The name of a volume that belongs to one Pod.
#[must_use]
pub fn handle(request: &VolumeRequest<'_>) -> VolumeHandle {
    VolumeHandle::new(&[request.pod.metadata.uid(), &request.volume.name].join("/"))
}

/// The API server takes any text as the medium, so a typo shows only here.
pub(crate) fn check_medium(
    request: &VolumeRequest<'_>,
    source: &EmptyDirVolumeSource,
) -> Result<(), VolumeError> {
    let text = match source.medium.as_deref().unwrap_or_default() {
        "" | "Memory" => return Ok(()),
        medium if medium == "HugePages" || medium.starts_with("HugePages-") => {
            let requests = pod_requests(&request.pod.spec);
            let wanted = medium.strip_prefix("HugePages-").map(|size| Quantity::parse(size).ok());
            let sizes = requests.iter().filter_map(|(name, _)| name.strip_prefix("hugepages-"));
            let fitting = sizes
                .filter(|size| wanted.is_none_or(|wanted| wanted == Quantity::parse(size).ok()));
            match fitting.count() {
                0 => format!(
                    "medium {medium}: hugePages storage requested, but there is no resource \
                     request for huge pages"
                ),
                1 => return Ok(()),
                _ => format!(
                    "medium: {medium} can't be used if container requests multiple huge page sizes"
                ),
            }
        }
        medium => format!("unknown storage medium {medium:?}"),
    };
    Err(VolumeError::Operation("MountVolume.SetUp", request.volume.name.clone(), text))
}

/// `None` while the Node is not registered.
fn allocatable_memory(request: &VolumeRequest<'_>) -> Option<u64> {
    let allocatable = request.node?.status.as_ref()?.allocatable.as_ref()?;
    Quantity::parse(&allocatable.get("memory")?.0).ok()?.value().try_into().ok()
}

pub(crate) fn set_up(
    request: &VolumeRequest<'_>,
    source: &EmptyDirVolumeSource,
    machine: &mut Machine,
) -> MountedVolume {
    let in_memory = source.medium.as_deref() == Some("Memory");
    let limit = source.size_limit.as_ref().and_then(|limit| Quantity::parse(&limit.0).ok());
    let own_limit = limit.map(|limit| limit.value().max(0) as u64).filter(|limit| *limit > 0);

    // Source: `calculateEmptyDirMemorySize`.
    let limits = own_limit.into_iter().chain(pod_memory_limit(&request.pod.spec));
    let most = allocatable_memory(request).unwrap_or(u64::MAX);
    let size_limit = limits.min().map(|limit| limit.min(most)).filter(|_| in_memory);

    let handle = handle(request);
    machine.create_volume(handle.clone(), VolumeOptions { size_limit, in_memory });
    fs_group::apply_to_volume(request, &handle, machine);
    let source = MountSource::Volume(handle.clone());
    MountedVolume {
        source,
        read_only: false,
        is_live: false,
        device: None,
        cleanup: VolumeCleanup::Pod(handle),
    }
}
