//! Runs Heapster: scrapes the kubelets periodically and charges the memory this takes to its
//! container.

use podlab_machine::{ContainerState, Machine};
use podlab_monitoring::Heapster;

use super::Targets;
use crate::index::{HeapsterIndex, IndexVec};
use crate::nodes::Placement;
use crate::nodes::machines::Machines;
use crate::signal::Signal;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "heapster";

/// A variable of podlab's own: each sample counts this many times, so that a small cluster can
/// stand for a big one.
const WEIGHT_VARIABLE: &str = "PODLAB_SAMPLE_WEIGHT";

/// Every Heapster that runs, or has run, in a container.
#[derive(Clone, Debug, Default)]
pub(super) struct Heapsters(IndexVec<HeapsterIndex, Process>);

#[derive(Clone, Debug)]
struct Process {
    placement: Placement,
    heapster: Heapster,
    weight: u16,
}

impl Heapsters {
    pub(super) fn start(&mut self, placement: Placement, machines: &mut Machines<'_>) {
        let Some(container) = machines.nodes.container(placement) else { return };
        let heapster = Heapster::new(container.argv.iter().map(String::as_str));
        let weight =
            container.env.get(WEIGHT_VARIABLE).and_then(|text| text.parse().ok()).unwrap_or(1);

        let interval = heapster.resolution();
        let index = self.0.push(Process { placement, heapster, weight });
        machines.timeline.schedule_after(interval, Signal::Heapster(index));
    }

    /// Runs one scrape and schedules the next.
    pub(super) fn scrape(&mut self, index: HeapsterIndex, targets: &mut Targets<'_>) {
        let Process { placement, heapster, weight } = &mut self.0[index];
        if !targets.machines.nodes.is_running(*placement) {
            return;
        }

        let samples: u64 =
            targets.reachable_from(placement.node).map(|node| sample_count(&node.machine)).sum();
        let machines = &mut targets.machines;
        let now = machines.now();
        let bytes = heapster.record_scrape(now, samples * u64::from(*weight));
        machines.nodes[placement.node].machine.set_component_memory(
            now,
            placement.container,
            bytes,
        );

        // The machine has to run, because that much memory may get the container killed.
        machines.wake(placement.node);
        machines.timeline.schedule_after(heapster.resolution(), Signal::Heapster(index));
    }
}

/// One sample for the node, and one for each Pod and running container.
fn sample_count(machine: &Machine) -> u64 {
    let mut count = 1;
    for sandbox in machine.sandboxes() {
        let running = sandbox
            .containers
            .values()
            .filter(|container| container.state == ContainerState::Running);
        count += 1 + running.count() as u64;
    }
    count
}
