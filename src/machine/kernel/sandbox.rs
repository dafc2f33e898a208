//! A Pod sandbox: the containers, processes, open files and sockets that share a network namespace.

use std::collections::VecDeque;
use std::sync::Arc;

use podlab_engine::{SimTime, VecMap};

use super::channel::Channel;
use super::container::Container;
use super::descriptor::{OpenFile, OpenId, Pipe, PipeId};
use super::exec::Session;
use super::process::{HostPid, PidNamespace, Process};
use super::sockets::{OpenConnection, PendingRequest};
use super::terminal::Terminal;
use crate::cri::{
    Certificate, ChannelId, ContainerId, ExecId, HttpRequest, OutgoingId, SandboxConfig, SandboxId,
    SocketId,
};
use crate::fs::{Directory, File, Node};

#[derive(Clone, Debug)]
pub struct Sandbox {
    pub id: SandboxId,
    pub created_at: SimTime,
    pub config: Arc<SandboxConfig>,
    /// Whether it still has its network.
    pub is_ready: bool,
    /// Its containers, ended ones included until they are removed.
    pub containers: VecMap<ContainerId, Container>,
    /// Its processes, zombies included.
    pub processes: VecMap<HostPid, Process>,
    /// The last PID given out per namespace.
    pub last_pids: VecMap<PidNamespace, u32>,
    /// The run queue.
    pub ready: VecDeque<HostPid>,
    /// Open files, shared by the descriptors that point at them.
    pub open: VecMap<OpenId, OpenFile>,
    pub pipes: VecMap<PipeId, Pipe>,
    /// Keyed by the id that their readers block on.
    pub terminals: VecMap<PipeId, Terminal>,
    /// The listening process of each port.
    pub listeners: VecMap<u16, HostPid>,
    pub udp_listeners: VecMap<u16, HostPid>,
    /// The certificate of each port that speaks TLS.
    pub certificates: VecMap<u16, Arc<Certificate>>,
    /// Requests that a server sent to itself; it takes them when its step is over.
    pub backlog: VecDeque<(SocketId, HttpRequest)>,
    /// Ports bound to 127.0.0.1 only.
    pub loopback_ports: Vec<u16>,
    /// Connections under way.
    pub connections: VecMap<SocketId, OpenConnection>,
    /// Outbound requests that await a response.
    pub pending_requests: VecMap<OutgoingId, PendingRequest>,
    pub channels: VecMap<ChannelId, Channel>,
    /// Commands run by exec.
    pub execs: VecMap<ExecId, Session>,
    /// `/dev/shm`, `/etc/hosts`, `/etc/hostname` and `/etc/resolv.conf`, generated lazily.
    pub pod_files: Option<Directory>,
}

impl Sandbox {
    #[must_use]
    pub fn new(id: SandboxId, config: SandboxConfig, now: SimTime) -> Self {
        Self {
            id,
            created_at: now,
            config: Arc::new(config),
            is_ready: true,
            containers: VecMap::new(),
            processes: VecMap::new(),
            last_pids: VecMap::new(),
            ready: VecDeque::new(),
            open: VecMap::new(),
            pipes: VecMap::new(),
            terminals: VecMap::new(),
            listeners: VecMap::new(),
            udp_listeners: VecMap::new(),
            certificates: VecMap::new(),
            backlog: VecDeque::new(),
            loopback_ports: Vec::new(),
            connections: VecMap::new(),
            pending_requests: VecMap::new(),
            channels: VecMap::new(),
            execs: VecMap::new(),
            pod_files: None,
        }
    }

    /// Whether `port` has a listener that is not bound to loopback only.
    #[must_use]
    pub fn listens_externally(&self, port: u16) -> bool {
        self.listeners.contains_key(&port) && !self.loopback_ports.contains(&port)
    }

    /// The TCP ports that a process listens on.
    #[must_use]
    pub fn ports_of(&self, host: HostPid) -> Vec<u16> {
        let own = self.listeners.iter().filter(|(_, owner)| **owner == host);
        own.map(|(port, _)| *port).collect()
    }

    /// The processes of a container, zombies included.
    pub(crate) fn processes_of(&self, container: ContainerId) -> impl Iterator<Item = &Process> {
        self.processes.values().filter(move |process| process.container == Some(container))
    }

    /// Adds a process to the run queue.
    pub fn make_ready(&mut self, process: HostPid) {
        if !self.ready.contains(&process) {
            self.ready.push_back(process);
        }
    }

    /// The process with this PID, as seen from `namespace`.
    #[must_use]
    pub fn find(&self, namespace: PidNamespace, pid: u32) -> Option<&Process> {
        self.processes.values().find(|process| process.namespace == namespace && process.pid == pid)
    }

    /// The files that the kubelet and the runtime give to every container of a Pod. Later changes
    /// of the host name do not reach them.
    pub fn fill_pod_files(&mut self) -> &Directory {
        self.pod_files.get_or_insert_with(|| {
            let config = Arc::clone(&self.config);
            Directory::lazy(0o755, move || pod_files(&config))
        })
    }
}

/// The tree that every container of the Pod sees at `/dev/shm` and in `/etc`.
fn pod_files(config: &SandboxConfig) -> Directory {
    let mut root = Directory::default();
    root.insert("/dev/shm", Node::Directory(Directory::with_mode(0o1777)));
    for (file, text) in [
        ("/etc/hosts", hosts(config)),
        ("/etc/hostname", format!("{}\n", config.hostname)),
        ("/etc/resolv.conf", resolv_conf(config)),
    ] {
        root.insert(file, Node::File(File::new(text, 0o644)));
    }
    root
}

/// `/etc/hosts` as `ensureHostsFile` in `pkg/kubelet/kubelet_pods.go` writes it.
fn hosts(config: &SandboxConfig) -> String {
    if config.host_network {
        let ip = config.ip.map_or_else(String::new, |ip| format!("{ip}\t{}\n", config.hostname));
        return format!(
            "# Kubernetes-managed hosts file (host network).\n127.0.0.1\tlocalhost\n{ip}{}",
            aliases(config)
        );
    }

    let mut text = String::from(
        "# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n",
    );
    if let Some(ip) = config.ip {
        let host = config.short_hostname();
        let domain = &config.domain;
        // With a subdomain, the fully qualified name comes before the short one.
        let full = if domain.is_empty() { String::new() } else { format!("{host}.{domain}\t") };
        text += &format!("{ip}\t{full}{host}\n");
    }
    text + &aliases(config)
}

/// The lines of the Pod's `hostAliases`, which end the file.
fn aliases(config: &SandboxConfig) -> String {
    let aliases = config.host_aliases.iter();
    let lines: String =
        aliases.map(|(ip, names)| format!("{ip}\t{}\n", names.join("\t"))).collect();
    if lines.is_empty() { lines } else { format!("\n# Entries added by HostAliases.\n{lines}") }
}

fn resolv_conf(config: &SandboxConfig) -> String {
    let dns = &config.dns;
    let mut text = String::new();
    if !dns.searches.is_empty() {
        text += &format!("search {}\n", dns.searches.join(" "));
    }
    for server in &dns.nameservers {
        text += &format!("nameserver {server}\n");
    }
    if !dns.options.is_empty() {
        text += &format!("options {}\n", dns.options.join(" "));
    }
    text
}
