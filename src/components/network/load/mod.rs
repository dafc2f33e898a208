//! Load generation: clients that send requests at a fixed rate and count the outcomes, so that lost
//! requests can be measured.
//!
//! Reading order: [`spec`], [`outcome`], [`latency`], [`client`].

pub mod client;
pub mod latency;
pub mod outcome;
pub mod spec;

pub use client::{Connection, Load, NextAction};
pub use latency::Latency;
pub use outcome::{LoadStats, Outcome};
pub use spec::{LoadRoute, LoadSource, LoadSpec};
