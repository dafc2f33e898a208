//! Connects the monitoring add-ons to the cluster: starts them with their containers, and carries
//! their signals and requests.

use podlab_engine::CauseId;
use podlab_guest_program::prometheus::{AlertInstance, Monitor};
use podlab_monitoring::MetricsServer;
use podlab_network::service_table::ServiceName;

use super::{Scrapers, Targets, metrics_server};
use crate::actor::Role;
use crate::control_plane::transport::OpenCall;
use crate::nodes::Placement;
use crate::nodes::machines::Machines;
use crate::state::Cluster;
use crate::timeline::Timeline;

/// The exit code of a Go program that panics.
const GO_PANIC: i32 = 2;

impl Cluster {
    /// The alerts that paged someone, oldest first.
    #[must_use]
    pub fn pages(&self) -> &[AlertInstance] {
        self.monitoring.prometheus.pages()
    }

    /// The state of every running Prometheus.
    pub fn monitors(&self) -> impl Iterator<Item = &Monitor> {
        self.monitoring.prometheus.monitors(&self.nodes)
    }

    pub(crate) fn scrapers(&mut self) -> Scrapers<'_> {
        let timeline = Timeline::new(self.now, &mut self.agenda, &mut self.trace);
        let targets = Targets {
            machines: Machines::new(&mut self.nodes, &mut self.limits, timeline),
            fabric: &self.networking.fabric,
            actors: &self.actors,
            control_plane: &self.control_plane,
            loads: self.loads.all(),
        };
        Scrapers { state: &mut self.monitoring, targets }
    }

    pub(crate) fn start_metrics_server(&mut self, placement: Placement, cause: CauseId) {
        let Some(container) = self.nodes.container(placement) else { return };
        let server = MetricsServer::new(container.argv.iter().map(String::as_str));

        if let Some(error) = server.flag_error() {
            return self.machines().fail(placement, &format!("panic: {error}"), GO_PANIC);
        }

        let role = Role::MetricsServer(self.monitoring.metrics_servers.next_index());
        let Some((actor, _)) = self.add_pod_actor(placement, role, metrics_server::COMPONENT)
        else {
            return;
        };
        self.monitoring.metrics_servers.add(placement, actor, server);
        self.call_actor(actor, cause, None);
    }

    /// Proxies a request for an aggregated API to the add-on's Service.
    pub(crate) fn proxy_to_service(&mut self, call: OpenCall, service: &ServiceName) {
        let open = self.control_plane.open_requests.remove(call.actor, call.id);
        let Some(request) = open.and_then(|open| open.request) else { return };

        let (outcome, round_trip) =
            self.monitoring.metrics_servers.serve(service, &request, self.router());
        self.transport().respond(call.actor, call.id, call.cause, outcome, call.delay + round_trip);
    }
}
