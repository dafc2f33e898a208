//! The order in which Pods are evicted.
//!
//! Models `rankMemoryPressure`, `rankDiskPressureFunc` and `rankPIDPressure` in
//! `pkg/kubelet/eviction/helpers.go`.

use std::cmp::Reverse;

use podlab_machine::{Machine, VolumeCleanup};

use super::threshold::Resource;

use crate::pod::worker::PodWorker;
use crate::resources::preemption;

/// The Pod with the highest rank is evicted first: usage above its requests, then low priority,
/// then how much it exceeds them.
pub type Rank = (bool, Reverse<i32>, i64);

/// Static and critical Pods are never evicted. One that is terminating can still be chosen.
#[must_use]
pub(crate) fn is_evictable(worker: &PodWorker) -> bool {
    !worker.has_stopped() && !preemption::is_critical(worker)
}

/// A Pod without a sandbox has no statistics, which puts it before all others. For process IDs that
/// holds only within its priority.
pub(super) fn goes_first(worker: &PodWorker, resource: Resource) -> bool {
    worker.sandbox.is_none() && resource != Resource::Pids
}

#[must_use]
pub fn rank(worker: &PodWorker, resource: Resource, machine: &Machine) -> Rank {
    let sandbox = worker.sandbox.map(|sandbox| sandbox.id);
    let used = match resource {
        Resource::Memory => sandbox.map_or(0, |id| machine.sandbox_usage(id).memory_bytes),
        Resource::EphemeralStorage => disk_of(worker, machine),
        Resource::Inodes => inodes_of(worker, machine),
        Resource::Pids => sandbox.map_or(u64::MAX, |id| machine.sandbox_usage(id).processes),
    };

    let used = i64::try_from(used).unwrap_or(i64::MAX);
    let priority = Reverse(worker.pod.priority());
    match resource {
        Resource::Pids => (false, priority, used),
        // Kubernetes subtracts the requested bytes from the number of inodes, too.
        Resource::Inodes => (false, priority, used - worker.requests.ephemeral_storage),
        Resource::Memory | Resource::EphemeralStorage => {
            let requested = worker.requests.amount(resource.as_str());
            (used > requested, priority, used - requested)
        }
    }
}

/// The disk usage of a Pod: writable layers, logs and local volumes.
#[must_use]
pub fn disk_of(worker: &PodWorker, machine: &Machine) -> u64 {
    let containers: u64 = worker
        .slots
        .iter()
        .filter_map(|slot| slot.current)
        .map(|id| machine.container_usage(id).disk_bytes)
        .sum();
    containers + local_volumes(worker, machine).map(|volume| volume.used()).sum::<u64>()
}

fn inodes_of(worker: &PodWorker, machine: &Machine) -> u64 {
    let containers: u64 =
        worker.slots.iter().filter_map(|slot| slot.current).map(|id| machine.inodes_of(id)).sum();
    containers
        + local_volumes(worker, machine).map(|volume| volume.directory.inode_count()).sum::<u64>()
}

fn local_volumes<'a>(
    worker: &'a PodWorker,
    machine: &'a Machine,
) -> impl Iterator<Item = &'a podlab_machine::fs::Volume> + 'a {
    let mounted = worker.volumes.mounted.values().filter_map(|mounted| match &mounted.cleanup {
        VolumeCleanup::Pod(handle) => machine.volume(handle),
        _ => None,
    });
    mounted.filter(|volume| volume.is_node_local && !volume.options.in_memory)
}
