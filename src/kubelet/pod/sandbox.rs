//! Creates the sandbox of a Pod: network, host name, DNS configuration.
//!
//! Models `pkg/kubelet/kuberuntime/kuberuntime_sandbox.go` and `pkg/kubelet/network/dns/dns.go`.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_client::EventType;
use podlab_machine::cri::{HttpRequest, Outgoing, SocketId};
use podlab_machine::{DnsConfig, PortMapping, SandboxConfig, SandboxId};
use podlab_model::Meta;
use podlab_model::core::ContainerPort;

use crate::pod::worker::{Activity, PodWorker};
use crate::shared::Scope;

/// Source: `pkg/kubelet/network/dns/dns.go`, `defaultDNSOptions`.
const NDOTS: &str = "ndots:5";
/// Limits of `/etc/resolv.conf`. Source: `pkg/apis/core/validation/validation.go`,
/// `MaxDNSNameservers` and following.
const NAMESERVERS_MAX: usize = 3;
const SEARCHES_MAX: usize = 32;
const SEARCH_LINE_MAX: usize = 2_048;
/// The highest length of a host name. Source: `pkg/kubelet/util/util_linux.go` and
/// `kubelet_pods.go`.
const HOSTNAME_MAX: usize = 63;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodSandbox {
    pub id: SandboxId,
    pub ip: IpAddr,
    /// Whether the address comes from the Pod CIDR of the node.
    pub owns_ip: bool,
}

impl PodSandbox {
    /// Connects to the `host` of a probe or hook, and sends the request if there is one.
    /// **Simplified:** names and loopback addresses mean the Pod.
    pub(crate) fn connect(
        self,
        host: Option<&str>,
        port: u16,
        request: Option<HttpRequest>,
        scope: &mut Scope<'_, '_>,
    ) -> SocketId {
        let now = scope.now();
        let cause = scope.cause();

        let other = host
            .and_then(|host| host.parse::<IpAddr>().ok())
            .filter(|ip| !ip.is_loopback() && *ip != self.ip);

        match (other.map(|ip| SocketAddr::new(ip, port)), request) {
            (Some(to), Some(request)) => {
                scope.machine.dial(now, self.id, Outgoing::Http { to, request }, cause)
            }
            (Some(to), None) => scope.machine.dial(now, self.id, Outgoing::Tcp { to }, cause),
            (None, Some(request)) => scope.machine.http_request(now, self.id, request, cause),
            (None, None) => scope.machine.tcp_connect(now, self.id, port, cause),
        }
    }
}

fn port_mapping(port: &ContainerPort) -> Option<PortMapping> {
    Some(PortMapping {
        host_port: port.host_port.filter(|number| *number > 0)?.try_into().ok()?,
        host_ip: port.host_ip.as_ref().filter(|ip| *ip != "0.0.0.0").and_then(|ip| ip.parse().ok()),
        container_port: port.container_port.try_into().ok()?,
        protocol: port.protocol.as_deref().unwrap_or("TCP").to_owned(),
    })
}

/// Most Pods have the configuration of the Pod before them.
fn shared_dns(dns: DnsConfig, scope: &mut Scope<'_, '_>) -> Arc<DnsConfig> {
    let last = scope.shared.last_dns.take().filter(|last| **last == dns);
    Arc::clone(scope.shared.last_dns.insert(last.unwrap_or_else(|| Arc::new(dns))))
}

impl PodWorker {
    pub fn make_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        let now = scope.now();
        let cause = scope.ctx.record("run sandbox", self.path(), "");
        let config = self.sandbox_config(scope);
        let id = match scope.machine.run_sandbox(now, config, cause) {
            Ok(id) => id,
            Err(error) => {
                self.sandbox_failed(&error.to_string(), scope);
                return;
            }
        };

        let ip = match self.address(scope) {
            Ok(ip) => ip,
            Err(error) => {
                scope.machine.remove_sandbox(now, id, cause);
                let message = format!(
                    "rpc error: code = Unknown desc = failed to setup network for sandbox \"{id}\": {error}"
                );
                self.sandbox_failed(&message, scope);
                return;
            }
        };

        scope.machine.set_sandbox_ip(id, ip);
        self.set_sandbox(id, ip, scope);
        scope.shared.pleg.mark(self.number, scope.ctx);
        self.activity = Activity::Idle;
        // The address is reported before images are pulled.
        self.publish(scope);
        self.sync_containers(scope);
    }

    pub fn set_sandbox(&mut self, id: SandboxId, ip: IpAddr, scope: &mut Scope<'_, '_>) {
        scope.shared.owners.sandboxes.insert(id, self.number);
        self.sandbox = Some(PodSandbox { id, ip, owns_ip: !self.is_host_network() });
        self.last_ip = Some(ip);
    }

    fn address(&self, scope: &mut Scope<'_, '_>) -> Result<IpAddr, String> {
        if self.is_host_network() {
            return Ok(scope.shared.config.address);
        }
        let network = &scope.shared.network;
        match &network.error {
            Some(error) => Err(error.to_string()),
            None => scope.shared.ipam.allocate(network.plugin),
        }
    }

    fn sandbox_failed(&mut self, error: &str, scope: &mut Scope<'_, '_>) {
        let message = format!("Failed to create pod sandbox: {error}");
        scope.ctx.record("sandbox failed", self.path(), error);
        scope.pod_event(&self.pod, EventType::Warning, "FailedCreatePodSandBox", message);
        self.retry(scope);
        self.finish_sync(scope);
    }

    /// Stops the sandbox and releases its address. Its logs stay until the Pod is forgotten.
    pub fn drop_sandbox(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(sandbox) = self.sandbox.take() else { return };
        let now = scope.now();
        let cause = scope.cause();
        scope.machine.stop_sandbox(now, sandbox.id, cause);
        if sandbox.owns_ip {
            scope.shared.ipam.release(sandbox.ip);
        }
        self.old_sandboxes.push(sandbox.id);
    }

    fn sandbox_config(&self, scope: &mut Scope<'_, '_>) -> SandboxConfig {
        let meta = &self.pod.metadata;
        let spec = &self.pod.spec;
        let aliases = spec.host_aliases.as_deref().unwrap_or_default();
        let name = meta.shared_name();
        let hostname = self.hostname(scope);
        let domain = self.domain(scope);

        SandboxConfig {
            namespace: meta.namespace().into(),
            uid: meta.shared_uid(),
            hostname: if hostname == name { Arc::clone(&name) } else { hostname },
            name,
            domain: if domain.is_empty() { Arc::default() } else { domain.into() },
            ip: None,
            host_network: self.is_host_network(),
            share_processes: spec.share_process_namespace == Some(true),
            host_pid: spec.host_pid == Some(true),
            pids_limit: scope.shared.config.settings.pids_limit,
            sysctls: spec
                .security_context
                .iter()
                .flat_map(|context| context.sysctls.iter().flatten())
                .map(|sysctl| (sysctl.name.replace('/', "."), sysctl.value.clone()))
                .collect(),
            dns: shared_dns(self.dns(scope), scope),
            port_mappings: spec
                .containers
                .iter()
                .flat_map(|it| it.ports.iter().flatten())
                .filter_map(port_mapping)
                .collect(),
            host_aliases: aliases
                .iter()
                .map(|alias| (alias.ip.clone(), alias.hostnames.clone().unwrap_or_default()))
                .collect(),
        }
    }

    /// The domain of the Pod, if it has a `subdomain`. Source: `GeneratePodHostNameAndDomain` in
    /// `pkg/kubelet/kubelet_pods.go`.
    fn domain(&self, scope: &Scope<'_, '_>) -> String {
        let subdomain = self
            .pod
            .spec
            .subdomain
            .as_deref()
            .filter(|_| !self.is_host_network())
            .unwrap_or_default();
        let cluster = &scope.shared.config.cluster_domain;
        if subdomain.is_empty() || cluster.is_empty() {
            return String::new();
        }
        format!("{subdomain}.{}.svc.{cluster}", self.pod.metadata.namespace())
    }

    fn hostname(&self, scope: &Scope<'_, '_>) -> Arc<str> {
        if self.is_host_network() {
            return scope.node_name();
        }
        let name = self.pod.spec.hostname.as_deref().unwrap_or_else(|| self.pod.metadata.name());
        let end = name.char_indices().nth(HOSTNAME_MAX).map_or(name.len(), |(at, _)| at);
        name[..end].trim_end_matches(['-', '.']).into()
    }

    fn dns(&self, scope: &mut Scope<'_, '_>) -> DnsConfig {
        let config = Arc::clone(&scope.shared.config);
        let policy = self.pod.spec.dns_policy.as_deref().unwrap_or("ClusterFirst");
        let is_cluster = match policy {
            "ClusterFirstWithHostNet" => true,
            "ClusterFirst" => !self.is_host_network(),
            _ => false,
        };

        let mut dns = match (policy, is_cluster, config.cluster_dns) {
            ("None", ..) => DnsConfig::default(),
            (_, true, Some(server)) => {
                let domain = &config.cluster_domain;
                let own = [self.pod.metadata.namespace(), ".svc.", domain].concat();
                let mut searches = vec![own, ["svc.", domain].concat(), domain.to_string()];
                searches.extend(config.host_dns.searches.iter().cloned());
                DnsConfig { nameservers: vec![server], searches, options: vec![NDOTS.to_owned()] }
            }
            (_, true, None) => {
                let message = format!(
                    "pod: \"{}\". kubelet does not have ClusterDNS IP configured and cannot create Pod using \"{policy}\" policy. Falling back to \"Default\" policy.",
                    self.full_name()
                );
                scope.pod_event(&self.pod, EventType::Warning, "MissingClusterDNS", message);
                config.host_dns.clone()
            }
            _ => config.host_dns.clone(),
        };

        let Some(custom) = &self.pod.spec.dns_config else { return self.within_limits(dns, scope) };
        let servers =
            custom.nameservers.iter().flatten().filter_map(|server| server.parse::<IpAddr>().ok());
        dns.nameservers.extend(servers);
        dns.searches.extend(custom.searches.iter().flatten().cloned());
        for option in custom.options.iter().flatten() {
            let name = option.name.clone().unwrap_or_default();
            // An option of the Pod replaces the one of the same name.
            dns.options.retain(|known| known.split(':').next() != Some(name.as_str()));
            dns.options.push(
                option.value.as_ref().map_or(name.clone(), |value| format!("{name}:{value}")),
            );
        }

        self.within_limits(dns, scope)
    }

    /// Cuts the configuration to the limits of `/etc/resolv.conf`.
    fn within_limits(&self, mut dns: DnsConfig, scope: &mut Scope<'_, '_>) -> DnsConfig {
        let searches = dns.searches.len();
        dns.searches.truncate(SEARCHES_MAX);
        while dns.searches.iter().map(|search| search.len() + 1).sum::<usize>()
            > SEARCH_LINE_MAX + 1
        {
            dns.searches.pop();
        }
        if dns.searches.len() < searches {
            let line = dns.searches.join(" ");
            let message = format!(
                "Search Line limits were exceeded, some search paths have been omitted, the applied search line is: {line}"
            );
            scope.pod_event(&self.pod, EventType::Warning, "DNSConfigForming", message);
        }

        if dns.nameservers.len() > NAMESERVERS_MAX {
            dns.nameservers.truncate(NAMESERVERS_MAX);
            let line =
                dns.nameservers.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
            let message = format!(
                "Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: {line}"
            );
            scope.pod_event(&self.pod, EventType::Warning, "DNSConfigForming", message);
        }
        dns
    }
}
