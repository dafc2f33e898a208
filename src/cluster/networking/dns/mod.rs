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
