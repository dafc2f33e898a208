//! Network plugin installation: each plugin's DaemonSet Pod configures the plugin on its node when
//! it starts.
//!
//! **Simplified.** Of the file in `/etc/cni/net.d`, only the programs that it names are read.

use std::sync::{Arc, OnceLock};

use serde_json::Value;

use podlab_engine::SimTime;
use podlab_host::installation::put;
use podlab_kubelet::NodeNetwork;
use podlab_machine::fs::{Directory, File, Node};
use podlab_machine::runtime::cni;
use podlab_machine::{ContainerId, Machine};
use podlab_model::Object;
use podlab_network::Plugin;

use crate::addon::parse_manifest;
use crate::fault::Fault;

/// The agents' component names in the image catalogue.
pub(crate) const COMPONENTS: [&str; 4] = ["flannel", "calico-node", "weave", "openvswitch"];
/// Those of podlab's plugins, and of the package `kubernetes-cni`.
const CNI_PROGRAMS: &str = "bandwidth bridge calico dhcp dummy firewall flannel host-device \
    host-local ipvlan loopback macvlan ovs portmap ptp sbr static tap tuning vlan vrf weave-net";
/// Source: `FindInPath` in the CNI's `pkg/invoke/find.go`.
const NO_PROGRAM: &str = "failed to find plugin";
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
            let config: Value = serde_json::from_slice(&file).unwrap_or_default();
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

/// Removes, breaks or restores a plugin, and returns what the kubelet sees of it then.
pub(super) fn apply_fault(plugin: Plugin, fault: &Fault, machine: &mut Machine) -> NodeNetwork {
    if let Fault::LoseNetworkPlugin { .. } = fault {
        put(machine.host_files_mut(), cni::FOLDER, Node::Directory(Directory::default()));
        return NodeNetwork { is_missing: true, ..healthy(plugin) };
    }

    write_configuration(machine, plugin);
    let is_broken = matches!(fault, Fault::BreakNetworkPlugin { .. });
    let error = is_broken.then(|| Arc::from(plugin.model().setup_error));
    with_files(NodeNetwork { error, ..healthy(plugin) }, machine)
}

/// Writes the plugin's file in `/etc/cni/net.d`.
pub(crate) fn write_configuration(machine: &mut Machine, plugin: Plugin) {
    // Every machine with the plugin that is built in has this one.
    static FLANNEL: OnceLock<File> = OnceLock::new();

    let (name, file) = match plugin {
        Plugin::Flannel | Plugin::FlannelHostGw => {
            let own =
                r#""type": "flannel", "delegate": {"hairpinMode": true, "isDefaultGateway": true}"#;
            ("10-flannel", FLANNEL.get_or_init(|| configuration("cbr0", own)).clone())
        }
        Plugin::Calico | Plugin::CalicoBgp => {
            let own =
                r#""type": "calico", "ipam": {"type": "calico-ipam"}, "policy": {"type": "k8s"}"#;
            ("10-calico", configuration("k8s-pod-network", own))
        }
        Plugin::Weave => {
            ("10-weave", configuration("weave", r#""type": "weave-net", "hairpinMode": true"#))
        }
        Plugin::OpenVSwitch => {
            ("10-ovs", configuration("ovs", r#""type": "ovs", "bridge": "br0""#))
        }
    };
    put(machine.host_files_mut(), &format!("{}/{name}.conflist", cni::FOLDER), Node::File(file));
}

fn configuration(network: &str, plugin: &str) -> File {
    let ports = r#""type": "portmap", "capabilities": {"portMappings": true}"#;
    let text = format!(
        "{{\n  \"name\": \"{network}\",\n  \"cniVersion\": \"0.3.1\",\n  \"plugins\": [\n    \
         {{{plugin}}},\n    {{{ports}}}\n  ]\n}}\n"
    );
    File::new(text, 0o644)
}

/// Corrects the state of a plugin by what `/etc/cni/net.d` has.
pub(super) fn with_files(network: NodeNetwork, machine: &Machine) -> NodeNetwork {
    let types = cni::configured_types(machine.host_files());
    let unknown = types.iter().find(|name| !CNI_PROGRAMS.split(' ').any(|known| known == *name));
    let error = match unknown {
        Some(name) => {
            let text = format!("{NO_PROGRAM} {name:?} in path [/opt/cni/bin]");
            Some(format!("plugin type={name:?} failed (add): {text}").into())
        }
        None => network.error.filter(|error| !error.contains(NO_PROGRAM)),
    };
    NodeNetwork { plugin: network.plugin, is_missing: types.is_empty(), error }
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
