//! An image registry that runs in the cluster that it serves.

use podlab_machine::cri::RegistryState;
use podlab_machine::{ContainerState, Machine};

use super::Hall;
use crate::nodes::Nodes;

fn runs_container_of(machine: &Machine, namespace: &str) -> bool {
    let sandboxes = machine.sandboxes().filter(|sandbox| *sandbox.config.namespace == *namespace);
    sandboxes
        .flat_map(|sandbox| sandbox.containers.values())
        .any(|container| container.state == ContainerState::Running)
}

impl Hall {
    /// Makes the registry answer, or not, on every machine. If that has changed, returns its host
    /// name and `up` or `down`.
    pub(super) fn sync_registry(&mut self, nodes: &mut Nodes) -> Option<(&str, &'static str)> {
        let registry = self.spec.registry.as_ref()?;
        let mut servers = self.servers.iter().filter(|server| server.state.is_up());
        let is_up = servers
            .any(|server| runs_container_of(&nodes[server.node].machine, &registry.namespace));
        // Until its first start, the name points to the registry from which the hall was installed.
        if is_up == self.registry_is_up.unwrap_or(false) {
            return None;
        }

        self.registry_is_up = Some(is_up);
        let state = if is_up { RegistryState::Reachable } else { RegistryState::Down };
        for node in nodes.indices() {
            nodes[node].machine.registries_mut().insert(registry.host.as_str().into(), state);
        }
        Some((&registry.host, if is_up { "up" } else { "down" }))
    }
}
