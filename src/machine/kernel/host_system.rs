//! What a machine has outside of containers: the kubelet and kube-proxy as services, and the
//! devices of the network plugin.
//!
//! The cluster simulation does their work, and describes them here for `ps`, `ip` and `/sys`.

use std::net::{IpAddr, Ipv4Addr};

use sha2::{Digest, Sha256};

use super::Kernel;
use podlab_engine::{SimTime, Sort, hex};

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

        let system = &self.shared.system;
        let kubelet_flags =
            format!("--config=/var/lib/kubelet/config.yaml --hairpin-mode={HAIRPIN_MODE} --v=2");
        let proxy_flags =
            format!("--hostname-override={} --detect-local-mode=NodeCIDR --v=4", self.shared.name);

        let mut daemons = Vec::new();
        for (service, pid, name, flags) in [
            (system.kubelet, KUBELET_PID, "kubelet", kubelet_flags),
            (system.kube_proxy, KUBE_PROXY_PID, "kube-proxy", proxy_flags),
        ] {
            if let Some(SystemService { started_at, is_running: true }) = service {
                daemons.push(Daemon {
                    pid,
                    name,
                    command: format!("/usr/bin/{name} {flags}"),
                    started_at,
                });
            }
        }
        daemons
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

        let mut veths = Vec::new();
        for sandbox in &self.shared.other_sandboxes {
            if sandbox.is_ready
                && !sandbox.config.host_network
                && let Some(IpAddr::V4(pod)) = sandbox.config.ip
            {
                // The name looks random, but stays the same for the life of the Pod.
                let hash = Sha256::digest(sandbox.config.uid.as_bytes());
                veths.push(Veth { name: format!("{prefix}{}", hex::encode(&hash[..4])), pod });
            }
        }
        veths.stable_sort_by_key(|veth| veth.pod);
        veths
    }

    /// The `hairpin_mode` file of each port of the bridge.
    pub(super) fn hairpin_files(&self) -> Vec<String> {
        let bridge = self.shared.system.bridge;
        if bridge.is_empty() {
            return Vec::new();
        }
        let folder = format!("/sys/devices/virtual/net/{bridge}/brif");
        self.veths().iter().map(|veth| format!("{folder}/{}/hairpin_mode", veth.name)).collect()
    }
}
