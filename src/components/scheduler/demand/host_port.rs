//! The host ports of a Pod.

use podlab_model::core::PodSpec;
use podlab_model::resources::is_sidecar;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostPort {
    /// `0.0.0.0` means all addresses.
    pub ip: String,
    /// `TCP`, `UDP` or `SCTP`.
    pub protocol: String,
    pub port: i32,
}

const ANY_ADDRESS: &str = "0.0.0.0";

impl HostPort {
    /// Whether two Pods with these ports cannot run on the same node.
    #[must_use]
    pub fn conflicts(&self, other: &Self) -> bool {
        let shares_address =
            self.ip == other.ip || self.ip == ANY_ADDRESS || other.ip == ANY_ADDRESS;
        self.port == other.port && self.protocol == other.protocol && shares_address
    }
}

pub(super) fn host_ports(spec: &PodSpec) -> Vec<HostPort> {
    // Other init containers have ended when the Pod runs, so their ports are free.
    let sidecars = spec.init_containers.iter().flatten().filter(|container| is_sidecar(container));
    let ports = spec
        .containers
        .iter()
        .chain(sidecars)
        .flat_map(|container| container.ports.iter().flatten());

    let wanted =
        ports.filter_map(|port| Some((port, port.host_port.filter(|number| *number > 0)?)));
    wanted
        .map(|(port, number)| HostPort {
            ip: or_default(port.host_ip.as_deref(), ANY_ADDRESS),
            protocol: or_default(port.protocol.as_deref(), "TCP"),
            port: number,
        })
        .collect()
}

/// An empty field counts as unset.
fn or_default(field: Option<&str>, default: &str) -> String {
    field.filter(|text| !text.is_empty()).unwrap_or(default).to_owned()
}
