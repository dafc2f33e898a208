//! The event loop: takes the next scheduled signal and dispatches it to its component.

use podlab_client::{Component, Ctx, Incoming};
use podlab_engine::{CauseId, SimTime};

use super::actor::{ActorId, Role};
use super::signal::Signal;
use super::state::Cluster;

impl Cluster {
    /// Handles the next signal; returns whether there was one.
    pub fn step(&mut self) -> bool {
        let Some((at, signal)) = self.agenda.pop() else { return false };
        self.now = at;
        self.steps += 1;
        match signal {
            Signal::Input(input) => self.handle_input(*input),
            Signal::EtcdMessage { from, to, message } => self.on_etcd_message(from, to, *message),
            Signal::EtcdWake(control_plane) => self.on_etcd_wake(control_plane),
            Signal::Request { server, incarnation, inbound } => self.on_request(server, incarnation, *inbound),
            Signal::Cancel { server, actor, call_id } => self.on_cancel(server, actor, call_id),
            Signal::ServerWake(server) => self.on_server_wake(server),
            Signal::Deliver { actor, incarnation, cause, incoming } => {
                self.on_deliver(actor, incarnation, cause, *incoming)
            }
            Signal::Start { actor, incarnation } => self.on_start(actor, incarnation),
            Signal::MachineWake(node_index) => self.on_machine_wake(node_index),
            Signal::Hop(hop) => self.on_hop(*hop),
            Signal::BalancerCheck => self.on_balancer_check(),
            Signal::Load(load) => self.on_load(load),
            Signal::Heapster(index) => self.on_heapster(index),
            Signal::Prometheus(index) => self.on_prometheus(index),
        }
        true
    }

    /// Handles every signal due by `until` and advances the clock to it.
    pub fn run_until(&mut self, until: SimTime) {
        while self.agenda.next_at().is_some_and(|at| at <= until) {
            self.step();
        }
        self.now = self.now.max(until);
    }

    fn on_deliver(&mut self, actor: ActorId, incarnation: u32, cause: CauseId, incoming: Incoming) {
        let process = &self.actors[actor.0 as usize];
        if !process.is_up || process.incarnation != incarnation {
            return;
        }
        self.call_actor(actor, cause, Some(incoming));
    }

    /// Delivers a message to a component, or starts it if `incoming` is `None`, and applies its effects.
    pub(super) fn call_actor(&mut self, id: ActorId, cause: CauseId, incoming: Option<Incoming>) {
        let role = self.actors[id.0 as usize].role;
        if let Role::MetricsServer(index) = role
            && !self.is_metrics_server_up(index)
        {
            return self.stop_actor(id);
        }
        if let Role::NetworkAddon(index) = role
            && !self.is_addon_up(index)
        {
            return self.stop_actor(id);
        }
        let actor = &mut self.actors[id.0 as usize];
        let mut ctx = actor.context(self.now, cause, &mut self.trace);
        match role {
            Role::Scheduler(control_plane) => {
                dispatch(&mut self.control_plane_nodes[control_plane].scheduler.1, incoming, &mut ctx)
            }
            Role::ControllerManager(control_plane) => {
                dispatch(&mut self.control_plane_nodes[control_plane].manager.1, incoming, &mut ctx)
            }
            Role::Bootstrap => dispatch(&mut self.bootstrap, incoming, &mut ctx),
            Role::Network => dispatch(&mut self.network.1, incoming, &mut ctx),
            Role::NetworkAddon(index) => {
                Self::dispatch_to_addon(Self::addon_mut(&mut self.network_addons, index), incoming, &mut ctx)
            }
            Role::PolicyAgent => {
                if let Some(policies) = self.fabric.policies_mut() {
                    dispatch(policies, incoming, &mut ctx);
                }
            }
            Role::Provisioner => dispatch(&mut self.provisioner.1, incoming, &mut ctx),
            Role::ApiServices => dispatch(&mut self.api_services, incoming, &mut ctx),
            Role::MetricsServer(index) => dispatch(&mut self.metrics_servers[index].server, incoming, &mut ctx),
            Role::Kubelet(node_index) => return self.call_kubelet(node_index, cause, incoming),
            Role::Kubectl(invocation) => return self.call_kubectl(invocation, incoming),
            Role::External => return self.deliver_external(id, incoming),
        }
        self.apply_effects(id);
        match role {
            Role::MetricsServer(index) => self.scrape_if_due(index),
            Role::NetworkAddon(index) => self.sync_addon(index),
            _ => {}
        }
    }
}

fn dispatch(component: &mut impl Component, incoming: Option<Incoming>, ctx: &mut Ctx<'_>) {
    match incoming {
        Some(incoming) => component.handle(incoming, ctx),
        None => component.start(ctx),
    }
}
