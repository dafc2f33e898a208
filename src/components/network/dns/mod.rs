//! Cluster DNS: CoreDNS, its plugins, and external name servers.
//!
//! [`Kubernetes`] resolves the names of Services and Pods. A cluster without a DNS add-on uses it
//! directly; otherwise [`CoreDns`] runs in Pods, configured by its Corefile, and [`ServerUsage`]
//! tracks its CPU and memory.
//!
//! Reading order: [`query`], [`kubernetes`], [`corefile`], [`chain`], `rewrite`, [`usage`],
//! [`core_dns`], `resolve`, [`external`].

mod chain;
pub mod core_dns;
pub mod corefile;
pub mod external;
mod known_replies;
pub mod kubernetes;
pub mod query;
mod query_log;
mod resolve;
mod rewrite;
pub mod usage;

pub use core_dns::CoreDns;
pub use external::ExternalDns;
pub use kubernetes::Kubernetes;
pub use query::{NameServers, Query, QueryResult, Reply};
pub use usage::{RecentQuery, ServerUsage};
