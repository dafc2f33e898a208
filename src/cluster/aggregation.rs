//! Runs metrics-server: scrapes the kubelets and serves the requests that the API aggregation layer proxies to it.

use std::sync::Arc;

use podlab_apiserver::authorization::Attributes;
use podlab_apiserver::{CallId, Credentials, Request};
use podlab_client::Incoming;
use podlab_engine::{CauseId, SimDuration};
use podlab_kubelet::{Counters, ResourceMetrics};
use podlab_machine::{ContainerId, ContainerState};
use podlab_model::Meta;
use podlab_model::core::Node;
use podlab_monitoring::metrics_server::unavailable;
use podlab_monitoring::{Batch, MetricsServer, Point};

use super::actor::{ActorId, Role};
use super::state::Cluster;

/// The component name in the image catalogue.
const COMPONENT: &str = "metrics-server";
const KUBELET_PORT: u16 = 10250;

/// A metrics server that runs, or has run, in a container.
#[derive(Clone, Debug)]
pub(super) struct MetricsProcess {
    node_index: usize,
    container: ContainerId,
    actor: ActorId,
    pub(super) server: MetricsServer,
    is_ready: bool,
}

impl Cluster {
    /// Starts the add-on logic for a container that runs a known component.
    pub(super) fn on_container_started(&mut self, node_index: usize, container: ContainerId, cause: CauseId) {
        let entry = &self.nodes[node_index];
        match entry.machine.component_of(container) {
            Some(COMPONENT) => {}
            Some(super::heapster::COMPONENT) => return self.start_heapster(node_index, container),
            Some(super::prometheus::COMPONENT) => return self.start_prometheus(node_index, container),
            Some(component)
                if super::network_addons::COMPONENTS.contains(&component)
                    || super::dns::COMPONENTS.contains(&component) =>
            {
                let component = component.to_owned();
                return self.start_network_addon(node_index, container, &component, cause);
            }
            Some(agent) if super::plugins::COMPONENTS.contains(&agent) => {
                return self.on_plugin_started(node_index, container, cause);
            }
            _ => return,
        }
        let Some(running) = entry.machine.container(container) else { return };
        let server = MetricsServer::new(running.argv.iter().map(String::as_str));
        let role = Role::MetricsServer(self.metrics_servers.len());
        let Some((actor, _)) = self.add_pod_actor(node_index, container, role, COMPONENT) else { return };
        self.metrics_servers.push(MetricsProcess { node_index, container, actor, server, is_ready: false });
        self.call_actor(actor, cause, None);
    }

    pub(super) fn is_metrics_server_up(&self, index: usize) -> bool {
        self.is_metrics_process_running(&self.metrics_servers[index])
    }

    pub(super) fn scrape_if_due(&mut self, index: usize) {
        if let Some(nodes) = self.metrics_servers[index].server.take_due_scrape() {
            self.scrape_kubelets(index, &nodes);
        }
    }

    fn is_metrics_process_running(&self, process: &MetricsProcess) -> bool {
        let node = &self.nodes[process.node_index];
        let state = node.machine.container(process.container).map(|container| container.state);
        node.is_on && state == Some(ContainerState::Running)
    }

    fn scrape_kubelets(&mut self, index: usize, nodes: &[Arc<Node>]) {
        let MetricsProcess { node_index, container, actor, .. } = self.metrics_servers[index];
        let (now, mut batch) = (self.now, Batch::default());
        for node in nodes {
            match self.scrape_kubelet(index, actor, node) {
                Ok(metrics) => add_to_batch(&mut batch, &node.metadata.name().into(), &metrics),
                Err(error) => {
                    let line = format!("\"Failed to scrape node\" err={error:?} node=\"{}\"", node.metadata.name());
                    self.node_mut(node_index).machine.write_component_log(now, container, &line);
                }
            }
        }
        let process = &mut self.metrics_servers[index];
        process.server.store(batch);
        let is_ready = process.server.is_ready();
        if std::mem::replace(&mut process.is_ready, is_ready) != is_ready {
            self.node_mut(node_index).machine.set_component_ready(now, container, is_ready);
        }
        self.schedule_machine_wake(node_index);
    }

    /// Fetches `/metrics/resource`. Errors are worded like those of Go's HTTP client.
    fn scrape_kubelet(&mut self, index: usize, actor: ActorId, node: &Node) -> Result<ResourceMetrics, String> {
        let name = node.metadata.name();
        let addresses = node.status.as_ref().and_then(|status| status.addresses.as_deref()).unwrap_or_default();
        let address = addresses.iter().find(|one| one.type_ == "InternalIP").map_or(name, |one| one.address.as_str());
        let failed = |reason: &str| Err(format!("Get \"https://{address}:{KUBELET_PORT}/metrics/resource\": {reason}"));
        let host = Arc::clone(&self.actors[actor.0 as usize].identity.host);
        let Some(target) = self.node_by_name.get(name).copied() else { return failed("no route to host") };
        if !self.nodes[target].is_on || !self.can_reach(&host, name) {
            return failed("context deadline exceeded");
        }
        if !self.actors[self.nodes[target].actor.0 as usize].is_up {
            return failed(&format!("dial tcp {address}:{KUBELET_PORT}: connect: connection refused"));
        }
        // A kubelet signs its certificate itself unless its configuration says `serverTLSBootstrap`.
        if !self.metrics_servers[index].server.skips_tls_verify() {
            return failed(&format!(
                "tls: failed to verify certificate: x509: cannot validate certificate for {address} because it doesn't contain any \
                 IP SANs"
            ));
        }
        if !self.may_read_metrics(actor, name) {
            return Err("request failed, status: \"403 Forbidden\"".to_owned());
        }
        let now = self.now;
        let entry = self.node_mut(target);
        Ok(entry.kubelet.resource_metrics(&mut entry.machine, now))
    }

    /// The kubelet's authorization check: whether the caller may get `nodes/metrics`.
    fn may_read_metrics(&self, actor: ActorId, node: &str) -> bool {
        let user = &self.actors[actor.0 as usize].identity.user;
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
    pub(super) fn proxy_to_service(
        &mut self,
        caller: ActorId,
        call_id: CallId,
        service: (Arc<str>, Arc<str>),
        cause: CauseId,
        delay: SimDuration,
    ) {
        let Some(request) = self.open_requests.remove(&(caller, call_id)).and_then(|open| open.request) else { return };
        let outcome = match self.metrics_server_behind(&service) {
            Some(index) => {
                let target = self.nodes[self.metrics_servers[index].node_index].name.clone();
                let round_trip = self.latency("", &target) * 2;
                let outcome = self.metrics_servers[index].server.serve(&request, self.now + round_trip).map(Into::into);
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
    fn metrics_server_behind(&self, service: &(Arc<str>, Arc<str>)) -> Option<usize> {
        let version = self.network.1.table().newest(service)?;
        let is_backend = |process: &MetricsProcess| {
            let machine = &self.nodes[process.node_index].machine;
            let sandbox = machine.container(process.container).and_then(|container| machine.sandbox(container.sandbox));
            let ip = sandbox.and_then(|sandbox| sandbox.config.ip);
            let endpoint = version.endpoints.iter().find(|one| one.is_ready && ip == Some(one.ip));
            let port = endpoint.and_then(|one| one.ports.values().next().copied());
            let (Some(ip), Some(port)) = (ip, port) else { return false };
            let is_reachable = self.control_plane_nodes.iter().any(|control_plane| {
                let path = self.tcp_path(
                    &self.sender_on(&control_plane.name),
                    (ip, port).into(),
                    &mut self.traffic_random.clone(),
                );
                matches!(path.end, super::connection_path::PathEnd::Arrives(..))
            });
            self.is_metrics_process_running(process) && is_reachable
        };
        self.metrics_servers.iter().position(is_backend)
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
        let pod = batch.pods.entry((Arc::clone(&container.namespace), Arc::clone(&container.pod))).or_default();
        pod.insert(Arc::clone(&container.name), point(&container.counters));
    }
}
