//! CPU and memory counters of a node and its containers, as a metrics server reads them.
//!
//! Models `/metrics/resource` (`pkg/kubelet/metrics/collectors/resource_metrics.go`) and cAdvisor.
//! **Simplified:** cAdvisor samples the cgroups every 10 to 15 seconds; here they are read on
//! request, so that a cluster without a metrics server does no work. **Not modelled:** system
//! daemons. The usage of a node is that of its containers.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_machine::{ContainerState, Machine};
use podlab_model::Meta;

use crate::kubelet::Kubelet;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    /// The start of the container, or of the node.
    pub started_at: SimTime,
    /// CPU time since then, in microseconds.
    pub cpu: u64,
    /// Memory in use, in bytes.
    pub memory: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ContainerCounters {
    pub namespace: Arc<str>,
    pub pod: Arc<str>,
    pub name: Arc<str>,
    pub counters: Counters,
}

/// The answer to `/metrics/resource`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ResourceMetrics {
    pub at: SimTime,
    pub node: Counters,
    pub containers: Vec<ContainerCounters>,
}

impl Kubelet {
    #[must_use]
    pub fn resource_metrics(&self, machine: &mut Machine, now: SimTime) -> ResourceMetrics {
        machine.settle_cpu(now);

        let mut containers = Vec::new();
        for worker in self.workers() {
            for id in worker.slots.iter().filter_map(|slot| slot.current) {
                let Some(container) = machine.container(id) else { continue };
                let Some(started_at) =
                    container.started_at.filter(|_| container.state == ContainerState::Running)
                else {
                    continue;
                };

                let counters = Counters {
                    started_at,
                    cpu: machine.container_cpu_micros(id),
                    memory: container.memory,
                };
                containers.push(ContainerCounters {
                    namespace: worker.pod.metadata.namespace().into(),
                    pod: worker.pod.metadata.name().into(),
                    name: Arc::clone(&container.config.name),
                    counters,
                });
            }
        }

        let node = Counters {
            started_at: SimTime::ZERO,
            cpu: machine.total_cpu_micros(),
            memory: machine.memory_used(),
        };
        ResourceMetrics { at: now, node, containers }
    }
}
