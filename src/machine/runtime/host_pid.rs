//! Signal delivery from `hostPID` Pods to the processes of other Pods.
//!
//! **Not modelled.** The machine's own programs: systemd, the container runtime, the kubelet.

use super::Machine;
use crate::cri::SignalSender;
use podlab_engine::SimTime;

impl Machine {
    pub(super) fn deliver_cross_pod_signals(&mut self, now: SimTime) {
        for (host, signal, cause) in std::mem::take(&mut self.shared.outgoing_signals) {
            let target =
                self.sandboxes.iter().find(|(_, sandbox)| sandbox.processes.contains_key(&host)).map(|(id, _)| *id);
            if let Some(target) = target {
                // The sender is outside the target's namespace, so `SIGKILL` reaches PID 1.
                self.with_kernel(now, target, |kernel| kernel.send_signal(host, signal, SignalSender::Runtime, cause));
            }
        }
    }
}
