//! Cluster components whose process runs in a container while their logic is simulated outside the
//! machine.

use podlab_engine::{SimDuration, SimTime};

use super::Machine;
use crate::cri::ContainerId;
use crate::guest::{ComponentUpdate, write_line};
use crate::kernel::{HostPid, Kernel, Process};

impl Machine {
    /// The component that a container runs, such as `metrics-server`; `None` for ordinary programs
    /// and stopped containers.
    #[must_use]
    pub fn component_of(&self, id: ContainerId) -> Option<&str> {
        self.main_process(id)?.body.service()?.component()
    }

    pub fn set_component_ready(&mut self, now: SimTime, id: ContainerId, is_ready: bool) {
        self.update_component(now, id, ComponentUpdate::Ready(is_ready));
    }

    /// Sets the memory that the component uses in addition to its program's.
    pub fn set_component_memory(&mut self, now: SimTime, id: ContainerId, bytes: u64) {
        self.update_component(now, id, ComponentUpdate::Memory(bytes));
    }

    pub fn charge_component_cpu(&mut self, now: SimTime, id: ContainerId, duration: SimDuration) {
        self.update_component(now, id, ComponentUpdate::Cpu(duration));
    }

    pub fn exit_component(&mut self, now: SimTime, id: ContainerId, code: i32) {
        self.update_component(now, id, ComponentUpdate::Exit(code));
    }

    fn update_component(&mut self, now: SimTime, id: ContainerId, update: ComponentUpdate) {
        self.with_main_process(now, id, |host, kernel| {
            let Some(process) = kernel.sandbox.processes.get_mut(&host) else { return };
            if let Some(service) = process.body.service_mut() {
                service.update(now, update);
            }
            kernel.sandbox.make_ready(host);
        });
    }

    /// Writes a line to the container's stderr.
    pub fn write_component_log(&mut self, now: SimTime, id: ContainerId, line: &str) {
        self.with_main_process(now, id, |host, kernel| write_line(host, 2, line, kernel));
    }

    /// The first process of a running container.
    #[must_use]
    pub fn main_process(&self, id: ContainerId) -> Option<&Process> {
        let sandbox = self.sandboxes.get(self.containers.get(&id)?)?;
        sandbox.processes.get(&sandbox.containers.get(&id)?.init?)
    }

    /// Calls `act` for the first process of a container, if that is running.
    pub fn with_main_process<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(HostPid, &mut Kernel<'_>) -> R,
    ) -> Option<R> {
        let sandbox = self.containers.get(&id).copied()?;
        let mut result = None;
        self.with_kernel(now, sandbox, |kernel| {
            let first = kernel.sandbox.containers.get(&id).and_then(|container| container.init);
            result = first.map(|first| act(first, kernel));
        });
        result
    }
}
