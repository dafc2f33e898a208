//! `docker` and `podman` on the workstation.
//!
//! Both are one small client process, which reads its command line and sends it to the [`Daemon`].
//! That keeps the images and containers of each tool apart, and runs containers, also those of
//! `RUN`, on the workstation's own [`Machine`](podlab_machine::Machine). A push changes the
//! machine's catalogue, which the cluster hands on to its nodes.
//!
//! Models Docker 28.5 with BuildKit and the classic image store, and podman 5.8 as root.
//!
//! **Why no library.** Docker's Rust libraries are clients of a real daemon. Here the daemon itself
//! is simulated, and a build has to run on a simulated machine.
//!
//! **Not modelled.** Logins, networks, named volumes, other platforms, compression.
//!
//! Reading order: `tool`, `protocol`, `cli`, `client`, `image`, `daemon`, `commands`,
//! `dockerfile`, `build`. `accounts` has `adduser` and its like, which Dockerfiles run.

mod accounts;
mod build;
mod cli;
mod client;
mod commands;
mod daemon;
mod dockerfile;
mod format;
mod image;
mod protocol;
mod tool;
mod tree;

use podlab_machine::guest::Installed::OnRequest;
use podlab_machine::guest::{Command, boxed_or_message};

pub use daemon::network::Route;
pub use daemon::{ClientId, Daemon, Host, LocalImage};
pub use protocol::{Invocation, ToClient, ToDaemon};
pub use tool::Tool;

use client::Client;

/// The tools of this crate, for the registry. The workstation installs the first two itself, and
/// the others come with the images that the daemon pulls.
pub const COMMANDS: &[Command] = &[
    Command::guest("docker", OnRequest, |it| boxed_or_message(Client::new(Tool::Docker, it))),
    Command::guest("podman", OnRequest, |it| boxed_or_message(Client::new(Tool::Podman, it))),
    Command::immediate("addgroup", OnRequest, accounts::add_group),
    Command::immediate("adduser", OnRequest, accounts::add_user),
    Command::immediate("groupadd", OnRequest, accounts::add_group),
    Command::immediate("useradd", OnRequest, accounts::add_user),
];
