//! Adopts the containers that still run after a restart of the kubelet, or removes them.
//!
//! Models what `syncPod` reads from the container runtime.

use podlab_client::Ctx;
use podlab_machine::{ContainerId, Machine};
use podlab_model::Meta;

use crate::pod::worker::PodWorker;
use crate::shared::Scope;

/// Adopts the sandboxes and containers of a Pod. Returns whether there were any.
pub fn adopt_running(worker: &mut PodWorker, scope: &mut Scope<'_, '_>) -> bool {
    let uid = worker.pod.metadata.uid();
    let mut sandboxes: Vec<_> = scope
        .machine
        .sandboxes_of(uid)
        .map(|sandbox| (sandbox.id, sandbox.is_ready, sandbox.config.ip))
        .collect();
    let newest = sandboxes.pop();
    worker.old_sandboxes = sandboxes.into_iter().map(|(id, ..)| id).collect();

    let Some((id, is_ready, ip)) = newest else { return false };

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

/// Removes the sandboxes whose Pod's UID is that of an orphan. Source: `HandlePodCleanups`.
pub(crate) fn remove_orphans(
    is_orphan: &dyn Fn(&str) -> bool,
    machine: &mut Machine,
    ctx: &Ctx<'_>,
) {
    let pods = machine.sandboxes().filter(|sandbox| !sandbox.is_login());
    let orphans: Vec<_> = pods.filter(|it| is_orphan(&it.config.uid)).map(|it| it.id).collect();
    for sandbox in orphans {
        machine.remove_sandbox(ctx.now, sandbox, ctx.cause);
    }
}
