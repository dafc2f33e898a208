//! Adopts the containers that still run after a restart of the kubelet, or removes them.
//!
//! Models what `syncPod` reads from the container runtime.

use podlab_client::Ctx;
use podlab_machine::kernel::Sandbox;
use podlab_machine::{ContainerId, ContainerState, Machine, MountSource, VolumeHandle};
use podlab_model::core::Container;
use podlab_model::{Meta, Pod, PodPhase};

use crate::pod::worker::PodWorker;
use crate::shared::Scope;

/// Adopts the sandboxes and containers of a Pod. Returns whether there were any.
pub(crate) fn adopt_running(worker: &mut PodWorker, scope: &mut Scope<'_, '_>) -> bool {
    let uid = worker.pod.metadata.uid();
    let mut sandboxes: Vec<_> = scope
        .machine
        .sandboxes_of(uid)
        .map(|sandbox| (sandbox.id, sandbox.is_ready, sandbox.config.ip))
        .collect();
    let newest = sandboxes.pop();
    worker.old_sandboxes = sandboxes.into_iter().map(|(id, ..)| id).collect();

    let Some((id, is_ready, ip)) = newest else { return false };

    // The Pod may end before this kubelet has mounted its volumes again.
    worker.volumes.inherited = scope.machine.sandboxes_of(uid).flat_map(own_volumes).collect();

    // A sandbox that is not ready, as after a reboot, is kept only for its logs.
    match ip.filter(|_| is_ready) {
        Some(ip) => {
            if !worker.is_host_network() {
                scope.shared.ipam.reserve(ip);
            }
            worker.sandboxes().set(id, ip, scope);
        }
        None => worker.old_sandboxes.push(id),
    }

    adopt_containers(worker, scope);
    true
}

fn adopt_containers(worker: &mut PodWorker, scope: &mut Scope<'_, '_>) {
    let uid = worker.pod.metadata.uid().to_owned();
    let mine = scope.machine.sandboxes_of(&uid);
    let found: Vec<(ContainerId, String)> = mine
        .flat_map(|sandbox| sandbox.containers.values())
        .map(|container| (container.id, container.config.name.to_string()))
        .collect();

    // Older instances come first, so each slot ends up with the newest two.
    for (id, name) in &found {
        let Some(slot) = worker.slots.iter_mut().find(|slot| slot.spec(&worker.pod).name == *name)
        else {
            continue;
        };
        slot.last = slot.current.replace(*id);
        scope.shared.owners.containers.insert(*id, worker.number);
    }

    for slot in 0..worker.slots.len() {
        if worker.slots[slot].is_running(scope.machine) {
            worker.prober(slot).adopt(scope);
        }
    }
}

/// The volumes that live as long as the Pod, such as an `emptyDir`. Their names begin with its UID.
fn own_volumes(sandbox: &Sandbox) -> Vec<VolumeHandle> {
    let prefix = format!("{}/", sandbox.config.uid);
    let mounts = sandbox.containers.values().flat_map(|container| container.config.mounts.iter());
    let handles = mounts.filter_map(|mount| match &mount.source {
        MountSource::Volume(handle) if handle.0.starts_with(&prefix) => Some(handle.clone()),
        _ => None,
    });
    handles.collect()
}

/// The orphans in which a container still runs.
pub(crate) fn running_orphans(is_orphan: &dyn Fn(&str) -> bool, machine: &Machine) -> Vec<Pod> {
    let orphans = machine.sandboxes().filter(|it| !it.is_login() && is_orphan(&it.config.uid));
    orphans.map(pod_in).filter(|pod| !pod.spec.containers.is_empty()).collect()
}

/// As much of a Pod as the runtime can tell, so it has no hooks and the shortest grace period.
/// Source: `ToAPIPod`, `SyncTerminatingRuntimePod`.
fn pod_in(sandbox: &Sandbox) -> Pod {
    let mut pod = Pod::default();
    let metadata = pod.metadata.make_mut();
    metadata.namespace = Some(sandbox.config.namespace.to_string());
    metadata.name = Some(sandbox.config.name.to_string());
    metadata.uid = Some(sandbox.config.uid.to_string());

    let running = sandbox.containers.values().filter(|it| it.state == ContainerState::Running);
    let spec = pod.spec_mut();
    spec.containers = running
        .map(|it| Container { name: it.config.name.to_string(), ..Container::default() })
        .collect();
    spec.host_network = Some(sandbox.config.host_network);
    spec.termination_grace_period_seconds = Some(1);

    // With a final phase, it takes no room from the Pods that are admitted.
    pod.status_mut().phase = Some(PodPhase::Failed.into());
    pod
}

/// Removes the sandboxes and volumes of orphans at once. Source: `HandlePodCleanups`.
pub(crate) fn remove_orphans(
    is_orphan: &dyn Fn(&str) -> bool,
    machine: &mut Machine,
    ctx: &Ctx<'_>,
) {
    let orphans = machine.sandboxes().filter(|it| !it.is_login() && is_orphan(&it.config.uid));
    let orphans: Vec<_> = orphans.map(|it| (it.id, own_volumes(it))).collect();
    for (sandbox, volumes) in orphans {
        machine.remove_sandbox(ctx.now, sandbox, ctx.cause);
        for volume in &volumes {
            machine.detach_volume(volume);
        }
    }
}
