//! Access from outside a machine to the Prometheus that runs in one of its containers.

use podlab_engine::SimTime;
use podlab_machine::{ContainerId, Machine};

use crate::Program;
use crate::prometheus::Monitor;

/// Extends [`Machine`], which knows no program itself.
pub trait Monitors {
    /// The state of a Prometheus container.
    fn prometheus(&self, id: ContainerId) -> Option<&Monitor>;

    /// Mutable access to that state, which is created at the first call.
    fn with_prometheus<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut Monitor) -> R,
    ) -> Option<R>;
}

impl Monitors for Machine {
    fn prometheus(&self, id: ContainerId) -> Option<&Monitor> {
        self.main_process(id)?.body.get::<Program>()?.monitor()
    }

    fn with_prometheus<R>(
        &mut self,
        now: SimTime,
        id: ContainerId,
        act: impl FnOnce(&mut Monitor) -> R,
    ) -> Option<R> {
        self.with_main_process(now, id, |host, kernel| {
            let program = kernel.sandbox.processes.get_mut(&host)?.body.get_mut::<Program>()?;
            Some(act(program.monitor_mut()))
        })?
    }
}
