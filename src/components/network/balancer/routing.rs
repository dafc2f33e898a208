//! The HTTP load balancer interface: routing decisions, upstream errors and access log entries.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use podlab_client::Component;
use podlab_engine::{SimDuration, SimTime};
use podlab_machine::cri::{Certificate, HttpRequest, HttpResponse};

/// A layer 7 load balancer.
pub trait HttpBalancer: Component {
    /// The hop's name in a request trace: `ingress` or `gateway`.
    fn hop_name(&self) -> &'static str;
    fn listens(&self, port: u16) -> bool;
    fn accepts_tls(&self, port: u16) -> bool;
    /// The certificate presented for this SNI host.
    fn certificate(&self, host: &str) -> Arc<Certificate>;
    /// `request_number` counts the earlier requests; it drives round robin and traffic splitting.
    fn route(&self, request: &HttpRequest, request_number: usize) -> RoutingDecision;
    /// The rule that [`Self::route`] follows for this request, if there is one.
    fn matched(&self, _request: &HttpRequest) -> Option<Matched> {
        None
    }
    /// The response after the last upstream attempt has failed.
    fn error_response(&self, failure: UpstreamError) -> HttpResponse;
    /// `None` if access logging is off.
    fn access_log_line(&self, entry: &AccessLogEntry<'_>) -> Option<String>;
    /// Drains the controller's other log lines.
    fn take_log_lines(&mut self) -> Vec<String>;
}

/// The Ingress or HTTPRoute whose rule takes a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Matched {
    pub namespace: String,
    pub name: String,
    /// The names of the rule's Services.
    pub services: Vec<String>,
    /// Whether successive requests may go to different Services.
    pub is_split: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RoutingDecision {
    /// The balancer responds without contacting an endpoint.
    Respond {
        response: HttpResponse,
        /// The upstream name for the access log.
        upstream: String,
        /// Shown in request traces.
        reason: String,
    },
    Forward(Box<Upstream>),
}

impl RoutingDecision {
    pub(super) fn respond(response: HttpResponse, upstream: &str, reason: String) -> Self {
        Self::Respond { response, upstream: upstream.to_owned(), reason }
    }
}

/// The endpoints, rewrites and timeouts for a forwarded request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Upstream {
    /// The name in the access log.
    pub name: String,
    /// The object and rule that matched; shown in request traces.
    pub reason: String,
    /// In the order in which they are tried.
    pub endpoints: Vec<SocketAddr>,
    /// The rewritten path, if any.
    pub path: Option<Arc<str>>,
    pub request_headers: HeaderChange,
    pub response_headers: HeaderChange,
    pub connect_timeout: SimDuration,
    pub read_timeout: SimDuration,
    /// How many endpoints are tried.
    pub tries: u32,
}

/// Headers to set, add and remove.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HeaderChange {
    /// Replaces existing values.
    pub set: Vec<(String, String)>,
    /// Appends to existing values.
    pub add: Vec<(String, String)>,
    pub remove: Vec<String>,
}

impl HeaderChange {
    pub fn apply(&self, headers: &mut Vec<(String, String)>) {
        let replaced = self.set.iter().map(|(name, _)| name).chain(&self.remove);
        for name in replaced {
            headers.retain(|(known, _)| !known.eq_ignore_ascii_case(name));
        }
        headers.extend(self.set.iter().chain(&self.add).cloned());
    }
}

/// Why an upstream attempt failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UpstreamError {
    /// Connection refused, or no route to host.
    Refused,
    Reset,
    ConnectTimeout,
    ReadTimeout,
}

#[derive(Clone, Copy, Debug)]
pub struct AccessLogEntry<'a> {
    pub at: SimTime,
    pub request: &'a HttpRequest,
    pub response: &'a HttpResponse,
    pub upstream: &'a str,
    /// `None` if no endpoint was contacted.
    pub endpoint: Option<SocketAddr>,
}

impl AccessLogEntry<'_> {
    /// `-` if unknown.
    #[must_use]
    pub(crate) fn client_ip(&self) -> String {
        self.request.from.map_or_else(|| "-".to_owned(), |ip: IpAddr| ip.to_string())
    }

    /// The combined log format, with empty referrer and user agent.
    #[must_use]
    pub(crate) fn combined_log_line(&self) -> String {
        let at =
            podlab_model::time::time(self.at).0.strftime("%d/%b/%Y:%H:%M:%S +0000").to_string();
        let HttpRequest { method, path, .. } = self.request;
        let response = self.response;
        let from = self.client_ip();
        let size = response.body.len();
        format!(
            "{from} - - [{at}] \"{method} {path} HTTP/1.1\" {} {size} \"-\" \"-\"",
            response.status
        )
    }
}

#[must_use]
pub(super) fn https_url(request: &HttpRequest) -> String {
    let host = header(request, "host").unwrap_or_default();
    format!("https://{}{}", host.split(':').next().unwrap_or(host), request.path)
}

#[must_use]
pub fn header<'r>(request: &'r HttpRequest, name: &str) -> Option<&'r str> {
    request
        .headers
        .iter()
        .find(|(known, _)| known.eq_ignore_ascii_case(name))
        .map(|(_, value)| value.as_str())
}

/// Rotates the endpoints so that this request's endpoint comes first.
#[must_use]
pub(super) fn round_robin(
    mut endpoints: Vec<SocketAddr>,
    request_number: usize,
) -> Vec<SocketAddr> {
    let count = endpoints.len().max(1);
    endpoints.rotate_left(request_number % count);
    endpoints
}

/// Maps a request number to `0..total`. Consecutive requests land far apart, so that weights hold
/// even over a few requests.
#[must_use]
pub(super) fn weight_bucket(request_number: usize, total: usize) -> usize {
    if total == 0 { 0 } else { request_number.wrapping_mul(7_919) % total }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weights_hold_over_a_few_requests() {
        let few = (0..20).filter(|request_number| weight_bucket(*request_number, 100) < 10).count();
        assert!((1..=3).contains(&few), "{few} of 20 where a tenth is meant");
        assert_eq!(
            (0..100).filter(|request_number| weight_bucket(*request_number, 100) < 10).count(),
            10
        );
    }

    #[test]
    fn header_changes_ignore_case() {
        let mut headers =
            vec![("X-Env".to_owned(), "test".to_owned()), ("Cookie".to_owned(), "a".to_owned())];
        let change = HeaderChange {
            set: vec![("x-env".into(), "live".into())],
            add: vec![("X-Env".into(), "blue".into())],
            remove: vec!["cookie".into()],
        };
        change.apply(&mut headers);
        assert_eq!(
            headers,
            [("x-env".to_owned(), "live".to_owned()), ("X-Env".to_owned(), "blue".to_owned())]
        );
    }
}
