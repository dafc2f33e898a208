//! What released versions had in this crate and podlab no longer uses.

mod args;
mod commands;

use std::io::{self, Write};
use std::path::PathBuf;

pub use self::args::{Arguments, Classroom, Command, Join, Play, Run, Shell};
pub use self::commands::{
    Options, app, classroom, home, join, lint, list, play, record, replay, report, run, shot,
    teach, watch,
};
use super::args::Kubectl;
use super::environment::runtime_folder;
use super::failure::Failure;

/// # Errors
/// When there is no such scenario or the cluster cannot be built.
#[deprecated(note = "call `cli::main`, which takes a writer for errors too")]
pub fn kubectl(args: &Kubectl, out: &mut dyn Write) -> Result<u8, Failure> {
    super::kubectl::run(args, out, &mut io::stderr())
}

#[deprecated(note = "others can guess this name; a served cluster gets a folder with a random one")]
#[must_use]
pub fn kubeconfig_file() -> PathBuf {
    runtime_folder().join(format!("podlab-{}", std::process::id())).join("kubeconfig")
}
