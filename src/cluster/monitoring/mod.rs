//! The monitoring add-ons. Exited processes are kept, because signals and actors refer to them by
//! index.
//!
//! Reading order: `metrics_server`, `heapster`, `prometheus`, `exporters`; `link` connects them to
//! the cluster.

mod exporters;
pub(crate) mod heapster;
mod link;
pub(crate) mod metrics_server;
pub(crate) mod prometheus;

use podlab_kubelet::ResourceMetrics;
use podlab_network::Load;

use crate::actor::Actors;
use crate::control_plane::ControlPlane;
use crate::index::{HeapsterIndex, MetricsServerIndex, NodeIndex, PrometheusIndex};
use crate::monitoring::heapster::Heapsters;
use crate::monitoring::metrics_server::MetricsServers;
use crate::monitoring::prometheus::PrometheusServers;
use crate::networking::fabric::Fabric;
use crate::nodes::Placement;
use crate::nodes::machines::Machines;
use crate::nodes::node::ClusterNode;

#[derive(Clone, Default)]
pub(crate) struct Monitoring {
    pub(crate) metrics_servers: MetricsServers,
    heapsters: Heapsters,
    prometheus: PrometheusServers,
}

/// The add-ons with what they scrape, borrowed while one signal is handled.
pub(crate) struct Scrapers<'a> {
    state: &'a mut Monitoring,
    targets: Targets<'a>,
}

impl Scrapers<'_> {
    pub(crate) fn start_heapster(&mut self, placement: Placement) {
        self.state.heapsters.start(placement, &mut self.targets.machines);
    }

    pub(crate) fn on_heapster(&mut self, index: HeapsterIndex) {
        self.state.heapsters.scrape(index, &mut self.targets);
    }

    pub(crate) fn start_prometheus(&mut self, placement: Placement) {
        self.state.prometheus.start(placement, &mut self.targets.machines);
    }

    pub(crate) fn on_prometheus(&mut self, index: PrometheusIndex) {
        self.state.prometheus.scrape(index, &mut self.targets);
    }

    pub(crate) fn scrape_if_due(&mut self, index: MetricsServerIndex) {
        self.state.metrics_servers.scrape_if_due(index, &mut self.targets);
    }
}

/// What a scrape reads, and the machines on which the scrapers themselves run.
struct Targets<'a> {
    machines: Machines<'a>,
    fabric: &'a Fabric,
    actors: &'a Actors,
    /// A kubelet asks it who may read metrics.
    control_plane: &'a ControlPlane,
    loads: &'a [Load],
}

impl Targets<'_> {
    fn can_reach(&self, from: NodeIndex, to: NodeIndex) -> bool {
        let nodes = &*self.machines.nodes;
        nodes[to].is_on && self.fabric.can_reach(&nodes[from].name, &nodes[to].name)
    }

    /// The nodes that a scraper on `from` can reach.
    fn reachable_from(&self, from: NodeIndex) -> impl Iterator<Item = &ClusterNode> {
        let nodes = &*self.machines.nodes;
        nodes.indices().filter(move |to| self.can_reach(from, *to)).map(|index| &nodes[index])
    }

    fn is_kubelet_up(&self, node: NodeIndex) -> bool {
        self.actors[self.machines.nodes[node].actor].is_up
    }

    /// What a kubelet serves at `/metrics/resource`.
    fn resource_metrics(&mut self, node: NodeIndex) -> ResourceMetrics {
        let now = self.machines.now();
        let node = &mut self.machines.nodes[node];
        node.kubelet.resource_metrics(&mut node.machine, now)
    }
}
