//! HTTP load balancers (ingress controllers): they route each request by host and path directly to
//! an endpoint, bypassing kube-proxy.
//!
//! [`IngressNginx`] and [`HaProxy`] implement Ingresses, [`Traefik`] implements Gateways and
//! HTTPRoutes. Each returns a [`RoutingDecision`] per request, which the cluster carries out.
//!
//! Reading order: [`routing`], `backends`, `hosts`, `ingresses`, `nginx_annotations`,
//! [`ingress_nginx`], [`haproxy`]; `routes`, `listeners`, [`traefik`], `traefik_proxy`.

mod backends;
pub mod haproxy;
mod hosts;
pub mod ingress_nginx;
mod ingresses;
mod listeners;
mod nginx_annotations;
mod patterns;
mod routes;
pub mod routing;
pub mod traefik;
mod traefik_proxy;

pub use haproxy::HaProxy;
pub use ingress_nginx::IngressNginx;
pub use routing::{
    AccessLogEntry, HttpBalancer, Matched, RoutingDecision, Upstream, UpstreamError,
};
pub use traefik::Traefik;
