//! Finds Pods that exceed the limits of their local storage.
//!
//! Models `localStorageEviction` in `pkg/kubelet/eviction/eviction_manager.go`.

use podlab_machine::{Machine, VolumeCleanup};
use podlab_model::Quantity;
use podlab_model::core::PodSpec;

use super::manager;
use super::ranking::disk_of;
use crate::container::config::amount;
use crate::pod::worker::{PodWorker, Stage, Termination};
use crate::shared::PodNumber;

#[must_use]
pub fn has_limits(spec: &PodSpec) -> bool {
    let mut empty_dirs =
        spec.volumes.iter().flatten().filter_map(|volume| volume.empty_dir.as_ref());
    let mut containers = spec.init_containers.iter().flatten().chain(&spec.containers);
    empty_dirs.any(|it| it.size_limit.is_some())
        || containers.any(|it| limit_of(it.resources.as_ref()).is_some())
}

/// Checks the size limits of emptyDir volumes, of the whole Pod and of each container.
#[must_use]
pub fn over_limit(worker: &PodWorker, machine: &Machine) -> Option<(PodNumber, Termination)> {
    if !worker.has_storage_limits || worker.stage != Stage::Sync {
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
            .filter(|it| !it.options.in_memory)
            .map_or(0, |volume| volume.used());
        let most = Quantity::parse(&limit.0).map_or(i64::MAX, Quantity::value);
        let is_over = i64::try_from(used).unwrap_or(i64::MAX) > most;
        is_over.then(|| {
            format!(
                "Usage of EmptyDir volume \"{}\" exceeds the limit \"{}\". ",
                volume.name, limit.0
            )
        })
    })
}

fn whole_pod(worker: &PodWorker, machine: &Machine) -> Option<String> {
    let limits = worker
        .pod
        .spec
        .containers
        .iter()
        .filter_map(|container| limit_of(container.resources.as_ref()));
    let limit =
        limits.reduce(|all, one| Quantity::from_bytes(all.value().saturating_add(one.value())))?;

    let used = i64::try_from(disk_of(worker, machine)).unwrap_or(i64::MAX);
    let message = || {
        format!("Pod ephemeral local storage usage exceeds the total limit of containers {limit}. ")
    };
    (used > limit.value()).then(message)
}

fn container(worker: &PodWorker, machine: &Machine) -> Option<String> {
    worker.slots.iter().find_map(|slot| {
        let spec = slot.spec(&worker.pod);
        let limit = limit_of(spec.resources.as_ref())?;
        let used = slot.current.map_or(0, |id| machine.container_usage(id).disk_bytes);
        let is_over = i64::try_from(used).unwrap_or(i64::MAX) > limit.value();
        is_over.then(|| {
            format!(
                "Container {} exceeded its local ephemeral storage limit \"{limit}\". ",
                spec.name
            )
        })
    })
}

fn limit_of(resources: Option<&podlab_model::core::ResourceRequirements>) -> Option<Quantity> {
    amount(resources, true, "ephemeral-storage")
}
