//! What `hostPID` Pods share with the machine: its services, and signals to the processes of other
//! Pods.
//!
//! **Not modelled.** The processes of systemd and of the runtime's shims.

use std::sync::Arc;

use podlab_engine::SimTime;

use super::Machine;
use crate::cri::SignalSender;
use crate::kernel::host_system::{HostSystem, ServiceProcess};

impl Machine {
    #[must_use]
    pub fn host_system(&self) -> &HostSystem {
        &self.shared.system
    }

    pub fn host_system_mut(&mut self) -> &mut HostSystem {
        &mut self.shared.system
    }

    /// Gives a service a new process for `ps` to show, and returns its number.
    pub fn spawn_service(&mut self, name: &'static str, command: Arc<str>) -> u32 {
        let pid = self.shared.allocate_pid().0;
        self.shared.service_processes.insert(name, ServiceProcess { pid, command });
        pid
    }

    pub(super) fn deliver_cross_pod_signals(&mut self, now: SimTime) {
        for (host, signal, cause) in std::mem::take(&mut self.shared.outgoing_signals) {
            let target = self.sandboxes().find(|sandbox| sandbox.processes.contains_key(&host));
            if let Some(target) = target.map(|sandbox| sandbox.id) {
                // The sender is outside the target's namespace, so `SIGKILL` reaches PID 1.
                self.with_kernel(now, target, |kernel| {
                    kernel.send_signal(host, signal, SignalSender::Runtime, cause)
                });
            }
        }
    }
}
