//! The app's access to the host: the API server for the real kubectl, and the user's shell.
//!
//! The app itself opens no sockets and starts no processes. Its caller provides an implementation
//! of [`HostServices`].

use std::path::{Path, PathBuf};

use podlab_session::Session;

use crate::app::App;
use crate::theme::Meaning;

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

const NO_HOST: &str = "Your own shell and kubectl need podlab in a terminal. Here, ; opens kubectl";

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

impl App {
    #[must_use]
    pub fn with_host(mut self, host: Box<dyn HostServices>) -> Self {
        self.host = host;
        self
    }

    /// Whether the API server runs.
    #[must_use]
    pub fn is_serving(&self) -> bool {
        self.host.kubeconfig().is_some()
    }

    /// Starts the API server and shows the path of its kubeconfig.
    pub fn serve(&mut self) {
        match self.host.start_api_server() {
            Ok(path) => {
                let path = path.display().to_string();
                self.notify(
                    self.locale.with("said-serving", &[("path", path.into())]),
                    Meaning::Good,
                );
            }
            Err(error) => self.notify(error, Meaning::Bad),
        }
    }

    /// Answers requests to the API server.
    pub fn handle_requests(&mut self) {
        if self.host.kubeconfig().is_none() {
            return;
        }

        let session = self.active.as_mut().map(|active| &mut active.session);
        if self.host.handle_requests(session) {
            self.is_dirty = true;
            self.settle();
        }
    }

    /// Whether the user has asked for a shell. The caller then releases the terminal and calls
    /// [`App::start_shell`].
    pub fn take_shell_request(&mut self) -> bool {
        std::mem::take(&mut self.shell_requested)
    }

    /// For callers that have no terminal to release.
    pub fn refuse_shell_request(&mut self) {
        if self.take_shell_request() {
            self.notify(NO_HOST.to_owned(), Meaning::Bad);
        }
    }

    /// Starts the user's shell, or shows why it cannot.
    pub fn start_shell(&mut self) -> Option<Box<dyn ForegroundProcess>> {
        self.is_dirty = true;
        let greeting = self.locale.text("shell-greeting");
        let started = self.host.start_api_server().and_then(|_| self.host.start_shell(&greeting));
        started.map_err(|error| self.notify(error, Meaning::Bad)).ok()
    }
}
