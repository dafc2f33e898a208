//! One container of a Pod: what the kubelet remembers of it, its configuration, its hooks, and how
//! it is stopped.
//!
//! Reading order: [`slot`], [`config`], [`environment`], `launcher`, [`hook`], [`kill`].

pub mod config;
pub mod environment;
pub mod ephemeral;
pub mod hook;
pub mod kill;
pub(crate) mod launcher;
mod security;
pub mod service_env;
pub mod slot;
pub(crate) mod stand_in;
