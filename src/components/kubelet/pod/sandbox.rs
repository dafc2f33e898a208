//! The sandbox of a Pod: its network, host name and ports.
//!
//! Models `pkg/kubelet/kuberuntime/kuberuntime_sandbox.go`.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use podlab_machine::cri::{HttpRequest, Outgoing, SocketId};
use podlab_machine::{DnsConfig, Machine, PortMapping, SandboxConfig, SandboxId};
use podlab_model::core::ContainerPort;
use podlab_model::resources::is_too_small_for_sandbox;
use podlab_model::{Meta, Pod};

use crate::pod::{dns, runtime_class};
use crate::shared::{PodNumber, Scope};
use crate::trace_path::TracePath;

/// No server can listen on it.
const CLOSED_PORT: u16 = 0;

/// The highest length of a host name. Source: `pkg/kubelet/util/util_linux.go` and
/// `kubelet_pods.go`.
const HOSTNAME_MAX: usize = 63;
/// The length of a host name in the kernel.
const FQDN_MAX: usize = 64;
/// What containerd passes on from runc.
const NO_MEMORY: &str = "rpc error: code = Unknown desc = failed to create containerd task: failed \
    to create shim task: OCI runtime create failed: runc create failed: unable to start container \
    process: container init was OOM-killed (memory limit too low?): unknown";

/// The running sandbox of a Pod.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PodSandbox {
    pub id: SandboxId,
    pub ip: IpAddr,
    /// Whether the address comes from the Pod CIDR of the node.
    pub owns_ip: bool,
}

impl PodSandbox {
    /// Connects to the `host` of a probe or hook, and sends the request if there is one.
    /// **Simplified:** names other than `localhost` mean the Pod.
    pub(crate) fn connect(
        self,
        host: Option<&str>,
        port: u16,
        request: Option<HttpRequest>,
        scope: &mut Scope<'_, '_>,
    ) -> SocketId {
        let now = scope.now();
        let cause = scope.cause();

        let address = match host {
            Some("localhost") => Some(Ipv4Addr::LOCALHOST.into()),
            _ => host.and_then(|host| host.parse::<IpAddr>().ok()),
        };

        // The kubelet's loopback address is that of the node.
        if let Some(loopback) = address.filter(IpAddr::is_loopback) {
            let (sandbox, port) = if self.owns_ip {
                server_on_node(port, scope.machine).unwrap_or((self.id, CLOSED_PORT))
            } else {
                (self.id, port)
            };
            return connect_locally(sandbox, loopback, port, request, scope);
        }

        let other = address.filter(|ip| *ip != self.ip);

        // Another address is reached through the network, and the Pod's own directly.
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

/// Where a port of the node leads: to a Pod in the node's network, or to one with that `hostPort`.
fn server_on_node(port: u16, machine: &Machine) -> Option<(SandboxId, u16)> {
    machine.sandboxes().filter(|sandbox| sandbox.is_ready).find_map(|sandbox| {
        if sandbox.config.host_network {
            return sandbox.listeners.contains_key(&port).then_some((sandbox.id, port));
        }

        let mut mappings = sandbox.config.port_mappings.iter();
        let mapping = mappings.find(|one| one.host_port == port && one.protocol == "TCP")?;
        Some((sandbox.id, mapping.container_port))
    })
}

/// Also reaches a server that listens only on the loopback address.
fn connect_locally(
    sandbox: SandboxId,
    loopback: IpAddr,
    port: u16,
    request: Option<HttpRequest>,
    scope: &mut Scope<'_, '_>,
) -> SocketId {
    let now = scope.now();
    let cause = scope.cause();

    match request {
        Some(request) => {
            let request = HttpRequest { from: Some(loopback), port, ..request };
            scope.machine.http_request(now, sandbox, request, cause)
        }
        None => scope.machine.local_connect(now, sandbox, port, cause),
    }
}

/// Keeps the sandboxes of one Pod: the one that runs, and stopped ones for their logs.
pub(crate) struct Sandboxes<'a> {
    pub(super) number: PodNumber,
    pub(super) pod: &'a Pod,
    pub(super) current: &'a mut Option<PodSandbox>,
    pub(super) stopped: &'a mut Vec<SandboxId>,
    /// Outlives the sandbox that had it.
    pub(super) last_ip: &'a mut Option<IpAddr>,
}

impl Sandboxes<'_> {
    pub(super) fn is_ready(&self, machine: &Machine) -> bool {
        let sandbox = self.current.and_then(|sandbox| machine.sandbox(sandbox.id));
        sandbox.is_some_and(|sandbox| sandbox.is_ready)
    }

    /// Whether the Pod has never had a sandbox.
    pub(super) fn is_empty(&self) -> bool {
        self.current.is_none() && self.stopped.is_empty()
    }

    /// Makes a running sandbox the current one.
    pub(crate) fn set(&mut self, id: SandboxId, ip: IpAddr, scope: &mut Scope<'_, '_>) {
        scope.shared.owners.sandboxes.insert(id, self.number);
        *self.current = Some(PodSandbox { id, ip, owns_ip: !self.is_host_network() });
        *self.last_ip = Some(ip);
    }

    /// The message of `FailedKillPod`, if the network plugin cannot remove the Pod's network.
    pub(super) fn teardown_error(&self, scope: &Scope<'_, '_>) -> Option<String> {
        let sandbox = self.current.filter(|_| !self.is_host_network())?;
        let error = scope.shared.network.teardown_error()?;
        Some(format!(
            "error killing pod: failed to \"KillPodSandbox\" for \"{}\" with KillPodSandboxError: \
             \"rpc error: code = Unknown desc = failed to destroy network for sandbox \
             \\\"{}\\\": {}\"",
            self.pod.metadata.uid(),
            sandbox.id,
            error.replace('"', "\\\"")
        ))
    }

    /// Stops the sandbox and releases its address. Its logs stay until the Pod is forgotten.
    pub(crate) fn stop(&mut self, scope: &mut Scope<'_, '_>) {
        let Some(sandbox) = self.current.take() else { return };
        scope.machine.stop_sandbox(scope.ctx.now, sandbox.id, scope.ctx.cause);
        if sandbox.owns_ip {
            scope.shared.ipam.release(sandbox.ip);
        }
        self.stopped.push(sandbox.id);
    }

    /// Removes all sandboxes from the machine, with their containers and logs.
    pub(super) fn remove_all(&mut self, scope: &mut Scope<'_, '_>) {
        self.stop(scope);
        for id in std::mem::take(self.stopped) {
            scope.machine.remove_sandbox(scope.ctx.now, id, scope.ctx.cause);
            scope.shared.owners.sandboxes.remove(&id);
        }
    }

    fn is_host_network(&self) -> bool {
        self.pod.spec.host_network == Some(true)
    }
}

/// `None` for a port without `hostPort`.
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

/// Creates the sandbox of one Pod.
pub(super) struct SandboxBuilder<'a> {
    pod: &'a Arc<Pod>,
    is_host_network: bool,
}

impl<'a> SandboxBuilder<'a> {
    pub(super) fn new(pod: &'a Arc<Pod>) -> Self {
        Self { pod, is_host_network: pod.spec.host_network == Some(true) }
    }

    /// Starts the sandbox and gives it an address.
    ///
    /// # Errors
    /// The message of the runtime or of the network plugin. Nothing is left behind.
    pub(super) fn run(
        &self,
        handler: &str,
        scope: &mut Scope<'_, '_>,
    ) -> Result<(SandboxId, IpAddr), String> {
        let now = scope.now();
        let cause = scope.ctx.record("run sandbox", TracePath::of(self.pod), "");
        if is_too_small_for_sandbox(&self.pod.spec) {
            return Err(NO_MEMORY.to_owned());
        }

        let config = self.config(scope)?;
        let id =
            scope.machine.run_sandbox(now, config, cause).map_err(|error| error.to_string())?;

        if !runtime_class::is_configured(handler, scope) {
            scope.machine.remove_sandbox(now, id, cause);
            return Err(format!(
                "rpc error: code = Unknown desc = unable to get OCI runtime for sandbox \"{id}\": \
                 no runtime for \"{handler}\" is configured"
            ));
        }

        match self.address(scope) {
            Ok(ip) => {
                scope.machine.set_sandbox_ip(id, ip);
                Ok((id, ip))
            }
            Err(error) => {
                scope.machine.remove_sandbox(now, id, cause);
                Err(format!(
                    "rpc error: code = Unknown desc = failed to setup network for sandbox \"{id}\": {error}"
                ))
            }
        }
    }

    /// The node's own address with `hostNetwork`, or else a new one from its Pod CIDR.
    fn address(&self, scope: &mut Scope<'_, '_>) -> Result<IpAddr, String> {
        if self.is_host_network {
            return Ok(scope.shared.config.address);
        }

        let network = &scope.shared.network;
        match &network.error {
            Some(error) => Err(error.to_string()),
            None => scope.shared.ipam.allocate(network.plugin),
        }
    }

    fn config(&self, scope: &mut Scope<'_, '_>) -> Result<SandboxConfig, String> {
        let meta = &self.pod.metadata;
        let spec = &self.pod.spec;
        let aliases = spec.host_aliases.as_deref().unwrap_or_default();
        let name = meta.shared_name();
        let domain = self.domain(scope);
        let hostname = self.kernel_hostname(&domain, scope)?;

        Ok(SandboxConfig {
            namespace: meta.namespace().into(),
            uid: meta.shared_uid(),
            // Usually the host name is the Pod's name, and the two share one allocation.
            hostname: if hostname == name { Arc::clone(&name) } else { hostname },
            name,
            domain: if domain.is_empty() { Arc::default() } else { domain.into() },
            ip: None,
            host_network: self.is_host_network,
            share_processes: spec.share_process_namespace == Some(true),
            host_pid: spec.host_pid == Some(true),
            pids_limit: scope.shared.config.settings.pids_limit,
            // The parts of a sysctl's name may be separated by `/` or by `.`.
            sysctls: spec
                .security_context
                .iter()
                .flat_map(|context| context.sysctls.iter().flatten())
                .map(|sysctl| (sysctl.name.replace('/', "."), sysctl.value.clone()))
                .collect(),
            dns: shared_dns(dns::config(self.pod, scope), scope),
            port_mappings: spec
                .containers
                .iter()
                .flat_map(|container| container.ports.iter().flatten())
                .filter_map(port_mapping)
                .collect(),
            host_aliases: aliases
                .iter()
                .map(|alias| (alias.ip.clone(), alias.hostnames.clone().unwrap_or_default()))
                .collect(),
        })
    }

    /// Source: `GetNodenameForKernel` in `pkg/kubelet/util`.
    fn kernel_hostname(&self, domain: &str, scope: &Scope<'_, '_>) -> Result<Arc<str>, String> {
        let hostname = self.hostname(scope);
        if domain.is_empty() || self.pod.spec.set_hostname_as_fqdn != Some(true) {
            return Ok(hostname);
        }

        let full = format!("{hostname}.{domain}");
        if full.len() > FQDN_MAX {
            return Err(format!(
                "failed to construct FQDN from pod hostname and cluster domain, FQDN {full} is too \
                 long ({FQDN_MAX} characters is the max, {} characters requested)",
                full.len()
            ));
        }
        Ok(full.into())
    }

    /// The domain of the Pod, if it has a `subdomain`. Source: `GeneratePodHostNameAndDomain` in
    /// `pkg/kubelet/kubelet_pods.go`.
    fn domain(&self, scope: &Scope<'_, '_>) -> String {
        let subdomain = self
            .pod
            .spec
            .subdomain
            .as_deref()
            .filter(|_| !self.is_host_network && self.pod.spec.hostname_override.is_none())
            .unwrap_or_default();
        let cluster = &scope.shared.config.cluster_domain;
        if subdomain.is_empty() || cluster.is_empty() {
            return String::new();
        }
        format!("{subdomain}.{}.svc.{cluster}", self.pod.metadata.namespace())
    }

    fn hostname(&self, scope: &Scope<'_, '_>) -> Arc<str> {
        if self.is_host_network {
            return scope.node_name();
        }
        let spec = &self.pod.spec;
        let given = spec.hostname_override.as_deref().or(spec.hostname.as_deref());
        let name = given.unwrap_or_else(|| self.pod.metadata.name());

        // A host name is one DNS label, so it is cut, and must not end with `-` or `.`.
        let end = name.char_indices().nth(HOSTNAME_MAX).map_or(name.len(), |(at, _)| at);
        name[..end].trim_end_matches(['-', '.']).into()
    }
}
