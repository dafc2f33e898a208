//! What released versions had in this crate and podlab no longer uses.

use std::io::{self, Write};

use super::args;
use super::failure::Failure;

/// # Errors
/// When there is no such scenario or the cluster cannot be built.
#[deprecated(note = "call `cli::main`, which takes a writer for errors too")]
pub fn kubectl(args: &args::Kubectl, out: &mut dyn Write) -> Result<u8, Failure> {
    super::kubectl::run(args, out, &mut io::stderr())
}
