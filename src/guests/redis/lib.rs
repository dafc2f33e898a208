//! Redis and `redis-cli`.
//!
//! The server keeps its data in the files of its container, so the mounts decide whether it
//! outlives the Pod. Its large parts are copied on write, which makes checkpoints nearly free.
//! Requests are self-contained: a client resends whatever set up its password, database or open
//! transaction.
//!
//! **Why no library.** Redis is a C program with sockets, files and a clock of its own. A server
//! here has to be a value that can be cloned, and that waits on the simulated clock.

mod cli;
mod server;

use self::cli::RedisCli;
use self::server::Redis;
use podlab_machine::guest::Installed::OnRequest;
use podlab_machine::guest::{Command, Guest, boxed_or_message};

pub use self::server::split::split_args;
pub use self::server::{PROTOCOL, command_names, resp};

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] =
    &[Command::guest("redis-cli", OnRequest, |it| boxed_or_message(RedisCli::new(it)))];

/// A Redis server that has not started yet.
#[must_use]
pub fn redis() -> Box<dyn Guest> {
    Box::<Redis>::default()
}
