//! Runs Heapster: scrapes the kubelets periodically and charges the memory this takes to its container.

use podlab_machine::{ContainerId, ContainerState};
use podlab_monitoring::Heapster;

use super::signal::Signal;
use super::state::Cluster;

/// The component name in the image catalogue.
pub(super) const COMPONENT: &str = "heapster";

/// A Heapster that runs, or has run, in a container.
#[derive(Clone, Debug)]
pub(super) struct HeapsterProcess {
    node_index: usize,
    container: ContainerId,
    heapster: Heapster,
}

impl Cluster {
    pub(super) fn start_heapster(&mut self, node_index: usize, container: ContainerId) {
        let Some(running) = self.nodes[node_index].machine.container(container) else { return };
        let heapster = Heapster::new(running.argv.iter().map(String::as_str));
        let interval = heapster.resolution();
        self.heapsters.push(HeapsterProcess { node_index, container, heapster });
        self.schedule_after(interval, Signal::Heapster(self.heapsters.len() - 1));
    }

    /// Runs one scrape and schedules the next.
    pub(super) fn on_heapster(&mut self, index: usize) {
        let HeapsterProcess { node_index, container, .. } = self.heapsters[index];
        let entry = &self.nodes[node_index];
        let state = entry.machine.container(container).map(|container| container.state);
        if !entry.is_on || state != Some(ContainerState::Running) {
            return;
        }
        let (now, host) = (self.now, entry.name.clone());
        let mut count = 0;
        for other in self.nodes.iter().filter(|other| other.is_on && self.can_reach(&host, &other.name)) {
            let sandboxes = other.machine.sandboxes();
            let running = |one: &&podlab_machine::kernel::Container| one.state == ContainerState::Running;
            count += 1 + sandboxes.map(|one| 1 + one.containers.values().filter(running).count() as u64).sum::<u64>();
        }
        let bytes = self.heapsters[index].heapster.record_scrape(now, count);
        let interval = self.heapsters[index].heapster.resolution();
        self.node_mut(node_index).machine.set_component_memory(now, container, bytes);
        self.schedule_machine_wake(node_index);
        self.schedule_after(interval, Signal::Heapster(index));
    }
}
