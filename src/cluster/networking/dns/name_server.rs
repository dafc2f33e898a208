//! DNS servers running in Pods: finding them, accounting for their CPU and memory, and loading
//! their Corefile.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime};
use podlab_machine::ContainerId;
use podlab_model::{Kind, ObjectKey};
use podlab_network::dns::ServerUsage;
use podlab_network::{CLUSTER_DOMAIN, CoreDns};

use super::lookup::LookupReport;
use crate::index::{AddonIndex, NodeIndex};
use crate::state::Cluster;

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
    kind: ServerKind,
    /// The addresses that it binds on its node (`-localip`).
    pub(super) binds: Vec<IpAddr>,
    accounted_at: SimTime,
    memory_bytes: u64,
}

/// **Not modelled.** Data loss in the etcd between kube2sky and SkyDNS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ServerKind {
    CoreDns,
    /// Watches Services and writes their records, which outlive the process.
    Kube2Sky,
    /// Serves the records that kube2sky wrote.
    SkyDns,
}

impl NameServer {
    pub(crate) fn new(component: &str, arguments: &[String]) -> Self {
        let binds = arguments
            .iter()
            .position(|arg| arg == "-localip")
            .and_then(|index| arguments.get(index + 1));
        let binds = binds.map(|list| list.split(',').filter_map(|ip| ip.parse().ok()).collect());
        let kind = match component {
            "kube2sky" => ServerKind::Kube2Sky,
            "skydns" => ServerKind::SkyDns,
            _ => ServerKind::CoreDns,
        };
        let core = CoreDns::default();
        let binds = binds.unwrap_or_default();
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

impl Cluster {
    /// The latest name server instance of each Pod.
    #[must_use]
    pub fn name_servers(&self) -> Vec<NameServerState> {
        let mut states: Vec<NameServerState> = Vec::new();
        let answering = self
            .networking
            .addons
            .name_servers()
            .filter(|(_, _, server)| server.kind != ServerKind::Kube2Sky);
        for (index, (node_index, container), server) in answering {
            let machine = &self.nodes[node_index].machine;
            let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox));
            let Some(config) = sandbox.map(|sandbox| &sandbox.config) else { continue };
            let pod = ObjectKey::new(Kind::Pod, &*config.namespace, &*config.name);
            states.retain(|state| state.pod != pod);
            let is_up = self.networking.addons.is_up(index, &self.nodes);
            states.push(NameServerState {
                pod,
                node: Arc::clone(&self.nodes[node_index].name),
                is_up,
                is_ready: is_up && server.core.is_ready(),
                effort: server.core.usage.clone(),
                wait: server.core.usage.queue_delay(self.now),
                cached: server.core.cache_len(),
            });
        }
        states
    }

    /// The name server, if it is running and serving queries.
    pub(super) fn name_server(&self, index: AddonIndex) -> Option<&NameServer> {
        let answers =
            |server: &&NameServer| server.kind != ServerKind::Kube2Sky && server.core.is_serving();
        self.networking
            .addons
            .name_server(index)
            .filter(answers)
            .filter(|_| self.networking.addons.is_up(index, &self.nodes))
    }

    /// The server that holds the records for `name`: the queried one or, for SkyDNS, the kube2sky
    /// in its Pod.
    pub(super) fn record_source<'a>(
        &'a self,
        index: AddonIndex,
        queried: &'a NameServer,
        name: &str,
    ) -> &'a CoreDns {
        if queried.kind != ServerKind::SkyDns {
            return &queried.core;
        }

        let (node_index, container) = self.networking.addons.location(index);
        let machine = &self.nodes[node_index].machine;
        let sandbox = |container| machine.container(container).map(|one| one.sandbox);
        let is_sibling =
            |(_, location, other): &(AddonIndex, (NodeIndex, ContainerId), &NameServer)| {
                other.kind == ServerKind::Kube2Sky
                    && location.0 == node_index
                    && sandbox(location.1) == sandbox(container)
            };

        let writer = self
            .networking
            .addons
            .name_servers()
            .filter(is_sibling)
            .last()
            .map(|(.., server)| &server.core);
        writer.filter(|writer| writer.is_cluster_name(name)).unwrap_or(&queried.core)
    }

    pub(super) fn name_server_at(
        &self,
        node_index: NodeIndex,
        to: SocketAddr,
    ) -> Option<AddonIndex> {
        let machine = &self.nodes[node_index].machine;
        let has_address = |container: ContainerId| {
            let sandbox = machine.container(container).and_then(|one| machine.sandbox(one.sandbox));
            sandbox.is_some_and(|sandbox| sandbox.config.ip == Some(to.ip()) && sandbox.is_ready)
        };
        let candidates = self
            .networking
            .addons
            .name_servers()
            .filter(|(_, location, _)| location.0 == node_index && has_address(location.1));
        candidates.map(|(index, ..)| index).find(|index| self.name_server(*index).is_some())
    }

    /// Loads the Corefile at startup (`is_first`) or reloads it.
    pub(crate) fn read_corefile(&mut self, index: AddonIndex, is_first: bool) {
        let now = self.now;
        let (node_index, container) = self.networking.addons.location(index);
        let machine = &mut self.nodes[node_index].machine;
        let Some(running) = machine.container(container) else { return };
        let argv = Arc::clone(&running.argv);
        let env = running.env.clone();
        let sandbox = running.sandbox;

        let file = argv.iter().position(|arg| arg == "-conf").and_then(|index| argv.get(index + 1));
        let file = file.map_or("Corefile", String::as_str);
        // The node-local cache generates its Corefile from a template.
        let text = machine
            .read_file(now, container, file)
            .or_else(|_| machine.read_file(now, container, "/etc/coredns/Corefile.base"));
        let text = text.map(|text| String::from_utf8_lossy(&text).into_owned()).unwrap_or_default();

        let upstream =
            env.get("KUBE_DNS_UPSTREAM_SERVICE_HOST").map(ToString::to_string).unwrap_or_default();
        let text = text
            .replace("__PILLAR__CLUSTER__DNS__", &upstream)
            .replace("__PILLAR__UPSTREAM__SERVERS__", "/etc/resolv.conf");

        let resolv = machine
            .sandbox(sandbox)
            .map(|sandbox| sandbox.config.dns.nameservers.clone())
            .unwrap_or_default();

        let Some(server) = self.networking.addons.name_server_mut(index) else { return };
        let text = server.fixed_corefile(&argv).unwrap_or(text);
        if !is_first {
            return server.core.reload(&text, &resolv);
        }
        if let Err(error) = server.core.load(&text, &resolv) {
            let machine = &mut self.nodes[node_index].machine;
            machine.write_component_log(now, container, &error.to_string());
            machine.exit_component(now, container, 1);
            self.schedule_machine_wake(node_index);
        }
    }

    /// Applies a lookup's side effects to every node and server involved.
    pub(super) fn record_lookup(&mut self, lookup: &LookupReport) {
        for (choice, sender) in &lookup.routed {
            self.networking.services.record_choice(choice, (sender.ip, sender.port), self.now);
        }
        // Advance the random stream, so that a retry after a dead endpoint can pick another.
        self.networking.random = lookup.random.clone();
        if lookup.exchanges.iter().all(|exchange| exchange.addon_index.is_none()) {
            return;
        }

        let now = self.now;
        for exchange in &lookup.exchanges {
            let Some(index) = exchange.addon_index else { continue };
            let server_ip = self.router().addon_sender(index).ip;
            let cpu_milli = self.addon_cpu_milli(index);
            let Some(server) = self.networking.addons.name_server_mut(index) else { continue };
            server.core.usage.enqueue(now, cpu_milli);
            server.core.record_query(&exchange.query, &exchange.reply, server_ip, now);
            let memory_bytes = server.core.usage.memory(
                now,
                cpu_milli,
                server.core.object_count(),
                server.core.cache_len(),
            );

            if memory_bytes.abs_diff(server.memory_bytes) >= ACCOUNTING_BYTES
                || now.since(server.accounted_at) >= ACCOUNTING_INTERVAL
            {
                (server.memory_bytes, server.accounted_at) = (memory_bytes, now);
                let cpu_time = server.core.usage.take_cpu_time();
                self.charge_addon_usage(index, memory_bytes, cpu_time);
            } else if server.core.has_log_lines() {
                self.flush_addon_log(index);
            }
        }
    }

    fn charge_addon_usage(&mut self, index: AddonIndex, memory_bytes: u64, cpu_time: SimDuration) {
        let now = self.now;
        let (node_index, container) = self.networking.addons.location(index);
        let machine = &mut self.nodes[node_index].machine;
        machine.charge_component_cpu(now, container, cpu_time);
        machine.set_component_memory(now, container, memory_bytes);
        self.flush_addon_log(index);
        self.schedule_machine_wake(node_index);
    }

    /// The container's CPU limit in millicores, or else the machine's capacity.
    fn addon_cpu_milli(&self, index: AddonIndex) -> u64 {
        let (node_index, container) = self.networking.addons.location(index);
        let machine = &self.nodes[node_index].machine;
        let limit =
            machine.container(container).and_then(|container| container.config.cpu_limit_milli);
        limit.unwrap_or(machine.config().cpu_milli)
    }
}
