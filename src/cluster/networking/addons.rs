//! Runs the network add-ons (MetalLB's controller, ingress controllers, DNS servers) for as long as
//! their containers run.

use std::sync::Arc;

use podlab_client::Component;
use podlab_engine::CauseId;
use podlab_kubelet::pod::worker::PodWorker;
use podlab_machine::ContainerId;
use podlab_model::{Meta, Pod};
use podlab_network::{HaProxy, HttpBalancer, IngressNginx, MetalLb, Traefik};

use crate::actor::{ActorId, Role};
use crate::index::{AddonIndex, IndexVec, NodeIndex};
use crate::networking::dns::NameServer;
use crate::networking::reverse_proxy::InFlightRequests;
use crate::nodes::Nodes;
use crate::state::Cluster;

/// Component names in the image catalogue. Those of DNS servers are in `dns::COMPONENTS`.
pub(crate) const COMPONENTS: [&str; 4] =
    ["metallb-controller", "ingress-nginx", "haproxy-ingress", "traefik"];

/// An add-on process, running or exited.
#[derive(Clone, Debug)]
pub(crate) struct NetworkAddon {
    node_index: NodeIndex,
    container: ContainerId,
    program: Program,
    /// Requests routed so far; drives round robin.
    request_count: usize,
}

#[derive(Clone, Debug)]
enum Program {
    MetalLb(Box<MetalLb>),
    IngressNginx(Box<IngressNginx>),
    HaProxy(Box<HaProxy>),
    Traefik(Box<Traefik>),
    NameServer(Box<NameServer>),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct NetworkAddons {
    processes: IndexVec<AddonIndex, NetworkAddon>,
    /// Requests between a balancer and an endpoint.
    pub(crate) in_flight: InFlightRequests,
}

impl Program {
    fn balancer(&self) -> Option<&dyn HttpBalancer> {
        match self {
            Self::IngressNginx(one) => Some(&**one),
            Self::HaProxy(one) => Some(&**one),
            Self::Traefik(one) => Some(&**one),
            Self::MetalLb(_) | Self::NameServer(_) => None,
        }
    }

    fn component(&mut self) -> &mut dyn Component {
        match self {
            Self::MetalLb(one) => &mut **one,
            Self::IngressNginx(one) => &mut **one,
            Self::HaProxy(one) => &mut **one,
            Self::Traefik(one) => &mut **one,
            Self::NameServer(server) => &mut server.core,
        }
    }

    fn take_log_lines(&mut self) -> Vec<String> {
        match self {
            Self::MetalLb(_) => Vec::new(),
            Self::IngressNginx(one) => one.take_log_lines(),
            Self::HaProxy(one) => one.take_log_lines(),
            Self::Traefik(one) => one.take_log_lines(),
            Self::NameServer(server) => server.take_log_lines(),
        }
    }
}

impl NetworkAddons {
    /// The add-on's node index and container.
    pub(crate) fn location(&self, index: AddonIndex) -> (NodeIndex, ContainerId) {
        (self.processes[index].node_index, self.processes[index].container)
    }

    /// Whether the add-on's container still runs.
    pub(crate) fn is_up(&self, index: AddonIndex, nodes: &Nodes) -> bool {
        let (node, container) = self.location(index);
        nodes.is_running(node, container)
    }

    /// The add-on as an HTTP load balancer, if it is one.
    pub(crate) fn balancer(&self, index: AddonIndex) -> Option<&dyn HttpBalancer> {
        self.processes.get(index)?.program.balancer()
    }

    /// The balancers on a machine, with their containers.
    pub(crate) fn balancers_on(
        &self,
        node_index: NodeIndex,
    ) -> impl Iterator<Item = (AddonIndex, ContainerId)> {
        let is_balancer = move |(_, addon): &(AddonIndex, &NetworkAddon)| {
            addon.node_index == node_index && addon.program.balancer().is_some()
        };
        self.processes
            .iter_enumerated()
            .filter(is_balancer)
            .map(|(index, addon)| (index, addon.container))
    }

    pub(crate) fn request_count(&self, index: AddonIndex) -> usize {
        self.processes.get(index).map_or(0, |addon| addon.request_count)
    }

    /// Increments the request count and returns its previous value.
    pub(crate) fn next_request_number(&mut self, index: AddonIndex) -> usize {
        let Some(addon) = self.processes.get_mut(index) else { return 0 };
        addon.request_count += 1;
        addon.request_count - 1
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

    /// Every name server that was ever started, with its index and location.
    pub(crate) fn name_servers(
        &self,
    ) -> impl Iterator<Item = (AddonIndex, (NodeIndex, ContainerId), &NameServer)> {
        self.processes
            .indices()
            .filter_map(|index| Some((index, self.location(index), self.name_server(index)?)))
    }

    pub(crate) fn component_mut(&mut self, index: AddonIndex) -> &mut dyn Component {
        self.processes[index].program.component()
    }
}

impl Cluster {
    pub(crate) fn start_network_addon(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        component: &str,
        cause: CauseId,
    ) {
        let role = Role::NetworkAddon(self.networking.addons.processes.next_index());
        let Some((actor, pod)) = self.add_pod_actor(node_index, container, role, component) else {
            return;
        };

        let argv =
            self.nodes[node_index].machine.container(container).map(|one| Arc::clone(&one.argv));
        let argv = argv.unwrap_or_default();
        let arguments = || argv.iter().map(String::as_str);
        let namespace = pod.metadata.namespace();
        let program = match component {
            "metallb-controller" => Program::MetalLb(Box::default()),
            "ingress-nginx" => {
                Program::IngressNginx(Box::new(IngressNginx::new(arguments(), namespace)))
            }
            "haproxy-ingress" => Program::HaProxy(Box::new(HaProxy::new(arguments(), namespace))),
            "traefik" => Program::Traefik(Box::new(Traefik::new(arguments()))),
            _ => Program::NameServer(Box::new(NameServer::new(component, &argv))),
        };

        let index = self.networking.addons.processes.push(NetworkAddon {
            node_index,
            container,
            program,
            request_count: 0,
        });

        self.start_name_server(index);
        self.call_actor(actor, cause, None);
    }

    pub(crate) fn flush_addon_log(&mut self, index: AddonIndex) {
        let now = self.now;
        let NetworkAddon { node_index, container, program, .. } =
            &mut self.networking.addons.processes[index];
        let node_index = *node_index;
        let container = *container;
        let lines = program.take_log_lines();
        for line in lines {
            self.nodes[node_index].machine.write_component_log(now, container, &line);
        }
    }

    /// Runs after each message to an add-on: reloads the Corefile if due, updates readiness and
    /// flushes the log.
    pub(crate) fn sync_addon(&mut self, index: AddonIndex) {
        let (node, container) = self.networking.addons.location(index);
        if let Some(server) = self.networking.addons.name_server_mut(index) {
            let machine = &mut self.nodes[node].machine;
            if server.core.take_reload_due() {
                server.reload(machine, container, self.now);
            }
            machine.set_component_ready(self.now, container, server.core.is_ready());
        }
        self.flush_addon_log(index);
    }

    /// Adds an actor for a container's program, authenticated as the Pod's ServiceAccount.
    pub(crate) fn add_pod_actor(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        role: Role,
        agent: &str,
    ) -> Option<(ActorId, Arc<Pod>)> {
        let entry = &self.nodes[node_index];
        let owns_container =
            |pod: &&PodWorker| pod.slots.iter().any(|slot| slot.current == Some(container));
        let pod = entry
            .kubelet
            .workers()
            .find(owns_container)
            .map(|pod_worker| Arc::clone(&pod_worker.pod))?;

        let name = pod.metadata.name();
        let namespace = pod.metadata.namespace();
        let host = entry.name.to_string();
        let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
        let user = format!("system:serviceaccount:{namespace}:{account}");
        let groups =
            ["system:serviceaccounts".to_owned(), format!("system:serviceaccounts:{namespace}")];
        let groups: Vec<&str> = groups.iter().map(String::as_str).collect();

        let actor = self.add_actor(role, name, agent, &host, &user, &groups);
        let now = self.now;
        let entry = &mut self.actors[actor];
        entry.is_up = true;
        entry.started_at = now;
        Some((actor, pod))
    }
}
