//! kube-proxy as a DaemonSet: each Pod reads the proxy mode from its configuration file when it
//! starts.

use std::sync::Arc;

use podlab_machine::ContainerId;
use podlab_model::yaml;
use podlab_network::proxy::Mode;

use crate::index::NodeIndex;
use crate::state::Cluster;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "kube-proxy";
/// Where kubeadm mounts the ConfigMap.
const CONFIG_FILE: &str = "/var/lib/kube-proxy/config.conf";

impl Cluster {
    pub(crate) fn on_kube_proxy_started(&mut self, node_index: NodeIndex, container: ContainerId) {
        let now = self.now;
        let node = Arc::clone(&self.nodes[node_index].name);
        let machine = &mut self.nodes[node_index].machine;
        let network = &mut self.networking.services;
        // The Pod takes the place of the machine's service.
        machine.host_system_mut().kube_proxy = None;

        let file = machine.read_file(now, container, CONFIG_FILE);
        let file = file
            .map_err(|_| format!("failed complete: open {CONFIG_FILE}: no such file or directory"));
        match file.and_then(|file| {
            configured_mode(&String::from_utf8_lossy(&file), self.spec.kube_proxy.mode)
        }) {
            Ok(mode) => {
                machine.write_component_log(
                    now,
                    container,
                    &format!("\"Using {} Proxier\"", mode.as_str()),
                );
                network.start_proxy_in_mode(&node, mode);
            }
            Err(error) => {
                machine.write_component_log(
                    now,
                    container,
                    &format!("\"command failed\" err={error:?}"),
                );
                machine.exit_component(now, container, 1);
                network.stop_proxy(&node, now);
            }
        }
    }
}

fn configured_mode(text: &str, default: Mode) -> Result<Mode, String> {
    let documents =
        yaml::read(CONFIG_FILE, text).map_err(|error| format!("failed complete: {error}"))?;
    match documents.first().and_then(|document| document.value["mode"].as_str()) {
        None | Some("") => Ok(default),
        Some(name) => Mode::ALL.into_iter().find(|mode| mode.as_str() == name).ok_or_else(|| {
            format!("failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \"{name}\": must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])")
        }),
    }
}
