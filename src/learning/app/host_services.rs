//! The app's access to the host: the API server for the real kubectl, and the user's shell.
//!
//! The app itself opens no sockets and starts no processes. Its caller provides an implementation
//! of [`HostServices`].

use std::path::{Path, PathBuf};

use podlab_session::Session;

/// What the app needs from the host: sockets and processes.
pub trait HostServices {
    /// Starts the API server unless it runs. Returns the path of the kubeconfig.
    ///
    /// # Errors
    /// A message for the user.
    fn start_api_server(&mut self) -> Result<PathBuf, String>;

    /// The path of the kubeconfig, once the API server runs.
    fn kubeconfig(&self) -> Option<&Path>;

    /// Passes received requests to the session and sends its answers. Without a session every
    /// request is refused. Returns whether there was a request.
    fn handle_requests(&mut self, session: Option<&mut Session>) -> bool;

    /// Ends every watch and stream, because the cluster was replaced or rewound.
    fn close_connections(&mut self);

    /// Starts the user's shell with `KUBECONFIG` set, after printing `greeting`.
    ///
    /// # Errors
    /// A message for the user.
    fn start_shell(&mut self, greeting: &str) -> Result<Box<dyn ForegroundProcess>, String>;
}

/// A process that uses the terminal until it exits.
pub trait ForegroundProcess {
    fn has_exited(&mut self) -> bool;
}

pub const NO_HOST: &str =
    "Your own shell and kubectl need podlab in a terminal. Here, ; opens kubectl";

/// For browsers, screenshots and tests: no API server and no shell.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoHostServices;

impl HostServices for NoHostServices {
    fn start_api_server(&mut self) -> Result<PathBuf, String> {
        Err(NO_HOST.to_owned())
    }

    fn kubeconfig(&self) -> Option<&Path> {
        None
    }

    fn handle_requests(&mut self, _: Option<&mut Session>) -> bool {
        false
    }

    fn close_connections(&mut self) {}

    fn start_shell(&mut self, _: &str) -> Result<Box<dyn ForegroundProcess>, String> {
        Err(NO_HOST.to_owned())
    }
}
