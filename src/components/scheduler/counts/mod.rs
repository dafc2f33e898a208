//! Pod counts per topology domain, such as zones or nodes. They are updated with the changes of the
//! snapshot, so that a scheduling cycle does not have to count all Pods.
//!
//! **Invariant.** The counts are always the same as if all Pods were counted again.
//!
//! Reading order: [`domains`], [`tally`], [`bulk`].

pub mod bulk;
pub mod domains;
pub mod tally;

pub use bulk::{BulkContext, Mask, PluginCache};
pub use domains::{Domains, Topologies};
pub(crate) use tally::Tallies;
pub use tally::{Counter, Entries, Tally, Weights};
