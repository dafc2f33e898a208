//! What a kubectl or helm that runs on a simulated machine and the cluster say to each other.
//!
//! The process runs its [`Invocation`](crate::Invocation) itself. These are the [steps](crate::Step)
//! that it cannot carry out on its own machine.

use std::sync::Arc;

use podlab_apiserver::{Credentials, Request};

use crate::invocation::{Defaults, Reply};
use crate::kubeconfig::Kubeconfig;

/// Ids are those of the invocation's steps.
#[derive(Clone, Debug)]
pub enum ToServer {
    /// The first message, answered with [`FromServer::Connected`]. It never fails; requests do.
    Connect {
        /// `kubectl` or `helm`.
        program: &'static str,
        /// The arguments, as a shell would have to write them.
        line: String,
    },
    Request {
        id: u64,
        request: Box<Request>,
    },
    Document {
        id: u64,
        uri: String,
        credentials: Credentials,
    },
    /// Closes a watch or a stream.
    Cancel {
        id: u64,
    },
    /// For the command behind an `exec` or `attach`.
    Input {
        id: u64,
        input: RemoteInput,
    },
    Kubeconfig(Arc<Kubeconfig>),
}

#[derive(Clone, Debug)]
pub enum RemoteInput {
    Bytes(Vec<u8>),
    End,
    Resize { columns: u16, rows: u16 },
}

#[derive(Clone, Debug)]
pub enum FromServer {
    Connected(Defaults),
    Reply(Reply),
}
