//! Network plugin installation: each plugin's DaemonSet Pod configures the plugin on its node when
//! it starts.

use std::sync::Arc;

use podlab_engine::SimTime;
use podlab_kubelet::NodeNetwork;
use podlab_machine::{ContainerId, Machine};
use podlab_model::Object;
use podlab_network::Plugin;

use crate::addon::parse_manifest;
use crate::fault::Fault;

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

/// The plugin that an agent installs, by its image and its configuration.
pub(super) fn configured_in(machine: &mut Machine, container: ContainerId, now: SimTime) -> Plugin {
    match machine.component_of(container) {
        Some("flannel") => {
            // Anything but a readable file that asks for `host-gw` gives VXLAN.
            let file = machine.read_file(now, container, FLANNEL_FILE).unwrap_or_default();
            let config: serde_json::Value = serde_json::from_slice(&file).unwrap_or_default();
            let is_routed = config["Backend"]["Type"] == "host-gw";
            if is_routed { Plugin::FlannelHostGw } else { Plugin::Flannel }
        }
        Some("calico-node") => {
            let ipip = machine.container(container).and_then(|agent| agent.env.get(CALICO_IPIP));
            if ipip.is_some_and(|mode| mode == "Never") {
                Plugin::CalicoBgp
            } else {
                Plugin::Calico
            }
        }
        Some("weave") => Plugin::Weave,
        _ => Plugin::OpenVSwitch,
    }
}

/// What a kubelet sees of a plugin that works.
pub(super) fn healthy(plugin: Plugin) -> NodeNetwork {
    NodeNetwork { plugin: plugin.model().name, ..NodeNetwork::default() }
}

/// What a kubelet sees of a plugin that a fault has removed, broken or restored.
pub(super) fn after_fault(plugin: Plugin, fault: &Fault) -> NodeNetwork {
    match fault {
        Fault::LoseNetworkPlugin { .. } => NodeNetwork { is_missing: true, ..healthy(plugin) },
        Fault::BreakNetworkPlugin { .. } => {
            NodeNetwork { error: Some(Arc::from(plugin.model().setup_error)), ..healthy(plugin) }
        }
        _ => healthy(plugin),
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
