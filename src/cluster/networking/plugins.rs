//! Network plugin installation: each plugin's DaemonSet Pod configures the plugin on its node when
//! it starts.

use std::sync::Arc;

use podlab_engine::CauseId;
use podlab_kubelet::NodeNetwork;
use podlab_machine::ContainerId;
use podlab_model::Object;
use podlab_network::Plugin;

use crate::addon::parse_manifest;
use crate::fault::Fault;
use crate::index::NodeIndex;
use crate::state::Cluster;

/// The agents' component names in the image catalogue.
pub(crate) const COMPONENTS: [&str; 4] = ["flannel", "calico-node", "weave", "openvswitch"];
/// Where flannel's ConfigMap is mounted. Source: its `kube-flannel.yml`.
const FLANNEL_FILE: &str = "/etc/kube-flannel/net-conf.json";
/// The environment variable that controls IP-in-IP encapsulation. Source: Calico's `calico.yaml`.
const CALICO_IPIP: &str = "CALICO_IPV4POOL_IPIP";

/// The manifest that installs a plugin.
#[must_use]
pub(crate) fn manifest(plugin: Plugin) -> String {
    let flannel = include_str!("../../../assets/addons/flannel.yaml");
    let calico = include_str!("../../../assets/addons/calico.yaml");
    match plugin {
        Plugin::Flannel => flannel.to_owned(),
        Plugin::FlannelHostGw => flannel.replace("\"Type\": \"vxlan\"", "\"Type\": \"host-gw\""),
        Plugin::Calico => calico.to_owned(),
        Plugin::CalicoBgp => calico.replace("value: Always", "value: Never"),
        Plugin::Weave => include_str!("../../../assets/addons/weave.yaml").to_owned(),
        Plugin::OpenVSwitch => include_str!("../../../assets/addons/open-v-switch.yaml").to_owned(),
    }
}

/// The objects that install a plugin.
#[must_use]
pub(crate) fn objects(plugin: Plugin) -> Vec<Object> {
    parse_manifest(&manifest(plugin))
}

impl Cluster {
    /// Reads the agent's configuration and installs the matching plugin.
    pub(crate) fn on_plugin_started(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        cause: CauseId,
    ) {
        let now = self.now;
        let machine = &mut self.nodes[node_index].machine;
        let component = machine.component_of(container).map(str::to_owned);
        let plugin = match component.as_deref() {
            Some("flannel") => {
                let file = machine.read_file(now, container, FLANNEL_FILE).unwrap_or_default();
                let config: serde_json::Value = serde_json::from_slice(&file).unwrap_or_default();
                let is_routed = config["Backend"]["Type"] == "host-gw";
                if is_routed { Plugin::FlannelHostGw } else { Plugin::Flannel }
            }
            Some("calico-node") => {
                let uses_ipip = machine
                    .container(container)
                    .and_then(|one| one.env.get(CALICO_IPIP).map(|config| config != "Never"));
                if uses_ipip == Some(false) { Plugin::CalicoBgp } else { Plugin::Calico }
            }
            Some("weave") => Plugin::Weave,
            _ => Plugin::OpenVSwitch,
        };
        self.install_plugin(node_index, container, plugin, cause);
    }

    /// Removes, breaks or restores the plugin on a node.
    pub(crate) fn apply_plugin_fault(
        &mut self,
        fault: &Fault,
        node_index: NodeIndex,
        cause: CauseId,
    ) {
        let plugin = self
            .networking
            .fabric
            .plugin(&self.nodes[node_index].name)
            .unwrap_or(Plugin::Flannel)
            .model();
        let healthy = NodeNetwork { plugin: plugin.name, ..NodeNetwork::default() };
        let network = match fault {
            Fault::LoseNetworkPlugin { .. } => NodeNetwork { is_missing: true, ..healthy },
            Fault::BreakNetworkPlugin { .. } => {
                NodeNetwork { error: Some(Arc::from(plugin.setup_error)), ..healthy }
            }
            _ => healthy,
        };
        self.set_node_network(node_index, network, cause);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manifests_parse_and_are_distinct() {
        for plugin in Plugin::ALL {
            let text = manifest(plugin);
            let documents = text.matches("\nkind: ").count();
            assert_eq!(objects(plugin).len(), documents, "{plugin:?}");
            assert_eq!(
                Plugin::ALL.iter().filter(|other| manifest(**other) == text).count(),
                1,
                "{plugin:?}"
            );
        }
    }
}
