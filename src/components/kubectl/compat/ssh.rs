//! The requests of `ssh`, `scp` and `dcim`, which are now programs of their own. No command makes
//! them.

use std::sync::Arc;

pub use crate::words::is_ssh;

#[derive(Clone, Debug)]
pub enum SshRequest {
    /// Without a command, a shell reads the terminal or else `stdin`.
    Run { host: String, command: Option<String>, stdin: Option<Arc<str>>, has_terminal: bool },
    /// `text` is the content of a local source, if it exists.
    Copy { from: Location, to: Location, text: Option<Arc<str>> },
    /// The arguments of the tool that manages the hall.
    Dcim(Vec<String>),
}

#[derive(Clone, Debug)]
pub struct Location {
    /// `None` for the user's workspace.
    pub host: Option<String>,
    pub path: String,
}
