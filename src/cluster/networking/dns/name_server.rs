//! DNS servers running in Pods: their Corefile, and the CPU and memory that their queries cost.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::{ContainerId, Machine};
use podlab_model::ObjectKey;
use podlab_network::dns::ServerUsage;
use podlab_network::{CLUSTER_DOMAIN, CoreDns};

use super::lookup::Exchange;

/// Component names in the image catalogue.
pub(crate) const COMPONENTS: [&str; 4] = ["coredns", "node-cache", "kube2sky", "skydns"];
/// Resource usage is charged to the container when memory has changed this much, or after the
/// interval below.
const ACCOUNTING_BYTES: u64 = 1 << 20;
const ACCOUNTING_INTERVAL: SimDuration = SimDuration::from_secs(1);

/// A name server in a container, with its last accounted memory usage.
#[derive(Clone, Debug)]
pub(crate) struct NameServer {
    pub(crate) core: CoreDns,
    pub(super) kind: ServerKind,
    /// The addresses that it binds on its node (`-localip`).
    pub(crate) binds: Vec<IpAddr>,
    accounted_at: SimTime,
    memory_bytes: u64,
}

/// **Not modelled.** Data loss in the etcd between kube2sky and SkyDNS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ServerKind {
    CoreDns,
    /// Watches Services and writes their records, which outlive the process.
    Kube2Sky,
    /// Serves the records that kube2sky wrote.
    SkyDns,
}

/// What a server reads in its container.
struct Files {
    corefile: String,
    /// The name servers of its `/etc/resolv.conf`.
    upstream: Vec<IpAddr>,
}

/// The memory of a server, and its CPU time since the last charge.
pub(super) struct Charge {
    pub(super) memory_bytes: u64,
    pub(super) cpu_time: SimDuration,
}

impl NameServer {
    pub(crate) fn new(component: &str, arguments: &[String]) -> Self {
        let addresses = flag_value(arguments, "-localip").unwrap_or_default();
        let binds = addresses.split(',').filter_map(|ip| ip.parse().ok()).collect();
        let kind = match component {
            "kube2sky" => ServerKind::Kube2Sky,
            "skydns" => ServerKind::SkyDns,
            _ => ServerKind::CoreDns,
        };
        let core = CoreDns::default();

        Self { core, kind, binds, accounted_at: SimTime::ZERO, memory_bytes: 0 }
    }

    /// Drains the log. The log lines of kube2sky and SkyDNS come from the image catalogue instead.
    pub(crate) fn take_log_lines(&mut self) -> Vec<String> {
        let lines = self.core.take_log_lines();
        if self.kind == ServerKind::CoreDns { lines } else { Vec::new() }
    }

    /// An equivalent Corefile for servers that have none.
    fn fixed_corefile(&self, arguments: &[String]) -> Option<String> {
        let domain =
            arguments.iter().find_map(|arg| arg.strip_prefix("-domain=")).unwrap_or(CLUSTER_DOMAIN);
        match self.kind {
            ServerKind::CoreDns => None,
            ServerKind::Kube2Sky => Some(format!(".:53 {{\n kubernetes {domain}\n}}\n")),
            ServerKind::SkyDns => Some(".:53 {\n forward . /etc/resolv.conf\n}\n".to_owned()),
        }
    }

    /// Loads the Corefile when the server starts.
    ///
    /// # Errors
    /// What the server logs before it exits.
    pub(crate) fn load(
        &mut self,
        machine: &mut Machine,
        container: ContainerId,
        now: SimTime,
    ) -> Result<(), String> {
        let Some(files) = self.read_files(machine, container, now) else { return Ok(()) };
        self.core.load(&files.corefile, &files.upstream).map_err(|error| error.to_string())
    }

    pub(crate) fn reload(&mut self, machine: &mut Machine, container: ContainerId, now: SimTime) {
        if let Some(files) = self.read_files(machine, container, now) {
            self.core.reload(&files.corefile, &files.upstream);
        }
    }

    fn read_files(
        &self,
        machine: &mut Machine,
        container: ContainerId,
        now: SimTime,
    ) -> Option<Files> {
        let running = machine.container(container)?;
        let argv = Arc::clone(&running.argv);
        let cluster_dns =
            running.env.get("KUBE_DNS_UPSTREAM_SERVICE_HOST").map(ToString::to_string);
        let sandbox = machine.sandbox(running.sandbox);
        let upstream =
            sandbox.map(|sandbox| sandbox.config.dns.nameservers.clone()).unwrap_or_default();

        let file = flag_value(&argv, "-conf").unwrap_or("Corefile");
        // The node-local cache generates its Corefile from a template.
        let bytes = machine
            .read_file(now, container, file)
            .or_else(|_| machine.read_file(now, container, "/etc/coredns/Corefile.base"));
        let text =
            bytes.map(|bytes| String::from_utf8_lossy(&bytes).into_owned()).unwrap_or_default();
        let text = text
            .replace("__PILLAR__CLUSTER__DNS__", &cluster_dns.unwrap_or_default())
            .replace("__PILLAR__UPSTREAM__SERVERS__", "/etc/resolv.conf");

        Some(Files { corefile: self.fixed_corefile(&argv).unwrap_or(text), upstream })
    }

    /// Counts a query that the server has answered. Returns what to charge to its container, if
    /// that is due.
    pub(super) fn record(
        &mut self,
        exchange: &Exchange,
        own_ip: Option<IpAddr>,
        cpu_milli: u64,
        now: SimTime,
    ) -> Option<Charge> {
        self.core.usage.enqueue(now, cpu_milli);
        self.core.record_query(&exchange.query, &exchange.reply, own_ip, now);

        let memory_bytes =
            self.core.usage.memory(now, cpu_milli, self.core.object_count(), self.core.cache_len());
        let has_changed = memory_bytes.abs_diff(self.memory_bytes) >= ACCOUNTING_BYTES;
        if !has_changed && now.since(self.accounted_at) < ACCOUNTING_INTERVAL {
            return None;
        }

        self.memory_bytes = memory_bytes;
        self.accounted_at = now;
        Some(Charge { memory_bytes, cpu_time: self.core.usage.take_cpu_time() })
    }
}

/// The argument after `flag`.
fn flag_value<'a>(arguments: &'a [String], flag: &str) -> Option<&'a str> {
    let position = arguments.iter().position(|argument| argument == flag)?;
    Some(arguments.get(position + 1)?)
}

/// A read-only view of a name server in a Pod.
#[derive(Clone, Debug)]
pub struct NameServerState {
    pub pod: ObjectKey,
    pub node: Arc<str>,
    pub is_up: bool,
    /// Whether its informers have synced.
    pub is_ready: bool,
    /// Query counters and resource usage.
    pub effort: ServerUsage,
    /// The current queueing delay.
    pub wait: SimDuration,
    /// The number of cached responses.
    pub cached: usize,
}
