//! Running catalogue programs. They start, log, listen, respond, use memory, handle signals, drain
//! and exit as their [`ProgramSpec`](podlab_machine::image::spec::ProgramSpec) describes.

mod admission;
mod builtin_server;
mod calls;
mod control_signal;
mod data_server;
mod dependency;
mod guest;
pub mod lifecycle;
mod monitors;
mod options;
mod pace;
pub mod prometheus;
pub mod promtool;
mod questions;
mod scripts;
pub mod serve;
mod shutdown;
pub mod template;
mod usage;

use podlab_machine::guest::Command;
use podlab_machine::guest::Installed::OnRequest;

pub use lifecycle::Program;
pub use monitors::Monitors;

/// The tools of this crate, for the registry.
pub const COMMANDS: &[Command] = &[Command::immediate("promtool", OnRequest, promtool::promtool)];
