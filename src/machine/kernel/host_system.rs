//! What a machine has outside of containers: the kubelet and kube-proxy as services, and the
//! devices of the network plugin.
//!
//! The cluster simulation does their work, and describes them here for `ps`, `ip` and `/sys`.

use std::net::{IpAddr, Ipv4Addr};

use sha2::{Digest, Sha256};

use super::Kernel;
use podlab_engine::{SimTime, Sort};

/// Pods reach themselves through a Service with every network plugin.
pub const HAIRPIN_MODE: &str = "hairpin-veth";
/// Any numbers below those of containers.
const KUBELET_PID: u32 = 812;
const KUBE_PROXY_PID: u32 = 845;

#[derive(Clone, Copy, Debug, Default)]
pub struct HostSystem {
    pub kubelet: Option<SystemService>,
    /// `None` where it runs in a Pod.
    pub kube_proxy: Option<SystemService>,
    /// How the name of the other end of a Pod's `eth0` begins.
    pub veth_prefix: &'static str,
    /// Empty if each Pod has a route of its own.
    pub bridge: &'static str,
}

#[derive(Clone, Copy, Debug)]
pub struct SystemService {
    pub started_at: SimTime,
    pub is_running: bool,
}

/// The process of a running service.
pub struct Daemon {
    pub pid: u32,
    pub name: &'static str,
    pub command: String,
    pub started_at: SimTime,
}

/// The machine's end of a Pod's `eth0`.
pub struct Veth {
    pub name: String,
    pub pod: Ipv4Addr,
}

impl Kernel<'_> {
    /// Empty without `hostPID`.
    pub fn daemons(&self) -> Vec<Daemon> {
        if !self.sandbox.config.host_pid {
            return Vec::new();
        }
        let daemon = |service: Option<SystemService>, pid, name, flags: &str| {
            let started_at = service.filter(|service| service.is_running)?.started_at;
            Some(Daemon { pid, name, command: format!("/usr/bin/{name} {flags}"), started_at })
        };
        let HostSystem { kubelet, kube_proxy, .. } = self.shared.system;
        let flags =
            format!("--config=/var/lib/kubelet/config.yaml --hairpin-mode={HAIRPIN_MODE} --v=2");
        let kubelet = daemon(kubelet, KUBELET_PID, "kubelet", &flags);
        let flags =
            format!("--hostname-override={} --detect-local-mode=NodeCIDR --v=4", self.shared.name);
        kubelet
            .into_iter()
            .chain(daemon(kube_proxy, KUBE_PROXY_PID, "kube-proxy", &flags))
            .collect()
    }

    /// The error for a signal to `pid`, if that is a service.
    pub fn daemon_signal_error(&self, pid: u32) -> Option<String> {
        let name = self.daemons().iter().find(|daemon| daemon.pid == pid)?.name;
        Some(format!("podlab delivers no signals to {name}; use systemctl stop {name}"))
    }

    /// Empty without `hostNetwork` and `hostPID`.
    pub fn veths(&self) -> Vec<Veth> {
        let prefix = self.shared.system.veth_prefix;
        if !self.sandbox.config.host_network || prefix.is_empty() {
            return Vec::new();
        }
        let pods = self
            .shared
            .other_sandboxes
            .iter()
            .filter(|pod| pod.is_ready && !pod.config.host_network);
        let veths = pods.filter_map(|sandbox| {
            let IpAddr::V4(pod) = sandbox.config.ip? else { return None };
            let hash = Sha256::digest(sandbox.config.uid.as_bytes());
            let name =
                format!("{prefix}{:08x}", u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]]));
            Some(Veth { name, pod })
        });
        let mut veths: Vec<_> = veths.collect();
        veths.stable_sort_by_key(|veth| veth.pod);
        veths
    }

    /// The `hairpin_mode` file of each port of the bridge.
    pub(super) fn hairpin_files(&self) -> Vec<String> {
        let bridge = self.shared.system.bridge;
        let ports = self.veths().into_iter().filter(|_| !bridge.is_empty());
        ports
            .map(|veth| {
                format!("/sys/devices/virtual/net/{bridge}/brif/{}/hairpin_mode", veth.name)
            })
            .collect()
    }
}
