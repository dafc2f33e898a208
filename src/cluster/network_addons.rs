//! Runs the network add-ons (MetalLB's controller, ingress controllers, DNS servers) for as long as their containers run.

use std::sync::Arc;

use podlab_client::{Component, Ctx, Incoming};
use podlab_engine::CauseId;
use podlab_machine::{ContainerId, ContainerState};
use podlab_network::{HaProxy, HttpBalancer, IngressNginx, MetalLb, Traefik};

use super::actor::{ActorId, Role};
use super::connection_path::Sender;
use super::dns::NameServer;
use super::reverse_proxy::InFlightRequests;
use super::state::Cluster;

/// Component names in the image catalogue. Those of DNS servers are in `dns::COMPONENTS`.
pub(super) const COMPONENTS: [&str; 4] = ["metallb-controller", "ingress-nginx", "haproxy-ingress", "traefik"];

/// An add-on process, running or exited.
#[derive(Clone, Debug)]
pub(super) struct NetworkAddon {
    node_index: usize,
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
pub(super) struct NetworkAddons {
    processes: Vec<NetworkAddon>,
    /// Requests between a balancer and an endpoint.
    pub(super) in_flight: InFlightRequests,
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
    pub(super) fn location(&self, index: usize) -> (usize, ContainerId) {
        (self.processes[index].node_index, self.processes[index].container)
    }

    /// The add-on as an HTTP load balancer, if it is one.
    pub(super) fn balancer(&self, index: usize) -> Option<&dyn HttpBalancer> {
        self.processes.get(index)?.program.balancer()
    }

    /// The balancers on a machine, with their containers.
    pub(super) fn balancers_on(&self, node_index: usize) -> impl Iterator<Item = (usize, ContainerId)> {
        let is_balancer = move |(_, addon): &(usize, &NetworkAddon)| {
            addon.node_index == node_index && addon.program.balancer().is_some()
        };
        self.processes.iter().enumerate().filter(is_balancer).map(|(index, addon)| (index, addon.container))
    }

    pub(super) fn request_count(&self, index: usize) -> usize {
        self.processes.get(index).map_or(0, |addon| addon.request_count)
    }

    /// Increments the request count and returns its previous value.
    pub(super) fn next_request_number(&mut self, index: usize) -> usize {
        let Some(addon) = self.processes.get_mut(index) else { return 0 };
        addon.request_count += 1;
        addon.request_count - 1
    }

    pub(super) fn name_server(&self, index: usize) -> Option<&NameServer> {
        match &self.processes.get(index)?.program {
            Program::NameServer(server) => Some(server),
            _ => None,
        }
    }

    pub(super) fn name_server_mut(&mut self, index: usize) -> Option<&mut NameServer> {
        match &mut self.processes.get_mut(index)?.program {
            Program::NameServer(server) => Some(server),
            _ => None,
        }
    }

    /// Every name server that was ever started, with its index and location.
    pub(super) fn name_servers(&self) -> impl Iterator<Item = (usize, (usize, ContainerId), &NameServer)> {
        (0..self.processes.len()).filter_map(|index| Some((index, self.location(index), self.name_server(index)?)))
    }
}

impl Cluster {
    pub(super) fn start_network_addon(
        &mut self,
        node_index: usize,
        container: ContainerId,
        component: &str,
        cause: CauseId,
    ) {
        let role = Role::NetworkAddon(self.network_addons.processes.len());
        let Some((actor, pod)) = self.add_pod_actor(node_index, container, role, component) else { return };
        let argv = self.nodes[node_index].machine.container(container).map(|one| Arc::clone(&one.argv));
        let argv = argv.unwrap_or_default();
        let arguments = || argv.iter().map(String::as_str);
        let namespace = podlab_model::Meta::namespace(&pod.metadata);
        let program = match component {
            "metallb-controller" => Program::MetalLb(Box::default()),
            "ingress-nginx" => Program::IngressNginx(Box::new(IngressNginx::new(arguments(), namespace))),
            "haproxy-ingress" => Program::HaProxy(Box::new(HaProxy::new(arguments(), namespace))),
            "traefik" => Program::Traefik(Box::new(Traefik::new(arguments()))),
            _ => Program::NameServer(Box::new(NameServer::new(component, &argv))),
        };
        self.network_addons.processes.push(NetworkAddon { node_index, container, program, request_count: 0 });
        self.read_corefile(self.network_addons.processes.len() - 1, true);
        self.call_actor(actor, cause, None);
    }

    pub(super) fn is_addon_up(&self, index: usize) -> bool {
        let NetworkAddon { node_index, container, .. } = &self.network_addons.processes[index];
        let entry = &self.nodes[*node_index];
        let state = entry.machine.container(*container).map(|container| container.state);
        entry.is_on && state == Some(ContainerState::Running)
    }

    pub(super) fn flush_addon_log(&mut self, index: usize) {
        let now = self.now;
        let NetworkAddon { node_index, container, program, .. } = &mut self.network_addons.processes[index];
        let (node_index, container, lines) = (*node_index, *container, program.take_log_lines());
        for line in lines {
            self.node_mut(node_index).machine.write_component_log(now, container, &line);
        }
    }

    /// Runs after each message to an add-on: reloads the Corefile if due, updates readiness and flushes the log.
    pub(super) fn sync_addon(&mut self, index: usize) {
        if self.network_addons.name_server_mut(index).is_some_and(|server| server.core.take_reload_due()) {
            self.read_corefile(index, false);
        }
        if let Some(server) = self.network_addons.name_server(index) {
            let (now, is_ready, (node_index, container)) =
                (self.now, server.core.is_ready(), self.network_addons.location(index));
            self.node_mut(node_index).machine.set_component_ready(now, container, is_ready);
        }
        self.flush_addon_log(index);
    }

    pub(super) fn addon_sender(&self, index: usize) -> Sender {
        let (node_index, container) = self.network_addons.location(index);
        let entry = &self.nodes[node_index];
        let sandbox = entry.machine.container(container).and_then(|one| entry.machine.sandbox(one.sandbox));
        Sender { node: Some(Arc::clone(&entry.name)), ip: sandbox.and_then(|one| one.config.ip), port: None }
    }

    /// Delivers a message to the add-on, or starts it if `incoming` is `None`.
    pub(super) fn dispatch_to_addon(addon: &mut NetworkAddon, incoming: Option<Incoming>, ctx: &mut Ctx<'_>) {
        let component = addon.program.component();
        match incoming {
            Some(incoming) => component.handle(incoming, ctx),
            None => component.start(ctx),
        }
    }

    pub(super) fn addon_mut(addons: &mut NetworkAddons, index: usize) -> &mut NetworkAddon {
        &mut addons.processes[index]
    }

    /// Adds an actor for a container's program, authenticated as the Pod's ServiceAccount.
    pub(super) fn add_pod_actor(
        &mut self,
        node_index: usize,
        container: ContainerId,
        role: Role,
        agent: &str,
    ) -> Option<(ActorId, Arc<podlab_model::Pod>)> {
        use podlab_model::Meta;
        let entry = &self.nodes[node_index];
        let owns_container =
            |pod: &&podlab_kubelet::pod_worker::PodWorker| pod.slots.iter().any(|slot| slot.current == Some(container));
        let pod = entry.kubelet.workers().find(owns_container).map(|pod_worker| Arc::clone(&pod_worker.pod))?;
        let (name, namespace, host) = (pod.metadata.name(), pod.metadata.namespace(), entry.name.to_string());
        let account = pod.spec.service_account_name.as_deref().unwrap_or("default");
        let user = format!("system:serviceaccount:{namespace}:{account}");
        let groups = ["system:serviceaccounts".to_owned(), format!("system:serviceaccounts:{namespace}")];
        let groups: Vec<&str> = groups.iter().map(String::as_str).collect();
        let actor = self.add_actor(role, name, agent, &host, &user, &groups);
        let now = self.now;
        let entry = &mut self.actors[actor.0 as usize];
        (entry.is_up, entry.started_at) = (true, now);
        Some((actor, pod))
    }
}
