//! Simulated data servers (Redis, PostgreSQL), which persist their data in the files of their
//! container.
//!
//! A catalogue program with a `keeps` field is backed by one of these servers. Requests arrive as
//! bytes of the server's protocol over the same connection path as HTTP
//! ([`HttpRequest::with_protocol`](crate::cri::HttpRequest::with_protocol)). Files are written
//! through the container's [view](crate::fs::View), so the mounts decide whether they outlive the
//! Pod.
//!
//! **Invariants.** A server is a plain value. Its large parts are copy-on-write, so checkpoints and
//! idle servers are nearly free. Requests are self-contained: a client resends whatever set up its
//! password, database or open transaction.

mod clients;
pub mod etcd;
#[cfg(test)]
mod fuzz_tests;
pub mod host;
pub(crate) mod long_poll;
pub(crate) mod mysql;
pub(crate) mod postgres;
pub(crate) mod redis;
pub(crate) mod zookeeper;

use serde::Serialize;

pub use crate::image::spec::DataServerKind as Kept;

/// Encodes a message or a file of a simulated server.
pub(crate) fn to_json(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("all keys are strings")
}
