//! Runs the network add-ons (MetalLB's controller, ingress controllers, DNS servers) for as long as
//! their containers run.

use podlab_client::Component;
use podlab_engine::{SimTime, SortedMap};
use podlab_machine::cri::HttpRequest;
use podlab_network::RoutingDecision;
use podlab_network::{HaProxy, HttpBalancer, IngressNginx, MetalLb, Traefik};

use crate::index::{AddonIndex, IndexVec};
use crate::networking::dns::NameServer;
use crate::nodes::machines::Machines;
use crate::nodes::{Nodes, Placement};

/// Component names in the image catalogue. Those of DNS servers are in `dns::COMPONENTS`.
pub(crate) const COMPONENTS: [&str; 4] =
    ["metallb-controller", "ingress-nginx", "haproxy-ingress", "traefik"];

/// An add-on process, running or exited.
#[derive(Clone, Debug)]
struct NetworkAddon {
    placement: Placement,
    program: Program,
    /// Requests routed so far; drives round robin.
    /// By upstream. With one count for all, two clients that take turns would each stay with one endpoint.
    request_counts: SortedMap<String, usize>,
}

/// The logic that podlab runs for an add-on's container.
#[derive(Clone, Debug)]
enum Program {
    MetalLb(Box<MetalLb>),
    IngressNginx(Box<IngressNginx>),
    HaProxy(Box<HaProxy>),
    Traefik(Box<Traefik>),
    NameServer(Box<NameServer>),
}

/// Every network add-on that was ever started. Entries stay, since actors and requests in flight
/// refer to them by index.
#[derive(Clone, Debug, Default)]
pub(crate) struct NetworkAddons {
    processes: IndexVec<AddonIndex, NetworkAddon>,
    /// Whether a name server was ever started that binds addresses on its node.
    has_node_local_dns: bool,
}

impl Program {
    fn new(component: &str, argv: &[String], namespace: &str) -> Self {
        let arguments = argv.iter().map(String::as_str);
        match component {
            "metallb-controller" => Self::MetalLb(Box::default()),
            "ingress-nginx" => {
                Self::IngressNginx(Box::new(IngressNginx::new(arguments, namespace)))
            }
            "haproxy-ingress" => Self::HaProxy(Box::new(HaProxy::new(arguments, namespace))),
            "traefik" => Self::Traefik(Box::new(Traefik::new(arguments))),
            _ => Self::NameServer(Box::new(NameServer::new(component, argv))),
        }
    }

    fn balancer(&self) -> Option<&dyn HttpBalancer> {
        match self {
            Self::IngressNginx(program) => Some(&**program),
            Self::HaProxy(program) => Some(&**program),
            Self::Traefik(program) => Some(&**program),
            Self::MetalLb(_) | Self::NameServer(_) => None,
        }
    }

    fn component(&mut self) -> &mut dyn Component {
        match self {
            Self::MetalLb(program) => &mut **program,
            Self::IngressNginx(program) => &mut **program,
            Self::HaProxy(program) => &mut **program,
            Self::Traefik(program) => &mut **program,
            Self::NameServer(server) => &mut server.core,
        }
    }

    fn take_log_lines(&mut self) -> Vec<String> {
        match self {
            Self::MetalLb(_) => Vec::new(),
            Self::IngressNginx(program) => program.take_log_lines(),
            Self::HaProxy(program) => program.take_log_lines(),
            Self::Traefik(program) => program.take_log_lines(),
            Self::NameServer(server) => server.take_log_lines(),
        }
    }
}

impl NetworkAddons {
    pub(crate) fn placement(&self, index: AddonIndex) -> Placement {
        self.processes[index].placement
    }

    /// Of every add-on that was ever started.
    pub(crate) fn placements(&self) -> impl Iterator<Item = Placement> {
        self.processes.iter().map(|addon| addon.placement)
    }

    /// Whether the add-on's container still runs.
    pub(crate) fn is_up(&self, index: AddonIndex, nodes: &Nodes) -> bool {
        nodes.is_running(self.placement(index))
    }

    /// The add-on as an HTTP load balancer, if it is one.
    pub(crate) fn balancer(&self, index: AddonIndex) -> Option<&dyn HttpBalancer> {
        self.processes.get(index)?.program.balancer()
    }

    /// Every HTTP load balancer that was ever started.
    pub(super) fn balancers(
        &self,
    ) -> impl Iterator<Item = (AddonIndex, Placement, &dyn HttpBalancer)> {
        self.processes
            .iter_enumerated()
            .filter_map(|(index, addon)| Some((index, addon.placement, addon.program.balancer()?)))
    }

    /// The number that the next request would get; a trace reads it to predict the endpoint.
    pub(crate) fn request_count(&self, index: AddonIndex, request: &HttpRequest) -> usize {
        let count = self
            .upstream_of(index, request)
            .and_then(|it| self.processes[index].request_counts.get(&it));
        count.copied().unwrap_or(0)
    }

    /// Increments the request count and returns its previous value.
    pub(crate) fn next_request_number(
        &mut self,
        index: AddonIndex,
        request: &HttpRequest,
    ) -> usize {
        let Some(upstream) = self.upstream_of(index, request) else { return 0 };
        let count = self.processes[index].request_counts.entry(upstream).or_default();
        std::mem::replace(count, *count + 1)
    }

    /// Where a rule divides its requests among several, the first stands for all.
    fn upstream_of(&self, index: AddonIndex, request: &HttpRequest) -> Option<String> {
        Some(match self.balancer(index)?.route(request, 0) {
            RoutingDecision::Forward(upstream) => upstream.name,
            RoutingDecision::Respond { upstream, .. } => upstream,
        })
    }

    pub(crate) fn name_server(&self, index: AddonIndex) -> Option<&NameServer> {
        match &self.processes.get(index)?.program {
            Program::NameServer(server) => Some(server),
            _ => None,
        }
    }

    pub(crate) fn name_server_mut(&mut self, index: AddonIndex) -> Option<&mut NameServer> {
        match &mut self.processes.get_mut(index)?.program {
            Program::NameServer(server) => Some(server),
            _ => None,
        }
    }

    /// Every name server that was ever started, with its index and placement.
    pub(crate) fn name_servers(
        &self,
    ) -> impl Iterator<Item = (AddonIndex, Placement, &NameServer)> {
        self.processes
            .indices()
            .filter_map(|index| Some((index, self.placement(index), self.name_server(index)?)))
    }

    pub(super) fn has_node_local_dns(&self) -> bool {
        self.has_node_local_dns
    }

    pub(crate) fn component_mut(&mut self, index: AddonIndex) -> &mut dyn Component {
        self.processes[index].program.component()
    }

    pub(super) fn next_index(&self) -> AddonIndex {
        self.processes.next_index()
    }

    /// Adds the program of a container that has started in a Pod of this namespace.
    pub(super) fn start(
        &mut self,
        placement: Placement,
        component: &str,
        namespace: &str,
        machines: &mut Machines<'_>,
    ) {
        let argv = machines.nodes.container(placement).map_or(&[][..], |container| &container.argv);
        let mut program = Program::new(component, argv, namespace);

        // A name server with an invalid Corefile exits at once.
        if let Program::NameServer(server) = &mut program {
            self.has_node_local_dns |= !server.binds.is_empty();
            let now = machines.now();
            let machine = &mut machines.nodes[placement.node].machine;
            if let Err(error) = server.load(machine, placement.container, now) {
                machines.fail(placement, &error, 1);
            }
        }

        // It is added even if it has failed, because its actor has been given this index.
        self.processes.push(NetworkAddon { placement, program, request_counts: SortedMap::new() });
    }

    /// Runs after each message to an add-on: reloads the Corefile if due, updates readiness and
    /// flushes the log.
    pub(crate) fn sync(&mut self, index: AddonIndex, nodes: &mut Nodes, now: SimTime) {
        let Placement { node, container } = self.placement(index);
        if let Some(server) = self.name_server_mut(index) {
            let machine = &mut nodes[node].machine;
            if server.core.take_reload_due() {
                server.reload(machine, container, now);
            }
            machine.set_component_ready(now, container, server.core.is_ready());
        }
        self.flush_log(index, nodes, now);
    }

    pub(super) fn flush_log(&mut self, index: AddonIndex, nodes: &mut Nodes, now: SimTime) {
        let NetworkAddon { placement, program, .. } = &mut self.processes[index];
        for line in program.take_log_lines() {
            nodes[placement.node].machine.write_component_log(now, placement.container, &line);
        }
    }
}
