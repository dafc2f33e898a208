//! The machines as other parts use them: whoever gives one work has to wake it.

use podlab_engine::{CauseId, SimTime};

use super::{Nodes, Placement};
use crate::index::NodeIndex;
use crate::limits::Limits;
use crate::signal::Signal;
use crate::timeline::Timeline;

/// The nodes of a cluster, borrowed together with what it takes to keep them running.
pub(crate) struct Machines<'a> {
    pub(crate) nodes: &'a mut Nodes,
    pub(crate) timeline: Timeline<'a>,
    limits: &'a mut Limits,
}

impl<'a> Machines<'a> {
    pub(crate) fn new(
        nodes: &'a mut Nodes,
        limits: &'a mut Limits,
        timeline: Timeline<'a>,
    ) -> Self {
        Self { nodes, timeline, limits }
    }

    pub(crate) fn now(&self) -> SimTime {
        self.timeline.now()
    }

    /// Schedules the machine's next step. To be called after anything that may have given it work.
    pub(crate) fn wake(&mut self, index: NodeIndex) {
        // First, because a container that is killed for podlab's limits leaves events.
        if self.limits.is_measurement_due(&self.nodes[index].machine) {
            self.limits.measure(&mut self.nodes[index].machine, &mut self.timeline);
        }

        let node = &self.nodes[index];
        let wanted = node.machine.next_at().map(|at| at.max(self.now()));
        // Check first, to avoid a needless copy of a node that is shared with a checkpoint.
        if wanted.is_none_or(|at| node.wake_at.is_some_and(|pending| pending <= at)) {
            return;
        }
        self.timeline.schedule_wake(
            &mut self.nodes[index].wake_at,
            wanted,
            Signal::MachineWake(index),
        );
    }

    /// Measures the machines that hold much memory, since they may have shrunk unnoticed.
    pub(crate) fn measure_large(&mut self) {
        for name in self.limits.large_machines() {
            if let Some(index) = self.nodes.find(&name) {
                self.limits.measure(&mut self.nodes[index].machine, &mut self.timeline);
                self.wake(index);
            }
        }
    }

    /// Removes the sandboxes of all Pods from a machine, and leaves those of logins.
    pub(crate) fn remove_pods(&mut self, node: NodeIndex, cause: CauseId) {
        let now = self.now();
        let machine = &mut self.nodes[node].machine;
        let pods = machine.sandboxes().filter(|sandbox| !sandbox.is_login());
        for sandbox in pods.map(|sandbox| sandbox.id).collect::<Vec<_>>() {
            machine.remove_sandbox(now, sandbox, cause);
        }
        self.wake(node);
    }

    /// Writes a line to the log of a component's container.
    pub(crate) fn log(&mut self, placement: Placement, line: &str) {
        let now = self.now();
        self.nodes[placement.node].machine.write_component_log(now, placement.container, line);
    }

    /// Lets a component's container log an error and exit.
    pub(crate) fn fail(&mut self, placement: Placement, error: &str, exit_code: i32) {
        let now = self.now();
        self.log(placement, error);
        self.nodes[placement.node].machine.exit_component(now, placement.container, exit_code);
        self.wake(placement.node);
    }
}
