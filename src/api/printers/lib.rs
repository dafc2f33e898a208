//! Formats objects as table rows, `describe` output and manifests, for the app, kubectl and the
//! HTTP API.
//!
//! A [`table`] row and a [`mod@describe`] text are what `kubectl get` and `kubectl describe` print
//! of an object; a [`manifest`] is its `-o yaml` and `-o json`. All of them are functions of
//! objects and the present instant.
//!
//! Reading order: [`tabwriter`], [`table`], [`pod_status`], [`mod@describe`], [`manifest`],
//! [`date`].

pub mod date;
pub mod describe;
mod field;
pub mod manifest;
pub mod pod_status;
pub mod table;
pub mod tabwriter;

pub use describe::{Related, RelatedQuery, describe};
pub use pod_status::PodSummary;
pub use table::{Column, cells, columns};
