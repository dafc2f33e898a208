//! The worker of one Pod: a state machine that runs the Pod, stops it and cleans up.
//!
//! Reading order: [`worker`], [`sync`], [`sandbox`], [`start`], [`termination`].

mod parts;
pub mod pleg;
pub mod recovery;
pub(crate) mod restart_all;
pub mod restart_policy;
pub mod sandbox;
pub mod start;
pub mod sync;
pub mod termination;
pub mod worker;
