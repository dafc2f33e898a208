//! The app's side of the API server for the real kubectl, and of the user's own shell.

use super::news;
use crate::host_services::{ForegroundProcess, HostServices, NO_HOST};
use crate::model::App;
use crate::symbols::Meaning;

impl App {
    pub fn set_host(&mut self, host: Box<dyn HostServices>) {
        self.host = host;
    }

    /// Whether the API server runs.
    #[must_use]
    pub fn is_serving(&self) -> bool {
        self.host.kubeconfig().is_some()
    }

    /// Answers requests to the API server.
    pub fn handle_requests(&mut self) {
        if !self.is_serving() {
            return;
        }

        let session = self.active.as_mut().map(|active| &mut active.session);
        if self.host.handle_requests(session) {
            self.is_dirty = true;
            news::follow(self);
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
            self.notifier.show(NO_HOST.to_owned(), Meaning::Bad);
        }
    }

    /// Starts the user's shell, or shows why it cannot.
    pub fn start_shell(&mut self) -> Option<Box<dyn ForegroundProcess>> {
        let app = self;
        app.is_dirty = true;

        let greeting = app.locale.text("shell-greeting");
        let started = app.host.start_api_server().and_then(|_| app.host.start_shell(&greeting));
        match started {
            Ok(shell) => Some(shell),
            Err(error) => {
                app.notifier.show(error, Meaning::Bad);
                None
            }
        }
    }
}
