//! API discovery of groups, versions and resources, in the legacy and the aggregated format.
//!
//! Everything is computed from a [`Catalog`], which is the table of kinds in the order of a real
//! server; custom resources are added to it. The functions are pure: the server adds headers and
//! compression.

mod aggregated;
mod catalog;
mod legacy;
mod resource;
#[cfg(test)]
mod tests;
mod version;

pub use aggregated::{AGGREGATED, aggregated_apis, aggregated_core, is_aggregated};
pub use catalog::{Catalog, Group};
pub use legacy::{group, groups, resources, versions};
pub use resource::{Resource, SubresourceInfo};
pub use version::{GIT_VERSION, version};
