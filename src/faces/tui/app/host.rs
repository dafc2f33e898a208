//! The app's side of the API server for the real kubectl, and of the user's own shell.

use podlab_app::action::Action;
use podlab_app::host_services::{ForegroundProcess, HostServices, NO_HOST};
use podlab_app::symbols::Meaning;

use super::App;

impl App {
    #[must_use]
    pub fn with_host(mut self, host: Box<dyn HostServices>) -> Self {
        self.ui.host = host;
        self
    }

    /// Whether the API server runs.
    #[must_use]
    pub fn is_serving(&self) -> bool {
        self.ui.host.kubeconfig().is_some()
    }

    /// Starts the API server and shows the path of its kubeconfig.
    pub fn serve(&mut self) {
        self.ui.serve();
    }

    /// Answers requests to the API server.
    pub fn handle_requests(&mut self) {
        if !self.is_serving() {
            return;
        }

        let session = self.ui.active.as_mut().map(|active| &mut active.session);
        if self.ui.host.handle_requests(session) {
            self.ui.is_dirty = true;
            self.settle();
        }
    }

    /// Whether the user has asked for a shell. The caller then releases the terminal and calls
    /// [`App::start_shell`].
    pub fn take_shell_request(&mut self) -> bool {
        std::mem::take(&mut self.ui.shell_requested)
    }

    /// For callers that have no terminal to release.
    pub(crate) fn refuse_shell_request(&mut self) {
        if self.take_shell_request() {
            self.ui.notifier.show(NO_HOST.to_owned(), Meaning::Bad);
        }
    }

    /// For callers without a shell of the user's: the workstation's takes its place.
    pub fn redirect_shell_request(&mut self) {
        if self.take_shell_request() {
            self.ui.dispatch(&Action::Prompt);
            self.ui.is_dirty = true;
            self.settle();
        }
    }

    /// Starts the user's shell, or shows why it cannot.
    pub fn start_shell(&mut self) -> Option<Box<dyn ForegroundProcess>> {
        let ui = &mut self.ui;
        ui.is_dirty = true;

        let greeting = ui.locale.text("shell-greeting");
        let started = ui.host.start_api_server().and_then(|_| ui.host.start_shell(&greeting));
        match started {
            Ok(shell) => Some(shell),
            Err(error) => {
                ui.notifier.show(error, Meaning::Bad);
                None
            }
        }
    }
}
