//! Connects the API servers to their clients: components over the transport, programs in Pods and
//! webhooks over the cluster network.

use std::sync::Arc;

use podlab_apiserver::{Effect as ServerEffect, Inbound, WebhookCall, WebhookCallResult};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimDuration};
use podlab_etcd::RequestId;
use podlab_machine::cri::{HttpRequest, OutgoingResult};

use super::balancer::CHECK_PERIOD;
use super::https::{self, Connection, Routed};
use super::transport::{Relay, Transport};
use super::{ControlPlane, webhooks};
use crate::actor::{ActorId, Role};
use crate::index::ControlPlaneIndex;
use crate::pki::tls::Tls;
use crate::signal::Signal;
use crate::state::Cluster;
use crate::timeline::Timeline;

impl Cluster {
    pub(crate) fn transport(&mut self) -> Transport<'_> {
        Transport {
            open_requests: &mut self.control_plane.open_requests,
            balancer: &mut self.control_plane.balancer,
            servers: &mut self.control_plane.nodes,
            actors: &mut self.actors,
            fabric: &self.networking.fabric,
            tls: Tls::new(&mut self.pki, &mut self.hosts, &mut self.nodes, self.now),
            timeline: Timeline::new(self.now, &mut self.agenda, &mut self.trace),
        }
    }

    pub(crate) fn on_request(
        &mut self,
        server: ControlPlaneIndex,
        incarnation: u32,
        inbound: Box<Inbound>,
    ) {
        // After a restart, the connection on which the request came no longer exists.
        let host = &self.control_plane[server];
        if !host.is_server_running() || host.server_incarnation != incarnation {
            return;
        }

        self.restore_api_service_after(&inbound.request, inbound.cause);
        if self.control_plane[server].server.is_auditing() {
            let source = self.router().source_of(&inbound, server, &self.actors);
            self.with_server(server, |server, ctx| server.handle_from(inbound, source, ctx));
        } else {
            self.with_server(server, |server, ctx| server.handle(inbound, ctx));
        }
    }

    /// Carries what an API server sends to anyone but etcd.
    pub(super) fn send_from_server(&mut self, server: ControlPlaneIndex, effect: ServerEffect) {
        if let ServerEffect::CallWebhook(call) = effect {
            return self.call_webhook(server, *call);
        }

        let watch_delay = SimDuration::from_micros(self.spec.delays.watch);
        match self.transport().answer(server, effect, watch_delay) {
            Some(Relay::Watch(call, events)) => {
                let mut timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
                self.fast_start.deliver_watch(&self.actors[call.actor], call, events, &mut timeline)
            }
            Some(Relay::Kubelet(call, node)) => self.proxy_to_kubelet(call, &node),
            Some(Relay::Service(call, service)) => self.proxy_to_service(call, &service),
            None => {}
        }
    }

    pub(crate) fn on_balancer_check(&mut self) {
        self.complete_new_cluster();
        for server in self.control_plane.nodes.indices() {
            self.supervise_processes(server);
            self.transport().check_health(server);
        }
        self.schedule_after(CHECK_PERIOD, Signal::BalancerCheck);
    }

    fn call_webhook(&mut self, server: ControlPlaneIndex, call: WebhookCall) {
        if let Some(error) = webhooks::distrust(&call, &mut self.nodes, self.now) {
            let result = WebhookCallResult::Untrusted(error);
            return self.with_server(server, |server, ctx| {
                server.on_webhook_result(call.request, call.number, result, ctx)
            });
        }

        // The API server's own timeout covers a lost request.
        let sender = self.router().sender_on(&self.control_plane[server].name);
        self.with_network(|network| network.connect(webhooks::dial(call, server, sender)));
    }

    pub(crate) fn on_webhook_result(
        &mut self,
        server: ControlPlaneIndex,
        request: RequestId,
        number: u32,
        result: &OutgoingResult,
    ) {
        if self.control_plane[server].is_server_running() {
            let result = webhooks::call_result(result);
            self.with_server(server, |server, ctx| {
                server.on_webhook_result(request, number, result, ctx)
            });
        }
    }

    pub(crate) fn serve_https(
        &mut self,
        connection: Connection,
        request: &HttpRequest,
        cause: CauseId,
    ) {
        let server = connection.server;
        let (request, format) = match https::route(self, server, request) {
            Routed::Api(request, format) => (*request, format),
            Routed::Answered(result) => {
                https::audit(self, connection, request, &result);
                return self.timeline().send_result(
                    connection.origin,
                    result,
                    connection.round_trip,
                );
            }
        };

        let actor = self.control_plane.https_clients.actor_at(server).unwrap_or_else(|| {
            let host = Arc::clone(&self.control_plane[server].name);
            self.add_actor(Role::External, "a program in a Pod", "client", &host, "", &[])
        });
        // The program has reached this very server, so the load balancer is not asked.
        self.actors[actor].is_up = true;
        self.actors[actor].server = Some(server);

        self.contacts.on_api_request(connection.origin, &request);
        let call_id = self.transport().send_as(actor, cause, request);
        self.control_plane.https_clients.wait(actor, call_id, connection, format);
    }

    pub(crate) fn finish_https(&mut self, actor: ActorId, incoming: Option<Incoming>) {
        let Some(Incoming::Response { ticket: call_id, outcome }) = incoming else { return };
        let ControlPlane { https_clients, nodes, .. } = &mut self.control_plane;
        if let Some((connection, result)) =
            https_clients.finish(actor, call_id, outcome, &self.pki, nodes, self.now)
        {
            self.timeline().send_result(connection.origin, result, connection.round_trip);
        }
    }
}
