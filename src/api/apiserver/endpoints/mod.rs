//! The HTTP form of the API without a transport: paths, queries, bodies, discovery and rendering.
//!
//! Real clients reach it through the `wire` crate, programs in Pods through the simulated network.

pub mod accept;
pub mod body;
pub mod discovery;
pub mod openid;
pub mod path;
pub mod protobuf;
pub mod query;
pub mod rendering;
pub mod route;
