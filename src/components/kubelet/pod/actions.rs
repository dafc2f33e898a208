//! Compares the containers of a Pod with its spec, and says which to stop and which to start. It
//! changes nothing.
//!
//! Models `computePodActions` in `pkg/kubelet/kuberuntime/kuberuntime_manager.go`.

use std::sync::Arc;

use podlab_machine::{ContainerState, Machine, SandboxId};
use podlab_model::Pod;

use super::restart_policy;
use crate::container::slot::{ContainerSlot, Role};

/// What a sync has to do with the containers of one Pod.
pub(crate) struct PodActions<'a> {
    pub(crate) pod: &'a Pod,
    pub(crate) slots: &'a [ContainerSlot],
    pub(crate) sandbox: Option<SandboxId>,
    pub(crate) machine: &'a Machine,
}

/// Containers by their index in the slots.
#[derive(Debug, Default)]
pub(super) struct StartPlan {
    /// In the order in which they start.
    pub(super) start: Vec<usize>,
    /// Init containers that have just been found to have succeeded.
    pub(super) completed: Vec<usize>,
}

impl PodActions<'_> {
    /// A Pod whose containers have all ended for good needs no new sandbox.
    pub(super) fn needs_sandbox(&self) -> bool {
        self.slots.iter().filter(|slot| slot.role == Role::App).any(|slot| {
            let code = slot.exit_code(self.machine);
            code.is_none_or(|code| {
                restart_policy::should_restart(self.pod, slot.spec(self.pod), code)
            })
        })
    }

    /// Whether a container has ended in a way for which its rules say `RestartAllContainers`.
    pub(crate) fn must_restart_all(&self) -> bool {
        self.slots.iter().filter(|slot| !slot.is_reset).any(|slot| {
            let code = slot.exit_code(self.machine);
            code.is_some_and(|code| {
                restart_policy::should_restart_all(self.pod, slot.spec(self.pod), code)
            })
        })
    }

    /// Why a running container must be stopped, as in the event `Killing`. `None` if it may go on.
    pub(super) fn stop_reason(&self, slot: &ContainerSlot) -> Option<Arc<str>> {
        if slot.kill.is_some() || !slot.is_running(self.machine) {
            return None;
        }
        if let Some(reason) = &slot.restart_reason {
            return Some(Arc::clone(reason));
        }

        let spec = slot.spec(self.pod);
        let name = &spec.name;
        let status = slot.status(self.machine);
        if status.is_some_and(|status| Some(&*status.image) != spec.image.as_deref()) {
            match slot.role {
                Role::App => {
                    let text = format!("Container {name} definition changed, will be restarted");
                    return Some(text.into());
                }
                Role::Sidecar if slot.is_started => {
                    return Some(format!("Init container {name} definition changed").into());
                }
                // These go on with the old image.
                Role::Init | Role::Sidecar | Role::Ephemeral => {}
            }
        }
        slot.resizes_by_restart(spec)
            .then(|| format!("Container {name} resize requires restart").into())
    }

    /// Whether an app container that has a [reason to stop](Self::stop_reason) starts again in the
    /// same sync, whatever its exit code. A changed spec overrules the restart policy; after a
    /// failed probe only `Never` keeps it down.
    pub(super) fn restarts_after_stop(&self, slot: &ContainerSlot) -> bool {
        let has_failed_probe = slot.restart_reason.is_some();
        let is_never = restart_policy::policy(self.pod, slot.spec(self.pod)) == "Never";
        slot.role == Role::App && !(has_failed_probe && is_never)
    }

    /// `stopped` are the containers that this sync has stopped in order to start them again.
    pub(super) fn start_plan(&self, stopped: &[usize]) -> StartPlan {
        let mut plan = StartPlan::default();

        // Ephemeral containers wait for no other one, and are started only once.
        for (index, slot) in self.slots.iter().enumerate() {
            if slot.role == Role::Ephemeral && slot.current.is_none() {
                plan.start.push(index);
            }
        }

        // Once an app container has run in this sandbox, init containers are not run again.
        let has_begun = self.slots.iter().any(|slot| slot.role == Role::App && self.is_here(slot));
        for (index, slot) in self.slots.iter().enumerate() {
            // After a new sandbox, all containers run again, including init containers.
            let is_stale = slot.is_reset || (slot.role == Role::Init && !self.is_here(slot));
            let state = slot.state(self.machine).filter(|_| !is_stale);
            let code = slot.exit_code(self.machine).filter(|_| !is_stale);
            let spec = slot.spec(self.pod);

            let must_start = match (slot.role, code) {
                (Role::Init, _) if has_begun || slot.is_done => continue,
                (Role::Init, Some(0)) if state == Some(ContainerState::Exited) => {
                    plan.completed.push(index);
                    continue;
                }
                (Role::Init, Some(code)) => {
                    state == Some(ContainerState::Exited)
                        && restart_policy::should_restart_init(self.pod, spec, code)
                }
                (Role::App, Some(code)) => {
                    stopped.contains(&index) || restart_policy::should_restart(self.pod, spec, code)
                }
                (Role::Init | Role::App, None) => state.is_none(),
                (Role::Sidecar, _) => state != Some(ContainerState::Running),
                (Role::Ephemeral, _) => false,
            };
            if must_start {
                plan.start.push(index);
            }

            // What follows waits until an init container has succeeded, or a sidecar has started.
            let is_sidecar_starting = slot.role == Role::Sidecar && !has_begun && !slot.is_started;
            if slot.role == Role::Init || is_sidecar_starting {
                break;
            }
        }
        plan
    }

    /// Whether the newest instance belongs to the present sandbox and still counts.
    fn is_here(&self, slot: &ContainerSlot) -> bool {
        let container = slot.current.and_then(|id| self.machine.container(id));
        !slot.is_reset && container.is_some_and(|container| self.sandbox == Some(container.sandbox))
    }
}
