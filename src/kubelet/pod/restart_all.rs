//! Restarts all containers of a Pod when one of them ends: `restartPolicyRules` with the action
//! `RestartAllContainers`.
//!
//! All containers are killed without a grace period, and init containers run again. The Pod keeps
//! its address, volumes and UID. Models `RestartAllContainersOnContainerExits` in
//! `pkg/kubelet/kuberuntime/kuberuntime_manager.go`. **Simplified:** upstream removes the old
//! containers at once; here their logs stay until they are replaced again.

use podlab_machine::Machine;
use podlab_model::PodPhase;

use crate::container::slot::{ContainerSlot, Role};
use crate::pod::restart_policy;
use crate::pod::worker::PodWorker;
use crate::shared::Scope;
use crate::status::conditions::ConditionValue;

pub(crate) const CONDITION: &str = "AllContainersRestarting";
/// The reason of waiting containers, and of the instances that were killed.
pub(crate) const REASON: &str = "RestartingAllContainers";

impl PodWorker {
    /// Whether the exit code of a container restarts all containers.
    fn must_restart_all(&self, machine: &Machine) -> bool {
        let has_ended_so = |slot: &ContainerSlot| {
            let code = slot.exit_code(machine).filter(|_| !slot.is_reset);
            code.is_some_and(|code| {
                restart_policy::should_restart_all(&self.pod, slot.spec(&self.pod), code)
            })
        };
        self.slots.iter().any(has_ended_so)
    }

    /// Stops all containers if necessary. As soon as they have ended, all are started again.
    pub(crate) fn restart_all(&mut self, scope: &mut Scope<'_, '_>) {
        if !self.must_restart_all(scope.machine) {
            return;
        }

        let is_app = |slot: &ContainerSlot| slot.role != Role::Ephemeral;
        for slot in 0..self.slots.len() {
            let it = &self.slots[slot];
            if is_app(it) && it.is_running(scope.machine) && it.kill.is_none() {
                self.killer().begin(slot, "killing", 0, scope);
            }
        }

        if self.slots.iter().any(|slot| is_app(slot) && slot.is_running(scope.machine)) {
            return;
        }

        scope.ctx.record(
            "restart all containers",
            self.path(),
            "a container ended as one of its restart rules says",
        );
        for slot in self.slots.iter_mut().filter(|slot| is_app(slot)) {
            slot.is_reset = slot.current.is_some();
            slot.is_done = false;
            slot.ended_at = None;
        }
    }

    /// `None` for Pods without such a rule.
    pub(crate) fn restart_all_condition(
        &self,
        phase: Option<PodPhase>,
        machine: &Machine,
    ) -> Option<(&'static str, ConditionValue)> {
        let inits = self.pod.spec.init_containers.iter().flatten();
        let has_rule = inits.chain(&self.pod.spec.containers).any(restart_policy::may_restart_all);
        let condition =
            |is_true, reason, message: &str| (CONDITION, (is_true, reason, message.to_owned()));
        has_rule.then(|| match phase {
            Some(PodPhase::Succeeded) => condition(false, "PodCompleted", ""),
            Some(PodPhase::Failed) => condition(false, "PodFailed", ""),
            _ if self.must_restart_all(machine) || self.slots.iter().any(|slot| slot.is_reset) => {
                condition(
                    true,
                    "RestartAllContainersStarted",
                    "container exited with restart policy rule",
                )
            }
            _ => condition(false, "", ""),
        })
    }
}
