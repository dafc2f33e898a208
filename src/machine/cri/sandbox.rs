//! Configuration of machines, Pod sandboxes and their DNS resolver.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::SimDuration;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MachineConfig {
    /// Its host name; also separates its ids from those of other machines.
    pub name: Arc<str>,
    /// In millicores.
    pub cpu_milli: u64,
    pub memory_bytes: u64,
    /// The disk that holds images, writable layers, logs and node-local volumes, in bytes.
    pub disk_bytes: u64,
    /// Download bandwidth for image pulls.
    pub pull_bytes_per_second: u64,
    /// Pull one image at a time: the kubelet's `serializeImagePulls` (default true).
    pub serialize_pulls: bool,
}

impl MachineConfig {
    /// A worker of 2 processors, 4 GiB of memory, 40 GiB of disk and 40 MB/s towards the registry.
    #[must_use]
    pub fn worker(name: &str) -> Self {
        Self {
            name: name.into(),
            cpu_milli: 2_000,
            memory_bytes: 4 << 30,
            disk_bytes: 40 << 30,
            pull_bytes_per_second: 40_000_000,
            serialize_pulls: true,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SandboxConfig {
    /// Namespace of the Pod.
    pub namespace: Arc<str>,
    /// Name of the Pod.
    pub name: Arc<str>,
    /// UID of the Pod.
    pub uid: Arc<str>,
    /// What `hostname` prints.
    pub hostname: Arc<str>,
    /// Empty unless the Pod sets `subdomain`.
    pub domain: Arc<str>,
    /// The Pod's address; `None` until the network gave one, see
    /// [`Machine::set_sandbox_ip`](crate::Machine::set_sandbox_ip).
    pub ip: Option<IpAddr>,
    /// Whether the Pod lives in the machine's network namespace; ports are then shared by all such
    /// Pods.
    pub host_network: bool,
    /// `shareProcessNamespace`: the pause process is PID 1 of all containers.
    pub share_processes: bool,
    /// `hostPID`: the Pod shares the machine's PID namespace.
    pub host_pid: bool,
    /// How many processes it may have (`podPidsLimit`).
    pub pids_limit: Option<u64>,
    /// Kernel parameters: names with dots, and values.
    pub sysctls: Vec<(String, String)>,
    /// The contents of `/etc/resolv.conf`.
    pub dns: Arc<DnsConfig>,
    /// Extra lines of `/etc/hosts`: address and names.
    pub host_aliases: Vec<(String, Vec<String>)>,
    pub port_mappings: Vec<PortMapping>,
}

impl SandboxConfig {
    /// The host name without the domain, which it has with `setHostnameAsFQDN`.
    #[must_use]
    pub fn short_hostname(&self) -> &str {
        let short = self.hostname.strip_suffix(&*self.domain);
        short.and_then(|name| name.strip_suffix('.')).unwrap_or(&self.hostname)
    }
}

/// A `hostPort`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PortMapping {
    /// `TCP` or `UDP`.
    pub protocol: String,
    /// `None` for every address of the machine.
    pub host_ip: Option<IpAddr>,
    pub host_port: u16,
    pub container_port: u16,
}

/// Source: resolv.conf(5), `timeout` and `attempts`.
const DEFAULT_TIMEOUT_SECS: u64 = 5;
const DEFAULT_ATTEMPTS: u64 = 2;

/// `/etc/resolv.conf`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DnsConfig {
    pub nameservers: Vec<IpAddr>,
    /// What is appended to names with fewer than `ndots` dots.
    pub searches: Vec<String>,
    /// `options` lines, such as `ndots:5`.
    pub options: Vec<String>,
}

impl DnsConfig {
    /// The names that a resolver tries for `host`, in order. Source: resolv.conf(5), `search` and
    /// `ndots`.
    #[must_use]
    pub fn search_names(&self, host: &str) -> Vec<String> {
        // A name that ends in a dot is absolute.
        if let Some(full) = host.strip_suffix('.') {
            return vec![full.to_owned()];
        }

        let mut names: Vec<String> =
            self.searches.iter().map(|domain| format!("{host}.{domain}")).collect();
        let has_enough_dots = host.matches('.').count() as u64 >= self.option("ndots").unwrap_or(1);
        names.insert(if has_enough_dots { 0 } else { names.len() }, host.to_owned());
        names
    }

    /// Timeout per query.
    #[must_use]
    pub fn timeout(&self) -> SimDuration {
        SimDuration::from_secs(self.option("timeout").unwrap_or(DEFAULT_TIMEOUT_SECS).clamp(1, 30))
    }

    /// Attempts per server.
    #[must_use]
    pub fn attempts(&self) -> u64 {
        self.option("attempts").unwrap_or(DEFAULT_ATTEMPTS).clamp(1, 5)
    }

    fn option(&self, name: &str) -> Option<u64> {
        self.options
            .iter()
            .find_map(|option| option.strip_prefix(name)?.strip_prefix(':')?.parse().ok())
    }
}
