//! kubectl and helm as programs of a simulated machine.
//!
//! What they do is in `podlab_kubectl` and `podlab_guest_helm`. This crate gives them a process:
//! files, standard streams, a terminal, children, ports, and a channel to the cluster's API.
//!
//! Reading order: `client`, `config`, `files`, `inputs`, `stream`, `system`, `tree`, `download`,
//! `helm`, `implied`.

mod client;
mod config;
mod download;
mod files;
mod helm;
mod implied;
mod inputs;
mod stream;
mod system;
mod tree;
mod workspace;

use podlab_machine::guest::{Command, Installed};

use client::Client;
pub use implied::implied_program;

pub const COMMANDS: &[Command] = &[
    Command::guest("helm", Installed::Nodes, |context| Ok(Box::new(Client::helm(context)))),
    Command::guest("k", Installed::Nodes, |context| Ok(Box::new(Client::kubectl(context)))),
    Command::guest("kubectl", Installed::Nodes, |context| Ok(Box::new(Client::kubectl(context)))),
];
