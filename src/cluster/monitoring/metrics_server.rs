//! Runs metrics-server: scrapes the kubelets and serves the requests that the API aggregation layer
//! proxies to it.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{Credentials, Outcome, Request, Verb};
use podlab_engine::{SimDuration, SimTime};
use podlab_kubelet::{Counters, ResourceMetrics};
use podlab_model::Meta;
use podlab_model::core::Node;
use podlab_monitoring::metrics_server::unavailable;
use podlab_monitoring::{Batch, MetricsServer, Point};
use podlab_network::service_table::ServiceName;

use super::Targets;
use crate::actor::ActorId;
use crate::index::{IndexVec, MetricsServerIndex};
use crate::networking::connection_path::{PathEnd, Router};
use crate::nodes::Placement;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "metrics-server";
const KUBELET_PORT: u16 = 10250;

/// Every metrics server that runs, or has run, in a container.
#[derive(Clone, Debug, Default)]
pub(crate) struct MetricsServers(IndexVec<MetricsServerIndex, Process>);

#[derive(Clone, Debug)]
struct Process {
    placement: Placement,
    actor: ActorId,
    server: MetricsServer,
    is_ready: bool,
}

/// Why a kubelet gave no metrics, in the words of Go's HTTP client.
#[derive(Debug, thiserror::Error)]
enum ScrapeError {
    #[error("Get \"https://{0}:{KUBELET_PORT}/metrics/resource\": no route to host")]
    NoRoute(String),
    #[error("Get \"https://{0}:{KUBELET_PORT}/metrics/resource\": context deadline exceeded")]
    Timeout(String),
    #[error(
        "Get \"https://{0}:{KUBELET_PORT}/metrics/resource\": dial tcp {0}:{KUBELET_PORT}: connect: connection refused"
    )]
    Refused(String),
    #[error(
        "Get \"https://{0}:{KUBELET_PORT}/metrics/resource\": tls: failed to verify certificate: \
         x509: cannot validate certificate for {0} because it doesn't contain any IP SANs"
    )]
    SelfSigned(String),
    #[error("request failed, status: \"403 Forbidden\"")]
    Forbidden,
}

impl MetricsServers {
    pub(super) fn next_index(&self) -> MetricsServerIndex {
        self.0.next_index()
    }

    pub(super) fn add(&mut self, placement: Placement, actor: ActorId, server: MetricsServer) {
        self.0.push(Process { placement, actor, server, is_ready: false });
    }

    pub(crate) fn placement(&self, index: MetricsServerIndex) -> Placement {
        self.0[index].placement
    }

    pub(crate) fn component_mut(&mut self, index: MetricsServerIndex) -> &mut MetricsServer {
        &mut self.0[index].server
    }

    pub(super) fn scrape_if_due(&mut self, index: MetricsServerIndex, targets: &mut Targets<'_>) {
        let process = &mut self.0[index];
        if let Some(nodes) = process.server.take_due_scrape() {
            process.scrape(&nodes, targets);
        }
    }

    /// Lets the first server behind the Service answer. Also returns how long that takes.
    pub(super) fn serve(
        &self,
        service: &ServiceName,
        request: &Request,
        router: Router<'_>,
    ) -> (Outcome, SimDuration) {
        let Some(process) = self.0.iter().find(|process| process.is_backend(service, router))
        else {
            return (Err(unavailable(verb_of(request), request.kind)), SimDuration::ZERO);
        };

        let host = &router.nodes[process.placement.node].name;
        let round_trip = router.networking.fabric.latency("", host) * 2;
        (process.server.serve(request, router.now + round_trip).map(Into::into), round_trip)
    }
}

impl Process {
    fn scrape(&mut self, nodes: &[Arc<Node>], targets: &mut Targets<'_>) {
        let mut batch = Batch::default();
        for node in nodes {
            let name = node.metadata.name();
            match self.scrape_kubelet(node, targets) {
                Ok(metrics) => add_to_batch(&mut batch, &name.into(), &metrics),
                Err(error) => {
                    let error = error.to_string();
                    let line = format!("\"Failed to scrape node\" err={error:?} node=\"{name}\"");
                    targets.machines.log(self.placement, &line);
                }
            }
        }
        self.server.store(batch);

        let Placement { node, container } = self.placement;
        let machines = &mut targets.machines;
        let now = machines.now();
        if self.is_ready != self.server.is_ready() {
            self.is_ready = self.server.is_ready();
            machines.nodes[node].machine.set_component_ready(now, container, self.is_ready);
        }
        machines.wake(node);
    }

    /// Fetches `/metrics/resource`.
    fn scrape_kubelet(
        &self,
        node: &Node,
        targets: &mut Targets<'_>,
    ) -> Result<ResourceMetrics, ScrapeError> {
        let name = node.metadata.name();
        let address = internal_ip(node).unwrap_or(name).to_owned();
        let Some(target) = targets.machines.nodes.find(name) else {
            return Err(ScrapeError::NoRoute(address));
        };
        if !targets.can_reach(self.placement.node, target) {
            return Err(ScrapeError::Timeout(address));
        }
        if !targets.is_kubelet_up(target) {
            return Err(ScrapeError::Refused(address));
        }

        // A kubelet signs its certificate itself unless its configuration says
        // `serverTLSBootstrap`.
        let is_signed = targets.machines.nodes[target].config.settings.server_tls_bootstrap;
        if !is_signed && !self.server.skips_tls_verify() {
            return Err(ScrapeError::SelfSigned(address));
        }
        if !self.may_read_metrics(name, targets) {
            return Err(ScrapeError::Forbidden);
        }

        Ok(targets.resource_metrics(target))
    }

    /// The kubelet's authorization check: whether the caller may get `nodes/metrics`.
    fn may_read_metrics(&self, node: &str, targets: &Targets<'_>) -> bool {
        let user = &targets.actors[self.actor].identity.user;
        let attributes = Attributes {
            user,
            verb: "get",
            group: "",
            resource: "nodes",
            subresource: "metrics",
            namespace: "",
            name: node,
            fields: "",
            path: "",
        };
        let credentials = Credentials { user: Arc::clone(user), ..Credentials::default() };
        let verdict =
            targets.control_plane.authorize(&credentials, &attributes, targets.machines.now());
        matches!(verdict, Some(Ok(())))
    }

    /// Whether this server's Pod is a ready endpoint of the Service, and answers an API server
    /// there.
    fn is_backend(&self, service: &ServiceName, router: Router<'_>) -> bool {
        let Some(address) = self.address_in(service, router) else { return false };
        router.nodes.is_running(self.placement)
            && router.control_plane.nodes.iter().any(|host| {
                let path = router.preview_path("TCP", &router.sender_on(&host.name), address);
                matches!(path.end, PathEnd::Arrives(..))
            })
    }

    fn address_in(&self, service: &ServiceName, router: Router<'_>) -> Option<SocketAddr> {
        let ip = router.nodes.sandbox_of(self.placement)?.config.ip?;
        let endpoints = &router.networking.services.table().newest(service)?.endpoints;
        let endpoint = endpoints.iter().find(|endpoint| endpoint.is_ready && endpoint.ip == ip)?;
        Some(SocketAddr::new(ip, *endpoint.ports.values().next()?))
    }
}

fn internal_ip(node: &Node) -> Option<&str> {
    let addresses = node.status.as_ref()?.addresses.as_ref()?;
    Some(&addresses.iter().find(|address| address.type_ == "InternalIP")?.address)
}

/// client-go names the verb by the HTTP method.
fn verb_of(request: &Request) -> &'static str {
    match request.verb {
        Verb::List => "get",
        verb => verb.as_str(),
    }
}

fn add_to_batch(batch: &mut Batch, node: &Arc<str>, metrics: &ResourceMetrics) {
    batch.nodes.insert(Arc::clone(node), point(&metrics.node, metrics.at));
    for container in &metrics.containers {
        let pod = batch
            .pods
            .entry((Arc::clone(&container.namespace), Arc::clone(&container.pod)))
            .or_default();
        pod.insert(Arc::clone(&container.name), point(&container.counters, metrics.at));
    }
}

fn point(counters: &Counters, at: SimTime) -> Point {
    Point { started_at: counters.started_at, at, cpu: counters.cpu, memory: counters.memory }
}
