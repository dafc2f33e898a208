//! Messages of `ssh`, `scp` and `dcim`, which reach a machine without the API server.

use std::sync::Arc;

use crate::cri::LogStream;
use crate::fs::Node;

/// `host` is the name or the address of a machine.
#[derive(Clone, Debug)]
pub enum ToSshServer {
    /// Starts a session, which ends with [`FromSshServer::Exited`] or [`FromSshServer::Failed`].
    LogIn {
        host: String,
        /// Without one, a shell reads the input.
        command: Option<String>,
        has_terminal: bool,
    },
    Input(Vec<u8>),
    EndOfInput,
    Resize {
        columns: u16,
        rows: u16,
    },
    /// Answered with [`FromSshServer::Found`]. A relative path begins in root's home.
    Read {
        host: String,
        path: String,
    },
    /// Writes a file or folder to `path` or, if that is a folder, into it as `name`.
    Write {
        host: String,
        path: String,
        name: String,
        node: Node,
    },
    /// The arguments of the tool that manages the hall.
    Dcim(Vec<String>),
}

#[derive(Clone, Debug)]
pub enum FromSshServer {
    /// The session has started, and takes input.
    LoggedIn,
    Output(LogStream, Arc<[u8]>),
    Exited(i32),
    /// `None` if there is nothing at the path.
    Found(Option<Node>),
    /// There is no connection, or it has broken. The text is ssh's.
    Failed(String),
}
