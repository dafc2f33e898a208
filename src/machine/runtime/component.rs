//! Cluster components whose process runs in a container while their logic is simulated outside the
//! machine.

use super::Machine;
use crate::cri::ContainerId;
use crate::kernel::Body;
use crate::program::{self, Program};
use podlab_engine::{SimDuration, SimTime};

impl Machine {
    /// The component that a container runs, such as `metrics-server`; `None` for ordinary programs
    /// and stopped containers.
    #[must_use]
    pub fn component_of(&self, id: ContainerId) -> Option<&str> {
        let sandbox = self.sandboxes.get(self.containers.get(&id)?)?;
        let first = sandbox.containers.get(&id)?.init?;
        match &sandbox.processes.get(&first)?.body {
            Body::Program(program) => program.component(),
            _ => None,
        }
    }

    pub fn set_component_ready(&mut self, now: SimTime, id: ContainerId, is_ready: bool) {
        self.with_component(now, id, |program| program.set_ready(is_ready));
    }

    /// Sets the memory that the component uses in addition to its program's.
    pub fn set_component_memory(&mut self, now: SimTime, id: ContainerId, bytes: u64) {
        self.with_component(now, id, |program| program.set_held_bytes(bytes));
    }

    pub fn charge_component_cpu(&mut self, now: SimTime, id: ContainerId, duration: SimDuration) {
        self.with_component(now, id, |program| program.add_cpu_time(duration));
    }

    pub fn exit_component(&mut self, now: SimTime, id: ContainerId, code: i32) {
        self.with_component(now, id, |program| program.quit(now, code));
    }

    fn with_component(&mut self, now: SimTime, id: ContainerId, update: impl FnOnce(&mut Program)) {
        let Some(sandbox) = self.containers.get(&id).copied() else { return };
        self.with_kernel(now, sandbox, |kernel| {
            let first = kernel.sandbox.containers.get(&id).and_then(|container| container.init);
            let Some(process) = first.and_then(|first| kernel.sandbox.processes.get_mut(&first))
            else {
                return;
            };
            if let Body::Program(program) = &mut process.body {
                update(program);
            }
            let host = process.host;
            kernel.sandbox.make_ready(host);
        });
    }

    /// Writes a line to the container's stderr.
    pub fn write_component_log(&mut self, now: SimTime, id: ContainerId, line: &str) {
        let Some(sandbox) = self.containers.get(&id).copied() else { return };
        self.with_kernel(now, sandbox, |kernel| {
            let first = kernel.sandbox.containers.get(&id).and_then(|container| container.init);
            if let Some(first) = first {
                program::write_line(first, 2, line, kernel);
            }
        });
    }
}
