//! Why a connection does not reach a process: a Service's rule, a policy, a link or the socket.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_cluster::index::NodeIndex;
use podlab_cluster::trace::PathEnd;
use podlab_cluster::{Cluster, ComponentName};
use podlab_model::core::{Service, ServicePort};
use podlab_model::discovery::EndpointSlice;
use podlab_model::metav1::IntOrString;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_network::{BlockReason, Denial, Direction, Route};

use super::denial::{self, Packet, Party};
use super::objects::{
    gets_requests, namespace_flag, port_text, ports_of, protocol_of, sandbox_key, selected_pods,
};
use super::walk::{Arrival, Failure, Symptom, Walk, Walked, Way, service_of};
use super::{freshness, link, service, socket, target_port};
use crate::diagnosis::lookup::{in_namespace, pods_behind, read};
use crate::diagnosis::message::findings;
use crate::diagnosis::pod::or_at_setting;
use crate::diagnosis::verdict::Verdict;
use crate::diagnosis::{Field, Health, Remedy, Subject};

findings! {
    enum Finding {
        "path-conntrack-full" => ConntrackFull { node: Arc<str>, entries: u32 },
        "path-keep-connections" => KeepConnections {},
        "path-no-port" => NoPort { service: ObjectKey, protocol: &'static str, port: u16, ports: Vec<String> },
        "path-is-target-port" => IsTargetPort { port: u16, own: i32 },
        "path-is-node-port" => IsNodePort { port: u16, own: i32 },
        "path-ask-port" => AskPort { port: i32 },
        "path-change-port" => ChangePort { port: u16 },
        "path-change-protocol" => ChangeProtocol { protocol: &'static str },
        "path-no-endpoints" => NoEndpoints { service: ObjectKey },
        "path-local-policy" => LocalPolicy { service: ObjectKey, field: &'static str, node: Arc<str> },
        "path-cluster-policy" => ClusterPolicy { field: &'static str },
        "path-source-ranges" => SourceRanges { service: ObjectKey, address: String, ranges: Vec<String> },
        "path-add-range" => AddRange { range: String },
        "path-no-service" => NoService { address: String },
        "path-no-route" => NoRoute { address: String },
        "path-private" => Private { address: String, owner: &'static str },
        "path-forward" => Forward { target: String, port: u16 },
        "path-unannounced" => Unannounced { service: ObjectKey, address: String },
        "path-no-pod" => NoPod { address: String, node: Arc<str> },
        "path-machine-port" => MachinePort { machine: Arc<str>, port: u16 },
        "path-node-ports" => NodePorts { ports: Vec<String> },
        "path-api-down" => ApiDown { address: String },
        "path-loopback" => Loopback { port: u16 },
        "path-masqueraded" => Masqueraded { node: Arc<str> },
        "path-policy-changing" => PolicyChanging {},
    }
}

/// Source: kube-apiserver's default `--secure-port`.
const API_PORT: u16 = 6_443;

pub(super) fn is_open(walk: &Walk<'_>, way: &Way) -> bool {
    let is_taken = match &way.path.end {
        PathEnd::ApiServer(_) | PathEnd::Etcd(_) => true,
        PathEnd::Arrives(node, to) => {
            let sandbox = walk.cluster.sandbox_at(*node, *to);
            sandbox.is_some_and(|it| it.is_ready && it.listens_externally(to.port()))
                && link::impaired_machine(walk, way).is_none()
        }
        _ => false,
    };
    is_taken && !is_conntrack_full(walk.cluster, &way.path.routing_node)
}

/// The count falls with every entry that expires, so one recent drop makes a table full.
fn is_conntrack_full(cluster: &Cluster, node: &str) -> bool {
    let table = &cluster.network().conntrack;
    let has_just_dropped = table.full_at(node).any(|at| cluster.now().since(at).as_secs() < 5);
    has_just_dropped || table.count(node, cluster.now()) >= table.max()
}

pub(super) fn conntrack_failure(cluster: &Cluster, node: &Arc<str>) -> Option<Box<Failure>> {
    let finding = Finding::ConntrackFull {
        node: Arc::clone(node),
        entries: cluster.network().conntrack.max(),
    };
    let verdict = Verdict::unwell(finding).remedy(Remedy::advice(Finding::KeepConnections {}));
    is_conntrack_full(cluster, node)
        .then(|| Failure::at(Symptom::Flaky, Subject::Machine(Arc::clone(node)), verdict))
}

/// For a way that is not open.
pub(super) fn explain(walk: &Walk<'_>, protocol: &'static str, way: &Way) -> Box<Failure> {
    let cluster = walk.cluster;
    let Way { to, path } = way;
    if let Some(failure) = conntrack_failure(cluster, &path.routing_node) {
        return failure;
    }

    let failure = match (&path.route, &path.end) {
        (_, PathEnd::PoweredOff(machine)) => return link::powered_off(machine),
        (_, PathEnd::Partitioned(from, target)) => return link::partitioned(cluster, from, target),
        (_, PathEnd::OtherSegment(from, target)) => {
            return link::other_segment(cluster, from, target);
        }
        (_, PathEnd::Denied(denial)) => return denied(walk, protocol, way, denial),
        (_, PathEnd::Private(_)) => return private(cluster, *to),
        (Some(Route::Blocked { reason, .. }), _) => blocked(walk, protocol, way, *reason),
        (_, PathEnd::Arrives(node, address)) => at_machine(walk, way, *node, *address),
        (_, PathEnd::NoRoute(ip)) => Failure::new(
            Symptom::NoRoute,
            Verdict::unwell(Finding::NoRoute { address: ip.to_string() }),
        ),
        _ => at_control_plane(way),
    };

    // A rule that leads astray may be one that should have been replaced.
    let by_address = cluster.network().table().by_ip(to.ip());
    let by_address =
        by_address.map(|(namespace, name)| ObjectKey::new(Kind::Service, &**namespace, &**name));
    let Some(key) = service_of(path).or(by_address) else { return failure };
    let stale = freshness::stale_proxy(cluster, &key, Some(&path.routing_node))
        .or_else(|| freshness::proxy_behind(cluster, &key, &path.routing_node));
    match stale {
        Some(verdict) if has_backends(cluster, &key) => Failure::at(failure.symptom, key, verdict),
        _ => failure,
    }
}

fn has_backends(cluster: &Cluster, key: &ObjectKey) -> bool {
    service::endpoints_of(cluster, key).iter().any(|endpoint| endpoint.is_ready)
}

pub(super) fn to_loopback(walk: &Walk<'_>, port: u16) -> Walked {
    let has_listener = match (walk.client.sandbox(), walk.client.node()) {
        (Some(sandbox), _) => sandbox.listeners.contains_key(&port),
        (None, node) => {
            let node = node.and_then(|name| walk.cluster.node(name));
            let machine = node.map_or(walk.cluster.workstation().machine(), |node| &node.machine);
            let mut own = machine.sandboxes().filter(|it| it.config.host_network || it.is_login());
            own.any(|sandbox| sandbox.listeners.contains_key(&port))
        }
    };

    if has_listener {
        return Ok(Arrival { backends: vec![format!("127.0.0.1:{port}")], ..Arrival::default() });
    }
    Err(Failure::new(Symptom::Refused, Verdict::unwell(Finding::Loopback { port })))
}

/// Where the packet goes once the Service's rule has been applied.
fn destination(way: &Way) -> SocketAddr {
    match &way.path.route {
        Some(Route::Chosen(choice)) => choice.to,
        _ => way.to,
    }
}

fn denied(walk: &Walk<'_>, protocol: &'static str, way: &Way, denial: &Denial) -> Box<Failure> {
    let cluster = walk.cluster;
    let to = destination(way);
    // A policy that closes a port on which nothing listens is not what is wrong.
    let receivers = pods_behind(cluster, to.ip());
    if let Some((key, verdict)) =
        receivers.iter().find_map(|it| target_port::missed_by_service(cluster, it))
    {
        return Failure::at(Symptom::Timeout, key, verdict);
    }

    let (service_port, masquerader) = match &way.path.route {
        Some(Route::Chosen(choice)) => (Some(way.to.port()), choice.masqueraded_by.as_ref()),
        _ => (None, None),
    };

    // A packet that has left the node which masquerades it has that node's address.
    let is_forwarded = masquerader != cluster.network().node_by_pod_ip(to.ip());
    let node = masquerader.filter(|_| is_forwarded).and_then(|name| cluster.node(name));
    let source = node.map(|node| node.config.address).or(walk.client.ip());
    let other =
        if denial.direction == Direction::Egress { to.ip() } else { source.unwrap_or(to.ip()) };

    let packet = Packet { protocol, port: to.port(), service_port };
    let mut failure = denial_failure(cluster, denial, &Party::at(cluster, other), &packet);
    let is_heard =
        receivers.iter().all(|it| target_port::open_ports(cluster, it).contains(&to.port()));
    if service_port.is_none() && !is_heard {
        failure.verdict = with_dialled_port(walk, to.port(), failure.verdict);
    }
    if let Some(node) = node.filter(|_| denial.direction == Direction::Ingress) {
        failure.verdict.notes.push(Finding::Masqueraded { node: Arc::clone(&node.name) }.into());
    }
    failure
}

pub(super) fn denial_failure(
    cluster: &Cluster,
    denial: &Denial,
    party: &Party,
    packet: &Packet<'_>,
) -> Box<Failure> {
    match denial::explain(cluster, denial, party, packet) {
        Some((policy, verdict)) => Failure::at(Symptom::Timeout, policy, verdict),
        None => Failure::new(Symptom::Timeout, Verdict::progressing(Finding::PolicyChanging {})),
    }
}

/// An address that nobody outside the cluster has a route to.
fn private(cluster: &Cluster, to: SocketAddr) -> Box<Failure> {
    let network = cluster.network();
    let address = to.ip().to_string();
    let Some((namespace, name)) = network.table().by_ip(to.ip()) else {
        let owner = if network.node_by_pod_ip(to.ip()).is_some() { "pod" } else { "nobody" };
        return Failure::new(
            Symptom::Timeout,
            Verdict::unwell(Finding::Private { address, owner }),
        );
    };

    let key = ObjectKey::new(Kind::Service, &**namespace, &**name);
    let found = read::<Service>(cluster, namespace, name);
    let cluster_ip = found.and_then(|service| service.spec.as_ref()?.cluster_ip.clone());
    if cluster_ip.as_ref() != Some(&address) {
        let verdict = Verdict::unwell(Finding::Unannounced { service: key.clone(), address });
        return Failure::new(Symptom::Timeout, verdict.because_of(key));
    }

    let target = format!("{key}{}", namespace_flag(namespace));
    let advice = Remedy::advice(Finding::Forward { target, port: to.port() });
    let verdict = Verdict::unwell(Finding::Private { address, owner: "service" }).remedy(advice);
    Failure::at(Symptom::Timeout, key, verdict)
}

fn blocked(
    walk: &Walk<'_>,
    protocol: &'static str,
    way: &Way,
    reason: BlockReason,
) -> Box<Failure> {
    let cluster = walk.cluster;
    let symptom =
        if matches!(way.path.end, PathEnd::Refused) { Symptom::Refused } else { Symptom::Timeout };
    let key = service_of(&way.path);
    let found = key.as_ref().and_then(|key| read::<Service>(cluster, &key.namespace, &key.name));
    let (Some(key), Some(service)) = (key, found) else {
        let verdict = Verdict::unwell(Finding::NoService { address: way.to.ip().to_string() });
        return Failure::new(symptom, verdict);
    };

    let verdict = match reason {
        BlockReason::NoSuchPort => {
            let port = way.to.port();
            with_dialled_port(walk, port, no_such_port(cluster, &key, &service, (protocol, port)))
        }
        BlockReason::NotAllowed => not_allowed(cluster, &key, &service, walk.client.ip()),
        BlockReason::NoLocalEndpoints => local_policy(cluster, &key, &service, way),
        BlockReason::NoEndpoints | BlockReason::NoRule => behind(cluster, &service, way)
            .unwrap_or_else(|| Verdict::unwell(Finding::NoEndpoints { service: key.clone() })),
    };
    Failure::at(symptom, key, verdict)
}

/// Names the setting from which the client has the port, which may be what is wrong.
fn with_dialled_port(walk: &Walk<'_>, port: u16, verdict: Verdict) -> Verdict {
    match walk.client.sandbox() {
        Some(client) => {
            or_at_setting(walk.cluster, &sandbox_key(client), &port.to_string(), verdict)
        }
        None => verdict,
    }
}

/// What is wrong behind the port of a Service that a request has used.
fn behind(cluster: &Cluster, service: &Service, way: &Way) -> Option<Verdict> {
    let dialled = i32::from(way.to.port());
    let port =
        ports_of(service).iter().find(|it| it.port == dialled || it.node_port == Some(dialled));
    let mut ready = selected_pods(cluster, service);
    ready.retain(|pod| gets_requests(service, pod));

    target_port::problem(cluster, service, &ready, port.map(|port| port.port)).or_else(|| {
        Some(service::examine_backends(cluster, service)).filter(|it| it.health != Health::Healthy)
    })
}

fn no_such_port(
    cluster: &Cluster,
    key: &ObjectKey,
    service: &Service,
    (protocol, port): (&'static str, u16),
) -> Verdict {
    let ports = ports_of(service);
    let number = i32::from(port);
    let texts = ports.iter().map(port_text).collect();
    let verdict =
        Verdict::unwell(Finding::NoPort { service: key.clone(), protocol, port, ports: texts });

    if let Some(index) =
        ports.iter().position(|it| it.port == number && protocol_of(it) != protocol)
    {
        let field = Field::new(key, format!("/spec/ports/{index}/protocol"));
        let remedy =
            Remedy::set(Finding::ChangeProtocol { protocol }, cluster, &field, protocol.into());
        return verdict.at_field(field).remedy(remedy);
    }

    let by_target = ports.iter().position(|it| it.target_port == Some(IntOrString::Int(number)));
    let by_node_port = ports.iter().position(|it| it.node_port == Some(number));
    let index = by_target.or(by_node_port).unwrap_or_default();
    let Some(ServicePort { port: own, .. }) = ports.get(index) else { return verdict };

    // Either side may be the one that is wrong.
    let field = Field::new(key, format!("/spec/ports/{index}/port"));
    let verdict = verdict
        .note_if(by_target.map(|_| Finding::IsTargetPort { port, own: *own }))
        .note_if(by_node_port.map(|_| Finding::IsNodePort { port, own: *own }))
        .remedy(Remedy::advice(Finding::AskPort { port: *own }));
    if by_node_port.is_some() || ports.len() > 1 {
        return verdict;
    }
    verdict
        .remedy(Remedy::set(Finding::ChangePort { port }, cluster, &field, port.into()))
        .at_field(field)
}

fn not_allowed(
    cluster: &Cluster,
    key: &ObjectKey,
    service: &Service,
    ip: Option<IpAddr>,
) -> Verdict {
    let ranges = service.spec.as_ref().and_then(|spec| spec.load_balancer_source_ranges.clone());
    let address = ip.map(|ip| ip.to_string()).unwrap_or_default();
    let range = format!("{address}/32");

    let field = Field::new(key, "/spec/loadBalancerSourceRanges");
    let advice = Finding::AddRange { range: range.clone() };
    let remedy = Remedy::set(advice, cluster, &field.child("-"), range.into());
    let finding =
        Finding::SourceRanges { service: key.clone(), address, ranges: ranges.unwrap_or_default() };
    Verdict::unwell(finding).at_field(field).remedy(remedy)
}

fn local_policy(cluster: &Cluster, key: &ObjectKey, service: &Service, way: &Way) -> Verdict {
    let cluster_ip = service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_ref());
    let is_internal = cluster_ip == Some(&way.to.ip().to_string());
    let name = if is_internal { "internalTrafficPolicy" } else { "externalTrafficPolicy" };

    let field = Field::new(key, "/spec").child(name);
    let remedy =
        Remedy::set(Finding::ClusterPolicy { field: name }, cluster, &field, "Cluster".into());
    let node = Arc::clone(&way.path.routing_node);
    Verdict::unwell(Finding::LocalPolicy { service: key.clone(), field: name, node })
        .at_field(field)
        .remedy(remedy)
}

fn at_machine(walk: &Walk<'_>, way: &Way, node: NodeIndex, to: SocketAddr) -> Box<Failure> {
    let cluster = walk.cluster;
    let machine = Arc::clone(&cluster.node_at(node).name);
    let sandbox = cluster.sandbox_at(node, to).filter(|sandbox| sandbox.is_ready);
    if sandbox.is_some_and(|sandbox| sandbox.listens_externally(to.port()))
        && let Some(impaired) = link::impaired_machine(walk, way)
    {
        return link::impaired(cluster, impaired);
    }

    let is_node_address = cluster.network().node_by_ip(to.ip()).is_some();
    let symptom =
        if sandbox.is_some() || is_node_address { Symptom::Refused } else { Symptom::NoRoute };
    if let Some(key) = service_of(&way.path)
        && let Some(service) = read::<Service>(cluster, &key.namespace, &key.name)
        && let Some(verdict) = behind(cluster, &service, way)
    {
        return Failure::at(symptom, key, verdict);
    }

    match sandbox {
        _ if is_node_address => closed_on_machine(cluster, machine, to.port()),
        Some(sandbox) => {
            let verdict =
                with_dialled_port(walk, to.port(), socket::closed(cluster, sandbox, to.port()));
            Failure::at(symptom, sandbox_key(sandbox), verdict)
        }
        None => {
            let verdict =
                Verdict::unwell(Finding::NoPod { address: to.ip().to_string(), node: machine });
            Failure::new(symptom, with_former_pod(cluster, verdict, way))
        }
    }
}

/// Hands over to the Pod that the endpoint still names.
fn with_former_pod(cluster: &Cluster, verdict: Verdict, way: &Way) -> Verdict {
    let Some(Route::Chosen(choice)) = &way.path.route else { return verdict };
    if choice.pod.is_empty() {
        let (namespace, name) = &choice.service;
        let field = written_address(cluster, namespace, name, &choice.to.ip().to_string());
        return field.into_iter().fold(verdict, Verdict::at_field);
    }
    verdict.because_of(ObjectKey::new(Kind::Pod, &*choice.service.0, &*choice.pod))
}

/// Where somebody has written an address of a Service by hand.
fn written_address(cluster: &Cluster, namespace: &str, name: &str, ip: &str) -> Option<Field> {
    // The slices of an Endpoints object only mirror it.
    let key = ObjectKey::new(Kind::Endpoints, namespace, name);
    if cluster.object(&key).is_some() {
        return Some(Field::new(&key, "/subsets"));
    }

    in_namespace::<EndpointSlice>(cluster, namespace).iter().find_map(|slice| {
        let mut endpoints = slice.endpoints.iter().flatten();
        let index = endpoints.position(|it| it.addresses.iter().any(|own| own == ip))?;
        let key = ObjectKey::new(Kind::EndpointSlice, namespace, slice.metadata.name());
        Some(Field::new(&key, format!("/endpoints/{index}/addresses")))
    })
}

fn closed_on_machine(cluster: &Cluster, machine: Arc<str>, port: u16) -> Box<Failure> {
    let mut ports = Vec::new();
    for service in cluster.all::<Service>() {
        let name = super::objects::service_key(&service).name;
        ports.extend(
            ports_of(&service).iter().filter_map(|it| Some(format!("{} ({name})", it.node_port?))),
        );
    }

    let subject = Subject::Machine(Arc::clone(&machine));
    let verdict = Verdict::unwell(Finding::MachinePort { machine: Arc::clone(&machine), port });
    // The node port exists, and this node has no rule for it.
    if let Some((namespace, name)) = cluster.network().table().by_node_port(port) {
        let key = ObjectKey::new(Kind::Service, &**namespace, &**name);
        let stale = freshness::stale_proxy(cluster, &key, Some(&machine))
            .or_else(|| freshness::proxy_behind(cluster, &key, &machine));
        return Failure::at(Symptom::Refused, key, stale.unwrap_or(verdict));
    }
    Failure::at(
        Symptom::Refused,
        subject,
        verdict.note_if((!ports.is_empty()).then_some(Finding::NodePorts { ports })),
    )
}

/// The connection is refused by a control-plane machine, or by the balancer in front of them.
fn at_control_plane(way: &Way) -> Box<Failure> {
    let to = destination(way);
    if to.port() != API_PORT {
        let finding = Finding::MachinePort { machine: to.ip().to_string().into(), port: to.port() };
        return Failure::new(Symptom::Refused, Verdict::unwell(finding));
    }

    let server = Subject::Component { component: ComponentName::KubeApiserver, node: None };
    let verdict = Verdict::unwell(Finding::ApiDown { address: to.to_string() });
    Failure::new(Symptom::Refused, verdict.because_of(server))
}
