//! HTTP reverse proxying at ingress controllers: direct responses, upstream requests, timeouts and
//! retries.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SortedMap};
use podlab_machine::cri::{HttpRequest, HttpResponse, OutgoingResult, SocketOutcome};
use podlab_network::{AccessLogEntry, RoutingDecision, Upstream, UpstreamError};

use super::connection_path::Router;
use super::hop::{Hop, Origin};
use super::traffic::{Dial, Traffic};
use crate::index::{AddonIndex, NodeIndex};

/// The requests that are between an ingress controller and an endpoint.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReverseProxy {
    requests: SortedMap<u64, ProxiedRequest>,
    next_id: u64,
}

/// What an ingress controller on `node` sends back to its client.
pub(super) struct Answer {
    pub(super) node: NodeIndex,
    pub(super) origin: Origin,
    pub(super) outcome: SocketOutcome,
}

/// The client's side of a request.
#[derive(Clone, Debug)]
struct Downstream {
    addon: AddonIndex,
    origin: Origin,
    /// The original request, before any rewriting.
    request: HttpRequest,
}

/// A request that a balancer has forwarded upstream.
#[derive(Clone, Debug)]
struct ProxiedRequest {
    downstream: Downstream,
    upstream: Box<Upstream>,
    /// The endpoints that have not been tried.
    remaining: Vec<SocketAddr>,
    /// Counts from 1. Results and timeouts carry it, so that those of earlier attempts are ignored.
    attempt: u32,
    /// Whether the endpoint has accepted the connection. Cleared when the connect timer fires.
    is_connected: bool,
    /// Set if the connection was established when the connect timer fired.
    awaits_response: bool,
    last_endpoint: Option<SocketAddr>,
    cause: CauseId,
}

impl ReverseProxy {
    /// Routes a request that has reached a balancer. Like the other handlers, it returns `None`
    /// while the client has to wait.
    pub(super) fn accept(
        &mut self,
        addon: AddonIndex,
        origin: Origin,
        request: HttpRequest,
        cause: CauseId,
        traffic: &mut Traffic<'_>,
    ) -> Option<Answer> {
        let addons = &mut traffic.networking.addons;
        let request_number = addons.next_request_number(addon, &request);
        let balancer = addons.balancer(addon)?;
        if request.tls.is_some() && !balancer.accepts_tls(request.port) {
            // A TLS handshake on a plaintext port.
            let node = addons.placement(addon).node;
            return Some(Answer { node, origin, outcome: SocketOutcome::Connected });
        }

        let decision = balancer.route(&request, request_number);
        let downstream = Downstream { addon, origin, request };
        match decision {
            RoutingDecision::Respond { response, upstream, .. } => {
                downstream.respond(response, &upstream, None, traffic)
            }
            RoutingDecision::Forward(upstream) => {
                let id = self.next_id;
                self.next_id += 1;
                let proxied = ProxiedRequest {
                    downstream,
                    remaining: upstream.endpoints.clone(),
                    upstream,
                    attempt: 0,
                    is_connected: false,
                    awaits_response: false,
                    last_endpoint: None,
                    cause,
                };
                self.requests.insert(id, proxied);
                // The error matters only if there is no endpoint to try at all.
                self.try_next_endpoint(id, UpstreamError::Refused, traffic)
            }
        }
    }

    pub(super) fn mark_connected(&mut self, id: u64, attempt: u32) {
        if let Some(proxied) = self.in_attempt(id, attempt) {
            proxied.is_connected = true;
        }
    }

    /// Called twice per attempt: for the connect timeout, then for the read timeout.
    pub(super) fn on_timeout(
        &mut self,
        id: u64,
        attempt: u32,
        traffic: &mut Traffic<'_>,
    ) -> Option<Answer> {
        let proxied = self.in_attempt(id, attempt)?;

        // A connection that was made in time survives the connect timeout.
        if proxied.is_connected {
            proxied.is_connected = false;
            proxied.awaits_response = true;
            return None;
        }

        let failure = if proxied.awaits_response {
            UpstreamError::ReadTimeout
        } else {
            UpstreamError::ConnectTimeout
        };
        self.try_next_endpoint(id, failure, traffic)
    }

    pub(super) fn on_response(
        &mut self,
        id: u64,
        attempt: u32,
        result: OutgoingResult,
        traffic: &mut Traffic<'_>,
    ) -> Option<Answer> {
        // The answer to an earlier attempt comes too late.
        self.in_attempt(id, attempt)?;

        match result {
            OutgoingResult::Http(mut response) => {
                let proxied = self.requests.remove(&id)?;
                proxied.upstream.response_headers.apply(&mut response.headers);
                proxied.respond(response, traffic)
            }
            OutgoingResult::Reset => self.try_next_endpoint(id, UpstreamError::Reset, traffic),
            _ => self.try_next_endpoint(id, UpstreamError::Refused, traffic),
        }
    }

    /// The name of the node whose balancer forwarded the request, while it waits for the response.
    pub(super) fn host_of(&self, id: u64, router: Router<'_>) -> Option<Arc<str>> {
        let placement =
            router.networking.addons.placement(self.requests.get(&id)?.downstream.addon);
        Some(Arc::clone(&router.nodes[placement.node].name))
    }

    /// The request, unless it has been answered or has moved on to another endpoint.
    fn in_attempt(&mut self, id: u64, attempt: u32) -> Option<&mut ProxiedRequest> {
        self.requests.get_mut(&id).filter(|proxied| proxied.attempt == attempt)
    }

    /// Forwards the request to the next endpoint, or responds with the last failure if no attempt
    /// is left.
    fn try_next_endpoint(
        &mut self,
        id: u64,
        failure: UpstreamError,
        traffic: &mut Traffic<'_>,
    ) -> Option<Answer> {
        let proxied = self.requests.get_mut(&id)?;
        // With `tries` of 0, every endpoint is tried.
        if !proxied.remaining.is_empty() && proxied.attempt != proxied.upstream.tries {
            proxied.forward(id, traffic);
            return None;
        }

        let proxied = self.requests.remove(&id)?;
        let balancer = traffic.networking.addons.balancer(proxied.downstream.addon)?;
        proxied.respond(balancer.error_response(failure), traffic)
    }
}

impl ProxiedRequest {
    /// Begins the next attempt.
    fn forward(&mut self, id: u64, traffic: &mut Traffic<'_>) {
        let to = self.remaining.remove(0);
        self.attempt += 1;
        self.last_endpoint = Some(to);
        self.is_connected = false;
        self.awaits_response = false;
        traffic.networking.requests.note_upstream(self.downstream.origin, to.ip());

        // The balancer terminates TLS, and the endpoint sees it as the client.
        let sender = traffic.router().addon_sender(self.downstream.addon);
        let mut request =
            HttpRequest { tls: None, from: sender.ip, ..self.downstream.request.clone() };
        if let Some(path) = &self.upstream.path {
            request.path = Arc::clone(path);
        }
        self.upstream.request_headers.apply(&mut request.headers);

        let origin = Origin::Proxied(id, self.attempt);
        traffic.schedule(self.upstream.connect_timeout, Hop::Timeout { origin });
        traffic.schedule(self.upstream.read_timeout, Hop::Timeout { origin });
        traffic.connect(Dial { origin, sender, to, request: Some(request), cause: self.cause });
    }

    fn respond(self, response: HttpResponse, traffic: &mut Traffic<'_>) -> Option<Answer> {
        self.downstream.respond(response, &self.upstream.name, self.last_endpoint, traffic)
    }
}

impl Downstream {
    /// Writes the access log, and returns what the client gets.
    fn respond(
        self,
        response: HttpResponse,
        upstream: &str,
        endpoint: Option<SocketAddr>,
        traffic: &mut Traffic<'_>,
    ) -> Option<Answer> {
        let Self { addon, origin, request } = self;
        let machines = &mut traffic.machines;
        let balancer = traffic.networking.addons.balancer(addon)?;
        let placement = traffic.networking.addons.placement(addon);
        let node = placement.node;
        // The balancer may have died while it waited for the endpoint.
        if !machines.nodes.is_running(placement) {
            return Some(Answer { node, origin, outcome: SocketOutcome::Reset });
        }

        let certificate = request.tls.as_deref().map(|host| balancer.certificate(host));
        let response = HttpResponse { certificate, ..response };
        let entry = AccessLogEntry {
            at: machines.now(),
            request: &request,
            response: &response,
            upstream,
            endpoint,
        };
        if let Some(line) = balancer.access_log_line(&entry) {
            machines.log(placement, &line);
            machines.wake(node);
        }

        Some(Answer { node, origin, outcome: SocketOutcome::Answered(response) })
    }
}
