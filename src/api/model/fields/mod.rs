//! Structured merge and diff: the field sets behind server-side apply and `metadata.managedFields`.
//!
//! A [`FieldSet`] is a set of field paths. A [`MergeSchema`] says which lists are keyed and which
//! maps and lists are atomic. [`Comparison`] diffs two objects, [`gather()`] collects the fields
//! that an object sets, [`merge()`] applies one object to another, and [`remove()`] deletes fields.
//!
//! Source of the rules: `sigs.k8s.io/structured-merge-diff` v6.3.2, the release of Kubernetes
//! v1.36.2.
//!
//! Reading order: `element`, `set`, `merge_schema`, `compare`, `gather`, `merge`, `remove`.

mod compare;
mod element;
mod gather;
mod merge;
mod merge_schema;
mod remove;
mod set;

pub use compare::Comparison;
pub use element::{PathElement, Scalar};
pub use gather::{gather, validate};
pub use merge::merge;
pub use merge_schema::MergeSchema;
pub use remove::remove;
pub use set::FieldSet;

#[cfg(test)]
mod tests;
