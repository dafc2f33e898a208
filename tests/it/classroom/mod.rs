//! Classes, served by the real program.

mod access;
mod deployment;
mod load;
pub(crate) mod server;
mod workshop;
