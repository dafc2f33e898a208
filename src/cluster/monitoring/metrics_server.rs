//! Runs metrics-server: scrapes the kubelets and serves the requests that the API aggregation layer
//! proxies to it.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{CallId, Credentials, Request};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimDuration};
use podlab_kubelet::{Counters, ResourceMetrics};
use podlab_machine::ContainerId;
use podlab_model::Meta;
use podlab_model::core::Node;
use podlab_monitoring::metrics_server::unavailable;
use podlab_monitoring::{Batch, MetricsServer, Point};

use crate::actor::{ActorId, Role};
use crate::index::{MetricsServerIndex, NodeIndex};
use crate::networking::connection_path::PathEnd;
use crate::state::Cluster;
use ::podlab_apiserver;

/// The component name in the image catalogue.
pub(crate) const COMPONENT: &str = "metrics-server";
const KUBELET_PORT: u16 = 10250;

/// A metrics server that runs, or has run, in a container.
#[derive(Clone, Debug)]
pub(crate) struct MetricsProcess {
    node_index: NodeIndex,
    container: ContainerId,
    actor: ActorId,
    pub(crate) server: MetricsServer,
    is_ready: bool,
}

impl Cluster {
    pub(crate) fn start_metrics_server(
        &mut self,
        node_index: NodeIndex,
        container: ContainerId,
        cause: CauseId,
    ) {
        let Some(running) = self.nodes[node_index].machine.container(container) else { return };
        let server = MetricsServer::new(running.argv.iter().map(String::as_str));
        let role = Role::MetricsServer(self.monitoring.metrics_servers.next_index());
        let Some((actor, _)) = self.add_pod_actor(node_index, container, role, COMPONENT) else {
            return;
        };
        self.monitoring.metrics_servers.push(MetricsProcess {
            node_index,
            container,
            actor,
            server,
            is_ready: false,
        });
        self.call_actor(actor, cause, None);
    }

    pub(crate) fn is_metrics_server_up(&self, index: MetricsServerIndex) -> bool {
        let process = &self.monitoring.metrics_servers[index];
        self.nodes.is_running(process.node_index, process.container)
    }

    pub(crate) fn scrape_if_due(&mut self, index: MetricsServerIndex) {
        if let Some(nodes) = self.monitoring.metrics_servers[index].server.take_due_scrape() {
            self.scrape_kubelets(index, &nodes);
        }
    }

    fn scrape_kubelets(&mut self, index: MetricsServerIndex, nodes: &[Arc<Node>]) {
        let MetricsProcess { node_index, container, actor, .. } =
            self.monitoring.metrics_servers[index];
        let now = self.now;
        let mut batch = Batch::default();
        for node in nodes {
            match self.scrape_kubelet(index, actor, node) {
                Ok(metrics) => add_to_batch(&mut batch, &node.metadata.name().into(), &metrics),
                Err(error) => {
                    let line = format!(
                        "\"Failed to scrape node\" err={error:?} node=\"{}\"",
                        node.metadata.name()
                    );
                    self.nodes[node_index].machine.write_component_log(now, container, &line);
                }
            }
        }

        let process = &mut self.monitoring.metrics_servers[index];
        process.server.store(batch);
        let is_ready = process.server.is_ready();
        if std::mem::replace(&mut process.is_ready, is_ready) != is_ready {
            self.nodes[node_index].machine.set_component_ready(now, container, is_ready);
        }
        self.schedule_machine_wake(node_index);
    }

    /// Fetches `/metrics/resource`. Errors are worded like those of Go's HTTP client.
    fn scrape_kubelet(
        &mut self,
        index: MetricsServerIndex,
        actor: ActorId,
        node: &Node,
    ) -> Result<ResourceMetrics, String> {
        let name = node.metadata.name();
        let addresses =
            node.status.as_ref().and_then(|status| status.addresses.as_deref()).unwrap_or_default();
        let address = addresses
            .iter()
            .find(|one| one.type_ == "InternalIP")
            .map_or(name, |one| one.address.as_str());
        let failed = |reason: &str| {
            Err(format!("Get \"https://{address}:{KUBELET_PORT}/metrics/resource\": {reason}"))
        };

        let host = Arc::clone(&self.actors[actor].identity.host);
        let Some(target) = self.nodes.find(name) else { return failed("no route to host") };
        if !self.nodes[target].is_on || !self.networking.can_reach(&host, name) {
            return failed("context deadline exceeded");
        }
        if !self.actors[self.nodes[target].actor].is_up {
            return failed(&format!(
                "dial tcp {address}:{KUBELET_PORT}: connect: connection refused"
            ));
        }
        // A kubelet signs its certificate itself unless its configuration says
        // `serverTLSBootstrap`.
        let is_signed = self.nodes[target].config.settings.server_tls_bootstrap;
        if !is_signed && !self.monitoring.metrics_servers[index].server.skips_tls_verify() {
            return failed(&format!(
                "tls: failed to verify certificate: x509: cannot validate certificate for {address} because it doesn't contain any \
                 IP SANs"
            ));
        }
        if !self.may_read_metrics(actor, name) {
            return Err("request failed, status: \"403 Forbidden\"".to_owned());
        }

        let now = self.now;
        let entry = &mut self.nodes[target];
        Ok(entry.kubelet.resource_metrics(&mut entry.machine, now))
    }

    /// The kubelet's authorization check: whether the caller may get `nodes/metrics`.
    fn may_read_metrics(&self, actor: ActorId, node: &str) -> bool {
        let user = &self.actors[actor].identity.user;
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
        self.authorize(&credentials, &attributes).is_some_and(|verdict| verdict.is_ok())
    }

    /// Proxies a request for an aggregated API to the add-on's Service.
    pub(crate) fn proxy_to_service(
        &mut self,
        caller: ActorId,
        call_id: CallId,
        service: (Arc<str>, Arc<str>),
        cause: CauseId,
        delay: SimDuration,
    ) {
        let Some(request) =
            self.control_plane.open_requests.remove(caller, call_id).and_then(|open| open.request)
        else {
            return;
        };

        let outcome = match self.metrics_server_behind(&service) {
            Some(index) => {
                let target =
                    self.nodes[self.monitoring.metrics_servers[index].node_index].name.clone();
                let round_trip = self.latency("", &target) * 2;
                let outcome = self.monitoring.metrics_servers[index]
                    .server
                    .serve(&request, self.now + round_trip)
                    .map(Into::into);
                return self.deliver(
                    caller,
                    cause,
                    Incoming::Response { ticket: call_id, outcome },
                    delay + round_trip,
                );
            }
            None => Err(unavailable(verb_of(&request), request.kind)),
        };
        self.deliver(caller, cause, Incoming::Response { ticket: call_id, outcome }, delay);
    }

    /// The first running, reachable metrics server among the Service's ready endpoints.
    fn metrics_server_behind(&self, service: &(Arc<str>, Arc<str>)) -> Option<MetricsServerIndex> {
        let version = self.networking.services.table().newest(service)?;
        let is_backend = |process: &MetricsProcess| {
            let machine = &self.nodes[process.node_index].machine;
            let sandbox = machine
                .container(process.container)
                .and_then(|container| machine.sandbox(container.sandbox));
            let ip = sandbox.and_then(|sandbox| sandbox.config.ip);
            let endpoint = version.endpoints.iter().find(|one| one.is_ready && ip == Some(one.ip));
            let port = endpoint.and_then(|one| one.ports.values().next().copied());
            let (Some(ip), Some(port)) = (ip, port) else { return false };

            let is_reachable = self.control_plane.nodes.iter().any(|control_plane| {
                let path = self.router().tcp_path(
                    &self.router().sender_on(&control_plane.name),
                    (ip, port).into(),
                    &mut self.networking.random.clone(),
                );
                matches!(path.end, PathEnd::Arrives(..))
            });
            self.nodes.is_running(process.node_index, process.container) && is_reachable
        };
        self.monitoring.metrics_servers.position(is_backend)
    }
}

/// client-go names the verb by the HTTP method.
fn verb_of(request: &Request) -> &'static str {
    match request.verb {
        podlab_apiserver::Verb::List => "get",
        verb => verb.as_str(),
    }
}

fn add_to_batch(batch: &mut Batch, node: &Arc<str>, metrics: &ResourceMetrics) {
    let point = |counters: &Counters| Point {
        started_at: counters.started_at,
        at: metrics.at,
        cpu: counters.cpu,
        memory: counters.memory,
    };
    batch.nodes.insert(Arc::clone(node), point(&metrics.node));
    for container in &metrics.containers {
        let pod = batch
            .pods
            .entry((Arc::clone(&container.namespace), Arc::clone(&container.pod)))
            .or_default();
        pod.insert(Arc::clone(&container.name), point(&container.counters));
    }
}
