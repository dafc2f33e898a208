//! Network (CNI) plugins: their interfaces, encapsulation, MTU, topology requirements and
//! NetworkPolicy support.
//!
//! Sources: flannel's `Documentation/backends.md`; <https://docs.tigera.io/calico>, "Overlay
//! networking" and "MTU"; Weave Net's "Fast datapath"; Open vSwitch with VXLAN as OpenShift SDN
//! sets it up.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub const ETHERNET_MTU: u32 = 1_500;
/// The headers of IPv4 and TCP, without options.
pub(crate) const TCP_IP_HEADER_BYTES: u32 = 40;

/// A network plugin and its backend.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "kebab-case")]
pub enum Plugin {
    /// Flannel over VXLAN; does not enforce NetworkPolicies.
    Flannel,
    /// Flannel that only sets routes: all nodes must share one network segment.
    FlannelHostGw,
    /// Calico over IP-in-IP.
    Calico,
    /// Calico with routes distributed by BGP, node to node: all nodes must share one network
    /// segment.
    CalicoBgp,
    /// Weave Net's fast datapath.
    Weave,
    /// Open vSwitch with VXLAN, as OpenShift SDN had it.
    OpenVSwitch,
}

/// How a plugin carries packets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Model {
    /// The name in the CNI configuration.
    pub name: &'static str,
    /// The display name.
    pub title: &'static str,
    /// The other end of a Pod's `eth0`, on its node.
    pub host_side: &'static str,
    /// The bridge that the host-side interfaces attach to; empty if each is routed.
    pub bridge: &'static str,
    /// The tunnel device for traffic to other nodes; empty without encapsulation.
    pub tunnel: &'static str,
    pub encapsulation: &'static str,
    /// Encapsulation overhead in bytes.
    pub overhead: u32,
    /// The default Pod MTU.
    pub mtu: u32,
    pub enforces_policies: bool,
    /// Whether all nodes must share one network segment, because packets are not encapsulated.
    pub needs_one_segment: bool,
    /// The CNI error when the plugin's agent has not run since the node booted.
    pub setup_error: &'static str,
}

const FLANNEL: Model = Model {
    name: "flannel",
    title: "flannel (vxlan)",
    host_side: "veth",
    bridge: "cni0",
    tunnel: "flannel.1",
    encapsulation: "VXLAN, UDP 8472",
    overhead: 50,
    mtu: 1_450,
    enforces_policies: false,
    needs_one_segment: false,
    setup_error: "plugin type=\"flannel\" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory",
};

const CALICO: Model = Model {
    name: "calico",
    title: "calico (ipip)",
    host_side: "cali",
    bridge: "",
    tunnel: "tunl0",
    encapsulation: "IP-in-IP, protocol 4",
    overhead: 20,
    mtu: 1_480,
    enforces_policies: true,
    needs_one_segment: false,
    setup_error: "plugin type=\"calico\" failed (add): stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/",
};

impl Plugin {
    pub const ALL: [Self; 6] = [
        Self::Flannel,
        Self::FlannelHostGw,
        Self::Calico,
        Self::CalicoBgp,
        Self::Weave,
        Self::OpenVSwitch,
    ];

    #[must_use]
    pub const fn model(self) -> Model {
        match self {
            Self::Flannel => FLANNEL,
            Self::FlannelHostGw => Model {
                title: "flannel (host-gw)",
                tunnel: "",
                encapsulation: "",
                overhead: 0,
                mtu: ETHERNET_MTU,
                needs_one_segment: true,
                ..FLANNEL
            },
            Self::Calico => CALICO,
            Self::CalicoBgp => Model {
                title: "calico (bgp)",
                tunnel: "",
                encapsulation: "",
                overhead: 0,
                mtu: ETHERNET_MTU,
                needs_one_segment: true,
                ..CALICO
            },
            Self::Weave => Model {
                name: "weave-net",
                title: "weave",
                host_side: "vethwepl",
                bridge: "weave",
                tunnel: "vxlan-6784",
                encapsulation: "VXLAN, UDP 6784",
                overhead: 50,
                mtu: 1_376,
                enforces_policies: true,
                needs_one_segment: false,
                setup_error: "plugin type=\"weave-net\" failed (add): unable to allocate IP address: Post \"http://127.0.0.1:6784/ip\": dial tcp 127.0.0.1:6784: connect: connection refused",
            },
            Self::OpenVSwitch => Model {
                name: "openshift-sdn",
                title: "open vswitch",
                host_side: "veth",
                bridge: "br0",
                tunnel: "vxlan0",
                encapsulation: "VXLAN, UDP 4789",
                overhead: 50,
                mtu: 1_450,
                // OpenShift SDN does in its NetworkPolicy mode; plain Open vSwitch, as meant here,
                // does not.
                enforces_policies: false,
                needs_one_segment: false,
                setup_error: "plugin type=\"openshift-sdn\" failed (add): failed to send CNI request: Post \"http://dummy/\": dial unix /var/run/openshift-sdn/cniserver/socket: connect: no such file or directory",
            },
        }
    }
}

impl Model {
    /// The interfaces that a packet from a Pod crosses on its node:
    /// `eth0 > veth > cni0 > flannel.1`.
    #[must_use]
    pub fn interfaces(&self, leaves_node: bool) -> String {
        let uplink = if leaves_node { &[self.tunnel, "eth0"][..] } else { &[] };
        let all = ["eth0", self.host_side, self.bridge].into_iter().chain(uplink.iter().copied());
        all.filter(|name| !name.is_empty()).collect::<Vec<_>>().join(" > ")
    }

    /// The size on the wire of the largest packet that carries `payload` bytes, in a network whose
    /// Pods send packets of up to `mtu`.
    #[must_use]
    pub fn wire_size(&self, payload: u64, mtu: u32) -> u32 {
        let packet_size =
            u32::try_from(payload).unwrap_or(u32::MAX).saturating_add(TCP_IP_HEADER_BYTES);
        packet_size.min(mtu).saturating_add(self.overhead)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn default_pod_mtu_fits_ethernet() {
        for plugin in Plugin::ALL {
            let model = plugin.model();
            assert!(model.wire_size(1 << 20, model.mtu) <= ETHERNET_MTU, "{}", model.title);
            assert_eq!(model.tunnel.is_empty(), model.overhead == 0, "{}", model.title);
            assert_eq!(model.tunnel.is_empty(), model.needs_one_segment, "{}", model.title);
        }
        assert_eq!(FLANNEL.interfaces(true), "eth0 > veth > cni0 > flannel.1 > eth0");
        assert_eq!(CALICO.interfaces(false), "eth0 > cali");
    }
}
