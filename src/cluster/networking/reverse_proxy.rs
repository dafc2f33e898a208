//! HTTP reverse proxying at ingress controllers: direct responses, upstream requests, timeouts and
//! retries.

use std::net::SocketAddr;
use std::sync::Arc;

use podlab_engine::{CauseId, SortedMap};
use podlab_machine::cri::{HttpRequest, HttpResponse, OutgoingResult, SocketOutcome};
use podlab_network::{AccessLogEntry, RoutingDecision, Upstream, UpstreamError};

use crate::index::AddonIndex;
use crate::networking::traffic::{Hop, Origin};
use crate::signal::Signal;
use crate::state::Cluster;

#[derive(Clone, Debug, Default)]
pub(crate) struct InFlightRequests {
    requests: SortedMap<u64, ProxiedRequest>,
    next_id: u64,
}

/// A request that a balancer has forwarded upstream.
#[derive(Clone, Debug)]
struct ProxiedRequest {
    addon_index: AddonIndex,
    origin: Origin,
    /// The original request, before any rewriting.
    request: HttpRequest,
    upstream: Box<Upstream>,
    remaining: Vec<SocketAddr>,
    attempt: u32,
    /// Whether the endpoint has accepted the connection. Cleared when the connect timer fires.
    is_connected: bool,
    /// Set if the connection was established when the connect timer fired.
    awaits_response: bool,
    last_endpoint: Option<SocketAddr>,
    cause: CauseId,
}

impl InFlightRequests {
    pub(crate) fn mark_connected(&mut self, id: u64, attempt: u32) {
        if let Some(proxied) = self.in_attempt(id, attempt) {
            proxied.is_connected = true;
        }
    }

    /// The request, unless it has been answered or has moved on to another endpoint.
    fn in_attempt(&mut self, id: u64, attempt: u32) -> Option<&mut ProxiedRequest> {
        self.requests.get_mut(&id).filter(|proxied| proxied.attempt == attempt)
    }
}

impl Cluster {
    /// Routes a request that has reached a balancer.
    pub(crate) fn accept_proxied(
        &mut self,
        addon_index: AddonIndex,
        origin: Origin,
        request: HttpRequest,
        cause: CauseId,
    ) {
        let request_number = self.networking.addons.next_request_number(addon_index);
        let Some(balancer) = self.networking.addons.balancer(addon_index) else { return };
        if request.tls.is_some() && !balancer.accepts_tls(request.port) {
            // A TLS handshake on a plaintext port.
            return self.on_socket_done(
                self.networking.addons.location(addon_index).0,
                origin,
                SocketOutcome::Connected,
            );
        }

        match balancer.route(&request, request_number) {
            RoutingDecision::Respond { response, upstream, .. } => {
                self.respond_downstream(addon_index, origin, &request, &upstream, None, response);
            }
            RoutingDecision::Forward(upstream) => {
                let in_flight = &mut self.networking.addons.in_flight;
                let id = in_flight.next_id;
                in_flight.next_id += 1;
                let proxied = ProxiedRequest {
                    addon_index,
                    origin,
                    request,
                    remaining: upstream.endpoints.clone(),
                    upstream,
                    attempt: 0,
                    is_connected: false,
                    awaits_response: false,
                    last_endpoint: None,
                    cause,
                };
                in_flight.requests.insert(id, proxied);
                self.try_next_endpoint(id, UpstreamError::Refused);
            }
        }
    }

    /// Forwards the request to the next endpoint, or responds with the last failure if no attempt
    /// is left.
    fn try_next_endpoint(&mut self, id: u64, failure: UpstreamError) {
        let Some(proxied) = self.networking.addons.in_flight.requests.get_mut(&id) else { return };
        if proxied.remaining.is_empty() || proxied.attempt == proxied.upstream.tries {
            let Some(ProxiedRequest {
                addon_index, origin, request, upstream, last_endpoint, ..
            }) = self.networking.addons.in_flight.requests.remove(&id)
            else {
                return;
            };
            let Some(response) = self
                .networking
                .addons
                .balancer(addon_index)
                .map(|balancer| balancer.error_response(failure))
            else {
                return;
            };
            return self.respond_downstream(
                addon_index,
                origin,
                &request,
                &upstream.name,
                last_endpoint,
                response,
            );
        }

        let to = proxied.remaining.remove(0);
        proxied.attempt += 1;
        proxied.last_endpoint = Some(to);
        proxied.is_connected = false;
        proxied.awaits_response = false;

        let cause = proxied.cause;
        let attempt = proxied.attempt;
        let addon_index = proxied.addon_index;
        let timeouts = [proxied.upstream.connect_timeout, proxied.upstream.read_timeout];

        let path =
            proxied.upstream.path.clone().unwrap_or_else(|| Arc::clone(&proxied.request.path));
        // The balancer terminates TLS.
        let mut request = HttpRequest { path, tls: None, ..proxied.request.clone() };
        proxied.upstream.request_headers.apply(&mut request.headers);
        let sender = self.router().addon_sender(addon_index);
        request.from = sender.ip;

        let origin = Origin::Proxied(id, attempt);
        for timeout in timeouts {
            self.schedule_after(timeout, Signal::Hop(Box::new(Hop::Timeout { origin })));
        }
        self.open_connection(origin, &sender, to, Some(request), cause);
    }

    /// Called twice per attempt: for the connect timeout, then for the read timeout.
    pub(crate) fn on_upstream_timeout(&mut self, id: u64, attempt: u32) {
        let Some(proxied) = self.networking.addons.in_flight.in_attempt(id, attempt) else {
            return;
        };

        // A connection that was made in time survives the connect timeout.
        if std::mem::replace(&mut proxied.is_connected, false) {
            proxied.awaits_response = true;
            return;
        }

        let failure = if proxied.awaits_response {
            UpstreamError::ReadTimeout
        } else {
            UpstreamError::ConnectTimeout
        };
        self.try_next_endpoint(id, failure);
    }

    pub(crate) fn on_upstream_response(&mut self, id: u64, attempt: u32, result: OutgoingResult) {
        // The answer to an earlier attempt comes too late.
        if self.networking.addons.in_flight.in_attempt(id, attempt).is_none() {
            return;
        }

        let mut response = match result {
            OutgoingResult::Http(response) => response,
            OutgoingResult::Reset => return self.try_next_endpoint(id, UpstreamError::Reset),
            _ => return self.try_next_endpoint(id, UpstreamError::Refused),
        };

        let Some(ProxiedRequest { addon_index, origin, request, upstream, last_endpoint, .. }) =
            self.networking.addons.in_flight.requests.remove(&id)
        else {
            return;
        };
        upstream.response_headers.apply(&mut response.headers);
        self.respond_downstream(
            addon_index,
            origin,
            &request,
            &upstream.name,
            last_endpoint,
            response,
        );
    }

    /// Responds to the client and writes the access log.
    fn respond_downstream(
        &mut self,
        addon_index: AddonIndex,
        origin: Origin,
        request: &HttpRequest,
        upstream: &str,
        endpoint: Option<SocketAddr>,
        response: HttpResponse,
    ) {
        let now = self.now;
        let is_up = self.networking.addons.is_up(addon_index, &self.nodes);
        let (node_index, container) = self.networking.addons.location(addon_index);
        let Some(balancer) = self.networking.addons.balancer(addon_index) else { return };
        if !is_up {
            return self.on_socket_done(node_index, origin, SocketOutcome::Reset);
        }

        let certificate = request.tls.as_deref().map(|host| balancer.certificate(host));
        let response = HttpResponse { certificate, ..response };
        if let Some(line) = balancer.access_log_line(&AccessLogEntry {
            at: now,
            request,
            response: &response,
            upstream,
            endpoint,
        }) {
            self.nodes[node_index].machine.write_component_log(now, container, &line);
            self.schedule_machine_wake(node_index);
        }

        self.on_socket_done(node_index, origin, SocketOutcome::Answered(response));
    }

    /// The name of the node whose balancer forwarded the request.
    pub(crate) fn proxy_host(&self, id: u64) -> Arc<str> {
        let host_index = self
            .networking
            .addons
            .in_flight
            .requests
            .get(&id)
            .map(|proxied| self.networking.addons.location(proxied.addon_index).0);
        host_index.map(|node_index| Arc::clone(&self.nodes[node_index].name)).unwrap_or_default()
    }
}
