//! Runs Heapster: scrapes the kubelets periodically and charges the memory this takes to its
//! container.

use podlab_machine::{ContainerId, ContainerState};
use podlab_monitoring::Heapster;

use crate::index::{HeapsterIndex, NodeIndex};
use crate::signal::Signal;
use crate::state::Cluster;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "heapster";

/// A variable of podlab's own: each sample counts this many times, so that a small cluster can
/// stand for a big one.
const WEIGHT_VARIABLE: &str = "PODLAB_SAMPLE_WEIGHT";

/// A Heapster that runs, or has run, in a container.
#[derive(Clone, Debug)]
pub(crate) struct HeapsterProcess {
    node_index: NodeIndex,
    container: ContainerId,
    heapster: Heapster,
    weight: u16,
}

impl Cluster {
    pub(crate) fn start_heapster(&mut self, node_index: NodeIndex, container: ContainerId) {
        let Some(running) = self.nodes[node_index].machine.container(container) else { return };
        let heapster = Heapster::new(running.argv.iter().map(String::as_str));
        let weight =
            running.env.get(WEIGHT_VARIABLE).and_then(|text| text.parse().ok()).unwrap_or(1);
        let interval = heapster.resolution();
        let index = self.monitoring.heapsters.push(HeapsterProcess {
            node_index,
            container,
            heapster,
            weight,
        });
        self.schedule_after(interval, Signal::Heapster(index));
    }

    /// Runs one scrape and schedules the next.
    pub(crate) fn on_heapster(&mut self, index: HeapsterIndex) {
        let HeapsterProcess { node_index, container, weight, .. } =
            self.monitoring.heapsters[index];
        if !self.nodes.is_running(node_index, container) {
            return;
        }

        let now = self.now;
        let host = self.nodes[node_index].name.clone();
        // One sample for each node, Pod and running container.
        let mut count = 0;
        for other in self
            .nodes
            .iter()
            .filter(|other| other.is_on && self.networking.can_reach(&host, &other.name))
        {
            let sandboxes = other.machine.sandboxes();
            let running =
                |one: &&podlab_machine::kernel::Container| one.state == ContainerState::Running;
            count += 1 + sandboxes
                .map(|one| 1 + one.containers.values().filter(running).count() as u64)
                .sum::<u64>();
        }

        let bytes =
            self.monitoring.heapsters[index].heapster.record_scrape(now, count * u64::from(weight));
        let interval = self.monitoring.heapsters[index].heapster.resolution();
        self.nodes[node_index].machine.set_component_memory(now, container, bytes);

        self.schedule_machine_wake(node_index);
        self.schedule_after(interval, Signal::Heapster(index));
    }
}
