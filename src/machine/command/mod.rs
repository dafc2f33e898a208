//! Unix tools, each as a small function or a small state machine over virtual time.
//!
//! Messages are those of busybox 1.36 or GNU, depending on the image. **Not modelled.** Options
//! that a tool's file does not name are ignored if they have no visible effect, and rejected
//! otherwise.

pub mod allocate;
mod awk;
pub mod basics;
pub(crate) mod connection;
pub mod copy_move;
pub mod crictl;
pub mod date;
pub mod du;
pub mod echo;
mod etcdctl;
pub mod expr;
pub mod files;
pub mod filter;
mod format;
mod interface;
pub mod ip;
mod job;
pub mod kill;
pub mod ls;
pub mod memory;
pub mod mounts;
mod mysql;
pub mod net;
pub mod netstat;
mod openssl;
pub mod permissions;
mod posix_regex;
pub mod printf;
pub mod promtool;
pub mod ps;
pub(crate) mod psql;
pub mod readlink;
mod redis_cli;
pub mod resolve;
pub mod run;
pub mod sed_in_place;
pub mod stat;
mod stdio;
pub mod sysctl;
pub mod system_info;
mod table;
pub mod tar;
pub mod test;
mod text_tools;
mod zk_cli;

#[cfg(fuzzing)]
pub(crate) use awk::compile_program as compile_awk;
pub use run::ToolProcess;

pub use crate::guest::{CommandError, Context, INNER_NEWLINE, run_immediate};
pub(crate) use table::COMMANDS;

#[cfg(test)]
mod tests;
