//! What kubectl asks of its machine: files, child processes and ports.

use std::sync::Arc;

use podlab_apiserver::endpoints::path::ResourcePath;
use podlab_apiserver::{Credentials, Status};
use podlab_machine::cri::{HttpRequest, HttpResponse, SocketId};
use podlab_machine::fs::Errno;
use podlab_model::{ObjectKey, ustar};

/// The most that one command sends to a container, or reads from its files. podlab's own limit.
pub const INPUT_BYTES: usize = 64 << 20;

/// Each call gets one [`Answer`], or [`Answer::Failed`], unless it says otherwise. Paths may be
/// relative to the working folder.
#[derive(Clone, Debug)]
pub enum SystemCall {
    /// Answers with [`Answer::Text`], which is empty if the variable is not set.
    Variable(&'static str),
    /// Answers with [`Answer::Number`].
    ProcessId,
    /// Reads a line of standard input. Answers with [`Answer::Text`].
    ReadLine,
    /// Answers with [`Answer::Bytes`].
    ReadFile(String),
    /// Answers with [`Answer::Members`]: the entries of a folder, without their content.
    ListFolder(String),
    /// Answers with [`Answer::Members`]: the file, or the files, links and empty folders below the
    /// folder. Their names are what follows the path. Beyond [`INPUT_BYTES`], it fails with
    /// [`Errno::TooLong`].
    ReadTree(String),
    WriteFile {
        path: String,
        bytes: Arc<[u8]>,
    },
    /// Makes a file with an unused name, in which a number stands for the `*` of the pattern.
    /// Answers with its path, as [`Answer::Text`].
    WriteTemporary {
        pattern: String,
        bytes: Arc<[u8]>,
    },
    /// Like `mkdir -p`.
    MakeFolders(String),
    /// Has no answer.
    RemoveFile(String),
    /// Runs a child with the same standard streams. Answers with its exit code, as
    /// [`Answer::Number`].
    Run(Vec<String>),
    /// One HTTP GET. Answers with [`Answer::Response`] or [`Answer::Unreachable`].
    Fetch(String),
    /// Connects the `exec` or `attach` of a request to the standard streams. Of its chunks, the
    /// verb then gets only the exit code. Has no answer.
    Join {
        request: u64,
        input: JoinedInput,
    },
    /// Opens a TCP port; 0 is any that is free. Answers with the port, as [`Answer::Number`], and
    /// then with an [`Answer::Request`] for each connection.
    Listen {
        port: u16,
        is_loopback: bool,
    },
    /// Ends a connection, with a response or without. Has no answer.
    Respond {
        socket: SocketId,
        response: Option<HttpResponse>,
    },
    /// Sends a request through the API server into a Pod. Answers with [`Answer::Response`] or
    /// [`Answer::TunnelFailed`].
    Tunnel(Box<Tunnel>),
}

/// What a command in a container reads.
#[derive(Clone, Debug)]
pub enum JoinedInput {
    Nothing,
    StandardInput,
    /// Single keys, and the size of the window.
    Terminal,
    Bytes(Arc<[u8]>),
}

#[derive(Clone, Debug)]
pub struct Tunnel {
    pub destination: Destination,
    pub request: HttpRequest,
}

#[derive(Clone, Debug)]
pub enum Destination {
    /// The request's port in a Pod, to which the server has granted a `portforward`.
    Pod { key: ObjectKey, uid: String },
    /// The `proxy` subresource of a Pod or a Service.
    Proxy { credentials: Credentials, path: ResourcePath },
}

#[derive(Clone, Debug)]
pub enum Answer {
    Done,
    Failed(Errno),
    Text(String),
    Number(i32),
    Bytes(Arc<[u8]>),
    Members(Arc<[Member]>),
    Request(SocketId, Box<HttpRequest>),
    Response(HttpResponse),
    /// With the message of Go's `net` package.
    Unreachable(String),
    TunnelFailed(TunnelError),
}

/// A file, folder or link, as an archive describes it.
#[derive(Clone, Debug)]
pub struct Member {
    pub header: ustar::Header,
    pub bytes: Arc<Vec<u8>>,
}

#[derive(Clone, Debug)]
pub enum TunnelError {
    /// The API server does not pass the request on.
    Rejected(Box<Status>),
    /// The container runtime cannot connect, with its message.
    Runtime(String),
    /// The program in the Pod has closed the connection.
    Closed,
    /// The kubelet does not answer.
    Lost,
}
