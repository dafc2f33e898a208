//! kube-proxy as a DaemonSet: each Pod reads the proxy mode from its configuration file when it
//! starts.

use podlab_engine::SimTime;
use podlab_machine::{ContainerId, Machine};
use podlab_model::yaml;
use podlab_network::Network;
use podlab_network::proxy::Mode;

use crate::nodes::node::ClusterNode;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "kube-proxy";
/// Where kubeadm mounts the ConfigMap.
const CONFIG_FILE: &str = "/var/lib/kube-proxy/config.conf";

/// Why kube-proxy exits at its start.
#[derive(Debug, thiserror::Error)]
enum ConfigError {
    #[error("failed complete: open {CONFIG_FILE}: no such file or directory")]
    Missing,
    #[error("failed complete: {0}")]
    Syntax(String),
    #[error(
        "failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: \"{0}\": must be \
         iptables, ipvs, nftables or blank (blank means the best-available proxy [currently \
         iptables])"
    )]
    UnknownMode(String),
}

/// Lets a kube-proxy container program its node, or exit if its configuration is invalid.
pub(crate) fn start(
    node: &mut ClusterNode,
    container: ContainerId,
    network: &mut Network,
    default_mode: Mode,
    now: SimTime,
) {
    let machine = &mut node.machine;
    // The Pod takes the place of the machine's service.
    machine.host_system_mut().kube_proxy = None;

    match configured_mode(machine, container, now) {
        Ok(mode) => {
            let mode = mode.unwrap_or(default_mode);
            machine.write_component_log(
                now,
                container,
                &format!("\"Using {} Proxier\"", mode.as_str()),
            );
            network.start_proxy_in_mode(&node.name, mode);
        }
        Err(error) => {
            let line = format!("\"command failed\" err={:?}", error.to_string());
            machine.write_component_log(now, container, &line);
            machine.exit_component(now, container, 1);
            network.stop_proxy(&node.name, now);
        }
    }
}

/// `None` if the file leaves the mode blank.
fn configured_mode(
    machine: &mut Machine,
    container: ContainerId,
    now: SimTime,
) -> Result<Option<Mode>, ConfigError> {
    let file = machine.read_file(now, container, CONFIG_FILE).map_err(|_| ConfigError::Missing)?;
    let documents = yaml::read(CONFIG_FILE, &String::from_utf8_lossy(&file))
        .map_err(|error| ConfigError::Syntax(error.to_string()))?;

    match documents.first().and_then(|document| document.value["mode"].as_str()) {
        None | Some("") => Ok(None),
        Some(name) => {
            let mode = Mode::ALL.into_iter().find(|mode| mode.as_str() == name);
            mode.map(Some).ok_or_else(|| ConfigError::UnknownMode(name.to_owned()))
        }
    }
}
