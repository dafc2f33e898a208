//! Cluster networking: Services, kube-proxy, DNS, NetworkPolicies, ingress controllers and load
//! generation.
//!
//! [`Network`] is the state of kube-proxy and the cluster DNS, fed by watches. Each node's
//! kube-proxy programs an endpoint change after its own delay, so some nodes briefly keep sending
//! requests to a deleted Pod. [`Load`] sends requests at a fixed rate and counts their outcomes.
//!
//! [`Policies`] is the NetworkPolicy agent's state, and [`Plugin`] describes how each network
//! plugin carries packets.
//!
//! **Not modelled.** UDP other than DNS, and individual kube-proxy rules: only their decisions,
//! names and cost.
//!
//! Reading order: [`endpoint`], [`service_table`], [`network`], [`proxy`], [`plugin`],
//! [`policies`], [`verdict`], [`dns`], [`load`], [`removed_endpoints`]; [`metallb`] and
//! [`balancer`] are the optional load-balancer and ingress controllers.

pub mod balancer;
pub mod dns;
pub mod endpoint;
pub mod load;
pub mod metallb;
pub mod network;
pub mod plugin;
pub mod policies;
pub mod proxy;
pub mod removed_endpoints;
pub mod service_table;
pub mod verdict;

pub use balancer::{
    AccessLogEntry, HaProxy, HttpBalancer, IngressNginx, RoutingDecision, Traefik, Upstream,
    UpstreamError,
};
pub use dns::{CoreDns, ExternalDns, Kubernetes, NameServers, Query, QueryResult, Reply};
pub use endpoint::Endpoint;
pub use load::{Load, LoadRoute, LoadSource, LoadSpec, LoadStats, Outcome};
pub use metallb::MetalLb;
pub use network::{CLUSTER_DNS, CLUSTER_DOMAIN, Network};
pub use plugin::{ETHERNET_MTU, Plugin};
pub use policies::Policies;
pub use proxy::{BlockReason, Choice, ConnectionSource, Mode, ProxySpec, Route};
pub use removed_endpoints::RemovedEndpoint;
pub use verdict::{Denial, Direction, Flow};
