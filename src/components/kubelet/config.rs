//! The settings with which a kubelet starts: its node, the size of the machine, and delays.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::DnsConfig;
use podlab_model::core::Taint;
use podlab_model::version::Version;

use crate::configuration::Settings;

/// `staticPodPath` as kubeadm sets it.
pub const STATIC_POD_PATH: &str = "/etc/kubernetes/manifests";

/// The settings of one kubelet. Kubelets that differ only in name share the rest.
#[derive(Clone, Debug)]
pub struct KubeletConfig {
    pub node: Arc<str>,
    pub address: IpAddr,
    /// Labels in addition to those that every kubelet sets.
    pub labels: BTreeMap<String, String>,
    pub taints: Vec<Taint>,
    /// As `status.capacity`: names and quantities.
    pub capacity: BTreeMap<String, String>,
    /// The capacity without what is reserved for the system.
    pub allocatable: BTreeMap<String, String>,
    pub info: Arc<NodeInfo>,
    pub version: Version,
    /// `/etc/resolv.conf` of the machine, for Pods with `dnsPolicy: Default`.
    pub host_dns: DnsConfig,
    /// The address of the cluster DNS service, if there is one.
    pub cluster_dns: Option<IpAddr>,
    /// `cluster.local`.
    pub cluster_domain: Arc<str>,
    /// `staticPodPath`: a folder of manifests, or one manifest. Empty for none.
    pub static_pod_path: Cow<'static, str>,
    /// The `server` of its kubeconfig, for messages.
    pub server_url: Cow<'static, str>,
    pub network: NodeNetwork,
    pub delays: Delays,
    pub limits: Limits,
    pub settings: Arc<Settings>,
}

/// The state of the network plugin of a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeNetwork {
    /// `flannel`, `calico`, …
    pub plugin: &'static str,
    /// Whether `/etc/cni/net.d` has no configuration.
    pub is_missing: bool,
    /// The error of the plugin when it sets up a network.
    pub error: Option<Arc<str>>,
}

impl NodeNetwork {
    /// The error when the network of a Pod is removed. Flannel needs only local files for that, so
    /// it does not fail.
    #[must_use]
    pub(crate) fn teardown_error(&self) -> Option<String> {
        if self.is_missing {
            return Some("cni plugin not initialized".to_owned());
        }
        let error = self.error.as_ref().filter(|_| self.plugin != "flannel")?;
        let text = error.replace("failed (add)", "failed (delete)");
        Some(
            text.replace(
                "unable to allocate IP address: Post",
                "unable to release IP address: Delete",
            ),
        )
    }
}

impl Default for NodeNetwork {
    fn default() -> Self {
        Self { plugin: "flannel", is_missing: false, error: None }
    }
}

/// `status.nodeInfo`, without the versions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeInfo {
    /// `amd64` or `arm64`.
    pub architecture: String,
    /// `6.8.0-45-generic`.
    pub kernel: String,
    /// `Ubuntu 24.04.1 LTS`.
    pub os_image: String,
    /// `containerd://2.1.4`.
    pub runtime: String,
}

/// How long operations of the runtime take. Chosen so that a cached image starts in about two
/// seconds, as in recordings of a real node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delays {
    /// The pause container and the network plugin.
    pub sandbox: SimDuration,
    /// The snapshot and the specification of a container.
    pub create: SimDuration,
    /// The process of a container.
    pub start: SimDuration,
    /// The volume manager polls every 300 ms (`volume_manager.go`,
    /// `podAttachAndMountRetryInterval`).
    pub mount: SimDuration,
    pub tear_down: SimDuration,
    /// The volume manager polls every 300 ms (`WaitForUnmount`).
    pub unmount: SimDuration,
}

/// Source: `pkg/kubelet/apis/config/v1beta1/defaults.go`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// `nodeStatusReportFrequency`: how often an unchanged status is reported.
    pub status_report: SimDuration,
    /// `nodeLeaseDurationSeconds`. The lease is renewed four times as often.
    pub lease: SimDuration,
}

/// Memory reserved by the hard eviction threshold `memory.available`.
const RESERVED_MEMORY: u64 = 100 << 20;

impl Default for Delays {
    fn default() -> Self {
        Self {
            sandbox: SimDuration::from_millis(500),
            create: SimDuration::from_millis(80),
            start: SimDuration::from_millis(90),
            mount: SimDuration::from_millis(300),
            tear_down: SimDuration::from_millis(250),
            unmount: SimDuration::from_millis(300),
        }
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self { status_report: SimDuration::from_secs(300), lease: SimDuration::from_secs(40) }
    }
}

impl Default for NodeInfo {
    fn default() -> Self {
        Self {
            architecture: "amd64".into(),
            kernel: "6.8.0-45-generic".into(),
            os_image: "Ubuntu 24.04.1 LTS".into(),
            runtime: "containerd://2.1.4".into(),
        }
    }
}

impl KubeletConfig {
    /// A node with 2 CPUs, 4 GiB of memory and 110 Pods.
    #[must_use]
    pub fn new(node: &str, address: IpAddr) -> Self {
        Self {
            node: node.into(),
            address,
            labels: BTreeMap::new(),
            taints: Vec::new(),
            capacity: BTreeMap::new(),
            allocatable: BTreeMap::new(),
            info: Arc::default(),
            version: Version::CURRENT,
            host_dns: DnsConfig {
                nameservers: vec![Ipv4Addr::new(192, 168, 56, 1).into()],
                ..DnsConfig::default()
            },
            cluster_dns: Some(Ipv4Addr::new(10, 96, 0, 10).into()),
            cluster_domain: "cluster.local".into(),
            static_pod_path: STATIC_POD_PATH.into(),
            server_url: "https://balancer:6443".into(),
            network: NodeNetwork::default(),
            delays: Delays::default(),
            limits: Limits::default(),
            settings: Arc::default(),
        }
        .sized(2_000, 4 << 30, 40 << 30, 110)
    }

    /// Sets the size of the machine: CPU in thousandths, memory and disk in bytes, number of Pods.
    /// Allocatable is the capacity without the hard eviction thresholds: 100 Mi of memory and a
    /// tenth of the disk.
    #[must_use]
    pub(crate) fn sized(mut self, cpu_milli: u64, memory: u64, disk: u64, pods: u32) -> Self {
        let cpu = if cpu_milli.is_multiple_of(1_000) {
            (cpu_milli / 1_000).to_string()
        } else {
            format!("{cpu_milli}m")
        };
        let allocatable_memory = memory.saturating_sub(RESERVED_MEMORY);
        self.capacity = resource_list(&cpu, memory, kibibytes(disk), pods);
        self.allocatable =
            resource_list(&cpu, allocatable_memory, (disk / 10 * 9).to_string(), pods);
        self
    }
}

fn resource_list(cpu: &str, memory: u64, disk: String, pods: u32) -> BTreeMap<String, String> {
    let mut list = BTreeMap::new();
    for (name, amount) in [
        ("cpu", cpu.to_owned()),
        ("memory", kibibytes(memory)),
        ("ephemeral-storage", disk),
        ("hugepages-2Mi", "0".to_owned()),
        ("pods", pods.to_string()),
    ] {
        list.insert(name.to_owned(), amount);
    }
    list
}

fn kibibytes(bytes: u64) -> String {
    format!("{}Ki", bytes >> 10)
}
