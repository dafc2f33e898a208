//! The path of a connection: the kube-proxy rule that matches, NetworkPolicy checks, the machines
//! crossed and where it ends. Real traffic and traces share this code.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimTime, Stream};
use podlab_machine::SandboxId;
use podlab_machine::data::etcd;
use podlab_machine::kernel::Sandbox;
use podlab_network::{ConnectionSource, Denial, Direction, Flow, Plugin, Route};

use crate::control_plane::{ControlPlane, balancer};
use crate::index::{AddonIndex, ControlPlaneIndex, NodeIndex};
use crate::networking::Networking;
use crate::networking::entrances::VISITOR_IP;
use crate::nodes::Nodes;
use crate::nodes::node::ClusterNode;

pub(crate) use podlab_host::balancer::API_PORT;

/// The source address of external clients. Source: RFC 5737, a block for documentation.
pub(crate) const EXTERNAL_IP: IpAddr = IpAddr::V4(Ipv4Addr::new(203, 0, 113, 7));

/// The source of a connection.
#[derive(Clone, Debug)]
pub(crate) struct Sender {
    /// `None` for an external client.
    pub(crate) node: Option<Arc<str>>,
    pub(crate) ip: Option<IpAddr>,
    /// A fixed source port; `None` for a new ephemeral port per connection.
    pub(crate) port: Option<u16>,
}

/// One way that a connection can take.
#[derive(Clone, Debug)]
pub struct ConnectionPath {
    /// kube-proxy's decision; `None` if the connection fails before that.
    pub route: Option<Route>,
    /// The node whose kube-proxy rules apply.
    pub routing_node: Arc<str>,
    pub end: PathEnd,
}

/// Where a connection ends.
#[derive(Clone, Debug)]
pub enum PathEnd {
    /// At a machine that has, or had, this address.
    Arrives(NodeIndex, SocketAddr),
    /// At the API server of this control plane node.
    ApiServer(ControlPlaneIndex),
    /// At the etcd member of this control plane node.
    Etcd(ControlPlaneIndex),
    /// Rejected by a rule, or nothing listens on the port.
    Refused,
    /// No machine has the address or its range.
    NoRoute(IpAddr),
    /// The address is not routable from outside the cluster.
    Private(IpAddr),
    /// A rule drops it.
    Dropped,
    /// Dropped by a NetworkPolicy.
    Denied(Box<Denial>),
    PoweredOff(Arc<str>),
    Partitioned(Arc<str>, Arc<str>),
    /// The plugin does not encapsulate, and the two machines are in different network segments.
    OtherSegment(Arc<str>, Arc<str>),
}

impl Sender {
    pub(crate) fn external() -> Self {
        Self { node: None, ip: Some(EXTERNAL_IP), port: None }
    }

    pub(crate) fn in_pod(node: &ClusterNode, sandbox: &Sandbox) -> Self {
        Self { node: Some(Arc::clone(&node.name)), ip: sandbox.config.ip, port: None }
    }

    /// The machine; empty outside the cluster.
    pub(crate) fn host(&self) -> &str {
        self.node.as_deref().unwrap_or_default()
    }
}

/// Finds the paths of connections. It only reads, so that a trace can ask it as well as real
/// traffic.
#[derive(Clone, Copy)]
pub(crate) struct Router<'a> {
    pub(crate) nodes: &'a Nodes,
    pub(crate) control_plane: &'a ControlPlane,
    pub(crate) networking: &'a Networking,
    pub(crate) now: SimTime,
}

impl Router<'_> {
    /// A sender in a node's host network.
    pub(crate) fn sender_on(&self, node: &Arc<str>) -> Sender {
        Sender { node: Some(Arc::clone(node)), ip: self.address_of(node), port: None }
    }

    pub(crate) fn addon_sender(&self, index: AddonIndex) -> Sender {
        let placement = self.networking.addons.placement(index);
        Sender {
            node: Some(Arc::clone(&self.nodes[placement.node].name)),
            ip: self.nodes.sandbox_of(placement).and_then(|sandbox| sandbox.config.ip),
            port: None,
        }
    }

    pub(crate) fn address_of(&self, machine: &str) -> Option<IpAddr> {
        if let Some(node) = self.nodes.find(machine) {
            return Some(self.nodes[node].config.address);
        }
        let control_plane =
            self.control_plane.find(machine).map(|it| self.control_plane[it].address);
        control_plane.or((machine == balancer::NAME).then_some(balancer::ADDRESS))
    }

    /// The load balancer of the API passes a connection on to the first server that can answer.
    fn behind_api_balancer(&self, ip: IpAddr) -> IpAddr {
        if ip != balancer::ADDRESS {
            return ip;
        }
        let answering = self.control_plane.nodes.iter_enumerated().find(|(_, server)| {
            server.is_server_running() && self.networking.fabric.can_reach("", &server.name)
        });
        self.control_plane[answering.map_or(ControlPlaneIndex(0), |(index, _)| index)].address
    }

    /// The path that the next connection would take. It leaves the random stream as it is.
    pub(crate) fn preview_path(
        &self,
        protocol: &'static str,
        sender: &Sender,
        to: SocketAddr,
    ) -> ConnectionPath {
        self.connection_path(protocol, sender, to, &mut self.networking.random.clone())
    }

    /// The path to each endpoint that the next connection could get.
    pub(crate) fn all_paths(
        &self,
        protocol: &'static str,
        sender: &Sender,
        to: SocketAddr,
    ) -> Vec<ConnectionPath> {
        let path = self.preview_path(protocol, sender, to);
        let Some(Route::Chosen(choice)) = &path.route else { return vec![path] };

        let entry = &path.routing_node;
        let choices = self.networking.services.alternatives(choice, self.now).into_iter();
        let paths = choices.map(|choice| ConnectionPath {
            end: self.path_end(
                protocol,
                sender,
                entry,
                choice.to,
                choice.masqueraded_by.as_deref(),
            ),
            route: Some(Route::Chosen(Box::new(choice))),
            routing_node: Arc::clone(entry),
        });
        paths.collect()
    }

    /// Has no side effects, except that choosing a Service endpoint draws from `random`.
    pub(super) fn connection_path(
        &self,
        protocol: &'static str,
        sender: &Sender,
        to: SocketAddr,
        random: &mut Stream,
    ) -> ConnectionPath {
        let external = Arc::<str>::default();
        if to.ip() == balancer::ADDRESS && to.port() != API_PORT {
            return ConnectionPath { route: None, routing_node: external, end: PathEnd::Refused };
        }
        let to = SocketAddr::new(self.behind_api_balancer(to.ip()), to.port());

        let source = sender.node.as_ref().unwrap_or(&external);
        let network = &self.networking.services;
        let Some(entry) = self.routing_node(sender, to) else {
            return ConnectionPath {
                route: None,
                routing_node: external,
                end: PathEnd::Private(to.ip()),
            };
        };
        if let Some(end) = self.link_failure(source, &entry) {
            return ConnectionPath { route: None, routing_node: entry, end };
        }

        let client = ConnectionSource {
            // An external client counts as being on the node at which it enters.
            node: sender.node.as_ref().unwrap_or(&entry),
            from: sender.ip,
            port: sender.port,
            is_outside: sender.node.is_none(),
            protocol,
        };

        let route = network.route(client, to, self.now, random);
        let end = match &route {
            Route::Blocked { is_refused: true, .. } => PathEnd::Refused,
            Route::Blocked { is_refused: false, .. } => PathEnd::Dropped,
            Route::Direct(to) => {
                let node = network.node_by_ip(to.ip()).and_then(|name| self.nodes.find(name));
                let mapped = node.and_then(|node| self.behind_host_port(node, protocol, *to));
                self.path_end(protocol, sender, &entry, mapped.unwrap_or(*to), None)
            }
            Route::Chosen(choice) => {
                self.path_end(protocol, sender, &entry, choice.to, choice.masqueraded_by.as_deref())
            }
        };
        ConnectionPath { route: Some(route), routing_node: entry, end }
    }

    /// The node whose kube-proxy rules apply: the sender's own, except that node ports and external
    /// traffic are routed by the addressed node.
    fn routing_node(&self, sender: &Sender, to: SocketAddr) -> Option<Arc<str>> {
        if sender.ip == Some(VISITOR_IP) {
            return self.entry_node(to.ip()).or_else(|| self.node_for_visitors());
        }
        let Some(own) = &sender.node else { return self.entry_node(to.ip()) };
        let network = &self.networking.services;
        let table = network.table();
        match network.node_by_ip(to.ip()) {
            Some(addressed)
                if table.by_ip(to.ip()).is_none() && table.by_node_port(to.port()).is_some() =>
            {
                Some(Arc::clone(addressed))
            }
            _ => Some(Arc::clone(own)),
        }
    }

    /// With `hostNetwork`, `localhost` is the node: one of its `hostPort`s, or another Pod in its
    /// network.
    pub(crate) fn behind_loopback(
        &self,
        node: NodeIndex,
        protocol: &str,
        to: SocketAddr,
    ) -> SocketAddr {
        if !to.ip().is_loopback() {
            return to;
        }
        self.behind_host_port(node, protocol, to)
            .unwrap_or(SocketAddr::new(self.nodes[node].config.address, to.port()))
    }

    /// The Pod to which a node passes connections for a `hostPort`. Models the CNI plugin
    /// `portmap`.
    fn behind_host_port(
        &self,
        node: NodeIndex,
        protocol: &str,
        to: SocketAddr,
    ) -> Option<SocketAddr> {
        let mut sandboxes = self.nodes[node].machine.sandboxes().filter(|sandbox| sandbox.is_ready);
        sandboxes.find_map(|sandbox| {
            let mapping = sandbox.config.port_mappings.iter().find(|mapping| {
                mapping.protocol == protocol
                    && mapping.host_port == to.port()
                    && mapping.host_ip.is_none_or(|ip| ip == to.ip())
            })?;
            Some(SocketAddr::new(sandbox.config.ip?, mapping.container_port))
        })
    }

    /// The ingress controller that takes the connections to this port of a Pod.
    pub(crate) fn balancer_listening_on(
        &self,
        node_index: NodeIndex,
        sandbox: SandboxId,
        port: u16,
    ) -> Option<AddonIndex> {
        let (index, ..) = self.networking.addons.balancers().find(|(_, placement, balancer)| {
            placement.node == node_index
                && self.nodes.container(*placement).is_some_and(|container| container.sandbox == sandbox)
                // The health check has its own port and bypasses the routing rules.
                && balancer.listens(port)
                && self.nodes.is_running(*placement)
        })?;
        self.nodes[node_index].machine.listening_ports(sandbox).contains(&port).then_some(index)
    }

    /// The source address that a Pod sees after masquerading: the masquerading node's IP, or its
    /// bridge IP if the Pod is on that node.
    pub(crate) fn snat_address(&self, route: Option<&Route>, target: &str) -> Option<IpAddr> {
        let Some(Route::Chosen(choice)) = route else { return None };
        let masqueraded_by = choice.masqueraded_by.as_deref()?;
        match choice.to.ip() {
            IpAddr::V4(ip)
                if masqueraded_by == target
                    && self.networking.services.node_by_ip(choice.to.ip()).is_none() =>
            {
                let [first, second, third, _] = ip.octets();
                Some(Ipv4Addr::new(first, second, third, 1).into())
            }
            _ => self.address_of(masqueraded_by),
        }
    }

    /// The node at which external traffic enters: the one that owns the IP or announces it for a
    /// LoadBalancer Service.
    pub(crate) fn entry_node(&self, ip: IpAddr) -> Option<Arc<str>> {
        if let Some(node) = self.networking.services.node_by_ip(ip) {
            return Some(Arc::clone(node));
        }
        if let Some(control_plane) = self.control_plane.find_by_ip(self.behind_api_balancer(ip)) {
            return Some(Arc::clone(&self.control_plane[control_plane].name));
        }
        self.announcing_node(ip)
    }

    /// The node that announces a LoadBalancer IP: the first worker that is powered on, reachable
    /// and, with `externalTrafficPolicy: Local`, has a ready endpoint.
    fn announcing_node(&self, ip: IpAddr) -> Option<Arc<str>> {
        let name = self.networking.services.table().by_ip(ip)?;
        let version = self.networking.services.table().newest(name)?;
        let service = version.service.as_deref()?;
        let ingresses = service
            .status
            .iter()
            .filter_map(|status| status.load_balancer.as_ref()?.ingress.as_ref());
        let mut addresses = ingresses.flatten().filter_map(|ingress| ingress.ip.as_deref());
        if !addresses.any(|address| address.parse() == Ok(ip)) {
            return None;
        }

        let policy = service.spec.as_ref().and_then(|spec| spec.external_traffic_policy.as_deref());
        let has_workers = self.nodes.len() > self.control_plane.nodes.len();
        let announcer = self.nodes.iter().find(|node| {
            let name = &node.name;
            node.is_on
                && self.networking.fabric.can_reach("", name)
                && (!has_workers || self.control_plane.find(name).is_none())
                && (policy != Some("Local")
                    || version
                        .endpoints
                        .iter()
                        .any(|endpoint| endpoint.is_ready && *endpoint.node == **name))
        })?;
        Some(Arc::clone(&announcer.name))
    }

    fn path_end(
        &self,
        protocol: &'static str,
        sender: &Sender,
        entry: &Arc<str>,
        chosen: SocketAddr,
        masqueraded_by: Option<&str>,
    ) -> PathEnd {
        let control_plane = self.control_plane.find_by_ip(chosen.ip());
        let node = self.node_by_ip(chosen.ip());
        let target = match (control_plane, node) {
            (Some(control_plane), _) => Arc::clone(&self.control_plane[control_plane].name),
            (None, Some(node_index)) => Arc::clone(&self.nodes[node_index].name),
            (None, None) => return PathEnd::NoRoute(chosen.ip()),
        };

        // An egress policy acts at the sender, before any link can fail; an ingress policy only at
        // the destination.
        let denial = self.check_policies(protocol, sender, &target, chosen, masqueraded_by).err();
        if let Some(denial) = denial.as_ref().filter(|denial| denial.direction == Direction::Egress)
        {
            return PathEnd::Denied(denial.clone());
        }

        if let Some(end) = self
            .link_failure(entry, &target)
            .or_else(|| self.segment_failure(entry, &target, chosen.ip()))
        {
            return end;
        }

        match (denial, control_plane, node) {
            (Some(denial), ..) => PathEnd::Denied(denial),
            (None, Some(control_plane), _) if chosen.port() == API_PORT => {
                if self.control_plane[control_plane].is_server_running() {
                    PathEnd::ApiServer(control_plane)
                } else {
                    PathEnd::Refused
                }
            }
            (None, Some(control_plane), _)
                if chosen.port() == etcd::PORT
                    && self.control_plane[control_plane].is_etcd_running() =>
            {
                PathEnd::Etcd(control_plane)
            }
            (None, _, Some(node_index)) => PathEnd::Arrives(node_index, chosen),
            (None, _, None) => PathEnd::Refused,
        }
    }

    pub(crate) fn check_policies(
        &self,
        protocol: &'static str,
        sender: &Sender,
        target: &str,
        to: SocketAddr,
        masqueraded_by: Option<&str>,
    ) -> Result<(), Box<Denial>> {
        let (Some(policies), Some(from)) = (self.networking.fabric.policies(), sender.ip) else {
            return Ok(());
        };
        if !policies.has_any() {
            return Ok(());
        }

        // SNAT happens when the packet leaves the routing node; on that node, policies see the
        // original source.
        let snat_ip =
            masqueraded_by.filter(|node| *node != target).and_then(|node| self.address_of(node));

        let is_host =
            sender.node.as_deref().is_some_and(|node| self.address_of(node) == Some(from));
        let is_from_own_node = is_host && sender.node.as_deref() == Some(target);
        let flow =
            Flow { from, snat_source: snat_ip.unwrap_or(from), to, protocol, is_from_own_node };
        policies.verdict(&flow)
    }

    fn link_failure(&self, source: &Arc<str>, target: &Arc<str>) -> Option<PathEnd> {
        if source == target {
            return None;
        }
        if !self.networking.fabric.can_reach(source, target) {
            return Some(PathEnd::Partitioned(Arc::clone(source), Arc::clone(target)));
        }
        (!self.is_on(target)).then(|| PathEnd::PoweredOff(Arc::clone(target)))
    }

    /// Without encapsulation, Pods are reachable only within one network segment.
    fn segment_failure(&self, source: &Arc<str>, target: &Arc<str>, ip: IpAddr) -> Option<PathEnd> {
        let fabric = &self.networking.fabric;
        let is_separated = fabric.has_segments()
            && fabric.segment_of(source) != fabric.segment_of(target)
            && self.plugin_on(source).is_some_and(|plugin| plugin.model().needs_one_segment)
            && self.networking.services.node_by_ip(ip).is_none()
            && self.control_plane.find_by_ip(ip).is_none();
        is_separated.then(|| PathEnd::OtherSegment(Arc::clone(source), Arc::clone(target)))
    }

    /// The node that owns the IP or whose Pod CIDR contains it.
    fn node_by_ip(&self, ip: IpAddr) -> Option<NodeIndex> {
        let node = self
            .networking
            .services
            .node_by_ip(ip)
            .or_else(|| self.networking.services.node_by_pod_ip(ip))?;
        self.nodes.find(node)
    }

    /// The network plugin of a machine; `None` for a control plane node without a kubelet.
    pub(crate) fn plugin_on(&self, machine: &str) -> Option<Plugin> {
        self.nodes.find(machine).and_then(|_| self.networking.fabric.plugin(machine))
    }

    /// Whether a machine has power.
    pub(crate) fn is_on(&self, name: &str) -> bool {
        match self.control_plane.find(name) {
            Some(control_plane) => self.control_plane[control_plane].is_on,
            None => self.nodes.find(name).is_some_and(|node| self.nodes[node].is_on),
        }
    }
}
