//! `kubectl options`: the flags that every command knows.

use crate::commands::{help, manual};
use crate::failure::Failure;
use crate::flags::Args;
use crate::session::Session;

pub(crate) fn run(session: &mut Session<'_>, _: &Args) -> Result<(), Failure> {
    session.line("The following options can be passed to any command:\n");
    session.out(&help::options(manual::global_flags()));
    Ok(())
}
