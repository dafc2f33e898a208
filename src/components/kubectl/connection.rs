//! What a kubectl or helm that runs on a simulated machine and the cluster say to each other.
//!
//! The process runs its [`Invocation`](crate::Invocation) itself. These are the [steps](crate::Step)
//! that it cannot carry out on its own machine.

use std::net::IpAddr;
use std::sync::Arc;

use podlab_apiserver::{Credentials, Request};

use crate::invocation::{Defaults, Reply};
use crate::kubeconfig::Server;
use crate::system::Tunnel;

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
    /// Where the requests go, or why the kubeconfig does not say. It comes before the first.
    Destination(Result<Arc<Destination>, String>),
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
    /// Answered with [`Reply::System`].
    Tunnel {
        id: u64,
        tunnel: Box<Tunnel>,
    },
    /// The last message of a command that ends by itself.
    Exit {
        code: i32,
        /// What it has last written to its standard error.
        error: String,
    },
}

/// The server of a kubeconfig.
#[derive(Clone, Debug)]
pub struct Destination {
    pub server: Server,
    /// Its address, if the process knows that without asking a name server.
    pub address: Option<IpAddr>,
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
