//! Finds Pods that exceed the limits of their local storage.
//!
//! Models `localStorageEviction` in `pkg/kubelet/eviction/eviction_manager.go`.

use podlab_machine::{Machine, VolumeCleanup};
use podlab_model::Quantity;
use podlab_model::core::{Container, PodSpec};
use podlab_model::resources::pod_limits;

use super::manager;
use super::ranking::{disk_of, is_evictable};
use crate::container::config::limit_of;
use crate::pod::worker::{PodWorker, Termination};
use crate::shared::PodNumber;

/// Whether the Pod limits an emptyDir volume or the storage of a container.
#[must_use]
pub(crate) fn has_limits(spec: &PodSpec) -> bool {
    let mut empty_dirs =
        spec.volumes.iter().flatten().filter_map(|volume| volume.empty_dir.as_ref());
    let mut containers = spec.init_containers.iter().flatten().chain(&spec.containers);
    empty_dirs.any(|volume| volume.size_limit.is_some())
        || containers.any(|container| storage_limit(container).is_some())
}

/// Checks the size limits of emptyDir volumes, of the whole Pod and of each container.
#[must_use]
pub(crate) fn over_limit(
    worker: &PodWorker,
    machine: &Machine,
) -> Option<(PodNumber, Termination)> {
    if !worker.has_storage_limits || !is_evictable(worker) {
        return None;
    }
    let message = empty_dir(worker, machine)
        .or_else(|| whole_pod(worker, machine))
        .or_else(|| container(worker, machine))?;
    Some((worker.number, manager::over_limit_termination(&message)))
}

fn empty_dir(worker: &PodWorker, machine: &Machine) -> Option<String> {
    worker.pod.spec.volumes.as_deref().unwrap_or_default().iter().find_map(|volume| {
        let limit = volume.empty_dir.as_ref()?.size_limit.as_ref()?;
        let VolumeCleanup::Pod(handle) = &worker.volumes.mounted.get(volume.name.as_str())?.cleanup
        else {
            return None;
        };

        let used = machine
            .volume(handle)
            // A volume in memory takes no disk space.
            .filter(|volume| !volume.options.in_memory)
            .map_or(0, |volume| volume.used());
        let most = Quantity::parse(&limit.0).map_or(i64::MAX, Quantity::value);
        // A limit of 0 is none.
        (most > 0 && exceeds(used, most)).then(|| {
            format!(
                "Usage of EmptyDir volume \"{}\" exceeds the limit \"{}\". ",
                volume.name, limit.0
            )
        })
    })
}

fn whole_pod(worker: &PodWorker, machine: &Machine) -> Option<String> {
    let bytes = Some(pod_limits(&worker.pod.spec).ephemeral_storage).filter(|bytes| *bytes > 0)?;
    let limit = Quantity::from_bytes(bytes);

    exceeds(disk_of(worker, machine), limit.value()).then(|| {
        format!("Pod ephemeral local storage usage exceeds the total limit of containers {limit}. ")
    })
}

fn container(worker: &PodWorker, machine: &Machine) -> Option<String> {
    // The limits of init containers and sidecars count only towards that of the Pod.
    worker.slots.iter().filter(|slot| !slot.is_init()).find_map(|slot| {
        let spec = slot.spec(&worker.pod);
        let limit = storage_limit(spec).filter(|limit| limit.value() > 0)?;
        let used = slot.current.map_or(0, |id| machine.container_usage(id).disk_bytes);
        exceeds(used, limit.value()).then(|| {
            format!(
                "Container {} exceeded its local ephemeral storage limit \"{limit}\". ",
                spec.name
            )
        })
    })
}

fn storage_limit(container: &Container) -> Option<Quantity> {
    limit_of(container.resources.as_ref(), "ephemeral-storage")
}

fn exceeds(used_bytes: u64, limit: i64) -> bool {
    i64::try_from(used_bytes).unwrap_or(i64::MAX) > limit
}
