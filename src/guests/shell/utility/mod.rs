//! The builtins that exist as programs too.

pub mod echo;
pub mod kill;
pub mod printf;
pub mod test;

use podlab_machine::guest::Command;
use podlab_machine::guest::Installed::{Busybox, Everywhere};

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::immediate("[", Everywhere, test::test),
    Command::immediate("echo", Everywhere, echo::echo),
    Command::immediate("kill", Busybox, kill::kill),
    Command::immediate("printf", Everywhere, printf::printf),
    Command::immediate("test", Everywhere, test::test),
];
