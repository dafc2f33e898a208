//! Scripts are bash on the workstation. This module reads and checks them.
//!
//! A *simple* command is one call of kubectl, `ssh`, `scp`, `dcim` or a word of podlab's, without
//! an operator of the shell and without a variable that the script has set. Its words are taken
//! literally: `$HOME`, `*` and `{a,b}` stay as they are. Everything else is [`Command::Shell`].
//!
//! Reading order: `reader`, `simple`, `outline`, `wrappers`, `effect`, `preparation`, `typo`.
//!
//! [`Command::Shell`]: crate::Command::Shell

mod effect;
mod endless;
mod outline;
mod preparation;
mod reader;
mod selection;
mod simple;
#[cfg(test)]
mod tests;
mod typo;
mod wrappers;

pub use effect::{Effect, only_looks};
pub use endless::{has_word, is_endless};
pub(crate) use outline::Outline;
pub(crate) use preparation::may_solve;
pub use reader::ScriptReader;
pub(crate) use reader::{calls_in, outline_of};
pub use selection::PodSelection;
pub(crate) use simple::{WAIT_GOAL_TIMEOUT, parse_option, to_bash};
pub use typo::meant_program;
pub(crate) use typo::{meant_among, misspelt_type};
pub(crate) use wrappers::{layers, script_in};

pub(crate) use podlab_cluster::workstation::AS_ADMINISTRATOR;
