//! kube-proxy: routes connections from a Service address to one of its endpoints.
//!
//! All proxies share one versioned Service table; each node sees the version of its last sync. A
//! thousand nodes therefore cost no more than one, yet each can have stale rules.
//!
//! Reading order: [`mode`], [`route`], [`affinity`], [`chain`], [`cost`], [`conntrack`]; for
//! listing the rules, [`ports`], [`iptables`], [`ipvs`].

pub mod affinity;
pub mod chain;
pub mod conntrack;
pub mod cost;
pub mod health;
pub mod iptables;
pub mod ipvs;
pub mod mode;
pub mod ports;
pub mod route;

pub use conntrack::Conntrack;
pub use mode::{Mode, ProxySpec};
pub use route::{BlockReason, Choice, ConnectionSource, Pick, Route};
