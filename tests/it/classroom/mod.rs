//! Classes, served by the real program.

mod access;
mod deployment;
#[cfg(unix)] // The tests start PostgreSQL through `sh`.
mod failover;
mod load;
mod panics;
#[cfg(unix)]
mod postgres;
pub(crate) mod server;
mod workshop;
