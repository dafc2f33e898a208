//! Ephemeral containers. They are started once, when they are added to a running Pod, and never
//! restarted.
//!
//! The kubelet adds them to the end of the Pod's `containers`, with the role `Ephemeral`. Models
//! `EphemeralContainersToStart` in `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_machine::{ContainerId, ContainerState, Machine};
use podlab_model::Pod;
use podlab_model::core::{Container, EphemeralContainer};

use crate::container::config::ConfigError;
use crate::container::slot::{ContainerSlot, Role};

/// Adds the ephemeral containers of a Pod to the end of its `containers`.
#[must_use]
pub(crate) fn merged(pod: Arc<Pod>) -> Arc<Pod> {
    let Some(ephemeral) = pod.spec.ephemeral_containers.as_ref().filter(|all| !all.is_empty())
    else {
        return pod;
    };
    let added: Vec<Container> = ephemeral.iter().map(as_container).collect();
    let mut pod = Pod::clone(&pod);
    pod.spec_mut().containers.extend(added);
    Arc::new(pod)
}

/// The number of ephemeral containers in a merged Pod.
#[must_use]
pub fn count(pod: &Pod) -> usize {
    pod.spec.ephemeral_containers.as_ref().map_or(0, Vec::len)
}

/// The `containers` of a merged Pod that are not ephemeral.
pub(crate) fn apps(pod: &Pod) -> &[Container] {
    &pod.spec.containers[..pod.spec.containers.len().saturating_sub(count(pod))]
}

fn as_container(from: &EphemeralContainer) -> Container {
    let from = from.clone();
    Container {
        name: from.name,
        image: from.image,
        command: from.command,
        args: from.args,
        working_dir: from.working_dir,
        env: from.env,
        env_from: from.env_from,
        volume_mounts: from.volume_mounts,
        image_pull_policy: from.image_pull_policy,
        security_context: from.security_context,
        stdin: from.stdin,
        stdin_once: from.stdin_once,
        tty: from.tty,
        termination_message_path: from.termination_message_path,
        termination_message_policy: from.termination_message_policy,
        // Ephemeral containers are never restarted.
        restart_policy: Some("Never".to_owned()),
        ..Container::default()
    }
}

/// Adds a slot for each ephemeral container of a merged Pod that has none yet.
pub(crate) fn add_slots(pod: &Pod, slots: &mut Vec<ContainerSlot>) {
    let known = slots.iter().filter(|slot| slot.role == Role::Ephemeral).count();
    let end = pod.spec.containers.len();
    let new = end - count(pod) + known..end;
    slots.extend(new.map(|index| ContainerSlot::new(Role::Ephemeral, index)));
}

/// The container whose processes the ephemeral container of this name can see.
///
/// # Errors
/// If that container has never been created. Source: `getTargetID`.
pub(super) fn target(
    pod: &Pod,
    name: &str,
    slots: &[ContainerSlot],
) -> Result<Option<ContainerId>, ConfigError> {
    let own = pod.spec.ephemeral_containers.iter().flatten().find(|one| one.name == name);
    let target = own.and_then(|own| own.target_container_name.as_deref());
    let Some(target) = target.filter(|target| !target.is_empty()) else { return Ok(None) };

    let slot = slots.iter().find(|other| other.spec(pod).name == target);
    match slot.and_then(|slot| slot.current) {
        Some(id) => Ok(Some(id)),
        None => Err(ConfigError::Invalid(format!("unable to find target container {target}"))),
    }
}

/// The runtime's refusal to join the processes of a container that has exited. Source:
/// `validateTargetContainer` of containerd.
pub(crate) fn target_error(
    target: Option<ContainerId>,
    pod: &Pod,
    machine: &Machine,
) -> Option<String> {
    let is_shared =
        pod.spec.share_process_namespace == Some(true) || pod.spec.host_pid == Some(true);
    let id = target.filter(|_| !is_shared)?;
    (machine.container(id)?.state == ContainerState::Exited).then(|| {
        format!(
            "invalid target container: container \"{id}\" is not running - in state CONTAINER_EXITED"
        )
    })
}
