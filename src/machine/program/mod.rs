//! Running catalogue programs. They start, log, listen, respond, use memory, handle signals, drain
//! and exit as their [`ProgramSpec`](super::image::spec::ProgramSpec) describes.

mod admission;
pub mod builtin;
mod builtin_server;
mod control_signal;
mod data_server;
mod dependency;
mod guest;
pub mod lifecycle;
mod monitors;
pub mod prometheus;
pub mod serve;
mod shutdown;
pub mod template;
mod usage;

pub use crate::guest::write_line;
pub use lifecycle::Program;
pub use monitors::Monitors;
