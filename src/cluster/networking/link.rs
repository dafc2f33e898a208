//! Connects the network to the cluster: lends it the machines, passes on its [`Handoff`]s, and
//! starts the add-ons and plugins that run in Pods.

use std::sync::Arc;

use serde_json::json;

use podlab_apiserver::{Body, PatchType, Verb};
use podlab_controllers::node_ipam::CidrSet;
use podlab_engine::CauseId;
use podlab_host::subnet::NODE_LENGTH;
use podlab_kubelet::NodeNetwork;
use podlab_machine::cri::{DnsOutcome, Outgoing};
use podlab_model::core::Node;
use podlab_model::{Kind, Meta, ObjectKey};
use podlab_network::{CLUSTER_DNS, Load, LoadSpec, Plugin};

use super::dispatch::Dispatcher;
use super::dns::{self, NameServerState, Resolver};
use super::fabric::MachineNetwork;
use super::flannel::{self, FlannelProblem, Range};
use super::handoff::Handoff;
use super::hop::{Hop, Origin};
use super::outgoing::Requester;
use super::request_log::EndedRequest;
use super::traffic::Traffic;
use super::{load_clients, plugins};
use crate::actor::Role;
use crate::boot::manager_options;
use crate::fault::Fault;
use crate::index::NodeIndex;
use crate::kubectl::tunnels;
use crate::nodes::Placement;
use crate::nodes::machines::Machines;
use crate::state::Cluster;
use crate::timeline::Timeline;
use crate::trace::last_request::Attempt;
use crate::trace::{RequestReply, rehearsal};

impl Cluster {
    #[must_use]
    pub fn network_of(&self, machine: &str) -> MachineNetwork {
        self.networking.fabric.view(machine, self.router().plugin_on(machine))
    }

    /// The machines whose link is slow, lossy or narrow.
    #[must_use]
    pub fn degraded_links(&self) -> Vec<String> {
        self.networking.fabric.degraded_links()
    }

    /// Whether the built-in resolver serves cluster DNS, instead of Pods.
    #[must_use]
    pub fn uses_built_in_dns(&self) -> bool {
        self.networking.has_built_in_dns(CLUSTER_DNS)
    }

    /// The latest name server instance of each Pod.
    #[must_use]
    pub fn name_servers(&self) -> Vec<NameServerState> {
        Resolver::new(self.router()).states()
    }

    /// Every Service's DNS name with the result of an A query.
    #[must_use]
    pub fn service_names(&self) -> Vec<(String, DnsOutcome)> {
        dns::service_names(&self.networking.services, &self.spec.dns.domain)
    }

    /// Adds a load client, which sends nothing until it is started.
    pub fn add_load(&mut self, spec: LoadSpec) -> usize {
        self.loads.add(spec)
    }

    #[must_use]
    pub fn loads(&self) -> &[Load] {
        self.loads.all()
    }

    /// The requests of load clients that have ended within [`EndedRequest::KEPT_FOR`], oldest first.
    pub fn recent_requests(&self) -> impl Iterator<Item = &EndedRequest> {
        self.networking.requests.recent(self.now())
    }

    /// The node from which a load client sends, if any.
    #[must_use]
    pub fn node_of(&self, load: &LoadSpec) -> Option<Arc<str>> {
        load_clients::sender_of(load, self.router())?.node
    }

    pub(crate) fn on_hop(&mut self, hop: Hop) {
        if let Hop::Return { origin, result } = &hop {
            self.last_request.on_result(*origin, result);
            self.networking.requests.note_reply(*origin, RequestReply::of_result(result));
            self.contacts.on_result(*origin, result);
            if let Some(stage) = &mut self.rehearsal {
                stage.on_result(*origin, result);
            }
        }
        self.with_network(|network| network.on_hop(hop));
    }

    pub(crate) fn on_outgoing(&mut self, requester: Requester, outgoing: Outgoing) {
        let node = &self.nodes[requester.node];
        let attempt = Attempt::in_pod(node, requester, &outgoing, self.now);
        self.contacts.on_outgoing(node, requester, &outgoing, self.now);
        self.note_attempt(attempt, &outgoing);
        if let Some(stage) = &mut self.rehearsal {
            stage.on_outgoing(requester, &outgoing);
        }
        if !self.send_to_internet_from(requester, &outgoing) {
            self.with_network(|network| requester.send(outgoing, &mut network.traffic));
        }
    }

    /// Lends the network its parts for one call. What it leaves to other parts is passed on
    /// afterwards, when those borrows have ended.
    pub(crate) fn with_network(&mut self, call: impl FnOnce(&mut Dispatcher<'_>)) {
        let timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        let machines = Machines::new(&mut self.nodes, &mut self.limits, timeline);
        let mut network = Dispatcher {
            traffic: Traffic::new(&mut self.networking, &self.control_plane, machines),
            loads: &mut self.loads,
            reverse_proxy: &mut self.reverse_proxy,
        };
        call(&mut network);

        for handoff in network.traffic.into_handoffs() {
            self.on_handoff(handoff);
        }
    }

    fn on_handoff(&mut self, handoff: Handoff) {
        match handoff {
            Handoff::Https { connection, request, cause } => {
                self.serve_https(connection, &request, cause)
            }
            Handoff::Daemon(call) => {
                let outcome = call.outcome(self);
                self.with_network(|network| {
                    network.on_socket_done(call.node, call.origin, outcome)
                });
            }
            Handoff::Etcd { origin, host, body } => self.on_etcd_call(origin, host, &body),
            Handoff::WorkstationResult { request, result } => {
                self.on_workstation_result(request, result)
            }
            Handoff::WebhookResult { server, request, number, result } => {
                self.on_webhook_result(server, request, number, &result)
            }
            Handoff::PortForwardResult { call: tunnels::CALL, connection, port, outcome } => {
                let origin = Origin::Forward { call: tunnels::CALL, connection, port };
                self.networking.requests.note_reply(origin, RequestReply::of_outcome(&outcome));
                if let Some((peer, answer)) = self.kubectl.tunnels.finish(connection, outcome) {
                    self.send_to(peer, answer);
                }
            }
            Handoff::PortForwardResult { call: rehearsal::CALL, outcome, .. } => {
                if let Some(stage) = &mut self.rehearsal {
                    stage.on_outcome(outcome);
                }
            }
            Handoff::PortForwardResult { call, connection, port, outcome } => {
                self.external.on_forwarded(call, connection, port, outcome, self.now);
            }
        }
    }

    pub(crate) fn start_network_addon(
        &mut self,
        placement: Placement,
        component: &str,
        cause: CauseId,
    ) {
        // The role names the index that the add-on is about to get.
        let role = Role::NetworkAddon(self.networking.addons.next_index());
        let Some((actor, pod)) = self.add_pod_actor(placement, role, component) else { return };

        let timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        let mut machines = Machines::new(&mut self.nodes, &mut self.limits, timeline);
        self.networking.addons.start(placement, component, pod.metadata.namespace(), &mut machines);
        self.call_actor(actor, cause, None);
    }

    /// Sets up the network of a node on which the agent of a plugin has started.
    pub(crate) fn install_plugin(&mut self, agent: Placement, cause: CauseId) {
        let node = &mut self.nodes[agent.node];
        let name = Arc::clone(&node.name);
        let plugin = plugins::configured_in(&mut node.machine, agent.container, self.now);
        // Flannel's file is written by an init container, which runs only once in a Pod.
        if plugin.model().name != "flannel" || self.networking.fabric.plugin(&name).is_none() {
            plugins::write_configuration(&mut node.machine, plugin);
        }
        self.networking.fabric.install_plugin(&name, plugin);
        node.machine.set_pod_mtu(self.networking.fabric.pod_mtu(plugin));
        node.install_network_devices(plugin);

        let network = plugins::with_files(plugins::healthy(plugin), &node.machine);
        if !self.admit_plugin_agent(agent) {
            // Its file is in place, so the node is ready although no Pod gets an address.
            let error = Some(Arc::from(plugin.model().setup_error));
            return self.set_node_network(agent.node, NodeNetwork { error, ..network }, cause);
        }
        self.set_node_network(agent.node, network, cause);
        let text = "the network plugin of the machine is set up";
        self.record(cause, plugin.model().title, "install", &name, text);

        // The first agent watches the policies for all nodes.
        if plugin.model().enforces_policies
            && self.networking.fabric.policies().is_none()
            && let Some((actor, _)) =
                self.add_pod_actor(agent, Role::PolicyAgent, "network-policy-agent")
        {
            self.networking.fabric.start_enforcing_policies();
            self.call_actor(actor, cause, None);
        }
    }

    /// Why flannel's agent on a machine has exited at its last start.
    #[must_use]
    pub fn flannel_problem(&self, machine: &str) -> Option<&FlannelProblem> {
        self.networking.flannel.get(&self.nodes.find(machine)?)
    }

    /// Lets the agent of a network plugin exit if it lacks something. Returns whether it runs on.
    fn admit_plugin_agent(&mut self, agent: Placement) -> bool {
        self.networking.flannel.remove(&agent.node);
        let node = &self.nodes[agent.node];
        let object = self.object(&ObjectKey::new(Kind::Node, "", &*node.name));
        let range = object.and_then(|it| it.get::<Node>()?.spec.as_ref()?.pod_cidr.clone());

        if node.machine.component_of(agent.container) == Some("flannel") {
            let range = match range {
                _ if !self.hosts.is_home_made => Range::Fitting,
                range => range.map_or(Range::Missing, Range::Given),
            };
            let Some(problem) = flannel::start(agent, range, &mut self.machines()) else {
                return true;
            };
            self.networking.flannel.insert(agent.node, problem);
            return false;
        }

        // The other plugins manage addresses themselves. podlab routes by the ranges of Nodes, so
        // it writes one there.
        let mut hosts = self.control_plane.nodes.iter();
        if self.hosts.has_bare_machines
            && range.is_none()
            && hosts.all(|it| it.pod_subnet().is_none())
        {
            let ranges = CidrSet::new(manager_options(&self.spec).cluster_cidr, NODE_LENGTH);
            let range = ranges.cidr(agent.node.0 as u32);
            let patch = json!({"spec": {"podCIDR": range, "podCIDRs": [range]}});
            let key = ObjectKey::new(Kind::Node, "", &*node.name);
            self.transport().send_as_api_server(
                Verb::Patch,
                &key,
                Body::Patch(PatchType::Merge, patch),
            );
        }
        true
    }

    /// Removes, breaks or restores the plugin on a node.
    pub(crate) fn apply_plugin_fault(&mut self, fault: &Fault, node: NodeIndex, cause: CauseId) {
        let plugin =
            self.networking.fabric.plugin(&self.nodes[node].name).unwrap_or(Plugin::Flannel);
        let network = plugins::apply_fault(plugin, fault, &mut self.nodes[node].machine);
        self.set_node_network(node, network, cause);
    }

    /// Stands for containerd's watch on `/etc/cni/net.d`.
    pub(crate) fn notice_network_file(&mut self, index: NodeIndex, cause: CauseId) {
        let node = &self.nodes[index];
        // A file alone does not make a network.
        if self.networking.fabric.plugin(&node.name).is_none() {
            return;
        }

        let network = plugins::with_files(node.config.network.clone(), &node.machine);
        if network != node.config.network {
            self.set_node_network(index, network, cause);
        }
    }

    /// Updates a kubelet's network state. The state survives kubelet restarts.
    fn set_node_network(&mut self, node: NodeIndex, network: NodeNetwork, cause: CauseId) {
        Arc::make_mut(&mut self.nodes[node].config).network = network.clone();
        if self.actors[self.nodes[node].actor].is_up {
            self.with_kubelet(node, cause, |kubelet, host, ctx| {
                kubelet.set_network(network, host, ctx)
            });
        }
    }
}
