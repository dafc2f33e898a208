//! `jq` 1.7.1, as Ubuntu 24.04 has it, and mikefarah's `yq` 4.53. `docs/reference/jq.md` is their
//! manual.
//!
//! Not the `jaq` crates: jaq 2.3 disagrees with jq on a quarter of jq's tests, overflows the stack
//! on deep recursion, and runs as borrowing iterators that can be neither suspended nor cloned.
//!
//! The two languages look alike and work differently: jq backtracks over immutable values, while yq
//! passes lists of nodes along and edits their document in place. So each has its own evaluator.
//! They share [`json`], [`encoding`], [`pattern`], the [`limits`] and the [`process`] around them.

mod encoding;
mod jq;
mod json;
mod limits;
mod pattern;
mod process;
mod yq;

use podlab_machine::guest::Installed::Nodes;
use podlab_machine::guest::{Command, boxed};

use self::process::Process;

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[
    Command::guest("jq", Nodes, |it| boxed(Ok(Process::<jq::Jq>::new(it.argv)))),
    Command::guest("yq", Nodes, |it| boxed(Ok(Process::<yq::Yq>::new(it.argv)))),
];

#[cfg(test)]
mod tests;
