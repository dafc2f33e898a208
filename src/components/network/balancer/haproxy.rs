//! The HAProxy Ingress controller: balances across endpoints and retries the next one when a
//! connection fails.
//!
//! Models <https://github.com/haproxytech/kubernetes-ingress> v3.1. A refused connection gives 503,
//! where nginx gives 502. **Not modelled.** Its annotations and custom resources.

use std::sync::Arc;

use podlab_client::{Component, Ctx, Incoming};
use podlab_engine::SimDuration;
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse};
use podlab_model::Meta;

use super::ingresses::{Ingresses, has_tls_for, match_path_elements, port_of, tls_of};
use super::routing::{
    AccessLogEntry, HttpBalancer, Matched, RoutingDecision, Upstream, UpstreamError, header,
    https_url, round_robin,
};

/// The `spec.controller` of its IngressClasses.
const CONTROLLER: &str = "haproxy.org/ingress-controller/haproxy";
/// Source: its defaults `--http-bind-port` and `--https-bind-port`.
const HTTP_PORT: u16 = 8_080;
const HTTPS_PORT: u16 = 8_443;
/// Source: its defaults `timeout-connect` and `timeout-server`; `retries` of HAProxy is 3, with
/// `option redispatch`.
const CONNECT_TIMEOUT: SimDuration = SimDuration::from_secs(5);
const READ_TIMEOUT: SimDuration = SimDuration::from_secs(50);
const TRIES: u32 = 4;

#[derive(Clone, Debug)]
pub struct HaProxy {
    watched: Ingresses,
    default_certificate: Arc<Certificate>,
}

impl HaProxy {
    #[must_use]
    pub fn new<'a>(arguments: impl Iterator<Item = &'a str>, namespace: &str) -> Self {
        let subject = "CN=localhost".to_owned();
        Self {
            watched: Ingresses::new(CONTROLLER, "haproxy-kubernetes-ingress", arguments, namespace),
            default_certificate: Arc::new(Certificate {
                issuer: subject.clone(),
                subject,
                names: Vec::new(),
                valid: (0, i64::MAX),
            }),
        }
    }
}

impl HttpBalancer for HaProxy {
    fn hop_name(&self) -> &'static str {
        "ingress"
    }

    fn listens(&self, port: u16) -> bool {
        matches!(port, HTTP_PORT | HTTPS_PORT)
    }

    fn accepts_tls(&self, port: u16) -> bool {
        port == HTTPS_PORT
    }

    fn certificate(&self, host: &str) -> Arc<Certificate> {
        let ingresses = self.watched.managed();
        let secrets = ingresses.iter().flat_map(|ingress| {
            tls_of(ingress).filter_map(move |tls| {
                Some((ingress.metadata.namespace(), tls.secret_name.as_deref()?))
            })
        });

        // HAProxy selects by the names in the certificates, not by the Ingress's `tls.hosts`.
        let all = secrets
            .filter_map(|(namespace, secret)| self.watched.certificate(namespace, secret).ok());
        all.into_iter()
            .find(|certificate| certificate.matches_host(host))
            .map_or_else(|| Arc::clone(&self.default_certificate), Arc::new)
    }

    fn route(&self, request: &HttpRequest, request_number: usize) -> RoutingDecision {
        if request.port == HTTPS_PORT && request.tls.is_none() {
            return RoutingDecision::respond(
                error_page(400, "400 Bad request", "Your browser sent an invalid request."),
                "<NOSRV>",
                "a plain request to the port for TLS".into(),
            );
        }

        let host = header(request, "host").unwrap_or_default();
        let path = request.path.split('?').next().unwrap_or("/");
        let ingresses = self.watched.managed();
        let Some(found) = Ingresses::rule_for(&ingresses, host, path, |_, rule, path| {
            match_path_elements(rule, path)
        }) else {
            let response =
                HttpResponse::plain(404, Vec::new(), b"default backend - 404".as_slice().into());
            return RoutingDecision::respond(
                response,
                "default_local_service",
                format!("no Ingress has a rule for host {host} and path {path}"),
            );
        };

        let namespace = found.ingress.metadata.namespace();
        let name = found.ingress.metadata.name();

        // An Ingress with a certificate for the host is served over TLS only.
        if request.tls.is_none() && has_tls_for(&found.ingress, host) {
            let headers = vec![("location".to_owned(), https_url(request))];
            let reason = format!("Ingress {namespace}/{name} sends plain requests to https");
            return RoutingDecision::respond(
                HttpResponse::plain(302, headers, Arc::default()),
                "<NOSRV>",
                reason,
            );
        }

        let Some(service) = &found.backend.service else {
            return RoutingDecision::respond(
                self.error_response(UpstreamError::Refused),
                "<NOSRV>",
                format!("Ingress {namespace}/{name} names no Service"),
            );
        };

        let port = port_of(service.port.as_ref());
        let reason = format!("Ingress {namespace}/{name}, {path}: Service {}", service.name);
        let upstream = format!("{namespace}_svc_{}", service.name);
        // A missing Service or port looks the same to the client as one without endpoints.
        let endpoints =
            self.watched.backends.endpoints(namespace, &service.name, port).unwrap_or_default();
        if endpoints.is_empty() {
            return RoutingDecision::respond(
                self.error_response(UpstreamError::Refused),
                &upstream,
                format!("{reason} has no ready endpoint"),
            );
        }

        RoutingDecision::Forward(Box::new(Upstream {
            name: upstream,
            reason,
            endpoints: round_robin(endpoints, request_number),
            connect_timeout: CONNECT_TIMEOUT,
            read_timeout: READ_TIMEOUT,
            tries: TRIES,
            ..Upstream::default()
        }))
    }

    fn matched(&self, request: &HttpRequest) -> Option<Matched> {
        let host = header(request, "host").unwrap_or_default();
        let path = request.path.split('?').next().unwrap_or("/");
        let found = Ingresses::rule_for(&self.watched.managed(), host, path, |_, rule, path| {
            match_path_elements(rule, path)
        });
        Some(found?.summary(false))
    }

    fn error_response(&self, failure: UpstreamError) -> HttpResponse {
        match failure {
            UpstreamError::Refused | UpstreamError::ConnectTimeout => error_page(
                503,
                "503 Service Unavailable",
                "No server is available to handle this request.",
            ),
            UpstreamError::Reset => error_page(
                502,
                "502 Bad Gateway",
                "The server returned an invalid or incomplete response.",
            ),
            UpstreamError::ReadTimeout => {
                error_page(504, "504 Gateway Time-out", "The server didn't respond in time.")
            }
        }
    }

    /// Source: HAProxy, `option httplog`, without the times.
    fn access_log_line(&self, entry: &AccessLogEntry<'_>) -> Option<String> {
        let at = podlab_model::time::time(entry.at).0.strftime("%d/%b/%Y:%H:%M:%S.%3f").to_string();
        let server =
            entry.endpoint.map_or_else(|| "<NOSRV>".to_owned(), |endpoint| endpoint.to_string());
        let frontend = if entry.request.tls.is_some() { "https" } else { "http" };
        Some(format!(
            "{} [{at}] {frontend} {}/{server} {} {} - - ---- \"{} {} HTTP/1.1\"",
            entry.client_ip(),
            entry.upstream,
            entry.response.status,
            entry.response.body.len(),
            entry.request.method,
            entry.request.path,
        ))
    }

    fn take_log_lines(&mut self) -> Vec<String> {
        Vec::new()
    }
}

impl Component for HaProxy {
    fn start(&mut self, ctx: &mut Ctx<'_>) {
        self.watched.start(ctx);
    }

    fn handle(&mut self, incoming: Incoming, ctx: &mut Ctx<'_>) {
        if self.watched.handle(incoming, ctx) {
            self.watched.publish_addresses(ctx);
        }
    }
}

/// Source: HAProxy, `http_err_msgs`.
fn error_page(status: u16, heading: &str, text: &str) -> HttpResponse {
    let body = format!("<html><body><h1>{heading}</h1>\n{text}\n</body></html>\n");
    HttpResponse::plain(
        status,
        vec![("content-type".to_owned(), "text/html".to_owned())],
        body.into_bytes().into(),
    )
}
