//! The verbs, and the forms of verbs, that need a machine: its files, terminal, ports or programs.
//!
//! Where a verb has a simpler form in the folder above, that one serves the inputs of saved
//! attempts, whose history must not change.

pub(crate) mod complete;
pub(crate) mod cp;
pub(crate) mod edit;
mod editor;
mod listen;
pub(crate) mod options;
pub(crate) mod plugin;
pub(crate) mod port_forward;
mod ports;
pub(crate) mod proxy;
pub(crate) mod replace;
pub(crate) mod run;
pub(crate) mod streams;
pub(crate) mod url;
