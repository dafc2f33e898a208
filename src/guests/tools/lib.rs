//! Unix tools, each as a small function or a small state machine over virtual time.
//!
//! Messages are those of busybox 1.36 or GNU, depending on the image. **Not modelled.** Options
//! that a tool's file does not name are ignored if they have no visible effect, and rejected
//! otherwise.

pub mod allocate;
mod awk;
pub mod basics;
mod compat;
pub mod copy_move;
pub mod date;
pub mod du;
mod endless;
pub mod expr;
pub mod files;
mod filters;
mod interface;
pub mod ip;
mod job;
pub mod ls;
pub mod memory;
pub mod mounts;
pub mod net;
pub mod netstat;
pub mod permissions;
mod posix_regex;
pub mod ps;
pub mod readlink;
pub mod run;
pub mod sed_in_place;
pub mod stat;
pub mod sysctl;
pub mod system_info;
mod table;
pub mod tar;
mod text_tools;

#[cfg(fuzzing)]
pub use awk::compile_program as compile_awk;
pub use compat::filter;
pub use run::ToolProcess;

pub use table::COMMANDS;
