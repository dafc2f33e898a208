//! DNS resolution: queries to CoreDNS Pods, to the built-in resolver if no DNS add-on is installed,
//! and to external servers.
//!
//! Reading order: `resolver`, `lookup`, `name_server`, `built_in`, `stub`, `client`.

mod built_in;
mod client;
mod lookup;
mod name_server;
mod resolver;
pub(crate) mod stub;

pub(crate) use built_in::{BuiltInDns, service_names};
pub(super) use client::DnsClient;
pub use name_server::NameServerState;
pub(crate) use name_server::{COMPONENTS, NameServer};
pub(crate) use resolver::Resolver;

/// Whether a Pod could resolve the name, in some namespace.
pub(crate) fn is_service_name(
    name: &str,
    services: &podlab_network::Network,
    domain: &str,
) -> bool {
    let prefix = format!("{name}.");
    name.ends_with(".svc")
        || name.ends_with(domain)
        || service_names(services, domain).iter().any(|(full, _)| full.starts_with(&prefix))
}
