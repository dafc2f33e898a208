//! Unix tools, each as a small function or a small state machine over virtual time.
//!
//! Messages are those of busybox 1.36 or GNU, depending on the image. `assets/tools.txt` lists the
//! options of each tool; any other is refused, or named as not modelled.
//!
//! **Why no library.** Implementations such as uutils read and write the real files and streams of
//! a process, and block while they do. A tool here reads a simulated machine's, and has to be
//! suspended and cloned halfway.

pub mod allocate;
mod awk;
pub mod basics;
pub mod copy_move;
pub mod date;
mod date_input;
pub mod du;
mod endless;
pub mod expr;
pub mod files;
mod filters;
mod interface;
pub mod ip;
mod job;
mod listeners;
pub mod ls;
mod ls_layout;
pub mod memory;
mod modules;
pub mod mounts;
pub mod net;
pub mod netstat;
mod paced;
pub mod permissions;
mod posix_regex;
pub mod ps;
mod ps_selection;
pub mod readlink;
pub mod run;
pub mod sed_in_place;
pub mod stat;
mod swap;
pub mod sysctl;
pub mod system_info;
mod table;
pub mod tar;
mod terminal;
mod text_tools;
mod usage;
mod utilities;
mod whole_input;

#[cfg(fuzzing)]
pub use awk::compile_program as compile_awk;
pub use filters::sed::Sed;
pub use run::ToolProcess;

pub use table::COMMANDS;
