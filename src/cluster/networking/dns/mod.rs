//! DNS resolution: queries to CoreDNS Pods, to the built-in resolver if no DNS add-on is installed,
//! and to external servers.
//!
//! Reading order: `resolver`, `lookup`, `name_server`, `built_in`, `stub`; `link` connects them to
//! the cluster.

mod built_in;
mod link;
mod lookup;
mod name_server;
mod resolver;
pub(crate) mod stub;

pub(crate) use built_in::BuiltInDns;
pub use name_server::NameServerState;
pub(crate) use name_server::{COMPONENTS, NameServer};
pub(crate) use resolver::Resolver;
