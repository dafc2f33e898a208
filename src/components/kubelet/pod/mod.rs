//! The worker of one Pod: a state machine that runs the Pod, stops it and cleans up.
//!
//! Reading order: [`worker`] has the state; [`sync`], [`start`], `update` and [`termination`] are
//! its transitions; `parts` lists who does the work; `actions`, `timers`, `grace` and [`sandbox`]
//! are some of those.

pub(crate) mod actions;
mod dns;
pub(crate) mod grace;
mod parts;
pub mod pleg;
pub mod recovery;
pub mod restart_policy;
mod runtime_class;
pub mod sandbox;
pub mod start;
pub mod sync;
pub mod termination;
pub(crate) mod timers;
mod update;
pub mod worker;
