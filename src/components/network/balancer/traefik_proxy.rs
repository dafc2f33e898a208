//! Traefik's data plane: routes requests with the routers that its controller has built.

use std::sync::Arc;

use podlab_engine::SimDuration;
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse};

use super::backends::Port;
use super::routes::Router;
use super::routing::{
    AccessLogEntry, HttpBalancer, Matched, RoutingDecision, Upstream, UpstreamError, header,
    round_robin,
};
use super::traefik::Traefik;

/// Source: `serversTransport.forwardingTimeouts`, `dialTimeout`. Traefik has no default response
/// timeout.
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(30);
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(86_400);

impl Traefik {
    fn router_for(&self, request: &HttpRequest) -> Option<&Router> {
        // The routers are in the order of the routes' age, so the older one wins a tie.
        let mut best: Option<(_, &Router)> = None;
        for router in self.routers.iter() {
            let Some(rank) = router.rank(request) else { continue };
            if best.as_ref().is_none_or(|(known, _)| rank > *known) {
                best = Some((rank, router));
            }
        }
        best.map(|(_, router)| router)
    }
}

impl HttpBalancer for Traefik {
    fn hop_name(&self) -> &'static str {
        "gateway"
    }

    fn listens(&self, port: u16) -> bool {
        self.ports.contains(&port)
    }

    /// Traefik detects TLS from the first bytes, on every port.
    fn accepts_tls(&self, port: u16) -> bool {
        self.listens(port)
    }

    fn certificate(&self, host: &str) -> Arc<Certificate> {
        let found = self.certificates.iter().find(|certificate| certificate.matches_host(host));
        Arc::clone(found.unwrap_or(&self.default_certificate))
    }

    fn route(&self, request: &HttpRequest, request_number: usize) -> RoutingDecision {
        let Some(router) = self.router_for(request) else {
            let host = header(request, "host").unwrap_or_default();
            let reason = format!(
                "no HTTPRoute of a listener on {} takes host {host} and path {}",
                request.port, request.path
            );
            return respond(text_response(404, "404 page not found\n"), reason);
        };

        let name = format!("HTTPRoute {}", router.route);
        if let Some((code, to)) = router.redirect(request) {
            let headers = vec![("Location".to_owned(), to.clone())];
            return respond(
                HttpResponse::plain(code, headers, Arc::default()),
                format!("{name} sends everybody to {to}"),
            );
        }

        let Some((backend, is_usable)) = router.backend(request_number) else {
            return respond(text_response(500, ""), format!("{name} leads nowhere"));
        };

        // A backend without a namespace is in that of its route.
        let namespace = backend
            .to
            .namespace
            .as_deref()
            .or_else(|| router.route.split('/').next())
            .unwrap_or_default();
        let reason = format!("{name}: Service {namespace}/{}", backend.to.name);
        let port = backend.to.port.unwrap_or_default();
        let endpoints =
            self.backends.endpoints(namespace, &backend.to.name, Port::Number(port.into()));
        let endpoints = match endpoints {
            Ok(endpoints) if is_usable => endpoints,
            _ => {
                return respond(
                    text_response(500, ""),
                    format!("{reason} cannot be used, its status says why"),
                );
            }
        };
        if endpoints.is_empty() {
            return respond(
                text_response(503, "no available server\n"),
                format!("{reason} has no ready endpoint"),
            );
        }

        let (request_headers, response_headers) = router.header_changes();
        RoutingDecision::Forward(Box::new(Upstream {
            name: format!("httproute-{}@kubernetesgateway", router.route.replace('/', "-")),
            reason,
            endpoints: round_robin(endpoints, request_number),
            path: router.rewritten_path(request),
            request_headers,
            response_headers,
            connect_timeout: router
                .timeout()
                .map_or(CONNECT_TIMEOUT, |timeout| timeout.min(CONNECT_TIMEOUT)),
            read_timeout: router.timeout().unwrap_or(READ_TIMEOUT),
            tries: 1,
        }))
    }

    fn matched(&self, request: &HttpRequest) -> Option<Matched> {
        let router = self.router_for(request)?;
        let (namespace, name) = router.route.split_once('/')?;
        let backends = router.rule.backend_refs.iter().filter(|backend| backend.weight > 0);
        let services: Vec<String> = backends.map(|backend| backend.to.name.clone()).collect();
        Some(Matched {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            is_split: services.len() > 1,
            services,
        })
    }

    fn error_response(&self, failure: UpstreamError) -> HttpResponse {
        match failure {
            UpstreamError::Refused | UpstreamError::Reset => text_response(502, "Bad Gateway"),
            UpstreamError::ConnectTimeout | UpstreamError::ReadTimeout => {
                text_response(504, "Gateway Timeout")
            }
        }
    }

    /// Source: the common log format of its access log, without the count and the time at its end.
    fn access_log_line(&self, entry: &AccessLogEntry<'_>) -> Option<String> {
        let endpoint =
            entry.endpoint.map_or_else(|| "-".to_owned(), |endpoint| format!("http://{endpoint}"));
        self.has_access_log
            .then(|| format!("{} \"{}\" \"{endpoint}\"", entry.combined_log_line(), entry.upstream))
    }

    fn take_log_lines(&mut self) -> Vec<String> {
        Vec::new()
    }
}

fn text_response(status: u16, body: &str) -> HttpResponse {
    let headers = vec![("Content-Type".to_owned(), "text/plain; charset=utf-8".to_owned())];
    HttpResponse::plain(status, headers, body.as_bytes().into())
}

/// A response of Traefik's own, which the access log lists without a router.
fn respond(response: HttpResponse, reason: String) -> RoutingDecision {
    RoutingDecision::respond(response, "-", reason)
}
