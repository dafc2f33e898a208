//! An image registry that runs in the cluster that it serves.

use podlab_engine::CauseId;
use podlab_machine::cri::RegistryState;
use podlab_machine::{ContainerState, Machine};

use super::Hall;
use crate::state::Cluster;

fn runs_container_of(machine: &Machine, namespace: &str) -> bool {
    let sandboxes = machine.sandboxes().filter(|sandbox| *sandbox.config.namespace == *namespace);
    sandboxes
        .flat_map(|sandbox| sandbox.containers.values())
        .any(|it| it.state == ContainerState::Running)
}

impl Cluster {
    pub(super) fn sync_registry(&mut self, hall: &mut Hall, cause: CauseId) {
        let Some(registry) = &hall.spec.registry else { return };
        let mut servers = hall.servers.iter().filter(|server| server.state.is_up());
        let is_up = servers
            .any(|server| runs_container_of(&self.nodes[server.node].machine, &registry.namespace));
        // Until its first start, the name points to the registry from which the hall was installed.
        if is_up == hall.registry_is_up.unwrap_or(false) {
            return;
        }

        hall.registry_is_up = Some(is_up);
        let (state, text) =
            if is_up { (RegistryState::Reachable, "up") } else { (RegistryState::Down, "down") };
        self.record(cause, "hall", "report", &registry.host, text);
        for node in self.nodes.indices() {
            self.nodes[node].machine.registries_mut().insert(registry.host.as_str().into(), state);
        }
    }
}
