//! kube-proxy's endpoint selection for one connection, with the rules that a node has programmed so
//! far.
//!
//! Models the rules of `pkg/proxy`: picks a ready endpoint or, if all are terminating, one that is
//! still serving; without either, the connection is rejected. Topology hints narrow the choice. A
//! traffic policy of `Local` allows only the routing node's endpoints; if all are on other nodes,
//! the packet is dropped silently.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_engine::{SimDuration, SimTime, Stream};
use podlab_model::core::{Service, ServicePort};
use podlab_model::metav1::IntOrString;

use super::conntrack::UDP_STREAM_TIMEOUT;
use super::mode::Mode;
use crate::endpoint::{Endpoint, Hints};
use crate::network::Network;
use crate::service_table::{ServiceName, Version, load_balancer_ips};
use crate::verdict::in_range;

/// Source: kubeadm's default `networking.serviceSubnet`.
pub const SERVICE_RANGE: &str = "10.96.0.0/12";
/// The default session affinity timeout. Source: `DefaultClientIPServiceAffinitySeconds`.
const AFFINITY_SECONDS: i32 = 10_800;

/// Where a connection goes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// Not a Service address: the destination is unchanged.
    Direct(SocketAddr),
    /// To an endpoint of a Service.
    Chosen(Box<Choice>),
    Blocked {
        /// The Service that owns the address, if the node has rules for it.
        service: Option<ServiceName>,
        reason: BlockReason,
        /// True for `REJECT`, false for `DROP`.
        is_refused: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockReason {
    NoEndpoints,
    /// The traffic policy is `Local` and all endpoints are on other nodes.
    NoLocalEndpoints,
    NoSuchPort,
    /// The source is not in `loadBalancerSourceRanges`.
    NotAllowed,
    /// An address of the range of Services, for which the node has no rule.
    NoRule,
}

/// An endpoint, and how it was chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The destination before DNAT.
    pub original_destination: SocketAddr,
    /// The address of a Pod or a machine.
    pub to: SocketAddr,
    /// The Service whose rule was used.
    pub service: ServiceName,
    /// `TCP` or `UDP`.
    pub protocol: &'static str,
    /// The name of its port; empty when it has none.
    pub port: Arc<str>,
    /// The Pod behind the endpoint.
    pub pod: Arc<str>,
    /// The node whose rules decided.
    pub node: Arc<str>,
    pub candidate_count: usize,
    pub pick: Pick,
    /// Whether the Service has session affinity.
    pub is_sticky: bool,
    pub is_node_port: bool,
    /// Whether the destination was something other than the cluster IP.
    pub is_external: bool,
    /// Whether only endpoints of the node could be chosen.
    pub is_local: bool,
    /// The node that applies SNAT, so that replies return through it.
    pub masqueraded_by: Option<Arc<str>>,
}

/// How one of several endpoints is picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pick {
    Random,
    RoundRobin,
    /// The client's previous endpoint.
    SessionAffinity,
    /// The socket's previous endpoint: conntrack treats datagrams from one port as a connection.
    UdpFlow,
}

/// The source of a connection, as seen by the first node that handles it.
#[derive(Clone, Copy, Debug)]
pub struct ConnectionSource<'a> {
    /// The sender's node, or the entry node for external traffic.
    pub node: &'a Arc<str>,
    pub from: Option<IpAddr>,
    /// The source port, if it is fixed.
    pub port: Option<u16>,
    /// Whether it comes from outside the cluster.
    pub is_outside: bool,
    /// `TCP` or `UDP`.
    pub protocol: &'static str,
}

type EndpointWithPort<'a> = (&'a Endpoint, u16);

impl Network {
    /// Where a connection to `to` goes.
    #[must_use]
    pub fn route(
        &self,
        source: ConnectionSource<'_>,
        to: SocketAddr,
        now: SimTime,
        random: &mut Stream,
    ) -> Route {
        let by_address = self.table().by_ip(to.ip());
        // A node port rule matches only the node's own address, so the addressed node does the
        // routing.
        let addressed_node = if by_address.is_none() { self.node_by_ip(to.ip()) } else { None };
        let by_node_port = addressed_node.and_then(|_| self.table().by_node_port(to.port()));
        let Some(name) = by_address.or(by_node_port) else { return self.without_service(to) };

        // The node may not have programmed the newest version of the Service yet.
        let routing_node = addressed_node.unwrap_or(source.node);
        let known = self.programmed(name, routing_node, now);
        let Some((version, service)) =
            known.and_then(|version| Some((version, version.service.as_deref()?)))
        else {
            return self.without_service(to);
        };

        let blocked =
            |reason, is_refused| Route::Blocked { service: Some(name.clone()), reason, is_refused };
        let mode = self.proxy().mode;
        let Some(port) = port_of(service, to.port(), source.protocol, by_address.is_none()) else {
            // In iptables mode no rule rejects the packet, so it leaves the node and is lost. But
            // one for a node port has arrived, and the node refuses it as on any closed port.
            let is_refused = mode != Mode::Iptables || addressed_node.is_some();
            return blocked(BlockReason::NoSuchPort, is_refused);
        };

        let frontend = Frontend {
            is_external: addressed_node.is_some() || !is_cluster_ip(service, to.ip()),
            // iptables and nftables treat the node's own traffic as internal; IPVS does not.
            is_from_routing_node: !source.is_outside
                && source.node == routing_node
                && mode != Mode::Ipvs,
        };

        let all = usable_endpoints(version, port);
        if all.is_empty() {
            return blocked(BlockReason::NoEndpoints, true);
        }
        if source.is_outside
            && is_load_balancer_ip(service, to.ip())
            && !is_source_allowed(service, source.from)
        {
            return blocked(BlockReason::NotAllowed, false);
        }

        let is_local = frontend.is_local_only(service);
        let candidates = self.candidates(all, routing_node, is_local);
        let udp_port = source.port.filter(|_| source.protocol == "UDP");
        let from = Client { node: routing_node, ip: source.from, udp_port, now };
        let Some(((endpoint, number), pick)) =
            self.pick(name, service, port, &candidates, from, random)
        else {
            return blocked(BlockReason::NoLocalEndpoints, mode == Mode::Ipvs);
        };

        // A Pod that gets itself as the endpoint must not see its own address as the source.
        let is_hairpin = source.from == Some(endpoint.ip);
        Route::Chosen(Box::new(Choice {
            original_destination: to,
            to: SocketAddr::new(endpoint.ip, number),
            service: name.clone(),
            protocol: source.protocol,
            port: port.name.as_deref().unwrap_or_default().into(),
            pod: Arc::clone(&endpoint.pod),
            node: Arc::clone(routing_node),
            candidate_count: candidates.len(),
            pick,
            is_sticky: affinity_timeout(service).is_some(),
            is_node_port: addressed_node.is_some(),
            is_external: frontend.is_external,
            is_local,
            masqueraded_by: (is_hairpin || frontend.masquerades(service))
                .then(|| Arc::clone(routing_node)),
        }))
    }

    /// Every choice that the same rule could have made for the same client.
    #[must_use]
    pub fn alternatives(&self, choice: &Choice, now: SimTime) -> Vec<Choice> {
        let version = self.programmed(&choice.service, &choice.node, now);
        let spec = version.and_then(|version| version.service.as_ref()?.spec.as_ref());
        let mut ports = spec.into_iter().flat_map(|spec| spec.ports.iter().flatten());
        let port = ports.find(|port| *port.name.as_deref().unwrap_or_default() == *choice.port);
        let (Some(version), Some(port), Pick::Random | Pick::RoundRobin) =
            (version, port, choice.pick)
        else {
            return vec![choice.clone()];
        };

        let all = self.candidates(usable_endpoints(version, port), &choice.node, choice.is_local);
        let choices = all.into_iter().map(|(endpoint, number)| Choice {
            to: SocketAddr::new(endpoint.ip, number),
            pod: Arc::clone(&endpoint.pod),
            // Inside the cluster only a hairpin is masqueraded, and no policy applies to that.
            masqueraded_by: choice.masqueraded_by.clone().filter(|_| choice.is_external),
            ..choice.clone()
        });
        choices.collect()
    }

    /// The route of a packet that matches no rule.
    fn without_service(&self, to: SocketAddr) -> Route {
        if self.node_by_ip(to.ip()).is_none() && in_range(SERVICE_RANGE, to.ip()) {
            return Route::Blocked {
                service: None,
                reason: BlockReason::NoRule,
                is_refused: false,
            };
        }
        Route::Direct(to)
    }

    /// The endpoints of which one is picked. Source: `pkg/proxy/topology.go`,
    /// `CategorizeEndpoints`.
    pub(super) fn candidates<'a>(
        &self,
        mut all: Vec<EndpointWithPort<'a>>,
        node: &str,
        is_local: bool,
    ) -> Vec<EndpointWithPort<'a>> {
        if is_local {
            all.retain(|(endpoint, _)| *endpoint.node == *node);
        }

        // Terminating endpoints that still serve are the last resort.
        if !all.iter().any(|(endpoint, _)| endpoint.is_ready) {
            return all;
        }
        all.retain(|(endpoint, _)| endpoint.is_ready);
        if is_local { all } else { self.filter_by_hints(all, node) }
    }

    /// If every endpoint has hints, prefers those for this node, then those for its zone. Falls
    /// back to all.
    fn filter_by_hints<'a>(
        &self,
        ready: Vec<EndpointWithPort<'a>>,
        node: &str,
    ) -> Vec<EndpointWithPort<'a>> {
        if ready.iter().any(|(endpoint, _)| endpoint.hints.is_none()) {
            return ready;
        }

        let zone = self.zone_of(node);
        let same_node = hinted(&ready, |hints| hints.is_for_node(node));
        let same_zone = hinted(&ready, |hints| zone.is_some_and(|zone| hints.is_for_zone(zone)));
        [same_node, same_zone].into_iter().find(|near| !near.is_empty()).unwrap_or(ready)
    }

    fn pick<'a>(
        &self,
        name: &ServiceName,
        service: &Service,
        port: &ServicePort,
        candidates: &[EndpointWithPort<'a>],
        from: Client<'_>,
        random: &mut Stream,
    ) -> Option<(EndpointWithPort<'a>, Pick)> {
        // kube-proxy clears the UDP conntrack entries of removed endpoints; while it is down, they
        // remain.
        let timeout = if from.udp_port.is_some() {
            Some(UDP_STREAM_TIMEOUT)
        } else {
            affinity_timeout(service)
        };
        let previous = timeout.zip(from.ip).and_then(|(timeout, ip)| {
            self.affinity().last_endpoint(from.node, name, (ip, from.udp_port), timeout, from.now)
        });

        let sticky = previous.and_then(|previous| {
            candidates
                .iter()
                .find(|(endpoint, number)| previous == SocketAddr::new(endpoint.ip, *number))
        });
        if let Some(sticky) = sticky {
            let pick = if from.udp_port.is_some() { Pick::UdpFlow } else { Pick::SessionAffinity };
            return Some((*sticky, pick));
        }

        if candidates.is_empty() {
            return None;
        }

        // IPVS takes the endpoints in turn; iptables and nftables pick one at random.
        if self.proxy().mode == Mode::Ipvs {
            let port = port.name.as_deref().unwrap_or_default().into();
            let turn = self.affinity().round_robin_index(from.node, name, &port);
            return Some((candidates[turn % candidates.len()], Pick::RoundRobin));
        }
        let index = usize::try_from(random.below(candidates.len() as u64)).expect("below a length");
        Some((candidates[index], Pick::Random))
    }
}

/// The client as seen by the routing node.
#[derive(Clone, Copy)]
struct Client<'a> {
    node: &'a Arc<str>,
    ip: Option<IpAddr>,
    /// The fixed source port of a UDP socket.
    udp_port: Option<u16>,
    now: SimTime,
}

/// How a connection addresses a Service.
#[derive(Clone, Copy)]
struct Frontend {
    /// By node port, external IP or load balancer IP.
    is_external: bool,
    /// kube-proxy treats such traffic as internal, so `externalTrafficPolicy` does not apply.
    is_from_routing_node: bool,
}

impl Frontend {
    /// Whether only endpoints of the deciding node may be used.
    fn is_local_only(self, service: &Service) -> bool {
        let Some(spec) = &service.spec else { return false };
        let policy = match self {
            Self { is_external: false, .. } => &spec.internal_traffic_policy,
            Self { is_from_routing_node: false, .. } => &spec.external_traffic_policy,
            Self { is_from_routing_node: true, .. } => return false,
        };
        policy.as_deref() == Some("Local")
    }

    /// Whether SNAT applies: external traffic with the policy `Cluster`.
    /// Source: `pkg/proxy/iptables/proxier.go`, "masquerade traffic for … external destinations".
    fn masquerades(self, service: &Service) -> bool {
        let policy = service.spec.as_ref().and_then(|spec| spec.external_traffic_policy.as_deref());
        self.is_external && policy != Some("Local")
    }
}

fn hinted<'a>(
    endpoints: &[EndpointWithPort<'a>],
    is_near: impl Fn(&Hints) -> bool,
) -> Vec<EndpointWithPort<'a>> {
    endpoints
        .iter()
        .filter(|(endpoint, _)| endpoint.hints.as_deref().is_some_and(&is_near))
        .copied()
        .collect()
}

fn is_cluster_ip(service: &Service, ip: IpAddr) -> bool {
    service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_ref()?.parse().ok()) == Some(ip)
}

fn is_load_balancer_ip(service: &Service, ip: IpAddr) -> bool {
    load_balancer_ips(service).any(|known| known.parse() == Ok(ip))
}

/// `spec.loadBalancerSourceRanges`.
fn is_source_allowed(service: &Service, from: Option<IpAddr>) -> bool {
    let ranges = service
        .spec
        .as_ref()
        .and_then(|spec| spec.load_balancer_source_ranges.as_deref())
        .unwrap_or_default();
    ranges.is_empty() || from.is_some_and(|ip| ranges.iter().any(|range| in_range(range, ip)))
}

/// `None` without `sessionAffinity: ClientIP`.
pub(super) fn affinity_timeout(service: &Service) -> Option<SimDuration> {
    let spec = service
        .spec
        .as_ref()
        .filter(|spec| spec.session_affinity.as_deref() == Some("ClientIP"))?;
    let configured = spec
        .session_affinity_config
        .as_ref()
        .and_then(|config| config.client_ip.as_ref()?.timeout_seconds);
    Some(SimDuration::from_secs(
        u64::try_from(configured.unwrap_or(AFFINITY_SECONDS))
            .expect("validation rejects negative timeouts"),
    ))
}

fn port_of<'a>(
    service: &'a Service,
    number: u16,
    protocol: &str,
    by_node_port: bool,
) -> Option<&'a ServicePort> {
    let ports = service.spec.as_ref()?.ports.as_deref()?;
    let number = i32::from(number);
    ports.iter().find(|port| {
        let own = if by_node_port { port.node_port } else { Some(port.port) };
        own == Some(number) && port.protocol.as_deref().unwrap_or("TCP") == protocol
    })
}

/// The endpoints that are ready, or terminating but still serving, each with its target port.
pub(super) fn usable_endpoints<'a>(
    version: &'a Version,
    port: &ServicePort,
) -> Vec<EndpointWithPort<'a>> {
    let name = port.name.as_deref().unwrap_or_default();
    let mut usable = Vec::new();
    for endpoint in version.endpoints.iter() {
        let serves = endpoint.is_ready || (endpoint.is_serving && endpoint.is_terminating);
        if serves
            && !endpoint.is_headless
            && let Some(number) = target_port(endpoint, port, name)
        {
            usable.push((endpoint, number));
        }
    }
    usable
}

fn target_port(endpoint: &Endpoint, port: &ServicePort, name: &str) -> Option<u16> {
    if let Some(number) = endpoint.ports.get(name) {
        return Some(*number);
    }
    // A slice without ports belongs to a Service without them; a numeric target needs no slice.
    match (&port.target_port, endpoint.ports.is_empty()) {
        (Some(IntOrString::Int(number)), true) => u16::try_from(*number).ok(),
        _ => None,
    }
}
