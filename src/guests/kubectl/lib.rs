//! kubectl and helm as programs of a simulated machine.
//!
//! What they do is in `podlab_kubectl` and `podlab_guest_helm`. This crate gives them a process:
//! files, standard streams, a terminal, an editor, and a channel to the cluster's API.
//!
//! Reading order: `client`, `files`, `editor`, `remote_terminal`, `helm`, `implied`.

mod client;
mod editor;
mod files;
mod helm;
mod implied;
mod remote_terminal;

use podlab_machine::guest::{Command, Installed};

use client::Client;
pub use implied::implied_program;

pub const COMMANDS: &[Command] = &[
    Command::guest("helm", Installed::Nodes, |context| Ok(Box::new(Client::helm(context)))),
    Command::guest("k", Installed::Nodes, |context| Ok(Box::new(Client::kubectl(context)))),
    Command::guest("kubectl", Installed::Nodes, |context| Ok(Box::new(Client::kubectl(context)))),
];
