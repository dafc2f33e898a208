//! What a machine has outside of containers: the kubelet, containerd and kube-proxy as
//! services, and the devices of the network plugin.
//!
//! The cluster simulation does their work, and describes them here for `ps`, `ip` and `/sys`.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_engine::{SimTime, Sort, hex};
use sha2::{Digest, Sha256};

use super::Kernel;

/// Pods reach themselves through a Service with every network plugin.
pub const HAIRPIN_MODE: &str = "hairpin-veth";
/// The processes that a machine starts first: any numbers below those of containers.
pub const CONTAINERD_PID: u32 = 655;
pub const KUBELET_PID: u32 = 812;
pub const KUBE_PROXY_PID: u32 = 845;
/// What their units come to as they are installed.
pub const CONTAINERD_COMMAND: &str = "/usr/bin/containerd";
pub const KUBELET_COMMAND: &str = "/usr/bin/kubelet \
    --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \
    --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml";

#[derive(Clone, Copy, Debug, Default)]
pub struct HostSystem {
    pub kubelet: Option<SystemService>,
    /// `None` on a machine without systemd, whose runtime always answers.
    pub containerd: Option<SystemService>,
    /// `None` where it runs in a Pod.
    pub kube_proxy: Option<SystemService>,
    /// The name of its network card, unless that is `eth0`.
    pub uplink: Option<&'static str>,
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

impl HostSystem {
    /// Whether the container runtime answers. Containers run on without it.
    #[must_use]
    pub fn has_runtime(&self) -> bool {
        self.containerd.is_none_or(|service| service.is_running)
    }
}

/// The process of a service that has been started again since the installation.
#[derive(Clone, Debug)]
pub(crate) struct ServiceProcess {
    pub pid: u32,
    pub command: Arc<str>,
}

/// The command line of kube-proxy as a service.
#[must_use]
pub fn kube_proxy_command(machine: &str) -> String {
    format!("/usr/bin/kube-proxy --hostname-override={machine} --detect-local-mode=NodeCIDR --v=4")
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
        let proxy_command = kube_proxy_command(&self.shared.name);

        let mut daemons = Vec::new();
        for (service, pid, name, command) in [
            (system.containerd, CONTAINERD_PID, "containerd", CONTAINERD_COMMAND),
            (system.kubelet, KUBELET_PID, "kubelet", KUBELET_COMMAND),
            (system.kube_proxy, KUBE_PROXY_PID, "kube-proxy", proxy_command.as_str()),
        ] {
            let Some(SystemService { started_at, is_running: true }) = service else { continue };
            let later = self.shared.service_processes.get(name);
            daemons.push(Daemon {
                pid: later.map_or(pid, |process| process.pid),
                name,
                command: later.map_or(command, |process| &process.command).to_owned(),
                started_at,
            });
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
