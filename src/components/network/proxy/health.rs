//! What kube-proxy answers over HTTP: its own health, and for a Service with a
//! `healthCheckNodePort` whether the node has an endpoint, which is what load balancers ask.
//!
//! Source: `pkg/proxy/healthcheck`. **Not modelled:** a kube-proxy that is unhealthy because its
//! rules are overdue, and its metrics.

use std::net::IpAddr;

use podlab_engine::{SimTime, SortedSet};
use podlab_machine::cri::HttpResponse;
use podlab_model::time::{TimeZone, rfc3339_in};

use crate::Network;
use crate::service_table::{ServiceName, Version};

/// Source: `pkg/cluster/ports`, `ProxyHealthzPort` and `ProxyStatusPort`.
const HEALTH_PORT: u16 = 10_256;
const STATUS_PORT: u16 = 10_249;

/// A port on which kube-proxy listens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProxyPort {
    Health,
    /// It is bound to 127.0.0.1.
    Status,
    HealthCheck {
        service: ServiceName,
        local_endpoints: usize,
    },
}

impl Network {
    /// What the running kube-proxy of `node` serves on `port`.
    #[must_use]
    pub fn proxy_port(&self, node: &str, port: u16, now: SimTime) -> Option<ProxyPort> {
        match port {
            HEALTH_PORT => return Some(ProxyPort::Health),
            STATUS_PORT => return Some(ProxyPort::Status),
            _ => {}
        }

        let service = self.table().by_health_check_port(port)?;
        let version = self.programmed(service, node, now).filter(|it| is_checked_on(it, port))?;
        let local = version.endpoints.iter().filter(|one| one.is_ready && *one.node == *node);
        let addresses: SortedSet<IpAddr> = local.map(|endpoint| endpoint.ip).collect();
        Some(ProxyPort::HealthCheck { service: service.clone(), local_endpoints: addresses.len() })
    }

    #[must_use]
    pub fn proxy_response(&self, port: &ProxyPort, path: &str, now: SimTime) -> HttpResponse {
        match (port, path) {
            (ProxyPort::HealthCheck { service, local_endpoints }, _) => {
                health_check(service, *local_endpoints)
            }
            (ProxyPort::Health, "/healthz" | "/livez") => {
                let now = rfc3339_in(now, TimeZone::UTC);
                let eligible = if path == "/healthz" { r#""nodeEligible":true,"# } else { "" };
                let times = format!(r#""lastUpdated":"{now}","currentTime":"{now}""#);
                json_response(200, &format!(r#"{{{times},{eligible}"healthy":true}}"#))
            }
            (ProxyPort::Status, "/healthz") => HttpResponse::text(200, "ok"),
            (ProxyPort::Status, "/proxyMode") => {
                HttpResponse::text(200, self.proxy().mode.as_str())
            }
            (ProxyPort::Status, "/metrics" | "/configz") => {
                HttpResponse::text(501, format!("podlab: {path} of kube-proxy is not modelled\n"))
            }
            _ => HttpResponse::text(404, "404 page not found\n"),
        }
    }
}

fn is_checked_on(version: &Version, port: u16) -> bool {
    let spec = version.service.as_ref().and_then(|service| service.spec.as_ref());
    spec.and_then(|spec| spec.health_check_node_port) == Some(port.into())
}

fn health_check((namespace, name): &ServiceName, local_endpoints: usize) -> HttpResponse {
    let body = format!(
        "{{\n\t\"service\": {{\n\t\t\"namespace\": {namespace:?},\n\t\t\"name\": {name:?}\n\t}},\n\
         \t\"localEndpoints\": {local_endpoints},\n\t\"serviceProxyHealthy\": true\n}}"
    );
    let status = if local_endpoints == 0 { 503 } else { 200 };
    json_response(status, &body)
        .with_header("X-Load-Balancing-Endpoint-Weight", &local_endpoints.to_string())
}

fn json_response(status: u16, body: &str) -> HttpResponse {
    HttpResponse::text(status, body)
        .with_header("Content-Type", "application/json")
        .with_header("X-Content-Type-Options", "nosniff")
}
